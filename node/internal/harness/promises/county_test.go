package promises

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/county/places"
)

const (
	post   alerts.StationID = "post"
	centre alerts.PersonID  = "county_centre" // never leaves, so that the county has a desk
	kiosk  alerts.PersonID  = "kiosk:upper"
	slots                   = 4 // incidents of one sequence

	sensor     alerts.PersonID = "input:smoke"
	flatSensor alerts.PersonID = "input:flat"

	// Referrals by the rules are counted like kinds, before and after a correction.
	routed      alerts.Kind = "routed"
	routedAgain alerts.Kind = "routed again"
)

var (
	// machines report without being anybody: a sensor, one with a flat battery, a call for help by telephone and a missed call.
	machines = []alerts.PersonID{sensor, flatSensor, alerts.LifelineCaller("1"), alerts.MissedCaller("2")}

	cells = []alerts.CellID{"east", "west"}
	// The villages are grids with a station of the same name. One place is on no map.
	villages = []string{"upper", "lower", "nowhere"}
	points   = map[string]alerts.Point{"upper": {Lon: 116.5, Lat: 39.3}, "lower": {Lon: 116.6, Lat: 39.3}, "nowhere": {Lon: 117.5, Lat: 39.3}}
)

// county is the record of two cells with everything that stations add by themselves, and the test's own notes of what was played.
type county struct {
	shipped, rules *alerts.Rules
	territory      *alerts.Territory
	township       map[string]string // by village
	grants         map[alerts.PersonID][]alerts.Grant
	home           map[alerts.PersonID]alerts.StationID
	everybody      []alerts.PersonID
	states         map[alerts.CellID]*alerts.State
	attachments    map[alerts.Hash]*alerts.Attachment
	now            time.Time
	made           int

	reports  [slots]*report
	words    []word
	views    [slots]*alerts.Incident // as screens show them after the last step; nil: not raised, or archived
	accepted map[alerts.Kind]int
	relieved func(alerts.Event) // learns whom a station takes off an incident; may be nil
}

// report is what the test knows of an incident without asking the rules.
type report struct {
	id                 alerts.IncidentID
	category, village  string
	former, lay        []string // the categories that were corrected, and the villages to which it was
	by                 alerts.PersonID
	version            uint64
	corrected          time.Time // when its category last was
	sealed, silent     bool
	notForVillage      bool // an answer has named the post
	assigned, answered map[alerts.PersonID]bool
	departments        map[alerts.Role]bool
	mediator           alerts.PersonID // was asked to join
	wasClosed          bool            // now, or before it was opened again
	injuryKept         bool            // the record says that somebody is hurt, and not only a public answer
	regraded           bool            // after something was merged into it
}

func (r *report) confidential() bool { return r.sealed || r.silent || r.notForVillage }

// isOf reports whether somebody is shown the report as its reporter. A call without an account is followed at the village's kiosk.
func (r *report) isOf(p alerts.PersonID) bool {
	return r.by == p || p == kiosk && r.by.Resident() && !r.sealed && !r.silent
}

// word is a text that stands once in the county.
type word struct {
	text   string
	slot   int
	by     alerts.PersonID
	kind   alerts.Kind
	public bool // the place or the clue card
	erased bool
}

func newCounty(shipped *alerts.Rules) *county {
	c := &county{
		shipped: shipped, rules: shipped, now: time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC),
		grants: map[alerts.PersonID][]alerts.Grant{}, home: map[alerts.PersonID]alerts.StationID{}, states: map[alerts.CellID]*alerts.State{},
		attachments: map[alerts.Hash]*alerts.Attachment{}, accepted: map[alerts.Kind]int{},
	}
	for _, cell := range cells {
		c.states[cell] = alerts.NewState(cell)
	}
	add := func(id alerts.PersonID, home alerts.StationID, g alerts.Grant) {
		c.grants[id], c.home[id], c.everybody = []alerts.Grant{g}, home, append(c.everybody, id)
	}
	for _, role := range shipped.KnownRoles() { // each is called by his role
		if role.Valid() || role == "power" {
			add(alerts.PersonID(role), "upper", alerts.Grant{Role: role})
		}
	}
	add(kiosk, "upper", alerts.Grant{Role: alerts.KioskRole})
	add("lower_reporter", "lower", alerts.Grant{Role: alerts.Reporter})
	add("lower_worker", "lower", alerts.Grant{Role: alerts.GridWorker})
	add("east_desk", post, alerts.Grant{Role: alerts.Dispatcher, Area: "east"})
	add("west_desk", post, alerts.Grant{Role: alerts.Dispatcher, Area: "west"})
	for _, id := range machines {
		c.grants[id], c.home[id] = []alerts.Grant{{Role: alerts.KioskRole}}, "upper"
	}
	c.township = map[string]string{"upper": "east", "lower": "west"}
	c.territory = territoryOf(c.township)
	return c
}

