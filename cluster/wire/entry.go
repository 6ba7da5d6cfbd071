package wire

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"time"

	"hivemesh/alerts"
)

// MaxEntry is the maximum length of an entry in bytes: an event and what the leader adds, some roles and a reference.
const MaxEntry = MaxEvent + 4<<10

// entryForm is an encoded entry. The running hash is not part of it, since it covers these bytes.
type entryForm struct {
	Version uint64              `cbor:"1,keyasint"`
	Epoch   uint64              `cbor:"2,keyasint"`
	Index   uint64              `cbor:"3,keyasint"`
	Event   []byte              `cbor:"4,keyasint"` // the envelope
	Verdict alerts.Verdict      `cbor:"5,keyasint"`
	At      int64               `cbor:"6,keyasint"` // Unix milliseconds
	By      alerts.ActorContext `cbor:"7,keyasint"`
}

// EncodeEntry encodes e without Chain; e.Event.Raw must be set. Times are truncated to milliseconds, so a leader has to
// apply what DecodeEntry returns, not what it encoded.
func EncodeEntry(e alerts.Entry) ([]byte, error) {
	if len(e.Event.Raw) == 0 {
		return nil, fmt.Errorf("encode entry %d: the event has no bytes", e.Index)
	}
	return Canonical.Marshal(entryForm{
		Version: version, Epoch: e.Epoch, Index: e.Index, Event: e.Event.Raw,
		Verdict: e.Verdict, At: e.At.UnixMilli(), By: e.By,
	})
}

// DecodeEntry decodes what EncodeEntry returned; Chain stays empty. Errors wrap ErrMalformed.
func DecodeEntry(b []byte) (alerts.Entry, error) { return decodeEntry(b, untrusted, nil) }

// Decoded returns an event that was decoded before, by its id.
type Decoded func(id alerts.Hash) (alerts.Event, bool)

// DecodeEntryOf is DecodeEntry that does not decode an event again which known has with the same bytes: that is two
// thirds of the work, and the event of a new entry is nearly always pending. known may be nil.
func DecodeEntryOf(b []byte, known Decoded) (alerts.Entry, error) {
	return decodeEntry(b, untrusted, known)
}

// find returns the event whose envelope is raw.
func (known Decoded) find(raw []byte) (alerts.Event, bool) {
	var v envelope
	if known == nil || Strict.Unmarshal(raw, &v) != nil {
		return alerts.Event{}, false
	}
	e, ok := known(EventID(v.Signed))
	return e, ok && bytes.Equal(e.Raw, raw)
}

// DecodeStored decodes what DecodeEntry has accepted before, in half the time: bytes that the running hash vouches for.
func DecodeStored(b []byte, chain alerts.Hash) (alerts.Entry, error) {
	e, err := decodeEntry(b, trusted, nil)
	e.Chain = chain
	return e, err
}

// origin tells whether bytes may skip the check that they are deterministic CBOR, which is half the cost of decoding.
type origin bool

const (
	untrusted origin = false
	trusted   origin = true // encoded by this process, or checked by it before
)

func decodeEntry(b []byte, from origin, known Decoded) (alerts.Entry, error) {
	if len(b) > MaxEntry {
		return alerts.Entry{}, fmt.Errorf("%w: entry of %d bytes, at most %d are taken", ErrMalformed, len(b), MaxEntry)
	}
	var f entryForm
	if err := Strict.Unmarshal(b, &f); err != nil {
		return alerts.Entry{}, fmt.Errorf("%w: entry: %w", ErrMalformed, err)
	}
	if f.Version != version {
		return alerts.Entry{}, fmt.Errorf("%w: entry of version %d, this station reads %d", ErrMalformed, f.Version, version)
	}
	if from == untrusted {
		if again, err := Canonical.Marshal(f); err != nil || !bytes.Equal(again, b) {
			return alerts.Entry{}, fmt.Errorf("%w: entry is not deterministic CBOR", ErrMalformed)
		}
	}
	event, ok := known.find(f.Event)
	if !ok {
		var err error
		if event, _, _, err = openEvent(f.Event, from); err != nil {
			return alerts.Entry{}, fmt.Errorf("entry %d: %w", f.Index, err)
		}
	}
	return alerts.Entry{
		Epoch: f.Epoch, Index: f.Index, Event: event,
		Verdict: f.Verdict, At: time.UnixMilli(f.At).UTC(), By: f.By,
	}, nil
}

// Chain returns the running hash after an entry: SHA-256 of the previous one and the entry's bytes.
func Chain(prev alerts.Hash, entry []byte) alerts.Hash {
	h := sha256.New()
	h.Write(prev[:])
	h.Write(entry)
	return alerts.Hash(h.Sum(nil))
}
