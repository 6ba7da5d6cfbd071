package publicurl

import (
	"context"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
)

// Peer is what a Finder needs of the cluster.
type Peer interface {
	Members() []gossip.Member
	CellOf(alerts.StationID) alerts.CellID
	Follows(alerts.StationID, alerts.CellID) bool
	AskInviter(ctx context.Context, s alerts.StationID, request []byte) ([]byte, error)
}

// Finder is web.Phones: it chooses among the stations that gossip knows.
type Finder struct {
	Peer
	Keyring *trust.Keyring
	Entry   func(alerts.StationID) alerts.ListedStation // in the county's list, which also has villages without a box
}

// StationsFor is Choose for a station, and says whether they are on the internet. Gossip's hints are kept on disk, so that it also
// knows posts that have been down since this station started.
func (f Finder) StationsFor(id alerts.StationID) (ids []alerts.StationID, public bool) {
	return f.stationsFor(id, false)
}

func (f Finder) stationsFor(id alerts.StationID, postsOnly bool) (ids []alerts.StationID, public bool) {
	cell := f.CellOf(id)
	listed := f.Entry(id)
	home, posts := Station{ID: id, Township: listed.Township, Place: listed.Place}, []Station(nil)
	for _, m := range f.Members() {
		kind, _ := f.Keyring.Kind(m.Station)
		if m.Station == id && !postsOnly {
			home = f.station(m, kind, cell)
		}
		if kind.Trusted() {
			posts = append(posts, f.station(m, kind, cell))
		}
	}
	for _, s := range Choose(home, posts) {
		ids, public = append(ids, s.ID), s.Trusted && s.Public()
	}
	return ids, public
}

// PagesOf returns the address of the first of StationsFor, whether it is up or not: a phone's key is stored under the address at
// which it enrolled, and its page changes station by itself. Without any it is the home station's own, or "". postsOnly leaves a box out.
func (f Finder) PagesOf(home alerts.StationID, postsOnly bool) string {
	ids, _ := f.stationsFor(home, postsOnly)
	ids = append(ids, home)
	for _, m := range f.Members() {
		if m.Station == ids[0] {
			return m.HTTP
		}
	}
	return ""
}

func (f Finder) station(m gossip.Member, kind alerts.StationKind, cell alerts.CellID) Station {
	return Station{
		ID: m.Station, URL: m.HTTP, Mesh: m.Mesh, Township: m.Township, Place: m.Point,
		Trusted: kind.Trusted(), Relayed: m.Relayed(), Follows: f.Follows(m.Station, cell),
	}
}
