package alerts

import "time"

// Transferred moves an incident to another cell. Events that the old cell still records afterwards are forwarded.
type Transferred struct {
	To     CellID `cbor:"1,keyasint" json:"to"`
	Reason string `cbor:"2,keyasint,omitempty" json:"reason,omitempty" held:"village"`
}

// Kind names the body's kind.
func (*Transferred) Kind() Kind { return KindTransferred }

func (b *Transferred) check(p *problems) {
	p.cell("to", b.To)
	p.text("reason", b.Reason, maxLine)
}

func (b *Transferred) contents() contents { return contents{words: []string{b.Reason}} }

func (b *Transferred) apply(i *Incident, _ Line, ref Ref) {
	i.MigratedTo, i.Migrated = b.To, &ref
	if b.To == i.Cell { // the incident arrived in this cell
		i.MigratedTo, i.Migrated = "", nil
	}
}

// Migrated copies one entry from the old cell's record into the new cell: the signed event and its verdict. Any
// trusted station that follows the old cell may make it. The new cell accepts each (cell, index) once and in order.
// Index 0 is an event that the old cell never recorded because it was sealed.
type Migrated struct {
	From    CellID       `cbor:"1,keyasint" json:"from"`
	Index   uint64       `cbor:"2,keyasint" json:"index"`
	Prior   uint64       `cbor:"3,keyasint" json:"prior"` // index of the incident's previous entry; 0: this is the first
	Raw     []byte       `cbor:"4,keyasint" json:"-"`     // the event's envelope
	Verdict Verdict      `cbor:"5,keyasint" json:"verdict"`
	At      time.Time    `cbor:"6,keyasint" json:"at"` // by the old cell's leader
	By      ActorContext `cbor:"7,keyasint" json:"-"`

	Event Event `cbor:"-" json:"-"` // decoded from Raw by the codec
}

// Kind names the body's kind.
func (*Migrated) Kind() Kind { return KindMigrated }

func (*Migrated) check(*problems) {} // see Event.Check

func (*Migrated) contents() contents { return contents{} }

func (*Migrated) apply(*Incident, Line, Ref) {} // the contained event is applied instead

// MigrationAcked records in the old cell how much of the incident the new one has, so that it is not sent again. It
// is valid only in its epoch: in a later one the same index may belong to another entry.
type MigrationAcked struct {
	Index uint64 `cbor:"1,keyasint" json:"index"`
	Epoch uint64 `cbor:"2,keyasint,omitempty" json:"epoch,omitempty"` // 0: the epoch in which it is recorded
}

// Kind names the body's kind.
func (*MigrationAcked) Kind() Kind { return KindMigrationAcked }

func (b *MigrationAcked) check(p *problems) { p.bad(b.Index == 0, "index is 0") }

func (*MigrationAcked) contents() contents { return contents{} }

func (b *MigrationAcked) apply(i *Incident, l Line, _ Ref) {
	if b.Epoch == 0 || b.Epoch == l.Epoch {
		i.MigrationAcked = max(i.MigrationAcked, b.Index)
	}
}

// Sealed is the last entry of a cell's record. Later events belong to the successor.
type Sealed struct {
	Into CellID `cbor:"1,keyasint" json:"into"`
	By   Hash   `cbor:"2,keyasint" json:"by"` // the directory event that ended the cell
}

// Kind names the body's kind.
func (*Sealed) Kind() Kind { return KindSealed }

func (b *Sealed) check(p *problems) { p.cell("into", b.Into) }

func (*Sealed) contents() contents { return contents{} }

func (*Sealed) change(*Directory, Line, Ref) {} // State.applyDirectory ends the record

func (*Sealed) owner() StationID { return "" }

// Origin is where a migrated line was recorded first.
type Origin struct {
	Cell  CellID
	Index uint64
	Event Hash   // the Migrated event
	Raw   []byte `json:"-"` // its envelope
}

// judgedBefore reports whether the old cell judged the event; otherwise the new cell does.
func (c *Migrated) judgedBefore() bool { return c.Index > 0 && c.Verdict.Code != Forwarded }

