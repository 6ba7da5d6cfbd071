// Package lifeline takes the calls and texts to a station's own telephone number. One from somebody who has signed up for it is
// a call for help; any other is a missed call in the desk's queue. Both enter through the same intake as a resident's report.
//
// The rule not to break: caller ID proves nothing. Whatever a call raises is unconfirmed, and is nobody's by name in the record.
package lifeline

import (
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
	"hivemesh/node/sheet"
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

// Ring takes a call; number is empty if it was withheld. returned says that the station has just called that number. Ring
// returns what to say to the caller, or "".
func (l *Line) Ring(ctx context.Context, number string, returned bool) (say string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	contact, known := l.bell.People.ByNumber(number)
	who := caller{number: sheet.PlainPhone(number), forHelp: contact.Lifeline() != ""}
	var err error
	switch open := l.openLocked(who); {
	case open != nil && who.forHelp && open.MergeTarget(l.bell.View.Shown).Coming() == 0:
		l.addLocked(ctx, open, api.ByCall, againNote) // it sounds at the desk; the same words are added only once
	case open != nil:
		l.monitor.Dropped(api.ByCall, "repeat")
	case who.forHelp:
		report := l.callForHelp(contact)
		if returned {
			report.Note += returnedNote
		}
		_, err = l.raiseLocked(ctx, who, report)
	case returned:
		l.monitor.Dropped(api.ByCall, "returned")
	case known || l.admitsStranger(api.ByCall):
		_, err = l.raiseLocked(ctx, who, l.missedCall(contact, who.number))
	}
	if err != nil {
		l.monitor.Dropped(api.ByCall, "failed")
	} else if who.forHelp {
		return heard
	}
	return ""
}

// Text is a text that is neither the answer to a summons nor a plain reply.
type Text struct {
	Number, Words string
	// Stray marks what reads as an answer, such as "1", although this station has sent that number no summons.
	Stray bool
	// About is the incident to which this station last summoned Person at that number; both may be empty.
	About  alerts.IncidentID
	Person alerts.PersonID
}

// Text passes a text on to the desk, and returns the reply, or "". After an error it must be offered again.
func (l *Line) Text(ctx context.Context, t Text) (reply string, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	contact, known := l.bell.People.ByNumber(t.Number)
	who := caller{number: sheet.PlainPhone(t.Number), forHelp: contact.Lifeline() != ""}
	stranger := !known && t.About == ""
	switch {
	case who.forHelp:
		return l.textForHelpLocked(ctx, who, contact, fmt.Sprintf(helpText, t.Words))
	case t.Stray:
		l.monitor.Dropped(api.BySMS, "plain_reply")
	case stranger && !mobile.MatchString(who.number):
		l.monitor.Dropped(api.BySMS, "service_number")
	case !stranger || l.admitsStranger(api.BySMS):
		return "", l.otherTextLocked(ctx, who, contact, t)
	}
	return "", nil
}

func (l *Line) textForHelpLocked(ctx context.Context, who caller, contact alerts.Contact, words string) (reply string, err error) {
	if i := l.openLocked(who); i == nil || !l.addLocked(ctx, i, api.BySMS, words) {
		report := l.callForHelp(contact)
		report.Note = words + " " + report.Note
		raised, err := l.raiseLocked(ctx, who, report)
		if err != nil {
			return "", err
		}
		l.news.Remember(raised.Incident, raised.Event, words)
	}
	c := l.earlier[who]
	if c.replied {
		return "", nil
	}
	c.replied = true
	l.earlier[who] = c
	return read, nil
}

// otherTextLocked adds the words as a note even to a new missed call: then they sound at the desk.
func (l *Line) otherTextLocked(ctx context.Context, who caller, contact alerts.Contact, t Text) error {
	words, sealed := l.wordsOf(ctx, t)
	who.sealed = sealed
	report := l.missedCall(contact, who.number)
	i := l.openLocked(who)
	if i == nil {
		report.Note = textedNote
		raised, err := l.raiseLocked(ctx, who, report)
		if err != nil {
			return err
		}
		i, _ = l.bell.View.Incident(raised.Incident)
	}
	if i != nil && l.addLocked(ctx, i, api.BySMS, words) {
		return nil
	}
	report.Note = words + " " + textedNote
	_, err := l.raiseLocked(ctx, who, report)
	return err
}

// wordsOf returns what a missed call says of a text. Words about a sealed incident go into that one instead. If their writer may
// not write there, the missed call must be sealed.
func (l *Line) wordsOf(ctx context.Context, t Text) (words string, sealed bool) {
	words = fmt.Sprintf(otherText, t.Words)
	about, known := l.bell.View.Shown(t.About)
	if !known {
		return words, false
	}
	about = about.MergeTarget(l.bell.View.Shown)
	sealed = l.bell.County.Rules().Sealed(about)
	if sealed {
		if _, err := l.bell.Door.Do(ctx, l.bell.Listener(t.Person).Subject, about.ID, "", nil, &alerts.Note{Words: words}); err == nil {
			return fmt.Sprintf(sealedText, bell.Numbered(about), notesBy(t.Person, about)+1), false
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

// addLocked adds words to an incident in its caller's name, unless it has them. It reports whether it has them now: the
// county's rules may let no reporter write notes.
func (l *Line) addLocked(ctx context.Context, i *alerts.Incident, way, words string) bool {
	if _, same := l.news.Find(i, words); same {
		l.monitor.Dropped(way, "repeat")
		return true
	}
	added, err := l.bell.Door.Do(ctx, l.subject(i.RaisedBy), i.ID, "", nil, &alerts.Note{Words: words})
	if err != nil && !errors.Is(err, api.ErrNotKept) { // that one is shown all the same
		return false
	}
	l.news.Remember(i.ID, added.Event, words)
	return true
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
