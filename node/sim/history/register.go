package history

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"

	"hivemesh/alerts"
)

// Decision is an operation on a field of an incident.
type Decision struct {
	Event, Saw alerts.Hash
	Accepted   bool
	Stale      bool        // refused because another decision was first
	Lost       alerts.Hash // if Stale: that decision
}

// Decisions models a field as a register. A write succeeds only if it names the present value.
var Decisions = porcupine.Model{
	Init: func() any { return alerts.Hash{} },
	Step: func(state, input, _ any) (bool, any) {
		now, d := state.(alerts.Hash), input.(Decision)
		switch {
		case d.Accepted:
			return now == d.Saw, d.Event
		case d.Stale:
			return now != d.Saw && now == d.Lost, now
		}
		return true, now
	},
	DescribeOperation: func(input, _ any) string { return fmt.Sprintf("%+v", input.(Decision)) },
}

const (
	// checkTime bounds one run of porcupine; the histories here need far less.
	checkTime = 20 * time.Second
	// never is the end of an operation of whose outcome no client was told.
	never = int64(1) << 62
)

// Linearizable: the decisions on each field took effect in one order. Each can be placed between its request and the moment
// in which the client learnt the outcome, so that all verdicts are right. A stale replica would violate this.
func Linearizable(h History, at []StationState) []Violation {
	f := findings{check: "Linearizable"}
	made := map[string]Action{}
	for _, d := range h.Actions {
		made[d.Client] = d
	}
	for _, s := range at {
		for id, i := range s.Incidents {
			for field, ops := range operations(i, made) {
				if got := porcupine.CheckOperationsTimeout(Decisions, ops, checkTime); got != porcupine.Ok {
					f.addf("at %s the decisions on the %s of %s are not linearizable (%s): %s", s.Station, field, id, got, describe(ops))
				}
			}
		}
	}
	return f.list
}

// operations returns the recorded decisions on an incident by field. Their words name their clients, and a power cut may take
// words that were not stored yet. Others may have lost to such a decision, so it counts at any time, in its place on the record.
func operations(i Incident, made map[string]Action) map[alerts.Field][]porcupine.Operation {
	fields, latest := map[alerts.Field][]porcupine.Operation{}, map[alerts.Field]alerts.Hash{}
	for _, l := range i.Lines {
		field := alerts.FieldOf(l.Kind)
		if field == "" || l.Index == 0 {
			continue
		}
		d, known := made[l.Client]
		if !known && l.Verdict != alerts.Accepted {
			continue
		}
		if !known {
			d = Action{Saw: latest[field], Began: time.Unix(0, 0)}
		}
		if l.Verdict == alerts.Accepted {
			latest[field] = l.Event
		}
		op := porcupine.Operation{
			Input: Decision{Event: l.Event, Saw: d.Saw, Accepted: l.Verdict == alerts.Accepted, Stale: l.Verdict == alerts.Stale, Lost: l.Lost},
			Call:  d.Began.UnixNano(), Return: never, Metadata: l.By,
		}
		if !d.Settled.IsZero() {
			op.Return = d.Settled.UnixNano()
		}
		fields[field] = append(fields[field], op)
	}
	return fields
}

func describe(ops []porcupine.Operation) string {
	ops = slices.SortedFunc(slices.Values(ops), func(a, b porcupine.Operation) int { return int((a.Call - b.Call) / 1e6) })
	var out []string
	for _, op := range ops {
		d, verdict := op.Input.(Decision), "of no effect"
		switch {
		case d.Accepted:
			verdict = "counts"
		case d.Stale:
			verdict = "lost to " + d.Lost.Short()
		}
		settled := "never learnt the outcome"
		if op.Return != never {
			settled = fmt.Sprintf("learnt the outcome after %d ms", (op.Return-op.Call)/1e6)
		}
		out = append(out, fmt.Sprintf("%s by %s upon %s %s, asked at +%d ms, %s",
			d.Event.Short(), op.Metadata, d.Saw.Short(), verdict, (op.Call-ops[0].Call)/1e6, settled))
	}
	return strings.Join(out, "; ")
}
