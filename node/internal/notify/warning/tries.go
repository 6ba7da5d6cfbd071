package warning

import (
	"cmp"
	"math"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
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

// The results. Those before Failed are no tries in the sense of maxTries.
const (
	again       Result = "again"      // a desk has had the person tried anew since
	renumbered  Result = "renumbered" // his number was corrected since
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

// reached reports whether a text was sent, or somebody picked up.
func (r Result) reached() bool { return r.weight() >= NoKey.weight() }

// lacksWay reports whether no station could make the try. One that can will make the next.
func (r Result) lacksWay() bool { return r == noWay || r == resting }

// tryKey has api.ByCall for the line too, and byEnd or byEndCall for an end.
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
	answers int    // that the person had given when it began
	version uint64 // whose words it carries. New words always begin a round, so that is its round unless it says more
}

// sender is one way of one station.
type sender struct {
	station alerts.StationID
	way     string
}

// theEnd stands for the version that ends a warning, among those that take villages out.
const theEnd uint64 = math.MaxUint64

func tellsEnd(way string) bool { return way == byEnd || way == byEndCall }

// contact is what has reached a person, in all rounds.
type contact struct {
	words  uint64    // the latest version of which he has had the words
	at     time.Time // when he last got a text or picked up, since the words are what they are
	texted bool
	woken  bool   // he has said 收到, or heard the recording out
	end    uint64 // the latest end of which he was told
}

func (b *book) takeTry(e *alerts.Event, round uint64, t alerts.WarningTry) {
	key, now := keyOf(t.Person, t.Way), try{t.Number, Result(t.Result), sender{e.Station, t.Way}, e.At, t.Answers, max(round, t.Version)}
	c := b.contacts[t.Person]
	c.texted, c.woken = c.texted || t.Way == api.BySMS && now.result == Sent, c.woken || now.result == Heard
	if tellsEnd(t.Way) && now.result == Sent && !b.isVoid(e) {
		c.end = max(c.end, cmp.Or(t.Version, theEnd))
	}
	b.contacts[t.Person] = c
	switch {
	case t.Person == holdMark:
		b.held = b.held || round == b.Version && !b.isVoid(e)
		return
	case b.isVoid(e) || round > b.Round:
		return
	case round < b.Round:
		b.noteContact(key, now)
		return
	case now.result == again, now.result == renumbered:
		b.upTo[markKey{key, now.result}] = max(b.upTo[markKey{key, now.result}], t.Number)
		return
	case now.result == begun:
		b.spent[now.by]++
	case now.result == PutOff:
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

// markKey names how far a person's tries were set aside, and why: again or renumbered.
type markKey struct {
	tryKey
	why Result
}

// settleTries follows the last takeTry. What went to a wrong number has reached nobody; what a desk has had made again still has.
func (b *book) settleTries() {
	for key, list := range b.tries {
		wrong := b.upTo[markKey{key, renumbered}]
		for k, t := range list {
			if t.number > wrong {
				b.noteContact(key, t)
			}
			if t.number > max(wrong, b.upTo[markKey{key, again}]) || t.result == begun {
				continue
			}
			if list[k].result = again; t.result.counts() {
				b.spent[t.by]--
			}
		}
	}
}

func (b *book) noteContact(key tryKey, t try) {
	if t.version < b.worded || !t.result.wentOut() || tellsEnd(key.way) {
		return
	}
	b.tried[key] = true
	c := b.contacts[key.person]
	if t.result == Heard || t.result == Sent && key.way == api.BySMS {
		c.words = max(c.words, t.version)
	}
	if key.way != byPage && t.result.reached() && t.at.After(c.at) {
		c.at = t.at
	}
	b.contacts[key.person] = c
}
