package history

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/goccy/go-yaml"

	"hivemesh/alerts"
	"hivemesh/configs"
)

const (
	home = alerts.CellID("yongqing")
	next = alerts.CellID("hancun")
)

// county generates a random record, one event after another, and reports each entry to the projection as a station does.
type county struct {
	t     testing.TB
	rules *alerts.Rules
	rng   *rand.Rand
	clock time.Time
	n     int
	tell  func(alerts.CellID, alerts.Change)
	full  atomic.Bool // the disk

	mu      sync.Mutex // guards all below
	states  map[alerts.CellID]*alerts.State
	entries map[alerts.CellID][]alerts.Entry
	list    []alerts.IncidentID
}

func shippedRules(t testing.TB) *alerts.Rules {
	t.Helper()
	var r alerts.Rules
	if err := yaml.UnmarshalWithOptions(configs.Rules, &r, yaml.Strict()); err != nil {
		t.Fatal(err)
	}
	return &r
}

func newCounty(t testing.TB, seed uint64) *county {
	return &county{
		t: t, rules: shippedRules(t), rng: rand.New(rand.NewPCG(seed, 3)), clock: time.Date(2026, 3, 1, 8, 0, 0, 0, time.UTC),
		tell:    func(alerts.CellID, alerts.Change) {},
		states:  map[alerts.CellID]*alerts.State{home: alerts.NewState(home), next: alerts.NewState(next)},
		entries: map[alerts.CellID][]alerts.Entry{},
	}
}

func (c *county) Cells() []alerts.CellID { return []alerts.CellID{next, home} }

func (c *county) Read(cell alerts.CellID, f func(*alerts.State)) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	s, ok := c.states[cell]
	if ok {
		f(s)
	}
	return ok
}

func (c *county) Room() bool { return !c.full.Load() }

func (c *county) Entries(cell alerts.CellID, from uint64, most int) ([]alerts.Entry, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := c.entries[cell]
	from = min(max(from, 1), uint64(len(all))+1)
	return all[from-1 : min(from-1+uint64(most), uint64(len(all)))], nil
}

// tables returns the rules, and a locality that the test can derive from the incident alone.
func (c *county) tables() Tables {
	return Tables{Version: "1", Rules: c.rules, Locality: locality, Stations: []alerts.Placed{
		{Station: "post", Township: "韩村镇"}, {Station: "village", Township: "韩村镇"}, {Station: "works", Township: "曹家务乡"}, {Station: "school", Township: "曹家务乡"},
	}}
}

func locality(i *alerts.Incident) alerts.Locality {
	switch g := i.Raised.Place.Grid; g {
	case "xinzhuang":
		return alerts.Locality{Grid: g, Village: "辛屯村", Township: "韩村镇", Area: g}
	case "beicaojiawu":
		return alerts.Locality{Grid: g, Village: "北曹家务村", Township: "曹家务乡", Area: g}
	}
	return alerts.Locality{}
}

var people = map[alerts.PersonID][]alerts.Role{
	"li": {alerts.Dispatcher}, "zhao": {alerts.Dispatcher}, "officer": {alerts.Officer}, "grid": {alerts.GridWorker}, "vol": {alerts.Volunteer},
	"caller": {alerts.FollowUpCaller}, "qi": {alerts.TownshipCentre}, "kiosk:village": {alerts.KioskRole}, "power": {"power", alerts.DepartmentDesk},
}

// record judges an event as the leader does, and reports the entry.
func (c *county) record(cell alerts.CellID, in alerts.IncidentID, station alerts.StationID, by alerts.PersonID, b alerts.Body) alerts.Verdict {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.n++
	s := c.states[cell]
	e := alerts.Event{
		ID: sha256.Sum256(fmt.Append(nil, c.n)), Station: station, Cell: cell, Incident: in, Actor: by, Kind: b.Kind(), At: c.clock, Body: b,
	}
	if i, ok := s.Incident(in); ok && e.Kind != alerts.KindRaised {
		e.Prev, e.Saw = i.Heads[max(0, len(i.Heads)-16):], i.Latest[alerts.FieldOf(e.Kind)].Event
	}
	kind := alerts.Village
	if station == "post" {
		kind = alerts.PolicePost
	}
	actor := alerts.ActorContext{Roles: people[by], Kind: kind, Version: 1}
	v := c.rules.Judge(s, e, actor, c.clock)
	if v.Code == alerts.Duplicate || v.Code == alerts.Parked {
		return v
	}
	entry := alerts.Entry{Epoch: 1, Index: s.Index + 1, Event: e, Verdict: v, At: c.clock, By: actor}
	entry.Chain = sha256.Sum256(fmt.Append(s.Chain[:], c.n))
	c.entries[cell] = append(c.entries[cell], entry)
	c.tell(cell, s.Apply(entry))
	return v
}

// raise adds an incident.
func (c *county) raise(cell alerts.CellID, r alerts.Raised) alerts.IncidentID {
	in := alerts.IncidentID(fmt.Sprintf("incident-%05d", c.n))
	if r.Grade == 0 {
		r.Grade = c.rules.Categories[r.Category].Grade
	}
	if v := c.record(cell, in, pick(c.rng, []alerts.StationID{"village", "works", "post"}), "kiosk:village", &r); !v.Accepted() {
		c.t.Fatalf("raise %s: %s", r.Category, v.Code)
	}
	c.list = append(c.list, in)
	return in
}

