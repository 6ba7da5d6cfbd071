package health

import (
	"cmp"
	"runtime/metrics"
	"slices"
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

func kioskDown() monitor.Trouble {
	return monitor.Troublef(codeKioskDown, "站点屏没有打开，村里没法在屏上报警。请让村里检查屏幕的电源和连线；还不行就在“查看设备”里重启整台机器，或拔下插头，过十秒再插上。",
		"The kiosk is not open, so nobody can raise an alert there. Have the screen's power and cable checked; if that fails, restart the whole machine under Look into the box, or unplug it for ten seconds.")
}

// Own returns this station's report and the troubles of all its parts. Unlike those in a report, they are not shortened.
func (w *Watcher) Own() (api.StationReport, []api.Trouble) {
	return w.ownReport().figures(w.cfg.Peer.Now()), w.allTroubles()
}

// allTroubles returns the worst first, since a report has room for only a few.
func (w *Watcher) allTroubles() []api.Trouble {
	out := []api.Trouble{}
	for _, t := range w.cfg.Monitor.Troubles() {
		out = append(out, shown(t))
	}
	slices.SortStableFunc(out, bySeverity)
	return out
}

func shown(t monitor.Trouble) api.Trouble { return api.Trouble{Code: t.Code, Text: t.Text} }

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
	for _, t := range w.allTroubles() {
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
		out = append(out, monitor.Troublef(codeKioskMute, "站点屏处于静音，报警不会响铃。请让村里点一下屏幕；如果每次开机都这样，请换一台用镜像装的设备。",
			"The kiosk is mute, so alarms do not sound. Have somebody touch the screen; if it happens at every start, replace the box with one made from the image."))
	}
	switch space, err := w.cfg.Peer.Disk(); {
	case err != nil:
		out = append(out, monitor.Troublef(codeDiskFails, "存储写不进去了，本站存不下报警。报警照常发给其他站点。%s",
			"The disk takes no writes, so alerts are not stored here. They still go out to other stations. %s", w.remedy(moreRoom)))
	case space.Level != "" && space.Level != disk.Roomy:
		out = append(out, monitor.Troublef("disk_low", "存储快满了，满了以后本站存不下报警。%s",
			"The disk is nearly full; once it is full, alerts are not stored here. %s", w.remedy(moreRoom)))
	}
	out = append(out, w.clockTroubles()...)
	if time.Since(w.began) > timeServerWait && w.cfg.LacksTimeServer() {
		out = append(out, monitor.Troublef("no_time_server", "本站没有连上授时服务器，时钟会慢慢走偏。差半分钟以上，登录用的动态码就可能对不上。请技术人员按手册“网络”一页设置授时服务器。",
			"No time server steers this station's clock, so it drifts; from half a minute on, one-time codes may be refused. Have a technician set one, as the manual's page on networks says."))
	}
	return out
}

var moreRoom = alerts.Text{Zh: "请技术人员腾出空间，或换一块硬盘。", En: "Have a technician make room, or replace the disk."}

// remedy returns what to do at a post or centre, or else what can be done about a box, which has no shell.
func (w *Watcher) remedy(atPost alerts.Text) alerts.Text {
	if w.collects() {
		return atPost
	}
	return alerts.Text{Zh: "请在“查看设备”里点“重启”；还不行就点“更换或清退”，换一台设备。", En: "Press Restart under Look into the box; if that fails, press Replace or expel, and pair another box."}
}

