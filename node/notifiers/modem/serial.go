package modem

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"go.bug.st/serial"
)

const (
	// baud suits most modems; those on USB ignore it.
	baud = 115200
	// notUSB is the USB interface of a module's UART, also behind an adapter, which has only the interface 0.
	notUSB = 0
	// terminals is where Linux describes serial devices.
	terminals = "/sys/class/tty"
)

// usbPort is a Port that knows which of the module's ports it is.
type usbPort interface{ USBInterface() int }

type serialPort struct {
	Port
	usbInterface int
}

func (p serialPort) USBInterface() int { return p.usbInterface }

// Serial returns the function that opens a device such as /dev/ttyUSB2.
func Serial(device string) func() (Port, error) {
	return func() (Port, error) {
		port, err := serial.Open(device, &serial.Mode{BaudRate: baud})
		if err != nil {
			return nil, explainOpening(err)
		}
		if n, known := usbInterfaceOf(terminals, device); known {
			return serialPort{port, n}, nil
		}
		return port, nil
	}
}

func explainOpening(err error) error {
	var failure *serial.PortError
	isPortError := errors.As(err, &failure)
	switch {
	case isPortError && failure.Code() == serial.PortBusy:
		return errBusy
	case isPortError && failure.Code() == serial.PermissionDenied:
		return errForbidden
	case errors.Is(err, fs.ErrNotExist):
		return errMissing
	}
	return err
}

// usbInterfaceOf returns the USB interface of a device, whatever link names it.
func usbInterfaceOf(terminals, device string) (n int, known bool) {
	device, err := filepath.EvalSymlinks(device)
	if err != nil {
		return 0, false
	}
	name := filepath.Base(device)
	hardware, err := filepath.EvalSymlinks(filepath.Join(terminals, name, "device"))
	if err != nil {
		return 0, false
	}
	if !strings.HasPrefix(name, "ttyUSB") {
		return notUSB, true
	}
	digits, _ := os.ReadFile(filepath.Join(filepath.Dir(hardware), "bInterfaceNumber"))
	number, err := strconv.ParseUint(strings.TrimSpace(string(digits)), 16, 8)
	return int(number), err == nil
}
