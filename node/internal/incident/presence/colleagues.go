package presence

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/agreedtime"
)

// A station whose people may see others on their phones names them to other stations: it asks. Each of those answers with the
// positions of its own people that they may see, always with all of them, so that a lost message leaves nobody on a map. The
// station's hub decides who sees whom; this file decides which stations hear of it, and when.
//
// A county has too many stations to ask them all. Posts and centres are always asked, and name in their answers the other
// stations at which police or a leader are connected. Those are asked too, and ask back.

const (
	askTopic    = "colleagues-ask"
	answerTopic = "colleagues"
	// repeatEvery is how often a question or an answer is sent without a change; askedFor how long a question stands: two
	// messages may be lost.
	repeatEvery = 30 * time.Second
	askedFor    = 95 * time.Second
	// Moves are sent every movesEvery, and those of more than fewColleagues every api.ColleaguesLag: the link may be metered.
	movesEvery    = 5 * time.Second
	fewColleagues = 20
)

// Colleagues exchanges the positions that phones show.
type Colleagues struct {
	clock *agreedtime.Clock

	mu       sync.Mutex
	offer    api.ColleagueOffer
	asks     map[alerts.StationID]ask
	answers  map[alerts.StationID]answer
	asked    map[alerts.StationID]sentAsk
	answered map[alerts.StationID]sentAnswer
}

// ask is another station's question.
type ask struct {
	viewers []api.Participant
	wide    bool
	at      time.Time
}

// answer is another station's answer, in the parts in which it came.
type answer struct {
	parts [][]api.Colleague
	wide  []alerts.StationID
	at    time.Time
}

type sentAsk struct {
	body []byte
	at   time.Time
}

type sentAnswer struct {
	people []api.Colleague
	wide   []alerts.StationID
	at     time.Time
}

// cast is a message to be sent.
type cast struct {
	topic string
	body  []byte
	to    alerts.StationID
}

func newColleagues(clock *agreedtime.Clock) *Colleagues {
	return &Colleagues{
		clock: clock,
		asks:  map[alerts.StationID]ask{}, answers: map[alerts.StationID]answer{},
		asked: map[alerts.StationID]sentAsk{}, answered: map[alerts.StationID]sentAnswer{},
	}
}

// Colleagues returns the exchange of positions for phones.
func (t *Tracker) Colleagues() *Colleagues { return t.colleagues }

// Offer replaces what this station asks and sends. It takes effect at the next tick.
func (c *Colleagues) Offer(o api.ColleagueOffer) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.offer = o; !active(o) {
		clear(c.answers)
	}
}

// active reports whether a station must be known to others: one without viewers may still have a position to give.
func active(o api.ColleagueOffer) bool { return len(o.Viewers) > 0 || o.Holds }

// Others returns the viewers at the stations that ask, and the positions that other stations have sent. Those of a station that
// has fallen silent stay until they are too old.
func (c *Colleagues) Others() (asks map[alerts.StationID][]api.Participant, told []api.Colleague) {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.asks, func(_ alerts.StationID, a ask) bool { return time.Since(a.at) > askedFor })
	maps.DeleteFunc(c.answers, func(_ alerts.StationID, a answer) bool { return time.Since(a.at) > forgetPositionAfter })
	asks = make(map[alerts.StationID][]api.Participant, len(c.asks))
	for station, a := range c.asks {
		asks[station] = a.viewers
	}
	for _, station := range slices.Sorted(maps.Keys(c.answers)) {
		told = append(told, slices.Concat(c.answers[station].parts...)...)
	}
	return asks, slices.DeleteFunc(told, func(p api.Colleague) bool { return time.Since(p.Position.At) > forgetPositionAfter })
}

// receiveAsk stores a question. Errors wrap wire.ErrMalformed.
func (c *Colleagues) receiveAsk(from alerts.StationID, b []byte) error {
	a, ended, err := decodeAsk(b)
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if ended {
		delete(c.asks, from)
		delete(c.answered, from)
		return nil
	}
	a.at = time.Now()
	c.asks[from] = a
	return nil
}

// receiveAnswer stores one part of an answer. Errors wrap wire.ErrMalformed.
func (c *Colleagues) receiveAnswer(from alerts.StationID, b []byte) error {
	f, people, err := decodeAnswer(c.clock, b)
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	parts := make([][]api.Colleague, f.Parts)
	copy(parts, c.answers[from].parts)
	parts[f.Part] = people
	if active(c.offer) {
		c.answers[from] = answer{parts: parts, wide: f.Wide, at: time.Now()}
	}
	return nil
}

