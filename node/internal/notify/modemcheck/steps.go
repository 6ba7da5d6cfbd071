package modemcheck

import (
	"cmp"
	"context"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/modem"
)

const (
	// ringWithin is how long the admin has to ring the modem.
	ringWithin = 2 * time.Minute
	// textValid is how long the network tries to deliver the test's text.
	textValid = 5 * time.Minute

	// testText fits one part, so that it holds the line no longer than it must.
	testText = "【蜂巢测试】这是站点短信模块的测试，不是报警，不用回复。"
	// Only the voice asks for heardKey. The screen asks for the other key if there is no voice, so the key tells both.
	testSpeech = "这是蜂巢站点的测试，不是报警。听清了请按2。"
	heardKey   = '2'
	ringHeard  = "测试来电已收到。有急事请拨幺幺零。"

	waiting, running, skipped = api.StepWaiting, api.StepRunning, api.StepSkipped
	passed, failed, unsure    = api.StepPassed, api.StepFailed, api.StepUnsure
)

type step int

const (
	card step = iota
	network
	volte
	text
	call
	speech
	key
	ring
)

type stepName struct{ id, zh, en string }

var stepNames = [...]stepName{
	card: {"card", "SIM 卡", "SIM card"}, network: {"network", "网络", "Network"}, volte: {"volte", "VoLTE", "VoLTE"},
	text: {"text", "发短信", "Text"}, call: {"call", "打电话", "Call"}, speech: {"speech", "语音播报", "Speech"},
	key: {"key", "按键", "Key"}, ring: {"ring", "接来电", "Incoming ring"},
}

func (s step) is(state string, t alerts.Text) stepForm { return stepForm{s, state, t.Zh, t.En} }

var (
	gaveWay = alerts.Text{Zh: "站点要发真实的短信或电话，测试已让路。请等报警结束后再测。",
		En: "The test gave way to a real text or call. Test again when the alarm is over."}
	volteUntold = alerts.Text{Zh: "模块不报告 VoLTE 的状态，以电话能否打通为准。",
		En: "The module does not tell whether VoLTE is on. The call shows whether that matters."}
	textSent = alerts.Text{Zh: "运营商已接收。请看手机是否收到；没收到就查号码和手机的拦截记录，再问运营商。",
		En: "The network took it. If it is not on the phone, check the number and the phone's blocked texts, then ask the operator."}
	pickUp = alerts.Text{Zh: "请接听，按语音说的数字键。接通后三秒还没有声音，请按 1。",
		En: "Pick up, and press the key that the voice names in Chinese. If you hear nothing for three seconds, press 1."}
	notPickedUp = alerts.Text{Zh: "电话没有接通。手机响了，就请重测并接听；没响，请核对号码、关掉陌生号码拦截，再问运营商这张卡是否欠费、能否打电话（物联网卡不能）。",
		En: "Nobody picked up. If the phone rang, test again and answer. If not, check the number and the phone's blocking of strangers, and ask the operator whether the card has credit and voice."}
	cannotSpeak = alerts.Text{Zh: "模块不能语音播报，报警电话只响铃、没有声音，内容要看短信。请向卖家要带中文语音合成（TTS）的固件，或换用手册列出的型号。",
		En: "The module cannot speak, so alarm calls ring and are silent. Ask the seller for firmware with Chinese text-to-speech (TTS), or use a model that the manual names."}
	notHeard = alerts.Text{Zh: "模块播报了，但您按的是 1，表示没有听到。请向卖家要能在通话中向对方播放中文语音（TTS）的固件。",
		En: "The module spoke, but you pressed 1 for silence. Ask the seller for firmware that plays Chinese text-to-speech (TTS) to the other side of a call."}
	maybeHeard = alerts.Text{Zh: "模块播报了，但没有按键来确认。如果没听到，请向卖家要能在通话中播放中文语音（TTS）的固件。",
		En: "The module spoke, but no key confirmed it. If you heard nothing, ask the seller for firmware that plays Chinese text-to-speech (TTS) in a call."}
	noKey = alerts.Text{Zh: "没有收到按键。如果按了，请技术人员按手册核对串口，并向卖家要能识别按键（DTMF）的固件。在此之前，大家可以回短信答复。",
		En: "No key arrived. If you pressed one, check the port against the manual, and ask the seller for firmware that detects keys (DTMF). Until then people can answer by text."}
	ringNow = alerts.Text{Zh: "请在两分钟内用这部手机回拨刚才的号码。站点会自己挂断，不会生成未接来电。",
		En: "Within two minutes, ring the modem's number from that phone. The station hangs up, and raises no missed call."}
	noRing = alerts.Text{Zh: "没有收到这部手机的来电，求助电话可能打不进来。如果拨了，请取消手机的隐藏号码，问运营商这张卡是否开通了来电显示和 VoLTE、有没有设呼叫转移，再按手册核对串口。",
		En: "No call came from that phone, so calls for help may not arrive. If you rang, let the phone show its number, ask the operator about the card's caller ID, VoLTE and call forwarding, and check the port against the manual."}
)

