// Package bell has what all ways to ring a telephone share: what a message says, when it is over for a person, and how an answer
// becomes an event; and who is asked about an incident without an alarm. Packages push and notify decide whom to ring, and send.
//
// The rule not to break: a message cannot be deleted from a telephone. It has the standard clue card of its category and the
// name of the village, and nothing that anybody wrote.
package bell

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/access"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/county/rights"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/internal/incident/view"
)

const (
	// maxAnswers limits how often a person may change his answer to one incident by telephone: each is in the record for years.
	maxAnswers = 10
	// pagesKeptFor is how long the address of a village's pages is remembered: finding it looks at every station.
	pagesKeptFor = 10 * time.Second
)

// Config is what a Bell is made of.
type Config struct {
	Self    trust.Who
	Now     func() time.Time // the county's time
	Keyring *trust.Keyring
	County  *county.County
	People  *people.Registry
	View    *view.View
	Door    *submit.Door
	// PagesOf returns the address at which the people of a home station open their pages, or "".
	PagesOf func(home alerts.StationID, postsOnly bool) string
	Devices *access.Devices
}

// Bell is one station's. Its users reach the rooms below through it.
type Bell struct {
	Config

	mu      sync.Mutex
	pages   map[string]string          // cache of PagesOf
	origins map[alerts.PersonID]string // of the pages of those who have a device in Devices
	pagesAt time.Time
}

// New returns the bell of a station.
func New(cfg Config) *Bell { return &Bell{Config: cfg} }

// Listener returns a person as alarms see him, without a position; he has no roles if he has left.
func (b *Bell) Listener(id alerts.PersonID) alerts.Listener {
	p, _ := b.People.Person(id)
	who := rights.ListenerOf(p)
	who.Person, who.Station, who.Kind = id, b.Self.Station, b.Self.Kind
	who.LetIn = time.Unix(math.MaxUint32, 0) // never: a text or push is not the device that made her confidential report
	return who
}

// ListenerAt is Listener for a push address. One that she made or confirmed on an enrolled phone stands for that phone.
func (b *Bell) ListenerAt(id alerts.PersonID, a alerts.PushAddress) alerts.Listener {
	who := b.Listener(id)
	if a.Maker == "" && a.Through != "" {
		who.LetIn, who.OnDevice = a.Since, a.Through
	}
	return who
}

// Trusted reports whether a station is a post or centre, by its certificate.
func (b *Bell) Trusted(s alerts.StationID) bool {
	kind, _ := b.Keyring.Kind(s)
	return kind.Trusted()
}

// SummonsFor returns what a person has not answered by now.
func (b *Bell) SummonsFor(i *alerts.Incident, who alerts.Listener) (alerts.Summons, bool) {
	return b.County.Rules().SummonsFor(i, who, b.Now())
}

// Key names a summons among those of its incident, alike at every station.
func Key(s alerts.Summons) string {
	if !s.Event.IsZero() {
		return "a" + s.Event.Short()
	}
	return strconv.Itoa(s.Wave)
}

// callOf returns the call for support that a Key names, or nil.
func callOf(i *alerts.Incident, key string) *alerts.Support {
	named := func(e alerts.Hash) bool { return Key(alerts.Summons{Event: e}) == key }
	for k, s := range i.Support {
		if named(s.Event) || slices.ContainsFunc(s.Twins, named) {
			return &i.Support[k]
		}
	}
	return nil
}

// RefusesCall reports whether a Key names a call for support to which the person has said that he cannot go.
func RefusesCall(i *alerts.Incident, who alerts.PersonID, key string) bool {
	call := callOf(i, key)
	if call == nil {
		return false
	}
	refusal, _ := i.SupportReply(who, call, false)
	return refusal == nil
}

// SupportOver reports whether nobody in i needs support any more. Its alarm may go on.
func (b *Bell) SupportOver(i *alerts.Incident) bool { return i.MergeTarget(b.View.Shown).SupportOver() }

