package alerts

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// A warning (预警) asks whether each of some villages has woken. Its events are in the directory, which every station follows, so
// that a box which has heard of one can go on alone. The directory keeps only their lines; the station's room makes the roll.

// Limits of a warning.
const (
	// MaxWarningVillages is what the largest counties have, and fits an envelope.
	MaxWarningVillages = 1500
	// MaxWarningTries is how many tries one WarningTried lists.
	MaxWarningTries = 100
	// MaxWarningVoice is how many seconds a warning's recording may last: each call holds a line for that long.
	MaxWarningVoice = 30
	// WarningKeptFor is how long the directory keeps a warning that is over. The record keeps its events.
	WarningKeptFor = 30 * 24 * time.Hour

	maxWarningsOver = 20 // that the directory keeps: each is some thousand lines in every station's memory
	maxVillageID    = 8
	maxIssuer       = 40
	maxHeadCount    = 100_000
)

// The values of a warning's hazard and level, and what can be said to it. They are stored, and part of the API.
var (
	hazards       = []string{"flood", "flash_flood", "rainstorm", "landslide", "typhoon", "gale", "snow", "cold", "heat", "forest_fire", "other", "sandstorm", "drought", "lightning", "hail", "frost", "fog", "haze", "road_ice"}
	warningLevels = []string{"blue", "yellow", "orange", "red"}
	ownAnswers    = []string{"got_it", "away"}
	deskAnswers   = []string{"reached", "sent_to_door"}
)

// LaterHazards returns the hazards that need FormatOrders: those after other.
func LaterHazards() []string { return slices.Clone(hazards[slices.Index(hazards, "other")+1:]) }

// WarningTerms is what a desk says of a warning. Its words are public, and stay in the record.
type WarningTerms struct {
	Hazard   string   `cbor:"1,keyasint" json:"hazard" enum:"flood,flash_flood,rainstorm,landslide,typhoon,gale,snow,cold,heat,forest_fire,other,sandstorm,drought,lightning,hail,frost,fog,haze,road_ice"`
	Level    string   `cbor:"2,keyasint" json:"level" enum:"blue,yellow,orange,red"`
	Issuer   string   `cbor:"3,keyasint" json:"issuer" doc:"the authority that issued it; at most 40 characters"`
	Advice   string   `cbor:"4,keyasint" json:"advice" doc:"what to do; at most 200 characters"`
	Until    int64    `cbor:"5,keyasint" json:"until" doc:"Unix time in seconds at which it expires"`
	Villages []string `cbor:"6,keyasint" json:"villages,omitempty" doc:"ids of GET /v1/warnings/villages"`
	Move     bool     `cbor:"7,keyasint,omitempty" json:"move,omitempty" doc:"people must move, and villages report three numbers"`
	Calls    bool     `cbor:"8,keyasint,omitempty" json:"calls,omitempty" doc:"text and call as for red, whatever the level"`
	Drill    bool     `cbor:"9,keyasint,omitempty" json:"drill,omitempty"`
	Issued   int64    `cbor:"10,keyasint,omitempty" json:"issued,omitempty" doc:"Unix time in seconds at which the authority issued it; absent: when it was passed on"`
}

// WarningVoice names the recording in which a desk says a warning's words. The sound lies beside the record.
type WarningVoice struct {
	SHA256  Hash `cbor:"1,keyasint" json:"sha256"`
	Seconds int  `cbor:"2,keyasint" json:"seconds"`
}

func (t WarningTerms) check(p *problems) {
	p.mistake(!slices.Contains(hazards, t.Hazard), "请选择灾害种类", "hazard %.40q: want one of %s", t.Hazard, join(hazards))
	p.mistake(!slices.Contains(warningLevels, t.Level), "请选择预警级别", "level %.40q: want one of %s", t.Level, join(warningLevels))
	p.mistake(strings.TrimSpace(t.Issuer) == "" || !oneLine(t.Issuer), "请用一行写明发布单位", "name the issuer in one line")
	p.text("issuer", t.Issuer, maxIssuer)
	p.mistake(strings.TrimSpace(t.Advice) == "", "请写明要村里做什么", "advice: say what the villages are to do")
	p.text("advice", t.Advice, maxLine)
	p.year("until", time.Unix(t.Until, 0))
	p.year("issued", time.Unix(t.Issued, 0))
	p.mistake(len(t.Villages) == 0, "请至少选一个村", "choose at least one village")
	p.villages(t.Villages)
}

