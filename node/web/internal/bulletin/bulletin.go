// Package bulletin finds the notices and answered proposals that stand on a village's page, without looking at other incidents.
// It decides nothing about who may post or read.
//
// The rule to keep: the index holds no texts and is only a hint. Each item is read from the view when it is asked for, so that a
// withdrawal, a seal or an erasure counts at once.
package bulletin

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Station is what an Index needs of its station.
type Station interface {
	Rules() *alerts.Rules
	Territory() *alerts.Territory
	Incident(alerts.IncidentID) (*alerts.Incident, bool)
	HeadersBefore(in alerts.IncidentID, open bool, most int) []alerts.IncidentHeader
}

// headersPerRead is how many headers are read under the view's lock at a time.
const headersPerRead = 1000

// Village names whose bulletin is meant.
type Village struct {
	// Is reports whether a station is the village's own, or one that it has replaced. It must not block.
	Is func(alerts.StationID) bool
	// At is the place of its station. A proposal that a post took without a village's code belongs to the village of its place.
	At alerts.Place
}

// Item is a posting with its incident.
type Item struct {
	alerts.Posting
	Incident *alerts.Incident
}

// key is where an item is listed: under a station, or else under a village of the territory.
type key struct {
	home alerts.StationID
	area string
}

type entry struct {
	id       alerts.IncidentID
	notice   bool
	at, ends time.Time
}

// Index knows which incidents may stand on which bulletin. It is safe for concurrent use.
type Index struct {
	station Station
	loaded  sync.Once

	mu      sync.Mutex
	entries map[key]map[alerts.IncidentID]entry
}

// New returns an empty index. Pass it every change of the view with Note.
func New(station Station) *Index {
	return &Index{station: station, entries: map[key]map[alerts.IncidentID]entry{}}
}

// Note takes a change of the view. It does not block.
func (x *Index) Note(c api.Change) {
	if i := c.Incident; i != nil && (i.IsNotice() || i.IsProposal()) {
		x.note(i, true)
	}
}

// note lists i if it stands. Only the latest state of i may remove it.
func (x *Index) note(i *alerts.Incident, latest bool) {
	p, stands := x.station.Rules().PostingOf(i)
	keys := x.keysOf(i)
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, k := range keys {
		_, listed := x.entries[k][i.ID]
		switch {
		case stands && (latest || !listed):
			if x.entries[k] == nil {
				x.entries[k] = map[alerts.IncidentID]entry{}
			}
			x.entries[k][i.ID] = entry{i.ID, i.IsNotice(), p.At, p.Ends}
		case latest:
			delete(x.entries[k], i.ID)
		}
	}
}

func (x *Index) keysOf(i *alerts.Incident) []key {
	keys := []key{{home: i.Home()}}
	if i.IsProposal() && i.Home() == i.Station && len(i.Log) > 0 && i.Log[0].By.Kind.Trusted() {
		if area := x.station.Territory().VillageOf(i.Raised.Place); area != "" {
			keys = append(keys, key{area: area})
		}
	}
	return keys
}

// load lists what was there before the first change. It waits for the first reader, so that it delays no start.
func (x *Index) load() {
	for before := alerts.IncidentID(""); ; {
		page := x.station.HeadersBefore(before, false, headersPerRead)
		for _, h := range page {
			if h.Category != alerts.NoticeCategory && h.Category != alerts.ProposalCategory {
				continue
			}
			if i, ok := x.station.Incident(h.ID); ok {
				x.note(i, false)
			}
		}
		if len(page) < headersPerRead {
			return
		}
		before = page[len(page)-1].ID
	}
}

// Standing returns what stands on a village's bulletin at now, the latest first: at most alerts.MaxNotices notices and
// alerts.MaxAnswers answers. What this station lacks the texts of is left out.
func (x *Index) Standing(v Village, now time.Time) (notices, answers []Item) {
	x.loaded.Do(x.load)
	rules := x.station.Rules()
	for _, e := range x.candidates(v, now) {
		list, most := &answers, alerts.MaxAnswers
		if e.notice {
			list, most = &notices, alerts.MaxNotices
		}
		if len(*list) == most {
			continue
		}
		if i, ok := x.station.Incident(e.id); ok {
			if p, stands := rules.PostingOf(i); stands && p.Legible() && now.Before(p.Ends) {
				*list = append(*list, Item{p, i})
			}
		}
	}
	return notices, answers
}

// candidates returns the entries of a village that have not ended, the latest first. Ended ones stay listed until their
// incident is archived: a clock that was wrong for a moment must not empty the bulletin.
func (x *Index) candidates(v Village, now time.Time) (out []entry) {
	of := x.belongsTo(v)
	keys := slices.DeleteFunc(x.keys(), func(k key) bool { return !of(k) })
	x.mu.Lock()
	for _, k := range keys {
		for _, e := range x.entries[k] {
			if now.Before(e.ends) {
				out = append(out, e)
			}
		}
	}
	x.mu.Unlock()
	slices.SortFunc(out, func(a, b entry) int { return cmp.Or(b.at.Compare(a.at), cmp.Compare(a.id, b.id)) })
	return slices.CompactFunc(out, func(a, b entry) bool { return a.id == b.id })
}

// Lists reports whether i belongs on a village's bulletin, if it stands.
func (x *Index) Lists(v Village, i *alerts.Incident) bool {
	return slices.ContainsFunc(x.keysOf(i), x.belongsTo(v))
}

func (x *Index) belongsTo(v Village) func(key) bool {
	area := x.station.Territory().VillageOf(v.At)
	return func(k key) bool { return k.area != "" && k.area == area || k.area == "" && v.Is(k.home) }
}

func (x *Index) keys() (out []key) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for k := range x.entries {
		out = append(out, k)
	}
	return out
}
