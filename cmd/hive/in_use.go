package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"hivemesh/node"
	"hivemesh/node/api"
)

const (
	lockFile     = "in-use"
	ownerTimeout = time.Second // to ask which station has a port
)

// dirLock reserves a directory for one process.
type dirLock struct{ f *os.File }

// lockDir locks dir for the use that is named in errors of others. The system releases it however the process dies.
func lockDir(dir, use string) (*dirLock, error) {
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("there is no directory %s; hive init and hive join create a station", dir)
	}
	path := filepath.Join(dir, lockFile)
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	readOnly := errors.Is(err, syscall.EROFS)
	if readOnly { // a file system that was remounted read-only must not stop the station's alarms
		f, err = os.Open(path)
	}
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		defer f.Close()
		if !errors.Is(err, syscall.EWOULDBLOCK) {
			return nil, fmt.Errorf("lock %s: %w", f.Name(), err)
		}
		by, _ := io.ReadAll(io.LimitReader(f, 200))
		return nil, fmt.Errorf("directory %s is taken by %s; stop that one (Ctrl-C there), or work in another directory",
			dir, strings.TrimSpace(string(by)))
	}
	if !readOnly && f.Truncate(0) == nil {
		_, _ = fmt.Fprintf(f, "process %d (%s)\n", os.Getpid(), use) // best effort: the disk may be full
	}
	return &dirLock{f}, nil
}

func (l *dirLock) release() error { return l.f.Close() }

// checkPorts returns an error for every port of cfg that is in use, with the process that has it.
func checkPorts(cfg node.Config) error {
	var errs []error
	try := func(key, network, addr string) bool {
		var c io.Closer
		var err error
		if network == "udp" {
			c, err = net.ListenPacket(network, addr)
		} else {
			c, err = net.Listen(network, addr)
		}
		switch {
		case err == nil:
			c.Close()
			return true
		case errors.Is(err, syscall.EADDRINUSE):
			errs = append(errs, fmt.Errorf("%s port %s (%s) is taken by %s", key, addr, network, portOwner(addr)))
		default:
			errs = append(errs, fmt.Errorf("%s: %w", key, err))
		}
		return false
	}
	try("http", "tcp", cfg.HTTP)
	if try("mesh", "tcp", cfg.Mesh) {
		try("mesh", "udp", cfg.Mesh)
	}
	return errors.Join(errs...)
}

// portOwner asks a port in use what is there: a station names itself.
func portOwner(addr string) string {
	ctx, cancel := context.WithTimeout(context.Background(), ownerTimeout)
	defer cancel()
	var m api.MeshInfo
	if err := get(ctx, "http://"+addr+"/v1/mesh", &m); err == nil && m.Station != "" {
		return fmt.Sprintf("HiveMesh station %s (process %d)", m.Station, m.PID)
	}
	var list struct{ Stations []api.StationInfo } // a station that is open to the network shows its processes only to who signed in
	if err := get(ctx, "http://"+addr+"/v1/stations", &list); err == nil && len(list.Stations) > 0 {
		return "HiveMesh station " + string(list.Stations[0].ID)
	}
	return "another program, or is another station's mesh port"
}
