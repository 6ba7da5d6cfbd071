package live

import (
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/disclose"
	"hivemesh/node/web/internal/numbers"
	"hivemesh/node/web/internal/session"
)

// encoded are the frames of one incident's current view, each encoded once.
type encoded struct {
	view      *alerts.Incident
	incident  map[string]*frame      // by disclosure class
	editions  map[string]*edition    // by disclosure class; unbounded, since the sockets hold them anyway
	patches   map[[2]*edition]*frame // from one edition to another; kept for one fan-out
	alarm     map[alarmKey]*frame
	actions   map[string]string // rest of the incident frame, by what the viewer may do
	standDown *item
	merged    *item // the stood_down frame sent last for a merged incident
	mergedAs  api.StoodDownFrame
	arrivals  map[alerts.PersonID]time.Time // as expected when the incident frames were sent

	lastViewer viewer // whose class was asked for last: a socket's alarm and incident are prepared one after the other
	lastClass  string
}

// viewer is what a disclosure class depends on, besides the view. Neither is ever changed.
type viewer struct {
	rules *alerts.Rules
	who   *session.Principal
}

// classOf returns the disclosure class of w.
func (e *encoded) classOf(rules *alerts.Rules, w *session.Principal) string {
	if v := (viewer{rules, w}); v != e.lastViewer {
		e.lastViewer, e.lastClass = v, rules.ClassOf(w.Subject, e.view)
	}
	return e.lastClass
}

type alarmKey struct {
	class   string
	wave    int
	support alerts.Hash
	anew    bool
}

// maxClasses bounds the classes cached per incident: some classes belong to one person.
const maxClasses = 64

// encodedLocked returns the cached frames of i, and drops those of an older view.
func (h *Hub) encodedLocked(i *alerts.Incident) *encoded {
	e := h.frames[i.ID]
	if e == nil || e.view != i {
		e = &encoded{view: i, incident: map[string]*frame{}, alarm: map[alarmKey]*frame{}, actions: map[string]string{}}
		e.arrivals = h.county.Rules().ExpectedArrivals(i, h.respondersLocked(i))
		h.frames[i.ID] = e
	}
	return e
}

// incidentFrameLocked is i as w may see it; nil if w may not know of it.
func (h *Hub) incidentFrameLocked(w *session.Principal, class string, e *encoded) *frame {
	h.views.NoteListed(w.Subject, class, e.view)
	if f, ok := e.incident[class]; ok {
		return f
	}
	shown, ok := h.county.Rules().Show(w.Subject, e.view, h.respondersLocked(e.view), h.presence.Router())
	if !ok {
		return nil
	}
	f := stateFrame(class, e.view.ID, api.IncidentFrame{Type: "incident", Cell: e.view.Cell, Incident: shown})
	if len(e.incident) < maxClasses {
		e.incident[class] = f
	}
	return f
}

// editionLocked is incidentFrameLocked for clients that take patches. before saves work, and may be nil.
func (h *Hub) editionLocked(w *session.Principal, class string, e *encoded, before *edition) *edition {
	h.views.NoteListed(w.Subject, class, e.view)
	if known := e.editions[class]; known != nil {
		return known
	}
	shown, ok := h.county.Rules().Show(w.Subject, e.view, h.respondersLocked(e.view), h.presence.Router())
	if !ok {
		return nil
	}
	if e.editions == nil {
		e.editions = map[string]*edition{}
	}
	e.editions[class] = newEdition(class, shown, before)
	return e.editions[class]
}

// stateFrame encodes a frame whose last field is an incident, without the ends that differ between sockets.
func stateFrame(class string, in alerts.IncidentID, v any) *frame {
	f := newPartialFrame("incident", v)
	if disclose.HasActions(class) {
		f.body = f.body[:len(f.body)-1] // actionsTailLocked adds the end
	}
	f.topic = string(in)
	return f
}

func (h *Hub) alarmFrameLocked(w *session.Principal, class string, e *encoded, a alerts.Alarm) *frame {
	key := alarmKey{class: class, wave: a.Wave, anew: a.CalledAgain}
	if a.Support != nil {
		key.support = a.Support.Event
	}
	if f, ok := e.alarm[key]; ok {
		return f
	}
	shown, ok := h.county.Rules().Redact(w.Subject, e.view)
	if !ok {
		return nil
	}
	f := api.AlarmFrame{
		Type: "alarm", Incident: e.view.ID, Wave: a.Wave, Card: shown.Card, Category: shown.Category, Grade: shown.Grade,
		Place: shown.Place, Provisional: a.Provisional, Drill: shown.Drill, Description: shown.Description,
	}
	if a.Support != nil {
		f.Support, f.Missed = &a.Support.Event, a.Support.Missed > 0
		if a.Support.Place != nil {
			f.Place = *a.Support.Place
		}
	}
	for _, wave := range e.view.Waves {
		if wave.Number == a.Wave {
			f.Named, f.Skills, f.Repeat = len(wave.To) > 0, wave.Skills, wave.Repeat
			f.Continues = wave.Continues || f.Named || len(f.Skills) > 0 || f.Repeat || a.CalledAgain
		}
	}
	out := newPartialFrame("alarm", f)
	out.alarmOf = string(e.view.ID)
	if len(e.alarm) < maxClasses {
		e.alarm[key] = out
	}
	return out
}

// incidentItemLocked is an incident's frame on its way to w. No other frame has telephone numbers.
func (h *Hub) incidentItemLocked(w *session.Principal, f *frame, tail string) item {
	if alerts.PublicSide(w.Roles) {
		return item{f, tail}
	}
	if f.numbers == nil {
		f.numbers = numbers.In([]uint64{}, f.body)
	}
	if own := numbers.In(nil, tail); len(f.numbers)+len(own) >= numbers.Many {
		h.gave(w.Person, append(own, f.numbers...))
	}
	return item{f, tail}
}

// actionsTailLocked is the end of an incident frame for w. It is cached, since most people with the same roles may do
// the same.
func (h *Hub) actionsTailLocked(w *session.Principal, class string, e *encoded) string {
	if !disclose.HasActions(class) {
		return ""
	}
	rules := h.county.Rules()
	key, shared := rules.NextClass(w.Subject, e.view)
	if tail, known := e.actions[key]; shared && known {
		return tail
	}
	tail := "}"
	if b := encode(h.views.Next(w.Subject, e.view)); len(b) > len("{}") {
		tail = "," + string(b[1:])
	}
	if shared && len(e.actions) < maxClasses {
		e.actions[key] = tail
	}
	return tail
}
