package lists

import (
	"crypto/sha256"
	"fmt"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// Each row of an export ends with a stamp: a digest of the person or station at that time. If the county's digest differs,
// somebody has made a change since. The row is then skipped if it still has the stamp's digest, because the clerk has not edited
// it. Otherwise it counts as a loss, which she must accept.

const (
	colStamp    = "stamp"
	stampHeader = "导出标记 stamp"
)

func stampColumn() Column {
	return Column{sheet.Column{Name: colStamp, Headers: []string{"导出标记"}}, alerts.Text{Zh: "导出标记", En: "export stamp"}}
}

var (
	changedSinceExport = alerts.Textf("这份表导出之后，系统里又改过这一条。", "this entry was changed after the export")
	keepsLaterChange   = alerts.Textf("这一行还是旧内容，不导入，保留后来的改动。确实要改回去，请清空这一行的“导出标记”。",
		"the row is as it was exported, so the later change stays; to undo that change, clear the row's stamp")
	undoesLaterChange = alerts.Textf("这份表导出之后，系统里又改过这一条，导入可能盖掉那次改动。拿不准的，请重新导出再改。",
		"this entry was changed after the export, and the row may undo that change; if in doubt, export again and edit the new file")
)

// stampOf puts a letter before a digest, so that no spreadsheet takes it for a number.
func stampOf(digest string) string {
	if digest == "" {
		return ""
	}
	return "v" + digest
}

func stationStamp(s alerts.ListedStation) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", stationCells(s)))
	return stampOf(fmt.Sprintf("%x", sum[:8]))
}

// checkStamp marks or skips a row that would change a station that was changed after the export.
func (row *stationRow) checkStamp(was alerts.ListedStation) {
	now, listed := stationStamp(was), stationStamp(row.says)
	switch {
	case row.stamp == "" || row.says.ID != was.ID:
	case now == row.stamp || now == listed:
	case listed == row.stamp:
		row.Outcome, row.Warnings, row.Notes = api.RowSkipped, []alerts.Text{changedSinceExport}, []alerts.Text{keepsLaterChange}
	default:
		row.Losses = append(row.Losses, undoesLaterChange)
	}
}

// checkStamp marks or skips a row that makes the change c to a person who was changed after the export.
func (pl *planner) checkStamp(e *entry, c api.PersonChange) {
	switch stamp := e.cell(colStamp); {
	case e.cell(colID) != string(c.ID) || stamp == stampOf(c.Version):
	case stamp == "":
		pl.noteOnce(alerts.Textf("要修改的行没有“导出标记”，看不出导出之后是否有人改过，请逐行核对。",
			"rows that change somebody have no export stamp, so changes made after the export cannot be detected; check each row"))
	case stamp == e.listedStamp():
		e.out.Changes, e.out.Losses = nil, nil
		e.leaveOut(skip{why: keepsLaterChange, warnings: []alerts.Text{changedSinceExport}})
	default:
		e.out.Losses = append(e.out.Losses, undoesLaterChange)
	}
}

// listedStamp returns the stamp of somebody who is exactly as the entry's rows say.
func (e *entry) listedStamp() string {
	person, contact := e.known.Person, e.known.contact
	person.Skills, contact.Name, contact.Phone = e.skills, e.name, e.phone
	var grants []alerts.Grant
	for _, w := range e.wishes {
		grants = append(grants, w.Grant)
	}
	return stampOf(api.PersonVersion(person, contact, grants))
}