// Revision changes when an incident's category or place is corrected, and when it is said to be dangerous there.
func Revision(i *alerts.Incident) (revision string) {
	if alerts.Dangerous(i) {
		revision = "!"
	}
	if at := i.Raised.Place.Point; at != nil && i.Original != nil {
		if was := i.Original; was.Category != i.Raised.Category || was.Place.Point == nil || *was.Place.Point != *at {
			revision += alerts.Hash(sha256.Sum256(fmt.Append(nil, i.Raised.Category, *at))).Short()
		}
	}
	return revision
}

// Ending is why somebody who was summoned is not needed any more, in the words that he is sent.
type Ending string

// The endings. The empty one is none. One may say that an alarm is over only if it is: people pass that on.
const (
	StoodDown Ending = "报警已结束，请返回。"
	Cancelled Ending = "已结束，不用去了。"
	NotNeeded Ending = "您不用去了。"
	Enough    Ending = "人手已够，不用去了。"
	SaidFine  Ending = "本人已报平安。还要不要去，请问派出所。"
	Settled   Ending = "支援请求已结束，不用去支援了。"
	Done      Ending = "-" // the work is over, and he is sent nothing
)

// GoesOn takes back StoodDown.
const GoesOn Ending = "报警没有结束。"

// Restarts counts how often an alarm has begun again. It tells a later end from the first, which a receiver would drop as a repeat.
func Restarts(i *alerts.Incident) (n int) {
	for _, w := range i.Waves {
		if w.Continues {
			n++
		}
	}
	return n
}

// EndingFor returns why it is over for a person who was summoned to i, by its alarm or else by an assignment or a call for
// support. After a merge the other incident decides.
func (b *Bell) EndingFor(i *alerts.Incident, who alerts.Listener, alarm bool) Ending {
	i = i.MergeTarget(b.View.Shown)
	_, spare := i.ReleasedAsSurplus(who.Person)
	mayBeHidden := len(i.Corrections) > 0 || alarm && len(who.Roles) > 0 // by the desk, new rules or a merge
	rules, over := b.County.Rules(), alarm && !i.AlarmOpen()
	switch {
	case over && !rules.Discreet(i):
		return StoodDown
	case mayBeHidden && rules.ClassOf(who.Subject, i) == "": // he may not learn when a discreet one ends
		return NotNeeded
	case over:
		return StoodDown
	case i.Status == alerts.StatusCancelled, i.Status == alerts.StatusVoid:
		return Cancelled
	case i.Status.Closed() && len(i.Support) > 0 && i.Answers[who.Person].Step != alerts.KindOnScene:
		return StoodDown
	case i.Status.Closed():
		return Done
	case alerts.OrderTakenBack(i, who.Person):
		if _, called := b.SummonsFor(i, who); !called {
			return NotNeeded
		}
	case !alarm && i.SupportOver() && !slices.ContainsFunc(i.Assigned, func(a alerts.Assignment) bool { return a.Person == who.Person }):
		if i.AllSaidFine() == nil {
			return Settled
		}
		return SaidFine
	case spare:
		if _, again := b.SummonsFor(i, who); !again {
			return Enough
		}
	}
	return ""
}

// OpenAlarms returns the open incidents whose alarm has not ended.
func (b *Bell) OpenAlarms() []*alerts.Incident {
	return slices.DeleteFunc(b.View.Open(), func(i *alerts.Incident) bool { return !i.AlarmOpen() })
}

// EndingWords returns what a person is told of an ending. Two incidents may have the same title, so it has the number; and
// somebody who is on his way to another one, or is still called by one that reads the same, must not be sent home.
// alarms is the result of OpenAlarms.
func (b *Bell) EndingWords(e Ending, i *alerts.Incident, who alerts.PersonID, alarms []*alerts.Incident) string {
	thisOne := map[Ending]string{StoodDown: "这一起已结束", NotNeeded: "这一起您不用去了", GoesOn: "这一起没有结束"}[e]
	for _, other := range alarms {
		if thisOne != "" && other.Answers[who].Coming() && other.ID != i.MergeTarget(b.View.Shown).ID {
			return thisOne + Numbered(i) + "。您答应前往的另一起" + Numbered(other) + "仍在进行。"
		}
	}
	if other := b.stillOpen(i, who, alarms); other != nil && thisOne != "" {
		return thisOne + Numbered(i) + "。另一起" + Numbered(other) + "还没有结束。"
	}
	return string(e) + Numbered(i)
}

