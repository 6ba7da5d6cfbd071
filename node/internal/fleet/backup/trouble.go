package backup

import (
	"errors"
	"time"

	"hivemesh/cluster"
	"hivemesh/cluster/record"
	"hivemesh/node/internal/host/monitor"
)

const (
	// oldAfter is the age at which the newest backup is trouble: a day, and time to write a big one.
	oldAfter = 26 * time.Hour
	// firstWithin is how long after a start or a change of the settings an overdue backup may take.
	firstWithin = time.Hour
	// meetWithin is how long a restored station may take to meet the others. Until then it must not suggest giving them up.
	meetWithin = 2 * time.Minute
)

func (n *Nightly) register() {
	n.cfg.Monitor.Trouble(n.troubles)
	n.cfg.Monitor.Gauges("hive_backup_last_success_timestamp_seconds", "When the newest checked backup was made; 0: there is none. Only where backups are set up.", nil,
		func(sample monitor.Sample) {
			if s := n.current(); s.station.Backup.Folder != "" {
				sample(float64(max(s.last.At.Unix(), 0)))
			}
		})
}

func (n *Nightly) troubles() (out []monitor.Trouble) {
	add := func(code, zh, en string, args ...any) {
		out = append(out, monitor.Troublef(code, zh, en, args...))
	}
	why, waited := n.cfg.Peer.Rejoining(), time.Since(n.current().since) > meetWithin
	switch {
	case waited && errors.Is(why, cluster.ErrAlone):
		add("restore_waits", "本站已从备份恢复，但联系不上任何其他站点。请检查网线和路由器。还不行就请技术人员让本机使用原来的地址；如果其他站点都已不在，由技术人员清空目录，加 --yes-the-others-are-gone 重新恢复。",
			"This station was restored from a backup and reaches no other. Check the network, and have a technician give this machine the old address or, if all others are gone, restore again into an empty directory with --yes-the-others-are-gone.")
	case waited && errors.Is(why, record.ErrVotersSilent):
		add("restore_waits", "本站已从备份恢复，但多数投票站点没有应答。请让它们开机联网；如果它们已经不在，请技术人员运行 hive recover。",
			"This station was restored from a backup, and most voters do not answer. Bring them back; if they are gone for good, have a technician run hive recover.")
	case errors.Is(why, record.ErrTwin):
		add("restore_waits", "本站已从备份恢复，但原来的机器还在运行。请技术人员关掉其中一台。",
			"This station was restored from a backup, but the old machine still runs. Have a technician switch one of them off.")
	case why != nil:
		add("restore_catches_up", "本站已从备份恢复，正在从其他站点补齐记录，一般要一两分钟。报警照常；新的记录和更改可能要等补齐后才写入。超过十分钟还这样，请技术人员查看。",
			"This station was restored from a backup and is catching up with the others, which usually takes a minute or two. Alarms work; new entries and changes may wait until then. After ten minutes, call a technician.")
	}
	switch s := n.current(); {
	case s.station.Backup.Folder == "" && n.cfg.HasAuthority && !s.station.Demo:
		add("backup_not_set_up", "还没有设置备份：本站的磁盘一旦损坏，全县就无法再接入或清退站点。请技术人员在本站运行 hive backup setup。",
			"No backups are set up. If this station's disk fails, the county can admit and expel no station any more. Have a technician run hive backup setup here.")
	case s.station.Backup.Folder == "":
	case errors.Is(s.folder, errNoFolder):
		add("backup_folder", "无法备份，磁盘坏了就会丢记录。请看看备份磁盘是否插好；还不行就请技术人员处理，并转告：%s。", "No backups can be made. See that the disk is plugged in, or tell a technician: %s.", s.folder)
	case s.failed != nil || s.folder != nil:
		if s.failed == nil {
			s.failed = s.folder
		}
		add("backup_failed", "备份失败，稍后会自动重试。请技术人员处理，并转告：%s。", "The backup failed, and will be tried again. Tell a technician: %s.", s.failed)
	case n.cfg.Peer.Now().Sub(s.last.At) > oldAfter && time.Since(s.since) > firstWithin:
		add("backup_old", "已有一天多没有新的备份。请技术人员检查 %s 所在的磁盘是否有响应，再运行 hive backup。",
			"There has been no new backup for more than a day. Have a technician check that the disk of %s answers, and run hive backup.", s.station.Backup.Folder)
	case len(s.lacks) > 0:
		add("backup_incomplete", "备份缺少 %d 个片区的记录，因为本站不保存它们。请技术人员在县指挥中心设置备份。",
			"The backup lacks the records of %d cells, which this station does not follow. Have a technician set up backups at a county centre.", len(s.lacks))
	}
	return out
}
