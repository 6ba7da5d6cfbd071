package health

import (
	"cmp"
	"runtime/metrics"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
)

const (
	day = 24 * time.Hour
	// wrongClock is the skew from which a clock is trouble, as in the alert rules.
	wrongClock = time.Minute
	// noLeaderAfter outlasts any election.
	noLeaderAfter = 3 * time.Minute
	// timeServerWait is how long a time server may take to answer after a start: the router may start later than the post.
	timeServerWait = 15 * time.Minute
)

// The codes of troubles that this package acts on.
const (
	codeCutOff     = "cut_off"
	codeSilent     = "silent"
	codeNoLeader   = "no_leader"
	codeDisputed   = "clock_disputed"
	codeKioskDown  = "kiosk_down"
	codeKioskMute  = "kiosk_mute"
	codeDiskFails  = "disk_fails"
	codeModemFails = "modem_fails"
	codeLineFails  = "line_fails"
	codeLineMute   = "line_lacks_phrases"
)

func trouble(code, zh, en string, args ...any) monitor.Trouble {
	return monitor.Trouble{Code: code, Text: alerts.Textf(zh, en, args...)}
}

func kioskDown() monitor.Trouble {
	return trouble(codeKioskDown, "站点屏没有打开，村里没法在屏上报警。请让村里检查屏幕的电源和连线；还不行就拔下设备的插头，过十秒再插上。",
		"The kiosk is not open, so nobody can raise an alert there. Have the screen's power and cable checked; if that fails, unplug the box for ten seconds.")
}

// Own returns this station's report and the troubles of all its parts.
func (w *Watcher) Own() (api.StationReport, []api.Trouble) {
	r := w.ownReport()
	return r.figures(w.cfg.Peer.Now()), r.troubles()
}

func (w *Watcher) ownReport() report {
	peer := w.cfg.Peer
	space, _ := peer.Disk()
	record, pending := peer.Status(peer.OwnCell())
	memory := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(memory)
	r := report{
		Version: w.cfg.Version, DiskLevel: string(cmp.Or(space.Level, disk.Roomy)), DiskFree: space.Free, ClockSkew: int64(peer.Skew() / time.Second),
		Kiosk: w.kiosk.state(), Screens: uint32(w.cfg.Screens()), Open: uint32(w.cfg.OpenIncidents()), Behind: record.Lag,
		Pending: uint32(pending), Memory: memory[0].Value.Uint64(), Traffic: w.countTraffic().Months,
	}
	if w.cfg.NoKiosk {
		r.Kiosk = api.KioskOff
	}
	if until := w.cfg.CertificateUntil(); !until.IsZero() {
		r.CertificateUntil = until.Unix()
	}
	if at, backsUp := w.cfg.LastBackup(); backsUp {
		r.BacksUp, r.LastBackup = true, at.Unix()
	}
	r.Modem, r.Loudspeaker = w.cfg.Devices()
	if r.Modem != api.DeviceNone {
		r.ModemSpeaks = new(w.cfg.ModemSpeaks())
	}
	if line := w.cfg.Line(); line.State != api.DeviceNone {
		r.Line = new(lineForm(line))
	}
	for _, t := range w.cfg.OperatorTexts() {
		r.Texts = append(r.Texts, textForm{t.From, t.Text, time.Time(t.At).Unix()})
	}
	for _, t := range w.cfg.Monitor.Troubles() {
		r.Troubles = append(r.Troubles, troubleForm{t.Code, t.Text.Zh, t.Text.En})
	}
	return r.bounded()
}

// ownTroubles returns the troubles that no other room registers.
func (w *Watcher) ownTroubles() []monitor.Trouble {
	out := w.linkTroubles()
	switch w.kiosk.state() {
	case api.KioskDown:
		out = append(out, kioskDown())
	case api.KioskMute:
		out = append(out, trouble(codeKioskMute, "站点屏处于静音，报警不会响铃。请让村里点一下屏幕；如果每次开机都这样，请技术人员安装 hive-kiosk。",
			"The kiosk is mute, so alarms do not sound. Have somebody touch the screen; if it happens at every start, have a technician install hive-kiosk."))
	}
	switch space, err := w.cfg.Peer.Disk(); {
	case err != nil:
		out = append(out, trouble(codeDiskFails, "存储写不进去了。报警照常发出，但不能保存在本站。请技术人员清理或更换存储卡（硬盘）。",
			"The disk takes no writes. Alerts still go out, but are not stored here. Have a technician clear or replace the disk."))
	case space.Level != "" && space.Level != disk.Roomy:
		out = append(out, trouble("disk_low", "存储快满了。请技术人员清理，或换一张更大的存储卡（硬盘）。",
			"The disk is nearly full. Have a technician make room, or fit a larger one."))
	}
	out = append(out, w.clockTroubles()...)
	if time.Since(w.began) > timeServerWait && w.cfg.LacksTimeServer() {
		out = append(out, trouble("no_time_server", "本站没有连上授时服务器，时钟会慢慢走偏；差半分钟以上，登录用的动态码就可能对不上。请技术人员按手册“时钟”一页设置。",
			"No time server steers this station's clock, so it drifts; from half a minute on, one-time codes may be refused. Have a technician set one, as the manual's page Clocks says."))
	}
	return out
}

