package notify

import (
	"errors"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/monitor"
	"hivemesh/node/notifiers/modem"
)

// Devices returns the states of the modem and the loudspeaker, as api.DeviceNone and the like.
func (n *Notifier) Devices() (modemState, loudspeaker string) {
	modemState, loudspeaker = api.DeviceNone, api.DeviceNone
	if w := n.way(api.BySMS); w != nil {
		fault := n.modem.Fault()
		if modemState = deviceState(fault == nil && w.queue.Fault() == nil); errors.Is(fault, modem.ErrStarting) {
			modemState = api.DeviceStarting
		}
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

// troubles leaves out the errors themselves: they may hold a number or a password, and troubles go to other stations.
func (n *Notifier) troubles() (out []monitor.Trouble) {
	add := func(code, zh, en string) {
		out = append(out, monitor.Trouble{Code: code, Text: alerts.Text{Zh: zh, En: en}})
	}
	modemState, loudspeaker := n.Devices()
	if modemState == api.DeviceFails {
		add("modem_fails", "短信模块不能用，短信和电话可能发不出去。请检查模块是否插好、天线是否接上、SIM 卡是否欠费或设了 PIN 码。",
			"The modem does not work, so texts and calls may fail. Check that it is plugged in with its aerial, and that the SIM card has credit and no PIN.")
	}
	if loudspeaker == api.DeviceFails {
		add("loudspeaker_fails", "大喇叭放不出声音。请检查声卡和连线；还不行就请技术人员在本站运行 hive status 查看原因。",
			"The loudspeaker does not play. Check the sound card and its cable; hive status at that station gives the reason.")
	}
	if slices.ContainsFunc(n.ways, func(w *way) bool { return (w.group || w.name == api.ByWebhook) && w.queue.Fault() != nil }) {
		add("messages_fail", "发往短信平台或工作群的消息发不出去。请技术人员在本站运行 hive status 查看原因。",
			"Messages to the webhook or to a chat group fail. hive status at that station gives the reason.")
	}
	return out
}
