package presence

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
)

// receiptsTopic is the topic under which stations exchange receipts.
const receiptsTopic = "receipts"

// recordReceiptsAfter is when a station records its counts of a wave: by then most devices have answered, and the
// record needs one event per station and wave.
const recordReceiptsAfter = time.Minute

type waveKey struct {
	incident alerts.IncidentID
	wave     int
}

// receipts holds cumulative device counts by station and wave: soft state on top of what is recorded. Counts only
// grow: after a restart a station counts from zero, and the higher count recorded or sent before stays valid. So a
// screen may show too few, never too many, and never a decrease.
type receipts struct {
	self alerts.StationID

	mu           sync.Mutex
	counts       map[waveKey]map[alerts.StationID]api.Counts
	first        map[waveKey]time.Time      // when this station first counted
	lastRecorded map[waveKey]api.Counts     // this station's counts recorded last
	unrecorded   map[waveKey]bool           // where this station's counts differ from lastRecorded
	absent       map[alerts.IncidentID]bool // not in the view at the last forget
}

// forget drops the counts of incidents that were missing from the view in two consecutive calls: archived ones and
// ended ones of other cells. One call is not enough: counts may arrive before their incident. Of a closed incident,
// returned as over, it drops counts that are recorded.
func (r *receipts) forget(known func(alerts.IncidentID) (is bool, over *alerts.Incident)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	absent := map[alerts.IncidentID]bool{}
	for k, of := range r.counts {
		is, over := known(k.incident)
		switch {
		case over != nil && recordHasAll(of, recordedCounts(over, k.wave)):
			r.dropLocked(k)
		case is:
		case r.absent[k.incident]:
			r.dropLocked(k)
		default:
			absent[k.incident] = true
		}
	}
	r.absent = absent
}

func (r *receipts) dropLocked(k waveKey) {
	delete(r.counts, k)
	delete(r.first, k)
	delete(r.lastRecorded, k)
	delete(r.unrecorded, k)
}

// recordHasAll reports whether the recorded counts include all reported ones.
func recordHasAll(reported, recorded map[alerts.StationID]api.Counts) bool {
	for s, n := range reported {
		if maxCounts(n, recorded[s]) != recorded[s] {
			return false
		}
	}
	return true
}

// receiptsForm is the message with one station's counts of a wave.
type receiptsForm struct {
	Incident string `cbor:"1,keyasint"`
	Wave     int    `cbor:"2,keyasint"`
	Sent     int    `cbor:"3,keyasint"`
	Reached  int    `cbor:"4,keyasint"`
	Opened   int    `cbor:"5,keyasint"`
	Released int    `cbor:"6,keyasint"`
}

func newReceipts(self alerts.StationID) *receipts {
	return &receipts{
		self: self, counts: map[waveKey]map[alerts.StationID]api.Counts{},
		first: map[waveKey]time.Time{}, lastRecorded: map[waveKey]api.Counts{}, unrecorded: map[waveKey]bool{},
	}
}

// update stores one station's counts of a wave of i (nil if unknown here). It returns the sum over all stations and
// whether the station's counts grew.
func (r *receipts) update(k waveKey, from alerts.StationID, n api.Counts, i *alerts.Incident) (api.Counts, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	of := r.counts[k]
	if of == nil {
		of = map[alerts.StationID]api.Counts{}
		r.counts[k] = of
	}
	before := recordedCounts(i, k.wave)
	had := maxCounts(of[from], before[from])
	now := maxCounts(had, n)
	of[from] = now
	if from == r.self && r.first[k].IsZero() {
		r.first[k], r.lastRecorded[k] = time.Now(), before[from]
	}
	if from == r.self && now != r.lastRecorded[k] {
		r.unrecorded[k] = true
	}
	return r.sumLocked(k, before), now != had
}

// total returns the sum over all stations.
func (r *receipts) total(k waveKey, i *alerts.Incident) api.Counts {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.sumLocked(k, recordedCounts(i, k.wave))
}

// sumLocked adds up the higher of the reported and the recorded counts of each station. The caller holds mu.
func (r *receipts) sumLocked(k waveKey, recorded map[alerts.StationID]api.Counts) (t api.Counts) {
	for station, n := range r.counts[k] {
		recorded[station] = maxCounts(recorded[station], n)
	}
	for _, n := range recorded {
		t.Sent += n.Sent
		t.Reached += n.Reached
		t.Opened += n.Opened
		t.Released += n.Released
	}
	return t
}

// recordedCounts returns the recorded counts of a wave, by station.
func recordedCounts(i *alerts.Incident, wave int) map[alerts.StationID]api.Counts {
	all := map[alerts.StationID]api.Counts{}
	if i == nil {
		return all
	}
	for station, waves := range i.Receipts {
		if n, ok := waves[wave]; ok {
			all[station] = api.Counts{Sent: n.Sent, Reached: n.Reached, Opened: n.Opened, Released: n.Released}
		}
	}
	return all
}

func maxCounts(a, b api.Counts) api.Counts {
	return api.Counts{
		Sent: max(a.Sent, b.Sent), Reached: max(a.Reached, b.Reached),
		Opened: max(a.Opened, b.Opened), Released: max(a.Released, b.Released),
	}
}

// dueForRecord returns this station's counts to record now: recordReceiptsAfter the first one, and again when the
// alarm has ended if they changed.
func (r *receipts) dueForRecord(ended func(alerts.IncidentID) bool) []dueCounts {
	r.mu.Lock()
	defer r.mu.Unlock()
	var out []dueCounts
	for k := range r.unrecorded {
		mine, noted := r.counts[k][r.self], r.lastRecorded[k]
		if over := ended(k.incident); over || (noted == api.Counts{} && time.Since(r.first[k]) >= recordReceiptsAfter) {
			r.lastRecorded[k] = mine
			delete(r.unrecorded, k)
			out = append(out, dueCounts{k, mine})
		}
	}
	slices.SortFunc(out, func(a, b dueCounts) int {
		return cmp.Or(cmp.Compare(a.incident, b.incident), cmp.Compare(a.wave, b.wave))
	})
	return out
}

type dueCounts struct {
	waveKey
	n api.Counts
}

func (r *receipts) encode(k waveKey) ([]byte, error) {
	r.mu.Lock()
	n := r.counts[k][r.self]
	r.mu.Unlock()
	return wire.Canonical.Marshal(receiptsForm{string(k.incident), k.wave, n.Sent, n.Reached, n.Opened, n.Released})
}

// decodeReceipts decodes a message of encode. Errors wrap wire.ErrMalformed.
func decodeReceipts(b []byte) (waveKey, api.Counts, error) {
	var f receiptsForm
	if err := wire.Strict.Unmarshal(b, &f); err != nil {
		return waveKey{}, api.Counts{}, fmt.Errorf("%w: receipts: %w", wire.ErrMalformed, err)
	}
	n := alerts.Receipts{Wave: f.Wave, Sent: f.Sent, Reached: f.Reached, Opened: f.Opened, Released: f.Released}
	if err := n.Check(); err != nil {
		return waveKey{}, api.Counts{}, fmt.Errorf("%w: receipts: %w", wire.ErrMalformed, err)
	}
	return waveKey{alerts.IncidentID(f.Incident), f.Wave},
		api.Counts{Sent: f.Sent, Reached: f.Reached, Opened: f.Opened, Released: f.Released}, nil
}