// run takes the steps of one test, and notes how each goes.
type run struct {
	modem  *modem.Modem // nil in the test of a line
	number string
	rang   <-chan struct{}
	note   func(s step, state string, text alerts.Text)
}

func (r run) all(ctx context.Context) {
	r.note(card, running, alerts.Text{})
	_ = r.modem.Check(ctx) // the condition has its result
	found := r.modem.Condition()
	if !r.passes(card, found.Card) || !r.passes(network, found.Network) {
		return
	}
	if found.TellsVoLTE {
		r.passes(volte, found.VoLTE)
	} else {
		r.note(volte, unsure, volteUntold)
	}
	r.text(ctx)
	if r.call(ctx) && found.VoLTE != nil {
		r.note(volte, unsure, alerts.Textf("电话经 2G 或 3G 打通了，但这些网络正在关停。%v", "The call went by 2G or 3G, which operators are closing. %v", found.VoLTE))
	}
	r.ring(ctx, found.Incoming)
}

func (r run) passes(s step, err error) bool {
	if err != nil {
		r.note(s, failed, alerts.TextOf(err))
	} else {
		r.note(s, passed, alerts.Text{})
	}
	return err == nil
}

func (r run) text(ctx context.Context) {
	r.note(text, running, alerts.Text{})
	if err := r.modem.Send(ctx, r.number, testText, textValid); err != nil {
		r.note(text, failed, alerts.Textf("短信没有发出去。请核对号码，再问运营商这张卡是否欠费、是否开通了短信。（%v）",
			"The text was not sent. Check the number, and ask the operator whether the card has credit and may send texts (%v).", err))
		return
	}
	r.note(text, passed, textSent)
}

// call reports whether the call was picked up.
func (r run) call(ctx context.Context) bool {
	r.note(call, running, pickUp)
	out, err := r.modem.Call(ctx, r.number, testSpeech)
	if !out.PickedUp {
		why := notPickedUp
		if err != nil {
			why = alerts.Textf("电话没有拨出去。请问运营商这张卡是否欠费、是否开通了语音和 VoLTE，再请技术人员按手册打开模块的 VoLTE。（%v）",
				"The call could not be dialled. Ask the operator whether the card has credit, voice and VoLTE, and switch on the module's VoLTE as the manual shows (%v).", err)
		}
		r.note(call, failed, why)
		r.note(speech, skipped, alerts.Text{})
		r.note(key, skipped, alerts.Text{})
		return false
	}
	r.note(call, passed, alerts.Text{})
	switch {
	case !r.modem.Condition().Speaks:
		r.note(speech, failed, cannotSpeak)
	case out.Key == heardKey:
		r.note(speech, passed, alerts.Text{})
	case out.Key == 0:
		r.note(speech, unsure, maybeHeard)
	default:
		r.note(speech, failed, notHeard)
	}
	if out.Key == 0 {
		r.note(key, failed, noKey)
	} else {
		r.note(key, passed, alerts.Text{})
	}
	return true
}

// ring waits for the admin's call. known is why the modem misses calls or texts, if the check has found a reason.
func (r run) ring(ctx context.Context, known error) {
	r.note(ring, running, ringNow)
	select {
	case <-r.rang:
	case <-ctx.Done():
	case <-time.After(ringWithin):
		var reason alerts.Text
		if known != nil {
			reason = alerts.TextOf(known)
		}
		r.note(ring, failed, cmp.Or(reason, noRing))
	}
}
