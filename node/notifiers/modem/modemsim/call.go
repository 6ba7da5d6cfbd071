package modemsim

import (
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"
)

// perCharacter is the speed of speech.
const perCharacter = 200 * time.Millisecond

// call is a call between a module and a phone.
type call struct {
	module             *Module
	phone              *Phone
	fromModule, active bool
	words              string
}

func connectLocked(m *Module, p *Phone, fromModule bool) *call {
	c := &call{module: m, phone: p, fromModule: fromModule}
	m.calls, p.call = append(m.calls, c), c
	m.net.after(ringLimit, func() {
		if p.call == c && !c.active {
			c.endLocked("NO CARRIER")
		}
	})
	return c
}

// address returns the phone's number and its type as the module shows them.
func (c *call) address() string {
	switch {
	case c.phone.withheld && !c.fromModule:
		return `"",128`
	case strings.HasPrefix(c.phone.number, "+"):
		return fmt.Sprintf("%q,145", c.phone.number)
	}
	return fmt.Sprintf("%q,129", c.phone.number)
}

// ringLocked announces an incoming call for as long as it rings.
func (c *call) ringLocked() {
	m := c.module
	if c.phone.call != c || c.active {
		return
	}
	if len(m.calls) == 1 {
		m.announceLocked("RING")
		if m.settings["+CLIP"] == "1" {
			m.announceLocked("+CLIP: " + c.address() + `,"",0,"",0`)
		}
	} else if m.settings["+CCWA"] == "1" {
		m.announceLocked("+CCWA: " + c.address() + ",1")
	}
	m.net.after(ringInterval, c.ringLocked)
}

func (c *call) activateLocked() {
	c.active = true
	if c.module.bySIMCom() {
		c.module.announceLocked("VOICE CALL: BEGIN")
	}
}

// endLocked ends the call, and gives the module's user the result code if there is one.
func (c *call) endLocked(code string) {
	m := c.module
	c.phone.call, m.calls = nil, slices.DeleteFunc(m.calls, func(other *call) bool { return other == c })
	if code != "" {
		m.announceLocked(code)
	}
}

func (m *Module) endCallsLocked(code string) {
	for len(m.calls) > 0 {
		m.calls[0].endLocked(code)
	}
}

func (m *Module) dialLocked(number string) []string {
	number, voice := strings.CutSuffix(number, ";")
	if !voice || !m.reachableLocked() || len(m.calls) > 0 {
		return []string{"NO CARRIER"}
	}
	if m.noVoLTE {
		return refused()
	}
	p := m.net.phoneLocked(number)
	if p.call != nil {
		return []string{"OK", "BUSY"}
	}
	p.calls++
	connectLocked(m, p, true)
	return ok()
}

func (m *Module) answerLocked() []string {
	if len(m.calls) != 1 || m.calls[0].fromModule || m.calls[0].active {
		return []string{"NO CARRIER"}
	}
	m.calls[0].activateLocked()
	return ok()
}

func (m *Module) listCallsLocked() []string {
	var lines []string
	if m.make == Quectel {
		lines = append(lines, `+CLCC: 1,1,0,1,0,"",128`, `+CLCC: 2,0,0,1,0,"",128`) // LTE data contexts
	}
	for k, c := range m.calls {
		direction, state := 1, 4
		if c.fromModule {
			direction, state = 0, 3
		} else if k > 0 {
			state = 5
		}
		if c.active {
			state = 0
		}
		lines = append(lines, fmt.Sprintf("+CLCC: %d,%d,%d,0,0,%s", len(lines)+1, direction, state, c.address()))
	}
	return ok(lines...)
}

func (m *Module) keyLocked(key byte) {
	switch {
	case m.make == Quectel && m.settings["+QTONEDET"] == "1":
		m.announceLocked(fmt.Sprintf("+QTONEDET: %d", key))
	case m.bySIMCom():
		m.announceLocked(fmt.Sprintf("+RXDTMF: %c", key))
	}
}

// speakLocked runs +QWTTS or +CTTS. The far end of a SIMCom hears it only after +CDTAM=1.
func (m *Module) speakLocked(value string) []string {
	switch {
	case value == "?" && (!m.noSpeech || m.feignsSpeech):
		return ok()
	case value == m.stop:
		m.spoken = nil
		return ok()
	}
	digits, found := strings.CutPrefix(value, m.start)
	digits = strings.TrimSuffix(digits, `"`)
	b, err := hex.DecodeString(digits)
	if !found || err != nil || len(digits) > m.longest || m.spoken != nil || m.noSpeech {
		return refused()
	}
	words := fromUnits(toUnits(b))
	if len(m.calls) > 0 && m.calls[0].active && (m.make == Quectel || m.settings["+CDTAM"] == "1") {
		c := m.calls[0]
		c.words, c.phone.heard = words, keep(c.phone.heard, words)
	}
	m.spoken = &words
	m.net.after(time.Duration(len(b)/2)*perCharacter, func() {
		if m.spoken == &words {
			m.spoken = nil
			m.announceLocked(m.ended)
		}
	})
	if m.began != "" {
		return ok(m.began)
	}
	return ok()
}
