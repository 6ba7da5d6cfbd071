// Package quota divides what a station may send in a day between confirmed alarms and the sources whose alarms nobody has
// vouched for: residents' phones, inputs and lifelines. It only counts; package notify sends.
//
// The rule not to break: whatever one source or one kind of source spends, it takes no more than its share from the others.
package quota

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	"hivemesh/alerts"
)

// Kind is a kind of source. Each has a share of its own, since anybody can make new resident ids.
type Kind string

// The kinds of source. The values are part of the API.
const (
	Phones    Kind = "phones"
	Inputs    Kind = "inputs"
	Lifelines Kind = "lifelines"
)

// Kinds returns all kinds of source.
func Kinds() []Kind { return []Kind{Phones, Inputs, Lifelines} }

// Source is one resident's phone, one input or one lifeline. The zero Source stands for all that is not limited.
type Source struct {
	Kind Kind   `json:"kind"`
	ID   string `json:"id"`
}

// Limited reports whether s has only a share.
func (s Source) Limited() bool { return s != Source{} }

// Of returns the source that pays for an incident's messages now. After a merge, pass the remaining incident.
func Of(i *alerts.Incident) Source {
	if i.Unconfirmed() || i.RaisedBy.IsInput() && !takenUp(i) {
		return Origin(i)
	}
	return Source{}
}

// Origin returns the source that raised an incident, also if it has been confirmed since.
func Origin(i *alerts.Incident) Source {
	switch by := i.RaisedBy; {
	case by.IsInput():
		return Source{Inputs, string(by)}
	case by.RangForHelp():
		return Source{Lifelines, homeOf(i)}
	case by.Resident():
		return Source{Phones, string(by)}
	}
	return Source{}
}

// homeOf tells lifelines apart by their addresses, because each call has a new id. The result is stored, so it is a short hash.
func homeOf(i *alerts.Incident) string {
	at := cmp.Or(i.Original, &i.Raised).Place
	if at.Words == "" {
		return string(i.RaisedBy)
	}
	sum := sha256.Sum256(fmt.Appendln(nil, at.Grid, at.Words))
	return fmt.Sprintf("%x", sum[:4])
}

// takenUp reports whether a desk or a responder has done something about an alarm other than ending or declining it.
func takenUp(i *alerts.Incident) bool {
	for _, a := range i.Answers {
		if a.Step != alerts.KindDeclined {
			return true
		}
	}
	called := slices.ContainsFunc(i.Waves, func(w alerts.Wave) bool { return w.By != "" && w.By != i.RaisedBy })
	registered := slices.ContainsFunc(i.Log, func(l alerts.Line) bool {
		b, registers := l.Event.Body.(*alerts.Registered)
		return l.Event.Actor != "" && (registers && !b.Void || l.Event.Kind == alerts.KindGraded || l.Event.Kind == alerts.KindCorrected)
	})
	return called || registered || i.Acked != nil || len(i.Assigned)+len(i.Support)+len(i.MergedIncidents) > 0
}
