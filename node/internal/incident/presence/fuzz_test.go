package presence

import (
	"errors"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/agreedtime"
)

// FuzzCast: soft state from any peer leaves only valid positions and plausible counts.
func FuzzCast(f *testing.F) {
	p := newPositions(agreedtime.New(time.Now))
	p.moved("li", &api.Position{Person: "li", Point: alerts.Point{Lon: 116.5, Lat: 39.3}, At: time.UnixMilli(1700000000000)})
	p.moved("zhao", nil)
	f.Add(p.batch(alerts.FormatFixes)[0])
	r := newReceipts("xinzhuang")
	k := waveKey{"0b9d3f0e-5c0f-5b5e-9b43-8f7f5d1f2a11", 1}
	r.update(k, "xinzhuang", api.Counts{Sent: 3, Reached: 2, Opened: 1}, nil)
	b, err := r.encode(k)
	if err != nil {
		f.Fatal(err)
	}
	f.Add(b)
	on := api.Participant{Person: "li", OnDuty: true, Alarms: []alerts.IncidentID{k.incident}}
	f.Add(encodeAsk(api.ColleagueOffer{Viewers: []api.Participant{on}}))
	f.Add(encodeAnswer(agreedtime.New(time.Now), []api.Colleague{{Participant: on, Position: p.known["li"]}}, nil)[0])
	f.Fuzz(func(t *testing.T, b []byte) {
		c := newColleagues(agreedtime.New(time.Now))
		for _, err := range []error{c.receiveAsk("xinzhuang", b), c.receiveAnswer("xinzhuang", b)} {
			if err != nil && !errors.Is(err, wire.ErrMalformed) {
				t.Errorf("unnamed error: %v", err)
			}
		}
		p := newPositions(agreedtime.New(time.Now))
		if err := p.merge(b, &alerts.Territory{}); err == nil {
			for who, at := range p.known {
				if at.Point.Check() != nil || at.Person != who {
					t.Errorf("took %+v of %q", at, who)
				}
			}
		} else if !errors.Is(err, wire.ErrMalformed) {
			t.Errorf("unnamed error: %v", err)
		}
		if err := new(bellTable).merge("xinzhuang", b); err != nil && !errors.Is(err, wire.ErrMalformed) {
			t.Errorf("unnamed error: %v", err)
		}
		k, n, err := decodeReceipts(b)
		if err != nil {
			if !errors.Is(err, wire.ErrMalformed) {
				t.Errorf("unnamed error: %v", err)
			}
			return
		}
		if n.Sent < 0 || n.Reached < 0 || n.Opened < 0 || n.Released < 0 || k.wave < 0 {
			t.Errorf("took %+v of wave %d", n, k.wave)
		}
		r := newReceipts("xinzhuang")
		r.update(k, "xinzhuang", n, nil)
		again, err := r.encode(k)
		if err != nil {
			t.Fatal(err)
		}
		if k2, n2, err := decodeReceipts(again); err != nil || k2 != k || n2 != n {
			t.Errorf("%+v became %+v, %v", n, n2, err)
		}
	})
}
