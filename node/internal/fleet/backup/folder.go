package backup

import (
	"cmp"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
)

const (
	// markFile tells the backup folder from the empty directory on which its disk is mounted.
	markFile = "HIVE-BACKUPS.txt"

	stampLayout   = "20060102T150405" // in China's time
	latestSuffix  = ".latest.tar.age"
	partialSuffix = ".partial"
)

var (
	backupName  = regexp.MustCompile(`^([a-z0-9_-]+\.[a-z0-9_-]+)\.(\d{6,9})\.(\d{8}T\d{6})\.tar\.age$`)
	erasureName = regexp.MustCompile(`^([a-z0-9_-]+)\.[a-z0-9_-]+\.erased-([0-9a-f]{64})\.age$`)
)

// File is a backup in a folder.
type File struct {
	Name   string    `json:"name"`
	Number int       `json:"number"` // counts up, whatever the clock does
	At     time.Time `json:"at"`
	Bytes  int64     `json:"bytes"`

	owner string
}

// ownerOf returns how the names of a station's files begin. With the authority's fingerprint in it, a county that was
// founded anew under the same name leaves the former one's backups alone.
func ownerOf(root *x509.Certificate, who trust.Who) string {
	sum := trust.Fingerprint(root)
	return fmt.Sprintf("%s-%x.%s", who.County, sum[:4], who.Station)
}

func parseName(name string) (File, bool) {
	m := backupName.FindStringSubmatch(name)
	if m == nil {
		return File{}, false
	}
	number, _ := strconv.Atoi(m[2]) // nine digits at most
	at, err := time.ParseInLocation(stampLayout, m[3], alerts.ChinaTime)
	return File{Name: name, Number: number, At: at, owner: m[1]}, err == nil
}

// List returns the backups of all stations in a folder, each station's newest last.
func List(dir string) ([]File, error) {
	entries, err := os.ReadDir(dir)
	out := []File{}
	for _, e := range entries {
		f, ok := parseName(e.Name())
		if info, err := e.Info(); ok && err == nil && info.Mode().IsRegular() {
			f.Bytes = info.Size()
			out = append(out, f)
		}
	}
	slices.SortFunc(out, func(a, b File) int { return cmp.Or(cmp.Compare(a.owner, b.owner), cmp.Compare(a.Number, b.Number)) })
	return out, err
}

// folder is one station's part of a backup folder.
type folder struct{ dir, owner string }

// errNoFolder says that the folder is missing, or that its disk is not mounted.
var errNoFolder = errors.New("it is missing, or its disk is not mounted")

// list returns the station's backups, the newest last.
func (f folder) list() ([]File, error) {
	if _, err := os.Stat(filepath.Join(f.dir, markFile)); errors.Is(err, fs.ErrNotExist) {
		return nil, alerts.Mistakef("备份文件夹 %[1]s 不存在，或它的磁盘没有挂载。请接好并挂载磁盘；如果换了新磁盘，请运行 hive backup setup %[1]s%.0[2]s",
			"the backup folder %[1]s: %[2]s. Connect and mount the disk; for a new disk run hive backup setup %[1]s", f.dir, errNoFolder)
	} else if err != nil {
		return nil, err
	}
	all, err := List(f.dir)
	return slices.DeleteFunc(all, func(x File) bool { return x.owner != f.owner }), err
}

func (f folder) backupName(number int, at time.Time) string {
	return fmt.Sprintf("%s.%06d.%s.tar.age", f.owner, number, at.In(alerts.ChinaTime).Format(stampLayout))
}

func (f folder) erasureName(order alerts.Hash) string {
	return fmt.Sprintf("%s.erased-%s.age", f.owner, order)
}

func newest(list []File) (f File) {
	if len(list) > 0 {
		f = list[len(list)-1]
	}
	return f
}

// surplus returns the backups to delete: all but the newest keep, and the first of each of the last keep days that
// have one. It goes by their numbers and compares no time with the present, so a clock that jumps costs one day's
// place, and many backups on one day cost none.
func surplus(list []File, keep int) (out []File) {
	days := 0
	for k, f := range slices.Backward(list) {
		first := k == 0 || list[k-1].At.Format(time.DateOnly) != f.At.Format(time.DateOnly)
		if first {
			days++
		}
		if len(list)-k > keep && (!first || days > keep) {
			out = append(out, f)
		}
	}
	return out
}

// removePartial deletes what a crash left of a file of this station whose name matches.
func (f folder) removePartial(matches func(name string) bool) {
	entries, _ := os.ReadDir(f.dir) // the write that follows reports what is wrong with the folder
	for _, e := range entries {
		if name, is := strings.CutSuffix(e.Name(), partialSuffix); is && strings.HasPrefix(name, f.owner+".") && matches(name) {
			_ = os.Remove(filepath.Join(f.dir, e.Name()))
		}
	}
}

// explain adds to a failure what to do about it.
func (f folder) explain(err error) error {
	switch {
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return alerts.Mistakef("备份文件夹 %s 已满。请换更大的磁盘，或调低 station.yaml 中 backup 的 keep 并删除最旧的备份",
			"the backup folder %s is full. Use a bigger disk, or lower keep under backup in station.yaml and delete the oldest backups", f.dir)
	case errors.Is(err, syscall.EROFS):
		return alerts.Mistakef("备份文件夹是只读的。请检查磁盘；若它不在 /var/backups/hive、/mnt、/media、/srv 之下，请运行 systemctl edit hive，在 [Service] 下加 ReadWritePaths=%s，再重启站点",
			"the folder is read-only. Check its disk. Outside /var/backups/hive, /mnt, /media and /srv, run systemctl edit hive, add ReadWritePaths=%s under [Service], and restart", f.dir)
	case errors.Is(err, fs.ErrPermission):
		return alerts.Mistakef("站点没有权限。请以 root 运行 hive backup setup %[2]s；还不行，就让用户 hive 可以读写备份文件夹和配置里的文件（%[1]s）",
			"give the user hive access to the backup folder and to the files that the config names (%s); as root, hive backup setup %s does so for the folder", err, f.dir)
	}
	return err
}