func territoryOf(township map[string]string) *alerts.Territory {
	var t alerts.Territory
	for _, id := range slices.Compact(slices.Sorted(maps.Values(township))) {
		t.Areas = append(t.Areas, alerts.Area{ID: id, Name: id, Kind: alerts.AreaTownship})
	}
	for _, id := range slices.Sorted(maps.Keys(township)) {
		centre := points[id]
		t.Areas = append(t.Areas, alerts.Area{ID: id, Name: id, Kind: alerts.AreaGrid, Parent: township[id], Centre: &centre, Radius: 500})
	}
	return t.Indexed()
}

func (c *county) Territory() *alerts.Territory { return c.territory }

func (*county) Listed() (out []alerts.ListedStation) {
	for _, id := range villages[:2] {
		out = append(out, alerts.ListedStation{ID: alerts.StationID(id), Name: id, Kind: alerts.Village, Place: new(points[id])})
	}
	return out
}

// subject returns a person as a station knows him now. The public side uses its village's box, all others the post.
func (c *county) subject(id alerts.PersonID) alerts.Subject {
	grants := c.rules.Effective(c.grants[id])
	who := alerts.Subject{Person: id, Home: c.home[id], Station: post, Kind: alerts.PolicePost, Bounds: alerts.BoundsOf(grants, c.territory)}
	for _, g := range grants {
		who.Roles = append(who.Roles, g.Role)
	}
	if id == kiosk {
		who.Visit = reportersVisit
	}
	if id != "" && alerts.PublicSide(who.Roles) {
		who.Station, who.Kind = who.Home, alerts.Village
	}
	return who
}

// present returns all who can sign in.
func (c *county) present() (out []alerts.Subject) {
	for _, id := range c.everybody {
		if who := c.subject(id); len(who.Roles) > 0 {
			out = append(out, who)
		}
	}
	return out
}

// folded returns an incident from the record of the cell that holds it; nil: there is none.
func (c *county) folded(id alerts.IncidentID) *alerts.Incident {
	for _, cell := range cells {
		if i, ok := c.states[cell].Incident(id); ok && i.Migrated == nil {
			return i
		}
	}
	return nil
}

// mergedInto returns the slots that were merged into one, directly or through others.
func (c *county) mergedInto(slot int) (out []int) {
	for k, r := range c.reports {
		if r == nil || c.reports[slot] == nil {
			continue
		}
		if m := c.folded(r.id); m != nil && m.MergedInto == c.reports[slot].id {
			out = append(append(out, k), c.mergedInto(k)...)
		}
	}
	return out
}

// look builds the views.
func (c *county) look() {
	for slot, r := range c.reports {
		c.views[slot] = nil
		if r == nil || c.folded(r.id) == nil {
			continue
		}
		var merged []*alerts.Incident
		for _, k := range c.mergedInto(slot) {
			merged = append(merged, c.folded(c.reports[k].id))
		}
		whole := c.rules.WithAttachments(c.folded(r.id).WithMerged(merged), func(h alerts.Hash) *alerts.Attachment {
			if a := c.attachments[h]; !c.states[cells[0]].Directory().IsErased(a.Incident, h) {
				return a
			}
			return &alerts.Attachment{Erased: true}
		})
		c.views[slot] = alerts.WithFacts(c.rules, whole, places.Of(c))
		r.wasClosed = r.wasClosed || c.views[slot].Status.Closed() && c.views[slot].MergedInto == ""
	}
}

func (c *county) nextHash() alerts.Hash {
	c.made++
	return sha256.Sum256(fmt.Append(nil, c.made))
}

// add records an event of an incident by somebody who has seen all of it. Nobody: a post's station.
func (c *county) add(id alerts.IncidentID, by alerts.PersonID, b alerts.Body) alerts.Verdict {
	if a := alerts.AttachmentOf(id, b); a != nil {
		h := c.nextHash()
		c.attachments[h], b = a, &alerts.Attached{AttachedKind: b.Kind(), SHA256: h}
	}
	e, category := alerts.Event{Cell: cells[0], Incident: id, Actor: by, Kind: b.Kind(), Body: b}, ""
	if i := c.folded(id); i != nil {
		e.Cell, e.Prev, e.Saw, category = i.Cell, i.Heads, i.Latest[alerts.FieldOf(e.Kind)].Event, i.Raised.Category
	} else if raised, ok := b.(*alerts.Raised); ok {
		category = raised.Category
	}
	lock(&e)
	c.rules.MarkSealed(&e)
	if by != "" && !alerts.InDirectory(e.Kind) {
		e.Body, _ = c.rules.Detach(category, b, func(_ alerts.Holders, texts []string) (alerts.Hash, error) {
			h := c.nextHash()
			c.attachments[h] = &alerts.Attachment{Incident: id, Texts: texts}
			return h, nil
		})
		e.Raw, _ = json.Marshal(e.Body) // references to texts are looked for in these bytes
	}
	return c.record(e)
}

