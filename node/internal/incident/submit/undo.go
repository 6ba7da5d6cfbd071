package submit

import (
	"context"
	"slices"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// reverseLocked signs at once what follows from taking back a slip, so that the answer to the request shows it. What a village's
// box has taken is left to the scheduler of a post. The caller holds mu.
func (d *Door) reverseLocked(back alerts.Event) {
	for back.Kind == alerts.KindTakenBack && d.identity.Kind.Trusted() {
		i, ok := d.view.Build(back.Cell, back.Incident)
		if !ok {
			return
		}
		b := alerts.DueReversal(i)
		if wave, due := d.county.Rules().DueWave(i, 0); b == nil && due && wave.Continues {
			b = wave
		}
		if b == nil {
			return
		}
		i = d.beforeRestartLocked(i, b)
		e := alerts.Event{Cell: i.Cell, Incident: i.ID, Prev: newestHeads(i.Heads), Saw: i.Latest[alerts.FieldOf(b.Kind())].Event, Kind: b.Kind(), Body: b}
		if _, err := d.makeLocked(e); err != nil {
			d.log.Info("slip not reversed", zap.String("incident", string(i.ID)), zap.String("kind", string(e.Kind)), zap.Error(err))
			return
		}
	}
}

// beforeRestartLocked releases those who have gone to another alarm, if b makes the alarm of i sound again. It returns i after that.
// The caller holds mu.
func (d *Door) beforeRestartLocked(i *alerts.Incident, b alerts.Body) *alerts.Incident {
	if w, ok := b.(*alerts.WaveCalled); !ok || !w.Continues {
		return i
	}
	whole := i
	if shown, ok := d.view.Shown(i.ID); ok {
		whole = i.WithMerged(shown.MergedIncidents)
	}
	for _, one := range alerts.ReleasesBeforeRestart(whole, d.view.Open()) {
		d.releaseLocked(one)
	}
	if now, ok := d.view.Build(i.Cell, i.ID); ok {
		return now
	}
	return i
}

// replaceReferral takes back the unanswered referral that a worker's next one replaces.
func (d *Door) replaceReferral(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, next *alerts.Referred) error {
	i, ok := d.view.Shown(in)
	rules := d.county.Rules()
	if !ok || !d.county.Understands(alerts.FormatFacts) || !rules.IsDepartment(next.Department) {
		return nil
	}
	first := alerts.ReplacedReferral(rules, by, i)
	repeated := i.HasLine(func(l *alerts.Line) bool { return l.Event.Client == clientID && l.Event.Actor == by.Person })
	if first == nil || repeated || first.About == string(next.Department) {
		return nil
	}
	_, err := d.do(ctx, by, in, clientID, nil, &alerts.TakenBack{Event: first.Event})
	return err
}

// reopenAndCall undoes an ending while a station does not know alerts.TakenBack; false: back names something else. The incident
// starts a new round, in which people and departments are sent anew.
func (d *Door) reopenAndCall(ctx context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, back *alerts.TakenBack) (t api.Submitted, ends bool, err error) {
	i, ok := d.view.Shown(in)
	if !ok {
		return t, false, nil
	}
	if k := slices.IndexFunc(i.Log, func(l alerts.Line) bool { return l.Event.Client == clientID && l.Event.Actor == by.Person }); k >= 0 {
		return d.repeatedAction(in, &i.Log[k].Event.ID), true, nil
	}
	offered := alerts.Undoable(d.county.Rules(), by, i)
	k := slices.IndexFunc(offered, func(u alerts.ShownUndo) bool { return u.Event == back.Event && u.Ends() })
	if k < 0 {
		return t, false, nil
	}
	if i.Status.Closed() {
		t, err = d.do(ctx, by, in, clientID, nil, &alerts.Reopened{Reason: alerts.ReasonMistake})
	}
	if ring := offered[k].Ring; err == nil && ring > 0 {
		wide := slices.ContainsFunc(i.Waves, func(w alerts.Wave) bool { return w.Wide && !w.Past })
		t, err = d.do(ctx, by, in, clientID, nil, &alerts.WaveCalled{Ring: ring, Continues: true, Wide: wide, Reason: alerts.ReasonMistake})
	}
	return t, true, err
}
