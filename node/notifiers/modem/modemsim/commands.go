package modemsim

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

const (
	endOfText = 0x1a
	escape    = 0x1b
)

func ok(lines ...string) []string { return append(lines, "OK") }
func refused() []string           { return []string{"ERROR"} }

// inputLocked takes one byte from the line.
func (m *Module) inputLocked(c byte) {
	if m.silent || m.sending != nil {
		return
	}
	if m.settings["E"] != "0" && c != escape && c != endOfText {
		m.writeLocked(string([]byte{c}))
	}
	input := string(m.input)
	switch {
	case c == escape:
		if m.length > 0 {
			m.sayLocked("OK")
		}
		m.input, m.length = nil, 0
	case c == endOfText && m.length > 0:
		m.submitLocked(input)
		m.input, m.length = nil, 0
	case c == '\r' && m.length == 0:
		m.input = nil
		if command, found := strings.CutPrefix(strings.TrimSpace(input), "AT"); found {
			m.sayLocked(m.commandLocked(command)...)
		}
	default:
		m.input = append(m.input, c)
	}
}

// commandLocked runs a command without its AT, and returns the lines of its reply.
func (m *Module) commandLocked(command string) []string {
	name, value, _ := strings.Cut(command, "=")
	if command != "" && command == m.volte {
		return ok(map[bool]string{false: m.volteOn, true: m.noIMS}[m.noVoLTE || !m.reachableLocked()])
	}
	switch name {
	case "":
		return ok()
	case "E0", "E1":
		m.settings["E"] = name[1:]
		return ok()
	case "+CMEE":
		return m.setLocked(name, value)
	case "I", "+CGMI":
		return ok(m.maker)
	case "+CGMM":
		return ok(m.model)
	case "+CPIN?":
		if m.pin {
			return ok("+CPIN: SIM PIN")
		}
		return ok("+CPIN: READY")
	case "+CREG?", "+CEREG?", "+CGREG?":
		return m.registrationLocked(strings.TrimSuffix(name, "?"))
	}
	if m.pin {
		return []string{"+CME ERROR: 11"}
	}
	if slices.Contains([]string{"+CMGF", "+CNMI", "+CPMS", "+CPMS?", "+CMGL", "+CMGD", "+CMGS"}, name) {
		return m.textCommandLocked(name, value)
	}
	return m.callCommandLocked(name, value)
}

func (m *Module) setLocked(name, value string) []string {
	m.settings[name] = value
	return ok()
}

func (m *Module) callCommandLocked(name, value string) []string {
	switch {
	case name == "+CLIP", name == "+CCWA", name == "+COLP", name == "+QTONEDET" && m.make == Quectel, name == "+CDTAM" && m.bySIMCom():
		return m.setLocked(name, value)
	case name == m.speech:
		return m.speakLocked(value)
	case name == "+QURCCFG" && m.make == Quectel && strings.HasPrefix(value, `"urcport"`):
		_, to, _ := strings.Cut(value, ",")
		return m.routeLocked(to)
	case name == "+CATR" && m.bySIMCom() && value == "0":
		m.announcesTo = ""
		return ok()
	case name == "+CLCC":
		return m.listCallsLocked()
	case name == "A":
		return m.answerLocked()
	case name == "H", name == "+CHUP":
		m.endCallsLocked("")
		return ok()
	case name == "+CHLD" && value == "0" && len(m.calls) > 1:
		m.calls[1].endLocked("")
		return ok()
	case strings.HasPrefix(name, "D"):
		return m.dialLocked(name[1:])
	}
	return refused()
}

func (m *Module) textCommandLocked(name, value string) []string {
	n, err := strconv.Atoi(value)
	pduMode := m.settings["+CMGF"] != "1"
	switch {
	case name == "+CMGF", name == "+CNMI", name == "+CPMS":
		return m.setLocked(name, value)
	case name == "+CPMS?":
		return ok("+CPMS: " + strings.Repeat(fmt.Sprintf(`,"SM",%d,%d`, m.storedLocked(), Slots), 3)[1:])
	case name == "+CMGL" && n == 4 && pduMode:
		var lines []string
		for index, pdu := range m.card {
			if pdu != "" {
				lines = append(lines, fmt.Sprintf("+CMGL: %d,1,,%d\r\n%s", index, len(pdu)/2-len(serviceCentre)/2, pdu))
			}
		}
		return ok(lines...)
	case name == "+CMGD" && err == nil && n >= 0 && n < Slots:
		m.card[n] = ""
		m.deliverLocked()
		return ok()
	case name == "+CMGS" && n > 0 && pduMode:
		m.length = n
		m.writeLocked("\r\n> ")
		return nil
	}
	return []string{"+CMS ERROR: 302"} // operation not allowed
}

// submitLocked hands a PDU to the network.
func (m *Module) submitLocked(pdu string) {
	s, valid := decodeSubmit(pdu, m.length)
	if !valid {
		m.sayLocked("+CMS ERROR: 304") // invalid PDU
		return
	}
	m.sending = &s
	finish := func() {
		if m.sending == &s {
			m.sending = nil
			m.sayLocked(m.transmitLocked(s)...)
		}
	}
	if m.delay == 0 {
		finish()
	} else {
		m.net.after(m.delay, finish)
	}
}

func (m *Module) transmitLocked(s submit) []string {
	if !m.reachableLocked() {
		return []string{"+CMS ERROR: 331"} // no network service
	}
	if m.refuse > 0 {
		m.refuse--
		return []string{"+CMS ERROR: 500"}
	}
	m.sent++
	m.net.phoneLocked(s.to).receiveLocked(m.number, s)
	if m.unconfirmed > 0 {
		m.unconfirmed--
		return nil
	}
	return ok(fmt.Sprintf("+CMGS: %d", m.sent%256))
}

// deliverLocked adds PDUs to those that wait in the network, and stores as many as the card has room for.
func (m *Module) deliverLocked(pdus ...string) {
	for _, pdu := range pdus {
		m.held = keep(m.held, pdu)
	}
	for len(m.held) > 0 && m.reachableLocked() {
		index := slices.Index(m.card[:], "")
		if index < 0 {
			return
		}
		m.card[index], m.held = m.held[0], m.held[1:]
		if strings.HasPrefix(m.settings["+CNMI"], "2,1") {
			m.announceLocked(fmt.Sprintf(`+CMTI: "SM",%d`, index))
		}
	}
}

func (m *Module) storedLocked() int {
	n := 0
	for _, pdu := range m.card {
		if pdu != "" {
			n++
		}
	}
	return n
}
