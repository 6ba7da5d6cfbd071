package node

import (
	"errors"
	"net"
	"os"
	"path/filepath"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/trust"
	"hivemesh/node/access"
	"hivemesh/node/internal/host/config"
)

// accessDir is the directory in which a station stores invitations and enrolled devices.
const accessDir = "access"

// accessWriteTimeout limits how long a sign-in waits for a hung disk.
const accessWriteTimeout = 2 * time.Second

// openAccess opens the store of invitations and devices. An unreadable store is replaced by an empty one: alarms do
// not depend on it.
func (n *Node) openAccess() *access.Service {
	dir := filepath.Join(n.cfg.Dir, accessDir)
	err := os.MkdirAll(dir, 0o700)
	door, bad := access.Open(dir, writeWithTimeout)
	for _, err := range []error{err, bad} {
		if err != nil {
			n.log.Warn("store of invitations and devices is unreadable; starting with an empty one", zap.Error(err))
		}
	}
	return door
}

// writeWithTimeout writes a file that only its owner can read and gives up waiting after accessWriteTimeout.
func writeWithTimeout(path string, b []byte) error {
	done := make(chan error, 1)
	go func() { done <- disk.WriteFile(path, b, 0o600) }()
	late := time.NewTimer(accessWriteTimeout)
	defer late.Stop()
	select {
	case err := <-done:
		return err
	case <-late.C:
		return disk.ErrHangs
	}
}

// InviteFirstAdmin creates a one-time invitation for an admin who has no account yet, in the directory of a police
// post or centre; the station may be running. It returns the enrolment link to open in a browser. A new county needs
// it, and so does one whose only admin is gone: write access to the directory is the authorisation.
func InviteFirstAdmin(dir string) (link string, until time.Time, err error) {
	cfg, err := LoadConfig(filepath.Join(dir, ConfigFile))
	if err != nil {
		return "", until, err
	}
	id, err := trust.LoadIdentity(filepath.Join(dir, config.IdentityDir))
	if err != nil {
		return "", until, err
	}
	if cfg.Demo {
		return "", until, alerts.Mistakef("%s：这是演示县，所有人登录都不用密码。正式使用请把 demo 设为 false",
			"%s: this is a demo county, where everybody signs in without a password; set demo to false for a real county", dir)
	}
	if !id.Kind.Trusted() {
		return "", until, alerts.Mistakef("%s 的类型是 %s。管理员在派出所和中心登录，请到那里运行这条命令",
			"%s is a station of kind %s; admins sign in at police posts and centres, so run this command at a post or centre", id.Station, id.Kind)
	}
	inside := filepath.Join(dir, accessDir)
	if err := os.MkdirAll(inside, 0o700); err != nil {
		return "", until, err
	}
	codes, err := access.InviteFirstAdmin(inside, func(path string, b []byte) error {
		return errors.Join(disk.WriteFile(path, b, 0o600), config.GiveTo(dir, inside, path))
	}, time.Now())
	return localEnrolLink(cfg, codes), codes.Until, err
}

// localEnrolLink returns the link of an invitation for a browser on the station's machine.
func localEnrolLink(cfg Config, codes access.Codes) string {
	here := cfg.HTTP
	// A session holds at one address only, so the link names the one at which the admin goes on, if that works at once.
	plain := cfg.URL == "" && cfg.Certificate == (Certificate{}) && config.IsLoopback(cfg.HTTP)
	if !plain && cfg.Kiosk != "" && cfg.Kiosk != NoKiosk {
		here = cfg.Kiosk // needs neither a certificate nor a name server
	}
	return localBrowserURL(here) + "/enrol#" + codes.Link
}

// localBrowserURL returns the URL at which a browser on this machine opens a station listening on addr, which may be
// a wildcard address.
func localBrowserURL(addr string) string {
	host, port, err := net.SplitHostPort(addr)
	if ip := net.ParseIP(host); err == nil && (host == "" || ip != nil && ip.IsUnspecified()) {
		return "http://" + net.JoinHostPort("127.0.0.1", port)
	}
	return "http://" + addr
}
