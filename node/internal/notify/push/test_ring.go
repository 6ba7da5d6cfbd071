package push

import (
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/notifiers/ntfy"
)

const (
	testTopic = "test-ring"
	// testKeptFor is how long a test ring waits for an app that is just connecting. One that comes later has failed the test.
	testKeptFor = 30 * time.Second
	// quietTestAfter is how long after the ringing message the quieter one follows: time to stop the sound and lock the phone.
	quietTestAfter = 10 * time.Second
	// maxTestDelay is the longest wait that another station may ask for.
	maxTestDelay = time.Hour
)

// testRing shows a person that his phone rings. It is in memory only, and a person has one at a time.
type testRing struct {
	due  time.Time // by this machine's clock
	id   int64     // the same at all stations
	sent []ntfy.Message
}

type testForm struct {
	Person string        `cbor:"1,keyasint"`
	After  time.Duration `cbor:"2,keyasint"`
	ID     int64         `cbor:"3,keyasint"`
}

// next returns the message that is due, if any. The app plays the highest priority itself, so the first one rings even on a phone
// that mutes the app's notifications. Only the second proves that orders, corrections and ends are heard.
func (t *testRing) next(who alerts.PersonID) (ntfy.Message, bool) {
	switch since := time.Since(t.due); {
	case len(t.sent) == 0 && since >= 0:
		return ntfy.Message{
			ID: messageID(who, "test", t.id), Title: "【试响】蜂巢锁屏响铃", Priority: ringsOn,
			Text: "这不是警情。划掉这条通知，铃声就会停。然后请锁屏，十几秒后还有第二条。",
		}, true
	case len(t.sent) == 1 && since >= quietTestAfter:
		return ntfy.Message{
			ID: messageID(who, "quiet test", t.id), Title: "【试响】第二条：短提示音", Priority: popsUp,
			Text: "这不是警情。指令、更正和报警结束的通知都这样响。没有声音或锁屏上看不到，请在手机设置里打开 ntfy 通知的声音、悬浮（横幅）和锁屏显示。",
		}, true
	}
	return ntfy.Message{}, false
}

// TestRing rings a person's phones after a while, whatever his quiet hours, at every station where he may subscribe.
func (p *Pusher) TestRing(who alerts.PersonID, after time.Duration) {
	f := testForm{string(who), after, time.Now().UnixNano()}
	p.planTest(f)
	var to []alerts.StationID
	home := p.bell.Listener(who).Home
	for _, s := range p.bell.County.Stations() {
		if !s.Self && s.Alive && (s.Kind.Trusted() || s.ID == home) {
			to = append(to, s.ID)
		}
	}
	if b, err := wire.Canonical.Marshal(f); err == nil {
		p.peer.Cast(alerts.PriorityStatistic, testTopic+"/"+string(who), b, to...)
	}
}

// receiveTest takes a test from a post or centre, or from the person's own station.
func (p *Pusher) receiveTest(_ string, from alerts.StationID, b []byte) {
	var f testForm
	if wire.Tolerant.Unmarshal(b, &f) != nil || f.After < 0 || f.After > maxTestDelay {
		return
	}
	if who := p.bell.Listener(alerts.PersonID(f.Person)); len(who.Roles) > 0 && (who.Home == from || p.bell.Trusted(from)) {
		p.planTest(f)
	}
}

func (p *Pusher) planTest(f testForm) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.tests[alerts.PersonID(f.Person)] = &testRing{due: time.Now().Add(f.After), id: f.ID}
	p.ringTestsLocked()
}

func (p *Pusher) ringTestsLocked() {
	for who, t := range p.tests {
		m, due := t.next(who)
		if !due {
			if time.Since(t.due) > testKeptFor {
				delete(p.tests, who)
			}
			continue
		}
		m.Time = p.bell.Now()
		t.sent = append(t.sent, m)
		for _, s := range p.subscribers {
			if s.who.Person == who {
				p.server.Deliver(s.key, m)
			}
		}
	}
}
