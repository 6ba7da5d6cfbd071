// Package lifeline takes the calls to a station's own telephone number. One from somebody who has signed up for it is a call for
// help; any other is a missed call in the desk's queue. Both enter through the same intake as a resident's report.
//
// The rule not to break: caller ID proves nothing. Whatever a call raises is unconfirmed, and is nobody's by name in the record.
package lifeline

import (
	"context"
	"crypto/rand"
	"maps"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"
	"golang.org/x/time/rate"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/bell"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/submit"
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
	helpCategories   = []string{"emergency", "help", "panic"}
	missedCategories = []string{"other", "service"}
)

const (
	helpNote   = "一键电话求助：登记过的号码拨了站点电话。来电号码不能证明身份，请立即回拨。地图上的位置是大概的，请按住址找。"
	missedNote = "未接来电：有人拨了站点电话，请回拨。地图上标的是站点，不是来电人的位置。"
	hiddenNote = "未接来电：有人拨了站点电话，号码未显示。"
	// unknownPlace stands for the words of a missed call's place, which would else be the station's name.
	unknownPlace = "地点不明"
	// heard is spoken where the modem can speak.
	heard = "您的求助已经收到，马上有人给您回电话。情况紧急请再拨幺幺零或幺二零。"
)

// Line is one station's number.
type Line struct {
	bell   *bell.Bell
	intake intake.Intake
	log    *zap.Logger

	mu      sync.Mutex
	earlier map[string]call // by number
	missed  *rate.Limiter
}

type call struct {
	incident alerts.IncidentID
	until    time.Time // a ring before then adds nothing while the incident is open
}

// New returns the line of a station.
func New(b *bell.Bell, log *zap.Logger) *Line {
	return &Line{
		bell: b, intake: intake.New(station{b.County, b.Door, b}), log: log,
		earlier: map[string]call{}, missed: rate.NewLimiter(rate.Every(missedEvery), missedAtOnce),
	}
}

// Ring takes a call; number is empty if it was withheld. It returns what to say to the caller, or "" to hang up.
func (l *Line) Ring(ctx context.Context, number string) (say string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	number = sheet.PlainPhone(number)
	contact, _ := l.bell.People.ByNumber(number)
	report, by, again := l.missedCall(contact, number), alerts.MissedCaller(rand.Text()), missedAgainAfter
	if contact.Bell != nil && contact.Bell.Lifeline != "" {
		report, by, again, say = l.callForHelp(contact), alerts.LifelineCaller(rand.Text()), helpAgainAfter, heard
	}
	if l.repeatsLocked(number) {
		return say
	}
	if say == "" && !l.missed.Allow() {
		l.log.Warn("missed call not passed to the desk: too many in this hour")
		return ""
	}
	self := l.bell.Self
	taken, err := l.intake.Raise(ctx, alerts.Subject{Person: by, Station: self.Station, Kind: self.Kind}, "call", report)
	if err != nil {
		l.log.Error("call to the station's number raised nothing", zap.Bool("for_help", say != ""), zap.Error(err))
		return ""
	}
	l.earlier[number] = call{taken.Incident, time.Now().Add(again)}
	return say
}

// repeatsLocked reports whether the desk still has an earlier call from the number.
func (l *Line) repeatsLocked(number string) bool {
	maps.DeleteFunc(l.earlier, func(_ string, c call) bool { return time.Now().After(c.until) })
	c, rang := l.earlier[number]
	if !rang {
		return false
	}
	i, known := l.bell.View.Incident(c.incident)
	if known {
		i = i.MergeTarget(l.bell.View.Shown)
	}
	return known && !i.Status.Closed() && i.Ended == nil
}

func (l *Line) callForHelp(c alerts.Contact) intake.Report {
	r := intake.Report{
		Category: l.category(helpCategories, true), Place: &alerts.Place{Words: c.Bell.Lifeline}, Note: helpNote,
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
func (l *Line) category(wanted []string, alarm bool) string {
	all := l.bell.County.Rules().Categories
	for _, id := range slices.Concat(wanted, slices.Sorted(maps.Keys(all))) {
		if c, ok := all[id]; ok && len(c.Rings) > 0 == alarm && !c.Sealed && !c.Test {
			return id
		}
	}
	return wanted[0]
}

// station implements intake.Station.
type station struct {
	*county.County
	*submit.Door
	bell *bell.Bell
}

func (s station) Now() time.Time { return s.bell.Now() }

func (s station) Person(id alerts.PersonID) (alerts.Person, bool) { return s.bell.People.Person(id) }
