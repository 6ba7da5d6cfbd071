package backup

import (
	"errors"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
)

var errNotOurs = alerts.Mistakef("它是链接，或还有别人在用", "it is a link, or others use it too")

// giveTo gives the station's files in the folder to the owner of the station's directory, whose number differs from machine
// to machine. The folder goes with them, unless others use it. The station's user may have chosen its path and content.
func (f folder) giveTo(station string) error {
	root, err := os.OpenRoot(f.dir)
	if err != nil {
		return err
	}
	defer root.Close()
	dir, err := root.Open(".")
	if err != nil {
		return err
	}
	defer dir.Close()
	opened, err := dir.Stat()
	if err != nil {
		return err
	}
	if named, err := os.Lstat(filepath.Clean(f.dir)); err != nil || !os.SameFile(named, opened) {
		return errNotOurs
	}
	names, err := dir.Readdirnames(0)
	if err != nil {
		return err
	}
	shared := opened.Mode()&os.ModeSticky != 0
	for _, name := range names {
		if f.owner == "" || !strings.HasPrefix(name, f.owner+".") {
			shared = shared || name != markFile && name != "lost+found"
		} else if err := giveFile(root, name, station); err != nil {
			return err
		}
	}
	if shared {
		return errNotOurs
	}
	return config.GiveOpen(station, dir)
}

func giveFile(root *os.Root, name, station string) error {
	named, err := root.Lstat(name)
	if err != nil || !named.Mode().IsRegular() {
		return err
	}
	file, err := root.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	if opened, err := file.Stat(); err != nil || !os.SameFile(named, opened) {
		return err
	}
	return config.GiveOpen(station, file)
}

// resumeBackups lets a station that was restored from f write to its backup folder. The error says what is left to do.
func (f folder) resumeBackups(c config.Station) error {
	to := folder{c.Backup.Folder, f.owner}
	if to.dir == "" {
		return nil
	}
	if _, err := os.Lstat(filepath.Join(to.dir, markFile)); err != nil {
		return alerts.Mistakef("本机没有备份文件夹 %s，无法继续备份。请挂载备份盘，再运行 hive backup setup 文件夹",
			"this machine lacks the backup folder %s, so backups stop. Mount the disk, and run hive backup setup FOLDER", to.dir)
	}
	if err := to.giveTo(c.Dir); err != nil {
		return alerts.Mistakef("没能把备份文件夹 %s 交给站点的用户（%v）。启动后请运行 hive backup，看能否备份",
			"the backup folder %s was not given to the station's user (%v). After the start, run hive backup to see whether it works", to.dir, err)
	}
	return nil
}

// machineLacks lists the devices, programs and addresses that a config names and this machine does not have.
func machineLacks(c config.Station) (out []alerts.Text) {
	if modem := c.Notifiers.SMS; filepath.IsAbs(modem) {
		if _, err := os.Stat(modem); errors.Is(err, os.ErrNotExist) {
			out = append(out, alerts.Textf("本机没有短信模块 %s。请插上它，或修改 station.yaml 里的 sms",
				"this machine lacks the modem %s. Plug it in, or change sms in station.yaml", modem))
		}
	}
	programs := []string{c.Certificate.ACMEDNS}
	if len(c.Notifiers.Loudspeaker) > 0 {
		programs = append(programs, c.Notifiers.Loudspeaker[0])
	}
	for _, program := range programs {
		if _, err := exec.LookPath(program); program != "" && err != nil {
			out = append(out, alerts.Textf("本机没有 station.yaml 里写的程序 %s，请安装", "this machine lacks the program %s, which station.yaml names. Install it", program))
		}
	}
	for _, addr := range []string{c.HTTP, c.Mesh, c.Inputs.Listen} {
		if isForeign(addr) {
			out = append(out, alerts.Textf("%s 不是本机的地址。请让本机使用这个地址，或修改 station.yaml",
				"%s is no address of this machine. Give it that address, or change station.yaml", addr))
		}
	}
	return out
}

// isForeign reports whether a listen address has an IP address that none of this machine's interfaces has.
func isForeign(addr string) bool {
	host, _, _ := net.SplitHostPort(addr)
	ip := net.ParseIP(host)
	if !ip.IsGlobalUnicast() {
		return false
	}
	own, err := net.InterfaceAddrs()
	return err == nil && !slices.ContainsFunc(own, func(a net.Addr) bool {
		n, ok := a.(*net.IPNet)
		return ok && n.IP.Equal(ip)
	})
}