func (p *problems) villages(ids []string) {
	p.mistake(len(ids) > MaxWarningVillages, fmt.Sprintf("一条预警最多 %d 个村，请分成两条发", MaxWarningVillages),
		"a warning takes %d villages: send two", MaxWarningVillages)
	p.bad(len(setOf(ids)) < len(ids), "villages: one is given twice")
	for _, id := range ids {
		p.required("villages", id, maxVillageID)
	}
}

// WarningOf returns the id of the warning that an event's body is about, or "".
func WarningOf(body Body) string {
	switch b := body.(type) {
	case *WarningSet:
		return b.Warning
	case *WarningAnswered:
		return b.Warning
	case *WarningCounted:
		return b.Warning
	case *WarningTried:
		return b.Warning
	case *WarningReplied:
		return b.Warning
	case *WarningRead:
		return b.Warning
	}
	return ""
}

func (p *problems) warning(id string) {
	p.bad(!uuidText.MatchString(id), "warning %.40q is not a UUID", id)
}

// WarningSet passes a warning on, or replaces all that is known of it.
type WarningSet struct {
	Warning string       `cbor:"1,keyasint" json:"warning"`
	Version uint64       `cbor:"2,keyasint" json:"version"`
	Terms   WarningTerms `cbor:"3,keyasint" json:"terms"`
	Asked   uint64       `cbor:"4,keyasint" json:"asked"` // answers to an earlier version do not count
	Round   uint64       `cbor:"5,keyasint" json:"round"` // the version with which the present tries began
	Ended   bool         `cbor:"6,keyasint,omitempty" json:"ended,omitempty"`
	Voice   WarningVoice `cbor:"7,keyasint,omitzero" json:"voice,omitzero"`
	Removed []string     `cbor:"8,keyasint,omitempty" json:"removed,omitempty"` // the villages that this version takes out
}

// Kind names the body's kind.
func (*WarningSet) Kind() Kind { return KindWarningSet }

func (*WarningSet) contents() contents { return contents{} }
func (*WarningSet) owner() StationID   { return "" }

func (b *WarningSet) check(p *problems) {
	p.warning(b.Warning)
	p.bad(b.Asked == 0 || b.Asked > b.Round || b.Round > b.Version, "want 0 < asked <= round <= version")
	p.bad(b.Voice.SHA256.IsZero() != (b.Voice.Seconds == 0) || uint(b.Voice.Seconds) > MaxWarningVoice, "voice: want a hash and 1 to %d seconds", MaxWarningVoice)
	b.Terms.check(p)
	p.villages(b.Removed)
}

// change forgets the warnings that have been over for long, and facts about none.
func (*WarningSet) change(d *Directory, now Line, _ Ref) {
	ends := map[string]time.Time{}
	for _, l := range d.Log {
		if b, ok := l.Event.Body.(*WarningSet); ok && l.Verdict.Accepted() {
			ends[b.Warning] = time.Unix(b.Terms.Until, 0)
			if b.Ended {
				ends[b.Warning] = l.At
			}
		}
	}
	var over []time.Time
	for _, end := range ends {
		if !end.After(now.At) {
			over = append(over, end)
		}
	}
	slices.SortFunc(over, func(a, b time.Time) int { return b.Compare(a) })
	keepFrom := now.At.Add(-WarningKeptFor)
	if len(over) > maxWarningsOver && over[maxWarningsOver-1].After(keepFrom) {
		keepFrom = over[maxWarningsOver-1]
	}
	old := func(l Line) bool {
		id := WarningOf(l.Event.Body)
		if end, known := ends[id]; known {
			return end.Before(keepFrom)
		}
		return id != "" && l.At.Before(now.At.Add(-WarningKeptFor))
	}
	if slices.ContainsFunc(d.Log, old) {
		d.Log = slices.DeleteFunc(slices.Clone(d.Log), old)
	}
}

