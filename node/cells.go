package node

import (
	"context"
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/node/api"
)

// foundersOfCell is how many of a new cell's stations must be reachable, if it has as many, so that its founders are
// not chosen from the few that happen to be up.
const foundersOfCell = 3

// CellViews implements web.Station.
func (n *Node) CellViews() []api.CellView {
	d, home := n.peer.Directory(), n.peer.HomeCell()
	var out []api.CellView
	add := func(e alerts.CellEntry) {
		v := api.CellView{
			Cell: e.ID, Home: e.ID == home, Epoch: e.Epoch, Townships: notNil(e.Townships), Stations: []alerts.StationID{},
			Voters: e.Voters, Into: e.Into, Followed: slices.Contains(n.peer.Cells(), e.ID),
		}
		for _, m := range n.peer.Members() {
			if n.peer.CellOf(m.Station) == e.ID {
				v.Stations = append(v.Stations, m.Station)
			}
		}
		slices.Sort(v.Stations)
		out = append(out, v)
	}
	first, _ := d.Cell(home)
	first.ID = home
	add(first)
	if d != nil {
		for _, e := range d.Cells {
			if e.ID != home {
				add(e)
			}
		}
	}
	return out
}

func notNil[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}

// Govern implements web.Station.
func (n *Node) Govern(ctx context.Context, by alerts.Subject, clientID string, b alerts.Body) (api.Submitted, error) {
	if change, ok := b.(*alerts.CellChanged); ok {
		whole, err := n.completeCellChange(*change)
		if err != nil {
			return api.Submitted{}, err
		}
		b = whole
	}
	n.eventMu.Lock()
	made, err := n.governLocked(by, clientID, b)
	n.eventMu.Unlock()
	if err != nil {
		return api.Submitted{}, err
	}
	return n.await(ctx, made)
}

// governLocked makes a decision about the county unless the rules refuse it on the directory as known here. The
// caller holds eventMu.
func (n *Node) governLocked(by alerts.Subject, clientID string, b alerts.Body, after ...alerts.Hash) (madeEvent, error) {
	e := alerts.Event{
		Cell: n.recordOf(b), Incident: alerts.DirectoryID, Prev: after, Actor: by.Person, Client: clientID, Kind: b.Kind(), Body: b,
		At: time.Now().UTC(), Station: n.identity.Station,
	}
	if err := e.Check(); err != nil {
		return madeEvent{}, err
	}
	var v alerts.Verdict
	actorContext := n.actorContext(e)
	follows := n.read(e.Cell, func(s *alerts.State) {
		e.Saw = s.Directory().LastDecision(alerts.FieldIn(b))
		v = n.Rules().Judge(s, e, actorContext, e.At)
	})
	if !follows {
		v.Code = alerts.WrongCell // only followers of that record can judge
	}
	if !v.Accepted() && v.Code != alerts.Parked { // parked: it depends on an event that was made just now
		return madeEvent{}, n.refusal(alerts.Entry{Event: e, Verdict: v})
	}
	return n.makeLocked(e)
}

// completeCellChange adds the stations of the named townships and, for a new cell, its founders. If enough stations
// exist but too few are alive, it returns *web.TooFewError.
func (n *Node) completeCellChange(b alerts.CellChanged) (*alerts.CellChanged, error) {
	var all []alerts.StationID
	for _, s := range n.countyFile.Stations { // includes stations that are down or were never met
		if slices.Contains(b.Townships, s.Township) {
			all = append(all, s.ID)
		}
	}
	for _, m := range n.peer.Members() {
		if _, listed := n.countyFile.Station(m.Station); !listed && slices.Contains(b.Townships, m.Township) {
			all = append(all, m.Station)
		}
	}
	all = append(all, b.Stations...)
	slices.Sort(all)
	b.Stations = slices.Compact(all)
	_, known := n.peer.Directory().Cell(b.Cell)
	if known || b.Cell == n.peer.HomeCell() || len(b.Founders) > 0 || b.Into != "" {
		return &b, nil
	}
	alive := slices.DeleteFunc(slices.Clone(b.Stations), func(s alerts.StationID) bool { return !n.alive(s) })
	if still := slices.DeleteFunc(slices.Clone(b.Stations), n.peer.IsRevoked); len(alive) < foundersOfCell && len(still) >= foundersOfCell {
		return nil, &api.TooFewStationsError{Alive: alive, Wanted: foundersOfCell}
	}
	if b.Founders = n.peer.ChooseFounders(alive); len(b.Founders) == 0 && len(alive) > 0 {
		return nil, fmt.Errorf("%w: every reachable station of the new cell has voter: never; change that at one of them, or name a founder", alerts.ErrEvent)
	}
	return &b, nil
}

func (n *Node) alive(s alerts.StationID) bool {
	return slices.ContainsFunc(n.peer.Members(), func(m gossip.Member) bool { return m.Station == s && m.Alive })
}
