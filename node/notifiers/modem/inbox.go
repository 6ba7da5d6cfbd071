package modem

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf16"
)

const (
	// offerAgain is the wait before a text that OnText refused is offered again.
	offerAgain = 5 * time.Second
	// partsWithin is how long a long text waits for missing parts before it is offered without them.
	partsWithin = 3 * time.Minute
	// fewestSlots is assumed of a card that does not tell its size.
	fewestSlots = 10
	// maxHeld limits the parts that wait in memory, where they go when the card is full. It exceeds the largest card.
	maxHeld = 500
)

// Text is a received text. The parts of a long one are joined.
type Text struct {
	From, Body string
	Stored     bool // it lay on the SIM card when the line was opened, so it may be old
}

// slot is a message on the card.
type slot struct {
	index int
	pdu   string
}

// storage describes the card as the line found it.
type storage struct {
	slots int
	found []slot // belongs to takeTexts, which removes what it has seen
}

// setUpInbox has texts stored on the card and announced, and notes those that are already there.
func (l *line) setUpInbox(ctx context.Context) error {
	reply, err := l.slowCommand(ctx, "AT+CPMS?")
	if err != nil {
		return err
	}
	// Modules keep this setting in flash memory, so it is written only if it differs.
	if f := fields(first(reply, "+CPMS:"), 9); f[0] != "SM" || f[6] != "SM" {
		if err := l.try(ctx, `AT+CPMS="SM","SM","SM"`); err != nil {
			return err
		}
		if reply, err = l.slowCommand(ctx, "AT+CPMS?"); err != nil {
			return err
		}
	}
	if l.storage.Load() == nil {
		found, err := l.list(ctx)
		if err != nil {
			return err
		}
		slots, _ := strconv.Atoi(fields(first(reply, "+CPMS:"), 3)[2])
		if slots <= 0 {
			slots = fewestSlots
		}
		l.storage.Store(&storage{slots, found})
	}
	return l.require(ctx, "AT+CNMI=2,1,0,0,0")
}

// list returns all messages on the card.
func (l *line) list(ctx context.Context) ([]slot, error) {
	reply, err := l.slowCommand(ctx, "AT+CMGL=4")
	var all []slot
	for _, text := range reply {
		if header, ok := strings.CutPrefix(text, "+CMGL:"); ok {
			if index, err := strconv.Atoi(fields(header, 1)[0]); err == nil {
				all = append(all, slot{index: index})
			}
		} else if last := len(all) - 1; last >= 0 && all[last].pdu == "" && strings.Trim(text, "0123456789ABCDEFabcdef") == "" {
			all[last].pdu = text
		}
	}
	return all, err
}

// received is a message that is still on the card, or not yet taken by OnText, or both.
type received struct {
	slot
	part
	seen, due               time.Time // due: when it may be offered again
	stored, onCard, settled bool
	unreadable              bool
}

// inbox holds the messages in the order in which they were seen. It belongs to takeTexts.
type inbox []*received

// takeTexts passes texts to OnText until Close. It always lists the whole card, so a lost announcement loses no text.
func (m *Modem) takeTexts() {
	var in inbox
	var again <-chan time.Time
	for {
		select {
		case <-m.mail:
		case <-again:
		case <-m.ctx.Done():
			return
		}
		l, _ := m.state()
		listed := l != nil && in.read(m.ctx, l)
		in.offer(m.ctx, m.config.OnText)
		if listed {
			in.clearCard(m.ctx, l)
		}
		in = in.forget(m.config.OnDrop)
		if again = nil; len(in) > 0 {
			again = time.After(offerAgain)
		}
	}
}

// forget returns the messages that still wait or lie on the card, at most maxHeld.
func (in inbox) forget(onDrop func()) inbox {
	dropped := 0
	in = slices.DeleteFunc(in, func(r *received) bool {
		if r.unreadable && !r.onCard {
			dropped++
		}
		return r.settled && !r.onCard
	})
	tooMany := max(0, len(in)-maxHeld)
	for n := 0; onDrop != nil && n < dropped+tooMany; n++ {
		onDrop()
	}
	return in[tooMany:]
}

// read adds the card's new messages, and reports whether it could list them.
func (in *inbox) read(ctx context.Context, l *line) bool {
	card := l.storage.Load()
	if card == nil {
		return false
	}
	slots, err := l.list(ctx)
	if err != nil {
		return false
	}
	for _, r := range *in {
		r.onCard = r.onCard && slices.Contains(slots, r.slot)
	}
	for _, s := range slots {
		if !slices.ContainsFunc(*in, func(r *received) bool { return r.onCard && r.slot == s }) {
			p, err := decodePart(s.pdu)
			*in = append(*in, &received{slot: s, part: p, seen: time.Now(), stored: slices.Contains(card.found, s), onCard: true, settled: err != nil, unreadable: err != nil})
		}
	}
	card.found = nil
	return true
}

// offer passes on each text that is complete or has waited long enough.
func (in inbox) offer(ctx context.Context, onText func(context.Context, Text) error) {
	for _, r := range in {
		if r.settled || time.Now().Before(r.due) || ctx.Err() != nil {
			continue
		}
		parts := in.partsOf(r)
		text, complete := join(parts)
		if !complete && time.Since(r.seen) < partsWithin {
			continue
		}
		due := time.Now().Add(offerAgain)
		err := onText(ctx, text)
		for _, p := range parts {
			p.settled, p.due = err == nil, due
		}
	}
}

// partsOf returns the parts of r's text in their order.
func (in inbox) partsOf(r *received) []*received {
	var parts []*received
	for _, p := range in {
		if p == r || r.total > 1 && !p.settled && p.from == r.from && p.ref == r.ref && p.total == r.total {
			parts = append(parts, p)
		}
	}
	slices.SortStableFunc(parts, func(a, b *received) int { return a.n - b.n })
	return parts
}

func join(parts []*received) (t Text, complete bool) {
	var units []uint16
	count := 0
	for k, p := range parts {
		t.Stored = t.Stored || p.stored
		if k == 0 || p.n != parts[k-1].n { // a network may deliver a part twice
			units, count = append(units, p.units...), count+1
		}
	}
	t.From, t.Body = parts[0].from, string(utf16.Decode(units))
	return t, count == parts[0].total
}

// clearCard deletes what is settled. A full card would make the network hold back new texts, so if waiting messages
// fill it, they are deleted too and wait in memory only.
func (in inbox) clearCard(ctx context.Context, l *line) {
	waiting := 0
	for _, r := range in {
		if r.onCard && !r.settled {
			waiting++
		}
	}
	full := waiting >= l.storage.Load().slots
	for _, r := range in {
		if r.onCard && (r.settled || full) {
			_, err := l.slowCommand(ctx, "AT+CMGD="+strconv.Itoa(r.index))
			r.onCard = err != nil
		}
	}
}
