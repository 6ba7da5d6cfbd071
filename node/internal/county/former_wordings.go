package county

import (
	"maps"
	"slices"
	"sync"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// formerWordings follows the versions of the rules. Each is read once, when wordings are first asked for.
type formerWordings struct {
	mu         sync.Mutex
	read       uint64        // the latest version that was read
	last       *alerts.Rules // the latest that could be read
	byCategory map[string][]api.FormerWording
}

// FormerWordings returns, by category and oldest first, the questions, steps and outcomes that a version of the rules has
// reworded or removed. Incidents store only their ids. The caller must not change the result.
func (c *County) FormerWordings() map[string][]api.FormerWording {
	d, f := c.peer.Directory(), &c.wordings
	f.mu.Lock()
	defer f.mu.Unlock()
	if now, set := d.Config(alerts.KindRulesSet); !set || now.Version <= f.read {
		return f.byCategory
	}
	all := map[string][]api.FormerWording{}
	maps.Copy(all, f.byCategory)
	if f.last == nil {
		f.last = c.ownRules.rules
	}
	for k := range d.Log {
		b, ok := d.Log[k].Event.Body.(*alerts.ConfigSet)
		if !ok || b.Kind() != alerts.KindRulesSet || !d.Log[k].Verdict.Accepted() || b.Version <= f.read {
			continue
		}
		f.read = b.Version
		next := rulesIn(d, b)
		if next == nil {
			continue
		}
		for id, old := range f.last.Categories {
			if w := replaced(old, next.Categories[id]); len(w.Asks)+len(w.Steps)+len(w.Codes) > 0 {
				w.Until = alerts.Stamp(d.Log[k].At)
				all[id] = append(slices.Clip(all[id]), w)
			}
		}
		f.last = next
	}
	f.byCategory = all
	return all
}

// rulesIn returns a recorded version; nil: this program cannot read it.
func rulesIn(d *alerts.Directory, b *alerts.ConfigSet) *alerts.Rules {
	text, err := d.ConfigText(alerts.ConfigVersion{Digest: b.Digest, Parts: b.Parts})
	if err != nil {
		return nil
	}
	r, err := config.ParseRules(text, true)
	if err != nil {
		return nil
	}
	return r
}

func replaced(old, next alerts.Category) api.FormerWording {
	return api.FormerWording{
		Asks: lacking(old.Asks, next.Asks, func(q alerts.Question) []alerts.Coded {
			return append([]alerts.Coded{{ID: q.ID, Name: q.Name}}, q.Choices...)
		}),
		Steps: lacking(old.Steps, next.Steps, func(s alerts.StepRow) []alerts.Coded {
			return append([]alerts.Coded{{ID: s.ID, Name: s.Name}}, s.Results...)
		}),
		Codes: lacking(old.Codes, next.Codes, func(o alerts.Outcome) []alerts.Coded { return []alerts.Coded{o.Coded} }),
	}
}

// lacking returns the rows of old that next does not have in the same words.
func lacking[Row any](old, next []Row, words func(Row) []alerts.Coded) []Row {
	return slices.DeleteFunc(slices.Clone(old), func(was Row) bool {
		return slices.ContainsFunc(next, func(now Row) bool { return slices.Equal(words(was), words(now)) })
	})
}
