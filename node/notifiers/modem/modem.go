// Package modem sends and receives texts and calls through a mobile module on a serial line, with the AT commands of
// 3GPP TS 27.005 and 27.007, and Quectel's and SIMCom's commands for speech and keys.
//
// It never decides what a text or a call means, and numbers and texts are never part of an error. One goroutine reads
// the line for as long as it is open, and it must never wait: whatever takes time, the callbacks above all, runs
// elsewhere.
package modem

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"hivemesh/cluster/retry"
)

const (
	// checkInterval is how often a working module is checked, and so how long a silent restart can go unnoticed.
	checkInterval = time.Minute
	// closeGrace is how long Close waits for a call to be hung up.
	closeGrace = 2 * time.Second
)

// recheck is the wait after a failed check. The longest is about the time that a module needs to start.
var recheck = retry.Backoff{First: 2 * time.Second, Longest: 30 * time.Second}

var (
	// ErrPermanent marks failures that a retry cannot fix.
	ErrPermanent = errors.New("a retry cannot fix this")
	// ErrStarting is the fault until the first check has ended.
	ErrStarting = errors.New("the modem is starting")

	errClosed = errors.New("the modem is closed")
)

// Port is the line to a module. Read blocks until there are bytes, and Close ends it.
type Port = io.ReadWriteCloser

// Config connects a Modem. Each callback has a goroutine of its own, may use the Modem (but not close it), and must
// return once its context ends. Numbers are spelled as the network gives them, with or without the country code.
type Config struct {
	Open func() (Port, error)
	// OnText receives each text. After nil the text is deleted from the SIM card; after an error it is offered again
	// some seconds later. Without OnText, texts stay on the card.
	OnText func(ctx context.Context, t Text) error
	// OnCall is called once for each incoming call; from is "" if the number is withheld. If it returns words, the
	// modem picks up, speaks them if it can, and hangs up. Otherwise, and during another call, it only hangs up.
	OnCall func(ctx context.Context, from string) (say string)
	// OnDrop, if not nil, is called for each message that OnText will never get: it is no text, or too many wait.
	OnDrop func()
}

// Modem is one module. Its methods may be called concurrently.
type Modem struct {
	config  Config
	ctx     context.Context
	stop    context.CancelFunc
	workers sync.WaitGroup

	checks  chan chan error // requests for a check, each with the place for its result
	suspect signal          // the module may have restarted or lost its network
	mail    signal          // there may be new texts
	outbox  outbox
	voice   voice

	textRefused, dialRefused atomic.Bool // the latest of each

	mu    sync.Mutex
	line  *line // nil while none is open
	fault error
}

// New starts a modem. It opens the line in the background, and again after every failure, so that the module may be
// unplugged and plugged in.
func New(c Config) *Modem {
	m := &Modem{
		config: c, checks: make(chan chan error), suspect: newSignal(), mail: newSignal(), fault: ErrStarting,
		outbox: outbox{turn: newTurn(), partial: map[[2]string]*partialSend{}},
		voice: voice{
			turn: newTurn(), rang: newSignal(), changed: newSignal(), spoken: newSignal(), keys: make(chan byte, 1),
			incoming: make(chan string, maxCallers), callers: map[string]bool{},
		},
	}
	m.ctx, m.stop = context.WithCancel(context.Background())
	m.workers.Go(m.supervise)
	m.workers.Go(m.takeCalls)
	if c.OnText != nil {
		m.workers.Go(m.takeTexts)
	}
	return m
}

// Fault returns why the modem does not work, or nil. It is ErrStarting until the first check has ended.
func (m *Modem) Fault() error {
	_, fault := m.state()
	return fault
}

// Check checks the module now and returns its fault.
func (m *Modem) Check(ctx context.Context) error {
	result := make(chan error, 1)
	for request := m.checks; ; request = nil {
		select {
		case request <- result:
		case err := <-result:
			return err
		case <-ctx.Done():
			return ctx.Err()
		case <-m.ctx.Done():
			return errClosed
		}
	}
}

// Close hangs up, closes the line and waits for the callbacks.
func (m *Modem) Close() error {
	m.stop()
	m.workers.Wait()
	return nil
}

