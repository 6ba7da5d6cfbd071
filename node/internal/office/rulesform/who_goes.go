package rulesform

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	plan "hivemesh/node/internal/county/rounds"
)

// showWhoGoes adds to the row of a round who would go to each of its places, and warns of those to which nobody would. crews
// keeps what rounds with the same roles share.
func (p Places) showWhoGoes(row *api.RuleRow, r *alerts.Rules, round alerts.Round, crews map[string]*plan.Crew) {
	category := r.Categories[round.Category]
	if p.Rounds.Territory == nil || category.Test || round.Grid+round.Township == "" {
		return
	}
	roles := round.Turn
	if !round.NamesWhoGoes() {
		roles = category.Villagers()
	}
	key := fmt.Sprint(roles)
	if crews[key] == nil {
		crews[key] = p.Rounds.Crew(roles...)
	}
	stops := p.Rounds.Stops(round)
	var unplaced, unstaffed []string
	for _, stop := range stops {
		first, _ := crews[key].Turns(stop)
		switch {
		case stop.Place.Point == nil:
			unplaced = append(unplaced, stop.Name)
		case round.Roster != "":
			row.Goes = append(row.Goes, alerts.Textf("%s：当班的人", "%s: whoever is on duty", stop.Name))
		case len(first) == 0:
			unstaffed = append(unstaffed, stop.Name)
		default:
			row.Goes = append(row.Goes, whoGoes(round, stop, first))
		}
	}
	warn := func(when bool, text alerts.Text) {
		if when {
			row.Warnings = append(row.Warnings, text)
		}
	}
	warn(len(stops) == 0, say("找不到这个地点，或这个乡镇还没有村，任务不会发出。", "The place is unknown, or the township has no villages, so nothing is raised."))
	warn(len(unplaced) > 0, alerts.Textf("还没有位置，不会发任务：%s。请在“村庄网格”里标出位置。",
		"No position, so nothing is raised: %s. Mark the position in the list of villages.", listed(unplaced)))
	warn(len(unstaffed) > 0, alerts.Textf("没有人会去，每次都要调度台派人：%s。请改选由谁去，或在“人员”里给这些村添人；派出所的辅警要把“范围”设为他包的村。",
		"Nobody would go, so the desk must send somebody each time: %s. Choose other roles, or add people to these villages. An auxiliary officer of the post needs the village as his area.", listed(unstaffed)))
	warn(round.Roster != "" && !slices.Contains(p.Rostered, round.Roster), say("那里的排班表上今后没有巡逻或值班民警。排班之前没有人会去，要调度台派人。",
		"Its roster has no coming shift for a patrol or duty officer. Until it has, nobody goes, and the desk must send somebody."))
}

func whoGoes(round alerts.Round, stop plan.Stop, people []alerts.Person) alerts.Text {
	var names []string
	for _, p := range people {
		names = append(names, cmp.Or(p.Name, "?"))
	}
	switch {
	case !round.NamesWhoGoes():
		return alerts.Textf("%s：不指定，%s可以接", "%s: open to %s", stop.Name, listed(names))
	case len(names) > 1:
		return alerts.Textf("%s：%s轮流", "%s: %s by turn", stop.Name, listed(names))
	}
	return alerts.Textf("%s：%s", "%s: %s", stop.Name, names[0])
}

func listed(names []string) alerts.Text {
	return say(strings.Join(names, "、"), strings.Join(names, ", "))
}
