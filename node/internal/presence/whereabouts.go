package presence

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
)

// Whereabouts is a snapshot of people's positions and of the live stations.
type Whereabouts struct {
	t     *Tracker
	seen  map[alerts.PersonID]*alerts.Point
	since map[alerts.PersonID]time.Time // when the position was reported
	homes map[alerts.StationID]*alerts.Point
	alive map[alerts.StationID]bool
}

func (w *Whereabouts) home(of alerts.StationID) *alerts.Point {
	at, known := w.homes[of]
	if !known {
		at = w.t.county.PlaceOf(of)
		w.homes[of] = at
	}
	return at
}

// Of returns a person's position or home, or nil if neither is known.
func (w *Whereabouts) Of(id alerts.PersonID) *alerts.Point {
	if here, ok := w.seen[id]; ok {
		return here
	}
	home, ok := w.t.people.ListedHome(id)
	if !ok {
		return nil
	}
	return w.home(home)
}

// Whereabouts returns where everybody is now.
func (t *Tracker) Whereabouts() *Whereabouts {
	w := &Whereabouts{t: t, seen: map[alerts.PersonID]*alerts.Point{}, since: map[alerts.PersonID]time.Time{}, homes: map[alerts.StationID]*alerts.Point{}, alive: map[alerts.StationID]bool{}}
	for _, s := range t.county.Stations() {
		w.homes[s.ID], w.alive[s.ID] = s.Place, s.Alive
	}
	for _, p := range t.positions.all() {
		w.seen[p.Person], w.since[p.Person] = &p.Point, p.At
	}
	return w
}

// Everybody yields all who have a role as potential listeners, connected or not: at their known position, else at their home
// station. There may be tens of thousands, ordered by home, so a home's data is looked up once.
func (t *Tracker) Everybody(yield func(home alerts.StationID, who alerts.Listener) bool) {
	at, territory := t.Whereabouts(), t.county.Territory()
	var of, home alerts.StationID
	var there *alerts.Point
	for _, p := range t.people.Listed() { // ordered by home
		if len(p.Roles) == 0 {
			continue
		}
		if p.Home != of {
			of, home, there = p.Home, t.county.CurrentHome(p.Home), at.home(p.Home)
		}
		who := alerts.Listener{Subject: alerts.Subject{Person: p.ID, Roles: p.Roles, Grids: p.Grids, Bounds: p.Bounds}, Skills: p.Skills, At: there, Duty: true}
		if here, seen := at.seen[p.ID]; seen {
			who.At = here
		}
		if own := territory.OwnGrids(p.ID); len(own) > 0 {
			who.Grids = append(slices.Clip(who.Grids), own...)
		}
		if !yield(home, who) {
			return
		}
	}
}

// Responder returns what is known of somebody who may come; at least the home.
func (t *Tracker) Responder(id alerts.PersonID) alerts.ResponderInfo {
	p, _ := t.people.Person(id)
	contact, _ := t.people.Contact(id)
	who := alerts.ResponderInfo{Name: cmp.Or(p.Name, contact.Name), Roles: p.Roles}
	if at, known := t.positions.of(id); known {
		who.At, who.Seen, who.Accuracy = &at.Point, at.At, float64(at.Accuracy)
		who.ByHand, who.Stale = at.ByHand, time.Since(at.At) > alerts.PositionFreshFor
	} else if p.Home != "" {
		who.At = t.county.PlaceOf(p.Home)
	}
	return who
}
