package bell

import (
	"reflect"
	"time"

	"hivemesh/alerts"
)

// Requests remembers who is asked, so that a person and an incident are compared again only when one of them, the turn or the rules
// have changed. The zero value is ready. It is for one goroutine.
type Requests struct {
	people    map[alerts.PersonID]alerts.Subject
	incidents map[*alerts.Incident]*waiting // an incident that has changed is another one
}

// For returns what the open incidents ask of each of the people now. It keeps the map of people.
func (rs *Requests) For(r *alerts.Rules, open []*alerts.Incident, people map[alerts.PersonID]alerts.Subject, now time.Time) map[alerts.PersonID][]Request {
	changed := map[alerts.PersonID]alerts.Subject{}
	for id, who := range people {
		if !reflect.DeepEqual(who, rs.people[id]) {
			changed[id] = who
		}
	}
	incidents, out := make(map[*alerts.Incident]*waiting, len(open)), map[alerts.PersonID][]Request{}
	for _, i := range open {
		w, among := rs.incidents[i], changed
		if w == nil || w.outdated(r, now) {
			w, among = newWaiting(r, i, now), people
		}
		w.ask(among)
		incidents[i] = w
		for id, q := range w.requests {
			if _, here := people[id]; here {
				out[id] = append(out[id], q)
			}
		}
	}
	rs.people, rs.incidents = people, incidents
	return out
}

func (w *waiting) outdated(r *alerts.Rules, now time.Time) bool {
	return w.rules != r || !w.nextTurn.IsZero() && !now.Before(w.nextTurn)
}

// ask brings the requests of some people up to date.
func (w *waiting) ask(people map[alerts.PersonID]alerts.Subject) {
	idle := len(w.turns)+len(w.referrals) == 0 && w.mediation == nil && w.reopened == nil
	if idle && !w.incident.IsTrouble() {
		return
	}
	for id, who := range people {
		if q, ok := w.requestFor(who); ok {
			w.requests[id] = q
		} else {
			delete(w.requests, id)
		}
	}
}
