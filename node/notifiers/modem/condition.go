package modem

import (
	"cmp"
	"errors"
)

// Condition is what the latest check, text and call have shown of a module. Its errors say what to do, and are or
// wrap one with a method Chinese() string.
type Condition struct {
	// Card is why the line or the SIM card does not work, Network why the module is in no network, and VoLTE what to do about
	// VoLTE being off. Each is nil if an earlier one is not.
	Card, Network, VoLTE error
	// TellsVoLTE is false if the module does not say whether VoLTE is on.
	TellsVoLTE bool
	// Incoming is why calls or texts to the module would be missed.
	Incoming error
	// Trouble is the first reason why texts or calls fail or probably will. Unlike a Fault it keeps nothing from being tried.
	Trouble error
	// Speaks is whether the module spoke in its latest call or, before that, claims that it can.
	Speaks bool
}

// findings are what a check leaves for Condition.
type findings struct {
	network, volte, incoming error
	tellsVoLTE, onLTE        bool
}

// Condition returns the module's condition without asking it.
func (m *Modem) Condition() Condition {
	l, fault := m.state()
	fault = explained(fault)
	var found *findings
	if l != nil {
		found = l.findings.Load()
	}
	if found == nil {
		return Condition{Card: fault, Trouble: fault}
	}
	c := Condition{Network: found.network, VoLTE: found.volte, TellsVoLTE: found.tellsVoLTE, Incoming: found.incoming, Speaks: l.speaks.Load()}
	c.Trouble = cmp.Or(fault, c.Network, c.Incoming)
	switch {
	case c.Trouble != nil:
	case c.VoLTE != nil && found.onLTE && !l.connected.Load(): // a call proves that the network falls back to 2G or 3G
		c.Trouble = c.VoLTE
	case m.textRefused.Load():
		c.Trouble = errTextRefused
	case m.dialRefused.Load():
		c.Trouble = errDialRefused
	}
	return c
}

// noteDialled keeps whether the module refused to dial. Other failures may be due to the number.
func (m *Modem) noteDialled(reply []string, err error) {
	switch {
	case err == nil, errors.Is(err, errNoAnswer):
		m.dialRefused.Store(false)
	case errors.Is(err, errModem) && reply[len(reply)-1] != "NO CARRIER":
		m.dialRefused.Store(true)
	}
}
