package disclose

import (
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

// Outlook is what somebody's areas leave him of stations and their people. It serves one request, or one tick.
type Outlook struct {
	views *Views
	who   alerts.Subject
}

// OutlookOf returns the outlook of who.
func (v *Views) OutlookOf(who alerts.Subject) *Outlook { return &Outlook{views: v, who: who} }

// Near returns the subject with the roles that count at a fixed point.
func (o *Outlook) Near(p alerts.Point) alerts.Subject {
	if o.who.Bounds == nil {
		return o.who
	}
	return o.who.In(o.views.areas.near(o.views.station.Territory(), p))
}

// At returns the subject with the roles that count where a station stands.
func (o *Outlook) At(id alerts.StationID) alerts.Subject {
	if o.who.Bounds == nil {
		return o.who
	}
	t := o.views.station.Territory()
	if a := t.AreaOfStation(id, nil); a != nil {
		return o.who.In(a.ID)
	}
	if at := o.views.station.PlaceOf(id); at != nil { // it was replaced or removed
		return o.Near(*at)
	}
	return o.who.In("")
}

// Among returns the subject as he stands to the people of a station. At his own all his roles count: one post may
// serve two townships.
func (o *Outlook) Among(home alerts.StationID) alerts.Subject {
	if home == o.who.Home {
		return o.who
	}
	return o.At(home)
}

// atWork returns the people who work on those of the open incidents that he dispatches.
func (o *Outlook) atWork(open []*alerts.Incident) map[alerts.PersonID]alerts.Unit {
	return alerts.AtWork(slices.DeleteFunc(slices.Clone(open), func(i *alerts.Incident) bool {
		return !o.who.Within(i.Raised.Place).Dispatches()
	}))
}

// Follows returns a function that reports whether he may know where a person is and what he does: the person belongs to
// a station in his area, or works on one of its incidents.
func (o *Outlook) Follows(open []*alerts.Incident) func(alerts.PersonID) bool {
	if o.who.Bounds == nil {
		return func(alerts.PersonID) bool { return true }
	}
	working := o.atWork(open)
	return func(id alerts.PersonID) bool {
		if _, works := working[id]; works {
			return true
		}
		p, known := o.views.station.Person(id)
		return known && o.Among(p.Home).Dispatches()
	}
}

// Units returns his part of the unit board.
func (o *Outlook) Units(all []alerts.Unit, open []*alerts.Incident) []alerts.Unit {
	out, working, rules := []alerts.Unit{}, o.atWork(open), o.views.station.Rules()
	for _, u := range all {
		if own, works := working[u.Person]; works {
			u.State, u.Incident = own.State, own.Incident
		} else if !o.Among(u.Post).Dispatches() {
			continue
		} else if i, ok := o.views.station.Incident(u.Incident); !ok || rules.ClassOf(o.who, i) == "" {
			u.Incident = ""
		}
		out = append(out, u)
	}
	return out
}

// Desks returns desks as he may see them. Of one outside his area that is who holds it, so that he knows whom to call.
func (o *Outlook) Desks(all []api.ShownDesk) []api.ShownDesk {
	out := slices.Clone(all)
	for k := range out {
		d := &out[k]
		if alerts.MayReadRoster(o.At(d.Post)) != nil && (d.Held == nil || d.Held.By != o.who.Person) {
			d.Words = ""
		}
		if alerts.MayReadRoster(o.Among(d.Post)) != nil {
			d.On = []api.ShownSlot{}
		}
	}
	return out
}
