package gossip

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
)

// peersForm is the file of known peers, so that a station that starts during a partition knows whom to look for. A lost
// or damaged file only means that it has to start from its seeds.
type peersForm struct {
	Version int        `cbor:"0,keyasint"`
	Peers   []peerForm `cbor:"1,keyasint"`
}

type peerForm struct {
	Station alerts.StationID `cbor:"1,keyasint"`
	Hints   []byte           `cbor:"3,keyasint"`
}

const peersVersion = 1

// KnownPeers returns the mesh addresses in a file of known peers, without those of revoked stations; none if there is
// no file.
func KnownPeers(path string, gone func(alerts.StationID) bool) (addrs []string, err error) {
	members, err := KnownMembers(path, gone)
	for _, x := range members {
		addrs = append(addrs, x.Mesh)
	}
	return addrs, err
}

// KnownMembers is KnownPeers with all that the file says of each station.
func KnownMembers(path string, gone func(alerts.StationID) bool) ([]Member, error) {
	m := newMembers("", gone)
	if err := m.load(path); err != nil {
		return nil, err
	}
	return m.list(), nil
}

// load adds the peers in the file to m, as not alive.
func (m *members) load(path string) error {
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) || path == "" {
		return nil
	}
	if err != nil {
		return err
	}
	var f peersForm
	if err := wire.Tolerant.Unmarshal(b, &f); err != nil {
		return fmt.Errorf("%s: %w: %w", path, wire.ErrMalformed, err)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, p := range f.Peers {
		hints, err := decodeHints(p.Hints)
		if err != nil || p.Station == m.self || m.revoked(p.Station) {
			continue
		}
		hints.WantsPositions, hints.Trust, hints.KeyGen = false, 0, 0
		m.all[p.Station], m.sorted = Member{Station: p.Station, Hints: hints}, nil
	}
	return nil
}

// saveMovesEvery is how long the new address of a relayed station may wait to be saved. Such a station is found through
// its relays, and among 400 mobile lines one has a new address all the time: each save would wear the SD card of every
// box by some 70 KB.
const saveMovesEvery = 15 * time.Minute

// save writes the file if its contents would change; for new addresses of relayed stations alone, only if the last save
// was at least pause ago.
func (m *members) save(path string, pause time.Duration) error {
	m.mu.Lock()
	if due := m.dirty || m.moved && time.Since(m.savedAt) >= pause; !due || path == "" {
		m.mu.Unlock()
		return nil
	}
	m.dirty, m.moved, m.savedAt = false, false, time.Now()
	f := peersForm{Version: peersVersion}
	for id, x := range m.all {
		if hints, err := x.Hints.encode(); err == nil && id != m.self {
			f.Peers = append(f.Peers, peerForm{id, hints})
		}
	}
	m.mu.Unlock()
	b, err := wire.Canonical.Marshal(f)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return disk.WriteFile(path, b, 0o600)
}
