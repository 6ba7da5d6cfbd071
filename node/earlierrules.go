package node

import (
	"sync"

	"hivemesh/alerts"
)

// withEarlierRules returns rules that the county has set, as the successor of those that it set before and of the station's own
// file: an incident is held as closely as any of them said. Each is read when it is first needed, since a county may have had
// hundreds. One that this program cannot read is passed over.
func withEarlierRules(r *alerts.Rules, d *alerts.Directory, own *alerts.Rules) *alerts.Rules {
	earlier := func() *alerts.Rules { return own }
	for _, l := range d.Log {
		set, ok := l.Event.Body.(*alerts.ConfigSet)
		if !ok || set.Config != alerts.KindRulesSet || !l.Verdict.Accepted() || set.Version >= r.Version {
			continue
		}
		before := earlier
		earlier = sync.OnceValue(func() *alerts.Rules {
			text, err := d.ConfigText(alerts.ConfigVersion{Digest: set.Digest, Parts: set.Parts})
			if err != nil {
				return before()
			}
			whole, err := parseRules(text, true)
			if err != nil {
				return before()
			}
			return (&alerts.Rules{Version: whole.Version, Categories: whole.Categories, Texts: whole.Texts}).After(before)
		})
	}
	return r.After(earlier)
}
