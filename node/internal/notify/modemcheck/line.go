package modemcheck

import (
	"context"
	"sync/atomic"

	"hivemesh/alerts"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/sheet"
)

const lineTopic = "line-test"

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
	pickUpNow = alerts.Text{Zh: "手机正在响铃，请接听。", En: "The phone is ringing. Pick up."}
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
	// A gateway need not report ringing, so reaching a step passes all before it.
	reach := func(s step, state string, text alerts.Text) {
		s = max(s, step(current.Load()))
		current.Store(int64(s))
		for before := range s {
			r.note(before, passed, alerts.Text{})
		}
		r.note(s, state, text)
	}
	reach(lineGateway, running, alerts.Text{})
	result, err := dial(ctx, r.number, func(s sipline.State) {
		if s == sipline.Ringing {
			reach(linePickedUp, running, pickUpNow)
		} else {
			reach(lineKey, running, pressOne)
		}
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
