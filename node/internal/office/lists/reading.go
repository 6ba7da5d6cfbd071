package lists

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// keepReading is how long a list stays in memory after its last preview: long enough to look through it.
const keepReading = 10 * time.Minute

// reading is what was read of a file. It has no identity number, and is never changed.
type reading struct {
	*sheet.List
	refused []api.ListRow // the rows that had one
	of      string        // the digest of the file, and how it was read
}

// reader keeps its last reading. The clerk sends one file for every preview and again to apply it, and reading a workbook takes
// several times as long as planning.
type reader struct {
	last   atomic.Pointer[reading]
	expiry *time.Timer
}

// read is not called concurrently.
func (r *reader) read(ctx context.Context, k Kind, file []byte, forAll, mapped map[string]string) (*reading, error) {
	columns := k.sheetColumns(forAll)
	of := fmt.Sprintf("%x %v %q", sha256.Sum256(file), columns, mapped) // fmt sorts a map
	got := r.last.Load()
	if got == nil || got.of != of {
		r.forget()
		list, err := sheet.ReadMappedContext(ctx, file, columns, mapped)
		if err != nil {
			return nil, err
		}
		got = &reading{List: list, of: of}
		got.Rows, got.refused = k.withoutIdentityNumbers(list.Rows)
	}
	if r.expiry != nil {
		r.expiry.Stop()
	}
	r.last.Store(got)
	r.expiry = time.AfterFunc(keepReading, r.forget)
	return got, nil
}

// ofChosenSheets asks about each sheet of a workbook with several lists, and returns the rows of those that are not left out. A
// sheet without an answer is read, as scripts expect, and open reports that there is one.
func (r *reading) ofChosenSheets(w *Words) (rows []sheet.Row, refused []api.ListRow, open bool) {
	if len(r.Rows) == 0 || r.Rows[0].Sheet == r.Rows[len(r.Rows)-1].Sheet {
		return r.Rows, r.refused, false
	}
	w.Offer(api.AskSheet, []alerts.Coded{{ID: "read", Name: alerts.Text{Zh: "读取", En: "Read"}}})
	others := w.option(api.AskSheet, cmp.Or(w.chosen[[2]string{api.AskSheet, "*"}], w.chosen[[2]string{"", "*"}]))
	isRead := func(name string) bool {
		means := w.Meaning(Question{Column: api.AskSheet, Word: name, Usual: others, Once: true})
		open = open || means == ""
		return means != api.NoMeaning
	}
	rows = among(r.Rows, func(row sheet.Row) bool { return isRead(row.Sheet) })
	refused = among(r.refused, func(row api.ListRow) bool { return isRead(row.Sheet) })
	return rows, refused, open
}

func (r *reader) forget() { r.last.Store(nil) }
