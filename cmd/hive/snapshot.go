package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
)

type snapshotCmd struct {
	Save    saveCmd          `cmd:"" help:"Save all of a station's county data to one file."`
	Inspect inspectCmd       `cmd:"" help:"Check every byte of a snapshot and list its content."`
	Restore restoreRecordCmd `cmd:"" help:"Restore a county from a snapshot, at a station that has not run yet."`
}

// noKeysNote is printed with every snapshot, which must not be mistaken for a backup of the keys.
const noKeysNote = "No key is inside: neither the station's, nor the authority's, nor the gossip key. To back up a county, use hive backup."

type saveCmd struct {
	Dir string `station:"" help:"Directory of the station, running or stopped." placeholder:"DIR"`
	orConfig
	File string `arg:"" help:"File to write; an existing one is replaced once the new one is complete."`
}

func (saveCmd) Help() string {
	return `A snapshot holds the records of all cells that the station follows, pending events, rules and territory, the stations'
certificates and the expelled stations, with a hash over everything, signed by the station.
` + noKeysNote + `

Save at a county centre, which follows every cell; elsewhere the output lists the cells that are not inside.

A snapshot is not encrypted. It contains what people said and where they were, as far as this station may store that. Protect
it as you would a case file, and delete it when its texts are due to be erased. It contains no photos.`
}

func (c saveCmd) Run(ctx context.Context, to console) (err error) {
	tmp, err := os.CreateTemp(filepath.Dir(c.File), ".snapshot-") // CreateTemp makes it readable by its owner alone
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			tmp.Close()
			os.Remove(tmp.Name())
		}
	}()
	if err := saveSnapshot(ctx, c.Dir, tmp); err != nil {
		return err
	}
	if _, err := tmp.Seek(0, io.SeekStart); err != nil {
		return err
	}
	report, err := node.InspectSnapshot(tmp)
	if err != nil {
		return alerts.Mistakef("快照不完整，没有保存：%v", "the snapshot is incomplete and was not saved: %v", err)
	}
	if err := errors.Join(tmp.Sync(), tmp.Close()); err != nil {
		return err
	}
	if err := os.Rename(tmp.Name(), c.File); err != nil {
		return err
	}
	if err := syncDir(filepath.Dir(c.File)); err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("%[1]s 已保存并通过检查。里面没有任何密钥：没有站点的密钥、根密钥和通信密钥。备份请用 hive backup。\n", "%s is saved and checked. %s\n", c.File, noKeysNote))
	printSnapshot(to.out, report)
	return nil
}

// saveSnapshot asks the station that runs on dir for a snapshot; if none runs, it reads the files.
func saveSnapshot(ctx context.Context, dir string, w io.Writer) error {
	op, err := node.OpenOperator(dir)
	if err == nil {
		body, err := op.Snapshot(ctx)
		if err == nil {
			_, err = io.Copy(w, body)
			return errors.Join(err, body.Close())
		}
		if !errors.Is(err, node.ErrNotRunning) { // one that crashed leaves its control file
			return err
		}
	} else if !errors.Is(err, node.ErrNotRunning) {
		return err
	}
	lock, err := lockDir(dir, "hive snapshot save")
	if err != nil {
		return err
	}
	return errors.Join(node.SnapshotStopped(dir, w), lock.release())
}

func syncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// erasedFlag names what was erased since a snapshot.
type erasedFlag struct {
	Erased string `help:"The list of the county's erasures: the output of 'hive erase --json'. Keep it with the snapshots." placeholder:"FILE"`
}

// read returns the orders in the file; none without one.
func (f erasedFlag) read() ([]api.ErasureView, error) {
	if f.Erased == "" {
		return nil, nil
	}
	b, err := os.ReadFile(f.Erased)
	if err != nil {
		return nil, err
	}
	var list struct{ Erasures *[]api.ErasureView }
	if err := json.Unmarshal(b, &list); err != nil || list.Erasures == nil {
		return nil, alerts.Mistakef("%s 不是 hive erase --json 输出的内容：%v",
			"%s is not what 'hive erase --json' prints: %v", f.Erased, cmp.Or(err, alerts.Mistakef("里面没有 erasures 这一项", "it has no erasures")))
	}
	return *list.Erasures, nil
}

type inspectCmd struct {
	jsonFlag
	erasedFlag
	File string `arg:"" help:"The snapshot."`
}

func (inspectCmd) Help() string {
	return `The check detects even a single changed bit. If the file is damaged, the command lists the parts that it could read.`
}

func (c inspectCmd) Run(to console) error {
	erased, err := c.erasedFlag.read()
	if err != nil {
		return err
	}
	f, err := os.Open(c.File)
	if err != nil {
		return err
	}
	defer f.Close()
	report, err := node.InspectSnapshot(f, erased...)
	if err != nil {
		err = fmt.Errorf("%s: %w", c.File, err)
	}
	return errors.Join(err, c.print(to, report, func() {
		printSnapshot(to.out, report)
		if err == nil {
			fmt.Fprintln(to.out, say("\n快照完好：哈希、签名和整条哈希链都正确", "\nwhole: hash and signature are right, and every running hash"))
		}
	}))
}

type restoreRecordCmd struct {
	erasedFlag
	Dir string `station:"" help:"Directory of a station of the same county that has never run." placeholder:"DIR"`
	orConfig
	File string `arg:"" help:"The snapshot."`
	Yes  bool   `name:"yes-the-others-are-gone" help:"Confirm that no station with a later record is left. Without it the file is only checked."`
}

