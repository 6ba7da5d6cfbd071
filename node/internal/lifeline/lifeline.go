// Package lifeline takes the calls to a station's own telephone number. A call or text from somebody who has signed up for it is
// a call for help; any other call is a missed call in the desk's queue. Both enter through the same intake as a resident's report.
//
// The rule not to break: caller ID proves nothing. Whatever a call raises is unconfirmed, and is nobody's by name in the record.
package lifeline

import (
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"
	"golang.org/x/time/rate"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/bell"
	"hivemesh/node/internal/submit/intake"
	"hivemesh/node/sheet"
)

const (
	// helpAgainAfter is when a further ring is a new call for help although the first is still open: nobody has come.
	helpAgainAfter = 10 * time.Minute
	// missedAgainAfter is the same for a missed call.
	missedAgainAfter = 24 * time.Hour
	// Advertisers ring every number. Calls for help are not limited.
	missedEvery  = 6 * time.Minute
	missedAtOnce = 20
)

// Categories for each kind of call: the first that the county's rules have.
var (
	helpCategories   = []string{"emergency", "panic", "help"}
	missedCategories = []string{"other", "service"}
)

const (
	helpNote   = "一键电话求助：%s。请立即回拨，来电号码不能证明身份。地图上的位置是大概的，请按住址找。"
	textNote   = "短信求助：“%.300s” "
	missedNote = "未接来电：有人拨了站点电话，请回拨。地图上标的是站点，不是来电人的位置。"
	hiddenNote = "未接来电：有人拨了站点电话，号码未显示。"
	// unknownPlace stands for the words of a missed call's place, which would else be the station's name.
	unknownPlace = "地点不明"
	// heard is spoken where the modem can speak, and read answers a text.
	heard = "您的求助已经收到，马上有人给您回电话。情况紧急请再拨幺幺零或幺二零。"
	read  = "您的求助已经收到，马上有人给您回电话。情况紧急请再拨110或120。"
)

// Line is one station's number.
type Line struct {
	bell   *bell.Bell
	intake intake.Intake
	log    *zap.Logger

	mu      sync.Mutex
	earlier map[caller]call
	missed  *rate.Limiter
}

// caller keeps a missed call from hiding a call for help: she may have been signed up since.
type caller struct {
	number  string
	forHelp bool
}

type call struct {
	incident alerts.IncidentID
	until    time.Time // a ring before then adds nothing while the incident is open
}

// New returns the line of a station.
func New(b *bell.Bell, in intake.Intake, log *zap.Logger) *Line {
	return &Line{
		bell: b, intake: in, log: log,
		earlier: map[caller]call{}, missed: rate.NewLimiter(rate.Every(missedEvery), missedAtOnce),
	}
}

// Ring takes a call; number is empty if it was withheld. It returns what to say to the caller, or "" to hang up.
func (l *Line) Ring(ctx context.Context, number string) (say string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	number = sheet.PlainPhone(number)
	contact, _ := l.bell.People.ByNumber(number)
	switch {
	case contact.Lifeline() != "":
		if l.repeatsLocked(caller{number, true}) || l.raiseLocked(ctx, number, l.callForHelp(contact), alerts.LifelineCaller(rand.Text()), helpAgainAfter) {
			return heard
		}
	case l.repeatsLocked(caller{number, false}):
	case l.missed.Allow():
		l.raiseLocked(ctx, number, l.missedCall(contact, number), alerts.MissedCaller(rand.Text()), missedAgainAfter)
	default:
		l.log.Warn("missed call not passed to the desk: too many in this hour")
	}
	return ""
}

// Text takes a text that answers no alarm, and returns the reply, or "". Only one from a lifeline's number raises anything: the
// others are mostly the operator's.
func (l *Line) Text(ctx context.Context, number, words string) (reply string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	number = sheet.PlainPhone(number)
	contact, _ := l.bell.People.ByNumber(number)
	if contact.Lifeline() == "" || l.repeatsLocked(caller{number, true}) { // a reply to each text could go on for ever with a machine
		return ""
	}
	report := l.callForHelp(contact)
	report.Note = fmt.Sprintf(textNote, words) + report.Note
	if !l.raiseLocked(ctx, number, report, alerts.LifelineCaller(rand.Text()), helpAgainAfter) {
		return ""
	}
	return read
}

// raiseLocked reports whether the report was taken. Until again has passed, the same number adds nothing to it.
func (l *Line) raiseLocked(ctx context.Context, number string, report intake.Report, by alerts.PersonID, again time.Duration) bool {
	self := l.bell.Self
	taken, err := l.intake.Raise(ctx, alerts.Subject{Person: by, Station: self.Station, Kind: self.Kind}, "call", report)
	if err != nil {
		l.log.Error("call to the station's number raised nothing", zap.Bool("for_help", by.RangForHelp()), zap.Error(err))
		return false
	}
	l.earlier[caller{number, by.RangForHelp()}] = call{taken.Incident, time.Now().Add(again)}
	return true
}

// repeatsLocked reports whether the desk still has an earlier call from the number. One for help may have gone to another station.
func (l *Line) repeatsLocked(who caller) bool {
	maps.DeleteFunc(l.earlier, func(_ caller, c call) bool { return time.Now().After(c.until) })
	if c, rang := l.earlier[who]; rang {
		if i, known := l.bell.View.Incident(c.incident); known {
			if i = i.MergeTarget(l.bell.View.Shown); !i.Status.Closed() && i.Ended == nil {
				return true
			}
		}
	}
	return who.forHelp && slices.ContainsFunc(l.bell.View.Open(), func(i *alerts.Incident) bool {
		age := l.bell.Now().Sub(i.RaisedAt).Abs()
		return i.RaisedBy.RangForHelp() && i.AlarmOpen() && i.Caller != nil && i.Caller.Number == who.number && age < helpAgainAfter
	})
}

func (l *Line) callForHelp(c alerts.Contact) intake.Report {
	r := intake.Report{
		Category: l.category(helpCategories, true), Place: &alerts.Place{Words: c.Bell.Lifeline}, Note: fmt.Sprintf(helpNote, c.Bell.Lifeline),
		Caller: &alerts.CallerGiven{Name: c.Name, Number: c.Phone},
	}
	home := l.bell.Listener(c.ID).Home
	for _, s := range l.bell.County.Stations() {
		if s.ID == home {
			r.Scanned = &s
			return r
		}
	}
	// Her village's station was removed. She has not moved to the station that she rang.
	if at, known := intake.StationPlace(l.bell.County.Territory(), api.StationInfo{Place: l.bell.County.PlaceOf(home)}); known {
		at.Words, r.Place = r.Place.Words, &at
	}
	return r
}

// missedCall names the caller if the register has the number.
func (l *Line) missedCall(c alerts.Contact, number string) intake.Report {
	r := intake.Report{Category: l.category(missedCategories, false), Place: &alerts.Place{Words: unknownPlace}, Note: hiddenNote}
	if number != "" {
		r.Note, r.Caller = missedNote, &alerts.CallerGiven{Name: c.Name, Number: number}
	}
	return r
}

// category returns the first of wanted that has an alarm, or has none; else any such of the county's rules that is not sealed.
// A wanted one that the county has sealed still calls the police.
func (l *Line) category(wanted []string, alarm bool) string {
	all := l.bell.County.Rules().Categories
	for _, id := range slices.Concat(wanted, slices.Sorted(maps.Keys(all))) {
		if c, ok := all[id]; ok && len(c.Rings) > 0 == alarm && (!c.Sealed || slices.Contains(wanted, id)) && !c.Test {
			return id
		}
	}
	return wanted[0]
}
