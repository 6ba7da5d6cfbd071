package rollout

import (
	"cmp"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/fleet/guard"
)

var states = map[state]struct {
	group  api.UpgradeGroup
	zh, en string
}{
	wentBack:  {api.GroupFailed, "已退回原来的版本。", "It went back to its previous version. "},
	refused:   {api.GroupFailed, "没有安装。", "It refused the release. "},
	silent:    {api.GroupFailed, "轮到它升级后一直没有回音。请让村里查看设备的电源和网络。", "It has not answered since its turn began. Have somebody check the box's power and link."},
	takenBack: {api.GroupFailed, "升级后又被人换回了旧版本。要再升级，请选“重试”。", "Somebody put an older version back by hand. Retry to upgrade it again."},

	noKey:       {api.GroupUnable, "没有发布公钥。请技术人员把本县现有的 release.pub 放到它的 /etc/hive，或手动升级。", "It has no release key. Have a technician put the county's existing release.pub into its /etc/hive, or upgrade it by hand."},
	wrongKey:    {api.GroupUnable, "它的发布公钥与升级包的签名不符。请技术人员核对它的 /etc/hive/release.pub。", "Its release key did not sign this release. Have a technician check its /etc/hive/release.pub."},
	noInstaller: {api.GroupUnable, "没有安装程序，或安装程序没有响应。请技术人员用软件包安装，或手动升级。", "It has no installer that answers. Have a technician install it from the package, or upgrade it by hand."},
	noPackage:   {api.GroupUnable, "升级包里没有适合它的处理器的软件包。请提供升级包的人员补上。", "The release has no package for its processor. Ask whoever supplied the release to add one."},
	tooOld:      {api.GroupUnable, "程序太旧，不能远程升级。请技术人员手动升级。", "Its program is too old for upgrades over the mesh. Have a technician upgrade it by hand."},

	unheard:     {api.GroupWaiting, "现在联系不上。它联网后会自己跟上。", "It cannot be reached. It catches up when it is back."},
	unreported:  {api.GroupWaiting, "它在线，正在等它报告情况，一般不超过两分钟。", "It is online. Its report usually comes within two minutes."},
	noSource:    {api.GroupWaiting, "在等派出所或中心发来升级包。如果几小时都这样，请重新上传。", "It waits for a post or centre to send the packages. If that takes hours, upload the release again."},
	noRoom:      {api.GroupWaiting, "磁盘存不下升级包。村里的设备请换一台；派出所或中心请技术人员腾出空间。", "Its disk does not take the packages. Replace a box; at a post or centre, have a technician make room."},
	outOfReach:  {api.GroupWaiting, "它自己还不正常，或连不上县记录。请在“站点”页查看原因。", "It is not ready, or cannot reach the county's record. The stations page says why."},
	drained:     {api.GroupWaiting, "技术人员正在维护它（hive drain）。", "A technician has drained it (hive drain)."},
	alarmNearby: {group: api.GroupWaiting}, // in the guard's words
	votersOut:   {api.GroupWaiting, "现在重启会使县记录中断，在等 %s 恢复或升级完。", "Its restart would stop the record. It waits for %s to be back."},
	lastRelay:   {api.GroupWaiting, "现在只有它在为各村转接网络，在等 %s 恢复。", "It is the only relay left for the villages. It waits for %s to be back."},

	fetching:   {api.GroupWorking, "正在下载。", "It is fetching the packages."},
	ready:      {api.GroupWorking, "已下载，等轮到它。", "It has the packages, and waits for its turn."},
	installing: {api.GroupWorking, "正在安装。", "It is installing."},
	trial:      {api.GroupWorking, "正在试运行新版本。", "It is trying the new version."},

	queued: {api.GroupQueued, "还没有轮到。", "The rollout has not come to it."},
	kept:   {api.GroupKept, "已升级。", "It runs the release."},
}

// group also takes the state of a later version, which then counts as waiting.
func (s state) group() api.UpgradeGroup { return cmp.Or(states[s].group, api.GroupWaiting) }

