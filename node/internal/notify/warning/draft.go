package warning

import (
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// draft returns the version that follows old, which is nil for a new warning.
func (r *Room) draft(who alerts.Subject, old *book, d api.WarningDraft) (*alerts.WarningSet, error) {
	if !atDesk(who) {
		return nil, notADesk()
	}
	set := &alerts.WarningSet{Version: 1, Asked: 1, Round: 1, Terms: d.Terms}
	set.Terms.Villages = nil
	if old != nil {
		set.Warning, set.Version, set.Asked, set.Round = old.Warning, old.Version+1, old.Asked, old.Round
		set.Terms.Villages, set.Terms.Drill = slices.Clone(old.Terms.Villages), old.Terms.Drill
		graver := rankOf(d.Terms.Level) > rankOf(old.Terms.Level) || d.Terms.Move && !old.Terms.Move
		if d.AskAgain || graver || d.Terms.Hazard != old.Terms.Hazard {
			set.Asked, set.Round = set.Version, set.Version
		} else if !sameWords(set.Terms, old.Terms) { // the last text of a silent village may name a shelter that is flooded now
			set.Round = set.Version
		}
	}
	p, chosen := r.county(0), map[*village]bool{}
	for _, id := range set.Terms.Villages {
		chosen[p.byID[id]] = true
	}
	for _, id := range d.Terms.Villages {
		switch v := p.byID[id]; {
		case chosen[v]:
		case v == nil:
			return nil, invalid("terms.villages", "a village is not in the county's list", "有的村已不在名单里。请刷新页面，重新选村")
		case !v.inAreaOf(who):
			return nil, notYours(v.Name + "不在您的辖区。请去掉它，或请县中心来发")
		default:
			chosen[v], set.Terms.Villages = true, append(set.Terms.Villages, v.ID)
		}
	}
	return set, nil
}
