// Package devices finds the modems and sound cards of a Linux machine, offers them as choices, and writes a choice into
// station.yaml. It opens no device.
//
// The rule not to break: a path or command in a setting is made here, from what the machine has. An id from outside only
// selects one.
package devices

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// The ids of the choices that every machine has.
const (
	None    = "none"
	Auto    = "auto" // also the value of carriers.sms
	Default = "default"
)

const (
	portsDir = "/dev/serial/by-id"
	// cardPrefix begins the id of a sound card's choice.
	cardPrefix = "card:"
	// cardOutput is ALSA's name for a card's output that converts formats and mixes with the kiosk's sound.
	cardOutput = "sysdefault:CARD="
)

// atInterfaces has the USB interface of each supported module's AT port, by vendor and product.
var atInterfaces = map[string]string{
	"2c7c:0121": "02", // Quectel EC21
	"2c7c:0125": "02", // Quectel EC20 R2, EC25, EG25
	"05c6:9215": "02", // the first Quectel EC20
	"1e0e:9001": "02", // SIMCom SIM7600
	"1e0e:9011": "04", // SIMCom A76xx, and SIM7600 in RNDIS mode
}

// cardLine matches " 1 [Device         ]: USB-Audio - USB Audio Device" in /proc/asound/cards.
var cardLine = regexp.MustCompile(`(?m)^ *(\d+) \[([\w-]+) *\]: .*? - (.*)$`)

// Machine is the directory that holds a machine's dev, proc and sys.
type Machine string

// ThisMachine is the one that the program runs on.
const ThisMachine Machine = "/"

func (m Machine) path(parts ...string) string {
	return filepath.Join(string(m), filepath.Join(parts...))
}

// ATPort returns the AT port of the first supported module that is plugged in now, or "".
func (m Machine) ATPort() string {
	terminals, _ := os.ReadDir(m.path("sys/class/tty"))
	for _, t := range terminals {
		if m.isATPort(t.Name()) {
			return m.path("dev", t.Name())
		}
	}
	return ""
}

func (m Machine) isATPort(terminal string) bool {
	if !strings.HasPrefix(terminal, "ttyUSB") {
		return false
	}
	port, err := filepath.EvalSymlinks(m.path("sys/class/tty", terminal, "device"))
	if err != nil {
		return false
	}
	read := func(name string) string {
		b, _ := os.ReadFile(filepath.Join(port, name))
		return strings.TrimSpace(string(b))
	}
	at, supported := atInterfaces[read("../../idVendor")+":"+read("../../idProduct")]
	return supported && at == read("../bInterfaceNumber")
}

// choice is a setting that can be chosen.
type choice struct {
	id    string
	name  alerts.Text
	value []string // the words of the setting; none: the key is absent
}

// Name returns the words for a choice, as far as its id tells.
func Name(id string) alerts.Text {
	switch id {
	case None:
		return alerts.Textf("不用", "none")
	case Auto:
		return alerts.Textf("自动识别", "find it automatically")
	case Default:
		return alerts.Textf("默认声音输出", "the default output")
	}
	if card, is := strings.CutPrefix(id, cardPrefix); is {
		return alerts.Textf("声卡 %s", "sound card %s", card)
	}
	return alerts.Textf("串口 %s", "port %s", id)
}

func portChoice(link string) choice {
	return choice{link, Name(link), []string{portsDir + "/" + link}}
}

func cardChoice(card string) choice {
	return choice{cardPrefix + card, Name(cardPrefix + card), []string{"aplay", "-q", "-D", cardOutput + card}}
}

func (m Machine) modems(set string) []choice {
	all := []choice{{None, Name(None), nil}, {Auto, Name(Auto), []string{Auto}}}
	links, _ := os.ReadDir(m.path(portsDir)) // udev removes it with the last port
	for _, link := range links {
		c := portChoice(link.Name())
		target, _ := os.Readlink(m.path(portsDir, link.Name()))
		if m.isATPort(filepath.Base(target)) {
			c.name = alerts.Textf("AT 口 %s", "AT port %s", link.Name())
		}
		all = append(all, c)
	}
	return withUnplugged(all, portChoice(filepath.Base(set)), wordsOf(set))
}

func (m Machine) loudspeakers(set []string) []choice {
	all := []choice{{None, Name(None), nil}, {Default, Name(Default), []string{"aplay", "-q"}}}
	cards, _ := os.ReadFile(m.path("proc/asound/cards")) // missing without a card
	for _, card := range cardLine.FindAllStringSubmatch(string(cards), -1) {
		if _, err := os.Stat(m.path("dev/snd", "pcmC"+card[1]+"D0p")); err != nil {
			continue // cardOutput plays on device 0, which a microphone or a PC's HDMI lacks
		}
		c := cardChoice(card[2])
		c.name = alerts.Textf("%s（%s）", "%s (%s)", c.name, card[3])
		all = append(all, c)
	}
	if len(set) == 0 {
		return all
	}
	return withUnplugged(all, cardChoice(strings.TrimPrefix(set[len(set)-1], cardOutput)), set)
}

// withUnplugged adds c if it is what is set but the machine lacks it now, so that it does not pass for hand-written.
func withUnplugged(all []choice, c choice, set []string) []choice {
	if !slices.Equal(c.value, set) || setting(all, set).Chosen != "" {
		return all
	}
	c.name = alerts.Textf("没有插上：%s", "not plugged in: %s", c.name)
	return append(all, c)
}

func wordsOf(sms string) []string {
	if sms == "" {
		return nil
	}
	return []string{sms}
}

// Settings says which choices the machine has, and which of them are set. It never quotes a hand-written setting, which may
// hold a password.
func (m Machine) Settings(set config.Notifiers) (modem, loudspeaker api.DeviceSetting) {
	return setting(m.modems(set.SMS), wordsOf(set.SMS)), setting(m.loudspeakers(set.Loudspeaker), set.Loudspeaker)
}

func setting(all []choice, set []string) (out api.DeviceSetting) {
	for _, c := range all {
		out.Choices = append(out.Choices, api.DeviceChoice{ID: c.id, Name: c.name})
		if slices.Equal(c.value, set) {
			out.Chosen = c.id
		}
	}
	return out
}

// Choose returns the settings with the chosen devices. Its errors are in both languages.
func (m Machine) Choose(set config.Notifiers, to api.SetBoxDevices) (config.Notifiers, error) {
	sms, err := pick(m.modems(set.SMS), to.Modem, wordsOf(set.SMS))
	if err != nil {
		return set, err
	}
	set.SMS = strings.Join(sms, "")
	if set.Check() != nil {
		return set, alerts.Mistakef("不能停用短信模块：这台设备的 station.yaml 里手写了通讯录（contacts），要靠它发送。",
			"the modem must stay: contacts in that station.yaml needs it")
	}
	set.Loudspeaker, err = pick(m.loudspeakers(set.Loudspeaker), to.Loudspeaker, set.Loudspeaker)
	return set, err
}

func pick(all []choice, id string, set []string) ([]string, error) {
	if id == "" {
		return set, nil
	}
	for _, c := range all {
		if c.id == id {
			return c.value, nil
		}
	}
	return nil, alerts.Mistakef("这台设备上没有“%s”，可能已被拔下。请刷新后重新选择。", "that station does not offer %q; read its status again, and take one of the choices", id)
}
