package county

import (
	"maps"
	"sync"

	"hivemesh/alerts"
)

// desks caches the directories of the followed records, which have the desks of their posts. The hub reads them every second
// and must not wait for a record that is being applied.
type desks struct {
	mu    sync.Mutex
	known map[alerts.CellID]*alerts.Directory
}

// NoteDirectory takes a cell's directory after an entry changed it.
func (c *County) NoteDirectory(cell alerts.CellID, d *alerts.Directory) {
	c.desks.mu.Lock()
	defer c.desks.mu.Unlock()
	if c.desks.known == nil {
		c.desks.known = map[alerts.CellID]*alerts.Directory{}
	}
	c.desks.known[cell] = d
}

// ReadDirectory takes the directory of a record that was opened or reset.
func (c *County) ReadDirectory(cell alerts.CellID) {
	c.peer.Read(cell, func(s *alerts.State) { c.NoteDirectory(cell, s.Directory()) })
}

// Directories returns the directories of the followed records; a record may have none.
func (c *County) Directories() map[alerts.CellID]*alerts.Directory {
	c.desks.mu.Lock()
	defer c.desks.mu.Unlock()
	return maps.Clone(c.desks.known)
}

// RecordedDesks returns the desks by post, with references in the place of their words. If a post moved to another cell,
// that cell's record decides.
func (c *County) RecordedDesks() map[alerts.StationID]alerts.Desk {
	out := map[alerts.StationID]alerts.Desk{}
	for cell, d := range c.Directories() {
		if d == nil {
			continue
		}
		for post, desk := range d.Desks {
			if c.peer.CellOf(post) == cell {
				out[post] = desk
			}
		}
	}
	return out
}
