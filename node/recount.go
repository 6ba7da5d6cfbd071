package node

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/record"
	"hivemesh/cluster/wire"
	"hivemesh/node/history"
	"hivemesh/node/internal/county/villages"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/textfile"
	"hivemesh/node/web"
)

// Counted is a report with the incidents it was computed from.
type Counted struct {
	Report    alerts.Report
	Incidents []alerts.IncidentSummary // also incidents outside the span, unordered; sealed ones without the words for their place

	// Of the history only; see history.Comparison.
	Differences []history.Difference
	Unchecked   int
}

// Audit compares the history index of the station in dir, and its report, with what the record alone gives. It
// verifies every entry of the snapshot and applies it anew, up to where the index stands; a wrong hash or signature
// is an error. The station may be running. snapshot is called after the index was read, so that it is never behind
// it.
func Audit(ctx context.Context, dir string, span alerts.Span, snapshot func() (io.ReadCloser, error)) (shown, counted Counted, names web.Names, err error) {
	r := recount{upto: map[alerts.CellID]uint64{}, attachments: map[alerts.Hash]*alerts.Attachment{}}
	c, err := history.Compare(ctx, filepath.Join(dir, archive.File), span, func(upto []alerts.Standpoint) (history.Record, error) {
		from, err := snapshot()
		if err != nil {
			return history.Record{}, err
		}
		for _, s := range upto {
			r.upto[s.Cell] = s.Index
		}
		err = cluster.ReadSnapshot(from, &r)
		if err = errors.Join(err, from.Close()); err != nil {
			return history.Record{}, err
		}
		return r.record()
	})
	if err != nil {
		return shown, counted, r.names, err
	}
	shown = Counted{Report: c.Report, Incidents: c.Shown, Differences: c.Differences, Unchecked: c.Unchecked}
	counted = Counted{Report: r.tables.Rules.Count(r.namesakesApart(c.Recorded, span), span, r.tables.Stations), Incidents: c.Recorded}
	counted.Report.AsOf = c.Report.AsOf
	boxes, err := r.boxes()
	if err != nil {
		return shown, counted, r.names, alerts.Mistakef("快照里的证书有误：%v", "the snapshot's certificates: %v", err)
	}
	shown.Report.Coverage, counted.Report.Coverage = villages.Coverage(shown.Report, span, boxes), villages.Coverage(counted.Report, span, boxes)
	return shown, counted, r.names, nil
}

// namesakesApart names the villages of incidents as history groups them.
func (r *recount) namesakesApart(list []alerts.IncidentSummary, span alerts.Span) []alerts.IncidentSummary {
	if span.Township != "" || span.Village != "" {
		return list
	}
	list = slices.Clone(list)
	for k := range list {
		if m := &list[k]; m.Township != "" && slices.Contains(r.tables.Namesakes, m.Village) {
			m.Village = m.Township + " " + m.Village
		}
	}
	return list
}

// boxes returns the stations that have a certificate which is not revoked.
func (r *recount) boxes() (out []alerts.Placed, err error) {
	keyring, err := r.head.Keyring()
	if err != nil {
		return nil, err
	}
	for _, signed := range r.head.Revocations {
		if _, err := keyring.ApplyRevocation(signed); err != nil {
			return nil, err
		}
	}
	for _, who := range keyring.Stations() {
		listed, _ := r.county.Place(who.Station)
		out = append(out, alerts.Placed{Station: who.Station, Township: listed.Township})
	}
	return out, nil
}

// record returns what was read, once all of it is verified.
func (r *recount) record() (out history.Record, err error) {
	if err := r.readTables(); err != nil {
		return out, err
	}
	for _, c := range r.cells {
		if err := c.check.Finish(); err != nil {
			return out, err
		}
		if want := r.upto[c.cell]; c.read < want {
			return out, alerts.Mistakef("片区 %s：历史已到第 %d 条，记录却只到第 %d 条",
				"cell %s: the history reaches entry %d, but the record ends at %d", c.cell, want, c.read)
		}
		delete(r.upto, c.cell)
		out.Incidents = slices.AppendSeq(out.Incidents, maps.Values(c.last))
		if d := c.state.Directory(); len(d.Erasures()) > 0 {
			r.orders = d
		}
	}
	for cell, index := range r.upto {
		if index > 0 {
			return out, alerts.Mistakef("历史里有片区 %s，用来核对的记录里却没有", "cell %s is in the history, but not in the record that it is compared with", cell)
		}
	}
	out.Tables, out.Deleted = r.tables, r.deleted
	out.Texts = r.attachment
	return out, nil
}

func (r *recount) attachment(in alerts.IncidentID, h alerts.Hash) *alerts.Attachment {
	if r.orders.IsErased(in, h) {
		return &alerts.Attachment{Erased: true}
	}
	if found := r.attachments[h]; found != nil && found.Incident == in {
		return found
	}
	return nil
}