// settled reports whether the station does nothing more for this release by itself.
func (s state) settled() bool {
	g := s.group()
	return g == api.GroupKept || g == api.GroupFailed || g == api.GroupUnable
}

func (s state) busy() bool { return s == installing || s == trial }

// answers reports whether the state is known here, and says that the station is not installing.
func (s state) answers() bool {
	_, known := states[s]
	return known && !s.busy()
}

// stationNames has the names by which people know stations.
type stationNames map[alerts.StationID]string

func (n stationNames) of(list []alerts.StationID) alerts.Text {
	var names []string
	for _, s := range list {
		names = append(names, cmp.Or(n[s], string(s)))
	}
	return alerts.Text{Zh: strings.Join(names, "、"), En: strings.Join(names, ", ")}
}

func (r report) text(names stationNames) alerts.Text {
	words, known := states[r.State]
	switch {
	case !known:
		return alerts.Textf("它报告：%q", "It reports %q.", string(r.State))
	case r.State == alarmNearby:
		return guard.AlarmText(r.Hours)
	case strings.Contains(words.en, "%"):
		return alerts.Textf(words.zh, words.en, names.of(r.Awaits))
	}
	reason := r.Reason.Text()
	return alerts.Text{Zh: words.zh + reason.Zh, En: strings.TrimSpace(words.en + reason.En)}
}

func haltedText(r *alerts.Rollout, names stationNames) alerts.Text {
	why := alerts.Text{Zh: "它一度没有回音，现在又联系上了。", En: "It fell silent, and has answered since."}
	if o := r.Outcomes[r.StoppedBy[0]]; o.Result.Failed() {
		why = reportOf(o).text(names)
	}
	return alerts.Textf("升级到 %s 已自动停止，因为 %s 没有成功：%s 之后可在“升级”页重试，或跳过它继续。",
		"The upgrade to %s stopped by itself, because it failed at %s: %s Then retry, or go on without it, on the upgrades page or with hive upgrade.",
		r.Version, names.of(r.StoppedBy), why)
}

var firstUnheard = alerts.Text{Zh: "现在联系不上，其余站点都在等它。请让人查看它的电源和网络。", En: "It cannot be reached, and the rest wait for it. Have somebody check its power and link."}

// maxExplained is for how many stations a summary gives the reason. The list has the others.
const maxExplained = 3

// stuckText names the first stations that do not get on, and why.
func stuckText(stuck []api.UpgradeStation) alerts.Text {
	var each alerts.Text
	for _, s := range stuck[:min(len(stuck), maxExplained)] {
		each = alerts.Textf("%s%s：%s", "%s%s: %s ", each, s.Name, s.Text)
	}
	return alerts.Textf("在等 %d 个先行站点。%s不想等，可以另选先行站点。", "The upgrade waits for %d of the first stations. %sTo get on without waiting, choose others to go first.", len(stuck), each)
}

var phases = map[api.UpgradePhase]alerts.Text{
	api.UpgradeNone:     {Zh: "现在没有升级包。", En: "No release is offered."},
	api.UpgradeUploaded: {Zh: "升级包已核对签名，还没有开始。请选几个站点先升级。", En: "The release's signature is good. Choose the stations that go first."},
	api.UpgradeFirst:    {Zh: "先行站点正在升级。", En: "The first stations are upgrading."},
	api.UpgradeHeld:     {Zh: "先行站点已升级。确认它们正常后，请让其余站点跟上。", En: "The first stations run the release. When you are satisfied with them, let the rest follow."},
	api.UpgradeRest:     {Zh: "其余站点正在分批升级。", En: "The rest are upgrading in waves."},
	api.UpgradeStopped:  {Zh: "已暂停。已经开始安装的站点会装完。", En: "Stopped. Stations that have begun to install finish."},
	api.UpgradeDone:     {Zh: "能升级的站点都已升级。以后加入的站点会自己跟上。", En: "Every station that can run the release does. Stations that join later catch up."},
}

var noFirstLeft = alerts.Text{Zh: "先行站点都没能升级。请重试，或另选先行站点。", En: "None of the first stations could upgrade. Retry, or choose others."}
