package submit

import (
	"context"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// What follows from the rules is decided by the station itself. No request waits for such an event.

// Make makes an event of this station's own, and returns its id. Of e.Prev, the heads of its incident, the newest
// maxPrev are kept.
func (d *Door) Make(e alerts.Event) (alerts.Hash, error) {
	made, err := d.make(e)
	return made.event.ID, err
}

// MakeAndWait is Make, and waits for the disk as Raise does.
func (d *Door) MakeAndWait(ctx context.Context, e alerts.Event) error {
	made, err := d.make(e)
	if err == nil {
		_, err = d.await(ctx, made)
	}
	return err
}

func (d *Door) make(e alerts.Event) (madeEvent, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	e.Prev = newestHeads(e.Prev)
	return d.makeLocked(e)
}

// Decide makes the event that is due for an incident as the view has published it, after all that is known of it by now. It
// makes no wave if one was added since: of two waves with one number only one counts.
func (d *Door) Decide(i *alerts.Incident, b alerts.Body) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	heads := i.Heads
	if now, ok := d.view.Build(i.Cell, i.ID); ok {
		if b.Kind() == alerts.KindWave && len(now.Waves) > len(i.Waves) {
			return nil
		}
		heads = d.beforeRestartLocked(now, b).Heads
	}
	_, err := d.makeLocked(alerts.Event{Cell: i.Cell, Incident: i.ID, Prev: newestHeads(heads), Kind: b.Kind(), Body: b})
	return err
}

// Release records a release on behalf of a person.
func (d *Door) Release(one alerts.Release) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.releaseLocked(one)
}

// releaseLocked records a release on behalf of a person. The caller holds mu.
func (d *Door) releaseLocked(one alerts.Release) {
	heads := one.In.Heads
	if now, ok := d.view.Build(one.In.Cell, one.In.ID); ok {
		heads = now.Heads
	}
	b := one.Body()
	_, err := d.makeLocked(alerts.Event{Cell: one.In.Cell, Incident: one.In.ID, Prev: newestHeads(heads), Actor: one.Person, Client: one.Client, Kind: b.Kind(), Body: b})
	if err != nil {
		d.log.Info("responder not released", zap.String("incident", string(one.In.ID)), zap.String("reason", one.Reason), zap.Error(err))
	}
}

// leaveOthersLocked releases a person from his other alarms after he accepted this one. The caller holds mu.
func (d *Door) leaveOthersLocked(e alerts.Event) {
	if b, ok := e.Body.(*alerts.Responded); !ok || !(alerts.Answer{Step: b.Step}).Coming() {
		return
	}
	if to, ok := d.view.Build(e.Cell, e.Incident); ok {
		for _, one := range alerts.ReleasesElsewhere(to, e.Actor, e.ID, d.view.Open()) {
			d.releaseLocked(one)
		}
	}
}

// endTimersLocked ends the check-in timers of a person who withdraws from an incident. The caller holds mu.
func (d *Door) endTimersLocked(e alerts.Event) {
	if !alerts.Withdraws(e.Kind) {
		return
	}
	i, ok := d.view.Build(e.Cell, e.Incident)
	if !ok {
		return
	}
	if shown, ok := d.view.Shown(e.Incident); ok {
		i = i.WithMerged(shown.MergedIncidents)
	}
	for _, end := range i.TimerEnds(e.Actor) {
		end.Prev = newestHeads(end.Prev)
		if _, err := d.makeLocked(end); err != nil {
			d.log.Info("check-in timer not ended", zap.String("incident", string(end.Incident)), zap.Error(err))
		}
	}
}
