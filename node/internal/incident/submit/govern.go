package submit

import (
	"context"
	"errors"
	"fmt"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Govern submits a decision about the county itself. It takes effect when it is recorded. Errors are those of Do.
func (d *Door) Govern(ctx context.Context, by alerts.Subject, clientID string, b alerts.Body) (api.Submitted, error) {
	if change, ok := b.(*alerts.CellChanged); ok {
		whole, err := d.county.CompleteCellChange(*change)
		if err != nil {
			return api.Submitted{}, err
		}
		b = whole
	}
	return d.GovernAfter(ctx, by, clientID, b)
}

// GovernAfter submits a complete decision about the county, which is recorded after the given events.
func (d *Door) GovernAfter(ctx context.Context, by alerts.Subject, clientID string, b alerts.Body, after ...alerts.Hash) (api.Submitted, error) {
	d.mu.Lock()
	made, err := d.governLocked(by, clientID, b, after...)
	d.mu.Unlock()
	if err != nil {
		return api.Submitted{}, err
	}
	return d.await(ctx, made)
}

// governLocked makes a decision about the county unless the rules refuse it on the directory as known here. The
// caller holds mu.
func (d *Door) governLocked(by alerts.Subject, clientID string, b alerts.Body, after ...alerts.Hash) (madeEvent, error) {
	if err := d.county.CheckTurn(by, clientID, b); err != nil {
		return madeEvent{}, err
	}
	e := alerts.Event{
		Cell: d.county.RecordOf(b), Incident: alerts.DirectoryID, Prev: after, Actor: by.Person, Client: clientID, Kind: b.Kind(), Body: b,
		At: d.peer.Now().UTC(), Station: d.identity.Station,
	}
	if err := e.Check(); err != nil {
		return madeEvent{}, err
	}
	var v alerts.Verdict
	actorContext := d.people.ActorContext(e)
	follows := d.peer.Read(e.Cell, func(s *alerts.State) {
		e.Saw = s.Directory().LastDecision(alerts.FieldIn(b))
		v = d.county.Rules().Judge(s, e, actorContext, e.At)
	})
	if !follows {
		v.Code = alerts.WrongCell // only followers of that record can judge
	}
	if !v.Accepted() && v.Code != alerts.Parked { // parked: it depends on an event that was made just now
		return madeEvent{}, d.refusal(alerts.Entry{Event: e, Verdict: v})
	}
	return d.makeLocked(e)
}

// PutConfig records a new version: its parts, and the decision that names them.
func (d *Door) PutConfig(ctx context.Context, by alerts.Subject, clientID string, which alerts.Kind, version uint64, text []byte) (api.Submitted, error) {
	digest, parts, err := alerts.SplitConfig(text)
	if err != nil {
		return api.Submitted{}, api.NewConfigError(err)
	}
	set := &alerts.ConfigSet{Config: which, Version: version, Digest: digest, Parts: len(parts)}
	d.mu.Lock()
	decided, err := d.putConfigLocked(by, clientID, set, parts)
	d.mu.Unlock()
	if err != nil {
		return api.Submitted{}, err
	}
	return d.await(ctx, decided)
}

func (d *Door) putConfigLocked(by alerts.Subject, clientID string, set *alerts.ConfigSet, parts [][]byte) (madeEvent, error) {
	if err := d.county.CheckTurn(by, clientID, set); err != nil { // before any part is made
		return madeEvent{}, err
	}
	var slices []alerts.Hash
	for k, b := range parts {
		id := fmt.Sprintf("%s/%d", clientID, k)
		m, err := d.governLocked(by, id, &alerts.ConfigPart{Digest: set.Digest, Part: k, Bytes: b})
		if duplicateOf(err) == nil && err != nil {
			var same *api.Refusal
			if !errors.As(err, &same) || same.Code != alerts.Same { // a previous attempt has recorded this part
				return madeEvent{}, err
			}
			continue
		}
		if err == nil {
			slices = append(slices, m.event.ID)
		}
	}
	return d.governLocked(by, clientID, set, slices...)
}
