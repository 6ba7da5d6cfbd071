package view

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/record"
	"hivemesh/node/api"
)

// What the view keeps of closed incidents is saved, so that a start need not build tens of thousands of them from the
// record. The file is never required: what it lacks, or what has changed since, is built.

const (
	headersFile = "incidents.cache"
	// headersInterval is how often the file is compared with the view.
	headersInterval = 10 * time.Minute
	// HeadersBehind is how many incidents may be missing in it before it is written anew: that many are built in a tenth
	// of a second.
	HeadersBehind = 1000
	// visitPause is between two incidents that were not built at the start: under a hundredth of a core, and a
	// county's month of them takes some minutes.
	visitPause = 100 * time.Millisecond
)

// savedHeaders is the file's content: entries of closed incidents, by column.
type savedHeaders struct {
	Key    alerts.Hash // see headersKey
	Heads  map[alerts.CellID]savedHead
	Kinds  []entryKind
	Links  map[int]entryLinks // by row
	KindOf []int              // for each row, in Kinds

	RaisedAt, FirstAt, LastAt, Due, NextCheck []moment
	First, Last                               []uint64
	Sent, Accepted                            []uint32

	rows map[savedRow]int // filled when it is read
}

// savedHead is an entry of a cell's record after which none in the file comes.
type savedHead struct {
	Index uint64
	Chain alerts.Hash
}

// savedRow names an incident by its first entry.
type savedRow struct {
	cell  alerts.CellID
	first uint64
}

// headersKey identifies this program and the rules in force, since both decide when something is due.
func (v *View) headersKey() alerts.Hash {
	h := sha256.New()
	fmt.Fprintf(h, "%q", record.BuildID())
	h.Write(v.rulesText())
	return alerts.Hash(h.Sum(nil))
}

// saveHeaders writes the file if it lacks many incidents. It does not wait for a disk that hangs. Once other rules are in
// force than when the view was filled it writes nothing: most closed incidents still have the deadlines of the old ones,
// until the next start builds them.
func (v *View) saveHeaders() error {
	if v.rules() != v.filledBy {
		return nil
	}
	key := v.headersKey()
	out := v.closedToSave()
	if out == nil {
		return nil
	}
	out.Key = key
	done := make(chan error, 1)
	go func() { done <- v.writeHeaders(out) }()
	late := time.NewTimer(disk.CloseTimeout)
	defer late.Stop()
	select {
	case err := <-done:
		return err
	case <-late.C:
		return disk.ErrHangs
	}
}

func (v *View) writeHeaders(t *savedHeaders) error {
	for cell, head := range t.Heads {
		list, err := v.from.Entries(cell, head.Index, 1)
		if err != nil || len(list) == 0 {
			return errors.Join(fmt.Errorf("entry %d of cell %s is not here", head.Index, cell), err)
		}
		t.Heads[cell] = savedHead{head.Index, list[0].Chain}
	}
	raw, err := cbor.Marshal(t)
	if err != nil {
		return err
	}
	sum := sha256.Sum256(raw)
	return disk.WriteFile(filepath.Join(v.dir, headersFile), append(sum[:], raw...), 0o600)
}

// headersDecMode accepts lists as long as a record.
var headersDecMode = func() cbor.DecMode {
	m, err := cbor.DecOptions{MaxArrayElements: math.MaxInt32, MaxMapPairs: math.MaxInt32}.DecMode()
	if err != nil {
		panic(err) // the options above are constants
	}
	return m
}()

// loadHeaders reads the file, or returns nil if it is not of this program, these rules and these records.
func (v *View) loadHeaders() *savedHeaders {
	raw, err := os.ReadFile(filepath.Join(v.dir, headersFile))
	if err != nil || len(raw) < sha256.Size || sha256.Sum256(raw[sha256.Size:]) != [sha256.Size]byte(raw) {
		return nil
	}
	t := &savedHeaders{}
	if err := headersDecMode.Unmarshal(raw[sha256.Size:], t); err != nil || t.Key != v.headersKey() {
		return nil
	}
	for cell, head := range t.Heads {
		if list, err := v.from.Entries(cell, head.Index, 1); err != nil || len(list) == 0 || list[0].Chain != head.Chain {
			delete(t.Heads, cell)
		}
	}
	t.rows = make(map[savedRow]int, len(t.First))
	for k, first := range t.First {
		if cell := t.Kinds[t.KindOf[k]].Cell; t.Heads[cell].Index > 0 {
			t.rows[savedRow{cell, first}] = k
		}
	}
	return t
}

