package web

import (
	"cmp"
	"context"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// maxWait bounds Prefer: wait=N, and so the time that a request is held.
const maxWait = 20 * time.Second

// maxVagueness is the radius in metres above which a device's position says less than its station does: it comes from the
// network's address, and would wake the wrong village.
const maxVagueness = 5_000

const raiseDoc = "Raises an alert. Answers within 500 ms and says how it is stored: `here` (on this station's disk), `near` (number of other " +
	"stations that stored it), `recorded` (in the cell's replicated record). `sent` is the number of stations it was sent to. " +
	"`dropped` names the details that it was taken without. " +
	"Repeating a request with the same `id`, at any station, returns the same alert with `again` set. " +
	"`Prefer: wait=N` waits up to N seconds (20 at most) until it is recorded. An alert does not replace a call to 110."

type raiseInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds until the event is recorded"`
	Body   api.RaiseRequest
}

type submittedOutput struct {
	Applied  string `header:"Preference-Applied"`
	Location string `header:"Location"`
	Timing   string `header:"Server-Timing" doc:"of an alert: total;dur=N, the milliseconds that the station took"`
	Body     api.Submitted
}

func (s *Server) raise(ctx context.Context, c *call, in *raiseInput) (_ *submittedOutput, err error) {
	until := c.arrived.Add(api.KeepWait) // what it has waited for until the disk is asked counts, too
	blankToEmpty(&in.Body)
	as := s.raisesAs(c)
	refund, err := s.limitReport(c, as.who.Person, in.Body.ID, in.Body.Category)
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			refund()
		}
	}()
	if !c.who.resident {
		in.Body.Station = ""
	}
	if c = as; !c.who.resident && in.Body.Source == alerts.FromResident {
		in.Body.Source = "" // the kiosk's, in whose name it is raised
	}
	home := s.reportingStation(c.who, in.Body.Station)
	var dropped api.Dropped
	r, err := s.newRaised(c.who, home, in, &dropped)
	if err != nil {
		return nil, err
	}
	id := in.Body.ID
	if id == "" {
		id = uuid.NewString()
	}
	if err := s.station.Rules().May(c.who.raising(), alerts.Action(r.Kind()), nil); err != nil {
		return nil, err
	}
	keeping, cancel := context.WithDeadline(ctx, until)
	defer cancel()
	t, err := s.station.Raise(keeping, s.raiser(c.who, home.ID), id, *r)
	if err != nil {
		return nil, err
	}
	s.hub.trackEvent(t, c.who.Person)
	if in.Body.Wished != nil {
		s.addEvent(ctx, c, t, id+"/wished", in.Body.Wished)
	}
	if in.Body.Called.Yes {
		s.addEvent(ctx, c, t, id+"/110", &alerts.EmergencyCalled{Service: "110", Number: in.Body.Called.Number})
	}
	s.addDetails(ctx, c, t, id, in, until, &dropped)
	if dropped != (api.Dropped{}) {
		t.Dropped = &dropped
	}
	out, err := s.respond(ctx, in.Prefer, t)
	if err == nil {
		out.Timing = "total;dur=" + strconv.FormatFloat(time.Since(c.arrived).Seconds()*1000, 'f', 1, 64)
	}
	return out, err
}

// addEvent adds a second event to a new alert, which stands even if this one fails. It does not wait for the disk,
// which may hang: a refusal is sent as a frame. Attachments are the exception: they are written before the event that
// names them, as far as ctx allows. It reports whether the event was taken.
func (s *Server) addEvent(ctx context.Context, c *call, t api.Submitted, id string, b alerts.Body) bool {
	if alerts.AttachmentOf(t.Incident, b) == nil {
		atOnce, cancel := context.WithCancel(ctx)
		cancel()
		ctx = atOnce
	}
	done, err := s.station.Do(ctx, c.who.Subject, t.Incident, id, nil, b)
	if err != nil {
		s.recordProblem(problemOf(err), err)
		return false
	}
	s.hub.trackEvent(done, c.who.Person)
	return true
}

// newRaised builds the first event of an incident from the request and the category's rules, so that the alarm need not
// wait for a leader.
func (s *Server) newRaised(by *principal, home api.StationInfo, in *raiseInput, dropped *api.Dropped) (*alerts.Raised, error) {
	b := &in.Body
	rules := s.station.Rules()
	cat, ok := rules.Categories[b.Category]
	if !ok {
		return nil, unknownCategory(rules, b.Category).At("body.category")
	}
	r := &alerts.Raised{
		Category: b.Category, Grade: b.Grade, Note: b.Note, Source: b.Source, Outside: b.Outside, Drill: b.Drill, TestNotifiers: b.Notify,
		Silent: b.Silent, FoundDuring: b.Of,
	}
	if !by.Dispatches() && r.NeedsDispatcher() {
		return nil, api.NewProblem(http.StatusForbidden, "forbidden", "grade, outside_number, carry and the sources phone and counter are for dispatchers and centres",
			"omit them; the category sets the grade").At("body")
	}
	if cat.Test && !by.Dispatches() {
		return nil, api.NewProblem(http.StatusForbidden, "forbidden", "only dispatchers and centres may start a communication test: it calls everybody",
			"ask a dispatcher; use another category for an emergency").At("body.category")
	}
	if w := b.Wished; w != nil && (w.At.IsZero() || w.Until != nil && w.Until.Before(w.At)) {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "wished has no time, or ends before it begins", "give at, and until after it").At("body.wished")
	}
	if w := b.Wished; w != nil {
		if err := s.checkNotPast("wished.at", w.At); err != nil {
			return nil, err
		}
	}
	place, err := s.resolvePlace(by, home, b.Source, b.Place, dropped)
	if err != nil {
		return nil, err
	}
	r.Place = place
	if by.resident {
		r.Source, r.Unconfirmed, r.Drill, r.FoundDuring = alerts.FromResident, true, false, ""
	}
	rules.CompleteRaised(r, by.Subject)
	return r, nil
}