// WarningAnswered is a person's answer for his villages, or what a desk has done about one by hand.
type WarningAnswered struct {
	Warning  string   `cbor:"1,keyasint" json:"warning"`
	Version  uint64   `cbor:"2,keyasint" json:"version"` // that he answered
	Villages []string `cbor:"3,keyasint,omitempty" json:"villages,omitempty"`
	Answer   string   `cbor:"4,keyasint" json:"answer"`
	Way      string   `cbor:"5,keyasint" json:"way"`
	Told     []string `cbor:"6,keyasint,omitempty" json:"told,omitempty"`    // his township's villages that were silent, and still are
	Earlier  int      `cbor:"7,keyasint,omitempty" json:"earlier,omitempty"` // how often he had answered, which orders his answers without a clock
}

// Kind names the body's kind.
func (*WarningAnswered) Kind() Kind { return KindWarningAnswered }

func (*WarningAnswered) contents() contents           { return contents{} }
func (*WarningAnswered) owner() StationID             { return "" }
func (*WarningAnswered) change(*Directory, Line, Ref) {}

func (b *WarningAnswered) check(p *problems) {
	p.warning(b.Warning)
	p.villages(slices.Concat(b.Villages, b.Told))
	answers := slices.Concat(ownAnswers, deskAnswers)
	p.bad(!slices.Contains(answers, b.Answer), "answer %.40q: want one of %s", b.Answer, join(answers))
	p.required("way", b.Way, maxID)
}

// WarningCounted is a village's three numbers.
type WarningCounted struct {
	Warning  string `cbor:"1,keyasint" json:"warning"`
	Village  string `cbor:"2,keyasint" json:"village"`
	ToMove   int    `cbor:"3,keyasint" json:"to_move"`
	Moved    int    `cbor:"4,keyasint" json:"moved"`
	NeedHelp int    `cbor:"5,keyasint" json:"need_help"`
	// Order is highest for the numbers that count. It is the Unix time in milliseconds, or more than that of the numbers
	// which the maker saw: a box that is cut off may have lost its clock.
	Order int64 `cbor:"6,keyasint" json:"order"`
}

// Kind names the body's kind.
func (*WarningCounted) Kind() Kind { return KindWarningCounted }

func (*WarningCounted) contents() contents           { return contents{} }
func (*WarningCounted) owner() StationID             { return "" }
func (*WarningCounted) change(*Directory, Line, Ref) {}

func (b *WarningCounted) check(p *problems) {
	p.warning(b.Warning)
	p.required("village", b.Village, maxVillageID)
	p.year("order", time.UnixMilli(b.Order))
	p.mistake(min(b.ToMove, b.Moved, b.NeedHelp) < 0 || max(b.ToMove, b.Moved, b.NeedHelp) > maxHeadCount,
		fmt.Sprintf("人数要在 0 到 %d 之间", maxHeadCount), "each number must be from 0 to %d", maxHeadCount)
	p.mistake(max(b.Moved, b.NeedHelp) > b.ToMove, "已转移和要帮忙的人数都不能多于应转移的，请先改应转移的人数",
		"neither moved nor need_help can be more than to_move: correct that first")
}

// WarningTried lists tries that the event's station is about to make, and how earlier ones went.
type WarningTried struct {
	Warning string       `cbor:"1,keyasint" json:"warning"`
	Round   uint64       `cbor:"2,keyasint" json:"round"`
	Tries   []WarningTry `cbor:"3,keyasint" json:"tries"`
}

// WarningTry is one try to reach a person. Person, way and number name it within its round.
type WarningTry struct {
	Person  PersonID `cbor:"1,keyasint" json:"person"`
	Way     string   `cbor:"2,keyasint" json:"way"`
	Number  int      `cbor:"3,keyasint" json:"number"`
	Result  string   `cbor:"4,keyasint,omitempty" json:"result,omitempty"`  // empty: it has begun. again, renumbered: none up to Number counts
	Answers int      `cbor:"5,keyasint,omitempty" json:"answers,omitempty"` // how often the person had answered when it began
	Version uint64   `cbor:"6,keyasint,omitempty" json:"version,omitempty"` // that took his villages out, or whose words it carries since one was put back
}

// Kind names the body's kind.
func (*WarningTried) Kind() Kind { return KindWarningTried }

func (*WarningTried) contents() contents           { return contents{} }
func (*WarningTried) owner() StationID             { return "" }
func (*WarningTried) change(*Directory, Line, Ref) {}

