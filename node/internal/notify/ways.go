package notify

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/devices"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/notifiers"
	"hivemesh/node/notifiers/modem"
)

const (
	byLoudspeaker = warning.ByLoudspeaker
	byLine        = warning.ByLine
	// validFor is how long the network tries to deliver a text: a phone that was off must not wake people with yesterday's fire.
	validFor = 15 * time.Minute
	// brokenFor is how long after a failure other stations are asked to send instead.
	brokenFor = time.Minute
)

// way is one channel with its queue.
type way struct {
	name  string
	send  func(context.Context, *sending) (sipline.State, error)
	close func() error // may be nil
	lines int          // messages at once
	calls bool
	group bool // a robot

	queue       []*owed
	retries     map[owedKey]retry
	dialled     chan struct{} // of the latest message
	repeatsTurn bool          // an alarm's further people have had theirs
	fault       atomic.Pointer[error]
	failedAt    time.Time
	limitedAt   time.Time // when it last took a message of a limited source
}

// trouble returns why the way's latest message failed, or nil. It needs no lock.
func (w *way) trouble() error { return *cmp.Or(w.fault.Load(), new(error)) }

// step names the way's step in a ladder. The line and the modem share one, so that only one of them calls for a summons.
func (w *way) step() string {
	if w.name == byLine {
		return api.ByCall
	}
	return w.name
}

// kind is the way's name without a robot's number.
func (w *way) kind() string {
	if w.group {
		return "robot"
	}
	return w.name
}

// title is the way's name in a warning.
func (w *way) title() alerts.Text {
	zh := map[string]string{api.BySMS: "短信", api.ByCall: "电话", byLine: "电话线路", api.ByWebhook: "短信平台（webhook）", byLoudspeaker: "大喇叭"}
	return alerts.Text{Zh: cmp.Or(zh[w.name], "工作群（"+w.name+"）"), En: w.name}
}

// way returns nil if the station does not have it.
func (n *Notifier) way(name string) *way {
	for _, w := range n.ways {
		if w.name == name {
			return w
		}
	}
	return nil
}

func (n *Notifier) addWay(w *way) {
	w.lines, w.retries = max(w.lines, 1), map[owedKey]retry{}
	n.ways = append(n.ways, w)
}

// written makes a way of what sends texts.
func written(name string, c notifiers.Notifier) *way {
	return &way{name: name, close: c.Close, send: func(ctx context.Context, s *sending) (sipline.State, error) {
		return sipline.NoAnswer, c.Notify(ctx, s.Message)
	}}
}

// openWays is the one list of the ways to notify.
func (n *Notifier) openWays(c channels) {
	if c.webhook != nil {
		if warning := c.webhook.Warning(); warning != "" {
			n.log.Warn(warning)
		}
		n.addWay(written(api.ByWebhook, c.webhook))
	}
	if device := n.cfg.Settings.SMS; device != "" {
		open := serialLine(devices.ThisMachine, device)
		if n.cfg.OpenModem != nil {
			open = func() (io.ReadWriteCloser, error) { return n.cfg.OpenModem(device) }
		}
		n.modem = modem.New(modem.Config{
			Open: open, OnText: n.onText, OnCall: n.tester.Before(n.onCall), OnDrop: func() { n.cfg.Monitor.Dropped(api.BySMS, "unread") },
		})
		n.tester.Attach(n.modem)
		n.addWay(&way{name: api.BySMS, send: n.sendText, close: n.modem.Close})
		n.addWay(&way{name: api.ByCall, send: n.callByModem, calls: true})
	}
	if c.line != nil {
		n.openLine(*c.line)
	}
	for k, r := range c.robots {
		if r != nil {
			w := written(fmt.Sprint("robot-", k+1), r)
			w.group = true
			n.addWay(w)
		}
	}
	if c.speaker != nil {
		n.addWay(&way{name: byLoudspeaker, send: func(ctx context.Context, s *sending) (sipline.State, error) {
			return sipline.NoAnswer, c.speaker.Play(ctx, s.sounds()...)
		}})
	}
}

// signedTime is the time in signatures: receivers refuse one that is minutes off.
func (n *Notifier) signedTime() time.Time {
	if at, ok := n.cfg.Peer.AgreedTime(); ok {
		return at
	}
	return n.cfg.Peer.Now()
}

func (n *Notifier) sendText(ctx context.Context, s *sending) (sipline.State, error) {
	defer n.tester.GiveWay()()
	valid := validFor
	if s.Incident == "" {
		valid = 0 // an invitation or a warning may arrive later
	}
	return sipline.NoAnswer, fromModem(n.modem.Send(ctx, s.To, s.Text, valid))
}

func fromModem(err error) error {
	if errors.Is(err, modem.ErrPermanent) {
		return fmt.Errorf("%w: %v", notifiers.ErrPermanent, err)
	}
	return err
}

// worksLocked reports whether a way could take a new message now.
func (n *Notifier) worksLocked(name string) bool {
	w := n.way(name)
	if w == nil || time.Since(w.failedAt) < brokenFor {
		return false
	}
	if name == byLine {
		return n.lineSays(phrases.Call{Then: phrases.Keys}) && n.withinBudgetLocked(name, true)
	}
	return name != api.BySMS || n.modem.Fault() == nil && n.heldLocked(w, cost{use: forAlarm}) == ""
}
