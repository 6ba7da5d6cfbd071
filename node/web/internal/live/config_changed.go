package live

import (
	"hivemesh/alerts"
	"hivemesh/node/api"
)

// sendConfigLocked tells every websocket that rules or territory changed, and sends the alarms that people hear under
// the new rules.
func (h *Hub) sendConfigLocked() {
	_, rules := h.county.ConfigText(alerts.KindRulesSet)
	_, territory := h.county.ConfigText(alerts.KindTerritorySet)
	f := api.ConfigFrame{Type: "papers", Rules: rules.Version, Territory: territory.Version}
	if m, is := h.county.Directory().BaseMap(); is { // not Station.BaseMap: it reads the disk, which may hang
		f.Map = m.Version
	}
	it := newItem("papers", f)
	it.f.topic = "papers"
	clear(h.frames) // they were encoded under the old rules
	for _, s := range h.sockets {
		s.push(it)
		h.updateWatchingLocked(s)
		h.withdrawHiddenLocked(s)
		h.offerAlarmsLocked(s)
	}
}

// sendWarningsLocked has every page, or every desk, ask for its warnings.
func (h *Hub) sendWarningsLocked(desksOnly bool) {
	it := newItem("warnings", api.WarningsFrame{Type: "warnings"})
	it.f.topic = "warnings"
	for _, s := range h.sockets {
		if !desksOnly || s.who.Dispatches() {
			s.push(it)
		}
	}
}
