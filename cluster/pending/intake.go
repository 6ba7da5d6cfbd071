package pending

import (
	"errors"
	"maps"
	"sync"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
)

// Reasons for rejecting what a peer sent, as keys of Stats.Bad.
const (
	badMalformed = "malformed"      // not an event
	badSignature = "signature"      // the signature does not match
	badExpelled  = "expelled"       // made by an expelled station, and not known to be from before its expulsion
	badUnsound   = "unsound"        // correctly signed, but invalid
	badOrigin    = "unknown_origin" // no peer had the maker's certificate, or too many events waited for certificates
	badCert      = "certificate"    // not of this county
	badFrame     = "frame"          // the stream could not be parsed and was closed
	badChain     = "other_record"   // nothing rejected: at the same index the peer's record differs
	badCast      = "cast"           // soft state without a topic or too long
)

// intake checks and counts all events from other stations before they enter the set.
type intake struct {
	keyring    *trust.Keyring
	set        *Set
	recorded   func(alerts.CellID, alerts.IncidentID, alerts.Hash) bool
	ready      func()                      // blocks until events may be accepted; may be nil
	onExpelled func(from alerts.StationID) // called with the peer that sent an expelled station's event; may be nil

	mu sync.Mutex
	n  Stats
}

func newIntake(ring *trust.Keyring, set *Set, recorded func(alerts.CellID, alerts.IncidentID, alerts.Hash) bool) *intake {
	if recorded == nil {
		recorded = func(alerts.CellID, alerts.IncidentID, alerts.Hash) bool { return false }
	}
	return &intake{keyring: ring, set: set, recorded: recorded, n: Stats{Bad: map[string]uint64{}}}
}

// receivedEvent is an event that passed the checks; kept delivers when it is on disk here.
type receivedEvent struct {
	e     alerts.Event
	kept  <-chan error
	added bool
}

// putFunc is one of the set's ways to add an event.
type putFunc func(alerts.Event) (kept <-chan error, added bool)

// event checks an event and adds it to the set with put. purged is the list that the peer sent with it, for
// trust.Keyring.Admits. unknown is the maker, if its certificate is missing. ok is false if the event was rejected and
// counted.
func (t *intake) event(raw []byte, from alerts.StationID, purged []alerts.StationID, put putFunc) (_ receivedEvent, unknown alerts.StationID, ok bool) {
	if t.ready != nil {
		t.ready()
	}
	e, err := t.keyring.Check(raw)
	var stranger *trust.UnknownOrigin
	switch {
	case err == nil && t.keyring.Admits(e.Station, from, purged):
	case err == nil:
		return t.rejectExpelled(from)
	case errors.As(err, &stranger):
		return receivedEvent{}, stranger.Station, false
	case errors.Is(err, wire.ErrMalformed):
		t.countBad(badMalformed)
		return receivedEvent{}, "", false
	case errors.Is(err, trust.ErrSignature):
		t.countBad(badSignature)
		return receivedEvent{}, "", false
	default:
		t.countBad(badUnsound)
		return receivedEvent{}, "", false
	}
	k := receivedEvent{e: e}
	if t.recorded(e.Cell, e.Incident, e.ID) {
		done := make(chan error, 1)
		done <- nil
		k.kept = done
	} else if k.kept, k.added = put(e); k.added {
		admitted := t.keyring.Admits(e.Station, from, purged)
		if !admitted || t.recorded(e.Cell, e.Incident, e.ID) {
			t.set.Remove(e.Cell, []alerts.Hash{e.ID}) // the maker was expelled or the event recorded after the first check: nobody else would remove it
		}
		if !admitted {
			return t.rejectExpelled(from)
		}
	}
	t.count(func(s *Stats) {
		s.Received++
		if !k.added {
			s.Duplicates++
		}
	})
	return k, "", true
}

// rejectExpelled counts an event of an expelled station and reports the peer that sent it.
func (t *intake) rejectExpelled(from alerts.StationID) (_ receivedEvent, unknown alerts.StationID, ok bool) {
	t.countBad(badExpelled)
	if t.onExpelled != nil {
		t.onExpelled(from)
	}
	return receivedEvent{}, "", false
}

// cert adds a requested certificate to the keyring.
func (t *intake) cert(of alerts.StationID, der []byte) bool {
	s, err := t.keyring.Add(der)
	if (err != nil && !errors.Is(err, trust.ErrNotKept)) || s != of {
		t.countBad(badCert)
		return false
	}
	return true
}

func (t *intake) countBad(reason string) { t.count(func(s *Stats) { s.Bad[reason]++ }) }

func (t *intake) count(f func(*Stats)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	f(&t.n)
}

func (t *intake) stats() Stats {
	t.mu.Lock()
	defer t.mu.Unlock()
	s := t.n
	s.Bad = maps.Clone(s.Bad)
	return s
}

// maxUncertified bounds how many events of a connection wait for certificates: a peer can invent any number of makers.
const maxUncertified = 64

// uncertified holds the events of one connection whose makers' certificates are missing.
type uncertified struct {
	t    *intake
	by   map[alerts.StationID][][]byte
	size int
}

// hold keeps an event until its maker's certificate arrives; ask: the certificate has to be requested.
func (h *uncertified) hold(maker alerts.StationID, raw []byte) (ask bool) {
	if h.size >= maxUncertified {
		h.t.countBad(badOrigin)
		return false
	}
	if h.by == nil {
		h.by = map[alerts.StationID][][]byte{}
	}
	ask = h.by[maker] == nil
	h.by[maker] = append(h.by[maker], raw)
	h.size++
	return ask
}

// want notes the request for a certificate that no event waits for; ask: it was not requested yet.
func (h *uncertified) want(maker alerts.StationID) (ask bool) {
	if h.by[maker] != nil {
		return false
	}
	if h.by == nil {
		h.by = map[alerts.StationID][][]byte{}
	}
	h.by[maker] = [][]byte{}
	return true
}

// answer adds a requested certificate (empty: the peer lacks it, too) and returns the events to check again.
func (h *uncertified) answer(maker alerts.StationID, der []byte) [][]byte {
	raws := h.by[maker]
	if raws == nil {
		return nil
	}
	delete(h.by, maker)
	h.size -= len(raws)
	if len(der) == 0 || !h.t.cert(maker, der) {
		for range raws {
			h.t.countBad(badOrigin)
		}
		return nil
	}
	return raws
}
