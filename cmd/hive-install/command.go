package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"
)

// command is a program that runs without a terminal and for a limited time.
type command struct {
	args  []string
	dir   string
	env   []string
	user  *syscall.Credential // nil for root
	limit time.Duration       // 0 for commandTime
}

func output(args ...string) (string, error) { return command{args: args}.run() }

// run returns the end of the standard output. An error quotes the end of all that the program printed.
func (c command) run() (string, error) {
	limit := cmp.Or(c.limit, commandTime)
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, c.args[0], c.args[1:]...)
	var out, complaints tail
	cmd.Stdout, cmd.Stderr, cmd.Dir = &out, &complaints, c.dir
	cmd.Env = append(append(os.Environ(), "LC_ALL=C"), c.env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Credential: c.user}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) } // a package's scripts too
	cmd.WaitDelay = 5 * time.Second                                                      // a script may leave a child that holds the pipes
	err := cmd.Run()
	if err == nil || errors.Is(err, exec.ErrWaitDelay) {
		return string(out), nil
	}
	if ctx.Err() != nil {
		err = fmt.Errorf("not finished after %v", limit)
	}
	return "", fmt.Errorf("%s: %w: %s %s", filepath.Base(c.args[0]), err, out, complaints)
}

// tail keeps the last bytes that were written to it.
type tail []byte

const tailSize = 8 << 10

func (t *tail) Write(b []byte) (int, error) {
	*t = append(*t, b...)
	*t = (*t)[max(0, len(*t)-tailSize):]
	return len(b), nil
}
