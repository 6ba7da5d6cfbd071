package node

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/api"
	"hivemesh/node/history"
	"hivemesh/node/web"
)

const (
	// historyFile is the search and report index. It can be deleted: it is rebuilt from the record.
	historyFile = "history.db"
	// historyWait limits how long a query waits for the latest entries to be indexed.
	historyWait = 2 * time.Second
)

// webHistory returns the history for the API, or nil if this station keeps none.
func (n *Node) webHistory() web.History {
	if n.history == nil {
		return nil
	}
	return webHistory{n.history, n}
}

// webHistory adapts history.Projection to web.History.
type webHistory struct {
	*history.Projection
	n *Node
}

// Find implements web.History.
func (p webHistory) Find(ctx context.Context, s alerts.Search) ([]alerts.FoundIncident, bool, error) {
	p.waitCurrent(ctx)
	list, more, err := p.Projection.Find(ctx, s)
	return list, more, historyError(err)
}

// Report implements web.History.
func (p webHistory) Report(ctx context.Context, s alerts.Span) (alerts.Report, error) {
	p.waitCurrent(ctx)
	r, err := p.Projection.Report(ctx, s)
	return r, historyError(err)
}

// Steps implements web.History.
func (p webHistory) Steps(ctx context.Context, in alerts.IncidentID, sealed bool) (alerts.FoundIncident, []alerts.EventSummary, bool, error) {
	p.waitCurrent(ctx)
	f, list, ok, err := p.Projection.Steps(ctx, in, sealed)
	return f, list, ok, historyError(err)
}

// waitCurrent waits for the latest entries. After the timeout the answer lacks them and says up to which entry it
// goes.
func (p webHistory) waitCurrent(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, historyWait)
	defer cancel()
	_ = p.Wait(ctx)
}

func historyError(err error) error {
	if errors.Is(err, history.ErrNotBuilt) {
		return fmt.Errorf("%w: %w", api.ErrNoHistory, err)
	}
	return err
}

// recordSource gives history access to the station's records.
type recordSource struct{ n *Node }

func (n *Node) historySource() history.Source { return recordSource{n} }

func (r recordSource) Cells() []alerts.CellID { return r.n.peer.Cells() }

func (r recordSource) Read(cell alerts.CellID, f func(*alerts.State)) bool { return r.n.read(cell, f) }

func (r recordSource) Entries(cell alerts.CellID, from uint64, most int) ([]alerts.Entry, error) {
	return r.n.peer.Entries(cell, from, most)
}

// Room reports whether the disk has room for the index.
func (r recordSource) Room() bool {
	space, _ := r.n.peer.Disk()
	return space.Level == disk.Roomy || space.Level == disk.Low
}

// historyTables returns a function that caches the tables for the rules and territory in force.
func (n *Node) historyTables() func() history.Tables {
	var (
		mu            sync.Mutex
		madeRules     *alerts.Rules
		madeTerritory *alerts.Territory
		t             history.Tables
	)
	return func() history.Tables {
		mu.Lock()
		defer mu.Unlock()
		if rules, territory := n.Rules(), n.Territory(); rules != madeRules || territory != madeTerritory {
			madeRules, madeTerritory, t = rules, territory, HistoryTables(n.countyFile, rules, territory)
			t.Texts = n.attachments.read
		}
		return t
	}
}

// HistoryTables returns the tables for the index and its audit. Their version changes with their content.
func HistoryTables(c *CountyFile, r *alerts.Rules, territory *alerts.Territory) history.Tables {
	encoded, err := json.Marshal([]any{r, c.Stations, territory})
	if err != nil { // cannot happen: plain data always encodes
		panic("node: the county's tables do not encode: " + err.Error())
	}
	t := history.Tables{Version: fmt.Sprintf("%x", sha256.Sum256(encoded)), Rules: r, Locality: func(i *alerts.Incident) alerts.Locality { return c.locality(territory, i) }}
	for _, s := range c.Stations {
		t.Stations = append(t.Stations, alerts.Placed{Station: s.ID, Township: s.Township})
	}
	return t
}

// locality returns the village and township an incident counts for: by the area of its place, or by the raising
// station if the place is in no area. If villages are grids, the grid's name is the village.
func (c *CountyFile) locality(territory *alerts.Territory, i *alerts.Incident) (l alerts.Locality) {
	for k, a := range territory.Enclosing(territory.AreaOf(i.Raised.Place)) {
		if k == 0 {
			l.Area = a.ID
		}
		switch a.Kind {
		case alerts.AreaGrid:
			l.Grid, l.Village = a.ID, a.Name
		case alerts.AreaVillage:
			l.Village = a.Name
		case alerts.AreaTownship:
			l.Township = a.Name
		}
	}
	if l.Township == "" {
		s, _ := c.Place(i.Home())
		l.Township = s.Township
	}
	return l
}
