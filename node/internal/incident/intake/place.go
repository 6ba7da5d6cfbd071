package intake

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// resolvePlace returns where an alert is. One from a kiosk or a phone's page is never refused for its place: whoever sent
// it may be unable to send it again. Desks and programs are told to name one.
func (in Intake) resolvePlace(by alerts.Subject, home api.StationInfo, r Report, dropped *api.Dropped) (alerts.Place, error) {
	given := *cmp.Or(r.Place, &alerts.Place{})
	onSite := by.Person == api.KioskPerson(by.Station) || by.Person.Resident() || by.Person.IsInput() || r.Source == alerts.FromPatrol
	territory := in.station.Territory()
	instead, hasInstead := StationPlace(territory, home)
	homeGrid := instead.Grid
	if !hasInstead {
		instead, hasInstead = in.countyPlace()
		if own := territory.AreaOfStation(home.ID, nil); own != nil && home.Kind == alerts.Village {
			instead.Grid, instead.Words = own.ID, home.Name
		}
	}
	if onSite || !by.Dispatches() {
		if hasInstead && given.Point != nil && !territory.Locates(*given.Point, given.Radius) {
			given.Point, given.Radius, dropped.Position = nil, 0, true
		}
		given.Radius = min(given.Radius, alerts.MaxReporterRadius)
	}
	// A code on a gate, or an alert in an outbox, may be older than the territory.
	if a := territory.Area(given.Grid); given.Grid != "" && (a == nil || a.Centre == nil && !a.Unbordered()) && (onSite || dropped.Position || given.Point != nil) {
		given.Grid, dropped.Position = "", given.Point == nil
	}
	// After the street, the words of an alarm may name a landmark, which is more exact than the grid.
	byStreet := in.station.Rules().Categories[r.Category].AsksStreet() || !strings.Contains(given.Words, " ")
	if onSite && byStreet && given.Point == nil && given.Grid == "" {
		given.Grid = gridOfStreet(territory, given.Words, homeGrid)
	}
	if c := in.station.Rules().Categories[r.Category]; in.isSmall(r.Category, r.Silent, 0) && len(c.Rings) == 0 {
		given = in.inOwnVillage(by, home, r, given)
	}
	if given.Point != nil || given.Grid != "" {
		return in.station.Locate(given)
	}
	if at, ok := placeInVillage(territory, given, instead); ok && onSite {
		return in.station.Locate(at)
	}
	if at, ok := territory.ResolveLandmark(given, homeGrid); ok {
		return at, nil
	}
	if r.Instead != nil {
		at := *r.Instead
		if at.Words = strings.TrimSpace(at.Words + " " + given.Words); utf8.RuneCountInString(at.Words) > alerts.MaxPlaceWords {
			at.Words = given.Words
		}
		dropped.Position = true
		return in.resolvePlace(by, home, Report{Category: r.Category, Place: &at}, new(api.Dropped))
	}
	if hasInstead && (onSite || dropped.Position) {
		instead.Words = cmp.Or(given.Words, instead.Words)
		return instead, nil
	}
	why := "the alert has no place"
	if given.Words != "" {
		why = "the place names no landmark of the county"
	}
	return alerts.Place{}, api.NewProblem(invalid, "no_place", why, "give lon and lat, or a grid or landmark of GET /v1/grids").At("body.place")
}

// StationPlace is where a kiosk's alert is if it gives no place: in the station's grid. false: the station has no place.
func StationPlace(t *alerts.Territory, st api.StationInfo) (alerts.Place, bool) {
	if st.Place == nil {
		return alerts.Place{}, false
	}
	at := alerts.Place{Point: st.Place, Words: st.Name}
	if g := cmp.Or(t.AreaOfStation(st.ID, nil), t.AreaOf(at)); t.Undivided(g) && (g.Contains(*st.Place) || st.Kind == alerts.Village) {
		at.Grid, at.Radius = g.ID, g.Radius
	}
	return at, true
}

// countyPlace covers all stations with a known place. It is used for a kiosk whose station has none: an alarm that
// calls too many people is better than none.
func (in Intake) countyPlace() (alerts.Place, bool) {
	var known []alerts.Point
	for _, st := range in.station.Stations() {
		if st.Place != nil {
			known = append(known, *st.Place)
		}
	}
	at, ok := alerts.Surrounding(known)
	at.Words = in.station.Self().Name
	return at, ok
}
