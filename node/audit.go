package node

import (
	"crypto/sha256"
	"fmt"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
)

// auditor records in the home cell what the county's authority decided outside the record: expulsions and changes of
// the gossip key. Both are in force without the entry; it is for audits. Only posts and centres write it, the
// record's leader first.
type auditor struct {
	n     *Node
	turns *turns
}

func newAuditor(n *Node) *auditor { return &auditor{n: n, turns: newTurns(n)} }

// step records new decisions. The scheduler calls it every tick.
func (a *auditor) step() {
	if !a.n.identity.Kind.Trusted() {
		return
	}
	defer a.turns.endRound()
	d := a.n.peer.Directory()
	for _, notice := range a.n.keyring.Revocations() {
		if revocation := notice.Signed(); notice.Reason == trust.Expelled && d.ExpulsionIndex(notice.Station, revocation) == 0 {
			a.put(sha256.Sum256(revocation), &alerts.StationExpelled{Station: notice.Station, Revocation: revocation})
		}
	}
	generation, _, _ := a.n.keys.Latest()
	if generation > recordedKeyGeneration(d) {
		a.put(sha256.Sum256(fmt.Append(nil, "gossip key ", generation)), &alerts.KeyChanged{Generation: generation})
	}
}

// recordedKeyGeneration returns the newest recorded generation of the gossip key.
func recordedKeyGeneration(d *alerts.Directory) uint64 {
	if d == nil || d.Key == nil {
		return trust.FirstKeyGeneration
	}
	return d.Key.Generation
}

// put makes the event unless one of the same kind is pending.
func (a *auditor) put(what alerts.Hash, b alerts.Body) {
	home := a.n.peer.HomeCell()
	if !a.turns.isOurs(home, what) {
		return
	}
	for _, e := range a.n.pending(home, alerts.DirectoryID) {
		if e.Kind == b.Kind() {
			return
		}
	}
	a.n.eventMu.Lock()
	defer a.n.eventMu.Unlock()
	e := alerts.Event{Cell: home, Incident: alerts.DirectoryID, Kind: b.Kind(), Body: b}
	if _, err := a.n.makeLocked(e); err != nil {
		a.n.log.Warn("decision of the county's authority not recorded yet", zap.String("kind", string(b.Kind())), zap.Error(err))
	}
}

// authorityDecisions lists expelled and replaced stations and the gossip key's generation, with their entries in the
// record.
func (n *Node) authorityDecisions() ([]api.MeshGone, api.MeshKey) {
	d := n.peer.Directory()
	gone := []api.MeshGone{}
	for _, notice := range n.keyring.Revocations() {
		listed, _ := n.countyFile.Station(notice.Station)
		gone = append(gone, api.MeshGone{
			Station: notice.Station, Name: listed.Name, Why: notice.Reason.String(), At: alerts.Stamp(time.Unix(notice.At, 0)),
			Entry: d.ExpulsionIndex(notice.Station, notice.Signed()),
		})
	}
	generation, _, _ := n.keys.Latest()
	return gone, api.MeshKey{Generation: generation, Entry: d.KeyChangeIndex(generation)}
}
