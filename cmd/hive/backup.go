package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/release"
)

type backupCmd struct {
	Now   backupNowCmd   `cmd:"" default:"withargs" help:"Make a backup of the running station now. This is the default."`
	Setup backupSetupCmd `cmd:"" help:"Set up an encrypted backup every night."`
	List  backupListCmd  `cmd:"" help:"List the backups in a folder."`
}

type backupNowCmd struct {
	jsonFlag
	Dir string `station:"" default:"/var/lib/hive" help:"Directory of the station." placeholder:"DIR"`
	orConfig
}

func (c backupNowCmd) Run(ctx context.Context, to console) error {
	r, err := backUp(ctx, c.Dir, node.BackupRequest{})
	if err != nil {
		return err
	}
	return c.print(to, r, func() { printBackup(to, r) })
}

func backUp(ctx context.Context, dir string, ask node.BackupRequest) (node.BackupResult, error) {
	op, err := node.OpenOperator(dir)
	if err != nil {
		return node.BackupResult{}, err
	}
	return op.BackUp(ctx, ask)
}

func printBackup(to console, r node.BackupResult) {
	fmt.Fprintln(to.out, say("%s 已写好并核对：%s MB，含 %d 个照片和语音。", "%s is written and checked: %s MB, with %d photos and voice messages.",
		filepath.Join(r.Folder, r.File.Name), inMegabytes(r.File.Bytes), r.Photos))
	printMissing(to, r.Missing)
}

func inMegabytes(n int64) string { return strconv.FormatFloat(float64(n)/1e6, 'f', 1, 64) }

func inChina(t time.Time) string { return t.In(alerts.ChinaTime).Format(time.DateTime) }

func printMissing(to console, m node.BackupMissing) {
	if m.Texts+m.Photos > 0 {
		fmt.Fprintln(to.out, say("不在其中：%d 段文字、%d 个照片或语音，当时还没有传到本站。", "NOT inside: %d texts and %d photos or voice messages that had not reached the station.", m.Texts, m.Photos))
	}
	if len(m.Cells) > 0 {
		fmt.Fprintln(to.out, say("不在其中：片区 %s 的记录。县指挥中心保存所有片区，请在那里备份。", "NOT inside: the records of %s. A county centre follows all cells: back up there.", joinNames(m.Cells)))
	}
}

type backupSetupCmd struct {
	Folder string `arg:"" help:"Folder for the backups, on another disk or on another machine's share."`
	Dir    string `station:"" default:"/var/lib/hive" help:"Directory of the station." placeholder:"DIR"`
	orConfig
	NewKey    string   `help:"Create a backup key and write it to this file. Put it on a USB stick, not on the station." placeholder:"FILE"`
	Recipient []string `help:"An age public key to encrypt the backups for; may be repeated." placeholder:"age1…"`
	Keep      int      `help:"Number of days to keep backups; 14 until you change it." placeholder:"DAYS"`
}

func (backupSetupCmd) Help() string {
	return `    hive backup setup /mnt/backup/hive --new-key /media/stick/backup.key

The command prepares the folder and writes the backup section of station.yaml in the station's directory. If the station is
running, it makes its first backup. The station stores only the public key. Without --new-key and --recipient the keys do not
change, which is what you need after replacing the backup disk.`
}

func (c backupSetupCmd) Run(ctx context.Context, to console) error {
	settings, err := node.SetUpBackups(c.Dir, node.BackupSetup{Backup: node.Backup{Folder: c.Folder, Recipients: c.Recipient, Keep: c.Keep}, NewKey: c.NewKey})
	if err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("每晚 3 点备份到 %s，保留 %d 天。", "Backups go to %s every night at 3, and are kept for %d days.", settings.Folder, settings.Kept()))
	if c.NewKey != "" {
		fmt.Fprintln(to.out, say("密钥在 %s。请复制一份，两份都带离本机并锁好：没有它无法恢复；有了它和备份就能掌握全县。",
			"The key is in %s. Make a copy, take both off this machine and lock them away: nothing can be restored without it, and with it a backup controls the county.", c.NewKey))
	}
	r, err := backUp(ctx, c.Dir, node.BackupRequest{Settings: &settings})
	switch {
	case errors.Is(err, node.ErrNotRunning):
		fmt.Fprintln(to.out, say("站点启动后会做第一次备份。", "The station makes its first backup when it starts."))
	case err != nil:
		return alerts.Mistakef("设置已保存，但第一次备份失败：%s", "the settings are saved, but the first backup failed: %s", err)
	default:
		printBackup(to, r)
	}
	return nil
}

