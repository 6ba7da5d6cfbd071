package intake

import (
	"context"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// MaxAnswer is how many characters of an answer an event takes.
const MaxAnswer = 200

// maxNote is how many characters of a report's note an event takes.
const maxNote = 2000

// byAnswers returns a report as its answers make it, and the grade that they give it. Under another category, the answers join the
// note; that somebody is hurt stays an answer.
func (in Intake) byAnswers(r Report) (Report, alerts.Grade) {
	rules := in.station.Rules()
	category, grade := alerts.RaisedAs(rules, r.Category, r.Answers)
	if category == r.Category {
		return r, grade
	}
	first := rules.Categories[r.Category]
	if note := strings.TrimSpace(r.Note + " " + first.AnswersInWords(rules.ValidAnswers(r.Category, r.Answers))); utf8.RuneCountInString(note) <= maxNote {
		r.Note = note
	}
	injured := slices.Contains(slices.Collect(maps.Values(r.Answers)), "hurt") || r.Answers["hurt"] == "yes"
	if r.Category, r.Answers, r.Wished = category, nil, nil; injured {
		r.Answers = rules.ValidAnswers(category, map[string]string{"hurt": "yes"})
	}
	return r, grade
}

// addDetails adds the details of a report to its alert t, and notes those that were lost.
func (in Intake) addDetails(ctx context.Context, by alerts.Subject, t api.Submitted, clientID string, r Report, dropped *api.Dropped) {
	lost := func(name string, b alerts.Body) bool {
		err := in.add(ctx, by, t.Incident, clientID+name, b)
		return err != nil && !t.Again // a repeated report may be refused for what the first one added
	}
	if r.Wished != nil {
		lost("/wished", r.Wished)
	}
	if r.Called.Yes {
		lost("/110", &alerts.EmergencyCalled{Service: "110", Number: r.Called.Number})
	}
	public, others := in.station.Rules().Categories[r.Category].SplitPublic(in.usableAnswers(r.Category, r.Answers, dropped))
	if len(others) > 0 && lost("/asked", &alerts.Asked{Answers: others}) {
		dropped.Answers = true
	}
	if len(public) > 0 && lost("/described", &alerts.Described{Answers: public}) {
		dropped.Answers = true
	}
	if r.Caller != nil && *r.Caller != (alerts.CallerGiven{}) {
		dropped.Caller = lost("/caller", r.Caller)
	}
}

// add adds one event to a new alert. It does not wait for the disk, which may hang. Attachments are the exception: they are
// written before the event that names them, as far as ctx allows.
func (in Intake) add(ctx context.Context, by alerts.Subject, to alerts.IncidentID, clientID string, b alerts.Body) error {
	if alerts.AttachmentOf(to, b) == nil {
		atOnce, cancel := context.WithCancel(ctx)
		cancel()
		ctx = atOnce
	}
	_, err := in.submitter.Do(ctx, by, to, clientID, nil, b)
	return err
}

// usableAnswers returns the answers of a report that an event takes, so that one bad answer does not cost the others. The
// rules may have changed, and a mediator may have left, since the report was written.
func (in Intake) usableAnswers(category string, given map[string]string, dropped *api.Dropped) map[string]string {
	usable := in.station.Rules().ValidAnswers(category, given)
	for q := range in.UnknownMediators(category, usable) {
		delete(usable, q)
	}
	for q, a := range given {
		if _, ok := usable[q]; !ok {
			dropped.Answers = dropped.Answers || a != ""
		} else if letters := []rune(a); len(letters) > MaxAnswer {
			usable[q], dropped.Text = string(letters[:MaxAnswer]), true
		}
	}
	return usable
}

// UnknownMediators returns the choices of somebody who is no mediator, by question. A station knows the roles of everybody, so
// that a choice made at another one is known.
func (in Intake) UnknownMediators(category string, answers map[string]string) map[string]alerts.PersonID {
	chosen := in.station.Rules().Categories[category].ChosenMediators(answers)
	maps.DeleteFunc(chosen, func(_ string, id alerts.PersonID) bool {
		p, known := in.station.Person(id)
		return known && p.Has(alerts.Mediator)
	})
	return chosen
}
