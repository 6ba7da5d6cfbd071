package modem

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// commandTimeout limits a command, and slowTimeout one that involves the network or the SIM card's storage.
	commandTimeout = 5 * time.Second
	slowTimeout    = 30 * time.Second
	// maxLine and maxReply limit a line in bytes and a reply in lines. The longest reply lists 255 texts, in two lines
	// each.
	maxLine  = 1 << 10
	maxReply = 1 << 10

	prompt    = "> "
	endOfText = "\x1a"
	escape    = "\x1b"
)

var (
	errModem    = errors.New("the modem reports an error")
	errNoAnswer = errors.New("the other side is busy or does not answer")
)

// line is one opening of the port. It runs one command at a time. After a timeout nobody knows which command the next
// reply belongs to, so the line fails for good.
type line struct {
	port   Port
	notice func(text, command string)
	ctx    context.Context // ends when the line fails, with the reason as its cause
	fail   context.CancelCauseFunc
	done   sync.WaitGroup
	turn   turn
	used   bool // whether anything was written; guarded by turn

	current atomic.Pointer[exchange]
	dialect atomic.Pointer[dialect] // nil until the make is known
	storage atomic.Pointer[storage] // nil until texts can be read

	findings  atomic.Pointer[findings] // nil unless the latest check got past the SIM card
	speaks    atomic.Bool
	connected atomic.Bool // a call was picked up
}

// exchange is a command and its reply.
type exchange struct {
	command string
	within  time.Duration
	body    string // what to write at the prompt, for +CMGS

	handedOver atomic.Bool // the body was written, or is about to be
	prompted   signal
	reply      []string   // belongs to the reader until it sends the result
	result     chan error // the final result code
}

func newLine(port Port, notice func(text, command string)) *line {
	l := &line{port: port, notice: notice, turn: newTurn()}
	l.ctx, l.fail = context.WithCancelCause(context.Background())
	l.done.Go(l.read)
	l.done.Go(func() {
		<-l.ctx.Done()
		_ = port.Close() // ends a Read or Write in progress; the line is given up either way
	})
	return l
}

func (l *line) failure() error { return context.Cause(l.ctx) }

func (l *line) close() {
	l.fail(errClosed)
	l.done.Wait()
	_ = l.turn.take(context.Background()) // waits for the command in progress
	l.turn.release()
}

// read splits what the module sends into lines until the port fails.
func (l *line) read() {
	in := bufio.NewReader(l.port)
	var text []byte
	for {
		b, err := in.ReadByte()
		switch {
		case err != nil:
			l.fail(fmt.Errorf("read from the modem: %w", err))
			return
		case b == '\r' || b == '\n':
			if s := strings.TrimSpace(string(text)); s != "" {
				l.dispatch(s)
			}
			text = text[:0]
		case len(text) < maxLine:
			if text = append(text, b); string(text) == prompt { // the only output without an end of line
				if e := l.current.Load(); e != nil {
					e.prompted.raise()
				}
				text = text[:0]
			}
		}
	}
}

// dispatch passes a line on. Unsolicited lines may come in the middle of any reply, so a reply keeps them too, and its
// reader picks lines by their prefix.
func (l *line) dispatch(text string) {
	e := l.current.Load()
	if e == nil {
		l.notice(text, "")
		return
	}
	l.notice(text, e.command)
	if len(e.reply) < maxReply {
		e.reply = append(e.reply, text)
	}
	if final, err := resultCode(text, e.command); final {
		l.current.CompareAndSwap(e, nil)
		e.result <- err
	}
}

// resultCode recognises the line that ends a command. The codes for the end of a call end only a command that begins one.
func resultCode(text, command string) (final bool, err error) {
	calling := strings.HasPrefix(command, "ATD") || command == "ATA"
	switch {
	case text == "OK":
		return true, nil
	case text == "ERROR", strings.HasPrefix(text, "+CME ERROR:"), strings.HasPrefix(text, "+CMS ERROR:"),
		calling && (text == "NO CARRIER" || text == "NO DIALTONE"):
		return true, fmt.Errorf("%w: %s", errModem, text)
	case calling && (text == "BUSY" || text == "NO ANSWER"):
		return true, fmt.Errorf("%w: %w", errModem, errNoAnswer)
	}
	return false, nil
}

// run runs an exchange. If ctx ends first, the exchange goes on alone, so that its reply is not taken for the next one's.
func (l *line) run(ctx context.Context, e *exchange) ([]string, error) {
	if err := l.turn.take(ctx); err != nil {
		return nil, err
	}
	e.prompted, e.result = newSignal(), make(chan error, 1)
	ended := make(chan error, 1)
	go func() {
		defer l.turn.release()
		ended <- l.converse(ctx, e)
	}()
	select {
	case err := <-ended:
		if err != nil && !errors.Is(err, errModem) {
			return nil, err
		}
		return e.reply, err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (l *line) converse(ctx context.Context, e *exchange) error {
	if err := l.failure(); err != nil {
		return err
	}
	watchdog := time.AfterFunc(e.within, func() { l.fail(errSilent) })
	defer watchdog.Stop()
	if !l.used {
		l.used = true
		l.write(escape) // the module may still wait for the end of a text from before
	}
	l.current.Store(e)
	l.write(e.command + "\r")
	for {
		select {
		case <-e.prompted:
			if e.body == "" || e.handedOver.Swap(true) {
				continue
			}
			watchdog.Reset(SendTimeout)
			if ctx.Err() != nil { // the sender has left, and believes that nothing was sent
				l.write(escape)
			} else {
				l.write(e.body + endOfText)
			}
		case err := <-e.result:
			return err
		case <-l.ctx.Done():
			return l.failure()
		}
	}
}

func (l *line) write(s string) {
	if _, err := io.WriteString(l.port, s); err != nil {
		l.fail(fmt.Errorf("write to the modem: %w", err))
	}
}

func (l *line) command(ctx context.Context, command string) ([]string, error) {
	return l.run(ctx, &exchange{command: command, within: commandTimeout})
}

func (l *line) slowCommand(ctx context.Context, command string) ([]string, error) {
	return l.run(ctx, &exchange{command: command, within: slowTimeout})
}

// require runs commands that must succeed.
func (l *line) require(ctx context.Context, commands ...string) error {
	for _, c := range commands {
		if _, err := l.command(ctx, c); err != nil {
			return err
		}
	}
	return nil
}

// try runs commands that a module may refuse.
func (l *line) try(ctx context.Context, commands ...string) error {
	for _, c := range commands {
		if _, err := l.slowCommand(ctx, c); err != nil && !errors.Is(err, errModem) {
			return err
		}
	}
	return nil
}

// first returns the rest of the first line with a prefix, or "". Some modules put no blank after the colon.
func first(reply []string, prefix string) string {
	for _, text := range reply {
		if rest, ok := strings.CutPrefix(text, prefix); ok {
			return strings.TrimSpace(rest)
		}
	}
	return ""
}

// fields splits the values of a reply, without their quotes, and pads them to at least n.
func fields(values string, n int) []string {
	f := strings.Split(values, ",")
	for k := range f {
		f[k] = strings.Trim(f[k], `" `)
	}
	return append(f, make([]string, max(0, n-len(f)))...)
}
