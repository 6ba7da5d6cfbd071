package maintenance

import (
	"errors"
	"os"
	"syscall"

	"hivemesh/alerts"
	"hivemesh/node/release"
)

// RebootPipe is where hive-reboot.socket listens.
const RebootPipe = "/run/hive-reboot"

// Reboot is how the station, which is not root, has systemd restart the machine. The zero value cannot.
type Reboot struct {
	Pipe      string
	StateFile string // the installer's
}

var errCannotReboot = alerts.Mistakef("这台设备只能重启程序，不能重启整台机器。要重启机器，请让人拔下插头，过十秒再插上。",
	"that station can restart only its program, not the machine; for that, have somebody unplug it for ten seconds")

// open fails unless somebody listens.
func (r Reboot) open() (*os.File, error) {
	return os.OpenFile(r.Pipe, os.O_WRONLY|syscall.O_NONBLOCK, 0)
}

func (r Reboot) possible() bool {
	pipe, err := r.open()
	return err == nil && pipe.Close() == nil
}

// check returns why the machine cannot be restarted now.
func (r Reboot) check() error {
	if !r.possible() {
		return errCannotReboot
	}
	if s, err := release.ReadState(r.StateFile); err == nil && s.MayGoBack() {
		return alerts.Mistakef("这台设备正在升级，现在重启机器会退回旧版本。请等升级结束。",
			"that station is being upgraded, and restarting the machine would undo that; wait for the end of the upgrade")
	}
	return nil
}

// ask returns at once. systemd then stops the station as at any shutdown.
func (r Reboot) ask() error {
	pipe, err := r.open()
	if err != nil {
		return err
	}
	_, err = pipe.WriteString("\n")
	return errors.Join(err, pipe.Close())
}
