//go:build unix

package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const (
	maxBatch = 8 // maximum of seeds in one run of the simulation; the first run has one
	// testTimeout ends a hanging test early enough to report where it hangs.
	testTimeout = huntTimeout - time.Minute
)

// found says what found a mutant; by is empty if nothing did.
type found struct {
	by    string
	seeds int // seeds that were needed; 0: found by a test
}

// hunt applies the mutant's patch to copies of the files that it changes, and runs the harness that must find it.
func (m mutant) hunt(ctx context.Context, root string) (f found, err error) {
	dir, err := os.MkdirTemp("", "mutant-")
	if err != nil {
		return f, err
	}
	defer os.RemoveAll(dir)
	overlay, err := m.plant(ctx, root, dir)
	if err != nil {
		return f, err
	}
	ctx, cancel := context.WithTimeout(ctx, huntTimeout)
	defer cancel()
	pkg := m.pkg
	if pkg == "" {
		pkg = "./node/sim"
	}
	program := filepath.Join(dir, "harness.test")
	build := command(ctx, root, "go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-overlay", overlay, "-o", program, pkg)
	if output, err := build.CombinedOutput(); err != nil {
		return f, fmt.Errorf("the mutant does not compile: %w: %s", err, output)
	}
	if m.pkg != "" {
		return m.runTests(ctx, filepath.Join(root, pkg), program)
	}
	return m.runSimulation(ctx, filepath.Join(root, pkg), program)
}

// command runs a program in a process group of its own, so that ending it ends what it started.
func command(ctx context.Context, dir, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = dir
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	cmd.WaitDelay = 10 * time.Second
	return cmd
}

// runTests runs the mutant's tests, of which one must fail with the expected message.
func (m mutant) runTests(ctx context.Context, dir, program string) (f found, err error) {
	run := "^(" + strings.Join(m.tests, "|") + ")$"
	output, err := command(ctx, dir, program, "-test.run", run, "-test.timeout", testTimeout.String()).CombinedOutput()
	switch {
	case err == nil || ctx.Err() != nil:
		return f, nil
	case strings.Contains(string(output), "panic: "):
		return f, fmt.Errorf("the test did not fail but died: %s", output)
	}
	name, ok := m.failedIn(string(output))
	if !ok {
		return f, fmt.Errorf("no test says %q, and yet: %s", m.says, output)
	}
	return found{by: name}, nil
}

// failedIn returns the test that failed with the expected message.
func (m mutant) failedIn(output string) (name string, ok bool) {
	for _, name := range m.tests {
		if strings.Contains(output, "--- FAIL: "+name+" ") && strings.Contains(output, m.says) {
			return name, true
		}
	}
	return "", false
}

var (
	failed = regexp.MustCompile(`(?m)^FAIL seed=(\d+) check=(\w+)`)
	ended  = regexp.MustCompile(`(?m)^(PASS|FAIL)$`)
)

// runSimulation simulates counties until one of the mutant's checks fails. Other checks may fail as well, since one bug
// breaks many promises. A crash does not count.
func (m mutant) runSimulation(ctx context.Context, dir, program string) (f found, err error) {
	seeds := 0
	for n := 1; ctx.Err() == nil; n = min(2*n, maxBatch) {
		first := m.seed + uint64(seeds)
		args := []string{"-test.run", "^TestCounty$", "-test.timeout", "0", "-procs", "1", "-only", strings.Join(m.checks, ","),
			"-seeds", strconv.Itoa(n), "-seed", strconv.FormatUint(first, 10), "-faults", cmp.Or(m.faults, "weather")}
		output, _ := command(ctx, dir, program, args...).CombinedOutput()
		if by, seed := m.foundIn(string(output)); by != "" {
			return found{by, int(seed - m.seed + 1)}, nil
		}
		if !ended.Match(output) && ctx.Err() == nil {
			return f, fmt.Errorf("the simulation did not run: %s", output)
		}
		seeds += n
	}
	return found{seeds: seeds}, nil
}

// foundIn returns the check that found the mutant in the output of a simulation, with the lowest seed.
func (m mutant) foundIn(output string) (by string, least uint64) {
	for _, f := range failed.FindAllStringSubmatch(output, -1) {
		seed, err := strconv.ParseUint(f[1], 10, 64)
		if err == nil && slices.Contains(m.checks, f[2]) && (by == "" || seed < least) {
			by, least = f[2], seed
		}
	}
	return by, least
}
