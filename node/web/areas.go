package web

import (
	"context"
	"slices"
	"sync"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// areaFinder remembers in which area the places of stations lie: the unit board asks every second, and each answer
// searches the whole territory.
type areaFinder struct {
	mu    sync.Mutex
	of    *alerts.Territory
	areas map[alerts.Point]string
}

func (f *areaFinder) near(t *alerts.Territory, p alerts.Point) string {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.of != t {
		f.of, f.areas = t, map[alerts.Point]string{}
	}
	area, known := f.areas[p]
	if !known {
		area = t.AreaNear(p)
		f.areas[p] = area
	}
	return area
}

// outlook is what somebody's areas leave him of stations and their people. It serves one request, or one tick.
type outlook struct {
	h     *hub
	who   alerts.Subject
	areas map[alerts.StationID]string
}

func (h *hub) outlookOf(who alerts.Subject) *outlook { return &outlook{h: h, who: who} }

// near returns the subject with the roles that count at a fixed point.
func (o *outlook) near(p alerts.Point) alerts.Subject {
	if o.who.Bounds == nil {
		return o.who
	}
	return o.who.In(o.h.areas.near(o.h.station.Territory(), p))
}

// at returns the subject with the roles that count where a station stands.
func (o *outlook) at(id alerts.StationID) alerts.Subject {
	if o.who.Bounds == nil {
		return o.who
	}
	if o.areas == nil {
		o.areas = map[alerts.StationID]string{}
		t := o.h.station.Territory()
		for _, st := range o.h.station.Stations() {
			if st.Place != nil {
				o.areas[st.ID] = o.h.areas.near(t, *st.Place)
			}
		}
	}
	return o.who.In(o.areas[id])
}

// among returns the subject as he stands to the people of a station. At his own all his roles count: one post may
// serve two townships.
func (o *outlook) among(home alerts.StationID) alerts.Subject {
	if home == o.who.Home {
		return o.who
	}
	return o.at(home)
}

// atWork returns the people who work on those of the open incidents that he dispatches.
func (o *outlook) atWork(open []*alerts.Incident) map[alerts.PersonID]alerts.Unit {
	return alerts.AtWork(slices.DeleteFunc(slices.Clone(open), func(i *alerts.Incident) bool {
		return !o.who.Within(i.Raised.Place).Dispatches()
	}))
}

// follows returns a function that reports whether he may know where a person is and what he does: the person belongs to
// a station in his area, or works on one of its incidents.
func (o *outlook) follows(open []*alerts.Incident) func(alerts.PersonID) bool {
	if o.who.Bounds == nil {
		return func(alerts.PersonID) bool { return true }
	}
	working := o.atWork(open)
	return func(id alerts.PersonID) bool {
		if _, works := working[id]; works {
			return true
		}
		p, known := o.h.station.Person(id)
		return known && o.among(p.Home).Dispatches()
	}
}

// units returns his part of the unit board.
func (o *outlook) units(all []alerts.Unit, open []*alerts.Incident) []alerts.Unit {
	out, working, rules := []alerts.Unit{}, o.atWork(open), o.h.station.Rules()
	for _, u := range all {
		if own, works := working[u.Person]; works {
			u.State, u.Incident = own.State, own.Incident
		} else if !o.among(u.Post).Dispatches() {
			continue
		} else if i, ok := o.h.station.Incident(u.Incident); !ok || rules.ClassOf(o.who, i) == "" {
			u.Incident = ""
		}
		out = append(out, u)
	}
	return out
}

// desks returns desks as he may see them. Of one outside his area that is who holds it, so that he knows whom to call.
func (o *outlook) desks(all []api.ShownDesk) []api.ShownDesk {
	out := slices.Clone(all)
	for k := range out {
		d := &out[k]
		if alerts.MayReadRoster(o.at(d.Post)) != nil && (d.Held == nil || d.Held.By != o.who.Person) {
			d.Words = ""
		}
		if alerts.MayReadRoster(o.among(d.Post)) != nil {
			d.On = []api.ShownSlot{}
		}
	}
	return out
}

// oversight tells an auditor or admin which lines of the lists of reads and erasures concern his areas.
type oversight struct {
	*outlook
	past  History // nil: this station keeps none
	known map[alerts.IncidentID]bool
}

func (s *Server) oversightOf(who alerts.Subject) *oversight {
	return &oversight{s.hub.outlookOf(who), s.history, map[alerts.IncidentID]bool{}}
}

func oversees(who alerts.Subject) bool { return who.Has(alerts.Auditor, alerts.Admin) }

// limited reports whether he oversees only a part of the county.
func (o *oversight) limited() bool {
	return o.who.Bounds != nil && slices.ContainsFunc(o.h.station.Territory().Areas, func(a alerts.Area) bool { return !oversees(o.who.In(a.ID)) })
}

// covers reports whether an incident lies in his areas. One whose place this station cannot tell does not.
func (o *oversight) covers(ctx context.Context, in alerts.IncidentID) bool {
	if covered, asked := o.known[in]; asked {
		return covered
	}
	o.known[in] = false
	if i, ok := o.h.station.Incident(in); ok {
		o.known[in] = oversees(o.who.Within(i.Raised.Place))
	} else if o.past != nil {
		f, _, ok, err := o.past.Steps(ctx, in, true)
		o.known[in] = ok && err == nil && oversees(o.who.In(f.Area))
	}
	return o.known[in]
}

// reads returns the readings of incidents in his areas, and the other readings at stations there.
func (o *oversight) reads(ctx context.Context, all []api.Read) (out []api.Read) {
	for _, r := range all {
		var his bool
		switch {
		case r.Incident != "":
			his = o.covers(ctx, r.Incident)
		case len(r.Listed) > 0:
			r.Listed = slices.DeleteFunc(slices.Clone(r.Listed), func(in alerts.IncidentID) bool { return !o.covers(ctx, in) })
			his = len(r.Listed) > 0
		default:
			his = oversees(o.at(r.Station))
		}
		if his {
			out = append(out, r)
		}
	}
	return out
}
