package promises

import (
	"fmt"
	"slices"

	"hivemesh/alerts"
)

// part is what somebody has to do with an incident, by the deeds in all of its reports.
type part struct {
	coming, onScene, sent bool
	refused               bool // and his reason still holds
	left                  bool // for another alarm, or a station has taken him off
	tooFar                bool // was his reason, at another place
	sentHome              bool
}

func (p part) hasTask() bool { return p.coming || p.sent }

// after returns the part after one more deed; village is where the incident lies now.
func (p part) after(d deed, village string) part {
	switch d.did {
	case alerts.KindAccepted, alerts.KindOnScene:
		return part{coming: true, onScene: d.did == alerts.KindOnScene}
	case alerts.KindAssigned:
		return part{coming: p.coming, onScene: p.onScene, sent: true, refused: p.refused}
	case alerts.KindDeclined:
		lapsed := d.reason == "far" && d.village != village
		return part{refused: !lapsed, tooFar: lapsed}
	case alerts.KindReleased:
		return part{refused: d.reason == "", left: d.reason != ""}
	}
	if p.hasTask() && (!p.onScene || d.did == alerts.KindResolved) {
		return part{sentHome: true, refused: p.refused}
	}
	return p
}

func (h *history) partOf(slot int, who alerts.PersonID) (all part) {
	group, village := h.together(slot), villageOf(h.views[slot].Raised.Place)
	for _, k := range group {
		var p part
		for _, d := range h.deeds {
			if d.who == who && slices.Contains(d.group, k) {
				p = p.after(d, village)
			}
		}
		all = part{
			all.coming || p.coming, all.onScene || p.onScene, all.sent || p.sent,
			all.refused || p.refused, all.left || p.left, all.tooFar || p.tooFar, all.sentHome || p.sentHome,
		}
	}
	return all
}

func (h *history) somebodyOnScene(slot int) bool {
	return slices.ContainsFunc(responders, func(who alerts.PersonID) bool { return h.partOf(slot, who).onScene })
}

func (h *history) hasTaskBesides(slot int, who alerts.PersonID) bool {
	for k, t := range h.told {
		if k != slot && t != nil && t.into < 0 && h.partOf(k, who).hasTask() {
			return true
		}
	}
	return false
}

func (h *history) nobodyIsBusyInVain(slot int) error {
	i := h.views[slot]
	for _, who := range responders {
		p := h.partOf(slot, who)
		if !p.hasTask() && (i.KeepsBusy(who) || i.Expects(who)) {
			return fmt.Errorf("nobody is busy without a task: #%d waits for %s", slot, who)
		}
		h.count("somebody who was sent home is free", p.sentHome && !p.hasTask())
	}
	return nil
}

// anybody is the row for the number of people that an alarm wants.
const anybody = "anybody"

func rowName(n alerts.Need) string { return fmt.Sprint(n.Roles, n.Skills) }

func (h *history) fills(who alerts.PersonID, n alerts.Need) bool {
	return h.subject(who).Has(n.Roles...) || slices.ContainsFunc(skills[who], func(s string) bool { return slices.Contains(n.Skills, s) })
}

// atDesk returns an incident as the desk is shown it, but with all of its run card unfilled.
func (h *history) atDesk(slot int) alerts.Shown {
	shown, _ := h.rules.Show(h.subject(desk), h.views[slot], func(alerts.PersonID) alerts.ResponderInfo { return alerts.ResponderInfo{} }, nil)
	return shown
}

// lacks returns how many people each row of an alarm lacks.
func (h *history) lacks(slot int) map[string]int {
	out, rows := map[string]int{anybody: h.views[slot].Raised.Wanted}, h.atDesk(slot).Unfilled
	for _, n := range rows {
		out[rowName(n)] = n.Count
	}
	for _, who := range responders {
		if !h.partOf(slot, who).coming {
			continue
		}
		out[anybody]--
		for _, n := range rows {
			if h.fills(who, n) {
				out[rowName(n)]--
			}
		}
	}
	return out
}

// summons returns what rings at somebody's home.
func (h *history) summons(slot int, who alerts.PersonID) (alerts.Summons, bool) {
	at := points[string(h.home[who])]
	return h.rules.SummonsFor(h.views[slot], alerts.Listener{Subject: h.subject(who), At: &at, Skills: skills[who], Duty: true}, h.now)
}

func ofPolice(who alerts.PersonID) bool { return who == "officer" || who == "auxiliary_police" }

// forPoliceAlone reports whether no villager may be called.
func (h *history) forPoliceAlone(slot int) bool {
	return h.reports[slot].sealed || !slices.Contains(h.rules.Categories[h.views[slot].Raised.Category].Wakes, alerts.Volunteer)
}

// lackIsNotForgotten checks that an alarm which lacks people is calling, has nobody left, or was stopped by a desk that knew.
func (h *history) lackIsNotForgotten(slot int, shown alerts.Shown) error {
	i, t, lacks := h.views[slot], h.told[slot], h.lacks(slot)
	if lacks[anybody] > t.knew[anybody] && lacks[anybody] > 0 && !i.Short() {
		return fmt.Errorf("a lack is not forgotten: #%d lacks %d of those wanted, and asks for nobody", slot, lacks[anybody])
	}
	for _, n := range shown.Unfilled {
		lack := lacks[rowName(n)]
		if lack <= 0 || i.Grade > alerts.Grade2 {
			continue
		}
		var uncalled []alerts.PersonID
		called := 0
		for _, who := range responders {
			p := h.partOf(slot, who)
			inReach := ofPolice(who) || string(h.home[who]) == villageOf(i.Raised.Place) && !h.forPoliceAlone(slot)
			if s, _ := h.summons(slot, who); !h.fills(who, n) || p.coming {
				continue
			} else if s.ByName {
				called++
			} else if inReach && !p.refused && !h.hasTaskBesides(slot, who) {
				uncalled = append(uncalled, who)
			}
		}
		switch {
		case called >= lack:
			h.count("a lack is being called for", true)
			h.count("a lack that the desk did not know is being called for", t.knew != nil && lack > t.knew[rowName(n)])
		case len(uncalled) == 0:
			h.count("a lack has nobody left", true)
		case lack <= t.knew[rowName(n)]:
			h.count("a lack is the desk's", true)
		default:
			return fmt.Errorf("a lack is not forgotten: #%d lacks %d of %s, and nobody calls %v", slot, lack, rowName(n), uncalled)
		}
	}
	return nil
}
