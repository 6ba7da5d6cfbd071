package notify

import (
	"slices"

	"errors"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/devices"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/notify/modemcheck"
	"hivemesh/node/internal/notify/operatortexts"
	"hivemesh/node/notifiers"
	"hivemesh/node/notifiers/modem"
)

// newModemRooms makes the rooms that share the modem or line. A station without one needs them too, to test those of others.
func (n *Notifier) newModemRooms() {
	n.operator = operatortexts.New(n.cfg.Dir, n.cfg.Peer.Now, n.cfg.Monitor)
	tests := modemcheck.Config{
		Self: n.bell.Self.Station, Peer: n.cfg.Peer, Trusted: n.bell.Trusted,
		IsLifeline: func(number string) bool { return slices.ContainsFunc(n.peopleAt(number), isLifeline) },
	}
	n.tester, n.lineTester = modemcheck.New(tests), modemcheck.NewForLine(tests)
}

// serialLine returns what opens the modem of carriers.sms. With auto it searches at every attempt, so that it finds a module that
// is plugged in later or comes back under another name. The empty name of no module fails as any missing port does.
func serialLine(machine devices.Machine, setting string) func() (modem.Port, error) {
	if setting != devices.Auto {
		return modem.Serial(setting)
	}
	return func() (modem.Port, error) { return modem.Serial(machine.ATPort())() }
}

// ModemTests returns what tests the modems of this and other stations.
func (n *Notifier) ModemTests() *modemcheck.Tester { return n.tester }

// LineTests returns what makes test calls by the lines of this and other stations.
func (n *Notifier) LineTests() *modemcheck.Tester { return n.lineTester }

// OperatorTexts returns the recent texts of the mobile operator, newest first.
func (n *Notifier) OperatorTexts() []api.OperatorText { return n.operator.Texts() }

// modemTrouble returns why the modem's texts or calls fail, or nil. It holds no number.
func (n *Notifier) modemTrouble() error {
	if n.modem == nil {
		return nil
	}
	return n.modem.Condition().Trouble
}

// Devices returns the states of the modem and the loudspeaker, as api.DeviceNone and the like.
func (n *Notifier) Devices() (modemState, loudspeaker string) {
	modemState, loudspeaker = api.DeviceNone, api.DeviceNone
	if trouble := n.modemTrouble(); errors.Is(trouble, modem.ErrStarting) {
		modemState = api.DeviceStarting
	} else if n.modem != nil {
		modemState = deviceState(trouble == nil)
	}
	if len(n.cfg.Settings.Loudspeaker) > 0 {
		w := n.way(byLoudspeaker) // nil: its program is missing
		loudspeaker = deviceState(w != nil && w.queue.Fault() == nil)
	}
	return modemState, loudspeaker
}

func deviceState(works bool) string {
	if works {
		return api.DeviceWorks
	}
	return api.DeviceFails
}

// troubles leaves out the errors of the queues: they may hold a number or a password, and troubles go to other stations.
func (n *Notifier) troubles() (out []monitor.Trouble) {
	add := func(code, zh, en string) {
		out = append(out, monitor.Trouble{Code: code, Text: alerts.Text{Zh: zh, En: en}})
	}
	if trouble := n.modemTrouble(); trouble != nil && !errors.Is(trouble, modem.ErrStarting) {
		text := alerts.Textf("短信模块有故障：%v。", "The modem does not work: %v.", trouble)
		add("modem_fails", text.Zh, text.En)
	}
	out = append(out, n.lineTroubles()...)
	switch _, loudspeaker := n.Devices(); {
	case loudspeaker != api.DeviceFails:
	case n.way(byLoudspeaker) == nil:
		add("loudspeaker_fails", "大喇叭放不出声音：设备上没有播放程序。请到“查看设备”里重选大喇叭；还不行就请技术人员安装 alsa-utils。",
			"The loudspeaker does not play: its program is missing. Choose an output under Look into the box; if that fails, have a technician install alsa-utils.")
	default:
		add("loudspeaker_fails", "大喇叭放不出声音：上一次播放出错了。请检查声卡和连线，再到“查看设备”里核对选的声卡。",
			"The loudspeaker does not play: its last announcement failed. Check the sound card and its cable, and the chosen card under Look into the box.")
	}
	for _, w := range n.ways {
		if fault := w.queue.Fault(); fault != nil && (w.group || w.name == api.ByWebhook) {
			why := alerts.Textf("连不上对方，或对方暂时不收。请检查本站能不能上网", "the receiver is out of reach or busy. Check that station's internet access")
			if errors.Is(fault, notifiers.ErrPermanent) {
				why = alerts.Textf("对方拒收。请向平台或群主核对地址和密钥是否还有效", "the receiver refuses them. Ask its owner whether the address and the secret still hold")
			}
			text := alerts.Textf("发往短信平台或工作群（%s）的消息发不出去：%s。", "Messages to the webhook or to a chat group (%s) fail: %s.", w.name, why)
			add("messages_fail", text.Zh, text.En)
			break
		}
	}
	return out
}
