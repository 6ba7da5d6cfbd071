package siptest

import (
	_ "embed"
	"fmt"
	"path/filepath"
	"strconv"
	"testing"
)

// PressKey is a scenario that answers OPTIONS, and rings and picks up every call. After -d milliseconds it presses the key given as
// -key digit 1, and waits for the line to hang up. It logs "begin" and "end" with SIPp's clock in milliseconds.
//
//go:embed press_key.xml
var PressKey string

// SIPp plays a scenario, given as XML, with further arguments. A scenario that calls needs the line's address among them.
func SIPp(t testing.TB, scenario string, args ...string) *Program {
	t.Helper()
	p := find(t, "sipp")
	p.run(append([]string{
		"-sf", p.write("scenario.xml", scenario), "-nostdin", "-trace_logs", "-log_file", "log", "-trace_err", "-error_file", "errors", "-bind_local",
		"-i", host, "-p", strconv.Itoa(p.port), "-ci", host, "-cp", strconv.Itoa(p.port + 2), "-mi", host, "-mp", strconv.Itoa(p.port + 4),
	}, args...)...)
	return p
}

// Kamailio runs a config of modules and routes. The address and the path of the modules are set here.
func Kamailio(t testing.TB, config string) *Program {
	t.Helper()
	p := find(t, "kamailio")
	modules, _ := filepath.Glob(filepath.Join(p.root, "usr/lib/*/kamailio/modules"))
	if len(modules) == 0 {
		t.Fatalf("kamailio has no modules under %s", p.root)
	}
	file := p.write("kamailio.cfg", fmt.Sprintf("#!KAMAILIO\nlisten=udp:%s\nauto_aliases=no\n%s\n", p.Addr, config))
	p.run("-f", file, "-L", modules[0], "-Y", p.dir, "-w", p.dir, "-DD", "-E", "-T", "-S", "-n", "1", "-m", "16")
	return p
}
