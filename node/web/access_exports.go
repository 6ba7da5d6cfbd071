package web

import (
	"fmt"
	"hash/maphash"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/web/internal/numbers"
)

// sameExportFor is how long the same numbers, given to the same person in the same way, get no further line: screens reload.
const sameExportFor = time.Hour

// numberWatch collects the telephone numbers of an answer.
type numberWatch struct {
	http.ResponseWriter
	found []uint64
}

func (w *numberWatch) Write(b []byte) (int, error) {
	if of := w.Header().Get("Content-Type"); strings.Contains(of, "json") || strings.HasPrefix(of, "text/") {
		w.found = numbers.In(w.found, b)
	}
	return w.ResponseWriter.Write(b)
}

// Unwrap supports http.ResponseController.
func (w *numberWatch) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// watchNumbers is the middleware that every answer to the staff passes on its way out.
func (a *accessNotes) watchNumbers(ctx huma.Context, next func(huma.Context)) {
	c, _ := ctx.Context().Value(callKey{}).(*call)
	if c.who == nil || alerts.PublicSide(c.who.Roles) {
		next(ctx)
		return
	}
	r, w := humago.Unwrap(ctx)
	watch := &numberWatch{ResponseWriter: w}
	next(humago.NewContext(ctx.Operation(), r.WithContext(ctx.Context()), watch))
	if !c.exported {
		a.gave(accessline.Line{What: ctx.Operation().OperationID, Who: c.who.Person, From: c.from}, watch.found)
	}
}

// gave writes l as an export if an answer or a frame held many numbers. It reorders found.
func (a *accessNotes) gave(l accessline.Line, found []uint64) {
	slices.Sort(found)
	if found = slices.Compact(found); a.log == nil || len(found) < numbers.Many {
		return
	}
	key := maphash.String(a.seed, fmt.Sprint(l.What, " ", l.Who, " ", l.From, found))
	a.mu.Lock()
	maps.DeleteFunc(a.exportedAt, func(_ uint64, at time.Time) bool { return time.Since(at) >= sameExportFor })
	_, again := a.exportedAt[key]
	if !again {
		a.exportedAt[key] = time.Now()
	}
	a.mu.Unlock()
	if !again {
		l.Kind, l.Numbers = accessline.Export, len(found)
		a.write(l)
	}
}
