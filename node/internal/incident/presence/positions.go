package presence

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/agreedtime"
)

const (
	positionsTopic = "positions"
	// forgetPositionAfter is when a position without updates is dropped. Screens grey it out long before.
	forgetPositionAfter = 10 * time.Minute
	// positionsPerCast keeps one message within a frame.
	positionsPerCast = 200
	// silentAfter is when a device that has not confirmed its position gives way to another one of the same person.
	silentAfter = 45 * time.Second
)

// positions holds the positions of people on duty: soft state in memory, latest wins, never recorded.
type positions struct {
	clock *agreedtime.Clock

	mu      sync.Mutex
	known   map[alerts.PersonID]api.Position
	changed map[alerts.PersonID]bool // changed at this station since the last batch
	gone    map[alerts.PersonID]time.Time
}

// positionForm is one position as sent between stations; At in Unix milliseconds of the agreed time. Gone means that the person stopped
// sharing it.
type positionForm struct {
	Person string  `cbor:"1,keyasint"`
	Lon    float64 `cbor:"2,keyasint"`
	Lat    float64 `cbor:"3,keyasint"`
	At     int64   `cbor:"4,keyasint"`
	Gone   bool    `cbor:"5,keyasint,omitempty"`

	Accuracy uint32 `cbor:"6,keyasint,omitempty"` // metres
	ByHand   bool   `cbor:"7,keyasint,omitempty"`
	Still    int64  `cbor:"8,keyasint,omitempty"` // milliseconds
}

func newPositions(clock *agreedtime.Clock) *positions {
	return &positions{clock: clock, known: map[alerts.PersonID]api.Position{}, changed: map[alerts.PersonID]bool{}, gone: map[alerts.PersonID]time.Time{}}
}

// moved stores a position reported at this station; nil means that it is no longer shared.
func (p *positions) moved(who alerts.PersonID, at *api.Position) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.changed[who] = true
	if at == nil {
		delete(p.known, who)
		p.gone[who] = time.Now()
		return
	}
	delete(p.gone, who)
	// Keep a better position from another device of the person, unless its time is in the future: then that clock is
	// wrong.
	if have, known := p.known[who]; known && outweighs(have, *at) && !have.At.After(time.Now()) {
		have.Step = at.Step
		p.known[who] = have
		return
	}
	p.known[who] = *at
}

// outweighs reports whether the position that is known stays when another is reported. Of two devices that both
// report, the one that moved last is with the person. A report of the same point always counts: it corrects the age.
func outweighs(have, next api.Position) bool {
	if have.Point == next.Point {
		return false
	}
	if next.At.Sub(have.At) > silentAfter {
		return false
	}
	// At and Still travel in whole milliseconds, so two reports of one device may differ by one in when it moved.
	return have.At.Sub(next.At) > silentAfter || have.At.Add(-have.Still).Sub(next.At.Add(-next.Still)) > time.Millisecond
}

// batch returns what changed here since the last call, in messages that fit a frame. format is the oldest among the
// stations that get them.
func (p *positions) batch(format uint64) [][]byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	var forms []positionForm
	for who := range p.changed {
		if at, ok := p.known[who]; ok {
			f := positionForm{Person: string(who), Lon: at.Point.Lon, Lat: at.Point.Lat, At: p.clock.At(at.At).UnixMilli()}
			if format >= alerts.FormatFixes {
				f.Accuracy, f.ByHand, f.Still = uint32(at.Accuracy), at.ByHand, at.Still.Milliseconds()
			}
			forms = append(forms, f)
		} else {
			forms = append(forms, positionForm{Person: string(who), At: p.clock.At(p.gone[who]).UnixMilli(), Gone: true})
		}
	}
	clear(p.changed)
	var out [][]byte
	for part := range slices.Chunk(forms, positionsPerCast) {
		if b, err := wire.Canonical.Marshal(part); err == nil {
			out = append(out, b)
		}
	}
	return out
}

// merge adds positions from another station. Older stations also send those that locate nobody in the county: such a one ends
// the position before it. Errors wrap wire.ErrMalformed.
func (p *positions) merge(b []byte, county *alerts.Territory) error {
	var forms []positionForm
	if err := wire.Strict.Unmarshal(b, &forms); err != nil {
		return fmt.Errorf("%w: positions: %w", wire.ErrMalformed, err)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, f := range forms {
		who, at := alerts.PersonID(f.Person), p.clock.Local(time.UnixMilli(f.At))
		if time.Until(at) > maxAhead { // it would never look stale, and outweigh all later ones
			at = time.Now()
		}
		next := api.Position{
			Person: who, Point: alerts.Point{Lon: f.Lon, Lat: f.Lat}, At: at,
			Accuracy: int(f.Accuracy), ByHand: f.ByHand, Still: time.Duration(f.Still) * time.Millisecond,
		}
		switch have, ok := p.known[who]; {
		case ok && f.Gone && have.At.After(at):
		case f.Gone:
			delete(p.known, who)
		case ok && outweighs(have, next):
		case next.Point.Check() != nil:
		case county.Locates(next.Point, float64(next.Accuracy)):
			p.known[who] = next
		default:
			delete(p.known, who)
		}
	}
	return nil
}

// of returns a person's position unless it is too old.
func (p *positions) of(who alerts.PersonID) (api.Position, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	at, known := p.known[who]
	return at, known && time.Since(at.At) <= forgetPositionAfter
}

// current returns the positions that are not too old.
func (p *positions) current() map[alerts.PersonID]api.Position {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(p.known, func(_ alerts.PersonID, at api.Position) bool { return now.Sub(at.At) > forgetPositionAfter })
	return maps.Clone(p.known)
}

// all returns the current positions, ordered by person.
func (p *positions) all() []api.Position {
	known := p.current()
	out := slices.AppendSeq(make([]api.Position, 0, len(known)), maps.Values(known))
	slices.SortFunc(out, func(a, b api.Position) int { return cmp.Compare(a.Person, b.Person) })
	return out
}

// SharePosition shares a person's position with the stations that watch; nil ends it.
func (t *Tracker) SharePosition(p alerts.PersonID, at *api.Position) { t.positions.moved(p, at) }

// Positions returns the latest known positions at all stations.
func (t *Tracker) Positions() []api.Position {
	all := t.positions.all()
	if len(all) == 0 {
		return all
	}
	steps := map[alerts.PersonID]alerts.Kind{}
	for _, i := range t.view.Open() {
		for who, a := range i.Answers {
			if a.Coming() {
				steps[who] = a.Step
			}
		}
	}
	for k := range all {
		all[k].Step = steps[all[k].Person]
	}
	return all
}

// WatchPositions says whether a dispatcher at this station needs positions and delivery status.
func (t *Tracker) WatchPositions(yes bool) {
	t.deliveries.looking.Store(yes)
	t.peer.SetWantsPositions(yes || t.notifier.ReachesPeople())
}

// sharePositions sends changed positions to the stations where a dispatcher is watching.
func (t *Tracker) sharePositions() {
	if t.monitor.Shedding() {
		return
	}
	var to []alerts.StationID
	format := uint64(alerts.FormatFixes)
	for _, m := range t.peer.Members() {
		if m.WantsPositions && m.Alive && m.Station != t.self.Station {
			to, format = append(to, m.Station), min(format, m.Format)
		}
	}
	for k, b := range t.positions.batch(format) {
		if len(to) > 0 {
			t.peer.Cast(alerts.PriorityPosition, fmt.Sprintf("%s/%d", positionsTopic, k), b, to...)
		}
	}
}
