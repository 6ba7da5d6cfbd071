package pairing

import (
	"crypto/rand"
	"fmt"
	"math/big"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/width"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
)

const (
	codeDigits = 9
	// A box shows a code for codeShown. It is accepted until codeLife, so that it does not change under a telephone call.
	codeShown = 15 * time.Minute
	codeLife  = 20 * time.Minute
	// absentAfter is how long a box may stay silent before its codes and its approval are void.
	absentAfter = 2 * time.Minute
	// maxWaiting bounds the boxes in memory, at some 300 bytes each.
	maxWaiting = 8192
	sweepEvery = 10 * time.Second
)

// parseCode returns the digits of a code as a person typed it.
func parseCode(typed string) (code string, ok bool) {
	code = strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || unicode.Is(unicode.Pd, r) {
			return -1
		}
		return r
	}, width.Fold.String(typed))
	return code, len(code) == codeDigits && strings.Trim(code, "0123456789") == ""
}

func randomCode() string {
	n, _ := rand.Int(rand.Reader, new(big.Int).Exp(big.NewInt(10), big.NewInt(codeDigits), nil)) // never fails
	return fmt.Sprintf("%0*d", codeDigits, n)
}

// box is a waiting box.
type box struct {
	key      string
	source   string
	came     time.Time
	seen     time.Time
	code     string // the one it shows
	approval *approval
}

// approval is an admin's decision on a box.
type approval struct {
	who     trust.Who
	planned alerts.StationID // as the admin named it
	by      alerts.PersonID
	at      alerts.StationID
}

type issuedCode struct {
	box   *box
	drawn time.Time
}

// waiting holds the boxes that ask to be paired. It is not safe for concurrent use.
type waiting struct {
	draw     func() string
	boxes    map[string]*box // by key
	codes    map[string]issuedCode
	bySource map[string]int
	swept    time.Time
}

func newWaiting() *waiting {
	return &waiting{draw: randomCode, boxes: map[string]*box{}, codes: map[string]issuedCode{}, bySource: map[string]int{}}
}

// visit notes that a box has asked, and renews its code when that is due. It returns nil if there is no room.
func (w *waiting) visit(key, source string, now time.Time) *box {
	w.sweep(now)
	b := w.boxes[key]
	if b != nil && b.absent(now) {
		w.remove(b)
		b = nil
	}
	if b == nil {
		if len(w.boxes) >= maxWaiting && !w.makeRoom(source) {
			return nil
		}
		b = &box{key: key, source: source, came: now}
		w.boxes[key] = b
		w.bySource[source]++
	}
	b.seen = now
	if shown, has := w.codes[b.code]; !has || now.Sub(shown.drawn) >= codeShown {
		b.code = w.unusedCode()
		w.codes[b.code] = issuedCode{b, now}
	}
	return b
}

func (b *box) absent(now time.Time) bool { return now.Sub(b.seen) > absentAfter }

func (w *waiting) unusedCode() string {
	for {
		if code := w.draw(); w.codes[code].box == nil {
			return code
		}
	}
}

// makeRoom removes the latest box of the source that has the most, unless the newcomer's has as many. So a few sources that fill
// the table displace only their own.
func (w *waiting) makeRoom(source string) bool {
	most := source
	for s, n := range w.bySource {
		if n > w.bySource[most] {
			most = s
		}
	}
	if w.bySource[most] <= w.bySource[source]+1 {
		return false
	}
	var latest *box
	for _, b := range w.boxes {
		if b.source == most && b.approval == nil && (latest == nil || b.came.After(latest.came)) {
			latest = b
		}
	}
	if latest != nil {
		w.remove(latest)
	}
	return latest != nil
}

// find returns the box that a code belongs to now, or nil.
func (w *waiting) find(code string, now time.Time) *box {
	c, has := w.codes[code]
	if !has || !w.valid(c, now) {
		return nil
	}
	return c.box
}

func (w *waiting) valid(c issuedCode, now time.Time) bool {
	return w.boxes[c.box.key] == c.box && !c.box.absent(now) && now.Sub(c.drawn) < codeLife
}

// approvedAs returns the box that is about to become a station, or nil.
func (w *waiting) approvedAs(s alerts.StationID, now time.Time) *box {
	for _, b := range w.boxes {
		if b.approval != nil && b.approval.who.Station == s && !b.absent(now) {
			return b
		}
	}
	return nil
}

// remove takes a box out. Its former code is left to sweep.
func (w *waiting) remove(b *box) {
	delete(w.boxes, b.key)
	delete(w.codes, b.code)
	if w.bySource[b.source]--; w.bySource[b.source] == 0 {
		delete(w.bySource, b.source)
	}
}

func (w *waiting) sweep(now time.Time) {
	if now.Sub(w.swept) < sweepEvery {
		return
	}
	w.swept = now
	for _, b := range w.boxes {
		if b.absent(now) {
			w.remove(b)
		}
	}
	for code, c := range w.codes {
		if !w.valid(c, now) {
			delete(w.codes, code)
		}
	}
}
