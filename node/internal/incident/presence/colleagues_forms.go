package presence

import (
	"fmt"
	"math"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/agreedtime"
)

// These limits keep a message within a frame. What is beyond them is left out.
const (
	maxViewers        = 200
	colleaguesPerCast = 100
	maxParts          = 50
	maxIntroduced     = 100
)

// askForm is a question. One without Active takes the last one back.
type askForm struct {
	Active  bool              `cbor:"1,keyasint,omitempty"`
	Wide    bool              `cbor:"2,keyasint,omitempty"`
	Alarms  alarmTable        `cbor:"3,keyasint,omitempty"`
	Viewers []participantForm `cbor:"4,keyasint,omitempty"`
}

// answerForm is one of Parts of an answer.
type answerForm struct {
	Part   uint8              `cbor:"1,keyasint,omitempty"`
	Parts  uint8              `cbor:"2,keyasint"`
	Wide   []alerts.StationID `cbor:"3,keyasint,omitempty"` // stations to be asked as well
	Alarms alarmTable         `cbor:"4,keyasint,omitempty"`
	People []colleagueForm    `cbor:"5,keyasint,omitempty"`
}

type participantForm struct {
	Person alerts.PersonID `cbor:"1,keyasint"`
	OnDuty bool            `cbor:"2,keyasint,omitempty"`
	Alarms []uint16        `cbor:"3,keyasint,omitempty"` // indices in the message's alarmTable
}

// colleagueForm has its point in millionths of a degree, and At in Unix milliseconds.
type colleagueForm struct {
	Who      participantForm `cbor:"1,keyasint"`
	Name     string          `cbor:"2,keyasint,omitempty"`
	Lon      int32           `cbor:"3,keyasint"`
	Lat      int32           `cbor:"4,keyasint"`
	At       int64           `cbor:"5,keyasint"`
	Step     uint8           `cbor:"6,keyasint,omitempty"` // index in steps
	Accuracy uint32          `cbor:"7,keyasint,omitempty"` // metres
	ByHand   bool            `cbor:"8,keyasint,omitempty"`
}

var steps = []alerts.Kind{"", alerts.KindAccepted, alerts.KindEnRoute, alerts.KindOnScene}

// alarmTable names each alarm of a message once.
type alarmTable []alerts.IncidentID

func (t *alarmTable) formOf(p api.Participant) participantForm {
	f := participantForm{Person: p.Person, OnDuty: p.OnDuty}
	for _, in := range p.Alarms {
		if !slices.Contains(*t, in) {
			*t = append(*t, in)
		}
		f.Alarms = append(f.Alarms, uint16(slices.Index(*t, in)))
	}
	return f
}

func (t alarmTable) participant(f participantForm) (api.Participant, error) {
	p := api.Participant{Person: f.Person, OnDuty: f.OnDuty}
	for _, k := range f.Alarms {
		if int(k) >= len(t) {
			return p, fmt.Errorf("%w: colleagues: alarm %d of %d", wire.ErrMalformed, k, len(t))
		}
		p.Alarms = append(p.Alarms, t[k])
	}
	return p, nil
}

func encodeAsk(o api.ColleagueOffer) []byte {
	f := askForm{Active: active(o), Wide: o.Wide}
	for _, p := range o.Viewers[:min(len(o.Viewers), maxViewers)] {
		f.Viewers = append(f.Viewers, f.Alarms.formOf(p))
	}
	b, _ := wire.Canonical.Marshal(f) // strings and numbers always encode
	return b
}

func decodeAsk(b []byte) (a ask, ended bool, err error) {
	var f askForm
	if err := wire.Strict.Unmarshal(b, &f); err != nil {
		return a, false, fmt.Errorf("%w: colleagues: %w", wire.ErrMalformed, err)
	}
	if len(f.Viewers) > maxViewers {
		return a, false, fmt.Errorf("%w: colleagues: %d viewers", wire.ErrMalformed, len(f.Viewers))
	}
	for _, form := range f.Viewers {
		p, err := f.Alarms.participant(form)
		if err != nil {
			return a, false, err
		}
		a.viewers = append(a.viewers, p)
	}
	a.wide = f.Wide
	return a, !f.Active, nil
}

// encodeAnswer returns at least one part.
func encodeAnswer(clock *agreedtime.Clock, people []api.Colleague, wide []alerts.StationID) (out [][]byte) {
	parts := slices.Collect(slices.Chunk(people[:min(len(people), maxParts*colleaguesPerCast)], colleaguesPerCast))
	if len(parts) == 0 {
		parts = append(parts, nil)
	}
	for k, part := range parts {
		f := answerForm{Part: uint8(k), Parts: uint8(len(parts)), Wide: wide}
		for _, c := range part {
			at := c.Position
			f.People = append(f.People, colleagueForm{
				Who: f.Alarms.formOf(c.Participant), Name: c.Name, Lon: int32(math.Round(at.Point.Lon * 1e6)), Lat: int32(math.Round(at.Point.Lat * 1e6)),
				At: clock.At(at.At).UnixMilli(), Step: uint8(max(0, slices.Index(steps, at.Step))), Accuracy: uint32(at.Accuracy), ByHand: at.ByHand,
			})
		}
		b, _ := wire.Canonical.Marshal(f) // strings and numbers always encode
		out = append(out, b)
	}
	return out
}

func decodeAnswer(clock *agreedtime.Clock, b []byte) (f answerForm, people []api.Colleague, err error) {
	if err := wire.Strict.Unmarshal(b, &f); err != nil {
		return f, nil, fmt.Errorf("%w: colleagues: %w", wire.ErrMalformed, err)
	}
	if f.Part >= f.Parts || f.Parts > maxParts || len(f.People) > colleaguesPerCast || len(f.Wide) > maxIntroduced {
		return f, nil, fmt.Errorf("%w: colleagues: part %d of %d with %d people and %d stations", wire.ErrMalformed, f.Part, f.Parts, len(f.People), len(f.Wide))
	}
	for _, form := range f.People {
		p, err := f.Alarms.participant(form.Who)
		if err != nil {
			return f, nil, err
		}
		point := alerts.Point{Lon: float64(form.Lon) / 1e6, Lat: float64(form.Lat) / 1e6}
		at := clock.Local(time.UnixMilli(form.At))
		if point.Check() != nil || int(form.Step) >= len(steps) || time.Until(at) > maxAhead {
			continue
		}
		people = append(people, api.Colleague{Participant: p, Name: form.Name, Position: api.Position{
			Person: p.Person, Point: point, At: at, Step: steps[form.Step], Accuracy: int(form.Accuracy), ByHand: form.ByHand,
		}})
	}
	return f, people, nil
}

// maxAhead is how far in the future a position may be. One from a clock that is further ahead would never look stale.
const maxAhead = alerts.PositionFreshFor
