package presence

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/county/rights"
)

// Whereabouts is a snapshot of people's positions and of the live stations.
type Whereabouts struct {
	t         *Tracker
	groups    *people.Groups
	territory *alerts.Territory
	seen      map[alerts.PersonID]api.Position
	homes     map[alerts.StationID]*alerts.Point
	alive     map[alerts.StationID]bool
}

func (w *Whereabouts) home(of alerts.StationID) *alerts.Point {
	at, known := w.homes[of]
	if !known {
		at = w.t.county.PlaceOf(of)
		w.homes[of] = at
	}
	return at
}

// Locate returns a listener at his position or home, or nowhere if neither is known.
func (w *Whereabouts) Locate(who alerts.Listener) alerts.Listener {
	var home *alerts.Point
	if listed, ok := w.t.people.ListedHome(who.Person); ok {
		home = w.home(listed)
	}
	who.At, who.Accuracy = w.positionOr(who.Person, home)
	return who
}

// positionOr returns a person's position and its accuracy in metres, or else home.
func (w *Whereabouts) positionOr(id alerts.PersonID, home *alerts.Point) (*alerts.Point, float64) {
	if here, seen := w.seen[id]; seen {
		return new(here.Point), float64(here.Accuracy)
	}
	return home, 0
}

// Whereabouts returns where everybody is now.
func (t *Tracker) Whereabouts() *Whereabouts {
	stations := t.county.Stations()
	w := &Whereabouts{
		t: t, groups: t.people.Groups(), territory: t.county.Territory(), seen: t.positions.current(),
		homes: make(map[alerts.StationID]*alerts.Point, len(stations)), alive: make(map[alerts.StationID]bool, len(stations)),
	}
	for _, s := range stations {
		w.homes[s.ID], w.alive[s.ID] = s.Place, s.Alive
	}
	return w
}

// place is what the people of one register have in common.
type place struct {
	current alerts.StationID // their home, or the station that replaced it
	at      *alerts.Point
}

func (w *Whereabouts) homeOf(listed alerts.StationID) place {
	return place{w.t.county.CurrentHome(listed), w.home(listed)}
}

// listener returns a person at his known position, else at his home.
func (w *Whereabouts) listener(p *alerts.Person, home place) alerts.Listener {
	who := rights.ListenerOf(*p)
	who.Home = home.current
	who.At, who.Accuracy = w.positionOr(p.ID, home.at)
	if own := w.territory.OwnGrids(p.ID); len(own) > 0 {
		who.Grids = append(slices.Clip(who.Grids), own...)
	}
	return who
}

// Everybody yields all who have a role as potential listeners, connected or not, each with his home. There may be tens of
// thousands: whoever looks again and again uses Within.
func (w *Whereabouts) Everybody(yield func(home alerts.StationID, who alerts.Listener) bool) {
	var of alerts.StationID
	var home place
	listed := w.t.people.Listed() // ordered by home
	for k := range listed {
		p := &listed[k]
		if len(p.Roles) == 0 {
			continue
		}
		if p.Home != of {
			of, home = p.Home, w.homeOf(p.Home)
		}
		if !yield(home.current, w.listener(p, home)) {
			return
		}
	}
}

// Within yields those of Everybody who are in a catchment, and a few more, each once and in no order.
func (w *Whereabouts) Within(c alerts.Catchment) iter.Seq2[alerts.StationID, alerts.Listener] {
	return func(yield func(alerts.StationID, alerts.Listener) bool) {
		apart := w.apartFromHome(c)
		for id := range apart {
			if p := w.groups.Person(id); p != nil {
				if home := w.homeOf(p.Home); !yield(home.current, w.listener(p, home)) {
					return
				}
			}
		}
		for _, h := range w.groups.Homes {
			if !c.Covers(w.home(h.Station)) {
				continue
			}
			home := w.homeOf(h.Station)
			for _, alike := range h.Alike {
				for _, p := range alike.People {
					if !apart[p.ID] && !yield(home.current, w.listener(p, home)) {
						return
					}
				}
			}
		}
	}
}

// apartFromHome returns those who are in a catchment wherever they live.
func (w *Whereabouts) apartFromHome(c alerts.Catchment) map[alerts.PersonID]bool {
	var ofArea []alerts.PersonID
	if a := w.territory.Area(c.Grid); a != nil {
		ofArea = a.People
	}
	out := map[alerts.PersonID]bool{}
	for _, id := range slices.Concat(c.Named, w.groups.OfGrid(c.Grid), ofArea) {
		out[id] = true
	}
	for id, here := range w.seen {
		if c.MayCover(&here.Point, float64(here.Accuracy)) {
			out[id] = true
		}
	}
	return out
}

// Responder returns what is known of somebody who may come; at least the home.
func (t *Tracker) Responder(id alerts.PersonID) alerts.ResponderInfo {
	p, _ := t.people.Person(id)
	contact, _ := t.people.Contact(id)
	who := alerts.ResponderInfo{Name: cmp.Or(p.Name, contact.Name), Phone: contact.Phone, Roles: p.Roles, Skills: p.Skills}
	if at, known := t.positions.of(id); known {
		who.At, who.Seen, who.Accuracy = &at.Point, t.clock.At(at.At), float64(at.Accuracy)
		who.ByHand, who.Stale = at.ByHand, time.Since(at.At) > alerts.PositionFreshFor
	} else if p.Home != "" {
		who.At = t.county.PlaceOf(p.Home)
	}
	return who
}
