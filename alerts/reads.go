package alerts

import (
	"maps"
	"slices"
	"time"
)

// Reading is recorded like anything else that happens, so that nobody can take it back: who opened a sealed incident, or a
// person's entry in a register, and why. A station makes these events for whoever reads, one an hour for each reader and
// thing.

// ReadReason says why somebody reads. It is a code, so that nobody's story gets into the record.
type ReadReason string

// The first four are the reader's answer, the others the station's own finding.
const (
	ReadHandling  ReadReason = "handling"  // 处置: the reader works on it
	ReadCheck     ReadReason = "check"     // 核查、回访
	ReadAudit     ReadReason = "audit"     // 督察
	ReadRequested ReadReason = "requested" // 当事人要求: the person concerned asked for it

	ReadAlarm    ReadReason = "alarm"    // its alarm was open
	ReadSent     ReadReason = "sent"     // the reader was sent, or is on the way
	ReadMaintain ReadReason = "maintain" // an admin keeps the register
	ReadUnstated ReadReason = "unstated" // a program that does not say why
	ReadListed   ReadReason = "listed"   // it stood in a list or on a live screen: see ListsRead
	ReadWarning  ReadReason = "warning"  // it stood among a village's doors to knock on, during a warning to move
)

var readReasons = []ReadReason{ReadHandling, ReadCheck, ReadAudit, ReadRequested, ReadAlarm, ReadSent, ReadMaintain, ReadUnstated, ReadListed, ReadWarning}

func (p *problems) readReason(why ReadReason) {
	p.bad(!slices.Contains(readReasons, why), "why %.40q: want one of %s", why, join(readReasons))
}

// IncidentRead says that its maker opened a sealed incident with full access.
type IncidentRead struct {
	Why ReadReason `cbor:"1,keyasint" json:"why"`
}

// Kind names the body's kind.
func (*IncidentRead) Kind() Kind { return KindIncidentRead }

func (b *IncidentRead) check(p *problems) { p.readReason(b.Why) }

func (*IncidentRead) contents() contents { return contents{} }

func (*IncidentRead) apply(*Incident, Line, Ref) {} // Incident.Log keeps it

// EntryRead says that its maker opened a person's entry, or a sealed incident that is archived and takes no events any more.
// With neither, he looked at the list of reads.
type EntryRead struct {
	Person   PersonID   `cbor:"1,keyasint,omitempty" json:"person,omitempty"`
	Incident IncidentID `cbor:"2,keyasint,omitempty" json:"incident,omitempty"`
	Why      ReadReason `cbor:"3,keyasint" json:"why"`
}

// Kind names the body's kind.
func (*EntryRead) Kind() Kind { return KindEntryRead }

func (b *EntryRead) check(p *problems) {
	p.bad(b.Person != "" && b.Incident != "", "person and incident are both given")
	p.text("person", string(b.Person), maxID)
	p.text("incident", string(b.Incident), maxID)
	p.readReason(b.Why)
}

func (*EntryRead) contents() contents { return contents{} }

func (*EntryRead) owner() StationID { return "" }

// maxReadAge is how long the directory keeps reads in memory at every station. The record has all of them.
const maxReadAge = 366 * 24 * time.Hour

func (*EntryRead) change(d *Directory, l Line, _ Ref) {
	d.forgetReads(KindEntryRead, l.At.Add(-maxReadAge))
}

func (d *Directory) forgetReads(kind Kind, before time.Time) {
	old := func(l Line) bool { return l.Event.Kind == kind && l.At.Before(before) }
	if slices.ContainsFunc(d.Log, old) {
		d.Log = slices.DeleteFunc(slices.Clone(d.Log), old)
	}
}

// Reads yields who read what of the directory, the latest first.
func (d *Directory) Reads(yield func(Line, *EntryRead) bool) {
	if d == nil {
		return
	}
	for _, l := range slices.Backward(d.Log) {
		if b, ok := l.Event.Body.(*EntryRead); ok && l.Verdict.Accepted() && !yield(l, b) {
			return
		}
	}
}

// MaxListed is how many incidents one ListsRead names: with their ids it must fit an event.
const MaxListed = 200

// ListsRead says who had which sealed incidents in lists and on live screens at its station. The station makes it for all of them
// together: an officer's ordinary day is a few lines of it.
type ListsRead struct {
	Readers []ListReader `cbor:"1,keyasint" json:"readers"`
}

