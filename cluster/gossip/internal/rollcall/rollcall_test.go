package rollcall

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"hivemesh/alerts"
)

// county is stations whose memberlists never notice anything. A message arrives within its second, or is lost.
type county struct {
	ids   []alerts.StationID
	rolls map[alerts.StationID]*Roll // of those that run
	down  map[alerts.StationID]int   // how many others each shows as down
	lose  func(from alerts.StationID, m Message) bool
	sent  map[Kind]int
}

func newCounty(n int) *county {
	c := &county{rolls: map[alerts.StationID]*Roll{}, down: map[alerts.StationID]int{}, sent: map[Kind]int{}}
	for i := range n {
		c.ids = append(c.ids, alerts.StationID(fmt.Sprintf("%03d", i)))
	}
	for _, self := range c.ids {
		r := New(self, func(_ alerts.StationID, up bool) {
			if up {
				c.down[self]--
			} else {
				c.down[self]++
			}
		})
		for _, id := range c.ids {
			if id != self {
				r.Listed(id)
				r.Receive(Message{Kind: Here, Peer: id})
			}
		}
		c.rolls[self] = r
	}
	return c
}

func (c *county) send(from alerts.StationID, m Message) {
	c.sent[m.Kind]++
	to := c.rolls[m.Peer]
	if to == nil || c.lose != nil && c.lose(from, m) {
		return
	}
	to.Receive(Message{Kind: m.Kind, Peer: from, End: m.End})
	if m.Stream {
		c.rolls[from].Receive(Message{Kind: Dialled, Peer: m.Peer})
	}
	if m.Kind == Ask {
		c.send(m.Peer, Message{Kind: Here, Peer: from})
	}
}

func (c *county) run(seconds int) {
	for range seconds {
		for _, r := range c.rolls {
			r.Tick()
		}
		for _, id := range c.ids {
			if r := c.rolls[id]; r != nil {
				for _, m := range r.Due() {
					c.send(id, m)
				}
			}
		}
	}
}

func (c *county) allShowDown(t *testing.T, want int) {
	t.Helper()
	for id := range c.rolls {
		if c.down[id] != want {
			t.Fatalf("%s shows %d stations as down, want %d", id, c.down[id], want)
		}
	}
}

// The worst case: they die right after they were heard, and in one run.
func TestARunOfAnyLengthShowsAsDownInFiftySeconds(t *testing.T) {
	for _, dead := range []int{1, 30, 397} {
		c := newCounty(403)
		for i := range dead {
			delete(c.rolls, c.ids[(390+i)%403])
		}
		c.run(50)
		c.allShowDown(t, dead)
	}
}

func TestARelaysWordOnlyPutsOffTheQuestion(t *testing.T) {
	const linkEnds = 9 // seconds after a death
	for _, x := range []struct {
		honest       bool
		dead, within int
	}{{true, 1, 50}, {true, 30, 50}, {false, 1, askLinkedEvery + 50}} {
		c, ended := newCounty(40), false
		for _, r := range c.rolls {
			r.Linked = func(id alerts.StationID) bool { return !ended || c.rolls[id] != nil }
		}
		c.run(5 * askLinkedEvery)
		if c.sent[Ask] != 5*40 {
			t.Errorf("40 idle stations asked %d times in five periods", c.sent[Ask])
		}
		for _, id := range c.ids[:x.dead] {
			delete(c.rolls, id)
		}
		c.run(linkEnds)
		ended = x.honest
		c.run(x.within - linkEnds)
		c.allShowDown(t, x.dead)
	}
}

func TestWithoutPacketsAGapIsAnnouncedOverStreams(t *testing.T) {
	c := newCounty(10)
	c.lose = func(_ alerts.StationID, m Message) bool { return !m.Stream }
	for _, r := range c.rolls { // as when they first meet
		for _, s := range r.ring {
			s.doubt(r.now, redialEvery)
		}
	}
	c.run(60)
	c.allShowDown(t, 0)
	delete(c.rolls, c.ids[3])
	c.run(50)
	c.allShowDown(t, 1)
}

func TestAnIdleStationAsksOnceInTenSeconds(t *testing.T) {
	c := newCounty(40)
	c.run(100)
	if c.sent[Ask] != 400 || c.sent[Here] != 400 || c.sent[Gap]+c.sent[Dialled] != 0 {
		t.Errorf("40 stations sent in 100 s: %v", c.sent)
	}
}

func TestHeavyLossStartsNoStorm(t *testing.T) {
	c, rng := newCounty(40), rand.New(rand.NewPCG(1, 1))
	c.lose = func(alerts.StationID, Message) bool { return rng.IntN(3) == 0 } // dials too
	c.run(1000)
	c.allShowDown(t, 0)
	all := c.sent[Ask] + c.sent[Here] + c.sent[Gap] + c.sent[Dialled]
	if idle := 40 * 2 * 1000 / askEvery; all > 4*idle {
		t.Errorf("%d messages, and %d without loss: %v", all, idle, c.sent)
	}
	t.Log(c.sent)
}

func TestOneStationsWordTakesNobodyDown(t *testing.T) {
	c := newCounty(10)
	a, b := c.ids[2], c.ids[3]
	c.lose = func(from alerts.StationID, m Message) bool {
		return from == a && m.Peer == b || from == b && m.Peer == a
	}
	c.run(120)
	for _, id := range c.ids {
		if id != b && (c.down[id] == 1) != (id == a) {
			t.Errorf("%s shows %d stations as down", id, c.down[id])
		}
	}
	c.lose = nil
	c.run(askDownEvery)
	c.allShowDown(t, 0)
}

func TestMemberlistAloneBringsNobodyBack(t *testing.T) {
	c := newCounty(3)
	dead, r := c.ids[1], c.rolls[c.ids[0]]
	delete(c.rolls, dead)
	r.Unlisted(dead, false)
	c.run(shortPatience)
	if r.Listed(dead) {
		t.Error("a dead station is up again")
	}
}

func TestMemberlistAloneTakesNobodyDown(t *testing.T) {
	c := newCounty(5)
	healthy, r := c.ids[2], c.rolls[c.ids[0]]
	if !r.Unlisted(healthy, false) {
		t.Error("it is down before it was asked")
	}
	c.run(60)
	c.allShowDown(t, 0)
}
