package inputs

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/inputs/signal"
)

// errNeedsAlert says that a signal has new words which its incident cannot take, so that they need an alert of their own.
var errNeedsAlert = errors.New("the signal needs a new alert")

// againLocked takes a signal whose id has raised an alert before. The caller holds d.raising.
func (rc *Receiver) againLocked(ctx context.Context, in alerts.InputSet, d *device, s signal.Signal) (api.InputAnswer, error) {
	id, words := incidentID(in.ID, s.ID), wordsOf(in, s)
	i, known := rc.cfg.View.Incident(id)
	if _, archived := rc.cfg.View.Archived(id); archived || !known {
		rc.cfg.Monitor.Dropped(way, "archived")
		out := api.InputAnswer{Result: api.SignalRepeated, Incident: id, Kept: &api.Kept{Here: true, Recorded: true}}
		if words != "" { // there is nothing left to compare them with
			out.Dropped = &api.Dropped{Text: true}
		}
		return out, nil
	}
	out, _, err := rc.report(ctx, in, s, subject{category: i.AsRaised().Category, drill: i.Raised.Drill}) // a test may have begun or ended since
	if refusal, refused := errors.AsType[*api.Refusal](err); refused && refusal.Code == alerts.Conflict {
		return rc.joinLocked(ctx, in, d, i, withPlace(words, in, s))
	}
	if _, same := d.news.Find(i, words); err == nil && !same { // the door compares only words that this station holds
		return rc.joinLocked(ctx, in, d, i, words)
	}
	return out, err
}

// joinLocked takes a signal that belongs to i, and adds its words to i if they are new. The caller holds d.raising.
func (rc *Receiver) joinLocked(ctx context.Context, in alerts.InputSet, d *device, i *alerts.Incident, words string) (api.InputAnswer, error) {
	out := api.InputAnswer{Result: api.SignalRepeated, Incident: i.ID, Drill: i.Raised.Drill}
	event, same := d.news.Find(i, words)
	reading := d.news.IsReading(i.ID, words)
	switch {
	case same:
		rc.cfg.Monitor.Dropped(way, "repeat")
		out.Kept = rc.keptOf(i, event)
		return out, nil
	case !rc.inHand(i) && reading: // otherwise the desk could never end its alarm
		rc.cfg.Monitor.Dropped(way, "reading")
		out.Kept, out.Dropped = rc.keptOf(i, i.First), &api.Dropped{Text: true}
		return out, nil
	case !rc.inHand(i):
		return out, errNeedsAlert
	case reading && d.matters.Tokens() < mattersAtOnce/2, !d.matters.Allow(): // "people trapped" must still pass
		return api.InputAnswer{}, rc.tooMany(d.matters)
	}
	added, err := rc.cfg.Door.Do(ctx, rc.subjectOf(in), i.ID, "", nil, &alerts.Note{Words: words})
	if _, refused := errors.AsType[*api.Refusal](err); refused { // the county's rules let no reporter write notes
		return out, errNeedsAlert
	}
	if err != nil {
		return api.InputAnswer{}, err
	}
	d.news.Remember(i.ID, added.Event, words)
	out.Added, out.Kept, out.Sent = true, &added.Kept, added.Sent
	return out, nil
}

func (rc *Receiver) keptOf(i *alerts.Incident, event alerts.Hash) *api.Kept {
	kept, _ := rc.cfg.Door.Kept(event)
	kept.Recorded = kept.Recorded || i.Line(event) != nil && !i.Provisional()
	return &kept
}

// wordsOf returns what a signal says, as the desk reads it; "": it is a bare press.
func wordsOf(in alerts.InputSet, s signal.Signal) string {
	if s.Note == "" && s.Noticed == "" {
		return ""
	}
	return noteOf(in.Settings.Name, s)
}

// withPlace adds the place of a signal to its words. Only the desk may move an incident.
func withPlace(words string, in alerts.InputSet, s signal.Signal) string {
	if s.Place == nil {
		return words
	}
	if words == "" {
		words = fmt.Sprintf("“%s”发来：", in.Settings.Name)
	}
	place := s.Place.Words + " " + s.Place.Grid
	if at := s.Place.Point; at != nil {
		place += fmt.Sprintf(" %.5f,%.5f", at.Lon, at.Lat)
	}
	return fmt.Sprintf("%s（地点：%.140s）", words, strings.Join(strings.Fields(place), " "))
}