// reportingStation returns the station whose place a report has if it gives none: the one on the scanned code, else the
// reporter's. It has no place if this station does not know it.
func (s *Server) reportingStation(by *principal, onCode alerts.StationID) api.StationInfo {
	if onCode != "" {
		return s.codeStation(onCode)
	}
	st, _ := s.stationInfo(by.Station)
	st.ID = by.Station
	return st
}

// resolvePlace returns where an alert is. One from a kiosk or a phone's page is never refused for its place: whoever sent
// it may be unable to send it again. Desks and programs are told to name one.
func (s *Server) resolvePlace(by *principal, home api.StationInfo, source alerts.Source, said *alerts.Place, dropped *api.Dropped) (alerts.Place, error) {
	given := *cmp.Or(said, &alerts.Place{})
	onSite := by.kiosk || by.resident || source == alerts.FromPatrol
	territory := s.station.Territory()
	instead, hasInstead := s.stationPlace(home)
	if !hasInstead {
		instead, hasInstead = s.countyPlace()
	}
	if onSite || !by.Dispatches() {
		if hasInstead && given.Point != nil && (given.Radius > maxVagueness || territory.FarFromCounty(*given.Point)) {
			given.Point, given.Radius, dropped.Position = nil, 0, true
		}
		given.Radius = min(given.Radius, alerts.MaxReporterRadius)
	}
	// A code on a gate, or an alert in an outbox, may be older than the territory.
	if a := territory.Area(given.Grid); given.Grid != "" && (a == nil || a.Centre == nil) && (onSite || dropped.Position || given.Point != nil) {
		given.Grid, dropped.Position = "", given.Point == nil
	}
	if given.Point != nil || given.Grid != "" {
		return s.station.Locate(given)
	}
	if at, ok := placeInVillage(territory, given, instead); ok && onSite {
		return s.station.Locate(at)
	}
	if at, ok := territory.ResolveLandmark(given, s.stationGrid(home)); ok {
		return at, nil
	}
	if hasInstead && (onSite || dropped.Position) {
		instead.Words = cmp.Or(given.Words, instead.Words)
		return instead, nil
	}
	why := "the alert has no place"
	if given.Words != "" {
		why = "the place names no landmark of the county"
	}
	return alerts.Place{}, api.NewProblem(http.StatusUnprocessableEntity, "no_place", why, "give lon and lat, or a grid or landmark of GET /v1/grids").At("body.place")
}

// stationPlace is where a kiosk's alert is if it gives no place: in the station's grid.
func (s *Server) stationPlace(st api.StationInfo) (alerts.Place, bool) {
	if st.Place == nil {
		return alerts.Place{}, false
	}
	at := alerts.Place{Point: st.Place, Words: st.Name}
	if g := s.station.Territory().AreaAt(*st.Place); g != nil && g.Kind == alerts.AreaGrid {
		at.Grid, at.Radius = g.ID, g.Radius
	}
	return at, true
}

// stationGrid is the grid of a station; empty: none.
func (s *Server) stationGrid(st api.StationInfo) string {
	at, _ := s.stationPlace(st)
	return at.Grid
}

// countyPlace covers all stations with a known place. It is used for a kiosk whose station has none: an alarm that
// calls too many people is better than none.
func (s *Server) countyPlace() (alerts.Place, bool) {
	var known []alerts.Point
	for _, st := range s.station.Stations() {
		if st.Place != nil {
			known = append(known, *st.Place)
		}
	}
	at, ok := alerts.Surrounding(known)
	at.Words = s.station.Self().Name
	return at, ok
}

// respond returns how an event is stored, after waiting as the client prefers.
func (s *Server) respond(ctx context.Context, prefer string, t api.Submitted) (*submittedOutput, error) {
	out := &submittedOutput{Location: "/v1/incidents/" + string(t.Incident), Body: t}
	wait, given := parsePrefer(prefer)
	if !given {
		return out, nil
	}
	out.Applied = "wait=" + strconv.Itoa(int(wait.Seconds()))
	k, refusal := s.hub.await(ctx, t.Event, wait)
	if refusal != nil {
		return nil, refusal
	}
	if k != nil {
		out.Body.Kept = *k
	}
	return out, nil
}

// parsePrefer reads Prefer: wait=N (RFC 7240), up to maxWait. It ignores other and invalid preferences, as the RFC
// requires.
func parsePrefer(prefer string) (time.Duration, bool) {
	for part := range strings.SplitSeq(prefer, ",") {
		name, value, ok := strings.Cut(strings.TrimSpace(part), "=")
		if !ok || !strings.EqualFold(strings.TrimSpace(name), "wait") {
			continue
		}
		value, _, _ = strings.Cut(value, ";")
		n, err := strconv.ParseUint(strings.Trim(strings.TrimSpace(value), `"`), 10, 32)
		if err != nil {
			return 0, false
		}
		return min(time.Duration(n)*time.Second, maxWait), true
	}
	return 0, false
}
