//go:build linux

package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// A machine's systemd needs a control group. Namespaces do not remove those, so all of a run lie in one, which is below
// this process's own and has the name of the working directory. Whoever deletes that directory deletes the group too.

const cgroupMount = "/sys/fs/cgroup"

// unifiedCgroups returns where version 2 of the control groups is mounted.
func unifiedCgroups() (string, error) {
	for _, dir := range []string{cgroupMount, cgroupMount + "/unified"} {
		var stat unix.Statfs_t
		if unix.Statfs(dir, &stat) == nil && stat.Type == unix.CGROUP2_SUPER_MAGIC {
			return dir, nil
		}
	}
	return "", errors.New("no control groups of version 2")
}

// cgroupOfRun returns the directory of the control group of the run with this working directory.
func cgroupOfRun(work string) (string, error) {
	top, err := unifiedCgroups()
	if err != nil {
		return "", err
	}
	own, err := os.ReadFile("/proc/self/cgroup")
	if err != nil {
		return "", err
	}
	for line := range strings.Lines(string(own)) {
		if path, is := strings.CutPrefix(line, "0::"); is {
			return filepath.Join(top, strings.TrimSpace(path), filepath.Base(work)), nil
		}
	}
	return "", fmt.Errorf("this process is in no control group of version 2: %q", own)
}

// showOnlyUnifiedCgroups hides version 1 from this mount namespace, so that machines make no groups there.
func showOnlyUnifiedCgroups() error {
	top, err := unifiedCgroups()
	if err != nil || top == cgroupMount {
		return err
	}
	return os.NewSyscallError("mount control groups", unix.Mount(top, cgroupMount, "", unix.MS_BIND, ""))
}

// newCgroup opens an empty control group of this run.
func newCgroup(name string) (*os.File, error) {
	run, err := cgroupOfRun(workDir())
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(run, 0o755); err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp(run, name+"-")
	if err != nil {
		return nil, err
	}
	if err := os.Chmod(dir, 0o755); err != nil {
		return nil, err
	}
	return os.Open(dir)
}

// removeCgroups removes the control groups of a run that has ended, if it made any.
func removeCgroups(work string) {
	run, err := cgroupOfRun(work)
	if err != nil {
		return
	}
	var groups []string
	_ = filepath.WalkDir(run, func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() {
			groups = append(groups, path)
		}
		return nil
	})
	for _, dir := range slices.Backward(groups) {
		_ = os.Remove(dir)
	}
}
