package alerts

import (
	"encoding/hex"
	"fmt"
	"time"
)

// Hash is a SHA-256 sum. An event is identified by the hash of its signed bytes.
type Hash [32]byte

// IsZero reports whether h is unset.
func (h Hash) IsZero() bool { return h == Hash{} }

func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// Short returns the first eight hex digits, for logs and for people.
func (h Hash) Short() string { return hex.EncodeToString(h[:4]) }

// MarshalText writes 64 hex digits, or nothing for the zero hash.
func (h Hash) MarshalText() ([]byte, error) {
	if h.IsZero() {
		return []byte{}, nil
	}
	return hex.AppendEncode(make([]byte, 0, 2*len(h)), h[:]), nil
}

// UnmarshalText reads what MarshalText wrote.
func (h *Hash) UnmarshalText(text []byte) error {
	*h = Hash{}
	if len(text) == 0 {
		return nil
	}
	if len(text) != 2*len(h) {
		return fmt.Errorf("event name: want %d hex digits, got %d characters", 2*len(h), len(text))
	}
	if _, err := hex.Decode(h[:], text); err != nil {
		return fmt.Errorf("event name: %w", err)
	}
	return nil
}

// StationID identifies a station for life: a slug with a random suffix, as in its certificate.
type StationID string

// CellID identifies a cell.
type CellID string

// PersonID identifies a person of the directory.
type PersonID string

// IncidentID is a UUID in text form. It is derived from the person or device and the client's id, so that an alert
// sent to two stations becomes one incident.
type IncidentID string

// Event is an immutable fact or decision about an incident. ID and Raw are not part of the signed bytes; the codec
// sets them.
type Event struct {
	ID  Hash   `cbor:"-"`
	Raw []byte `cbor:"-"` // the received envelope, which signatures and hashes cover

	Station  StationID // that made and signed it
	Cell     CellID    // for which it was signed
	Incident IncidentID
	Prev     []Hash   // predecessors in the incident; empty for Raised, and for events that need none
	Saw      Hash     // decisions only: the last accepted decision on the same field that the maker saw
	Actor    PersonID // empty if the station acted by itself
	Kind     Kind
	At       time.Time // by the maker's clock; shown, but never used for ordering
	Body     Body
	Client   string // the device's id for this action, which makes retries idempotent
	Sealed   []byte // of a raising event: the mark of Rules.MarkSealed, then its ReportLock or DeviceMark
}

// Name identifies the event in logs, without any person's name.
func (e Event) Name() string { return string(e.Kind) + " " + e.ID.Short() }

// Ref refers to an event, with its maker and time, so that a refusal can name the event that came first.
type Ref struct {
	Event Hash      `cbor:"1,keyasint" json:"event"`
	By    PersonID  `cbor:"2,keyasint" json:"by"`
	At    time.Time `cbor:"3,keyasint" json:"at"` // the leader's time
	Kind  Kind      `cbor:"4,keyasint" json:"kind"`
}

// ActorContext is what the rules need to know about the maker of an event: the actor's roles and the kind of the
// signing station, with the version of the rules in use there.
type ActorContext struct {
	Roles         []Role      `cbor:"1,keyasint" json:"roles"`
	Kind          StationKind `cbor:"2,keyasint" json:"station_kind"`
	Version       uint64      `cbor:"3,keyasint" json:"policy"`
	AssigneeRoles []Role      `cbor:"4,keyasint,omitempty" json:"sent,omitempty"` // assignments, reliefs and leads only: the roles of the person named

	// Known to the judge but not recorded: where the roles count, and whether a register is still missing that may
	// define the actor.
	Bounds          *Bounds `cbor:"-" json:"-"`
	RegisterPending bool    `cbor:"-" json:"-"`
}

// PersonNamed returns whose roles the judge needs as ActorContext.AssigneeRoles for b, or nobody.
func PersonNamed(b Body) PersonID {
	switch b := b.(type) {
	case *Assigned:
		return b.Person
	case *Relieved:
		return b.Person
	case *Led:
		return b.Person
	}
	return ""
}

// Verdict is the leader's decision whether an event counts.
type Verdict struct {
	Code    Code     `cbor:"1,keyasint" json:"code"` // Accepted, or the reason for refusing
	Lost    *Ref     `cbor:"2,keyasint,omitempty" json:"lost,omitempty"`
	Missing []string `cbor:"3,keyasint,omitempty" json:"missing,omitempty"` // Lacking: what the category requires

	// Undone is set by the fold on an accepted line that was taken back since. The record does not have it.
	Undone bool `cbor:"-" json:"undone,omitempty"`
}

// Accepted reports whether the event counts.
func (v Verdict) Accepted() bool { return v.Code == Accepted && !v.Undone }

// Code is the result of judging an event. Events judged Duplicate or Parked are not recorded.
type Code string

// The codes of a verdict.
const (
	Accepted  Code = "accepted"
	Duplicate Code = "duplicate"  // already recorded
	Parked    Code = "parked"     // its raising event or another requirement has not arrived: it waits
	Stale     Code = "stale"      // another decision on the same field was recorded first (Lost)
	Followed  Code = "followed"   // based on a refused decision (Lost)
	Stands    Code = "stands"     // this wave or step was already decided (Lost)
	Busy      Code = "busy"       // the person is assigned to another open alarm (Lost)
	Ended     Code = "ended"      // the incident or its alarm has ended (Lost: by which event)
	NotOpen   Code = "not_open"   // not allowed from the incident's present status
	Forbidden Code = "forbidden"  // not allowed for this role at this kind of station
	WrongCell Code = "wrong_cell" // signed for a cell that does not hold the incident
	Forwarded Code = "forwarded"  // the incident migrated to another cell, which judges the event (Lost: the transfer)
	Conflict  Code = "conflict"   // the incident id was used with different content (Lost: the first event)
	Same      Code = "same"       // the same action was recorded through another station (Lost: the first event)
	Lacking   Code = "lacking"    // the category requires something else first (Missing)
	Involved  Code = "involved"   // the person handled the incident and may not check it or follow up, or has checked it before (Lost: their earlier event)
	Unsuited  Code = "unsuited"   // the person sent may not handle this category (Missing: who may)
	Unknown   Code = "unknown"    // unknown to this version
)

// undone stands in a timeline for the verdict of a line that was taken back.
const undone = "undone"

// Entry is one recorded event, with its verdict.
type Entry struct {
	Epoch   uint64
	Index   uint64 // counts events, not raft entries; starts at 1
	Event   Event
	Verdict Verdict
	At      time.Time // the leader's time
	By      ActorContext
	Chain   Hash // SHA-256 over the previous entry's Chain and this entry's bytes
}
