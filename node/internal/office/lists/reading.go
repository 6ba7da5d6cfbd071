package lists

import (
	"context"
	"crypto/sha256"
	"fmt"
	"sync/atomic"
	"time"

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

func (r *reader) forget() { r.last.Store(nil) }
