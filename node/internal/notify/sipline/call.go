package sipline

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/emiago/diago"
	"github.com/emiago/diago/media"
	"github.com/emiago/sipgo"
)

// State is how far a call got.
type State int

// The states of a call.
const (
	Ringing State = iota
	Busy
	NoAnswer
	WrongNumber
	PickedUp // as a result: the call ended before Say, or its Whole, was through once
	HeardOut
	KeyPressed
)

// refusal is the error of a call that the gateway itself turned down.
type refusal struct {
	error
	maybeFull bool
}

// Call waits for a free line and for the pace, calls a number and returns how far
// the call got. Calls are dialled in the order in which they were entered.
// It tries even if the line is not Usable. If ctx ends, it hangs up and returns
// the state reached (NoAnswer before a pick-up). An error is bilingual and
// means that the gateway did not carry the call.
func (l *Line) Call(ctx context.Context, to string, s Speech) (State, error) {
	entered, number := time.Now(), dialled(to)
	if number == "" {
		return WrongNumber, nil
	}
	select {
	case <-l.opened:
	case <-ctx.Done():
		return NoAnswer, nil
	}
	select {
	case l.slots <- struct{}{}:
		defer func() { <-l.slots }()
	case <-ctx.Done():
		return NoAnswer, nil
	}
	patience, cancel := context.WithTimeout(ctx, l.wait.room)
	defer cancel()
	defer context.AfterFunc(l.ctx, cancel)()
	for ctx.Err() == nil {
		began := time.Now()
		state, err := l.attempt(ctx, digits(l.cfg.Prefix)+number, entered, s)
		refused, ok := errors.AsType[refusal](err)
		switch {
		case !ok:
			return state, err
		case refused.maybeFull && l.trunk.awaitRoom(patience, began):
		case ctx.Err() != nil:
		case l.ctx.Err() != nil:
			return NoAnswer, errClosed
		case patience.Err() != nil:
			return NoAnswer, errFull
		default:
			l.trunk.refused(number, refused.error, l.wait.rest)
			return NoAnswer, refused.error
		}
	}
	return NoAnswer, nil
}

// maxCalls bounds the calls in progress or just ended. Beyond it, callers hear busy.
const maxCalls = 1024

// call is one call in either direction.
type call struct {
	line     *Line
	agent    *agent
	id       string
	ctx      context.Context // ends when the gateway is lost or the line closed
	abort    context.CancelCauseFunc
	answered atomic.Bool
	held     atomic.Bool   // the other end does not listen
	key      atomic.Uint32 // the first key 1 or 2

	// Set before talk.
	dialog *sipgo.Dialog
	media  *diago.DialogMedia
	due    time.Time // of the next frame
}

// newCall notes a call until its close, for which Close waits.
func (l *Line) newCall(id string, incoming bool) (*call, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case l.ctx.Err() != nil:
		return nil, errClosed
	case l.agent == nil:
		return nil, l.trouble
	case l.calls[id] != nil, incoming && len(l.calls) >= maxCalls:
		return nil, errFull
	}
	c := &call{line: l, agent: l.agent, id: id}
	c.ctx, c.abort = context.WithCancelCause(l.ctx)
	l.calls[id] = c
	l.working.Add(1)
	return c, nil
}

func (c *call) close() {
	c.line.mu.Lock()
	defer c.line.mu.Unlock()
	c.abort(nil)
	delete(c.line.calls, c.id)
	c.line.working.Done()
}

func (c *call) hungUp() bool { return ended(c.dialog) }

// ended reports whether a dialog is over. Its state cannot tell: an ACK that is handled after the BYE sets it back.
func ended(d *sipgo.Dialog) bool { return d.Context().Err() != nil }

// audible reports whether both ends have agreed on a codec for sound. diago is content with one for keys.
func (c *call) audible() bool {
	_, agreed := media.CodecAudioFromList(c.media.MediaSession().CommonCodecs())
	return agreed
}