func (w *Watcher) clockTroubles() []monitor.Trouble {
	if other, disputed := w.cfg.Peer.TimeDispute(); disputed {
		return []monitor.Trouble{trouble(codeDisputed,
			"时间有分歧：派出所、中心的时钟或县记录，比全县沿用的时间%s。报警照常，但暂停到期删除、配对和发证书。若是时钟错了，请技术人员校时；若是沿用的时间错了，请管理员在“站点”页确认时间。",
			"The time is in dispute: the posts' clocks or the record are %s the time that the county counts. Alarms work, but nothing is deleted by age, paired or issued. "+
				"If a clock is wrong, have a technician set it. If the counted time is wrong, have an admin confirm the time on the stations page.",
			differenceInWords(other.Sub(w.cfg.Peer.Now())))}
	}
	skew, pause := w.cfg.Peer.Skew(), w.cfg.ExpiryPause()
	if skew < -day && pause > 0 && w.collects() {
		return []monitor.Trouble{trouble("clock_wrong",
			"管理员确认的时间比本站的时钟%s。若是确认错了，请管理员在 %d 天内到“站点”页重新确认，否则日志和文字将按这个时间到期删除；若是时钟错了，请技术人员校时。",
			"The time that an admin confirmed is %s this station's clock. If it is wrong, have an admin confirm the right one on the stations page within %d days, "+
				"or logs and texts expire by it. If the clock is wrong, have a technician set it.", differenceInWords(-skew), int(pause/day))}
	}
	if skew.Abs() > wrongClock {
		return []monitor.Trouble{trouble("clock_wrong", "时钟不准，本站改用全县的时间。请技术人员校时，并检查主板电池。",
			"The clock is wrong, so this station uses the county's time. Have a technician set it and check its battery.")}
	}
	return nil
}

// differenceInWords says how far a time is ahead of another. Unlike the times themselves, that does not go out of date.
func differenceInWords(ahead time.Duration) alerts.Text {
	unit, zh, en := time.Minute, "分钟", "minutes"
	if ahead.Abs() >= 2*day {
		unit, zh, en = day, "天", "days"
	} else if ahead.Abs() >= 100*time.Minute {
		unit, zh, en = time.Hour, "小时", "hours"
	}
	n := int64(ahead.Abs().Round(unit) / unit)
	if ahead < 0 {
		return alerts.Textf("慢 %d "+zh, "%d "+en+" behind", n)
	}
	return alerts.Textf("快 %d "+zh, "%d "+en+" ahead of", n)
}

func (w *Watcher) linkTroubles() []monitor.Trouble {
	record, _ := w.cfg.Peer.Status(w.cfg.Peer.OwnCell())
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case w.cutOff:
		return []monitor.Trouble{trouble(codeCutOff, "本站几乎连不上其他站点，多半是本站自己断网了。请先检查本站的网线、路由器和宽带，再去问各村。",
			"This station reaches hardly any other, so its own uplink has probably failed. Check its cable, router and line before you call the villages.")}
	case record.Err != nil:
		return []monitor.Trouble{trouble("record_stopped", "本站的县记录停住了，报警照常。请管理员在“站点”页点“查看设备”，看原因和办法。",
			"The county's record has stopped at this station; alarms still work. Look into the box on the stations page for the reason.")}
	case time.Since(w.leaderAt) > noLeaderAfter:
		return []monitor.Trouble{trouble(codeNoLeader, "报警照常，但写不进县记录：负责记录的站点多数连不上。请先恢复失联的派出所和中心。",
			"Alarms work, but nothing is recorded: most of the voters are out of reach. Bring the silent posts and centres back first.")}
	}
	return nil
}
