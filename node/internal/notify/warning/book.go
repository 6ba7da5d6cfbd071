package warning

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// The words that events and the API share.
const (
	gotIt      = "got_it"
	away       = "away"
	reached    = "reached"
	sentToDoor = "sent_to_door"

	byPage = "page"
	byDesk = "desk"
	byEnd  = "end" // the text that says that it is over
)

// The ways of a try, besides api.BySMS and api.ByCall, which is by a modem.
const (
	ByLine        = "line"
	ByLoudspeaker = "loudspeaker"
)

// ByVoice is the way of an answer in a call that has played the whole recording.
const ByVoice = "voice"

// Result says how a try went.
type Result string

// The results. The first four are no tries in the sense of maxTries.
const (
	noWay       Result = "no_way"
	resting     Result = "resting"
	begun       Result = ""
	PutOff      Result = "put_off"
	Failed      Result = "failed"
	Busy        Result = "busy"
	NoAnswer    Result = "no_answer"
	WrongNumber Result = "wrong_number"
	NoKey       Result = "no_key"
	Sent        Result = "sent"
	Heard       Result = "heard" // the call has played the whole recording, with or without a key
)

// weight orders what is said of one try, as by two stations across a cut: the heaviest stands.
func (r Result) weight() int {
	return slices.Index([]Result{noWay, resting, begun, PutOff, Failed, Busy, NoAnswer, WrongNumber, NoKey, Sent, Heard}, r)
}

func (r Result) counts() bool { return r.weight() >= Failed.weight() }

func (r Result) wentOut() bool { return r.weight() > Failed.weight() }

// lacksWay reports whether no station could make the try. One that can will make the next.
func (r Result) lacksWay() bool { return r == noWay || r == resting }

// events are those of one warning.
type events struct {
	recorded []*alerts.Line // also those that were refused
	pending  []*alerts.Event
}

// mark tells one set of events from another.
type mark struct{ recorded, pending alerts.Hash }

func (ev *events) mark() (m mark) {
	for _, l := range ev.recorded {
		m.recorded = xor(m.recorded, l.Event.ID)
	}
	for _, e := range ev.pending {
		m.pending = xor(m.pending, e.ID)
	}
	return m
}

func xor(a, b alerts.Hash) alerts.Hash {
	for k := range a {
		a[k] ^= b[k]
	}
	return a
}

// group returns the events by warning. It takes those that are recorded out of pending.
func group(d *alerts.Directory, pending map[alerts.Hash]alerts.Event) map[string]*events {
	out := map[string]*events{}
	of := func(id string) *events {
		out[id] = cmp.Or(out[id], new(events))
		return out[id]
	}
	for k := 0; d != nil && k < len(d.Log); k++ {
		l := &d.Log[k]
		id := alerts.WarningOf(l.Event.Body)
		if id == "" {
			continue
		}
		delete(pending, l.Event.ID)
		of(id).recorded = append(of(id).recorded, l)
	}
	for _, e := range pending {
		ev := of(alerts.WarningOf(e.Body))
		ev.pending = append(ev.pending, &e)
	}
	return out
}

// book is the fold of one warning's events. Their order does not matter.
type book struct {
	versions
	from mark
	held bool // a restore has marked this version

	said     map[answerKey]said
	lastSaid map[alerts.PersonID]time.Time
	answers  map[alerts.PersonID]int // how often each has answered since everybody was asked
	byHand   map[string]said         // by village: a desk has reached somebody
	misled   map[string]bool         // by village: it has answered words that lost
	doors    map[string]time.Time
	numbers  map[string]counted
	tries    map[tryKey][]try // of this round, by number
	earlier  map[tryKey]bool  // made in an earlier round since everybody was asked
	texted   map[alerts.PersonID]bool
	spent    map[sender]int             // tries of this round
	facts    map[alerts.PersonID]int    // events by their maker
	replies  map[string][]*alerts.Event // by village, the oldest first
	read     map[replyKey]bool
}

type answerKey struct {
	person  alerts.PersonID
	village string
}

type said struct {
	answer, way string
	by          alerts.PersonID
	at          time.Time
	ofTownship  bool // it is not the village's answer
	earlier     int  // his answers before this one
}

type counted struct {
	*alerts.WarningCounted
	by          alerts.PersonID
	provisional bool
}

// tryKey has api.ByCall for the line too.
type tryKey struct {
	person alerts.PersonID
	way    string
}

func keyOf(person alerts.PersonID, way string) tryKey {
	if way == ByLine {
		way = api.ByCall
	}
	return tryKey{person, way}
}

type try struct {
	number  int
	result  Result
	by      sender
	at      time.Time
	answers int // that the person had given when it began
}

// sender is one way of one station.
type sender struct {
	station alerts.StationID
	way     string
}