// closedToSave returns the entries of the closed incidents that only one cell knows, or nil while few of them are new.
func (v *View) closedToSave() *savedHeaders {
	v.mu.Lock()
	if v.unsaved < HeadersBehind {
		v.mu.Unlock()
		return nil
	}
	v.unsaved = 0
	all, cellsOf := v.incidents.all(), maps.Clone(v.cellsOf) // alarms wait for this lock, so the rest is done without it
	v.mu.Unlock()
	t := &savedHeaders{Heads: map[alerts.CellID]savedHead{}, Links: map[int]entryLinks{}}
	kinds := map[*entryKind]int{}
	for _, e := range all {
		if _, several := cellsOf[e.id]; several || !e.Status.Closed() || e.Provisional {
			continue
		}
		kind, known := kinds[e.entryKind]
		if !known {
			kind = len(t.Kinds)
			kinds[e.entryKind], t.Kinds = kind, append(t.Kinds, *e.entryKind)
		}
		if e.entryLinks != noLinks {
			t.Links[len(t.First)] = *e.entryLinks
		}
		t.KindOf = append(t.KindOf, kind)
		t.RaisedAt, t.FirstAt, t.LastAt = append(t.RaisedAt, e.raisedAt), append(t.FirstAt, e.firstAt), append(t.LastAt, e.lastAt)
		t.Due, t.NextCheck = append(t.Due, e.due), append(t.NextCheck, e.nextCheck)
		t.First, t.Last = append(t.First, e.firstIndex), append(t.Last, e.lastIndex)
		t.Sent, t.Accepted = append(t.Sent, e.sent), append(t.Accepted, e.accepted)
		if e.lastIndex > t.Heads[e.Cell].Index {
			t.Heads[e.Cell] = savedHead{Index: e.lastIndex}
		}
	}
	return t
}

// restore puts the saved entries of a cell's closed incidents that have not changed since. It returns those that are to
// be built.
func (v *View) restore(t *savedHeaders, s *alerts.State) (rest []alerts.IncidentID) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, in := range s.IDs() {
		first, last, closed := s.Compacted(in)
		k, saved := t.rows[savedRow{s.Cell, first}]
		if !closed || !saved || t.Last[k] != last || v.incidents.entries[in] != nil {
			rest = append(rest, in)
			continue
		}
		e := &incidentEntry{
			id: in, entryKind: v.incidents.kind(t.Kinds[t.KindOf[k]]), entryLinks: noLinks,
			raisedAt: t.RaisedAt[k], firstAt: t.FirstAt[k], lastAt: t.LastAt[k], due: t.Due[k], nextCheck: t.NextCheck[k],
			firstIndex: first, lastIndex: last, sent: t.Sent[k], accepted: t.Accepted[k],
		}
		if l, linked := t.Links[k]; linked {
			e.entryLinks = &l
			if l.MergedInto != "" {
				v.mergedFrom[l.MergedInto] = append(v.mergedFrom[l.MergedInto], in)
			}
		}
		v.incidents.put(e)
		v.restored = append(v.restored, in)
		if c := (api.Cursor{Epoch: e.LastEpoch, Index: last}); v.shownTo[e.Cell].Before(c) {
			v.shownTo[e.Cell] = c
		}
	}
	return rest
}

// visitRestored builds those incidents in the course of time that restore spared the start. Only then this station knows
// which of their texts and photos it lacks, since it stopped before it had them or lost a file: it fetches them, and takes
// them from others.
func (v *View) visitRestored() {
	list := v.restored
	v.restored = nil
	tick := time.NewTicker(visitPause)
	defer tick.Stop()
	for _, in := range slices.Backward(list) { // the latest are the likeliest to lack something
		select {
		case <-v.stop:
			return
		case <-tick.C:
		}
		if i, shown := v.Shown(in); shown && v.attachments != nil {
			v.attachments.Check(i)
		}
	}
}

// keepHeaders saves the file now and then until Close, for a station that loses power.
func (v *View) keepHeaders() {
	tick := time.NewTicker(headersInterval)
	defer tick.Stop()
	for {
		v.saveHeadersOrLog()
		select {
		case <-v.stop:
			return
		case <-tick.C:
		}
	}
}

func (v *View) saveHeadersOrLog() {
	if err := v.saveHeaders(); err != nil {
		v.log.Info("closed incidents not saved, the next start takes longer", zap.Error(err))
	}
}
