package notify

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/devices"
	"hivemesh/node/internal/notify/phrases"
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
	queue *notifiers.Queue
	// ahead is how many messages are handed to the queue before it has tried them. The rest is chosen anew at each tick, so that
	// a red alarm or a reply does not wait behind twenty texts.
	ahead     int
	lines     int  // calls at once; 0: it makes none
	group     bool // a robot
	failedAt  time.Time
	limitedAt time.Time // when it last took a message of a limited source
}

func (w *way) hasRoom() bool { return w.queue.Untried() < w.ahead }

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

// sender makes a function a notifiers.Notifier.
type sender struct {
	name string
	send func(context.Context, notifiers.Message) error
}

func (s sender) Name() string                                          { return s.name }
func (s sender) Close() error                                          { return nil }
func (s sender) Notify(ctx context.Context, m notifiers.Message) error { return s.send(ctx, m) }

func (n *Notifier) addWay(name string, ahead int, c notifiers.Notifier) *way {
	w := &way{name: name, ahead: ahead}
	w.queue = notifiers.RunYielding(warningsThrough{c, n, w}, n.log, func(m notifiers.Message) bool { return n.wanted(w, m) }, n.yields, func(_ string, o notifiers.Outcome) { n.done(w, o) })
	n.ways = append(n.ways, w)
	return w
}

// openWays is the one list of the ways to notify.
func (n *Notifier) openWays(c channels) {
	if c.webhook != nil {
		if warning := c.webhook.Warning(); warning != "" {
			n.log.Warn(warning)
		}
		n.addWay(api.ByWebhook, 50, c.webhook)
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
		n.addWay(api.BySMS, 2, sender{api.BySMS, n.sendText})
		n.addWay(api.ByCall, 1, sender{api.ByCall, n.call}).lines = 1
	}
	if c.line != nil {
		n.openLine(*c.line)
	}
	for k, r := range c.robots {
		if r != nil {
			n.addWay(fmt.Sprint("robot-", k+1), 20, r).group = true
		}
	}
	if c.speaker != nil {
		n.speaker = c.speaker
		n.addWay(byLoudspeaker, 1, sender{byLoudspeaker, func(ctx context.Context, m notifiers.Message) error { return c.speaker.Play(ctx, n.phrases(m)...) }})
	}
}

// signedTime is the time in signatures: receivers refuse one that is minutes off.
func (n *Notifier) signedTime() time.Time {
	if at, ok := n.cfg.Peer.AgreedTime(); ok {
		return at
	}
	return n.cfg.Peer.Now()
}

func (n *Notifier) phrases(m notifiers.Message) [][]byte {
	i, ok := n.bell.View.Shown(alerts.IncidentID(m.Incident))
	if !ok || n.cfg.Phrases == nil {
		return nil
	}
	return n.cfg.Phrases(i.Raised.Category, i.Raised.Place)
}

func (n *Notifier) sendText(ctx context.Context, m notifiers.Message) error {
	defer n.tester.GiveWay()()
	valid := validFor
	if m.Incident == "" {
		valid = 0 // an invitation may arrive later
	}
	return fromModem(n.modem.Send(ctx, m.To, m.Text, valid))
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
	return name != api.BySMS || n.modem.Fault() == nil && n.withinBudgetLocked(name, true)
}

// warnings reports contacts and ways that do not work.
func (n *Notifier) warnings() []alerts.Text {
	out := append([]alerts.Text(nil), n.problems...)
	for _, who := range n.strangers() {
		out = append(out, alerts.Textf("%s：名册里没有 %s，不会通知此人。请写 hive people list 列出的编号，不要写姓名",
			"%s: %s is in no register of people and will not be notified; write the id that hive people list shows, not the name", n.cfg.Settings.Contacts, who))
	}
	for _, t := range n.lineTroubles() {
		out = append(out, t.Text)
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, w := range n.ways {
		err := w.queue.Fault()
		if w.name == api.BySMS || w.name == api.ByCall {
			if fault := n.modem.Fault(); w.name == api.BySMS && fault != nil && !errors.Is(fault, modem.ErrStarting) {
				err = fault
			} else if n.modemTrouble() == nil {
				err = nil // a test of the modem has succeeded since
			}
		}
		if err != nil {
			out = append(out, alerts.Textf("%s不能用：%v", "%s does not work: %v", w.title(), err))
		}
		if used := n.budget.Used[w.name]; used > 0 && !n.withinBudgetLocked(w.name, true) {
			out = append(out, alerts.Textf("%s：今天的额度已用完（%d 次），零点恢复；也可以调高 sms_per_day 或 calls_per_day 后重启本站",
				"%s: today's budget is used up after %d; it begins anew at midnight, or raise sms_per_day or calls_per_day and restart", w.title(), used))
		}
	}
	return out
}
