package submit

import (
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Kept returns how an event is stored now; false if this station does not know it.
func (d *Door) Kept(id alerts.Hash) (api.Kept, bool) {
	if kept, ok := d.durability.Kept(id); ok {
		return kept, true
	}
	return d.eventKept(id)
}

// eventKept says how an event is stored, without regard to its texts.
func (d *Door) eventKept(id alerts.Hash) (api.Kept, bool) {
	if held, fsynced := d.peer.Holds(id); held {
		return api.Kept{Here: fsynced}, true
	}
	for _, cell := range d.view.Cells() {
		if at, found := d.findEntry(cell, id); found {
			return api.Kept{Here: true, Recorded: true, Index: at.Index, Refused: refusedCode(at.Verdict)}, true
		}
	}
	return api.Kept{}, false
}

// findPage is how many incidents are searched at once: some tens of microseconds, for which new entries wait.
const findPage = 1000

// findEntry looks for the entry of an event in a cell's record, the latest incidents first.
func (d *Door) findEntry(cell alerts.CellID, id alerts.Hash) (at alerts.Entry, found bool) {
	var all []alerts.IncidentID
	d.peer.Read(cell, func(s *alerts.State) { all = slices.Clone(s.IDs()) })
	for end := len(all); end > 0 && !found; end -= findPage {
		d.peer.Read(cell, func(s *alerts.State) { at, found = s.Find(id, all[max(0, end-findPage):end]) })
	}
	return at, found
}

// refusedCode returns why an entry was refused, or "" if it was accepted.
func refusedCode(v alerts.Verdict) alerts.Code {
	if v.Code == alerts.Accepted { // also if it was taken back since
		return ""
	}
	return v.Code
}

// refusalFor returns the refusal for an entry's maker, or nil if the entry was accepted or is judged by another cell.
func (d *Door) refusalFor(e alerts.Entry) *api.Refusal {
	if e.Verdict.Accepted() || e.Verdict.Code == alerts.Forwarded {
		return nil
	}
	if _, attached := e.Event.Body.(*alerts.Attached); attached && e.Verdict.Code == alerts.Unknown {
		return nil // refused by a leader with an earlier program; this one shows the attachment
	}
	return d.refusal(e)
}
