// Package lifeline takes the calls and texts to a station's own telephone number. One from somebody who has signed up for it is
// a call for help; any other is a missed call in the desk's queue. Both enter through the same intake as a resident's report.
// Package notify has found out who it is, and keeps what is an answer.
//
// The rule not to break: caller ID proves nothing. Whatever a call raises is unconfirmed, and is nobody's by name in the record.
package lifeline

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"sync"
	"time"

	"go.uber.org/zap"
	"golang.org/x/time/rate"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/internal/notify/bell"
)

const (
	// helpAgainAfter is when a further ring is a new call for help although the first is still open: nobody has come.
	helpAgainAfter = 10 * time.Minute
	// missedAgainAfter is the same for a missed call.
	missedAgainAfter = 24 * time.Hour
	// Advertisers ring and text every number. The limit holds for strangers only, and for their calls and texts apart.
	missedEvery  = 6 * time.Minute
	missedAtOnce = 20
)

const (
	// heard is spoken where the modem can speak, and read answers a text.
	heard = "您的求助已经收到，马上有人给您回电话。情况紧急请再拨幺幺零或幺二零。"
	read  = "您的求助已经收到，马上有人给您回电话。情况紧急请再拨110或120。"
)

// mobile matches the numbers that people text from. The others are shops' and services'.
var mobile = regexp.MustCompile(`^1[3-9]\d{9}$`)

// Line is one station's number.
type Line struct {
	bell    *bell.Bell
	intake  intake.Intake
	monitor *monitor.Monitor

	mu        sync.Mutex
	earlier   map[caller]call
	strangers map[string]*rate.Limiter // by way
	news      intake.RepeatFilter
}

// caller keeps a missed call from hiding a call for help: she may have been signed up since.
type caller struct {
	number  string
	forHelp bool
	sealed  bool // these words must not join a missed call that is not sealed
}

type call struct {
	incident alerts.IncidentID
	until    time.Time // a ring before then raises nothing while the incident is open
	replied  bool      // a reply to each text could go on for ever with a machine
}

// New returns the line of a station.
func New(b *bell.Bell, in intake.Intake, m *monitor.Monitor) *Line {
	limit := func() *rate.Limiter { return rate.NewLimiter(rate.Every(missedEvery), missedAtOnce) }
	return &Line{
		bell: b, intake: in, monitor: m,
		earlier: map[caller]call{}, strangers: map[string]*rate.Limiter{api.ByCall: limit(), api.BySMS: limit()},
	}
}

// Message is a call or a text that is no answer.
type Message struct {
	Way    string // api.ByCall or api.BySMS
	Number string // in its plain spelling; empty if it was withheld
	Words  string
	People []alerts.Contact // all whom the number fits
	Home   api.StationInfo  // where a missed call is shown; without a place, at this station
	// About is the incident to which this station has just summoned Person at that number; both may be empty.
	About  alerts.IncidentID
	Person alerts.PersonID
}

// Taken is what became of a message.
type Taken struct {
	Say   string      // what to tell a lifeline once a desk has it; may be empty
	Event alerts.Hash // that sounds at the desk; zero: nothing does
	Alarm bool        // the event has raised one
}

// Take passes a message on to the desk. After an error a text must be offered again.
// Lifelines with different numbers raise help each: nobody knows which of them it was.
func (l *Line) Take(ctx context.Context, m Message) (taken Taken, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	forHelp := l.ringForHelpLocked
	if m.Way == api.BySMS {
		forHelp = l.textForHelpLocked
	}
	raised := map[string]bool{}
	for _, c := range m.People {
		if c.Lifeline() != "" && !raised[c.Phone] {
			one, failed := forHelp(ctx, caller{number: c.Phone, forHelp: true}, l.callForHelp(c, m), m)
			taken, err, raised[c.Phone] = cmp.Or(taken, one), errors.Join(err, failed), true
		}
	}
	who, stranger := caller{number: m.Number}, len(m.People) == 0
	switch {
	case len(raised) > 0:
	case m.Way == api.BySMS && stranger && !mobile.MatchString(m.Number):
		l.monitor.Dropped(m.Way, "service_number")
	case m.Way == api.ByCall && l.openLocked(who) != nil:
		l.monitor.Dropped(m.Way, "repeat")
	case stranger && !l.admitsStranger(m.Way):
	case m.Way == api.BySMS:
		taken.Event, err = l.otherTextLocked(ctx, who, m)
	default:
		_, err = l.raiseLocked(ctx, who, l.missedCall(m))
	}
	return taken, err
}

func (l *Line) ringForHelpLocked(ctx context.Context, who caller, report intake.Report, _ Message) (Taken, error) {
	taken := Taken{Say: heard}
	switch open := l.openLocked(who); {
	case open == nil:
		raised, err := l.raiseLocked(ctx, who, report)
		if err != nil {
			return Taken{}, err
		}
		taken.Event, taken.Alarm = raised.Event, true
	case open.MergeTarget(l.bell.View.Shown).Coming() == 0:
		taken.Event = l.addLocked(ctx, open, api.ByCall, againNote) // it sounds at the desk; the same words are added only once
	default:
		l.monitor.Dropped(api.ByCall, "repeat")
	}
	return taken, nil
}