func (m *Modem) state() (*line, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.line, m.fault
}

func (m *Modem) setState(l *line, fault error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.line, m.fault = l, fault
}

// ready returns the line if the module can send. After a fault it checks again first, so that an alarm does not wait
// for the next regular check.
func (m *Modem) ready(ctx context.Context) (*line, error) {
	l, fault := m.state()
	if fault != nil && !errors.Is(fault, errDeaf) || l.failure() != nil {
		if err := m.Check(ctx); err != nil && !errors.Is(err, errDeaf) {
			return nil, err
		}
		if l, fault = m.state(); l == nil {
			return nil, fault
		}
	}
	return l, nil
}

// supervise opens the line and checks the module until Close.
func (m *Modem) supervise() {
	defer m.shutDown()
	var asked chan error
	for wait := recheck.First; m.ctx.Err() == nil; {
		err := m.check()
		if asked != nil {
			asked <- err
		}
		if err == nil {
			asked, wait = m.rest(checkInterval), recheck.First
		} else {
			asked, wait = m.rest(wait), recheck.Next(wait)
		}
	}
}

// rest waits until the next check is due, and returns the request for it if there is one.
func (m *Modem) rest(wait time.Duration) chan error {
	l, _ := m.state()
	var failed <-chan struct{}
	if l != nil {
		failed = l.ctx.Done()
	}
	select {
	case asked := <-m.checks:
		return asked
	case <-failed:
		m.drop(l, l.failure())
		return m.rest(recheck.First)
	case <-m.suspect:
	case <-time.After(wait):
	case <-m.ctx.Done():
	}
	return nil
}

func (m *Modem) check() error {
	l, fault := m.state()
	if l != nil && l.failure() != nil {
		m.drop(l, l.failure())
		l = nil
	}
	if l == nil {
		port, err := m.config.Open()
		if err != nil {
			err = fmt.Errorf("open the modem: %w", err)
			m.setState(nil, err)
			return err
		}
		l = newLine(port, m.notice)
		m.setState(l, fault)
	}
	err := l.setUp(m.ctx, m.config.OnText != nil)
	if failure := l.failure(); failure != nil {
		m.drop(l, failure)
		return failure
	}
	m.setState(l, err)
	m.mail.raise() // in case an announcement was lost
	return err
}

func (m *Modem) drop(l *line, why error) {
	m.setState(nil, why)
	l.close()
}

func (m *Modem) shutDown() {
	ctx, cancel := context.WithTimeout(context.Background(), closeGrace)
	defer cancel()
	if m.voice.turn.take(ctx) == nil {
		defer m.voice.turn.release()
	}
	l, _ := m.state()
	m.setState(nil, errClosed)
	if l != nil {
		l.close()
	}
}

// notice sees every line from the module, on the reader's goroutine. command is the one in progress, or "".
func (m *Modem) notice(text, command string) {
	name, value, _ := strings.Cut(text, ":")
	switch {
	case name == "+CMTI", name == "+CDSI", name == "+SMS FULL", name == "+QIND":
		m.mail.raise()
	case text == "RDY", text == "SMS Ready", text == "SMS DONE", name == "+CPIN" && command != "AT+CPIN?":
		m.suspect.raise()
	case strings.HasPrefix(text, "AT+CMGS"), strings.HasPrefix(text, "ATD"): // the echo is back, so the settings are lost
		m.suspect.raise()
	default:
		m.voice.notice(name, strings.TrimSpace(value))
	}
}

// bound returns a context that also ends at Close.
func (m *Modem) bound(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	release := context.AfterFunc(m.ctx, cancel)
	return ctx, func() { release(); cancel() }
}

// signal wakes one goroutine. Raising it never waits.
type signal chan struct{}

func newSignal() signal { return make(signal, 1) }

func (s signal) raise() {
	select {
	case s <- struct{}{}:
	default:
	}
}

func (s signal) clear() {
	select {
	case <-s:
	default:
	}
}

// turn is a lock that serves in order of arrival, and for which one can stop waiting.
type turn chan struct{}

func newTurn() turn { return make(turn, 1) }

func (t turn) take(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	select {
	case t <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (t turn) release() { <-t }