// deleted reports whether the history may have forgotten the texts of i.
func (r *recount) deleted(i *alerts.Incident) bool {
	archived, isArchived := i.Latest[alerts.FieldArchive]
	return r.orders.HasErased(i.ID) || isArchived && r.tables.Rules.TextsExpired(i.Raised.Category, archived.At, time.Now())
}

// readTables loads the rules and territory in force by the directory, or else the station's own.
func (r *recount) readTables() error {
	var c config.County
	if err := textfile.YAML(r.head.County, &c); err != nil {
		return fmt.Errorf("%s: %w", config.CountyFile, err)
	}
	var recorded *alerts.Directory // that sets rules
	text, territory := r.head.Rules, c.Territory()
	for _, cell := range r.cells {
		var err error
		cell.check.Read(func(s *alerts.State) {
			if p, set := s.Directory().Config(alerts.KindRulesSet); set {
				text, err = s.Directory().ConfigText(p)
				recorded = s.Directory()
			}
			if p, set := s.Directory().Config(alerts.KindTerritorySet); set && err == nil {
				var drawn []byte
				if drawn, err = s.Directory().ConfigText(p); err == nil {
					territory, err = alerts.ParseTerritory(drawn)
				}
			}
			if err == nil {
				err = useRecordedStations(&c, s.Directory())
			}
		})
		if err != nil {
			return err
		}
	}
	rules, err := config.ParseRules(text, recorded != nil)
	if err != nil {
		return fmt.Errorf("%s: %w", config.RulesFile, err)
	}
	if own, err := config.ParseRules(r.head.Rules, true); recorded != nil && err == nil {
		rules = config.WithEarlierRules(rules, recorded, own)
	}
	r.county, r.tables = &c, archive.Tables(&c, rules, territory)
	r.names = web.Names{Rules: rules, Stations: map[alerts.StationID]string{}}
	for _, s := range c.Stations {
		r.names.Stations[s.ID] = s.Name
	}
	return nil
}

// useRecordedStations gives c the stations that a directory lists, if it lists any.
func useRecordedStations(c *config.County, d *alerts.Directory) error {
	p, set := d.Config(alerts.KindStationsSet)
	if !set {
		return nil
	}
	text, err := d.ConfigText(p)
	if err != nil {
		return err
	}
	list, err := alerts.ParseStations(text)
	if err == nil {
		*c = *c.WithStations(list.Stations)
	}
	return err
}

// recount is a cluster.SnapshotReader that applies the entries it reads.
type recount struct {
	upto   map[alerts.CellID]uint64
	head   cluster.SnapshotHead
	county *config.County
	tables history.Tables
	names  web.Names
	cells  []recountCell

	attachments map[alerts.Hash]*alerts.Attachment
	orders      *alerts.Directory // that has orders to erase; nil: none has
}

type recountCell struct {
	cell  alerts.CellID
	check *record.CopyChecker
	state *alerts.State
	read  uint64                                 // index of the last entry
	last  map[alerts.IncidentID]*alerts.Incident // last state, also of archived incidents
}

func (r *recount) Head(h cluster.SnapshotHead) error {
	r.head = h
	for _, c := range h.Cells {
		check, err := record.NewCopyChecker(c.Copy())
		if err != nil {
			return err
		}
		r.cells = append(r.cells, recountCell{cell: c.Cell, check: check, state: alerts.NewState(c.Cell), last: map[alerts.IncidentID]*alerts.Incident{}})
	}
	return nil
}

func (r *recount) Page(cell int, entries [][]byte) error {
	c := &r.cells[cell]
	if err := c.check.Page(entries); err != nil {
		return err
	}
	for _, b := range entries {
		e, err := wire.DecodeEntry(b)
		if err != nil {
			return err
		}
		if c.read = e.Index; e.Index > r.upto[c.cell] {
			continue // recorded after the index was read
		}
		if change := c.state.Apply(e); change.Incident != nil {
			c.last[change.Incident.ID] = change.Incident
		}
	}
	return nil
}

// Pending implements cluster.SnapshotReader: pending events are not in the report.
func (*recount) Pending(int, alerts.Event) error { return nil }

// Document implements cluster.SnapshotReader: the report contains no people.
func (*recount) Document([]byte) error { return nil }

// Attachment implements cluster.SnapshotReader. The record names each by its hash, so a changed one counts as absent.
func (r *recount) Attachment(doc []byte) error {
	a := &alerts.Attachment{}
	if err := wire.Tolerant.Unmarshal(doc, a); err != nil {
		return fmt.Errorf("%w: an attachment: %w", cluster.ErrSnapshot, err)
	}
	r.attachments[sha256.Sum256(doc)] = a
	return nil
}
