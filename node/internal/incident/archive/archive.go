// Package archive answers questions about past incidents, from the history index that posts and centres keep. It keeps that
// index in step with the records, and never makes an event.
//
// The rule not to break: the index is a copy that can be rebuilt. Nothing that an alarm needs may wait for it.
package archive

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"path/filepath"
	"sync"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/history"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/incident/view"
)

const (
	// File is the search and report index in a station's directory. It can be deleted: it is rebuilt from the record.
	File = "history.db"
	// currentWait limits how long a query waits for the latest entries to be indexed.
	currentWait = 2 * time.Second
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Cells() []alerts.CellID
	Read(alerts.CellID, func(*alerts.State)) bool
	Entries(cell alerts.CellID, from uint64, most int) ([]alerts.Entry, error)
	HomeCell() alerts.CellID
	EntriesNaming(ctx context.Context, cell alerts.CellID, id string, f func(alerts.Entry)) error
	TimeWasConfirmed() bool
	Disk() (disk.Space, error)
}

// Config is what an Archive is made of.
type Config struct {
	Indexed bool   // this station keeps an index
	Dir     string // the station's directory
	Peer    Peer
	County  *county.County
	People  *people.Registry
	View    *view.View
	Log     *zap.Logger
}

// Archive is a station's knowledge of past incidents. Find, Report, Steps, Reads and WorkedOn need an index; the other methods also
// work without one.
type Archive struct {
	peer   Peer
	county *county.County
	people *people.Registry
	view   *view.View
	index  *history.Projection // nil: this station keeps none
	texts  func(alerts.IncidentID, alerts.Hash) *alerts.Attachment

	scanning sync.Mutex // one pass over the whole record at a time leaves processors for alarms

	mu        sync.Mutex
	tables    history.Tables
	territory *alerts.Territory // that tables are made of
	file      *config.County
}

// New returns an archive that notes changes of the records, and indexes them from Start on.
func New(cfg Config) *Archive {
	a := &Archive{peer: cfg.Peer, county: cfg.County, people: cfg.People, view: cfg.View}
	if cfg.Indexed {
		a.index = history.New(filepath.Join(cfg.Dir, File), source{cfg.Peer}, a.tablesInForce, cfg.Log.Named("history"))
		a.county.OnChange(a.index.TablesChanged)
	}
	return a
}

// Start keeps the index current until Close. texts finds what people wrote.
func (a *Archive) Start(texts func(alerts.IncidentID, alerts.Hash) *alerts.Attachment) {
	a.mu.Lock()
	a.texts, a.tables.Texts = texts, texts // the sweep of texts may have had the tables made already
	a.mu.Unlock()
	if a.Indexed() {
		go a.index.Run()
	}
}

// Close ends what Start began.
func (a *Archive) Close() error {
	if !a.Indexed() {
		return nil
	}
	return a.index.Close()
}

// Indexed reports whether this station keeps an index.
func (a *Archive) Indexed() bool { return a.index != nil }

// Recorded notes a new entry. Like Opened and Reset it never blocks.
func (a *Archive) Recorded(cell alerts.CellID, c alerts.Change) {
	if a.Indexed() {
		a.index.Recorded(cell, c)
	}
}

// Opened notes that this station began or ceased to follow a record.
func (a *Archive) Opened(cell alerts.CellID) {
	if a.Indexed() {
		a.index.Opened(cell)
	}
}

// Reset notes that a newer epoch dropped entries of a record.
func (a *Archive) Reset(cell alerts.CellID) {
	if a.Indexed() {
		a.index.Reset(cell)
	}
}

// TextsChanged has the index take an incident's texts anew.
func (a *Archive) TextsChanged(cell alerts.CellID, in alerts.IncidentID) {
	if !a.Indexed() {
		return
	}
	a.peer.Read(cell, func(s *alerts.State) {
		if i, recorded := s.Incident(in); recorded {
			a.index.TextsArrived(cell, i)
		}
	})
}

// Forget has the index drop an incident's texts.
func (a *Archive) Forget(in alerts.IncidentID) {
	if a.Indexed() {
		a.index.Forget(in)
	}
}

// source implements history.Source.
type source struct{ Peer }

// Room reports whether the disk has room for the index.
func (s source) Room() bool {
	space, _ := s.Disk()
	return space.Level == disk.Roomy || space.Level == disk.Low
}

// tablesInForce returns the tables for the stations, rules and territory in force, which it makes once.
func (a *Archive) tablesInForce() history.Tables {
	a.mu.Lock()
	defer a.mu.Unlock()
	file, rules, territory := a.county.File(), a.county.Rules(), a.county.Territory()
	if file != a.file || rules != a.tables.Rules || territory != a.territory {
		a.tables, a.file, a.territory = Tables(file, rules, territory), file, territory
		a.tables.Texts = a.texts
	}
	return a.tables
}

// Tables returns the tables for the index and its audit. Their version changes with their content.
func Tables(c *config.County, r *alerts.Rules, territory *alerts.Territory) history.Tables {
	territory = territory.WithStations(c.Listed()) // an auditor knows no box that is not listed
	encoded, err := json.Marshal([]any{r, c.Stations, territory})
	if err != nil { // cannot happen: plain data always encodes
		panic("node: the county's tables do not encode: " + err.Error())
	}
	t := history.Tables{Version: fmt.Sprintf("%x", sha256.Sum256(encoded)), Rules: r}
	t.Namesakes = namesakes(territory)
	t.Locality = func(i *alerts.Incident) alerts.Locality { return c.Locality(territory, i) }
	for _, s := range c.Stations {
		t.Stations = append(t.Stations, alerts.Placed{Station: s.ID, Township: s.Township})
	}
	return t
}

// namesakes returns the names that villages of several townships share.
func namesakes(t *alerts.Territory) (names []string) {
	townships := map[string]string{}
	for _, v := range t.Villages() {
		if other, seen := townships[v.Name]; seen && other != t.TownshipOf(v) {
			names = append(names, v.Name)
		}
		townships[v.Name] = t.TownshipOf(v)
	}
	return names
}
