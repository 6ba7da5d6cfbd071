package modemsim

import (
	"errors"
	"io"
	"slices"
	"sync"
	"time"
)

// Slots is how many messages a SIM card holds.
const Slots = 20

var errUnplugged = errors.New("no such device")

// Module is a mobile module with its SIM card. The card keeps its texts across openings and restarts.
type Module struct {
	net    *Network
	number string
	make   Make
	profile

	port     *port             // nil while nobody has it open
	settings map[string]string // by command; lost at a restart
	input    []byte
	length   int     // of the PDU that the prompt asked for, or 0
	sending  *submit // the module takes no command meanwhile
	spoken   *string // what is being spoken
	calls    []*call
	card     [Slots]string
	held     []string // PDUs that wait in the network
	sent     int

	announcesTo string // a port as +QURCCFG names it; empty: all
	onePort     bool   // its firmware cannot announce on all ports
	noVoLTE     bool

	delay                                       time.Duration
	unplugged, pin, noNetwork, silent, noSpeech bool
	refuse, unconfirmed                         int
}

// Module returns the module with a number, which is made when it is first asked for.
func (n *Network) Module(number string, make Make) *Module {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.modules[national(number)] == nil {
		m := &Module{net: n, number: number, make: make, profile: profiles[make], settings: map[string]string{}}
		if make == Quectel {
			m.announcesTo = quectelPorts[m.usbInterface]
		}
		n.modules[national(number)] = m
	}
	return n.modules[national(number)]
}

// Open opens the module's serial line. It ends an earlier opening.
func (m *Module) Open() (io.ReadWriteCloser, error) {
	m.net.mu.Lock()
	defer m.net.mu.Unlock()
	if m.unplugged {
		return nil, errUnplugged
	}
	m.port.closeLocked()
	m.port = &port{module: m, readable: sync.NewCond(&m.net.mu)}
	return m.port, nil
}

// change turns a knob, after which texts that wait may get through.
func (m *Module) change(f func()) {
	m.net.locked(func() {
		f()
		m.deliverLocked()
	})
}

// SetDelay sets how long the network takes for each part of a text. A real one takes some seconds.
func (m *Module) SetDelay(d time.Duration) { m.change(func() { m.delay = d }) }

// SetPIN makes the card ask for its PIN.
func (m *Module) SetPIN(asks bool) { m.change(func() { m.pin = asks }) }

// SetNetwork takes the module out of the network, or back in.
func (m *Module) SetNetwork(found bool) { m.change(func() { m.noNetwork = !found }) }

// SetSilent makes the module hang: it takes no command and says nothing.
func (m *Module) SetSilent(silent bool) { m.change(func() { m.silent = silent }) }

// SetSpeech chooses firmware with or without speech.
func (m *Module) SetSpeech(speaks bool) { m.change(func() { m.noSpeech = !speaks }) }

// SetVoLTE switches VoLTE on or off. The network has no 2G, so without it the module has texts and no calls.
func (m *Module) SetVoLTE(on bool) { m.change(func() { m.noVoLTE = !on }) }

// AnnounceElsewhere has the module send rings, new texts and keys to a port that nobody reads. With onePort, a Quectel
// module has older firmware, which cannot send them to all ports.
func (m *Module) AnnounceElsewhere(onePort bool) {
	m.change(func() { m.announcesTo, m.onePort = quectelPorts[0], onePort })
}

// Refuse makes the network refuse the next n parts.
func (m *Module) Refuse(n int) { m.change(func() { m.refuse = n }) }

// DropConfirmations has the next n parts delivered without a reply from the module.
func (m *Module) DropConfirmations(n int) { m.change(func() { m.unconfirmed = n }) }

// Unplug cuts the module's line and power.
func (m *Module) Unplug() {
	m.change(func() {
		m.unplugged = true
		m.port.closeLocked()
		m.resetLocked()
	})
}

// Plug undoes Unplug.
func (m *Module) Plug() { m.change(func() { m.unplugged = false }) }

// Restart restarts the module while its line stays open, as on a UART. It loses its settings, and says RDY if announce
// is set.
func (m *Module) Restart(announce bool) {
	m.change(func() {
		if m.resetLocked(); announce {
			m.sayLocked("RDY")
		}
	})
}

// Deliver has the network deliver a PDU in hexadecimal, whatever it holds.
func (m *Module) Deliver(pdu string) { m.net.locked(func() { m.deliverLocked(pdu) }) }

// Stored returns how many messages are on the card.
func (m *Module) Stored() (n int) {
	m.net.locked(func() { n = m.storedLocked() })
	return n
}

// Sent returns how many parts the network has taken from the module.
func (m *Module) Sent() (n int) {
	m.net.locked(func() { n = m.sent })
	return n
}

func (m *Module) resetLocked() {
	m.endCallsLocked("")
	clear(m.settings)
	m.input, m.length, m.sending, m.spoken = nil, 0, nil, nil
}

func (m *Module) reachableLocked() bool { return !m.unplugged && !m.pin && !m.noNetwork }

func (m *Module) writeLocked(s string) {
	if m.port != nil && !m.silent {
		m.port.output = append(m.port.output, s...)
		m.port.readable.Broadcast()
	}
}

func (m *Module) sayLocked(lines ...string) {
	for _, line := range lines {
		m.writeLocked("\r\n" + line + "\r\n")
	}
}

// port is one opening of a module's line.
type port struct {
	module   *Module
	output   []byte
	readable *sync.Cond
}

// USBInterface tells which of the module's ports this is, as the operating system does for a real one.
func (p *port) USBInterface() int { return p.module.usbInterface }

func (p *port) Read(b []byte) (int, error) {
	p.module.net.mu.Lock()
	defer p.module.net.mu.Unlock()
	for p.module.port == p && len(p.output) == 0 {
		p.readable.Wait()
	}
	if p.module.port != p {
		return 0, io.ErrClosedPipe
	}
	n := copy(b, p.output)
	p.output = slices.Delete(p.output, 0, n)
	return n, nil
}

func (p *port) Write(b []byte) (int, error) {
	p.module.net.mu.Lock()
	defer p.module.net.mu.Unlock()
	if p.module.port != p {
		return 0, io.ErrClosedPipe
	}
	for _, c := range b {
		p.module.inputLocked(c)
	}
	return len(b), nil
}

func (p *port) Close() error {
	p.module.net.locked(p.closeLocked)
	return nil
}

func (p *port) closeLocked() {
	if p != nil && p.module.port == p {
		p.module.port = nil
		p.readable.Broadcast()
	}
}