func (w *Watcher) clockTroubles() []monitor.Trouble {
	if other, disputed := w.cfg.Peer.TimeDispute(); disputed {
		return []monitor.Trouble{monitor.Troublef(codeDisputed,
			"时间有分歧：派出所、中心的时钟或县记录，比全县沿用的时间%s。报警照常，但暂停到期删除、配对和发证书。若是时钟错了，请技术人员校时；若是沿用的时间错了，请管理员在“站点”页确认时间。",
			"The time is in dispute: the posts' clocks or the record are %s the time that the county counts. Alarms work, but nothing is deleted by age, paired or issued. "+
				"If a clock is wrong, have a technician set it. If the counted time is wrong, have an admin confirm the time on the stations page.",
			differenceInWords(other.Sub(w.cfg.Peer.Now())))}
	}
	skew, pause := w.cfg.Peer.Skew(), w.cfg.ExpiryPause()
	if skew < -day && pause > 0 && w.collects() {
		return []monitor.Trouble{monitor.Troublef("clock_wrong",
			"管理员确认的时间比本站的时钟%s。若是确认错了，请管理员在 %d 天内到“站点”页重新确认，否则日志和文字将按这个时间到期删除；若是时钟错了，请技术人员校时。",
			"The time that an admin confirmed is %s this station's clock. If it is wrong, have an admin confirm the right one on the stations page within %d days, "+
				"or logs and texts expire by it. If the clock is wrong, have a technician set it.", differenceInWords(-skew), int(pause/day))}
	}
	if skew.Abs() > wrongClock {
		return []monitor.Trouble{monitor.Troublef("clock_wrong", "时钟不准，本站断网后再重启，报警的时间可能记错。现在改用全县的时间。请检查它能不能上网校时，并请人上门换主板电池。",
			"The clock is wrong, so after a restart without a link, alerts here may get wrong times. It uses the county's time for now. Check that it reaches the internet, and have its clock battery changed.")}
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

// linkTroubles returns what keeps this station from the others and from the record. Being cut off explains all the rest.
func (w *Watcher) linkTroubles() (out []monitor.Trouble) {
	record, _ := w.cfg.Peer.Status(w.cfg.Peer.OwnCell())
	_, diskErr := w.cfg.Peer.Disk()
	network := w.cfg.Network()
	w.mu.Lock()
	cutOff, leaderless := w.cutOff, time.Since(w.leaderAt) > noLeaderAfter
	w.mu.Unlock()
	switch revoked := w.cfg.Peer.IsRevoked(w.cfg.Self.Station); {
	case revoked && !w.collects():
		return nil // the box's screen registers it
	case revoked:
		return []monitor.Trouble{monitor.Troublef("retired", "本站已被更换或清退，收不到别处的报警。请关掉这台机器，改用别的派出所或中心。",
			"This station was replaced or expelled, and gets no alarms from elsewhere. Switch it off, and use another post or centre.")}
	case cutOff:
		return []monitor.Trouble{monitor.Troublef(codeCutOff, "本站几乎连不上其他站点，多半是本站自己断网了。请先检查本站的网线、路由器和宽带，再去问各村。",
			"This station reaches hardly any other, so its own uplink has probably failed. Check its cable, router and line before you call the villages.").With(network...)}
	case diskErr != nil: // that is why its record stops, and is a trouble of its own
	case record.Err != nil:
		out = append(out, monitor.Troublef("record_stopped", "本站的县记录停住了，这里看不到新的处置和设置。报警照常。%s原因：%v",
			"The county's record has stopped at this station, so it shows no new actions or settings. Alarms work. %s The cause: %v",
			w.remedy(alerts.Textf("请技术人员按手册“故障处理”一页处理。", "Have a technician follow the manual's page on repairs.")), record.Err))
	case leaderless:
		out = append(out, monitor.Troublef(codeNoLeader, "县记录写不进去，处置和设置的更改都在排队。报警照常。负责记录的站点多数连不上，请先恢复失联的派出所和中心。",
			"Nothing is recorded, so actions and changes of settings wait. Alarms work. Most of the voters are out of reach: bring the silent posts and centres back first."))
	}
	for _, why := range network {
		out = append(out, monitor.Troublef("unreached", "本站与其他站点的连接有问题，报警可能传不到。请检查网线和路由器；还不行就转告技术人员：%s。",
			"This station is badly connected, so alarms may not get through. Check the cable and the router, or tell a technician: %s.", why))
	}
	return out
}
