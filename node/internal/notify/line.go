package notify

import (
	"context"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
)

// Dialler is a sipline.Line. Sockets cannot run in virtual time.
type Dialler interface {
	Call(ctx context.Context, to string, s sipline.Speech) (sipline.State, error)
	Condition() sipline.Condition
	Close() error
}

func (n *Notifier) openLine(cfg sipline.Config) {
	cfg.Log, cfg.OnCall = n.log.Named(byLine), n.onLineCall
	if n.cfg.OpenLine != nil {
		n.line = n.cfg.OpenLine(cfg)
	} else {
		n.line = sipline.Open(cfg)
	}
	n.addWay(&way{name: byLine, send: n.callByLine, calls: true, lines: cfg.Lines})
}

// usable reports whether a way is worth trying. Only the line knows before it has tried.
func (n *Notifier) usable(w *way) bool { return w.name != byLine || n.line.Condition().Usable }

// lineSays reports whether the line could make a call now, whatever its budget.
func (n *Notifier) lineSays(c phrases.Call) bool {
	return n.line != nil && n.line.Condition().Usable && n.cfg.Voice.CanSay(c)
}

// servesCellOf reports whether this station has a line and follows an incident's record. Of another cell's alarm it does not
// learn who has answered, so it could not stop calling.
func (n *Notifier) servesCellOf(i *alerts.Incident) bool {
	return n.line != nil && slices.Contains(n.cfg.Peer.Cells(), i.Cell)
}

// lineCallsForLocked reports whether the line can take the summonses of an incident.
func (n *Notifier) lineCallsForLocked(i *alerts.Incident) bool {
	return n.servesCellOf(i) && n.lineSays(phrases.Call{Drill: i.Raised.Drill, Then: phrases.Keys}) && n.withinBudgetLocked(byLine, true)
}

// awaitsRedial reports whether a ladder's call has just failed, and is not tried the same way yet. l may be nil.
func (l *ladder) awaitsRedial() bool {
	return l != nil && l.Steps[api.ByCall] != nil && time.Now().Before(l.Steps[api.ByCall].redialAt)
}
