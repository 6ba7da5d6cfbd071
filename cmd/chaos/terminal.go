//go:build linux

package main

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"golang.org/x/sys/unix"
)

// prompt matches a question at the end of what a command has printed.
var prompt = regexp.MustCompile(`(?i)(?:(login: )|(\[y/n\] )|(?:password|passphrase|once more).*: )$`)

// terminal is a shell whose input is a terminal. It answers questions when they are asked: with the login, yes, or the password.
type terminal struct {
	keyboard *os.File
	login    string
	ended    chan error

	mu      sync.Mutex
	printed []byte
}

// openTerminal starts a script of bash on a machine, in a user's home folder. It ends at the first command that fails, and
// at the latest when the machine is switched off.
func openTerminal(m *machine, user, login, script string) (*terminal, error) {
	if m == nil || m.init == 0 {
		return nil, fmt.Errorf("the machine of %s is off", user)
	}
	keyboard, input, err := openPTY()
	if err != nil {
		return nil, err
	}
	defer input.Close()
	t := &terminal{keyboard: keyboard, login: login, ended: make(chan error, 1)}
	cmd := exec.Command("nsenter", "--all", "--target", strconv.Itoa(m.init), "runuser", "-u", user, "--",
		"bash", "-e", "-o", "pipefail", "-c", "cd; "+script)
	cmd.Env, cmd.Stdin, cmd.Stdout, cmd.Stderr = machineEnv(), input, t, t
	if err := cmd.Start(); err != nil {
		keyboard.Close()
		return nil, err
	}
	go func() {
		defer keyboard.Close()
		t.ended <- cmd.Wait()
	}()
	return t, nil
}

func openPTY() (keyboard, input *os.File, err error) {
	if keyboard, err = os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0); err != nil {
		return nil, nil, err
	}
	var number int
	if err = unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0); err == nil {
		number, err = unix.IoctlGetInt(int(keyboard.Fd()), unix.TIOCGPTN)
	}
	if err == nil {
		input, err = os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	}
	if err != nil {
		keyboard.Close()
		return nil, nil, fmt.Errorf("open a terminal: %w", err)
	}
	return keyboard, input, nil
}

// Write takes what the commands print.
func (t *terminal) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.printed = append(t.printed, p...)
	asked := prompt.FindSubmatch(t.printed[max(0, len(t.printed)-200):])
	var err error
	switch {
	case asked == nil:
	case asked[1] != nil:
		_, err = fmt.Fprintln(t.keyboard, t.login)
	case asked[2] != nil:
		_, err = fmt.Fprintln(t.keyboard, "y")
	default:
		_, err = fmt.Fprintln(t.keyboard, password)
	}
	return len(p), err
}

// screen returns all that has been printed.
func (t *terminal) screen() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return strings.TrimSpace(string(t.printed))
}