// fold returns nil while only facts have arrived.
func fold(ev *events, mayTry func(alerts.StationID, alerts.PersonID) bool) *book {
	b := &book{
		from: ev.mark(), said: map[answerKey]said{}, byHand: map[string]said{}, doors: map[string]time.Time{}, numbers: map[string]counted{},
		tries: map[tryKey][]try{}, earlier: map[tryKey]bool{}, texted: map[alerts.PersonID]bool{}, spent: map[sender]int{},
		facts: map[alerts.PersonID]int{}, lastSaid: map[alerts.PersonID]time.Time{}, answers: map[alerts.PersonID]int{},
		misled: map[string]bool{}, replies: map[string][]*alerts.Event{}, read: map[replyKey]bool{}, versions: foldVersions(ev),
	}
	if b.WarningSet == nil {
		return nil
	}
	all, provisional := slices.Clone(ev.pending), make(map[*alerts.Event]bool, len(ev.pending))
	for _, e := range ev.pending {
		provisional[e] = true
	}
	for _, l := range ev.recorded {
		if l.Verdict.Accepted() {
			all = append(all, &l.Event)
		}
	}
	slices.SortFunc(all, byTime)
	for _, e := range all {
		b.facts[e.Actor]++
		switch body := e.Body.(type) {
		case *alerts.WarningAnswered:
			b.takeAnswer(e, body)
		case *alerts.WarningCounted:
			if had, ok := b.numbers[body.Village]; !ok || body.Order >= had.Order {
				b.numbers[body.Village] = counted{body, e.Actor, provisional[e]}
			}
		case *alerts.WarningReplied:
			b.replies[body.Village] = append(b.replies[body.Village], e)
		case *alerts.WarningRead:
			b.takeRead(body)
		case *alerts.WarningTried:
			for _, t := range body.Tries {
				if mayTry(e.Station, t.Person) {
					b.takeTry(e, body.Round, t)
				}
			}
		}
	}
	return b
}

func byTime(a, b *alerts.Event) int {
	return cmp.Or(a.At.Compare(b.At), bytes.Compare(a.ID[:], b.ID[:]))
}

func (b *book) takeAnswer(e *alerts.Event, a *alerts.WarningAnswered) {
	now := said{answer: a.Answer, way: a.Way, by: e.Actor, at: e.At, earlier: a.Earlier}
	switch {
	case a.Answer == sentToDoor: // he is on his way, whatever the version
		for _, v := range a.Villages {
			b.doors[v] = e.At
		}
	case b.isVoid(e):
		for _, v := range a.Villages {
			b.misled[v] = true
		}
	case a.Version < b.Asked:
	case a.Answer == reached:
		for _, v := range a.Villages {
			b.byHand[v] = cmp.Or(b.byHand[v], now)
		}
	default:
		b.lastSaid[e.Actor], b.answers[e.Actor] = e.At, max(b.answers[e.Actor], a.Earlier+1)
		for k, v := range slices.Concat(a.Villages, a.Told) {
			now.ofTownship = k >= len(a.Villages)
			if key := (answerKey{e.Actor, v}); a.Earlier >= b.said[key].earlier {
				b.said[key] = now
			}
		}
	}
}

func (b *book) takeTry(e *alerts.Event, round uint64, t alerts.WarningTry) {
	key, now := keyOf(t.Person, t.Way), try{t.Number, Result(t.Result), sender{e.Station, t.Way}, e.At, t.Answers}
	if t.Way == api.BySMS && now.result == Sent {
		b.texted[t.Person] = true
	}
	if b.isVoid(e) {
		return
	}
	if t.Person == holdMark {
		b.held = b.held || round == b.Version
		return
	}
	if round != b.Round {
		if round >= b.Asked && round < b.Round && now.result.wentOut() {
			b.earlier[key] = true
		}
		return
	}
	switch now.result {
	case begun:
		b.spent[now.by]++
	case PutOff:
		b.spent[now.by]--
	}
	list := b.tries[key]
	k, found := slices.BinarySearchFunc(list, t.Number, func(t try, number int) int { return t.number - number })
	if !found {
		b.tries[key] = slices.Insert(list, k, now)
	} else if now.result.weight() > list[k].result.weight() {
		list[k] = now
	}
}

// end returns when the warning was ended, or expires.
func (b *book) end() time.Time {
	if b.Ended {
		return b.changedAt
	}
	return time.Unix(b.Terms.Until, 0)
}

func (b *book) open(now time.Time) bool { return !b.Ended && now.Before(b.end()) }

func (b *book) state(now time.Time) string {
	switch {
	case b.Ended:
		return "ended"
	case b.open(now):
		return "open"
	}
	return "expired"
}

func rankOf(level string) int {
	return slices.Index([]string{"blue", "yellow", "orange", "red"}, level)
}

// wayFor is wayOf for one person: once a line has called him in place of a text, it goes on.
func (b *book) wayFor(who alerts.PersonID) string {
	if way := wayOf(b.Terms); way != api.BySMS || len(b.tries[tryKey{who, api.ByCall}]) == 0 {
		return way
	}
	return api.ByCall
}

// wayOf returns the strongest way of a warning: that of its tries. Calls ignore quiet hours.
func wayOf(t alerts.WarningTerms) string {
	switch {
	case t.Level == "red", t.Calls:
		return api.ByCall
	case t.Level == "orange":
		return api.BySMS
	}
	return byPage
}
