package disclose

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Posts are the stations that can have a desk, and others with a roster.
func (v *Views) Posts() []alerts.StationID {
	var out []alerts.StationID
	for _, st := range v.station.Stations() {
		if st.Kind.Trusted() {
			out = append(out, st.ID)
		}
	}
	if d := v.station.Directory(); d != nil {
		for post := range d.Rosters {
			out = append(out, post)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// Desks returns the desks of posts, with who is on duty now. Outlook.Desks leaves what one person may see of them.
func (v *Views) Desks(posts []alerts.StationID, now time.Time) []api.ShownDesk {
	desks, d := v.station.Desks(), v.station.Directory()
	out := []api.ShownDesk{}
	for _, post := range posts {
		desk := desks[post]
		shown := api.ShownDesk{Post: post, Words: desk.Words, On: append([]api.ShownSlot{}, Slots(d, post, now, now.Add(1))...)}
		shown.Held, shown.Incoming = shownRef(desk.Held), shownRef(desk.Incoming)
		out = append(out, shown)
	}
	return out
}

func shownRef(r *alerts.Ref) *alerts.ShownRef {
	if r == nil {
		return nil
	}
	return &alerts.ShownRef{Event: r.Event, By: r.By, At: alerts.Stamp(r.At), Kind: r.Kind}
}

// Slots are a post's shifts that overlap the period.
func Slots(d *alerts.Directory, post alerts.StationID, from, until time.Time) (out []api.ShownSlot) {
	if d == nil {
		return nil
	}
	for _, s := range d.Rosters[post] {
		if s.From.Before(until) && from.Before(s.Until) {
			out = append(out, api.ShownSlot{Post: post, Person: s.Person, Duty: s.Duty, From: alerts.Stamp(s.From), Until: alerts.Stamp(s.Until)})
		}
	}
	return out
}
