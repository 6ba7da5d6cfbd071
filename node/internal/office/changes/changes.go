// Package changes tells the history of what admins have changed in the county, and takes the latest change of the rules, the
// territory, the stations or the base map back. It stores nothing: who and when are in the record, and what is the difference
// between two versions.
//
// The rule not to break: a step back is a new change. It passes the same checks as any other, and no entry ever disappears.
package changes

import (
	"context"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/office/admin"
)

const (
	// pageSize is how many changes one answer lists.
	pageSize = 30
	// maxLines is how many lines describe one change; the rest are counted.
	maxLines = 40
	// batchGap is the longest pause within one import of a list, which makes a version of each village's register.
	batchGap = 5 * time.Second
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Directory() *alerts.Directory
	Now() time.Time
}

// Maps puts the previous base map back; see package mapstore.
type Maps interface {
	RestoreMap(ctx context.Context, by alerts.Subject, clientID string, inForce uint64) (api.Submitted, error)
}

// Config is what a History is made of.
type Config struct {
	Peer   Peer
	County *county.County
	People *people.Registry
	Office *admin.Office
	Maps   Maps
}

// History reads the changes from the county's directory.
type History struct {
	peer   Peer
	county *county.County
	people *people.Registry
	office *admin.Office
	maps   Maps

	compared sync.Map // event → []alerts.Text: comparing two territories takes a good part of a second
}

// New returns a history.
func New(cfg Config) *History {
	return &History{peer: cfg.Peer, county: cfg.County, people: cfg.People, office: cfg.Office, maps: cfg.Maps}
}

// step is an event that changed the county, with the one whose version it replaced; or one that lost to another change.
type step struct {
	*alerts.Line
	subject  api.ChangeSubject
	previous alerts.Body // nil: it made the first version
	latest   bool        // no later one has replaced it
}

// lost reports whether a person's change was refused in favour of another. After a cut link nobody waits for that answer any more.
func (s step) lost() bool { return s.Verdict.Code == alerts.Stale && s.Event.Actor != "" }

// steps returns all changes, the latest first.
func steps(d *alerts.Directory) (all []step) {
	if d == nil {
		return nil
	}
	last := map[alerts.Field]int{}
	for k := range d.Log {
		l := &d.Log[k]
		s := step{Line: l, subject: subjectOf(l.Event.Kind), latest: l.Verdict.Accepted()}
		if s.subject == "" || !l.Verdict.Accepted() && !s.lost() {
			continue
		}
		if field := alerts.FieldIn(l.Event.Body); field != "" && !s.lost() {
			if n, replaces := last[field]; replaces {
				s.previous, all[n].latest = all[n].Event.Body, false
			}
			last[field] = len(all)
		}
		all = append(all, s)
	}
	slices.Reverse(all)
	return all
}

// subjectOf returns "" for events that are a day's work rather than a change of the county, such as rosters.
func subjectOf(kind alerts.Kind) api.ChangeSubject {
	switch kind {
	case alerts.KindRegisterSet, alerts.KindAccessEnded:
		return api.ChangeOfPeople
	case alerts.KindStationsSet, alerts.KindStationExpelled:
		return api.ChangeOfStations
	case alerts.KindRulesSet:
		return api.ChangeOfRules
	case alerts.KindTerritorySet:
		return api.ChangeOfTerritory
	case alerts.KindMapSet:
		return api.ChangeOfMap
	case alerts.KindCellChanged, alerts.KindStationPlaced, alerts.KindPhraseSet, alerts.KindInputSet, alerts.KindListWordsSet, alerts.KindReleaseSet, alerts.KindRolloutOrdered,
		alerts.KindMaintenanceAsked, alerts.KindSettingsSet:
		return api.ChangeOfOther
	}
	return ""
}

// Changes returns a page of the changes before an index (0: the latest), of one subject or ("") of all.
func (h *History) Changes(subject api.ChangeSubject, before uint64) api.CountyChanges {
	return h.ChangesAmong(nil, subject, before)
}

// ChangesAmong is Changes with the people of some villages and stations only; nil: of all.
func (h *History) ChangesAmong(homes func(alerts.StationID) bool, subject api.ChangeSubject, before uint64) api.CountyChanges {
	d := h.peer.Directory()
	rest := slices.DeleteFunc(steps(d), func(s step) bool {
		return subject != "" && s.subject != subject || before != 0 && s.Index >= before || !s.lost() && h.private(s)
	})
	if homes != nil {
		rest = slices.DeleteFunc(rest, func(s step) bool { return s.subject == api.ChangeOfPeople && !h.among(homes, s) })
	}
	out, names := api.CountyChanges{Changes: []api.CountyChange{}}, h.stationNames()
	for len(rest) > 0 {
		if len(out.Changes) == pageSize {
			out.Next = rest[0].Index + 1
			break
		}
		s, n := rest[0], 1
		for n < len(rest) && h.sameBatch(rest[n-1], rest[n]) {
			n++
		}
		by, _ := h.people.Contact(h.author(s))
		out.Changes = append(out.Changes, api.CountyChange{
			Index: s.Index, At: alerts.Stamp(s.At), By: h.author(s), ByName: by.Name, Subject: s.subject,
			What: shorten(h.describe(d, rest[:n], names)), Undo: s.canUndo(), Back: s.isBack(),
		})
		rest = rest[n:]
	}
	return out
}

// sameBatch reports whether two versions of registers were made in one go, as by a list.
func (h *History) sameBatch(later, earlier step) bool {
	return later.Event.Kind == alerts.KindRegisterSet && earlier.Event.Kind == alerts.KindRegisterSet && !later.lost() && !earlier.lost() &&
		h.author(later) == h.author(earlier) && later.At.Sub(earlier.At) <= batchGap
}

func shorten(lines []alerts.Text) []alerts.Text {
	if more := len(lines) - maxLines; more > 0 {
		return append(lines[:maxLines:maxLines], alerts.Textf("……另有 %d 项", "… and %d more", more))
	}
	return lines
}