type backupListCmd struct {
	jsonFlag
	Folder string `arg:"" help:"The backup folder."`
}

func (c backupListCmd) Run(to console) error {
	list, err := node.ListBackups(c.Folder)
	if err != nil {
		return err
	}
	return c.print(to, list, func() {
		rows := [][]string{headings("时间,MB,文件", "MADE,MB,FILE")}
		for _, f := range list {
			rows = append(rows, []string{inChina(f.At), inMegabytes(f.Bytes), f.Name})
		}
		table(to.out, rows)
	})
}

type restoreBackupCmd struct {
	jsonFlag
	From  string `arg:"" name:"folder" help:"A backup file, or the backup folder to use its newest backup."`
	Key   string `required:"" help:"The file with the backup key." placeholder:"FILE"`
	Dir   string `station:"" default:"/var/lib/hive" help:"Directory of the station; it must be empty." placeholder:"DIR"`
	Gone  bool   `name:"yes-the-others-are-gone" help:"Confirm that all other stations are lost too. The station then continues from the backup without waiting for them."`
	Check bool   `help:"Only check that the key opens the backup and that the backup is complete."`
}

func (restoreBackupCmd) Help() string {
	return `The station is restored with its old id, keys and config, and the county's authority. Give the machine the old address, and
never start the old machine again. After it starts, the station fetches what the others recorded since the backup, and only
then votes again. Erasures, ended access, admissions and expulsions since the backup all remain in effect.

With --yes-the-others-are-gone, alarms, calls for support and check-in timers that were open in the backup call nobody until
a dispatcher lets them go on. The command lists them.`
}

func (c restoreBackupCmd) Run(ctx context.Context, to console) error {
	r, err := c.restore(ctx)
	if err != nil {
		return alerts.Mistakef("没有恢复任何东西：%s", "nothing was restored: %s", explainFile(err))
	}
	return c.print(to, r, func() {
		fmt.Fprintln(to.out, say("%s\n县 %s，站点 %s，备份于 %s，含 %d 个照片和语音。\n接入、清退和人员的记录截至 %s；备份之后的删除令 %d 条。",
			"%s\ncounty %s, station %s, made %s, with %d photos and voice messages.\nAdmissions, revocations and people are those of %s; later orders to erase: %d.",
			r.File, r.County, r.Station, inChina(r.At), r.Photos, inChina(r.KeysAt), r.Erasures))
		printMissing(to, r.Missing)
		printReleaseKey(to, r.ReleaseKey, release.KeyFile)
		if c.Check {
			fmt.Fprintln(to.out, say("备份完好，可以恢复。没有写入任何东西。", "The backup is whole and can be restored. Nothing was written."))
			return
		}
		for _, lack := range r.Lacks {
			fmt.Fprintln(to.out, say("注意：%s。", "NOTE: %s.", lack))
		}
		printHeld(to, r.Held, r.HeldWarnings)
		fmt.Fprintln(to.out, say("已恢复。请让本机使用原来的地址，把密钥带离本机，然后启动：\n    systemctl restart hive    或    hive serve --config %s",
			"Restored. Give this machine the old address, take the key off it, and start the station:\n    systemctl restart hive    or    hive serve --config %s", filepath.Join(c.Dir, node.ConfigFile)))
	})
}