// judgeMigrated accepts an entry with the old cell's verdict, or judges the event now if it was forwarded. partial
// says that this station holds only countywide events, so that entries in between are missing.
func (r *Rules) judgeMigrated(s *State, i *Incident, e Event, by ActorContext, partial bool) Verdict {
	c, ok := e.Body.(*Migrated)
	if !ok || !by.Kind.Trusted() || e.Actor != "" {
		return Verdict{Code: Forbidden}
	}
	// If the old cell lost its majority and started a new epoch, an index that was migrated before may now belong to
	// another event, which is new here.
	if i != nil && (c.Index > 0 && c.Index <= i.MigratedFrom[c.From] && i.Line(c.Event.ID) != nil || i.HasRecorded(c.Event.ID)) {
		return Verdict{Code: Same, Lost: &Ref{Event: c.Event.ID, By: c.Event.Actor, At: c.At, Kind: c.Event.Kind}}
	}
	var had uint64
	if i != nil {
		had = i.MigratedFrom[c.From]
	}
	switch {
	case i == nil && c.Event.Kind != KindRaised, c.Index > 0 && c.Prior > had && !partial:
		return Verdict{Code: Parked}
	case c.judgedBefore() && c.Event.Kind != KindRaised, c.judgedBefore() && i == nil:
		return Verdict{Code: Accepted}
	}
	inner := c.Event
	return r.judge(i, inner, c.By, s, partial)
}

// HasMigrated reports whether i contains the line l of another cell's record. For the raising event it is enough that
// the same alert was raised here too.
func (i *Incident) HasMigrated(from CellID, l Line) bool {
	return l.Index <= i.MigratedFrom[from] && (l.Event.Kind == KindRaised || i.Line(l.Event.ID) != nil)
}

// MigrationPending reports whether the new cell has not yet confirmed all entries of i.
func (i *Incident) MigrationPending() bool {
	return i.Migrated != nil && i.MigrationAcked < i.LastToMigrate()
}

// LastToMigrate returns the index of the last entry that must be migrated.
func (i *Incident) LastToMigrate() uint64 {
	for k := len(i.Log) - 1; k >= 0; k-- {
		if l := &i.Log[k]; l.Event.Kind != KindMigrationAcked && !l.Provisional {
			return l.Index
		}
	}
	return 0
}

// MigrationComplete reports whether i was raised in this cell, or all its entries up to the transfer have arrived.
func (i *Incident) MigrationComplete() bool {
	for _, l := range i.Log {
		if t, ok := l.Event.Body.(*Transferred); ok && t.To == i.Cell && l.Verdict.Accepted() {
			return true
		}
	}
	return len(i.MigratedFrom) == 0
}

// HasRecorded reports whether the incident's history has the event with a verdict of its own, not merely as
// forwarded.
func (i *Incident) HasRecorded(id Hash) bool {
	l := lineOf(i.Log, id)
	return l != nil && l.Verdict.Code != Forwarded
}

// judgeSealed allows a record to end only when all its open incidents have migrated completely.
func (r *Rules) judgeSealed(s *State, e Event, by ActorContext) Verdict {
	if e.Actor != "" || r.denied(e.Kind, e.Actor, by, nil) != nil {
		return Verdict{Code: Forbidden}
	}
	if len(s.OpenHere()) > 0 || len(s.MigrationPending()) > 0 {
		return Verdict{Code: NotOpen}
	}
	return Verdict{Code: Accepted}
}

// OpenHere returns the open incidents that this cell still holds, in the order of the record.
func (s *State) OpenHere() []*Incident {
	var out []*Incident
	for _, i := range s.Open() {
		if i.Migrated == nil {
			out = append(out, i)
		}
	}
	return out
}

// EachOpenHere yields the incidents of OpenHere in no order, which is much faster. s must not be a fork.
func (s *State) EachOpenHere(yield func(*Incident) bool) {
	for id := range s.open {
		if i := s.incidents[id]; i.Migrated == nil && !yield(i) {
			return
		}
	}
}

// line returns the contained entry as a line of the new cell's history.
func (c *Migrated) line(outer Line) Line {
	l := Line{Provisional: outer.Provisional, Origin: &Origin{Cell: c.From, Index: c.Index, Event: outer.Event.ID, Raw: outer.Event.Raw}}
	l.Entry = Entry{Epoch: outer.Epoch, Index: outer.Index, Event: c.Event, Verdict: c.Verdict, At: c.At, By: c.By, Chain: outer.Chain}
	if !c.judgedBefore() {
		l.Verdict = outer.Verdict
	}
	return l
}

// RecordedEvent returns the hash of the event in this cell's record: the line's own, or that of the Migrated event
// containing it.
func (l *Line) RecordedEvent() Hash {
	if l.Origin != nil {
		return l.Origin.Event
	}
	return l.Event.ID
}

// recordEnd says how a record ended.
type recordEnd struct {
	Into CellID
	Ref  Ref
}