// ListReader is a person, and the sealed incidents that were shown to him since the event before.
type ListReader struct {
	Person    PersonID     `cbor:"1,keyasint" json:"person"`
	Incidents []IncidentID `cbor:"2,keyasint" json:"incidents"`
}

// Kind names the body's kind.
func (*ListsRead) Kind() Kind { return KindListsRead }

func (b *ListsRead) check(p *problems) {
	listed := 0
	for _, r := range b.Readers {
		p.text("person", string(r.Person), maxID)
		p.bad(r.Person == "" || len(r.Incidents) == 0, "a reader has no name or no incidents")
		for _, in := range r.Incidents {
			p.text("incidents", string(in), maxID)
		}
		listed += len(r.Incidents)
	}
	p.bad(listed == 0 || listed > MaxListed, "%d incidents are listed: want 1 to %d", listed, MaxListed)
}

func (*ListsRead) contents() contents { return contents{} }

func (*ListsRead) owner() StationID { return "" }

// maxListedAge is how long the directory keeps them in memory at every station. The record has all of them.
const maxListedAge = 92 * 24 * time.Hour

func (*ListsRead) change(d *Directory, l Line, _ Ref) {
	d.forgetReads(KindListsRead, l.At.Add(-maxListedAge))
}

// ListReads yields who had sealed incidents in lists, the latest first.
func (d *Directory) ListReads(yield func(Line, ListReader) bool) {
	if d == nil {
		return
	}
	for _, l := range slices.Backward(d.Log) {
		b, ok := l.Event.Body.(*ListsRead)
		if !ok || !l.Verdict.Accepted() {
			continue
		}
		for _, r := range b.Readers {
			if !yield(l, r) {
				return
			}
		}
	}
}

// IsReading reports whether it is recorded that who is shown i in this class: where somebody else than the reporter sees a sealed
// incident in full. Drills are nobody's.
func (r *Rules) IsReading(who Subject, class string, i *Incident) bool {
	return Full(class) && r.Sealed(i) && !i.Raised.Drill && i.RaisedBy != who.Person
}

// ReadReasonOf returns why who reads i, where its state says so, and whether the reading is recorded at all.
func (r *Rules) ReadReasonOf(who Subject, i *Incident) (why ReadReason, recorded bool) {
	switch {
	case !r.IsReading(who, r.ClassOf(who, i), i):
		return "", false
	case i.AlarmOpen():
		return ReadAlarm, true
	case i.InHand(who.Person):
		return ReadSent, true
	}
	return ReadUnstated, true
}

// Written returns what people wrote in an event of an incident, as far as have finds it.
func (r *Rules) Written(category string, e Event, have func(Hash) *Attachment) (out []string) {
	e = unwrapMigrated(e)
	if b, ok := e.Body.(*Attached); ok {
		a := have(b.SHA256)
		switch {
		case a == nil:
			return []string{TextNotHere}
		case a.Missing != "":
			return []string{a.Missing}
		case a.Caller != nil:
			return []string{a.Caller.Name, a.Caller.Number}
		case a.Described != nil:
			return slices.Sorted(maps.Values(a.Described.Answers))
		}
		return nil
	}
	mapTexts(FillTexts(e.Body, have), func(field string, held Holders, s string) string {
		if r.holdersOf(category, e.Kind, field, held, s) != "" {
			out = append(out, s)
		}
		return s
	})
	return out
}

// Involvement is a person's part in an incident, as one event shows it.
type Involvement struct {
	Event  Event // as it was made, also where the incident moved
	At     time.Time
	Raised bool // the person raised the incident
	Sent   bool // the person was sent, or answered its alarm
}

// InvolvementOf returns what an entry of the record says of a person's part in an incident; false: nothing.
func InvolvementOf(p PersonID, e Entry) (v Involvement, ok bool) {
	v = Involvement{Event: unwrapMigrated(e.Event), At: e.At}
	if c, moved := e.Event.Body.(*Migrated); moved {
		v.At = c.At
	}
	if !e.Verdict.Accepted() || InDirectory(v.Event.Kind) || v.Event.Kind == KindIncidentRead {
		return v, false
	}
	own := v.Event.Actor == p
	switch b := v.Event.Body.(type) {
	case *Raised:
		v.Raised = own
	case *Responded:
		v.Sent = own
	case *Assigned:
		v.Sent = b.Person == p
	}
	return v, own || v.Sent
}