func (restoreRecordCmd) Help() string {
	return `Use this command if a county has lost all its stations, or a cell has lost every station that had its record. If one such
station is left, run hive recover there instead, because it has more data than any snapshot.

    hive authority restore --from SAFE --dir DIR
    hive init --dir DIR …                         the same county and cell: creates the station and its keys
    hive snapshot restore FILE --dir DIR --yes-the-others-are-gone
    hive serve --config DIR/station.yaml

The records of all cells in the file continue in a new epoch, with this station as their only voter. Other stations join as
usual and become voters of their cells: posts and centres at once, others if named or with voter: prefer. This station
gives up its vote in another cell once three other stations vote there. If an old station does return, it follows the new
epoch, and events that only it had are then recorded. Cells that are not in the file are not restored; see hive snapshot
save.

A snapshot does not contain texts that were erased before it was saved. For later erasures, give --erased the latest output
of 'hive erase --json'. The command then omits those texts, and tells you which orders to repeat. Without --erased, later
orders are applied when a station that has them returns.`
}

func (c restoreRecordCmd) Run(to console) error {
	erased, err := c.erasedFlag.read()
	if err != nil {
		return err
	}
	f, err := os.Open(c.File)
	if err != nil {
		return err
	}
	defer f.Close()
	if !c.Yes {
		report, err := node.InspectSnapshot(f, erased...)
		printSnapshot(to.out, report)
		if err != nil {
			return fmt.Errorf("%s: %w", c.File, err)
		}
		return alerts.Mistakef("没有做任何更改。确实要用这个文件恢复，请加上 --yes-the-others-are-gone",
			"nothing was changed; use --yes-the-others-are-gone to restore this file")
	}
	lock, err := lockDir(c.Dir, "hive snapshot restore")
	if err != nil {
		return err
	}
	var report node.SnapshotReport
	err = asStationUser(c.Dir, func() (err error) {
		report, err = node.RestoreSnapshot(f, c.Dir, erased...)
		return err
	})
	if err = errors.Join(err, lock.release()); err != nil {
		return alerts.Mistakef("没有恢复：%v", "not restored: %v", err)
	}
	printSnapshot(to.out, report)
	if report.Attachments > 0 && c.Erased == "" {
		fmt.Fprintln(to.out, say("\n%s 之后下的删除令不在这个文件里，请用 hive erase 重新执行。",
			"\nOrders to erase that were given after %s are not in this file: repeat them with hive erase.", report.At.Format("2006-01-02 15:04:05")))
	}
	printHeld(to, report.Held, report.HeldWarnings)
	fmt.Fprintln(to.out, say("\n已恢复。启动本站：%s", "\nrestored; run it:     %s", startCommand(c.Dir)))
	return nil
}

func printSnapshot(to io.Writer, r node.SnapshotReport) {
	if r.By == "" {
		return
	}
	fmt.Fprintln(to, say("县 %s，由站点 %s 保存于 %s（按它的时钟）；已知 %d 个站点",
		"county %s, by station %s at %s by its clock; %d stations known", r.County, r.By, r.At.Format("2006-01-02 15:04:05"), r.Known))
	rows := [][]string{headings("片区,纪元,条目,已读,哈希链,警情,待记录,完好", "cell,epoch,entries,read,chain,incidents,pending,whole")}
	for _, c := range r.Cells {
		whole := say("是", "yes")
		if !c.Checked {
			whole = say("否", "NO")
		}
		rows = append(rows, []string{
			string(c.Cell), formatUint(c.Epoch), formatUint(c.Entries), formatUint(c.Read), c.Chain.Short(), strconv.Itoa(c.Incidents), strconv.Itoa(c.Pending), whole,
		})
	}
	table(to, rows)
	if r.Documents > 0 {
		fmt.Fprintln(to, say("内有 %d 份名册文件，含该站存有的姓名、电话和密码哈希。请妥善保管。",
			"%d documents of registers inside: names, telephone numbers and password hashes as far as that station holds them. Keep the file accordingly.", r.Documents))
	}
	if r.Attachments > 0 {
		fmt.Fprintln(to, say("内有 %d 份警情文字；保存之前已执行 %d 条删除令。",
			"%d documents inside with what people wrote of incidents; %d orders to erase were carried out before.", r.Attachments, r.Erasures))
	}
	if len(r.Later) > 0 {
		fmt.Fprintln(to, say("有 %d 条删除令晚于这个文件。恢复出的站点不会得到这些文字；请在那里重新执行，把删除令写入记录：",
			"%d orders to erase are later than the file. A restored station gets none of these texts; repeat the orders there, so that its record has them:", len(r.Later)))
		for _, e := range r.Later {
			fmt.Fprintf(to, "    hive erase %s --reason %q\n", e.Incident, e.Reason)
		}
	}
	if len(r.Lacks) > 0 {
		fmt.Fprintln(to, say("快照里没有这些片区，因为该站不保存它们的记录：%s。县指挥中心有全部片区的记录，请在那里保存。",
			"NOT inside, since the station does not follow them: %s. A county centre follows all cells: save there.", joinNames(r.Lacks)))
	}
}

func joinNames[T ~string](list []T) string {
	out := make([]string, len(list))
	for i, x := range list {
		out[i] = string(x)
	}
	return strings.Join(out, ", ")
}
