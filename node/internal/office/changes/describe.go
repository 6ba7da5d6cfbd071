package changes

import (
	"cmp"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/devices"
)

// stationNames are the names of the county's villages and stations, the removed ones too.
type stationNames map[alerts.StationID]alerts.Text

func (h *History) stationNames() stationNames {
	names := stationNames{}
	for _, s := range h.county.FormerNames(alerts.KindStationsSet) {
		names[alerts.StationID(s.ID)] = alerts.Textf("%s（已删除）", "%s (removed)", s.Name)
	}
	all := h.county.Listed()
	name := alerts.StationNamer(all)
	for _, s := range all {
		names[s.ID] = alerts.Text{Zh: name(s), En: name(s)}
		if first := h.county.Entry(s.ID).ID; first != "" { // differs once its box was replaced
			names[first] = names[s.ID]
		}
	}
	return names
}

func (n stationNames) of(id alerts.StationID) alerts.Text {
	return cmp.Or(n[id], n[config.SuccessorOf(id)], alerts.Text{Zh: string(id), En: string(id)})
}

// describe says what one step did, or several versions of registers.
func (h *History) describe(d *alerts.Directory, batch []step, stations stationNames) []alerts.Text {
	s := batch[0]
	if s.lost() {
		return []alerts.Text{describeLost(s, stations)}
	}
	var line alerts.Text
	switch b := s.Event.Body.(type) {
	case *alerts.RegisterSet:
		return h.describeRegisters(batch, stations)
	case *alerts.ConfigSet:
		return h.describeDocument(d, s)
	case *alerts.AccessEnded:
		line = h.describeEnding(b)
	case *alerts.MapSet:
		before, _ := s.previous.(*alerts.MapSet)
		line = describeMap(before, b)
	case *alerts.StationExpelled:
		line = describeRetirement(s.Event, stations.of(b.Station))
	case *alerts.StationPlaced:
		line = alerts.Textf("%s划入片区 %s", "%s was placed in cell %s", stations.of(b.Station), b.Cell)
	case *alerts.CellChanged:
		line = alerts.Textf("设立或调整片区 %s", "cell %s was formed or changed", b.Cell)
		if b.Into != "" {
			line = alerts.Textf("片区 %s 并入 %s", "cell %s was merged into %s", b.Cell, b.Into)
		}
	case *alerts.PhraseSet:
		line = describePhrase(b)
	case *alerts.InputSet:
		line = describeInput(b)
	case *alerts.ReleaseSet:
		line = alerts.Textf("升级：上传了版本 %s", "upgrade: version %s was uploaded", b.Version)
		if b.Version == "" {
			line = alerts.Textf("升级：撤下了升级包", "upgrade: the release was withdrawn")
		}
	case *alerts.RolloutOrdered:
		line = alerts.Textf("升级：%s", "upgrade: %s", rolloutOrders[b.Order])
	case *alerts.SettingsSet:
		before, _ := s.previous.(*alerts.SettingsSet)
		return describeSettings(cmp.Or(before, new(alerts.SettingsSet)).Settings, b.Settings, stations.of(b.Place))
	case *alerts.MaintenanceAsked:
		return describeMaintenance(b, stations.of(b.Station))
	}
	return []alerts.Text{line}
}

func describeLost(s step, stations stationNames) alerts.Text {
	what := alerts.Textf("这次更改", "this change")
	if b, ok := s.Event.Body.(*alerts.RegisterSet); ok {
		what = alerts.Textf("对%s人员的更改", "a change of the people of %s", stations.of(b.Station))
	}
	return alerts.Textf("%s没有生效：另一次更改先记入了县记录。请核对现在的内容，需要的话再改一次。",
		"%s did not take effect, because another was recorded first; check what is in force, and make it again if need be", what)
}

// describeMap takes nil, and a MapSet without a hash, for no map.
func describeMap(before, after *alerts.MapSet) alerts.Text {
	name := func(m *alerts.MapSet) alerts.Text {
		if m == nil || m.SHA256.IsZero() {
			return alerts.Textf("没有底图", "no base map")
		}
		title := cmp.Or(m.Title, m.Credit)
		return alerts.Textf("“%s”（%.1f MB）", "%q (%.1f MB)", title, max(float64(m.Bytes)/(1<<20), 0.1))
	}
	return alerts.Textf("%s → %s", "%s → %s", name(before), name(after))
}

var rolloutOrders = map[alerts.RolloutOrder]alerts.Text{
	alerts.RolloutStart:  {Zh: "选定先行站点并开始", En: "started with the first stations"},
	alerts.RolloutStop:   {Zh: "暂停", En: "stopped"},
	alerts.RolloutResume: {Zh: "继续", En: "resumed"},
	alerts.RolloutRetry:  {Zh: "重试没有成功的站点", En: "stations that failed try again"},
	alerts.RolloutRest:   {Zh: "让其余站点跟上", En: "the rest follow"},
}

