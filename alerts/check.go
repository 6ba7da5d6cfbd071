package alerts

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strings"
	"time"
	"unicode/utf8"
)

// ErrEvent says that an event has invalid values.
var ErrEvent = errors.New("invalid event")

// Limits of an event's values.
const (
	maxWords   = 2000 // characters of a note: a handwritten page
	maxLine    = 200  // characters of a reason, a line of a card or a place name
	maxID      = 96   // characters of an id: a UUID with a prefix, or a name
	maxPrev    = 64   // predecessors: more than stations write at the same time
	maxWave    = 99   // waves of one alarm
	maxWanted  = 1000 // responders wanted
	maxDevices = 1e6  // devices connected to one station
	maxSealed  = 8 << 10
	maxYear    = 9000 // JSON cannot write years of five digits; such a clock is broken
)

var (
	uuidText     = regexp.MustCompile(`^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$`)
	sectorIDText = regexp.MustCompile(`^[0-9a-f]{12}$`)
	headings     = []string{"", "n", "ne", "e", "se", "s", "sw", "w", "nw"}
)

// problems collects errors, each of which names its field.
type problems []error

func (p *problems) bad(wrong bool, format string, a ...any) {
	if wrong {
		*p = append(*p, fmt.Errorf(format, a...))
	}
}

// mistake is bad for what a clerk can get wrong; zh says the same in Chinese.
func (p *problems) mistake(wrong bool, zh, format string, a ...any) {
	if wrong {
		*p = append(*p, &Mistake{Text: Text{Zh: zh, En: fmt.Sprintf(format, a...)}})
	}
}

// refuse is mistake for the rules. The format begins with the place in the YAML and a colon, and zh says the rest. The form shows
// zh without that place, so zh names what it is about.
func (p *problems) refuse(wrong bool, zh, format string, a ...any) {
	if wrong {
		en := fmt.Sprintf(format, a...)
		where, _, _ := strings.Cut(en, ": ")
		*p = append(*p, &Mistake{Text: Text{Zh: where + "：" + zh, En: en}})
	}
}

func (p *problems) text(field, s string, most int) {
	if len(s) <= most && utf8.ValidString(s) { // nearly always; the arguments below would be allocated
		return
	}
	n := utf8.RuneCountInString(s)
	p.mistake(!utf8.ValidString(s), field+"：文字里有乱码，请重新输入", "%s is not UTF-8", field)
	p.mistake(n > most, fmt.Sprintf("%s：“%.10s…”有 %d 个字，最多只能写 %d 个", field, s, n, most),
		"%s has %d characters, at most %d are taken", field, n, most)
}

func (p *problems) year(field string, t time.Time) {
	p.bad(t.UTC().Year() < 1 || t.UTC().Year() > maxYear, "%s is in the year %d", field, t.UTC().Year())
}

func kindOf(b Body) Kind {
	if b == nil {
		return ""
	}
	return b.Kind()
}

// MaxPlaceWords is how many characters an event takes of a place's words.
const MaxPlaceWords = maxLine

func (p *problems) place(field string, at *Place) {
	if at == nil {
		return
	}
	if at.Point != nil {
		if err := at.Point.Check(); err != nil {
			*p = append(*p, fmt.Errorf("%s: %w", field, err))
		}
	}
	p.text(field+".grid", at.Grid, maxID)
	p.text(field+".words", at.Words, MaxPlaceWords)
	p.bad(!within(at.Radius, 0, CountyRing), "%s.radius %v is not within 0 to %v metres", field, at.Radius, float64(CountyRing))
	p.bad(at.Point == nil && at.Grid == "" && at.Words == "", "%s is empty: give lon and lat, or grid and words", field)
}

func (p *problems) card(c Card) {
	p.text("card.what", c.What, maxLine)
	p.text("card.do", c.Do, maxLine)
	p.text("card.dont", c.Dont, maxLine)
}

func within(v, low, high float64) bool { return !math.IsNaN(v) && v >= low && v <= high }

// Check refuses invalid sizes, ranges and envelopes. Stations call it for every event they receive. Errors wrap
// ErrEvent and name each field.
func (e Event) Check() error {
	var p problems
	p.bad(e.Station == "", "station is empty")
	p.bad(e.Cell == "", "cell is empty")
	p.bad(!uuidText.MatchString(string(e.Incident)), "incident %.40q is not a UUID", e.Incident)
	p.bad(e.Kind == "", "kind is empty")
	p.bad(e.Body == nil, "body is missing")
	p.bad(e.Body != nil && e.Body.Kind() != e.Kind, "kind is %.40q, the body that of %.40q", e.Kind, kindOf(e.Body))
	p.year("at", e.At)
	p.text("station", string(e.Station), maxID)
	p.text("cell", string(e.Cell), maxID)
	p.text("actor", string(e.Actor), maxID)
	p.text("kind", string(e.Kind), maxID)
	p.text("client", e.Client, maxID)
	p.bad(len(e.Prev) > maxPrev, "prev names %d events, at most %d are taken", len(e.Prev), maxPrev)
	p.bad(e.Kind == KindRaised && len(e.Prev) > 0, "a raising event has no predecessor")
	p.bad(e.Kind != KindRaised && e.Kind != KindMigrated && !InDirectory(e.Kind) && len(e.Prev) == 0, "prev is empty: only a raising event has no predecessor")
	p.bad(InDirectory(e.Kind) != (e.Incident == DirectoryID), "incident %s does not fit an event of kind %.40q", e.Incident, e.Kind)
	p.bad(len(e.Sealed) > maxSealed, "sealed has %d bytes, at most %d are taken", len(e.Sealed), maxSealed)
	if e.Body != nil {
		e.Body.check(&p)
	}
	if c, ok := e.Body.(*Migrated); ok {
		p.migrated(e, c)
	}
	if len(p) > 0 {
		return fmt.Errorf("%w: %w", ErrEvent, errors.Join(p...))
	}
	return nil
}

// Check refuses counts that no station can have.
func (b *Receipts) Check() error {
	var p problems
	b.check(&p)
	return errors.Join(p...)
}
