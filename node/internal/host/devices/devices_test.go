package devices

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (m Machine) write(t *testing.T, file, text string) {
	must(t, os.MkdirAll(filepath.Dir(m.path(file)), 0o700))
	must(t, os.WriteFile(m.path(file), []byte(text), 0o640))
}

func (m Machine) link(t *testing.T, file, to string) {
	must(t, os.MkdirAll(filepath.Dir(m.path(file)), 0o700))
	must(t, os.Symlink(to, m.path(file)))
}

// plug lays a USB device out as Linux and udev do, with terminals from ttyUSB<first> on.
func (m Machine) plug(t *testing.T, vendor, product string, first int, interfaces ...int) {
	usb := fmt.Sprint("sys/devices/usb1/1-", first)
	m.write(t, usb+"/idVendor", vendor+"\n")
	m.write(t, usb+"/idProduct", product+"\n")
	for k, n := range interfaces {
		dir, terminal := fmt.Sprintf("%s/1-%d:1.%d/", usb, first, n), fmt.Sprint("ttyUSB", first+k)
		m.write(t, dir+"bInterfaceNumber", fmt.Sprintf("%02x\n", n))
		m.link(t, dir+terminal+"/tty/"+terminal+"/device", "../../../"+terminal)
		m.link(t, "sys/class/tty/"+terminal, m.path(dir, terminal, "tty", terminal))
		m.link(t, fmt.Sprintf("%s/usb-%s-if%02x-port0", portsDir, vendor, n), "../../"+terminal)
	}
}

func TestAutoFindsTheATPortOfAModuleThatIsPluggedInLater(t *testing.T) {
	for _, c := range []struct {
		vendor, product string
		interfaces      []int
		want            string
	}{
		{"2c7c", "0125", []int{0, 1, 2, 3}, "ttyUSB3"},
		{"1e0e", "9001", []int{0, 1, 2, 3, 4}, "ttyUSB3"},
		{"1e0e", "9011", []int{2, 4, 5}, "ttyUSB2"},
	} {
		m := Machine(t.TempDir())
		m.plug(t, "10c4", "ea60", 0, 0)
		if got := m.ATPort(); got != "" {
			t.Errorf("a Zigbee stick at %s is taken for a modem", got)
		}
		m.plug(t, c.vendor, c.product, 1, c.interfaces...)
		if got := m.ATPort(); got != m.path("dev", c.want) {
			t.Errorf("%v: found %q", c, got)
		}
	}
}

func equipped(t *testing.T) Machine {
	m := Machine(t.TempDir())
	m.plug(t, "2c7c", "0125", 0, 1, 2)
	m.write(t, "proc/asound/cards", " 0 [C920           ]: USB-Audio - HD Pro Webcam C920\n                      HD Pro Webcam C920 at usb-1\n"+
		" 1 [Device         ]: USB-Audio - USB Audio Device\n                      C-Media USB Audio Device at usb-2, full speed\n")
	m.write(t, "dev/snd/pcmC0D0c", "")
	m.write(t, "dev/snd/pcmC1D0p", "")
	return m
}

func TestOnlyWhatTheMachineListsCanBeChosen(t *testing.T) {
	m := equipped(t)
	for _, to := range []api.SetBoxDevices{{Modem: "/dev/ttyUSB1"}, {Modem: "../../ttyUSB1"}, {Modem: Default}, {Loudspeaker: "aplay"}, {Loudspeaker: "card:C920"}} {
		if set, err := m.Choose(config.Notifiers{}, to); err == nil {
			t.Errorf("%+v gives %+v", to, set)
		}
	}
	if _, err := m.Choose(config.Notifiers{SMS: Auto, Contacts: "contacts.yaml"}, api.SetBoxDevices{Modem: None}); err == nil {
		t.Error("contacts are left without a modem, so the station would not start")
	}
	to := api.SetBoxDevices{Modem: "usb-2c7c-if02-port0", Loudspeaker: "card:Device"}
	set, err := m.Choose(config.Notifiers{}, to)
	must(t, err)
	for machine, says := range map[Machine]string{m: "AT 口", Machine(t.TempDir()): "没有插上"} {
		modem, loudspeaker := machine.Settings(set)
		if modem.Chosen != to.Modem || loudspeaker.Chosen != to.Loudspeaker || !strings.HasPrefix(modem.Choices[len(modem.Choices)-1].Name.Zh, says) {
			t.Errorf("shown as %+v and %+v", modem, loudspeaker)
		}
	}
}

func TestSavingKeepsTheRestOfTheFile(t *testing.T) {
	const head, tail = "# 东村\ndir: /var/lib/hive   # data\n", "links: mixed\n"
	for _, c := range []struct{ before, modem, loudspeaker, after string }{
		{tail, Auto, Default, tail + "carriers:\n  sms: auto\n  loudspeaker: [aplay, '-q']\n"},
		{"carriers:\n" + tail, Auto, "", "carriers: {sms: auto}\n" + tail},
		{"carriers:\n  sms: auto\n  loudspeaker:\n  - aplay\n  - -q\n" + tail, None, None, tail},
		{"carriers:\n  loudspeaker:\n  - aplay\n  - -q\n" + tail, "", "card:Device", "carriers:\n  loudspeaker:\n  - aplay\n  - -q\n  - '-D'\n  - 'sysdefault:CARD=Device'\n" + tail},
		{"carriers:\n  sms: /dev/ttyS1 # 模块\n  loudspeaker: [ amp ]\n", "usb-2c7c-if02-port0", "", "carriers:\n  sms: '/dev/serial/by-id/usb-2c7c-if02-port0' # 模块\n  loudspeaker: [ amp ]\n"},
	} {
		for _, lineEnd := range []string{"\n", "\r\n"} {
			m := equipped(t)
			file := m.path("station.yaml")
			m.write(t, "station.yaml", strings.ReplaceAll(head+c.before, "\n", lineEnd))
			cfg, err := config.Load(file)
			must(t, err)
			set, err := m.Choose(cfg.Notifiers, api.SetBoxDevices{Modem: c.modem, Loudspeaker: c.loudspeaker})
			must(t, err)
			err = Save(file, cfg.Notifiers, set)
			if b, _ := os.ReadFile(file); err != nil || string(b) != strings.ReplaceAll(head+c.after, "\n", lineEnd) {
				t.Errorf("%q became %q: %v", c.before, b, err)
			}
		}
	}
}
