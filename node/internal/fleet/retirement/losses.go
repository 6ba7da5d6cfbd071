package retirement

import (
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
)

// describe says what each way that is still open would take away.
func (o *Office) describe(b knownBox) api.Retirement {
	out := api.Retirement{Station: b.id, Place: o.cfg.County.Entry(b.id).ID, Name: b.name, Alive: b.member.Alive, Former: o.formerBoxes(b.id)}
	switch {
	case b.retired != 0:
		out.Retired = b.retired.String()
	case b.member.Station == "":
		out.Replace = []alerts.Text{alerts.Textf("这台设备配对后还没有连上来过。这次配对作废，之后可以重新配对。",
			"This box has not connected since it was paired. That pairing becomes void, and you can pair again.")}
		out.Expel = slices.Clone(out.Replace)
	default:
		place := o.lostAtPlace(b)
		out.Replace = slices.Concat(place, lostByReplacing(b))
		out.Expel = place
	}
	if b.retired != trust.Expelled {
		out.Expel = append(out.Expel, o.lostByExpelling(b)...)
		out.Unrung = o.cfg.People.Unrung(people.Prospect{Expel: b.id})
	}
	return out
}

// formerBoxes returns the boxes of the same place that are out of service but not expelled, the latest first.
func (o *Office) formerBoxes(id alerts.StationID) (out []api.FormerBox) {
	place := o.cfg.County.Entry(id).ID
	for _, n := range o.cfg.Keyring.Revocations() {
		samePlace := n.Station == id || place != "" && o.cfg.County.Entry(n.Station).ID == place
		if samePlace && n.Reason != trust.Expelled {
			out = append(out, api.FormerBox{Station: n.Station, At: alerts.Stamp(time.Unix(n.At, 0))})
		}
	}
	slices.SortStableFunc(out, func(a, b api.FormerBox) int { return time.Time(b.At).Compare(time.Time(a.At)) })
	return out
}

// lostAtPlace is what the village lacks until it has a box again.
func (o *Office) lostAtPlace(b knownBox) []alerts.Text {
	out := []alerts.Text{alerts.Textf("配上新设备之前，%s没有站点屏可用。人员名单和已上报的事都保留。",
		"%s has no kiosk until a box is paired with it. Its people and the reports that the county has are kept.", b.name)}
	if o.cfg.County.Entry(b.id).ID == "" {
		out = append(out, alerts.Textf("它还没有存进“村庄网格”，会从本页消失。要再配对，请先在那里添加它。",
			"It is not saved in the list of villages and stations, and will vanish from this page. Add it there before you pair again."))
	}
	if b.member.Modem {
		out = append(out, alerts.Textf("它的短信模块不再发短信、打电话，打给它的求助电话也没人接。", "Its modem sends no more texts, makes no calls, and takes no calls for help."))
	}
	if b.report != nil && b.report.Loudspeaker != api.DeviceNone {
		out = append(out, alerts.Textf("它接的大喇叭不再广播。", "Its loudspeaker falls silent."))
	}
	if names := o.cfg.InputsAt(b.id); len(names) > 0 {
		out = append(out, alerts.Textf("接在它上面的这些设备不能报警了：%s。请在“设备接入”里改到别的站点，或等新设备装好后重新测试。",
			"These inputs can raise nothing: %s. Move them to another station under Inputs, or test them again with the next box.",
			alerts.Text{Zh: strings.Join(names, "、"), En: strings.Join(names, ", ")}))
	}
	return out
}

func lostByReplacing(b knownBox) (out []alerts.Text) {
	if !b.member.Alive {
		out = append(out, alerts.Textf("它失联后收到的报警、文字和照片只存在它里面；它要是再也连不上，这些就丢了。",
			"Reports, words and photos that it took since it fell silent are only on its disk. They are lost unless it connects again."))
	}
	wipe := alerts.Textf("它联着网时，会先把只有它存着的内容交给派出所，再清空自己，重新显示配对码。",
		"When it is online, it hands what only it holds to a post, wipes itself, and shows a pairing code again.")
	if b.older() {
		wipe = alerts.Textf("它的程序是旧版，不会自己清空，也不会再显示配对码。还要用它，请先升级，或者事后重写它的硬盘。",
			"It runs an older release, which neither wipes itself nor shows a code again. To use it again, upgrade it first, or rewrite its disk afterwards.")
	}
	return append(out, wipe, alerts.Textf("在它那里登记的手机照常能用；它断网期间登记的，要重新邀请。",
		"Phones that enrolled there keep working. Those that enrolled while it was cut off need a new invitation."))
}

func (o *Office) lostByExpelling(b knownBox) []alerts.Text {
	wipe := alerts.Textf("它一联网就会清空自己。在那之前，拿到它的人可能看到里面的姓名、电话和报警。",
		"It wipes itself as soon as it is online. Until then, whoever has it may read its names, numbers and reports.")
	if b.older() {
		wipe = alerts.Textf("它的程序是旧版，不会自己清空。拿到它的人可能看到里面的姓名、电话和报警。",
			"It runs an older release, which never wipes itself. Whoever has it may read its names, numbers and reports.")
	}
	phones := alerts.Textf("在它那里登记的手机都不能再登录，要重新邀请。", "Phones that enrolled there no longer sign in, and need a new invitation.")
	if n := o.cfg.People.CountAt(b.id); n > 0 {
		phones = alerts.Textf("%s那里共有 %d 人。", "%s People who belong there: %d.", phones, n)
	}
	return []alerts.Text{
		alerts.Textf("它再发来的一律不算；还没传出来的报警、文字和照片就丢了。", "Nothing that it sends counts any more. Reports, words and photos that only it holds are lost."),
		wipe, phones,
	}
}

func (b knownBox) older() bool { return b.member.Station != "" && b.member.Format < alerts.FormatGrids }
