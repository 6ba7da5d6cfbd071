// Package modemsim simulates a mobile network with telephones, and with modules that speak AT commands as their makers
// document them. Tests and the demo use it in place of hardware.
//
// It never touches a real line or network and starts no lasting goroutine. It must share no code with package modem,
// so that a mistake there is not repeated here.
package modemsim

import (
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	// ringInterval is the time between two RING lines, and ringLimit how long the network lets a call ring.
	ringInterval = 3 * time.Second
	ringLimit    = time.Minute
	// maxKept limits a phone's texts and heard words, and the texts that wait for a module, in a demo that runs for weeks.
	maxKept = 1000
)

// Network connects modules and phones. All methods of the package may be called concurrently.
type Network struct {
	mu      sync.Mutex // guards everything in the network
	modules map[string]*Module
	phones  map[string]*Phone
	ref     byte // of the last long text
}

// NewNetwork returns an empty network.
func NewNetwork() *Network {
	return &Network{modules: map[string]*Module{}, phones: map[string]*Phone{}}
}

func (n *Network) locked(f func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	f()
}

func (n *Network) after(d time.Duration, f func()) { time.AfterFunc(d, func() { n.locked(f) }) }

// national returns a number without China's country code.
func national(number string) string {
	return strings.TrimPrefix(strings.TrimPrefix(number, "+86"), "0086")
}

func keep[T any](list []T, item T) []T { return append(list[max(0, len(list)+1-maxKept):], item) }

// Message is a text that a phone received. From is spelled as it was given to Network.Module.
type Message struct {
	From, Text string
	At         time.Time
}

// Phone is a telephone. As in China's networks, a module sees its mobile number with +86 on a text and without on a call.
type Phone struct {
	net      *Network
	number   string
	inbox    []Message
	parts    map[partsKey][][]uint16 // of long texts that are not complete
	call     *call
	calls    int
	heard    []string
	withheld bool
}

type partsKey struct {
	from       string
	ref, total int
}

// Phone returns the phone with a number, with or without +86. Every number has one, also before it is asked for.
func (n *Network) Phone(number string) *Phone {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.phoneLocked(number)
}

func (n *Network) phoneLocked(number string) *Phone {
	number = national(number)
	if n.phones[number] == nil {
		n.phones[number] = &Phone{net: n, number: number, parts: map[partsKey][][]uint16{}}
	}
	return n.phones[number]
}

// Inbox returns the received texts, oldest first.
func (p *Phone) Inbox() (all []Message) {
	p.net.locked(func() { all = slices.Clone(p.inbox) })
	return all
}

// Send sends a text to a module. The network keeps it while the module is off or its card is full.
func (p *Phone) Send(to, text string) {
	p.net.locked(func() {
		if m := p.net.modules[national(to)]; m != nil {
			p.net.ref++
			m.deliverLocked(encodeDeliver(p.number, text, p.net.ref, time.Now())...)
		}
	})
}

// Withhold hides the phone's number on the calls that it makes.
func (p *Phone) Withhold(on bool) { p.net.locked(func() { p.withheld = on }) }

// Dial rings a module. Nothing happens if the phone is in a call or the module cannot be reached.
func (p *Phone) Dial(to string) {
	p.net.locked(func() {
		m := p.net.modules[national(to)]
		if p.call != nil || m == nil || !m.reachableLocked() || m.noVoLTE || len(m.calls) > 1 {
			return
		}
		c := connectLocked(m, p, false)
		c.ringLocked()
	})
}

// Ringing reports whether the phone rings, and who calls.
func (p *Phone) Ringing() (from string, ok bool) {
	if s := p.Status(); s.State == Ringing {
		return s.Peer, true
	}
	return "", false
}

// PickUp answers the call that rings.
func (p *Phone) PickUp() {
	p.net.locked(func() {
		if c := p.call; c != nil && c.fromModule && !c.active {
			c.activateLocked()
		}
	})
}

// Heard returns everything that was spoken to the phone, in all its calls.
func (p *Phone) Heard() (all []string) {
	p.net.locked(func() { all = slices.Clone(p.heard) })
	return all
}

// Press presses a key during a call.
func (p *Phone) Press(key byte) {
	p.net.locked(func() {
		if c := p.call; c != nil && c.active {
			c.module.keyLocked(key)
		}
	})
}

// HangUp ends or rejects the call.
func (p *Phone) HangUp() {
	p.net.locked(func() {
		if c := p.call; c != nil && c.fromModule && !c.active {
			c.endLocked("BUSY")
		} else if c != nil {
			c.endLocked("NO CARRIER")
		}
	})
}

// Calls returns how often the phone was rung.
func (p *Phone) Calls() (n int) {
	p.net.locked(func() { n = p.calls })
	return n
}

// State is what a phone is doing.
type State string

// The states of a phone.
const (
	Idle    State = "idle"
	Dialing State = "dialing"
	Ringing State = "ringing"
	Talking State = "talking"
)

// Status is a phone's call: the other side's number, and the words that it spoke last.
type Status struct {
	State       State
	Peer, Words string
}

// Status returns the phone's call.
func (p *Phone) Status() Status {
	p.net.mu.Lock()
	defer p.net.mu.Unlock()
	switch c := p.call; {
	case c == nil:
		return Status{State: Idle}
	case c.active:
		return Status{Talking, c.module.number, c.words}
	case c.fromModule:
		return Status{State: Ringing, Peer: c.module.number}
	default:
		return Status{State: Dialing, Peer: c.module.number}
	}
}

func (p *Phone) receiveLocked(from string, s submit) {
	key := partsKey{from, s.ref, s.total}
	if p.parts[key] == nil {
		p.parts[key] = make([][]uint16, s.total)
	}
	parts := p.parts[key]
	parts[s.n-1] = s.units
	if !slices.ContainsFunc(parts, func(u []uint16) bool { return u == nil }) {
		delete(p.parts, key)
		p.inbox = keep(p.inbox, Message{from, fromUnits(slices.Concat(parts...)), time.Now()})
	}
}
