package notify

import (
	"errors"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/notifiers"
	"hivemesh/node/notifiers/modem"
)

func (n *Notifier) troubles() []monitor.Trouble {
	return slices.Concat(n.modemTroubles(), n.lineTroubles(), n.loudspeakerTroubles(), n.messageTroubles(), n.settingTroubles(), n.budgetTroubles())
}

// faults returns why the latest messages of some ways failed. That may hold a number or a password, so it is only a detail.
func (n *Notifier) faults(names ...string) (out []alerts.Text) {
	for _, name := range names {
		if w := n.way(name); w != nil && w.trouble() != nil {
			out = append(out, alerts.Textf("%s不能用：%v", "%s does not work: %v", w.title(), w.trouble()))
		}
	}
	return out
}

func (n *Notifier) modemTroubles() []monitor.Trouble {
	err := n.modemTrouble()
	switch {
	case err == nil && n.modem != nil && !n.bell.Self.Kind.Trusted() && n.dutyIsLandline() && !n.tester.Speaks():
		return []monitor.Trouble{monitor.Troublef("duty_hears_nothing",
			"断网时派出所听不到这里的报警：值班电话是座机，收不到短信，而本站的短信模块不能播报。请在派出所的“设置”里改填值班手机，或换一个能播报的模块。",
			"When this box is cut off, the post hears nothing of its alarms: the duty telephone is a landline, which gets no text, and this modem cannot speak. "+
				"Give a duty mobile in the post's Settings, or fit a modem that speaks.")}
	case err == nil || errors.Is(err, modem.ErrStarting):
		return nil
	}
	return []monitor.Trouble{monitor.Troublef("modem_fails", "短信模块有故障，本站的短信和电话可能不通：%v。",
		"The modem does not work, so texts and calls may fail here: %v.", err).With(n.faults(api.BySMS, api.ByCall)...)}
}

func (n *Notifier) loudspeakerTroubles() []monitor.Trouble {
	if _, state := n.Devices(); state != api.DeviceFails {
		return nil
	}
	why := alerts.Textf("上一次播放出错了。请检查声卡和连线，再到“查看设备”里核对选的声卡。",
		"Its last announcement failed. Check the sound card and its cable, and the chosen card under Look into the box.")
	if n.way(byLoudspeaker) == nil {
		why = alerts.Textf("设备上没有播放程序。请到“查看设备”里重选大喇叭；还不行就换一台用镜像装的设备。",
			"Its program is missing. Choose an output under Look into the box; if that fails, replace the box with one made from the image.")
	}
	return []monitor.Trouble{monitor.Troublef("loudspeaker_fails", "大喇叭放不出声音，村里听不到广播。%s",
		"The loudspeaker does not play, so the village hears no announcement. %s", why).With(n.faults(byLoudspeaker)...)}
}

func (n *Notifier) messageTroubles() (out []monitor.Trouble) {
	for _, w := range n.ways {
		fault := w.trouble()
		if fault == nil || !w.group && w.name != api.ByWebhook {
			continue
		}
		why := alerts.Textf("连不上对方，或对方暂时不收。请检查本站能不能上网", "the receiver is out of reach or busy. Check that station's internet access")
		if errors.Is(fault, notifiers.ErrPermanent) {
			why = alerts.Textf("对方拒收。请向平台或群主核对地址和密钥是否还有效", "the receiver refuses them. Ask its owner whether the address and the secret still hold")
		}
		out = append(out, monitor.Troublef("messages_fail", "发往短信平台或工作群（%s）的消息发不出去：%s。",
			"Messages to the webhook or to a chat group (%s) fail: %s.", w.name, why).With(n.faults(w.name)...))
	}
	return out
}

// settingTroubles reports mistakes in the files that the settings name. Whoever wrote those has a shell.
func (n *Notifier) settingTroubles() []monitor.Trouble {
	strangers := n.strangers()
	if !n.unsent && len(strangers) == 0 {
		return nil
	}
	t := monitor.Troublef("carriers_wrong", "通知的设置有错，有的人或工作群收不到消息。请技术人员在本站运行 hive status，按提示改正。",
		"The settings for notifying have mistakes, so some people or groups get no messages. Have a technician run hive status here, and correct them.").With(n.problems...)
	for _, who := range strangers {
		t = t.With(alerts.Textf("%s：名册里没有 %s，不会通知此人。请写 hive people list 列出的编号，不要写姓名",
			"%s: %s is in no register of people and will not be notified; write the id that hive people list shows, not the name", n.cfg.Settings.Contacts, who))
	}
	return []monitor.Trouble{t}
}

func (n *Notifier) budgetTroubles() (out []monitor.Trouble) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, w := range n.ways {
		if used := n.budget.Used[w.name]; used > 0 && !n.withinBudgetLocked(w.name, true) {
			out = append(out, monitor.Troublef("budget_used_up", "今天的%s额度已用完，本站不再用它叫人。已用 %d 次，零点恢复。如果常常不够，请到“站点”页点“设置”，调高限额。",
				"%s: today's budget is used up after %d, so this station calls nobody that way until midnight. If that happens often, raise the budget in the station's Settings.", w.title(), used))
		}
	}
	return out
}