// printHeld lists what waits for a dispatcher after a restore.
func printHeld(to console, held []node.HeldIncident, warnings int) {
	if warnings > 0 {
		fmt.Fprintln(to.out, say("\n备份里有 %d 条预警还没有解除。它们已暂停，不会呼叫任何人。请调度员在调度台核实，再点“继续呼叫”或解除。",
			"\nWarnings that were open in the backup: %d. They are held, and call nobody. A dispatcher lets each go on or ends it.", warnings))
	}
	if len(held) == 0 {
		return
	}
	fmt.Fprintln(to.out, say("\n备份里有 %d 件报警、支援请求或报平安计时还没有结束。它们已暂停，不会呼叫任何人。\n请把下表告诉调度员：在调度台逐个核实，再点“继续呼叫”或结束警情。",
		"\nIncidents with an alarm, a call for support or a check-in timer that was open in the backup: %d. They are held, and call nobody.\nTell a dispatcher, who checks each at the desk, and then lets it go on or ends it.", len(held)))
	rows := [][]string{headings("编号,发起时间,类别,暂停的内容", "NUMBER,RAISED,CATEGORY,HELD")}
	for _, h := range held {
		var what []string
		if h.Alarm {
			what = append(what, say("报警", "alarm"))
		}
		if h.Support {
			what = append(what, say("支援请求", "call for support"))
		}
		if h.Timers > 0 {
			what = append(what, say("报平安计时 %d 个", "timers: %d", h.Timers))
		}
		category := or(inLanguage(alerts.Text{Zh: h.Name, En: h.Category}), say("警情", "police matter"))
		rows = append(rows, []string{displayNumber(h.Incident), inChina(h.RaisedAt), incidentView{Drill: h.Drill}.drillMark() + category, listed(what)})
	}
	table(to.out, rows)
	fmt.Fprintln(to.out)
}

// printReleaseKey says what to do if file lacks the old machine's release key. The command has the key itself in it, so what
// root installs is what root saw.
func printReleaseKey(to console, old, file string) {
	here, err := release.ReadKey(file)
	switch {
	case old == "", err == nil && here.String() == old:
	case err == nil:
		fmt.Fprintln(to.out, say("注意：本机的 %s 与备份里的发布公钥不同：\n    %s\n请用生成发布密钥时的 release.pub 核对。",
			"NOTE: this machine's %s differs from the release key in the backup:\n    %s\nCheck it against the release.pub that was made with the release key.", file, old))
	default:
		fmt.Fprintln(to.out, say("本机的远程升级是关闭的：原来的机器有 %[1]s，本机没有。备份里记的是：\n    %[2]s\n"+
			"持有对应私钥的人能以 root 安装软件。请先与另一台设备上 %[1]s 的最后一行逐字核对，一致再运行：\n%[3]s",
			"Upgrades over the mesh are OFF here: the old machine had %[1]s, and this one has none. The backup says that it was\n    %[2]s\n"+
				"Whoever has its private half installs programs as root. Compare all of it with the last line of %[1]s on another box, and only then run:\n%[3]s",
			file, old, fmt.Sprintf("    printf 'untrusted comment: release key\\n%s\\n' | install -D -m 644 /dev/stdin %s", old, file)))
	}
}

func (c restoreBackupCmd) restore(ctx context.Context) (_ node.Restored, err error) {
	r := node.Restore{From: c.From, Key: c.Key, OthersGone: c.Gone}
	if c.Check {
		return node.RestoreBackup(ctx, r)
	}
	r.Dir = c.Dir
	made := os.Mkdir(c.Dir, 0o700)
	if made != nil && !errors.Is(made, fs.ErrExist) {
		return node.Restored{}, made
	}
	_, unlocked := os.Stat(filepath.Join(c.Dir, lockFile))
	lock, err := lockDir(c.Dir, "hive restore")
	if err != nil {
		return node.Restored{}, err
	}
	defer func() {
		if unlocked != nil { // one that root made would keep the station out
			err = errors.Join(err, os.Remove(filepath.Join(c.Dir, lockFile)))
		}
		if err = errors.Join(err, lock.release()); err != nil && made == nil {
			_ = os.Remove(c.Dir)
		}
	}()
	return node.RestoreBackup(ctx, r)
}
