package alerts

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"
)

// archivedIncident is what the fold keeps of an archived incident. A county archives tens of thousands a year; their
// events stay in the record.
//
// Events that come again must still be recognized as duplicates, for example from the pending set of a station that
// was offline for a year. The first eight bytes of an event's hash are enough for that: a signer who produces two
// events with the same prefix only suppresses one of their own.
type archivedIncident struct {
	By    Ref        // the event that archived it
	Known idPrefixes // hash prefixes of its events
}

// idPrefixes are the first eight bytes of the event hashes of an incident, sorted.
type idPrefixes []uint64

func idPrefixesOf(log []Line) idPrefixes {
	m := make(idPrefixes, 0, len(log))
	for _, l := range log {
		m = append(m, idPrefix(l.Event.ID))
	}
	slices.Sort(m)
	return m
}

func (m idPrefixes) has(id Hash) bool {
	_, known := slices.BinarySearch(m, idPrefix(id))
	return known
}

func idPrefix(id Hash) uint64 { return binary.BigEndian.Uint64(id[:8]) }

// Archived returns the event that archived an incident. The incident is in the record but no longer in the fold.
func (s *State) Archived(in IncidentID) (by Ref, ok bool) {
	if a := s.archivedOf(in); a != nil {
		return a.By, true
	}
	return Ref{}, false
}

// isArchived reports whether an incident is archived, also one that stays in the fold because it came from another cell.
func (s *State) isArchived(in IncidentID) bool {
	i, known := s.Incident(in)
	return s.archivedOf(in) != nil || known && i.Status == StatusArchived
}

func (s *State) archivedOf(in IncidentID) *archivedIncident {
	if a := s.archived[in]; a != nil || s.parent == nil {
		return a
	}
	return s.parent.archivedOf(in)
}

// leavesFold reports whether the fold drops the incident. One that migrated between cells stays, because it holds the
// migration's progress.
func (i *Incident) leavesFold() bool {
	return i.Status == StatusArchived && i.Migrated == nil && len(i.MigratedFrom) == 0 && i.MigrationAcked == 0
}

// archive removes an incident from the fold. Its last event must be the one that archived it.
func (s *State) archive(i *Incident) {
	s.archived[i.ID] = &archivedIncident{By: i.Latest[FieldArchive], Known: idPrefixesOf(i.Log)}
	if at, found := slices.BinarySearchFunc(s.order, i.Log[0].Index, s.compareFirst); found { // a fork may not have it
		s.order = slices.Delete(s.order, at, at+1)
	}
	delete(s.incidents, i.ID)
	if s.parent == nil {
		delete(s.merged, i.ID)
	} else {
		s.merged[i.ID] = nil
	}
}

// compareFirst compares the index of the first entry of an incident in s.order with another index.
func (s *State) compareFirst(in IncidentID, index uint64) int {
	if r := s.compacted[in]; r != nil {
		return cmp.Compare(r.entries[0].index, index)
	}
	return cmp.Compare(s.incidents[in].Log[0].Index, index)
}

// judgeArchived refuses every event for an archived incident, even facts. New information needs a new incident.
func judgeArchived(e Event, by Ref) Verdict {
	if e.Kind == KindRaised || e.Kind == KindMigrated {
		return Verdict{Code: Same, Lost: &by}
	}
	return Verdict{Code: Ended, Lost: &by}
}

// hashArchived feeds the archived incidents to State.Hash.
func (s *State) hashArchived(encode func(any) error) error {
	for _, id := range slices.Sorted(maps.Keys(s.archived)) {
		if err := encode(struct {
			ID IncidentID
			*archivedIncident
		}{id, s.archived[id]}); err != nil {
			return err
		}
	}
	return nil
}
