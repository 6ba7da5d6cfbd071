package record

import (
	"os"
	"path/filepath"
	"slices"
	"sync"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
)

const (
	trustedVotersFile    = "electors"
	trustedVotersVersion = 1
)

// trustedVoters are the stations whose signed heads are trusted. An epoch starts with its initial voters, and each
// trusted head names the current ones under its signature. Voters change one at a time, so there is always a known
// signer from one head to the next. The list is kept on disk for a station that was off while voters were replaced.
type trustedVoters struct {
	path string

	mu      sync.Mutex
	epochID alerts.Hash // epoch in which they vote
	voters  []alerts.StationID
}

type trustedVotersRecord struct {
	Version uint64             `cbor:"1,keyasint"`
	EpochID alerts.Hash        `cbor:"2,keyasint"`
	Voters  []alerts.StationID `cbor:"3,keyasint"`
}

// openTrustedVoters reads the list in dir. If the file is missing or damaged, the epoch's initial voters are trusted.
func openTrustedVoters(dir string) *trustedVoters {
	e := &trustedVoters{path: filepath.Join(dir, trustedVotersFile)}
	b, err := os.ReadFile(e.path)
	var f trustedVotersRecord
	if err == nil && wire.Strict.Unmarshal(b, &f) == nil && f.Version == trustedVotersVersion {
		e.epochID, e.voters = f.EpochID, f.Voters
	}
	return e
}

// inEpoch returns the trusted voters of an epoch; first are its initial voters.
func (e *trustedVoters) inEpoch(epochID alerts.Hash, first []alerts.StationID) []alerts.StationID {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.epochID != epochID || len(e.voters) == 0 {
		return first
	}
	return e.voters
}

// update replaces the list by the voters that a trusted head names. Only one goroutine calls it.
func (e *trustedVoters) update(epochID alerts.Hash, voters []alerts.StationID) {
	e.mu.Lock()
	same := e.epochID == epochID && slices.Equal(e.voters, voters)
	if len(voters) == 0 || len(voters) > maxEpochVoters || same {
		e.mu.Unlock()
		return
	}
	e.epochID, e.voters = epochID, slices.Clone(voters)
	e.mu.Unlock() // readers must not wait for a disk that hangs
	b, err := wire.Canonical.Marshal(trustedVotersRecord{trustedVotersVersion, epochID, voters})
	if err == nil {
		_ = disk.WriteFile(e.path, b, 0o600) // if this fails, a later head repeats it
	}
}

// trustsVoter reports whether heads signed by s are trusted: it is a voter as far as this station knows, or a post or
// an office of the cell. The latter helps a station that was off while all voters changed.
func (c *Cell) trustsVoter(s alerts.StationID) bool {
	if slices.Contains(c.trustedVoters.inEpoch(c.fold.Epoch().id, c.founders()), s) || slices.Contains(c.raftVoters(), s) {
		return true
	}
	kind, _ := c.cfg.Keyring.Kind(s)
	return kind.Trusted() && c.mayVote(s)
}