func pick[T any](rng *rand.Rand, list []T) T { return list[rng.IntN(len(list))] }

// live generates events.
func (c *county) live(steps int) {
	categories := []string{"dispute", "dispute", "fire_hazard", "service", "domestic_violence", "missing", "fraud", "traffic"}
	for range steps {
		c.clock = c.clock.Add(time.Duration(c.rng.IntN(1_000_000)) * time.Millisecond)
		if len(c.list) < 3 || c.rng.IntN(12) == 0 {
			c.raise(pick(c.rng, []alerts.CellID{home, home, next}), alerts.Raised{
				Category: pick(c.rng, categories), Note: pick(c.rng, []string{"邻居漏水", "老人走失", "路灯不亮 K12", "家里吵架"}), Source: alerts.FromKiosk,
				Place: alerts.Place{Grid: pick(c.rng, []string{"xinzhuang", "beicaojiawu", ""}), Words: "村西头"}, Drill: c.rng.IntN(9) == 0, Ring: 1000,
			})
			continue
		}
		cell, in := c.some()
		c.record(cell, in, pick(c.rng, []alerts.StationID{"post", "post", "village"}), pick(c.rng, []alerts.PersonID{"li", "zhao", "officer", "grid", "vol", "caller", "qi", "kiosk:village"}), c.randomEvent(cell, in))
	}
}

// some picks an incident, and a cell that has it.
func (c *county) some() (alerts.CellID, alerts.IncidentID) {
	for range 200 { // an archived incident accepts no events
		in := pick(c.rng, c.list[max(0, len(c.list)-25):])
		for _, cell := range c.Cells() {
			if _, ok := c.states[cell].Incident(in); ok {
				return cell, in
			}
		}
	}
	c.t.Fatal("everything is archived")
	return "", ""
}

// randomEvent returns a random event for an incident; many of them will be refused.
func (c *county) randomEvent(cell alerts.CellID, in alerts.IncidentID) alerts.Body {
	i, _ := c.states[cell].Incident(in)
	words := []alerts.Evidence{{Kind: alerts.EvidenceWords, Words: "已处理"}}
	onwards := map[alerts.Status]alerts.Body{
		alerts.StatusResolved: &alerts.Verified{Passed: c.rng.IntN(4) > 0, Words: "看过"}, alerts.StatusVerified: &alerts.FollowedUp{Reached: true, Words: "电话"},
		alerts.StatusFollowedUp: pick(c.rng, []alerts.Body{&alerts.Judged{}, &alerts.Rated{Party: alerts.ReporterParty, Satisfaction: pick(c.rng,
			[]alerts.Satisfaction{alerts.Satisfied, alerts.Satisfied, alerts.Partly, alerts.Unsatisfied, alerts.NoOpinion}), Words: "还行"}}),
		alerts.StatusHandling: pick(c.rng, []alerts.Body{&alerts.Resolved{Code: "mediated", Words: "调解", Evidence: words}, c.resolution(i.Raised.Category, words)}),
	}
	if far := onwards[i.Status]; far != nil && c.rng.IntN(2) == 0 {
		return far
	}
	return pick(c.rng, []alerts.Body{
		&alerts.Registered{}, &alerts.Registered{}, &alerts.Graded{Grade: alerts.Grade(1 + c.rng.IntN(4))}, &alerts.Assigned{Person: "officer"},
		&alerts.Responded{Step: alerts.KindAccepted}, &alerts.Responded{Step: alerts.KindOnScene}, &alerts.Feedback{Words: "正在谈"},
		&alerts.Receipts{Wave: 1, Sent: 3, Reached: c.rng.IntN(2)}, &alerts.Clue{Seen: true, SeenAt: c.clock, Place: alerts.Place{Grid: "xinzhuang", Words: "集市"}},
		c.resolution(i.Raised.Category, words), &alerts.Cancelled{Reason: "误报"}, &alerts.Registered{Void: true, Reason: "不属实"}, &alerts.Merged{Into: pick(c.rng, c.list)},
		&alerts.Unmerged{Reason: "不是一回事"}, &alerts.Reopened{Reason: "没修好"}, &alerts.LevelChanged{Level: alerts.LevelCounty, Reason: "大"}, &alerts.Archived{},
		&alerts.Transferred{To: next, Reason: "归那边"}, &alerts.Rated{Party: alerts.ReporterParty, Satisfaction: alerts.Satisfied},
	})
}

func (c *county) resolution(category string, words []alerts.Evidence) alerts.Body {
	code := "done"
	if codes := c.rules.Categories[category].Codes; len(codes) > 0 {
		code = pick(c.rng, codes).ID
	}
	return &alerts.Resolved{Code: code, Words: "办好了", Evidence: words}
}

// incidents returns the summaries of a fresh fold of every record.
func (c *county) incidents() (out []alerts.IncidentSummary) {
	for _, cell := range c.Cells() {
		again, last := alerts.NewState(cell), map[alerts.IncidentID]*alerts.Incident{}
		for _, e := range c.entries[cell] {
			if change := again.Apply(e); change.Incident != nil {
				last[change.Incident.ID] = change.Incident
			}
		}
		for _, i := range last {
			out = append(out, c.rules.Summary(i, locality(i)))
		}
	}
	return out
}
