//go:build linux

package main

import (
	"context"
	"fmt"
	"slices"
	"time"

	"hivemesh/node/api"
	"hivemesh/node/sim/history"
)

// The hash of a state reads the whole record, so its time grows with the run: after an hour each station needs 3 to 8 s of a
// core, and all share this machine. That says nothing about how fast the county recovers. Stations therefore have to agree on
// their heads first, within healBy, and the hashes have a time of their own.

const (
	// hashPerEntry is the processor time allowed for one entry at one station; 30 to 90 µs are usual.
	hashPerEntry = 200 * time.Microsecond
	// slowTries is how often stations that differ are asked a question that may take longer than healBy. A wave that falls due
	// at that moment makes them differ.
	slowTries = 3
)

// hashWait returns how long stations may take to hash their records, if they share one core.
func hashWait(stations int, entries uint64) time.Duration {
	return healBy + time.Duration(stations)*time.Duration(entries)*hashPerEntry
}

// addHashes adds the hashes of their states to stations that were at the same entry. It asks again if the record has moved
// between their answers, but never because hashes of the same entry differ.
func (w *chaosRun) addHashes(ctx context.Context, at []history.StationState) error {
	for begin, try := time.Now(), 1; ; try++ {
		asked, wait := time.Now(), hashWait(len(at), at[0].Index)
		err := w.each(func(k int, s *station) error { return s.hash(ctx, wait, &at[k]) })
		w.mu.Lock()
		w.hashes = append(w.hashes, time.Since(asked))
		w.mu.Unlock()
		moved := slices.ContainsFunc(at, func(s history.StationState) bool { return s.Index != at[0].Index })
		if err == nil && !moved || time.Since(begin) > healBy && (err != nil || try >= slowTries) || !pause(ctx, time.Second) {
			return err
		}
	}
}

// hash reads the hash of a station's state, and the entry that it belongs to.
func (s *station) hash(ctx context.Context, wait time.Duration, st *history.StationState) error {
	var m api.MeshInfo
	if err := s.endpoint.WithTimeout(wait).Get(ctx, "/v1/mesh?fold=true", &m); err != nil {
		return fmt.Errorf("hash %d entries at %s within %v: %w", st.Index, s.id, wait.Round(time.Second), err)
	}
	c := m.Cells[0]
	if c.Fold == "" {
		return fmt.Errorf("%s answers without a hash", s.id)
	}
	st.Epoch, st.Index, st.Chain, st.Fold = c.Epoch, c.Index, c.Chain, c.Fold
	return nil
}
