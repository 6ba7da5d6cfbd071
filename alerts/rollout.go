package alerts

import "slices"

// A release of the program reaches the boxes in waves. The record holds the signed manifest, the admin's orders, and whose turn
// it is; stations copy the packages from each other. Because a wave begins only when the one before has ended on the record,
// stations that disagree about everything else still agree on who may be restarting.

const (
	// MaxFirst limits the stations that an admin sends ahead.
	MaxFirst = 50
	// MaxWave limits the stations that install at once.
	MaxWave = 20
	// MaxOutcomes limits the outcomes in one event.
	MaxOutcomes = 60
	// MaxSignedManifest limits a manifest with its signature, in bytes. A real one has about a thousand.
	MaxSignedManifest = 8 << 10

	maxPackages = 8
)

// ReleaseSet offers a release to the county in place of the one before. Without a version it withdraws that.
type ReleaseSet struct {
	Version   string `cbor:"1,keyasint,omitempty" json:"version,omitempty"`
	Manifest  []byte `cbor:"2,keyasint,omitempty" json:"manifest,omitempty"` // as signed; the rules do not read it
	Signature []byte `cbor:"3,keyasint,omitempty" json:"signature,omitempty"`
	Pieces    []Hash `cbor:"4,keyasint,omitempty" json:"pieces,omitempty"` // for each package of the manifest, as MapSet.Pieces
}

// RolloutOrder is what an admin tells a rollout to do.
type RolloutOrder string

// The orders.
const (
	RolloutStart  RolloutOrder = "start"  // begin with the stations named
	RolloutStop   RolloutOrder = "stop"   // begin no further installation
	RolloutResume RolloutOrder = "resume" // go on, without the stations that failed
	RolloutRetry  RolloutOrder = "retry"  // go on, and give those another try
	RolloutRest   RolloutOrder = "rest"   // let the rest follow now
)

// RolloutOrdered is an admin's order.
type RolloutOrdered struct {
	Order RolloutOrder `cbor:"1,keyasint" json:"order"`
	After uint64       `cbor:"2,keyasint" json:"after"`                     // Rollout.Index as its maker saw it; a stop counts whatever that was
	First []StationID  `cbor:"3,keyasint,omitempty" json:"first,omitempty"` // of a start
	Hold  bool         `cbor:"4,keyasint,omitempty" json:"hold,omitempty"`  // of a start: the rest wait for RolloutRest
}

// UpgradeResult is how a station's turn ended.
type UpgradeResult string

// The results.
const (
	UpgradeKept     UpgradeResult = "kept"
	UpgradePassed   UpgradeResult = "passed" // it did not begin, and gets another turn
	UpgradeWentBack UpgradeResult = "went_back"
	UpgradeRefused  UpgradeResult = "refused"
	UpgradeSilent   UpgradeResult = "silent"
)

// Failed reports whether the result stops a rollout.
func (r UpgradeResult) Failed() bool {
	return r == UpgradeWentBack || r == UpgradeRefused || r == UpgradeSilent
}

// UpgradeOutcome is what became of a release at one station.
type UpgradeOutcome struct {
	Station StationID     `cbor:"1,keyasint" json:"station"`
	Result  UpgradeResult `cbor:"2,keyasint" json:"result"`
	Reason  string        `cbor:"3,keyasint,omitempty" json:"reason,omitempty"` // the installer's code
}

// RolloutStepped is made by a post or centre: it notes outcomes, and may begin the next wave.
type RolloutStepped struct {
	After     uint64           `cbor:"1,keyasint" json:"after"` // Rollout.Index from which it was planned
	Outcomes  []UpgradeOutcome `cbor:"2,keyasint,omitempty" json:"outcomes,omitempty"`
	Wave      []StationID      `cbor:"3,keyasint,omitempty" json:"wave,omitempty"`
	Everybody bool             `cbor:"4,keyasint,omitempty" json:"everybody,omitempty"` // the first have kept it: the rest follow
}

// Rollout is the release that the county offers, and how far it has come. Its indexes are those of entries of the record.
type Rollout struct {
	ReleaseSet
	Ref     Ref    // of the ReleaseSet
	Index   uint64 // of the last change
	Attempt uint64 // index of the ReleaseSet, or of the last retry; a station tries once in each

	First     []StationID // empty: not started
	Hold      bool
	Everybody bool
	Stopped   bool
	StoppedBy []StationID // whose failure stopped it; empty: an admin did

	Wave      []StationID // whose turn it is
	WaveIndex uint64
	Outcomes  map[StationID]UpgradeOutcome // of this attempt; passes are not kept
}

// Offered returns the rollout of the release that the county offers, or nil.
func (d *Directory) Offered() *Rollout {
	if d == nil {
		return nil
	}
	return d.Rollout
}

// Includes reports whether the rollout runs, and has come to a station.
func (r *Rollout) Includes(s StationID) bool {
	return !r.Stopped && (r.Everybody || slices.Contains(r.First, s))
}

// Kind names the body's kind.
func (*ReleaseSet) Kind() Kind { return KindReleaseSet }

// Kind names the body's kind.
func (*RolloutOrdered) Kind() Kind { return KindRolloutOrdered }