// record judges an event and applies it, as a leader does.
func (c *county) record(e alerts.Event) alerts.Verdict {
	who, s := c.subject(e.Actor), c.states[e.Cell]
	c.now = c.now.Add(time.Second)
	e.ID, e.Station, e.At = c.nextHash(), who.Station, c.now
	by := alerts.ActorContext{Roles: who.Roles, Kind: who.Kind, Bounds: who.Bounds, Version: c.rules.Version}
	if named := alerts.PersonNamed(e.Body); named != "" {
		by.AssigneeRoles = c.subject(named).Roles
	}
	by = c.rules.EffectiveContext(s, e, by)
	v := c.rules.Judge(s, e, by, c.now)
	// A station records nothing of a person that it can see will be refused.
	if v.Accepted() || e.Actor == "" && v.Code != alerts.Parked {
		s.Apply(alerts.Entry{Epoch: 1, Index: s.Index + 1, Event: e, Verdict: v, At: c.now, By: by})
	}
	if v.Accepted() {
		c.accepted[e.Kind]++
	}
	return v
}

// settle makes the events that stations make by themselves, until none is due.
func (c *county) settle() error {
	staff := alerts.Staff{
		Roles: func(p alerts.PersonID) ([]alerts.Role, bool) { return c.subject(p).Roles, true },
		Serves: func(department alerts.Role, at alerts.Place) bool {
			return slices.ContainsFunc(c.present(), func(who alerts.Subject) bool { return who.Within(at).Has(department) })
		},
	}
	for range 20 {
		before := c.made
		c.migrate()
		c.look()
		for slot, i := range c.views {
			if i == nil {
				continue
			}
			if due := c.rules.Reliefs(i, staff, c.now); len(due) > 0 {
				c.relieve(due[0])
			} else if e, due := alerts.DueCorrection(c.rules, i); due {
				c.follow(c.reports[slot], e)
			} else if w, due := c.rules.DueWave(i, 0); due && w.Continues {
				c.add(i.ID, "", w)
			} else if w, due := c.dueRunCardCall(slot); due {
				c.add(i.ID, "", w)
			} else if b, due := c.rules.DueCourseEvent(i, c.now); due {
				c.addDue(c.reports[slot], b)
			} else if into := c.folded(i.MergedInto); i.Status == alerts.StatusMerged && (into == nil || into.Status == alerts.StatusArchived) {
				c.add(i.ID, "", &alerts.Archived{})
			}
		}
		if c.made == before {
			return nil
		}
	}
	return fmt.Errorf("the stations never come to rest")
}

func (c *county) relieve(e alerts.Event) {
	if c.record(e).Accepted() && c.relieved != nil {
		c.relieved(e)
	}
}

// follow records the correction that a post signs upon an answer.
func (c *county) follow(r *report, e alerts.Event) {
	if !c.record(e).Accepted() {
		return
	}
	b := e.Body.(*alerts.Corrected)
	r.injuryKept = r.injuryKept || b.Hurt
	if b.Category != "" {
		c.noteCategory(r, b.Category)
	}
}

func (c *county) noteCategory(r *report, category string) {
	r.corrected = c.now
	r.former, r.category, r.version = append(r.former, r.category), category, c.rules.Version
	r.sealed = r.sealed || c.rules.Categories[category].Sealed
}

// addDue records a station's own decision, and notes the department that learns of the incident by it.
func (c *county) addDue(r *report, b alerts.Body) {
	referred, refers := b.(*alerts.Referred)
	if !c.add(r.id, "", b).Accepted() || !refers {
		return
	}
	r.departments[referred.Department] = true
	if r.corrected.IsZero() {
		c.accepted[routed]++
	} else {
		c.accepted[routedAgain]++
	}
}

// migrate copies transferred incidents to their new cell.
func (c *county) migrate() {
	for _, cell := range cells {
		for _, i := range c.states[cell].MigrationPending() {
			prior := uint64(0)
			for _, l := range i.Log {
				if l.Event.Kind == alerts.KindMigrationAcked {
					continue
				}
				if there, ok := c.states[i.MigratedTo].Incident(i.ID); !ok || !there.HasMigrated(cell, l) {
					b := &alerts.Migrated{From: cell, Index: l.Index, Prior: prior, Verdict: l.Verdict, At: l.At, By: l.By, Event: l.Event}
					c.record(alerts.Event{Cell: i.MigratedTo, Incident: i.ID, Kind: b.Kind(), Body: b, Raw: l.Event.Raw})
				}
				prior = l.Index
			}
			c.record(alerts.Event{Cell: cell, Incident: i.ID, Kind: alerts.KindMigrationAcked, Body: &alerts.MigrationAcked{Index: i.LastToMigrate()}})
		}
	}
}
