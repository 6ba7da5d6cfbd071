package modemcheck

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"unicode"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/modem"
	"hivemesh/node/notifiers/modem/modemsim"
)

const boxNumber, adminsNumber, othersNumber = "13900000000", "13800138000", "13700000001"

// county is a post, a box with a modem, another box, and the admin's phone.
type county struct {
	t       *testing.T
	network *modemsim.Network
	module  *modemsim.Module
	admin   *modemsim.Phone
	testers map[alerts.StationID]*Tester

	mu       sync.Mutex
	handlers map[string]cluster.TopicHandler // by station and topic
	carry    func(body []byte, deliver func())
	lifeline string
	passedOn []string
}

type peer struct {
	*county
	self alerts.StationID
}

func (p peer) HandleTopic(topic string, h cluster.TopicHandler) { p.handlers[string(p.self)+topic] = h }

func (p peer) Cast(_ alerts.Priority, topic string, body []byte, to ...alerts.StationID) {
	name, _, _ := strings.Cut(topic, "/")
	p.carry(body, func() {
		if h := p.handlers[string(to[0])+name]; h != nil {
			h(topic, p.self, body)
		}
	})
}

func inCounty(t *testing.T, family modemsim.Make, f func(c *county)) {
	synctest.Test(t, func(t *testing.T) {
		c := &county{t: t, network: modemsim.NewNetwork(), testers: map[alerts.StationID]*Tester{}, handlers: map[string]cluster.TopicHandler{}}
		c.module, c.admin, c.carry = c.network.Module(boxNumber, family), c.network.Phone(adminsNumber), func(_ []byte, deliver func()) { deliver() }
		for _, s := range []alerts.StationID{"post", "box", "other"} {
			c.testers[s] = New(Config{
				Self: s, Peer: peer{c, s}, Trusted: func(s alerts.StationID) bool { return s == "post" },
				IsLifeline: func(number string) bool { c.mu.Lock(); defer c.mu.Unlock(); return number == c.lifeline },
			})
		}
		m := modem.New(modem.Config{
			Open: c.module.Open, OnText: func(context.Context, modem.Text) error { return nil },
			OnCall: c.testers["box"].Before(func(_ context.Context, from string) string {
				c.mu.Lock()
				defer c.mu.Unlock()
				c.passedOn = append(c.passedOn, from)
				return ""
			}),
		})
		defer m.Close()
		c.testers["box"].Attach(m)
		defer c.testers["box"].Close()
		synctest.Wait()
		f(c)
	})
}

func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// starts checks the code with which a test is refused, or "".
func (c *county) starts(from, at alerts.StationID, number, want string) {
	c.t.Helper()
	_, err := c.testers[from].Start(c.t.Context(), at, number)
	problem := &api.Problem{}
	if errors.As(err, &problem); problem.Code != want {
		c.t.Errorf("%s tests %s with %s: %v, want %q", from, at, number, err, want)
	}
	synctest.Wait()
}

func (c *county) latest() api.ModemTest {
	test, err := c.testers["post"].Latest(c.t.Context(), "box")
	if err != nil {
		c.t.Fatal(err)
	}
	return test
}

// answers picks up and presses a key, if there is one, and waits for the end of the call.
func (c *county) answers(key byte) {
	c.admin.PickUp()
	if pass(3 * time.Second); key != 0 {
		c.admin.Press(key)
	}
	pass(30 * time.Second)
}

func (c *county) rings(phone *modemsim.Phone) {
	phone.Dial(boxNumber)
	pass(10 * time.Second)
}

func (c *county) wantPassedOn(want ...string) {
	c.t.Helper()
	c.mu.Lock()
	defer c.mu.Unlock()
	if !slices.Equal(c.passedOn, want) {
		c.t.Errorf("calls passed on: %q, want %q", c.passedOn, want)
	}
}

