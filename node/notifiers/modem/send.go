package modem

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"
)

const (
	// SendTimeout limits the sending of one part of a text: manufacturers specify 120 s for slow networks.
	SendTimeout = 120 * time.Second
	// maxUnconfirmed limits how often a part is sent without a confirmation from the modem: it may have gone out each
	// time.
	maxUnconfirmed = 2
	// partialTTL is how long after its last attempt a failed text is forgotten. The same words are then a new text.
	partialTTL = time.Hour
)

// outbox is the state of sending, guarded by its turn.
type outbox struct {
	turn    turn
	ref     byte
	partial map[[2]string]*partialSend // texts that failed, by number and text
}

// partialSend is the progress of a text.
type partialSend struct {
	parts       []pdu
	sent        int
	unconfirmed int // attempts to send the next part without a confirmation
	tried       time.Time
}

// Send sends a text in UCS-2, a long one in up to MaxParts parts. valid is how long the network tries to deliver it,
// from 5 minutes to 12 hours; 0 leaves that to the network. When the same text is retried after an error, parts that
// were sent are not sent again. A bad number and a second attempt without a confirmation wrap ErrPermanent.
func (m *Modem) Send(ctx context.Context, to, text string, valid time.Duration) error {
	o := &m.outbox
	if err := o.turn.take(ctx); err != nil {
		return err
	}
	defer o.turn.release()
	maps.DeleteFunc(o.partial, func(_ [2]string, s *partialSend) bool { return time.Since(s.tried) > partialTTL })
	key := [2]string{to, text}
	s := o.partial[key]
	if s == nil {
		o.ref++
		parts, err := encodeText(to, text, o.ref, valid)
		if err != nil {
			return err
		}
		s = &partialSend{parts: parts}
	}
	err := m.sendParts(ctx, s)
	if errors.Is(err, errModem) {
		m.suspect.raise()
	}
	if err == nil || errors.Is(err, ErrPermanent) {
		delete(o.partial, key)
	} else {
		s.tried, o.partial[key] = time.Now(), s
	}
	return err
}

func (m *Modem) sendParts(ctx context.Context, s *partialSend) error {
	l, err := m.ready(ctx)
	if err != nil {
		return err
	}
	for ; s.sent < len(s.parts); s.sent++ {
		p := s.parts[s.sent]
		e := &exchange{command: fmt.Sprintf("AT+CMGS=%d", p.length), within: commandTimeout, body: p.hex}
		_, err := l.run(ctx, e)
		if ctx.Err() == nil {
			m.textRefused.Store(err != nil)
		}
		if err != nil && !errors.Is(err, errModem) && e.handedOver.Load() { // no confirmation: it may have been sent
			if s.unconfirmed++; s.unconfirmed >= maxUnconfirmed {
				return fmt.Errorf("%w: sent %d times without a confirmation from the modem", ErrPermanent, s.unconfirmed)
			}
		}
		if err != nil {
			return err
		}
		s.unconfirmed = 0
	}
	return nil
}
