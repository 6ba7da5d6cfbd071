package live

import (
	"hivemesh/alerts"
	"hivemesh/node/api"
)

// mergedFrameLocked tells a person involved in i, which was merged into another incident, to continue with that one. It
// returns false if i was not merged. If the other one is over, or hidden from the person, the frame ends the alarm.
func (h *Hub) mergedFrameLocked(s *socket, i *alerts.Incident) (item, bool) {
	if i.Ended == nil || i.Ended.Kind != alerts.KindMerged {
		return item{}, false
	}
	root := i.MergeTarget(h.closed.incident)
	if root == i {
		return item{}, false
	}
	f := api.StoodDownFrame{Type: "stood_down", Incident: i.ID, Kind: alerts.KindMerged, Provisional: isPendingEvent(i, i.Ended.Event)}
	switch {
	case !root.AlarmOpen():
		f.Kind = alerts.KindStoodDown
		if root.Ended != nil {
			f.Kind, f.Provisional = root.Ended.Kind, isPendingEvent(root, root.Ended.Event)
		}
	case h.county.Rules().ClassOf(s.who.Subject, root) == "":
		f.Kind, f.Police = alerts.KindStoodDown, h.county.Rules().CategoryOf(root).PoliceOnly()
	default:
		f.Into, f.Wave = root.ID, max(root.LastWaveBeforeMerge(i), s.heard.Waves[root.ID])
		s.markHeard(root.ID, f.Wave, nil) // so that its end is sent as well
	}
	e := h.encodedLocked(i)
	if e.merged == nil || e.mergedAs != f {
		it := newItem("stood_down", f)
		e.merged, e.mergedAs = &it, f
	}
	return *e.merged, true
}
