package backup

import (
	"time"

	"hivemesh/alerts"
)

// Held is an incident that was open in a backup, and calls nobody until a dispatcher lets it go on. It has no place, no person
// and nothing that anybody wrote.
type Held struct {
	Incident alerts.IncidentID `json:"incident"`
	RaisedAt time.Time         `json:"raised_at"`
	Category string            `json:"category,omitempty"` // its id; empty if the incident is sealed, silent or for the police only
	Name     string            `json:"name,omitempty"`     // the category's, in Chinese
	Drill    bool              `json:"drill,omitempty"`
	Alarm    bool              `json:"alarm"`
	Support  bool              `json:"support"` // somebody has called for support
	Timers   int               `json:"timers"`
}

// NewHeld describes i, which has its merged incidents.
func NewHeld(rules *alerts.Rules, i *alerts.Incident) Held {
	h := Held{Incident: i.ID, RaisedAt: i.ShownRaisedAt(), Drill: i.Raised.Drill, Alarm: i.AlarmOpen(), Timers: len(i.Timers())}
	h.Support = len(i.Support) > 0 && !i.SupportOver()
	if !rules.Discreet(i) {
		h.Category, h.Name = i.Raised.Category, rules.CategoryOf(i).Name.Zh
	}
	return h
}
