package modemcheck

import (
	"context"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/sheet"
)

const lineTopic = "line-test"

// letRing is how long the admin is asked not to pick up. An analogue (FXO) port without answer supervision reports an answer
// once it has dialled, or when it hears ring-back music. Its SIP messages are those of a real answer; only their time differs.
const letRing = 15 * time.Second

// The steps of a line's test.
const (
	lineGateway step = iota
	lineRinging
	linePickedUp
	lineKey
)

var lineStepNames = []stepName{
	lineGateway: {"gateway", "连上网关", "Gateway"}, lineRinging: {"ringing", "手机响铃", "Ringing"},
	linePickedUp: {"picked_up", "接听", "Picked up"}, lineKey: {"key", "按键", "Key"},
}

var (
	pickUpLate    = alerts.Text{Zh: "请先让手机响 15 秒，再接听。", En: "Let the phone ring for 15 seconds, then pick up."}
	answeredEarly = alerts.Text{Zh: "拨号后不到 15 秒，网关就报告已接听。如果是您接早了，请重测，让手机响 15 秒再接。如果那时您还没接，没人接的电话也会被记为已听完：请技术人员打开网关模拟外线（FXO）的应答检测（反极性检测），并请运营商为这条线路开通反极信号。",
		En: "The gateway reported an answer within 15 seconds. If you picked up that early, test again and let it ring. If not, calls that nobody takes will count as heard: have a technician switch on answer supervision (polarity reversal) for the gateway's analogue (FXO) ports, and ask the telephone company for polarity reversal on the line."}
	pressOne  = alerts.Text{Zh: "听到说话后请按 1。听不到声音就不要按，直接挂断。", En: "Press 1 when you hear the voice. If you hear nothing, hang up without a key."}
	phoneBusy = alerts.Text{Zh: "手机占线或拒接了。请挂掉别的电话，关掉陌生号码拦截，再试一次。",
		En: "The phone was busy or rejected the call. End other calls, switch off its blocking of strangers, and test again."}
	wrongNumber = alerts.Text{Zh: "网关说没有这个号码。请核对手机号；号码没错，就请技术人员核对打外线要先拨的号（prefix）。",
		En: "The gateway does not know that number. Check it. If it is right, have a technician check the prefix for outside calls."}
	unanswered = alerts.Text{Zh: "电话没有接通。手机响了，就请重测并接听；没响，请核对号码、看手机有没有信号、关掉陌生号码拦截，再问运营商这条线路是否欠费、能否打手机。",
		En: "Nobody picked up. If the phone rang, test again and answer. If not, check the number, the phone's signal and its blocking of strangers, and ask the telephone company whether the line has credit and may call mobiles."}
	noLineKey = alerts.Text{Zh: "没有收到按键。如果按了，请技术人员把网关的按键方式（DTMF）设为 RFC 2833。如果听不到声音，请技术人员检查防火墙是否放行站点和网关之间的语音（RTP）。",
		En: "No key arrived. If you pressed one, have a technician set the gateway's DTMF mode to RFC 2833. If you heard nothing, have them check that the firewall passes sound (RTP) between the station and the gateway."}
)

// TestCall calls a number by a line and asks for a key. Its error says what to do, and holds no number.
type TestCall func(ctx context.Context, number string, onState func(sipline.State)) (sipline.State, error)

// NewForLine returns a tester of SIP lines that knows of no line yet.
func NewForLine(cfg Config) *Tester { return newTester(cfg, device{lineTopic, lineStepNames, noLine}) }

// AttachLine gives a tester of lines the station's own.
func (t *Tester) AttachLine(dial TestCall) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.takeSteps = func(r run, ctx context.Context) { r.line(ctx, dial) }
}

// JustCalled reports whether a caller is returning the latest test's call.
func (t *Tester) JustCalled(from string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.latest.called != "" && t.latest.called == sheet.PlainPhone(from)
}

func (r run) line(ctx context.Context, dial TestCall) {
	var current atomic.Int64
	// A gateway need not report ringing, so reaching a step passes all that were open before it.
	reach := func(s step, state string, text alerts.Text) {
		open := step(current.Load())
		s = max(s, open)
		current.Store(int64(s))
		for before := open; before < s; before++ {
			r.note(before, passed, alerts.Text{})
		}
		r.note(s, state, text)
	}
	reach(lineGateway, running, pickUpLate)
	dialled := time.Now()
	result, err := dial(ctx, r.number, func(s sipline.State) {
		if s == sipline.Ringing {
			reach(linePickedUp, running, pickUpLate)
			return
		}
		if time.Since(dialled) < letRing {
			verdict := failed
			if step(current.Load()) == linePickedUp { // it reported ringing first, as a good gateway does for a hasty admin
				verdict = unsure
			}
			reach(linePickedUp, verdict, answeredEarly)
			current.Store(int64(lineKey))
		}
		reach(lineKey, running, pressOne)
	})
	switch {
	case err != nil:
		reach(lineGateway, failed, alerts.Textf("电话没有打成：%v。", "The call failed: %v.", err))
	case result == sipline.KeyPressed:
		reach(lineKey, passed, alerts.Text{})
	case result == sipline.PickedUp, result == sipline.HeardOut:
		reach(lineKey, failed, noLineKey)
	case result == sipline.Busy:
		reach(lineRinging, failed, phoneBusy)
	case result == sipline.WrongNumber:
		reach(lineRinging, failed, wrongNumber)
	default:
		reach(lineRinging, failed, unanswered)
	}
}
