package view

import (
	"slices"
	"testing"

	"hivemesh/alerts"
)

// held builds a cell's copy of an incident: recorded entries and pending ones. moved is the number of the transfer
// entry; from is the cell it was migrated from.
func held(cell alerts.CellID, recorded, more int, moved byte, from alerts.CellID) *alerts.Incident {
	i := &alerts.Incident{ID: "a", Cell: cell}
	for n := 1; n <= recorded+more; n++ {
		l := alerts.Line{Entry: alerts.Entry{Index: uint64(n), Event: alerts.Event{ID: alerts.Hash{byte(n)}, Kind: alerts.KindNote}}, Provisional: n > recorded}
		if from != "" {
			l.Origin = &alerts.Origin{Cell: from, Index: uint64(n)}
		}
		i.Log = append(i.Log, l)
	}
	if moved > 0 {
		i.Migrated = &alerts.Ref{Event: alerts.Hash{moved}}
	}
	if from != "" && recorded > 0 {
		i.MigratedFrom = map[alerts.CellID]uint64{from: uint64(recorded)}
	}
	return i
}

// During a migration between cells no screen goes back to an older state.
func TestWhichCopyOfAnIncidentIsShown(t *testing.T) {
	handed := held("old", 3, 0, 3, "")
	handed.MigrationAcked = 3
	late := held("old", 4, 0, 3, "")
	late.MigrationAcked = 3
	// One alert was raised in both cells, and somebody answered in the old one, which is to hand it over.
	answered, leaving, same := held("old", 2, 0, 0, ""), held("old", 3, 0, 3, ""), held("new", 1, 0, 0, "")
	answered.Status, leaving.Status, same.Status = alerts.StatusHandling, alerts.StatusHandling, alerts.StatusReported
	// The alert has widened in the new cell meanwhile, and the answer arrives here before the old cell's record.
	widened, unheard, heard := held("new", 2, 0, 0, ""), held("old", 0, 2, 0, ""), held("old", 1, 1, 0, "")
	widened.Status, unheard.Status, heard.Status = alerts.StatusReported, alerts.StatusHandling, alerts.StatusHandling
	widest := held("new", 3, 0, 0, "")
	widest.Status = alerts.StatusReported
	// The old cell's answer and transfer are pending in the new cell, behind three entries of its own.
	joining := held("new", 3, 2, 0, "")
	joining.Status = alerts.StatusHandling
	for k, id := range []byte{11, 12, 13, 2, 3} {
		joining.Log[k].Event.ID = alerts.Hash{id}
	}
	cancelled := held("old", 4, 0, 0, "")
	cancelled.Status = alerts.StatusCancelled
	for _, c := range []struct {
		what    string
		known   []*alerts.Incident
		follows []alerts.CellID
		shown   alerts.CellID
		want    alerts.CellID
	}{
		{"the new cell has nothing on its record yet", []*alerts.Incident{held("old", 3, 0, 3, ""), held("new", 0, 3, 0, "old")}, []alerts.CellID{"old", "new"}, "old", "old"},
		{"it has", []*alerts.Incident{held("old", 3, 0, 3, ""), held("new", 3, 0, 0, "old")}, []alerts.CellID{"old", "new"}, "old", "new"},
		{"the old one says that it has, and this station's copy is behind", []*alerts.Incident{handed, held("new", 0, 3, 0, "old")}, []alerts.CellID{"old", "new"}, "old", "old"},
		{"the same, but the new one is not followed here", []*alerts.Incident{handed, held("new", 0, 3, 0, "old")}, []alerts.CellID{"old"}, "old", "new"},
		{"the same, and more was said to the old one since", []*alerts.Incident{late, held("new", 0, 3, 0, "old")}, []alerts.CellID{"old"}, "new", "new"},
		{"the new one was shown before it was followed", []*alerts.Incident{handed, held("new", 0, 4, 0, "old")}, []alerts.CellID{"old", "new"}, "new", "new"},
		{"the new one was shown before the old record came here", []*alerts.Incident{held("old", 3, 0, 3, ""), held("new", 0, 4, 0, "old")}, []alerts.CellID{"old", "new"}, "new", "old"},
		{"the move itself is not on the record here", []*alerts.Incident{held("old", 2, 1, 3, ""), held("new", 0, 3, 0, "old")}, []alerts.CellID{"old"}, "old", "old"},
		{"the old cell was merged when all was over, and more was said since", []*alerts.Incident{held("old", 3, 2, 0, ""), held("new", 4, 0, 0, "old")}, []alerts.CellID{"old", "new"}, "new", "new"},
		{"the same, on its way", []*alerts.Incident{held("old", 3, 0, 0, ""), held("new", 1, 2, 0, "old")}, []alerts.CellID{"old", "new"}, "old", "old"},
		{"both recorded the alert, and somebody goes", []*alerts.Incident{answered, same}, []alerts.CellID{"old", "new"}, "new", "old"},
		{"the same, and the old one lets it go", []*alerts.Incident{leaving, same}, []alerts.CellID{"old", "new"}, "old", "old"},
		{"somebody goes, and that cell's record is not here yet", []*alerts.Incident{widened, unheard}, []alerts.CellID{"old", "new"}, "new", "new"},
		{"the same, and a part of it is", []*alerts.Incident{heard, widened}, []alerts.CellID{"old", "new"}, "new", "new"},
		{"the same, and all of it is", []*alerts.Incident{widened, answered}, []alerts.CellID{"old", "new"}, "new", "old"},
		{"the same, but it is shorter than what was shown", []*alerts.Incident{widest, answered}, []alerts.CellID{"old", "new"}, "new", "new"},
		{"the answer was shown first", []*alerts.Incident{widest, answered}, []alerts.CellID{"old", "new"}, "old", "old"},
		{"the answer has migrated, and is not recorded there yet", []*alerts.Incident{leaving, joining}, []alerts.CellID{"old", "new"}, "old", "old"},
		{"both took the alert, and one has recorded it", []*alerts.Incident{held("new", 0, 1, 0, ""), held("old", 1, 0, 0, "")}, []alerts.CellID{"old", "new"}, "old", "old"},
		{"both recorded the alert, and one of them ended it", []*alerts.Incident{cancelled, same}, []alerts.CellID{"old", "new"}, "old", "new"},
	} {
		t.Run(c.what, func(t *testing.T) {
			h := incidentCopies{copies: c.known, shownCell: c.shown, follows: func(x alerts.CellID) bool { return slices.Contains(c.follows, x) }}
			if got := h.current(); got.Cell != c.want {
				t.Errorf("shown as the matter of cell %s, want %s", got.Cell, c.want)
			}
		})
	}
}
