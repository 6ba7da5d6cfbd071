// Package siptest runs Debian's SIPp, kamailio and baresip as the gateway in tests of the telephone line.
//
// They speak on loopback only, need no root, and end with the test. A test whose program is missing is skipped, unless
// HIVE_TEST_NEEDS_SIP is set. They run on the real clock: never start one in virtual time.
package siptest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

const (
	host = "127.0.0.1"
	// patience is how long a test waits for anything. Whole counties run beside it.
	patience = time.Minute
	// portsEach is how many ports in a row a program gets: for SIP, for its control and for sound.
	portsEach = 32
)

// Program is a program that speaks SIP over UDP at Addr.
type Program struct {
	Addr string

	t         testing.TB
	path, dir string
	root      string // where its package is unpacked
	port      int
	args      []string
	cmd       *exec.Cmd
	ended     chan struct{}
}

// find looks for a program in the repository's bin, then on the PATH.
func find(t testing.TB, name string) *Program {
	t.Helper()
	if testing.Short() {
		t.Skip("needs " + name)
	}
	p := &Program{t: t, dir: t.TempDir(), port: freePorts(), root: filepath.Join(repository(), "bin", name)}
	p.Addr = address(p.port)
	for _, candidate := range []string{filepath.Join(p.root, name), name, "/usr/sbin/" + name} {
		if path, err := exec.LookPath(candidate); err == nil {
			p.path = path
			return p
		}
		p.root = "/"
	}
	if os.Getenv("HIVE_TEST_NEEDS_SIP") != "" {
		t.Fatalf("%s is missing: run make %[1]s", name)
	}
	t.Skipf("%s is missing: run make %[1]s", name)
	return nil
}

func repository() string {
	dir, _ := os.Getwd()
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			break
		}
	}
	return dir
}

func (p *Program) run(args ...string) {
	p.t.Helper()
	p.args = args
	p.t.Cleanup(func() {
		p.Stop()
		if p.t.Failed() {
			p.t.Logf("%s:\n%s", filepath.Base(p.path), p.read("output")+p.read("errors"))
		}
	})
	p.Start()
}

// Start starts a stopped program again at the same address, and returns when it listens or has ended.
func (p *Program) Start() {
	p.t.Helper()
	output, err := os.Create(filepath.Join(p.dir, "output"))
	p.must(err)
	defer output.Close()
	cmd, ended := exec.Command(p.path, p.args...), make(chan struct{})
	cmd.Dir, cmd.Stdout, cmd.Stderr = p.dir, output, output
	// kamailio signals its whole group when it ends. A test that times out runs no cleanup.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGTERM}
	p.must(cmd.Start())
	p.cmd, p.ended = cmd, ended
	go func() {
		_ = cmd.Wait()
		close(ended)
	}()
	Await(p.t, p.path+" listens", func() bool { return p.hasEnded() || taken(p.port, 1) })
	if p.hasEnded() {
		p.Wait()
	}
}

// Stop ends the program and its children as a power cut does.
func (p *Program) Stop() {
	if p.cmd != nil && !p.hasEnded() {
		_ = syscall.Kill(-p.cmd.Process.Pid, syscall.SIGKILL)
		<-p.ended
		Await(p.t, p.path+" frees its port", func() bool { return !taken(p.port, 1) })
	}
}

// Wait fails the test unless the program ends by itself with success, as SIPp does when its -m calls have followed the scenario.
func (p *Program) Wait() {
	p.t.Helper()
	Await(p.t, p.path+" ends", p.hasEnded)
	if !p.cmd.ProcessState.Success() {
		p.t.Fatalf("%s: %v", p.path, p.cmd.ProcessState)
	}
}

func (p *Program) hasEnded() bool {
	select {
	case <-p.ended:
		return true
	default:
		return false
	}
}

// Log returns what the log actions of SIPp's scenario have written, and what the program has printed since its start.
func (p *Program) Log() string { return p.read("log") + p.read("output") }

func (p *Program) read(name string) string {
	content, _ := os.ReadFile(filepath.Join(p.dir, name))
	return string(content)
}

func (p *Program) write(name, content string) string {
	p.t.Helper()
	path := filepath.Join(p.dir, name)
	p.must(os.WriteFile(path, []byte(content), 0o600))
	return path
}

func (p *Program) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatalf("%s: %v", p.path, err)
	}
}

// Await waits on the real clock until ok returns true, and fails the test after a minute.
func Await(t testing.TB, what string, ok func() bool) {
	t.Helper()
	for begin := time.Now(); !ok(); time.Sleep(20 * time.Millisecond) {
		if time.Since(begin) > patience {
			t.Fatalf("not within %v: %s", patience, what)
		}
	}
}

// FreeAddr returns an address on loopback for a line to listen at.
func FreeAddr() string { return address(freePorts()) }

func address(port int) string { return fmt.Sprintf("%s:%d", host, port) }

const blocks = 22000 / portsEach

// Blocks of ports are handed out in turn, since a parallel test may not have bound its own yet.
var (
	firstBlock  = rand.IntN(blocks)
	blocksTried atomic.Int32
)

// freePorts returns the first of portsEach free ports. They lie below those that Linux hands out, so that no client takes one
// during a restart.
func freePorts() int {
	for {
		first := 10000 + portsEach*((firstBlock+int(blocksTried.Add(1)))%blocks)
		if !taken(first, portsEach) {
			return first
		}
	}
}

// taken reports whether one of count ports is in use. Binding one to find out could take it from a program that is starting.
func taken(first, count int) bool {
	for _, table := range []string{"udp", "udp6", "tcp", "tcp6"} {
		sockets, _ := os.ReadFile("/proc/net/" + table)
		for line := range strings.Lines(string(sockets)) {
			_, hex, _ := strings.Cut(strings.Fields(line)[1], ":")
			port, _ := strconv.ParseInt(hex, 16, 0)
			if first <= int(port) && int(port) < first+count {
				return true
			}
		}
	}
	return false
}