func (l *Line) textForHelpLocked(ctx context.Context, who caller, report intake.Report, m Message) (Taken, error) {
	words := fmt.Sprintf(helpText, m.Words)
	taken := Taken{Event: l.addLocked(ctx, l.openLocked(who), api.BySMS, words)}
	if taken.Event.IsZero() {
		report.Note = words + " " + report.Note
		raised, err := l.raiseLocked(ctx, who, report)
		if err != nil {
			return Taken{}, err
		}
		l.news.Remember(raised.Incident, raised.Event, words)
		taken.Event, taken.Alarm = raised.Event, true
	}
	if c := l.earlier[who]; !c.replied {
		c.replied, taken.Say = true, read
		l.earlier[who] = c
	}
	return taken, nil
}

// otherTextLocked adds the words as a note even to a new missed call: then they sound at the desk.
func (l *Line) otherTextLocked(ctx context.Context, who caller, m Message) (alerts.Hash, error) {
	words, sealed := l.wordsOf(ctx, m)
	who.sealed = sealed
	report := l.missedCall(m)
	i := l.openLocked(who)
	if i == nil {
		raised, err := l.raiseLocked(ctx, who, report)
		if err != nil {
			return alerts.Hash{}, err
		}
		i, _ = l.bell.View.Incident(raised.Incident)
	}
	if added := l.addLocked(ctx, i, api.BySMS, words); !added.IsZero() {
		return added, nil
	}
	report.Note = words + " " + report.Note
	raised, err := l.raiseLocked(ctx, who, report)
	return raised.Event, err
}

// wordsOf returns what a missed call says of a text. Words about a sealed incident go into that one instead. If their writer may
// not write there, the missed call must be sealed.
func (l *Line) wordsOf(ctx context.Context, m Message) (words string, sealed bool) {
	words = fmt.Sprintf(otherText, m.Words)
	about, known := l.bell.View.Shown(m.About)
	if !known {
		return words, false
	}
	about = about.MergeTarget(l.bell.View.Shown)
	sealed = l.bell.County.Rules().Sealed(about)
	if sealed {
		if _, err := l.bell.Door.Do(ctx, l.bell.Listener(m.Person).Subject, about.ID, "", nil, &alerts.Note{Words: words}); err == nil {
			return fmt.Sprintf(sealedText, bell.Numbered(about), notesBy(m.Person, about)+1), false
		}
	}
	return words + summonedText + bell.Numbered(about), sealed
}

func notesBy(who alerts.PersonID, i *alerts.Incident) (n int) {
	for k := range i.Log {
		if e := &i.Log[k].Event; e.Kind == alerts.KindNote && e.Actor == who {
			n++
		}
	}
	return n
}

// addLocked adds words to an incident in its caller's name, unless it has them. It returns the event that has them, or
// zero: i may be nil, and the county's rules may let no reporter write notes.
func (l *Line) addLocked(ctx context.Context, i *alerts.Incident, way, words string) alerts.Hash {
	if i == nil {
		return alerts.Hash{}
	}
	if earlier, same := l.news.Find(i, words); same {
		l.monitor.Dropped(way, "repeat")
		return earlier
	}
	added, err := l.bell.Door.Do(ctx, l.subject(i.RaisedBy), i.ID, "", nil, &alerts.Note{Words: words})
	if err != nil && !errors.Is(err, api.ErrNotKept) { // that one is shown all the same
		return alerts.Hash{}
	}
	l.news.Remember(i.ID, added.Event, words)
	return added.Event
}

func (l *Line) admitsStranger(way string) bool {
	if l.strangers[way].Allow() {
		return true
	}
	l.monitor.Dropped(way, "too_many")
	l.monitor.Log().Warn("call or text of a stranger not passed to the desk: too many in this hour", zap.String("way", way))
	return false
}

func (l *Line) subject(by alerts.PersonID) alerts.Subject {
	return alerts.Subject{Person: by, Station: l.bell.Self.Station, Kind: l.bell.Self.Kind}
}

// raiseLocked raises a caller's report, to which his next calls and texts belong for a while.
func (l *Line) raiseLocked(ctx context.Context, who caller, report intake.Report) (api.Submitted, error) {
	by, again := alerts.MissedCaller(rand.Text()), missedAgainAfter
	switch {
	case who.forHelp:
		by, again = alerts.LifelineCaller(rand.Text()), helpAgainAfter
	case who.sealed:
		by = alerts.SealedCaller(rand.Text())
	}
	raised, err := l.intake.Raise(ctx, l.subject(by), "call", report)
	if err != nil {
		l.monitor.Log().Error("call or text to the station's number not kept", zap.Bool("for_help", who.forHelp), zap.Error(err))
	}
	if raised.Incident != "" { // it is shown even if the disk has failed
		l.earlier[who] = call{incident: raised.Incident, until: time.Now().Add(again)}
	}
	return raised, err
}

// openLocked returns a caller's earlier call if the desk still has it, or nil. One for help may have gone to another station.
func (l *Line) openLocked(who caller) *alerts.Incident {
	maps.DeleteFunc(l.earlier, func(_ caller, c call) bool { return time.Now().After(c.until) })
	if i, known := l.bell.View.Incident(l.earlier[who].incident); known {
		if target := i.MergeTarget(l.bell.View.Shown); !target.Status.Closed() && target.Ended == nil {
			return i
		}
	}
	for _, i := range l.bell.View.Open() {
		left := helpAgainAfter - l.bell.Now().Sub(i.ShownRaisedAt()).Abs()
		hers := who.forHelp && i.RaisedBy.RangForHelp() && i.Caller != nil && i.Caller.Number == who.number
		calls := i.AlarmOpen() && !i.AlarmHeld()
		if hers && calls && left > 0 {
			l.earlier[who] = call{incident: i.ID, until: time.Now().Add(left)}
			return i
		}
	}
	return nil
}
