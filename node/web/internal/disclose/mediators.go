package disclose

import (
	"cmp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Mediators returns the mediators of a station's village whose names are known here.
func (v *Views) Mediators(st api.StationInfo) []alerts.Person {
	return alerts.MediatorsAt(st.ID, v.gridOf(st), v.station.People(), v.postsOf(st.Township))
}

// MediatorsToAsk returns whom somebody's request for a mediator in i names, those of the incident's own village first.
func (v *Views) MediatorsToAsk(by alerts.PersonID, i *alerts.Incident) (out []alerts.PersonID) {
	stations, home := v.station.Stations(), api.StationInfo{ID: i.Home()}
	var self api.StationInfo // stands in where the village has no box, or has got another since
	if k := slices.IndexFunc(stations, func(st api.StationInfo) bool { return st.ID == home.ID }); k >= 0 {
		home = stations[k]
	} else if k := slices.IndexFunc(stations, func(st api.StationInfo) bool { return st.Self }); k >= 0 {
		self = stations[k]
		home.Township = cmp.Or(v.station.Territory().Township(i.Raised.Place), self.Township)
	}
	ofPost := v.postsOf(home.Township)
	near := func(id alerts.StationID) bool { return ofPost(id) || id == self.ID }
	for _, p := range alerts.AllMediatorsAt(home.ID, cmp.Or(v.gridOf(home), i.Raised.Place.Grid), v.station.People(), near) {
		if p.ID != by && len(out) < alerts.MaxMediatorsAsked {
			out = append(out, p.ID)
		}
	}
	return out
}

// gridOf returns the grid in which a station stands; empty: none.
func (v *Views) gridOf(st api.StationInfo) string {
	if g := v.station.Territory().AreaOfStation(st.ID, st.Place); g != nil && g.Kind == alerts.AreaGrid {
		return g.ID
	}
	return ""
}

// postsOf returns whether a station is a post or centre of the township.
func (v *Views) postsOf(township string) func(alerts.StationID) bool {
	posts := map[alerts.StationID]bool{}
	for _, st := range v.station.Stations() {
		posts[st.ID] = st.Kind.Trusted() && township != "" && st.Township == township
	}
	return func(id alerts.StationID) bool { return posts[id] }
}
