package node

import (
	"maps"
	"sync"

	"hivemesh/alerts"
)

// desks caches the desks of all posts from the followed records. The hub reads it every second and must not wait for
// a record that is being applied.
type desks struct {
	mu    sync.Mutex
	known map[alerts.CellID]*alerts.Directory
}

func (d *desks) note(cell alerts.CellID, directory *alerts.Directory) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.known == nil {
		d.known = map[alerts.CellID]*alerts.Directory{}
	}
	d.known[cell] = directory
}

func (d *desks) all() map[alerts.CellID]*alerts.Directory {
	d.mu.Lock()
	defer d.mu.Unlock()
	return maps.Clone(d.known)
}

// readDesks updates the cache from a record that was opened or reset.
func (n *Node) readDesks(cell alerts.CellID) {
	n.read(cell, func(s *alerts.State) { n.desks.note(cell, s.Directory()) })
	n.shiftTextsNamed()
}

// Desks implements web.Station. If a post moved to another cell, that cell's record decides.
func (n *Node) Desks() map[alerts.StationID]alerts.Desk {
	out := map[alerts.StationID]alerts.Desk{}
	for cell, d := range n.desks.all() {
		if d == nil {
			continue
		}
		for post, desk := range d.Desks {
			if n.peer.CellOf(post) == cell {
				desk.Words = n.attachments.shiftWords(desk.Words)
				out[post] = desk
			}
		}
	}
	return out
}

// recordOf returns the cell that records a decision about the county: the post's cell for desk handovers, the home
// cell for everything else.
func (n *Node) recordOf(b alerts.Body) alerts.CellID {
	switch b := b.(type) {
	case *alerts.DeskAsked:
		return n.peer.CellOf(b.Post)
	case *alerts.DeskTaken:
		return n.peer.CellOf(b.Post)
	}
	return n.peer.HomeCell()
}