func (b *WarningTried) check(p *problems) {
	const maxWord = 20
	p.warning(b.Warning)
	p.bad(len(b.Tries) == 0 || len(b.Tries) > MaxWarningTries, "it lists %d tries, 1 to %d are taken", len(b.Tries), MaxWarningTries)
	for _, t := range b.Tries {
		p.required("person", string(t.Person), maxID)
		p.required("way", t.Way, maxWord)
		p.text("result", t.Result, maxWord)
		p.bad(t.Number < 1 || t.Number > maxWanted, "number %d is not within 1 to %d", t.Number, maxWanted)
	}
}

// WarningReplied is a text or call from somebody of a warned village that says more than an answer. Caller ID proves nothing, so
// the station signs it.
type WarningReplied struct {
	Warning string   `cbor:"1,keyasint" json:"warning"`
	Village string   `cbor:"2,keyasint" json:"village"`
	Person  PersonID `cbor:"3,keyasint" json:"person"`
	Way     string   `cbor:"4,keyasint" json:"way"`
	Words   string   `cbor:"5,keyasint,omitempty" json:"words,omitempty" held:"posts"`
}

// Kind names the body's kind.
func (*WarningReplied) Kind() Kind { return KindWarningReplied }

func (b *WarningReplied) contents() contents         { return contents{words: []string{b.Words}} }
func (*WarningReplied) owner() StationID             { return "" }
func (*WarningReplied) change(*Directory, Line, Ref) {}

func (b *WarningReplied) check(p *problems) {
	p.warning(b.Warning)
	p.required("village", b.Village, maxVillageID)
	p.required("person", string(b.Person), maxID)
	p.required("way", b.Way, maxID)
	p.text("words", b.Words, maxWords)
}

// WarningRead says that a desk has read events of kind KindWarningReplied.
type WarningRead struct {
	Warning string `cbor:"1,keyasint" json:"warning"`
	Replies []Hash `cbor:"2,keyasint,omitempty" json:"replies,omitempty"`
	Awaited []Hash `cbor:"3,keyasint,omitempty" json:"awaited,omitempty"` // seen without their words: unread again when those arrive
}

// Kind names the body's kind.
func (*WarningRead) Kind() Kind { return KindWarningRead }

func (*WarningRead) contents() contents           { return contents{} }
func (*WarningRead) owner() StationID             { return "" }
func (*WarningRead) change(*Directory, Line, Ref) {}

func (b *WarningRead) check(p *problems) {
	p.warning(b.Warning)
	p.bad(len(b.Replies)+len(b.Awaited) == 0, "it names no reply")
}

// judgeWarning leaves decisions, reading and answers by hand to desks, and takes no answer from a kiosk or a device. Which
// villages are a person's is checked by the station that he uses.
func (d *Directory) judgeWarning(e Event, by ActorContext) Verdict {
	atDesk := by.Kind.Trusted() && hasAnyRole(by.Roles, dispatchRoles)
	isPerson := !slices.Contains(by.Roles, KioskRole) && !e.Actor.Resident() && !e.Actor.IsInput()
	allowed := true
	switch b := e.Body.(type) {
	case *WarningAnswered:
		allowed = atDesk || isPerson && slices.Contains(ownAnswers, b.Answer)
	case *WarningCounted:
		allowed = isPerson
	case *WarningRead:
		allowed = atDesk
	case *WarningSet:
		if atDesk {
			return d.judgeVersion(b, e.Prev)
		}
		allowed = false
	}
	if !allowed {
		return Verdict{Code: Forbidden}
	}
	return Verdict{Code: Accepted}
}

// judgeVersion refuses a version that was made without knowing the one in force. Nothing brings an ended warning back.
// prev has the version from which b was made, if that was not recorded yet.
func (d *Directory) judgeVersion(b *WarningSet, prev []Hash) Verdict {
	for k := len(d.Log) - 1; k >= 0; k-- {
		l := &d.Log[k]
		last, ok := l.Event.Body.(*WarningSet)
		switch {
		case !ok || last.Warning != b.Warning || !l.Verdict.Accepted():
		case last.Ended:
			return Verdict{Code: Ended, Lost: new(refOf(*l))}
		case len(prev) > 0 && lineOf(d.Log, prev[0]) == nil:
			return Verdict{Code: Parked}
		case last.Version >= b.Version, len(prev) > 0 && prev[0] != l.Event.ID:
			return Verdict{Code: Stale, Lost: new(refOf(*l))}
		default:
			return Verdict{Code: Accepted}
		}
	}
	return Verdict{Code: Accepted}
}