// dueAsks returns the questions to be sent. posts are the other posts and centres; near are other stations at which a
// leader may be.
func (c *Colleagues) dueAsks(posts, near []alerts.StationID, reachable map[alerts.StationID]bool) (out []cast) {
	c.mu.Lock()
	defer c.mu.Unlock()
	to := map[alerts.StationID]bool{}
	if active(c.offer) {
		for _, post := range posts {
			near = append(near, c.answers[post].wide...)
		}
		for station, a := range c.asks {
			if c.offer.Wide || a.wide {
				near = append(near, station)
			}
		}
		for _, station := range slices.Concat(posts, near) {
			to[station] = true
		}
	}
	for station := range c.asked {
		if !to[station] {
			delete(c.asked, station)
			delete(c.answers, station) // it will not say when these people are gone
			out = append(out, cast{askTopic, encodeAsk(api.ColleagueOffer{}), station})
		}
	}
	body := encodeAsk(c.offer)
	for station := range to {
		if last := c.asked[station]; reachable[station] && (!bytes.Equal(last.body, body) || time.Since(last.at) >= repeatEvery) {
			c.asked[station] = sentAsk{body, time.Now()}
			out = append(out, cast{askTopic, body, station})
		}
	}
	return out
}

// dueAnswers returns the answers to be sent. A post or centre introduces the stations that are none of posts.
func (c *Colleagues) dueAnswers(introduces bool, posts []alerts.StationID) (out []cast) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var wide []alerts.StationID
	for _, station := range slices.Sorted(maps.Keys(c.asks)) {
		if introduces && c.asks[station].wide && !slices.Contains(posts, station) && len(wide) < maxIntroduced {
			wide = append(wide, station)
		}
	}
	maps.DeleteFunc(c.answered, func(station alerts.StationID, _ sentAnswer) bool { return c.asks[station].at.IsZero() })
	for station, people := range c.offer.To {
		if last := c.answered[station]; c.asks[station].at.IsZero() || slices.Equal(last.wide, wide) && !last.outdated(people) {
			continue
		}
		c.answered[station] = sentAnswer{people, wide, time.Now()}
		for k, b := range encodeAnswer(c.clock, people, wide) {
			out = append(out, cast{fmt.Sprintf("%s/%d", answerTopic, k), b, station})
		}
	}
	return out
}

// outdated reports whether people must be sent now. The end of a ground for being seen never waits.
func (a sentAnswer) outdated(people []api.Colleague) bool {
	now := make(map[alerts.PersonID]*api.Colleague, len(people))
	for k := range people {
		now[people[k].Person] = &people[k]
	}
	moved := false
	for _, was := range a.people {
		is := now[was.Person]
		if is == nil || is.OnDuty != was.OnDuty || !slices.Equal(is.Alarms, was.Alarms) {
			return true
		}
		moved = moved || is.Position != was.Position
	}
	more, waited := len(people) > len(a.people), time.Since(a.at)
	if len(people) > fewColleagues {
		return waited >= repeatEvery || (more || moved) && waited >= api.ColleaguesLag
	}
	return waited >= repeatEvery || more || moved && waited >= movesEvery
}

// idle reports whether there is nothing to ask, to take back or to answer.
func (c *Colleagues) idle() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return !active(c.offer) && len(c.asked)+len(c.asks)+len(c.answered) == 0
}

// shareColleagues sends the questions and answers that are due.
func (t *Tracker) shareColleagues() {
	if t.colleagues.idle() || t.monitor.Shedding() {
		return
	}
	var posts []alerts.StationID
	reachable := map[alerts.StationID]bool{}
	for _, m := range t.peer.Members() {
		if m.Station == t.self.Station {
			continue
		}
		reachable[m.Station] = m.Alive && m.Format >= alerts.FormatTeam
		if m.Kind.Trusted() {
			posts = append(posts, m.Station)
		}
	}
	for _, m := range append(t.colleagues.dueAsks(posts, t.leadersStations(), reachable), t.colleagues.dueAnswers(t.self.Kind.Trusted(), posts)...) {
		t.peer.Cast(alerts.PriorityPosition, m.topic, m.body, m.to)
	}
}

// leadersStations returns where the leaders of the viewers' alarms acted last. They are found there while no post can be reached.
func (t *Tracker) leadersStations() (out []alerts.StationID) {
	t.colleagues.mu.Lock()
	viewers := t.colleagues.offer.Viewers
	t.colleagues.mu.Unlock()
	for _, i := range t.view.Open() {
		if !slices.ContainsFunc(viewers, func(p api.Participant) bool { return slices.Contains(p.Alarms, i.ID) }) {
			continue
		}
		leader := t.county.Rules().LeaderOf(i)
		for k := len(i.Log) - 1; k >= 0 && leader != ""; k-- {
			if e := &i.Log[k].Event; e.Actor == leader {
				out = append(out, e.Station)
				break
			}
		}
	}
	return out
}