func TestEachFailureIsFoundOnEachFamily(t *testing.T) {
	type module = *modemsim.Module
	const untaken = "volte skipped, text skipped, call skipped, speech skipped, key skipped, ring skipped"
	for name, want := range map[string]struct {
		broken       func(module)
		key          byte
		steps, words string
	}{
		"all is well": {key: '2'},
		"wrong port":  {broken: func(m module) { m.AnnounceElsewhere(true) }, key: '2'},
		"unplugged":   {broken: module.Unplug, steps: "card failed, network skipped, " + untaken, words: "查看设备"},
		"PIN":         {broken: func(m module) { m.SetPIN(true) }, steps: "card failed, network skipped, " + untaken, words: "PIN"},
		"no network":  {broken: func(m module) { m.SetNetwork(false) }, steps: "network failed, " + untaken, words: "天线"},
		"no VoLTE": {
			broken: func(m module) { m.SetVoLTE(false) }, steps: "volte failed, call failed, speech skipped, key skipped, ring failed", words: "开通 VoLTE",
		},
		"no credit":      {broken: func(m module) { m.Refuse(1) }, key: '2', steps: "text failed", words: "欠费"},
		"no speech":      {broken: func(m module) { m.SetSpeech(false) }, key: '1', steps: "speech failed", words: "不能语音播报"},
		"speech unheard": {key: '1', steps: "speech failed", words: "没有听到"},
		"no key":         {steps: "speech unsure, key failed", words: "DTMF"},
	} {
		for _, family := range []modemsim.Make{modemsim.Quectel, modemsim.SIMCom, modemsim.SIMComA76} {
			inCounty(t, family, func(c *county) {
				if want.broken != nil {
					want.broken(c.module)
				}
				c.starts("post", "box", "138 0013 8000", "")
				c.answers(want.key)
				c.rings(c.admin)
				pass(ringWithin)
				var steps []string
				test, words := c.latest(), ""
				for _, s := range test.Steps {
					if s.State != passed {
						steps, words = append(steps, s.Step+" "+s.State), words+s.Text.Zh
					}
					isHan := func(r rune) bool { return unicode.Is(unicode.Han, r) }
					if s.State == failed && (!strings.ContainsFunc(s.Text.Zh, isHan) || s.Text.En == "" || strings.ContainsFunc(s.Text.En, isHan)) {
						t.Errorf("%s: advice %+v", name, s.Text)
					}
				}
				if got := strings.Join(steps, ", "); got != want.steps || !strings.Contains(words, want.words) || test.Running {
					t.Errorf("%s, family %d: %s: %s", name, family, got, words)
				}
				if want.steps == "" && (c.module.Sent() != 1 || !slices.Equal(c.admin.Heard(), []string{testSpeech, ringHeard})) {
					t.Errorf("%s: %d parts sent, heard %q", name, c.module.Sent(), c.admin.Heard())
				}
				c.wantPassedOn()
			})
		}
	}
}

func TestOnlyTheAwaitedRingIsTaken(t *testing.T) {
	inCounty(t, modemsim.Quectel, func(c *county) {
		other := c.network.Phone(othersNumber)
		c.starts("post", "box", adminsNumber, "")
		c.rings(other) // during the test's call
		c.answers('2')
		c.rings(other)
		other.Withhold(true)
		c.rings(other)
		c.testers["box"].GiveWay()()
		if !c.latest().Running {
			t.Error("the wait for the ring was ended by another call")
		}
		c.rings(c.admin)
		c.wantPassedOn(othersNumber, othersNumber, "")
		c.rings(c.admin)
		c.wantPassedOn(othersNumber, othersNumber, "", adminsNumber)
	})
	inCounty(t, modemsim.Quectel, func(c *county) {
		c.starts("post", "box", adminsNumber, "")
		c.answers('2')
		c.mu.Lock()
		c.lifeline = adminsNumber
		c.mu.Unlock()
		c.rings(c.admin)
		c.wantPassedOn(adminsNumber)
	})
}

func TestWhatIsRefused(t *testing.T) {
	inCounty(t, modemsim.Quectel, func(c *county) {
		for _, number := range []string{"", "110", "1380013800", "+14155550100", "03166620110", "13800138000;+CMGD=1,4"} {
			c.starts("post", "box", number, "invalid")
		}
		c.starts("other", "box", adminsNumber, noAnswer)
		c.starts("post", "other", adminsNumber, noModem)
		c.starts("post", "older", adminsNumber, noAnswer)
		if c.module.Sent() > 0 {
			t.Fatal("a refused test sent a text")
		}
		for range testsAtOnce {
			c.starts("box", "box", adminsNumber, "")
			c.starts("post", "box", othersNumber, beingTested)
			c.testers["box"].GiveWay()()
			synctest.Wait()
		}
		c.starts("post", "box", adminsNumber, tooManyTests)
	})
}

func TestARequestStartsOneTestAndNoneLate(t *testing.T) {
	inCounty(t, modemsim.Quectel, func(c *county) {
		var late func()
		c.carry = func(body []byte, deliver func()) {
			if strings.Contains(string(body), adminsNumber) {
				late = deliver
			} else {
				deliver()
			}
		}
		c.starts("post", "box", adminsNumber, noAnswer)
		pass(time.Minute)
		if late(); c.latest().ID != "" {
			t.Error("a request that waited for a link started a test")
		}
		n := 0
		c.carry = func(_ []byte, deliver func()) {
			if n++; n != 4 { // the answer to the request is lost
				deliver()
			}
		}
		c.starts("post", "box", adminsNumber, "")
		if c.module.Sent() != 1 {
			t.Errorf("%d texts", c.module.Sent())
		}
	})
}