func describeInput(b *alerts.InputSet) alerts.Text {
	switch name := b.Settings.Name; {
	case b.Mode == alerts.InputRevoked:
		return alerts.Textf("设备接入：停用“%s”", "input %s was revoked", name)
	case b.Mode == alerts.InputTesting:
		return alerts.Textf("设备接入：测试“%s”，%d 分钟", "input %s is tested for %d minutes", name, b.Minutes)
	case b.Mode == alerts.InputPaused:
		return alerts.Textf("设备接入：暂停“%s”，%d 分钟", "input %s is paused for %d minutes", name, b.Minutes)
	case b.Version == 1:
		return alerts.Textf("设备接入：添加“%s”", "input %s was added", name)
	default:
		return alerts.Textf("设备接入：更改或恢复“%s”", "input %s was changed or resumed", name)
	}
}

func describePhrase(b *alerts.PhraseSet) alerts.Text {
	name := alerts.Text{Zh: cmp.Or(b.Name, "结束语"), En: cmp.Or(b.Name, "the closing words")}
	if b.SHA256.IsZero() {
		return alerts.Textf("喇叭和电话：删除录音“%s”", "recordings: the recording of %s was removed", name)
	}
	return alerts.Textf("喇叭和电话：录了“%s”", "recordings: %s was recorded", name)
}

var maintenanceActions = map[alerts.MaintenanceAction]alerts.Text{
	alerts.MaintenanceStatus:  {Zh: "查看了设备状况", En: "its status was read"},
	alerts.MaintenanceLog:     {Zh: "查看了设备日志", En: "its log was read"},
	alerts.MaintenanceBundle:  {Zh: "下载了诊断包", En: "its debug bundle was downloaded"},
	alerts.MaintenanceRestart: {Zh: "要求重启", En: "a restart was ordered"},
}

func describeMaintenance(b *alerts.MaintenanceAsked, station alerts.Text) (lines []alerts.Text) {
	if action, plain := maintenanceActions[b.Action]; plain {
		lines = append(lines, alerts.Textf("%s：%s", "%s: %s", station, action))
	}
	if b.Modem != "" {
		lines = append(lines, alerts.Textf("%s：短信模块选了“%s”", "%s: chosen as its modem: %s", station, devices.Name(b.Modem)))
	}
	if b.Loudspeaker != "" {
		lines = append(lines, alerts.Textf("%s：大喇叭选了“%s”", "%s: chosen as its loudspeaker: %s", station, devices.Name(b.Loudspeaker)))
	}
	return lines
}

// describeSettings gives the old value too, by which a slip can be taken back.
func describeSettings(before, after alerts.StationSettings, station alerts.Text) (lines []alerts.Text) {
	none := alerts.Textf("未填", "not set")
	text := func(s string) alerts.Text { return cmp.Or(alerts.Text{Zh: s, En: s}, none) }
	number := func(n *int) alerts.Text {
		if n == nil {
			return none
		}
		return alerts.Textf("%d", "%d", *n)
	}
	changed := func(zh, en string, from, to alerts.Text) {
		if from != to {
			lines = append(lines, alerts.Textf("%s：%s %s → %s", "%s: %s %s → %s", station, alerts.Text{Zh: zh, En: en}, from, to))
		}
	}
	changed("值班电话", "duty telephone", text(before.DutyNumber), text(after.DutyNumber))
	changed("每天短信", "texts a day", number(before.SMSPerDay), number(after.SMSPerDay))
	changed("每天电话", "calls a day", number(before.CallsPerDay), number(after.CallsPerDay))
	changed("每次预警", "texts for a warning", number(before.PerWarning), number(after.PerWarning))
	changed("运营商每小时", "operator's texts an hour", number(before.CardPerHour), number(after.CardPerHour))
	changed("运营商每天", "operator's texts a day", number(before.CardPerDay), number(after.CardPerDay))
	changed("局域网端口", "listener for inputs", text(before.Listen), text(after.Listen))
	changed("MQTT 服务器", "MQTT broker", text(before.Broker), text(after.Broker))
	switch {
	case after.Voter == nil || before.Voter != nil && *before.Voter == *after.Voter:
	case *after.Voter:
		lines = append(lines, alerts.Textf("%s：指定参加投票", "%s was named as a voter", station))
	default:
		lines = append(lines, alerts.Textf("%s：不再参加投票", "%s is to vote no more", station))
	}
	if lines == nil {
		lines = append(lines, alerts.Textf("%s：保存了设置", "%s: its settings were saved", station))
	}
	return lines
}
