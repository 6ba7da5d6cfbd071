package modem

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"go.bug.st/serial"
	"golang.org/x/sys/unix"

	"hivemesh/node/notifiers/modem/modemsim"
)

// The bytes pass through the kernel's terminal driver, and Close ends a Read that is blocked there.
func TestOverAPseudoTerminal(t *testing.T) {
	master, device := pseudoTerminal(t)
	network := modemsim.NewNetwork()
	port, _ := network.Module(station, modemsim.Quectel).Open()
	var wires sync.WaitGroup
	wires.Go(func() { _, _ = io.Copy(port, master) })
	wires.Go(func() { _, _ = io.Copy(master, port) })
	defer func() { master.Close(); port.Close(); wires.Wait() }()

	texts := make(chan Text, 1)
	m := New(Config{Open: Serial(device), OnText: func(_ context.Context, t Text) error { texts <- t; return nil }})
	defer m.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := m.Send(ctx, gao, "火警", validFor); err != nil || len(network.Phone(gao).Inbox()) != 1 {
		t.Fatal(err, network.Phone(gao).Inbox())
	}
	network.Phone(gao).Send(station, "我去")
	select {
	case text := <-texts:
		if text != (Text{From: "+86" + gao, Body: "我去"}) {
			t.Errorf("%+v", text)
		}
	case <-ctx.Done():
		t.Error("the reply did not arrive")
	}
}

func pseudoTerminal(t *testing.T) (master *os.File, device string) {
	fd, err := unix.Open("/dev/ptmx", unix.O_RDWR|unix.O_NOCTTY|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		t.Skipf("no pseudo-terminal: %v", err)
	}
	master = os.NewFile(uintptr(fd), "ptmx")
	t.Cleanup(func() { master.Close() })
	n, err := unix.IoctlGetUint32(fd, unix.TIOCGPTN)
	if err != nil || unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0) != nil {
		t.Fatal("cannot unlock the pseudo-terminal", err)
	}
	return master, fmt.Sprintf("/dev/pts/%d", n)
}

// ModemManager locks a port as the first opening here does.
func TestAPortThatDoesNotOpenSaysWhy(t *testing.T) {
	if _, err := Serial(filepath.Join(t.TempDir(), "ttyUSB2"))(); !errors.Is(err, errMissing) {
		t.Errorf("unplugged: %v", err)
	}
	_, device := pseudoTerminal(t)
	holder, err := Serial(device)()
	if err != nil {
		t.Fatal(err)
	}
	defer holder.Close()
	second, err := Serial(device)()
	if err == nil { // no lock holds against root
		second.Close()
		err = explainOpening(&serial.PortError{}) // its zero value is PortBusy
	}
	if !strings.Contains(err.Error(), "ModemManager") || !strings.Contains(err.Error(), "ID_MM_DEVICE_IGNORE") {
		t.Errorf("locked: %v", err)
	}
}

// The folders are laid out as in /dev and /sys.
func TestTheUSBInterfaceOfAPort(t *testing.T) {
	root := t.TempDir()
	at := func(path string) string { return filepath.Join(root, path) }
	var err error
	for _, dir := range []string{"ttyUSB7", "ttyS1", "tty9", "usb/1-1:1.3/ttyUSB7", "uart", "class/ttyUSB7", "class/ttyS1"} {
		err = errors.Join(err, os.MkdirAll(at(dir), 0o700))
	}
	for link, to := range map[string]string{"by-id": "ttyUSB7", "class/ttyUSB7/device": "usb/1-1:1.3/ttyUSB7", "class/ttyS1/device": "uart"} {
		err = errors.Join(err, os.Symlink(at(to), at(link)))
	}
	if err = errors.Join(err, os.WriteFile(at("usb/1-1:1.3/bInterfaceNumber"), []byte("03\n"), 0o600)); err != nil {
		t.Fatal(err)
	}
	for device, want := range map[string]string{"by-id": "3 true", "ttyUSB7": "3 true", "ttyS1": "0 true", "tty9": "0 false"} {
		if got := fmt.Sprint(usbInterfaceOf(at("class"), at(device))); got != want {
			t.Errorf("%s: %s, want %s", device, got, want)
		}
	}
}
