package web

import (
	"crypto/sha256"
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/basemap/roads"
)

// county is shared by the fake stations of a test: one record, which grows when the test says so, and pending events.
// Rules, fold and view are the real ones.
type county struct {
	mu       sync.Mutex
	infoMu   sync.RWMutex // guards the stations' info, and with mu the rules
	rules    *alerts.Rules
	ways     *roads.Router
	state    *alerts.State
	entries  []alerts.Entry // the entries of state
	pending  []alerts.Event
	stations []*fakeStation
	people   []alerts.Person
	registry fakeRegistry
	maps     fakeMaps
	views    map[alerts.IncidentID]*alerts.Incident
	order    []alerts.IncidentID
	counts   map[countKey]map[alerts.StationID]api.Counts
	rolls    map[alerts.IncidentID]api.DeliveryStatus
	spots    map[alerts.PersonID]api.Position
	present  []api.Presence
	photos   map[alerts.Hash][]byte
	words    map[alerts.Hash]*alerts.Attachment
	expelled map[alerts.StationID]bool
	reads    []string // who, of what, why
	seq      int
}

type countKey struct {
	incident alerts.IncidentID
	wave     int
}

const testCell alerts.CellID = "yongqing"

// One kilometre is about 0.0116 degrees of longitude here.
var (
	xinzhuang = alerts.Point{Lon: 116.50, Lat: 39.32}
	zhangyong = alerts.Point{Lon: 116.515, Lat: 39.32}  // 1.3 km east
	hancun    = alerts.Point{Lon: 116.525, Lat: 39.325} // 2.2 km
	caojiawu  = alerts.Point{Lon: 116.58, Lat: 39.32}   // 6.9 km
	school    = alerts.Point{Lon: 116.5025, Lat: 39.3185}
)

func newCounty() *county {
	c := &county{
		ways:  roads.NewRouter(),
		rules: testRules(), state: alerts.NewState(testCell), views: map[alerts.IncidentID]*alerts.Incident{},
		counts: map[countKey]map[alerts.StationID]api.Counts{}, spots: map[alerts.PersonID]api.Position{}, photos: map[alerts.Hash][]byte{}, words: map[alerts.Hash]*alerts.Attachment{},
	}
	for _, s := range []struct {
		id   alerts.StationID
		kind alerts.StationKind
		at   alerts.Point
	}{
		{"xinzhuang", alerts.Village, xinzhuang}, {"zhangyong", alerts.Village, zhangyong},
		{"hancun-post", alerts.PolicePost, hancun}, {"caojiawu-post", alerts.PolicePost, caojiawu},
	} {
		at := s.at
		c.stations = append(c.stations, &fakeStation{county: c, info: api.StationInfo{
			ID: s.id, Name: "站 " + string(s.id), Kind: s.kind, Cell: testCell, Township: "韩村镇", Place: &at,
			URL: "http://" + string(s.id) + ".test:8080", Alive: true, Format: alerts.FormatVoice,
		}})
	}
	person := func(id, home string, roles ...alerts.Role) {
		c.people = append(c.people, alerts.Person{ID: alerts.PersonID(id), Name: "姓名-" + id, Roles: roles, Home: alerts.StationID(home)})
	}
	person("villager", "xinzhuang", alerts.Reporter)
	person("volunteer", "xinzhuang", alerts.Volunteer)
	person("neighbour", "zhangyong", alerts.Volunteer)
	person("far", "caojiawu-post", alerts.Volunteer)
	person("worker", "xinzhuang", alerts.GridWorker)
	person("officer", "hancun-post", alerts.Officer)
	person("dispatcher", "hancun-post", alerts.Dispatcher)
	person("dispatcher2", "caojiawu-post", alerts.Dispatcher)
	return c
}

func testRules() *alerts.Rules {
	public := []alerts.Role{alerts.Reporter, alerts.Informant, alerts.GridWorker, alerts.GridLeader, alerts.Volunteer, alerts.KioskRole}
	police := []alerts.Role{alerts.AuxiliaryPolice, alerts.Officer}
	desk := []alerts.Role{alerts.Dispatcher, alerts.TownshipCentre, alerts.CountyCentre}
	staff := slices.Concat(police, desk)
	everybody := slices.Concat(public, staff)
	trusted := []alerts.StationKind{alerts.PolicePost, alerts.TownshipOffice, alerts.CountyOffice}
	return &alerts.Rules{
		Version: 1,
		Categories: map[string]alerts.Category{
			"abduction": {
				Name: alerts.Text{Zh: "疑似拐骗", En: "abduction"}, Grade: alerts.Grade1, Wanted: 3, Rings: []float64{1000, 3000, 8000, alerts.CountyRing},
				Wakes: slices.Concat(public, staff), Card: alerts.Card{What: "有人被带走", Do: "留意观察", Dont: "不要追赶"}, Order: 1, Chase: alerts.OnFoot,
			},
			"panic": {
				Name: alerts.Text{Zh: "紧急求助", En: "panic"}, Grade: alerts.Grade1, Wanted: 1, Rings: []float64{8000, alerts.CountyRing},
				Wakes: staff, Card: alerts.Card{What: "有人求助"}, Order: 2,
			},
			"domestic_violence": {
				Name: alerts.Text{Zh: "家庭暴力", En: "domestic violence"}, Grade: alerts.Grade2, Wanted: 1, Rings: []float64{8000},
				Wakes: staff, Sealed: true, Card: alerts.Card{What: "警情"}, Order: 3,
			},
			"dispute": {Name: alerts.Text{Zh: "矛盾纠纷", En: "dispute"}, Grade: alerts.Grade4, Wanted: 1, Wakes: everybody, Card: alerts.Card{What: "纠纷"}, Order: 4},
		},
		Moves: map[alerts.Kind]alerts.Move{
			alerts.KindRaised:           {By: everybody},
			alerts.KindEmergencyCalled:  {By: everybody, Own: true},
			alerts.KindRegistered:       {By: desk, At: trusted},
			alerts.KindGraded:           {By: desk, At: trusted},
			alerts.KindWave:             {By: desk},
			alerts.KindReceipts:         {},
			alerts.KindAccepted:         {By: everybody},
			alerts.KindDeclined:         {By: everybody},
			alerts.KindEnRoute:          {By: everybody},
			alerts.KindOnScene:          {By: everybody},
			alerts.KindReleased:         {By: everybody},
			alerts.KindSupportRequested: {By: everybody},
			alerts.KindClue:             {By: everybody},
			alerts.KindCardUpdated:      {By: desk, At: trusted},
			alerts.KindAssigned:         {By: desk, At: trusted},
			alerts.KindConfirmed:        {By: append([]alerts.Role{alerts.GridLeader}, staff...)},
			alerts.KindNote:             {By: staff, At: trusted},
			alerts.KindCancelRequested:  {By: everybody, Own: true},
			alerts.KindResolved:         {By: slices.Concat(desk, []alerts.Role{alerts.Officer}), At: trusted},
			alerts.KindCancelled:        {By: desk, At: trusted},
			alerts.KindStoodDown:        {By: desk, At: trusted},
			alerts.KindAcknowledged:     {By: desk, At: trusted},
		},
	}
}

