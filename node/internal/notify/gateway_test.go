package notify

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
)

// gateway stands for the line and its recordings in virtual time; package sipline is tested against real peers. A sample of its
// sound is a letter.
type gateway struct {
	mu       sync.Mutex
	cfg      sipline.Config
	down     bool
	refuses  bool
	saysEnds bool // it has the phrases for a warning's end
	lacks    []phrases.Word
	order    string // the recording of every warning that has one; empty: it is not here
	calls    []*lineCall
}

// lineCall rings for 35 seconds, unless it is picked up.
type lineCall struct {
	to, said string
	ended    bool
	acts     chan rune // 'p' picks up and listens, '1' and '2' are keys, 'b' is busy, 'x' loses the gateway
}

func withALine(t *testing.T, lines int, modem string, f func(*post, *gateway)) {
	atThePost(t, func(p *post) {
		p.gateway, p.settings = &gateway{}, config.Notifiers{SMS: modem, SIP: &config.SIP{Lines: lines}}
		p.restart()
		f(p, p.gateway)
	})
}

func (g *gateway) locked(f func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	f()
}

func (g *gateway) open(cfg sipline.Config) Dialler {
	g.cfg = cfg
	return g
}

func (*gateway) Close() error { return nil }

func (g *gateway) Condition() (c sipline.Condition) {
	g.locked(func() { c.Usable = !g.down })
	if !c.Usable {
		c.Trouble = errors.New("down")
	}
	return c
}

func (g *gateway) Call(ctx context.Context, to string, s sipline.Speech) (state sipline.State, err error) {
	c, last := &lineCall{to: to, said: heard(s.Say), acts: make(chan rune, 2)}, []int16(nil)
	g.locked(func() {
		if g.refuses {
			err = errors.New("403")
		} else {
			g.calls = append(g.calls, c)
		}
	})
	if err != nil {
		return sipline.NoAnswer, err
	}
	defer g.locked(func() { c.ended, c.said = true, c.said+heard(last) })
	report := func(state sipline.State) {
		if s.OnState != nil {
			s.OnState(state)
		}
	}
	report(sipline.Ringing)
	for state = sipline.NoAnswer; ; {
		select {
		case act := <-c.acts:
			switch act {
			case 'x':
				return state, errors.New("gone")
			case 'b':
				return sipline.Busy, nil
			case 'l': // picks up, and is still listening
				state = sipline.PickedUp
			case 'p':
				state = sipline.HeardOut
			default:
				if s.OnKey != nil {
					last = s.OnKey(act == '1')
				}
				return sipline.KeyPressed, nil
			}
			report(sipline.PickedUp)
		case <-ctx.Done():
			if state != sipline.NoAnswer && s.OnStop != nil {
				last = s.OnStop()
			}
			return state, nil
		case <-time.After(35 * time.Second):
			return state, nil
		}
	}
}

var spelled = map[phrases.Word]string{phrases.Keys: "keys", phrases.End: "end", phrases.Noted: "noted", phrases.SaidFine: "fine", phrases.HelpHeard: "help"}

func sound(text string) (out []int16) {
	for _, b := range []byte(text + ".") {
		out = append(out, int16(b))
	}
	return out
}

func heard(samples []int16) string {
	var text []byte
	for _, s := range samples {
		text = append(text, byte(s))
	}
	return string(text)
}

func (g *gateway) CanSay(c phrases.Call) (can bool) {
	g.locked(func() {
		can = !slices.Contains(g.lacks, c.Then) && (!c.Drill || !slices.Contains(g.lacks, phrases.Drill))
	})
	return can
}
func (*gateway) LacksForCalls() error                      { return nil }
func (*gateway) SayWord(w phrases.Word) []int16            { return sound(spelled[w]) }
func (*gateway) LacksForWarning(alerts.WarningTerms) error { return nil }
func (g *gateway) recording(context.Context, alerts.WarningVoice) (wav []byte) {
	g.locked(func() { wav = append(wav, g.order...) })
	return wav
}
func (*gateway) ForWarning(phrases.Warning) [][]byte { return nil }
func (g *gateway) CanSayWarning(w phrases.Warning) (can bool) {
	hasOrder := w.Order() != nil
	g.locked(func() {
		can = hasOrder || !w.Answered && (g.saysEnds || !w.Ended) && !slices.Contains(g.lacks, phrases.WarningKeys)
	})
	return can
}
func (*gateway) SayWarning(w phrases.Warning) (say []int16, orderEnd int, afterKey []int16) {
	if w.Ended && len(w.Holds) > 0 {
		return sound("over, " + w.Holds[0].Hazard + " holds"), 0, nil
	}
	if w.Ended {
		return sound("over"), 0, nil
	}
	if w.ForTownship {
		return sound("silent"), 0, sound("")
	}
	if order := w.Order(); order != nil {
		return sound(w.Terms.Hazard + " " + string(order)), len(order), sound("")
	}
	return sound(w.Terms.Hazard), 0, sound("")
}
func (*gateway) Say(c phrases.Call) []int16 {
	text := c.Category + "@" + c.Place.Grid + " " + spelled[c.Then]
	if c.Support {
		text = "support " + text
	}
	return sound(text)
}

// lineCalls checks how many calls the line has made, and how many of them go on.
func (p *post) lineCalls(after time.Duration, made, going int) {
	p.t.Helper()
	p.wait(after)
	p.gateway.mu.Lock()
	defer p.gateway.mu.Unlock()
	all := p.gateway.calls
	if open := slices.DeleteFunc(slices.Clone(all), func(c *lineCall) bool { return c.ended }); len(all) != made || len(open) != going {
		p.t.Fatalf("the line has made %d calls, of which %d go on; want %d and %d", len(all), len(open), made, going)
	}
}

func (p *post) callsTo(who alerts.PersonID) (out []lineCall) {
	number := p.notifier.numberOf(who)
	p.gateway.locked(func() {
		for _, c := range p.gateway.calls {
			if c.to == number {
				out = append(out, *c)
			}
		}
	})
	return out
}

func (p *post) acts(who alerts.PersonID, act rune) {
	calls := p.callsTo(who)
	calls[len(calls)-1].acts <- act
	p.wait(2 * time.Second)
}

// wasSaid checks the words of all the line's calls to a person.
func (p *post) wasSaid(who alerts.PersonID, want ...string) {
	p.t.Helper()
	if got := p.callsTo(who); !slices.EqualFunc(got, want, func(c lineCall, said string) bool { return c.said == said }) {
		p.t.Errorf("the calls to %s are %v, want %q", who, got, want)
	}
}

func (p *post) deskSees(in alerts.IncidentID, who alerts.PersonID, want string) {
	p.t.Helper()
	if got := p.steps(in, who).Call; got != want {
		p.t.Errorf("the desk sees the call to %s as %q, want %q", who, got, want)
	}
}
