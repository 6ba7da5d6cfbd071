package inputs

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/inputs/signal"
)

// maxNote is how many characters of a signal's note an alert takes, beside the input's name.
const maxNote = 1800

// unknownCard stands for the card of a category that replaces a lost one, and is about something else.
var unknownCard = alerts.Card{What: "情况不明，需要核实", Do: "前往现场，先观察，再报告", Dont: "不要单独处置"}

// report hands a signal to the intake. first is the event that raises its incident.
func (rc *Receiver) report(ctx context.Context, in alerts.InputSet, s signal.Signal, about subject) (_ api.InputAnswer, first alerts.Hash, _ error) {
	note := noteOf(in.Settings.Name, s)
	category := rc.cfg.County.Rules().Categories[about.category]
	if about.category != in.Settings.Category {
		category.Card = unknownCard
		note = fmt.Sprintf("（原定类别 %s 已不在规则中）", in.Settings.Category) + note
	}
	place, instead := s.Place, rc.placeOf(in)
	if place == nil {
		place, instead = instead, nil
	}
	t, err := rc.cfg.Intake.Raise(ctx, rc.subjectOf(in), clientID(in.ID, cmp.Or(s.ID, rand.Text())), intake.Report{
		Category: about.category, Place: place, Instead: instead, Note: note, Source: alerts.FromInput, Drill: about.drill,
		Card: cardOf(category, s),
	})
	if err != nil {
		return api.InputAnswer{}, first, err
	}
	out := api.InputAnswer{Result: api.SignalRaised, Incident: t.Incident, Drill: about.drill, Kept: &t.Kept, Sent: t.Sent, Dropped: t.Dropped}
	if t.Again {
		out.Result = api.SignalRepeated
	}
	if len([]rune(s.Note)) > maxNote {
		out.Dropped = cmp.Or(out.Dropped, &api.Dropped{})
		out.Dropped.Text = true
	}
	return out, t.Event, nil
}

func noteOf(name string, s signal.Signal) string {
	switch {
	case s.Note != "":
		return fmt.Sprintf("“%s”发来：%.*s", name, maxNote, s.Note)
	case s.Noticed != "":
		return fmt.Sprintf("“%s”自动报警：%s，请到现场核实。", name, s.Noticed)
	}
	return fmt.Sprintf("“%s”自动报警：请到现场核实。", name)
}

// cardOf returns the clue card of an alarm; nil: the category's. That of panic is written for the kiosk's button, and would
// send the police to the station. Neighbours must know that nobody has seen it yet, and above all that it is gas.
func cardOf(c alerts.Category, s signal.Signal) *alerts.Card {
	if len(c.Rings) == 0 {
		return nil
	}
	atScene := strings.NewReplacer("站点", "现场")
	card := alerts.Card{What: atScene.Replace(c.Card.What), Do: atScene.Replace(c.Card.Do), Dont: atScene.Replace(c.Card.Dont)}
	if s.ID == "" || s.Foreign { // a program that numbers its alerts passes on what people have reported
		card.What = fmt.Sprintf("设备报警：%.150s", cmp.Or(s.Noticed, card.What))
	}
	return &card
}

// placeOf returns an input's own place. Words alone stand at the station, even if a landmark elsewhere is called the same.
func (rc *Receiver) placeOf(in alerts.InputSet) *alerts.Place {
	own := in.Settings.Place
	if at, known := intake.StationPlace(rc.cfg.County.Territory(), rc.cfg.County.Self()); known && own != nil && own.Point == nil {
		at.Words = own.Words
		return &at
	}
	return own
}

// clientID returns the id under which a program's own id is raised. That may be any text, even a telephone number, and the
// record keeps a client id for good.
func clientID(in alerts.InputID, own string) string { return submit.DerivedID(string(in) + "|" + own) }

func incidentID(in alerts.InputID, own string) alerts.IncidentID {
	return submit.IncidentIDFor(in.Person(), clientID(in, own))
}

func (rc *Receiver) hasRaised(in alerts.InputID, own string) bool {
	_, known := rc.cfg.View.Incident(incidentID(in, own))
	_, archived := rc.cfg.View.Archived(incidentID(in, own))
	return known || archived
}

// subjectOf gives an input the rights of the station's kiosk to report.
func (rc *Receiver) subjectOf(in alerts.InputSet) alerts.Subject {
	return alerts.Subject{Person: in.ID.Person(), Roles: []alerts.Role{alerts.KioskRole}, Station: rc.cfg.Self.Station, Kind: rc.cfg.Self.Kind}
}