// Kind names the body's kind.
func (*RolloutStepped) Kind() Kind { return KindRolloutStepped }

func (*ReleaseSet) contents() contents     { return contents{} }
func (*RolloutOrdered) contents() contents { return contents{} }
func (*RolloutStepped) contents() contents { return contents{} }

func (*ReleaseSet) owner() StationID     { return "" }
func (*RolloutOrdered) owner() StationID { return "" }
func (*RolloutStepped) owner() StationID { return "" }

func (b *ReleaseSet) check(p *problems) {
	p.text("version", b.Version, maxID)
	p.bad(len(b.Manifest)+len(b.Signature) > MaxSignedManifest, "manifest and signature have more than %d bytes", MaxSignedManifest)
	p.bad(len(b.Pieces) > maxPackages, "pieces names more than %d packages", maxPackages)
	withdraws := b.Version == ""
	p.bad(withdraws != (len(b.Manifest) == 0) || withdraws != (len(b.Signature) == 0) || withdraws != (len(b.Pieces) == 0),
		"give version, manifest, signature and pieces, or none of them")
}

func (b *RolloutOrdered) check(p *problems) {
	p.bad(!slices.Contains([]RolloutOrder{RolloutStart, RolloutStop, RolloutResume, RolloutRetry, RolloutRest}, b.Order), "there is no order %.40q", b.Order)
	starts := b.Order == RolloutStart
	p.bad(starts != (len(b.First) > 0) || b.Hold && !starts, "a start names who goes first; no other order has first or hold")
	p.bad(len(b.First) > MaxFirst, "first names more than %d stations", MaxFirst)
	p.stations("first", b.First)
}

func (b *RolloutStepped) check(p *problems) {
	p.bad(len(b.Wave) > MaxWave, "wave names more than %d stations", MaxWave)
	p.stations("wave", b.Wave)
	p.bad(len(b.Outcomes) > MaxOutcomes, "there are more than %d outcomes", MaxOutcomes)
	var of []StationID
	for _, o := range b.Outcomes {
		of = append(of, o.Station)
		p.bad(o.Result != UpgradeKept && o.Result != UpgradePassed && !o.Result.Failed(), "there is no result %.40q", o.Result)
		p.text("reason", o.Reason, maxID)
	}
	p.stations("outcomes", of)
}

// judgeRollout keeps waves apart, and refuses what was decided without knowing the latest failure or order.
func (d *Directory) judgeRollout(body Body) Code {
	r := d.Rollout
	switch b := body.(type) {
	case *ReleaseSet:
		if r != nil && len(r.Wave) > 0 {
			return NotOpen
		}
	case *RolloutOrdered:
		switch {
		case r == nil, len(r.First) == 0 && b.Order != RolloutStart:
			return NotOpen
		case b.After != r.Index && b.Order != RolloutStop:
			return Stale
		}
	case *RolloutStepped:
		if r == nil || b.After != r.Index {
			return Stale
		}
		next := r.Noting(b.Outcomes)
		if len(b.Wave) > 0 && len(next.Wave) > 0 || slices.ContainsFunc(b.Wave, func(s StationID) bool { return !next.Includes(s) }) {
			return NotOpen
		}
	}
	return Accepted
}

// Noting returns the rollout after outcomes: they end turns, and a turn that failed stops it. r is not changed.
func (r *Rollout) Noting(outcomes []UpgradeOutcome) *Rollout {
	next := *r
	next.Outcomes, next.Wave = cloned(r.Outcomes), slices.Clone(r.Wave)
	for _, o := range outcomes {
		if next.Outcomes[o.Station] = o; o.Result == UpgradePassed {
			delete(next.Outcomes, o.Station)
		}
		if k := slices.Index(next.Wave, o.Station); k >= 0 {
			next.Wave = slices.Delete(next.Wave, k, k+1)
			if o.Result.Failed() {
				next.Stopped, next.StoppedBy = true, append(slices.Clip(next.StoppedBy), o.Station)
			}
		}
	}
	return &next
}

func (b *ReleaseSet) change(d *Directory, l Line, ref Ref) {
	d.Rollout = nil
	if b.Version != "" {
		d.Rollout = &Rollout{ReleaseSet: *b, Ref: ref, Index: l.Index, Attempt: l.Index}
	}
}

func (b *RolloutOrdered) change(d *Directory, l Line, _ Ref) {
	if d.Rollout == nil {
		return
	}
	next := *d.Rollout
	next.Index, next.Stopped = l.Index, b.Order == RolloutStop
	if !next.Stopped {
		next.StoppedBy = nil
	}
	switch b.Order {
	case RolloutStart:
		next.First, next.Hold, next.Everybody = b.First, b.Hold, false
	case RolloutRetry:
		next.Attempt, next.Outcomes = l.Index, nil
	case RolloutRest:
		next.Everybody = true
	}
	d.Rollout = &next
}

func (b *RolloutStepped) change(d *Directory, l Line, _ Ref) {
	if d.Rollout == nil {
		return
	}
	next := d.Rollout.Noting(b.Outcomes)
	next.Index, next.Everybody = l.Index, next.Everybody || b.Everybody
	if len(b.Wave) > 0 {
		next.Wave, next.WaveIndex = b.Wave, l.Index
	}
	d.Rollout = next
}
