//go:build linux

package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	insideMark = "HIVE_CHAOS_DIR" // set for the process inside the namespaces, to its working directory
	workPrefix = "hive-chaos-"    // of working directories; followed by the outer process's id
	innerGrace = 15 * time.Second // from Ctrl-C until the inner process is killed
)

// tools returns the programs that faults need.
func tools() []string { return []string{"ip", "nft", "tc", "strace"} }

func isIsolated() bool { return os.Getenv(insideMark) != "" }

// workDir returns the directory of this run's county.
func workDir() string { return os.Getenv(insideMark) }

// runIsolated runs this program again as process 1 of new process, mount and network namespaces, and returns its exit
// status. When that process ends, the kernel removes everything that it started: processes, mounts and network.
func runIsolated() int {
	if why := whyUnsupported(); why != "" {
		fmt.Println("chaos: skipped:", why)
		return 0
	}
	removeOldRuns(os.TempDir())
	dir := filepath.Join(os.TempDir(), workPrefix+strconv.Itoa(os.Getpid()))
	if err := os.MkdirAll(dir, 0o700); err != nil {
		fmt.Fprintln(os.Stderr, "chaos:", err)
		return exitBroken
	}
	// The kernel kills the inner process when the thread that started it ends, so that has to be the main thread.
	runtime.LockOSThread()
	cmd := exec.Command("/proc/self/exe", os.Args[1:]...)
	cmd.Env = append(os.Environ(), insideMark+"="+dir)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = nil, os.Stdout, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags: syscall.CLONE_NEWPID | syscall.CLONE_NEWNS | syscall.CLONE_NEWNET,
		Pdeathsig:  syscall.SIGKILL,
		Setpgid:    true, // Ctrl-C reaches the inner process only through this one
	}
	asked := make(chan os.Signal, 1)
	signal.Notify(asked, os.Interrupt, syscall.SIGTERM)
	if err := cmd.Start(); err != nil {
		_ = os.RemoveAll(dir)
		if errors.Is(err, syscall.EPERM) || errors.Is(err, syscall.ENOSYS) || errors.Is(err, syscall.EINVAL) {
			fmt.Println("chaos: skipped: this machine gives no namespaces:", err)
			return 0
		}
		fmt.Fprintln(os.Stderr, "chaos:", err)
		return exitBroken
	}
	ended := make(chan struct{})
	go func() {
		select {
		case <-ended:
			return
		case <-asked:
		}
		_ = cmd.Process.Signal(syscall.SIGTERM)
		select {
		case <-ended:
		case <-time.After(innerGrace):
			_ = cmd.Process.Kill()
		}
	}()
	_ = cmd.Wait() // its status tells
	close(ended)
	status := cmd.ProcessState.ExitCode()
	removeCgroups(dir)
	_ = os.RemoveAll(filepath.Join(dir, countyDir)) // keep the logs, delete the data, which is large
	if status == 0 {
		_ = os.RemoveAll(dir)
	} else {
		fmt.Fprintln(os.Stderr, "chaos: the stations' logs are in", dir)
	}
	if status < 0 {
		status = exitBroken
	}
	return status
}

// whyUnsupported says why chaos cannot run on this machine; empty: it can.
func whyUnsupported() string {
	if os.Geteuid() != 0 {
		return "network namespaces need root"
	}
	var missing []string
	for _, t := range tools() {
		if _, err := exec.LookPath(t); err != nil {
			missing = append(missing, t)
		}
	}
	if len(missing) > 0 {
		return strings.Join(missing, ", ") + " missing: apt-get install iproute2 nftables strace"
	}
	if _, err := os.Stat(hiveProgram()); err != nil {
		return "no station program: go build -o bin/hive ./cmd/hive"
	}
	return ""
}

// removeOldRuns deletes the directories of runs whose process is gone: those that were killed, and failed runs, whose
// logs are kept until the next run.
func removeOldRuns(in string) {
	dirs, _ := filepath.Glob(filepath.Join(in, workPrefix+"*"))
	for _, d := range dirs {
		pid, err := strconv.Atoi(strings.TrimPrefix(filepath.Base(d), workPrefix))
		if err == nil && errors.Is(syscall.Kill(pid, 0), syscall.ESRCH) {
			removeCgroups(d)
			_ = os.RemoveAll(d)
		}
	}
}

// setUpNamespaces isolates the new namespaces: mounts are not visible outside, /proc shows only the processes inside,
// and names of network namespaces are local.
func setUpNamespaces() error {
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, ""); err != nil {
		return fmt.Errorf("make mounts private: %w", err)
	}
	if err := unix.Mount("proc", "/proc", "proc", 0, ""); err != nil {
		return fmt.Errorf("mount /proc: %w", err)
	}
	if err := unix.Mount("tmpfs", "/run", "tmpfs", 0, "size=1m"); err != nil {
		return fmt.Errorf("mount /run: %w", err)
	}
	return nil
}

// hiveProgram returns the path of the station program: bin/hive beside this program.
func hiveProgram() string {
	self, err := os.Executable()
	if err != nil {
		return "bin/hive"
	}
	return filepath.Join(filepath.Dir(self), "hive")
}
