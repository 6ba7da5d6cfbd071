package web

import (
	"slices"
	"strings"

	"hivemesh/alerts"
)

// Viewers of one disclosure class share an incident frame, but not what each may do. That part is at the end of the
// incident, before the cursor, and is added for each viewer.

// hasActions reports whether frames of a class end with what the viewer may do.
func hasActions(class string) bool { return alerts.Full(class) || strings.Contains(class, ":") }

// actionsTailLocked is the end of an incident frame for w. It is cached, since most people with the same roles may do
// the same.
func (h *hub) actionsTailLocked(w *principal, class string, e *encoded) string {
	if !hasActions(class) {
		return ""
	}
	rules := h.station.Rules()
	key, shared := rules.NextClass(w.Subject, e.view)
	if tail, known := e.actions[key]; shared && known {
		return tail
	}
	tail := "}"
	if b := encode(nextAt(h.station, w, e.view)); len(b) > len("{}") {
		tail = "," + string(b[1:])
	}
	if shared && len(e.actions) < maxClasses {
		e.actions[key] = tail
	}
	return tail
}

// addActions adds what the asker may do to an incident.
func addActions(at Station, w *principal, i *alerts.Incident, shown *alerts.Shown) {
	if hasActions(at.Rules().ClassOf(w.Subject, i)) {
		shown.ShownNext = new(nextAt(at, w, i))
	}
}

// nextAt returns what w may do in i, without what older stations of the county keep him from.
func nextAt(at Station, w *principal, i *alerts.Incident) alerts.ShownNext {
	next := at.Rules().Next(w.Subject, i)
	if k := slices.Index(next.May, alerts.KindCorrected); k >= 0 && !at.Understands(alerts.FormatCorrection) {
		next.May = slices.Delete(next.May, k, k+1)
	}
	return next
}