func (c *county) at(id alerts.StationID) *fakeStation {
	for _, s := range c.stations {
		if s.info.ID == id {
			return s
		}
	}
	panic("no station " + id)
}

// actorContext is what the leader knows of an event's maker.
func (c *county) actorContext(e alerts.Event) alerts.ActorContext {
	by := alerts.ActorContext{Version: 1, Kind: c.at(e.Station).info.Kind}
	if _, kiosk := strings.CutPrefix(string(e.Actor), "kiosk:"); kiosk {
		by.Roles = []alerts.Role{alerts.KioskRole}
	}
	if e.Actor.Resident() && e.Body.Kind() == alerts.KindRaised {
		by.Roles = []alerts.Role{alerts.KioskRole}
	}
	for _, p := range c.people {
		if p.ID == e.Actor {
			by.Roles = p.Roles
		}
		if led, ok := e.Body.(*alerts.Led); ok && p.ID == led.Person {
			by.AssigneeRoles = p.Roles
		}
	}
	return by
}

// record records all pending events in order, as a leader would.
func (c *county) record() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, e := range c.pending {
		by := c.actorContext(e)
		v := c.rules.Judge(c.state, e, by, time.Now())
		n := c.state.Index + 1
		entry := alerts.Entry{Epoch: 1, Index: n, Event: e, Verdict: v, At: time.Now().UTC(), By: by}
		c.state.Apply(entry)
		c.entries = append(c.entries, entry)
		c.pending = c.pending[1:]
		c.show(e.Incident)
		kept := api.Kept{Here: true, Near: 2, Recorded: true, Index: n}
		if !v.Accepted() {
			kept.Refused = v.Code
		}
		c.tell(api.Change{Event: e.ID, Kept: kept})
		if !v.Accepted() {
			c.tell(api.Change{Event: e.ID, Refused: &api.Refusal{Event: e.ID, Incident: e.Incident, Code: v.Code, Lost: v.Lost, Reason: "another came first"}})
		}
	}
}

// show publishes the current view of an incident to every station.
func (c *county) show(id alerts.IncidentID) {
	i := c.rules.View(c.state, id, c.pending, c.actorContext, time.Now())
	if i == nil {
		return
	}
	i = c.rules.WithAttachments(i, func(h alerts.Hash) *alerts.Attachment { return c.words[h] })
	if _, known := c.views[id]; !known {
		c.order = append(c.order, id)
	}
	c.views[id] = i
	c.tell(api.Change{Incident: i, Cursor: c.head()})
}

func (c *county) head() api.Cursor { return api.Cursor{Epoch: 1, Index: c.state.Index} }

func (c *county) tell(ch api.Change) {
	for _, s := range c.stations {
		for _, f := range s.watchers {
			f(ch)
		}
	}
}

// put adds an event as if a station had made it and sent it to all others.
func (c *county) put(e alerts.Event) alerts.Event {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.putLocked(e)
}

// judge returns the leader's verdict on e now.
func (c *county) judge(e alerts.Event) alerts.Verdict {
	return c.rules.Judge(c.state, c.complete(e), c.actorContext(e), time.Now())
}

func (c *county) putLocked(e alerts.Event) alerts.Event {
	e = c.complete(e)
	c.pending = append(c.pending, e)
	c.show(e.Incident)
	return e
}

// complete fills in what a station adds before it signs.
func (c *county) complete(e alerts.Event) alerts.Event {
	c.seq++
	e.Kind, e.Cell, e.At = e.Body.Kind(), testCell, time.Now().UTC().Truncate(time.Millisecond)
	if i := c.views[e.Incident]; i != nil {
		e.Prev = i.Heads
		if field := alerts.FieldOf(e.Kind); field != "" && e.Saw.IsZero() {
			e.Saw = i.Latest[field].Event
		}
	}
	b, err := json.Marshal([]any{c.seq, e.Station, e.Incident, e.Actor, e.Kind})
	if err != nil {
		panic(err)
	}
	e.ID = sha256.Sum256(b)
	return e
}