// ErrTooOften refuses an answer that was changed maxAnswers times.
var ErrTooOften = errors.New("the answer was changed too often")

// Answer records that a person is going to an incident, or is not. Saying the same again changes nothing. way is how the answer
// came, and key is the Key of the summons that it answers. Errors: ErrTooOften, and those of the door.
func (b *Bell) Answer(ctx context.Context, who alerts.Listener, i *alerts.Incident, going bool, way, key string) error {
	i = i.MergeTarget(b.View.Shown)
	id, step := who.Person, alerts.KindDeclined
	if going {
		step = alerts.KindAccepted
	}
	if err := b.County.Rules().May(who.Subject, alerts.Action(step), i); err != nil {
		return err
	}
	body, mark := &alerts.Responded{Step: step}, ""
	s, summoned := b.SummonsFor(i, who)
	askedAnew := summoned && callOf(i, Key(s)) == nil
	a := i.Answers[id]
	repeats := a.Step == step || going && a.Coming()
	if call := callOf(i, key); call != nil && (call.Fine == nil || a.Coming()) {
		body, mark = i.SupportReply(id, call, going)
	} else if repeats && !askedAnew {
		body = nil
	}
	if body == nil {
		return nil
	}
	before := 0
	for _, l := range i.Log {
		if l.Event.Actor == id && l.Event.BellWay() != "" {
			before++
		}
	}
	if before >= maxAnswers {
		return ErrTooOften
	}
	_, err := b.Door.Do(ctx, who.Subject, i.ID, alerts.BellClientID(way, before)+mark, nil, body)
	return err
}

// Link returns the address that opens an incident on somebody's page; "": there is none. It signs nobody in.
func (b *Bell) Link(who alerts.Subject, in alerts.IncidentID) string {
	return b.link(who, "/patrol#"+alerts.Number(in))
}

// PatrolLink is like Link, for the first page.
func (b *Bell) PatrolLink(who alerts.Subject) string { return b.link(who, "/patrol") }

// StationsLink is like Link, for the admins' page of stations.
func (b *Bell) StationsLink(who alerts.Subject) string { return b.link(who, "/admin#health.tab") }

// link prefers the origin from which his latest device came here: a browser has his key under no other.
func (b *Bell) link(who alerts.Subject, path string) string {
	b.mu.Lock()
	defer b.mu.Unlock()
	if time.Since(b.pagesAt) > pagesKeptFor {
		b.pages, b.origins, b.pagesAt = map[string]string{}, map[alerts.PersonID]string{}, time.Now()
		devices, _ := b.Devices.All()
		for _, d := range devices {
			b.origins[d.Person] = cmp.Or(d.Page, b.origins[d.Person])
		}
	}
	origin, seen := b.origins[who.Person]
	postsOnly := !seen && b.County.CurrentHome(who.Home) == b.Self.Station // he has not enrolled at his own station
	key := fmt.Sprint(who.Home, postsOnly)
	if _, known := b.pages[key]; !known {
		b.pages[key] = b.PagesOf(who.Home, postsOnly)
		if b.pages[key] == "" {
			b.pages[key] = b.PagesOf(b.Self.Station, false)
		}
	}
	if url := cmp.Or(origin, b.pages[key]); url != "" {
		return strings.TrimSuffix(url, "/") + path
	}
	return ""
}

// IsLandline reports whether a plain number takes no texts: it has an area code, or is a local one of seven or eight digits.
func IsLandline(number string) bool {
	return strings.HasPrefix(number, "0") && !strings.HasPrefix(number, "00") || len(number) == 7 || len(number) == 8
}
