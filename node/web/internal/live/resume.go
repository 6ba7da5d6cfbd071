package live

import (
	"cmp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// resumeCursorsLocked decides where the history of each cell resumes. Cells in which the client knows more than this
// station are kept in stationBehind: until the record catches up, the client would be sent older states. Cells that are
// not followed here are kept too, in case they are later.
func (h *Hub) resumeCursorsLocked(s *socket, given map[alerts.CellID]string, say map[alerts.CellID]string) (map[alerts.CellID]api.Cursor, []item) {
	after, behind := map[alerts.CellID]api.Cursor{}, map[alerts.CellID]api.Cursor{}
	var errs []item
	followed := h.incidents.Cells()
	for cell, text := range given {
		c, _ := api.ParseCursor(text) // validated by parseHello
		here := h.incidents.Cursor(cell)
		switch {
		case !slices.Contains(followed, cell):
			behind[cell] = c
			continue
		case here.Before(c.Furthest()):
			behind[cell] = c
			errs = append(errs, newItem("error", api.ErrorFrame{Type: "error", Code: "behind",
				Message: "this station's record of " + string(cell) + " is behind your cursor; alarms are sent at once, history when it has caught up"}))
		case c.Epoch != here.Epoch:
			errs = append(errs, newItem("error", api.ErrorFrame{Type: "error", Code: "cursor_reset",
				Message: "the record of " + string(cell) + " was restarted; open incidents follow"}))
			continue
		}
		after[cell] = c
		say[cell] = text
	}
	if len(behind) > 0 { // keeps idle sockets small
		s.stationBehind, s.initialCursors = behind, after
	}
	return after, errs
}

// historyList are incidents that changed, ordered by their last recorded change.
type historyList struct {
	list  []alerts.IncidentHeader
	after map[alerts.CellID]api.Cursor // the client's
	heads map[alerts.CellID]api.Cursor
}

// history returns the incidents that changed after the cursors of their cells and, in cells without one, the open ones.
func (h *Hub) history(after map[alerts.CellID]api.Cursor) *historyList {
	now := &historyList{after: after, heads: map[alerts.CellID]api.Cursor{}}
	for _, cell := range h.incidents.Cells() {
		now.heads[cell] = h.incidents.Cursor(cell) // before the incidents are listed, so that no change is skipped
	}
	now.list = h.incidents.ChangedSince(after)
	slices.SortFunc(now.list, func(a, b alerts.IncidentHeader) int {
		x, y := api.HeaderCursor(a), api.HeaderCursor(b)
		switch never := (api.Cursor{}); { // incidents with nothing recorded come last
		case x == y:
			return cmp.Compare(a.ID, b.ID)
		case x == never:
			return 1
		case y == never || x.Before(y):
			return -1
		}
		return 1
	})
	return now
}

// isBehind reports whether this station's record of a cell, which is at a given position, is behind the client's
// cursor, and returns that. A cell that is not followed has no position.
func (s *socket) isBehind(cell alerts.CellID, at api.Cursor) (known api.Cursor, yes bool) {
	known, yes = s.stationBehind[cell]
	return known, yes && at != api.Cursor{}
}

// clientAheadLocked reports whether the client was shown more of an incident that is migrating between cells than this
// station knows: from the record of the new cell, or of the old one.
func (h *Hub) clientAheadLocked(s *socket, i *alerts.Incident) bool {
	if len(s.stationBehind) == 0 {
		return false
	}
	ahead := func(cell alerts.CellID) (api.Cursor, bool) {
		here := h.incidents.Cursor(cell)
		known, late := s.isBehind(cell, here)
		return known.Furthest(), late && here.Before(known.Furthest())
	}
	if _, yes := ahead(i.MigratedTo); yes { // otherwise the client may not know the incident
		left := i.Line(i.Migrated.Event)
		return left != nil && !left.Provisional && !s.initialCursors[i.Cell].Furthest().Before(api.Cursor{Epoch: left.Epoch, Index: left.Index})
	}
	return slices.ContainsFunc(i.Log, func(l alerts.Line) bool {
		if !l.Provisional || l.Origin == nil || l.Origin.Index == 0 {
			return false
		}
		known, yes := ahead(l.Origin.Cell)
		return yes && l.Origin.Index <= known.Index
	})
}

// historySinceLocked is the history that a hello asks for: in cells with a cursor all changes since, in others the open
// incidents.
func (h *Hub) historySinceLocked(s *socket, after map[alerts.CellID]api.Cursor) []item {
	all := h.history(after)
	var items []item
	for _, i := range all.list {
		if _, late := s.isBehind(i.Cell, h.incidents.Cursor(i.Cell)); !late {
			items = h.appendHistoryLocked(s, i, api.HeaderCursor(i), all, items)
		}
	}
	if cut := len(items) - maxHistory; cut > 0 {
		note := newItem("error", api.ErrorFrame{Type: "error", Code: "history_cut", Message: "older incidents are at GET /v1/incidents"})
		for _, it := range items[:cut] {
			h.held.forget(alerts.IncidentID(it.f.topic), s.slot)
		}
		items = append([]item{note}, items[cut:]...)
	}
	return items
}

// missedSinceLocked is what a client missed in a cell whose record has now caught up with the client's cursor.
func (h *Hub) missedSinceLocked(s *socket, cell alerts.CellID, after api.Cursor) []item {
	all := h.history(map[alerts.CellID]api.Cursor{cell: after})
	var items []item
	for _, i := range all.list {
		if i.Cell == cell {
			items = h.appendHistoryLocked(s, i, api.HeaderCursor(i), all, items)
		}
	}
	return items
}

func (h *Hub) appendHistoryLocked(s *socket, b alerts.IncidentHeader, at api.Cursor, all *historyList, items []item) []item {
	i, ok := h.incidents.Incident(b.ID)
	if !ok {
		return items // archived in the meantime
	}
	class := h.county.Rules().ClassOf(s.who.Subject, i)
	if class == "" {
		return h.appendWithdrawalLocked(s, h.encodedLocked(i), items)
	}
	if i.SilentAt(s.who.Subject) || h.clientAheadLocked(s, i) {
		return items
	}
	f := h.stateFrameLocked(s, class, h.encodedLocked(i))
	if f == nil {
		return items
	}
	h.shown.add(i.ID, s.slot)
	items = h.appendEndLocked(s, i, items) // even if this device did not sound: it may show the incident as assigned to its person
	// Never beyond the cursor of the list: older changes may follow.
	if head := all.heads[i.Cell]; at.Index == 0 || head.Before(at) {
		at = head.WithSeen(at)
	}
	// i may be newer than b, and the client may leave before it gets what it had seen already.
	at = at.WithSeen(api.IncidentCursor(i)).WithSeen(all.after[i.Cell].Furthest())
	return append(items, h.incidentItemLocked(s.who, f, h.actionsTailLocked(s.who, class, h.encodedLocked(i))+cursorTail(at)))
}
