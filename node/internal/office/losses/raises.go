package losses

import (
	"fmt"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// raises adds the rows by which an answer no longer raises an incident, and the open incidents that new rows raise at once.
func (x *comparison) raises(id string) {
	old, now := x.Rules.Categories[id], x.rules.Categories[id]
	decides := func(row alerts.Raise) bool { return row.Grade != 0 || row.Category != "" }
	for _, row := range old.Raises {
		stays := func(o alerts.Raise) bool { return o.Question == row.Question && o.Answer == row.Answer && decides(o) }
		if decides(row) && !slices.ContainsFunc(now.Raises, stays) {
			x.add(api.Loss{
				Kind: "category", ID: fmt.Sprintf("%s.raises.%s.%s", id, row.Question, row.Answer),
				What: alerts.Textf("“%s”不再按这个回答自动升级（%s）", "%s: it no longer holds that %s", old.Name, row.Describe(x.Rules, old)),
				Do:   alerts.Textf("保留这一条，以及它用到的问题、选项和会报警的类别", "keep the row, with its question, its choice and the alarm of its category"),
			})
		}
	}
	if !slices.ContainsFunc(now.Raises, func(row alerts.Raise) bool { return decides(row) && !slices.Contains(old.Raises, row) }) {
		return
	}
	x.removals = true
	x.addIfFelt(api.Loss{
		Kind: "category", ID: id + ".raises",
		What: alerts.Textf("“%s”里还没结束的这些警情，保存后马上按已有的回答升级，可能呼叫民警",
			"these open incidents of “%s” will be raised at once by the answers that they have, which may ring the police", now.Name),
		Do: alerts.Textf("不想升级的，请先让调度员结束或定级", "have a dispatcher resolve or grade those that are not to be raised"),
		Incidents: x.incidents(func(i *alerts.Incident) bool {
			_, due := alerts.DueCorrection(x.rules, alerts.WithFacts(x.rules, i, noPlaces{}))
			return due && i.Raised.Category == id
		}),
	})
}

// noPlaces lets no answer move an incident.
type noPlaces struct{}

func (noPlaces) AtStation(alerts.Place) bool                           { return false }
func (noPlaces) Find(_ string, near alerts.Place) (alerts.Place, bool) { return near, false }
