// Package intake turns a report into an alert: it checks who may report what, finds the place, and adds the category's
// defaults and the report's details. It never signs or stores an event, and knows nothing of sessions, rate limits or the way
// by which a report came.
//
// The rule to keep: a report from a kiosk, a patrol or a resident is never refused for a detail. Whoever sent it may be unable
// to send it again, so the detail is dropped and the answer says so.
package intake

import (
	"context"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Station is what an Intake needs of its station.
type Station interface {
	Submitter
	Self() api.StationInfo
	Stations() []api.StationInfo
	// Understands reports whether every station of the county knows a format version.
	Understands(format uint64) bool
	Rules() *alerts.Rules
	People() []alerts.Person
	Person(alerts.PersonID) (alerts.Person, bool)
	Territory() *alerts.Territory
	// Locate completes a place from its grid.
	Locate(alerts.Place) (alerts.Place, error)
}

// Submitter makes events.
type Submitter interface {
	// Raise submits the first event of an incident, Do any other one. Both wait for the disk as long as ctx allows.
	Raise(ctx context.Context, by alerts.Subject, clientID string, r alerts.Raised) (api.Submitted, error)
	Do(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body) (api.Submitted, error)
}

// Report is what somebody reports. Only Category is required.
type Report struct {
	Category string
	Place    *alerts.Place // nil: the reporter's station, if the reporter is on site
	Note     string
	Source   alerts.Source // empty: by the reporter's roles
	Drill    bool
	Silent   bool // raised under coercion
	Over     bool // not happening now: if it is sealed, it calls nobody

	FoundDuring alerts.IncidentID
	// Card replaces the category's clue card. Only the station itself sets it, never a client.
	Card *alerts.Card
	// Instead is taken, with the words of both, if Place cannot be found; nil: the station's place. Only the station itself sets it.
	Instead *alerts.Place
	// Scanned is the station whose code a resident scanned; nil: none. It is ignored for everybody else.
	Scanned *api.StationInfo

	// For dispatchers only.
	Grade         alerts.Grade     // 0: the category's
	Outside       string           // case number of another service
	TestNotifiers bool             // send text messages for a drill as well
	Into          *alerts.Incident // the alarm that this is another report of; nil: none

	// Details, which become events of their own.
	Wished  *alerts.Wished
	Called  api.Called110
	Answers map[string]string // by guided question
	Caller  *alerts.CallerGiven
}

// Intake takes the reports of one station. It has no state.
type Intake struct {
	station   Station
	submitter Submitter
	now       func() time.Time
}

// New returns the intake of a station. now is the time that the stations agree on.
func New(station Station, now func() time.Time) Intake { return Intake{station, station, now} }

// Through returns the same intake for a way in that follows its events: s must hand them on to the station.
func (in Intake) Through(s Submitter) Intake {
	in.submitter = s
	return in
}

// Raise checks a report, raises its alert and adds its details. The alert stands even if a detail fails; Dropped of the result
// names those. clientID must not be empty, and a repeated one returns the same alert. Raise waits for the disk as long as ctx
// allows. Errors: *api.Problem, *alerts.Denied, and those of the station's Locate and Raise.
func (in Intake) Raise(ctx context.Context, by alerts.Subject, clientID string, r Report) (api.Submitted, error) {
	r, grade := in.byAnswers(r)
	a, err := in.check(by, r)
	if err != nil {
		return api.Submitted{}, err
	}
	if r.Grade == 0 {
		a.raised.Grade = grade
	}
	if r.Over && in.station.Rules().Categories[r.Category].Sealed {
		a.raised.Ring, a.raised.Wanted = 0, 0
	}
	ring, joins := a.raised.Ring, in.mayJoin(a, r.Into)
	if joins {
		a.raised.Ring = 0
	}
	raiser, home := in.raiser(a)
	t, err := in.submitter.Raise(ctx, raiser, clientID, a.raised)
	if err != nil {
		return t, err
	}
	secret := r.Silent || in.station.Rules().Categories[r.Category].Sealed
	if !t.Again && !secret { // the desk may have corrected the place since
		in.addVillage(ctx, t.Incident, clientID, a.village, home)
		in.addStreet(ctx, t.Incident, clientID, a.by.Person, a.raised)
	}
	in.addDetails(ctx, a.by, t, clientID, r, &a.dropped)
	if joins { // after the details: an answer may seal the report
		if err := in.join(ctx, a.by, t.Incident, r.Into.ID, clientID, ring); err != nil {
			return t, err
		}
	}
	if a.dropped != (api.Dropped{}) {
		t.Dropped = new(a.dropped)
	}
	return t, nil
}

// alert is a report that has passed the checks.
type alert struct {
	by      alerts.Subject   // in whose name it is raised
	home    alerts.StationID // whose report it is
	village alerts.VillageFound
	raised  alerts.Raised
	dropped api.Dropped
}

// check builds the first event of an incident from the report and the category's rules, so that the alarm need not wait for
// a leader.
func (in Intake) check(sender alerts.Subject, r Report) (alert, error) {
	by, rules := in.Reporter(sender), in.station.Rules()
	if !by.Person.Resident() && r.Source == alerts.FromResident {
		r.Source = "" // the kiosk's, in whose name it is raised
	}
	home := in.reportingStation(sender, r)
	a := alert{by: by, home: home.ID, raised: alerts.Raised{
		Category: r.Category, Grade: r.Grade, Note: r.Note, Source: r.Source, Outside: r.Outside, Drill: r.Drill, TestNotifiers: r.TestNotifiers,
		Silent: r.Silent, FoundDuring: r.FoundDuring,
	}}
	b := &a.raised
	if err := checkCategory(rules, by, b); err != nil {
		return a, err
	}
	if err := in.checkWished(r.Wished); err != nil {
		return a, err
	}
	var err error
	if b.Place, err = in.resolvePlace(by, home, r, &a.dropped); err != nil {
		return a, err
	}
	if by.Person.Resident() {
		b.Source, b.Unconfirmed, b.Drill, b.FoundDuring = alerts.FromResident, true, false, ""
	}
	if rules.CompleteRaised(b, by); r.Card != nil {
		b.Card = *r.Card
	}
	a.village = in.villageOf(*b, home)
	return a, rules.May(withRightsToReport(by), alerts.Action(b.Kind()), nil)
}
