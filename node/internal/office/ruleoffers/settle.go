package ruleoffers

import (
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/formats/yamledit"
)

// Ids in the shipped rules.
const (
	categories = "categories"
	dispute    = "dispute"
	service    = "service"
	agreed     = "agreed"    // its outcome
	signed     = "agreement" // its step
	blows      = "blows"     // its question that keeps violence from the village
	noBlows    = "no"
)

func outcomeIn(c alerts.Category, id string) int {
	return slices.IndexFunc(c.Codes, func(o alerts.Outcome) bool { return o.ID == id })
}

func questionIn(c alerts.Category, id string) int {
	return slices.IndexFunc(c.Asks, func(q alerts.Question) bool { return q.ID == id })
}

func choiceIn(q alerts.Question, id string) int {
	return slices.IndexFunc(q.Choices, func(c alerts.Coded) bool { return c.ID == id })
}

// smallMatter reports whether a category has no alarm, and is open to others than the police.
func smallMatter(c alerts.Category) bool { return len(c.Rings) == 0 && !c.PoliceOnly() }

func needsSignature(r *alerts.Rules) bool {
	c := r.Categories[dispute]
	k := outcomeIn(c, agreed)
	return k >= 0 && smallMatter(c) && slices.Contains(c.Codes[k].Needs, signed)
}

func settleDoes(r *alerts.Rules) []alerts.Text {
	out := []alerts.Text{say("现在“调解成功”必须先签调解协议，网格员当场说和了也不能结束。改后不签协议也能记为调解成功；书面协议仍由调解员来办。",
		"Today “Agreement reached” requires a signed agreement, so a grid worker cannot close what she has settled on the spot. Afterwards it does not; written agreements stay the mediators' job.")}
	if len(missingTiers(r, dispute)) > 0 {
		out = append(out, say("矛盾纠纷今后先通知本村的网格员等人来办。动手、受伤、牵涉孩子或家暴的，以及反映人要求不经村里的，不告诉村里；上报时会问这些。",
			"Disputes will go to the village's own people first. The village is not told of blows, injury, a child or violence at home, nor if the reporter does not want that; the questions ask for it."))
	}
	return out
}

// missingTiers returns the shipped turn of the village, with those who handle the category in this county, for rules that have
// none. Without it nobody in the village can close such an incident. It returns nothing if the county's question
// about blows cannot keep violence from the village.
func missingTiers(r *alerts.Rules, id string) (out []alerts.VillageTier) {
	c := r.Categories[id]
	if len(c.Village) > 0 || c.Level != alerts.LevelVillage || !smallMatter(c) {
		return nil
	}
	if k := questionIn(c, blows); k >= 0 && choiceIn(c.Asks[k], noBlows) < 0 {
		return nil
	}
	for _, tier := range shipped().Categories[id].Village {
		tier.Tell = slices.DeleteFunc(slices.Clone(tier.Tell), func(role alerts.Role) bool { return len(c.Handles) > 0 && !slices.Contains(c.Handles, role) })
		if len(tier.Tell) > 0 {
			out = append(out, tier)
		}
	}
	return out
}

func settle(d draft) {
	c := d.rules.Categories[dispute]
	k := outcomeIn(c, agreed)
	needs := []any{categories, dispute, "codes", k, "needs"}
	if len(c.Codes[k].Needs) > 1 {
		needs = append(needs, slices.Index(c.Codes[k].Needs, signed))
	}
	d.Remove(needs...)
	if len(missingTiers(d.rules, dispute)) > 0 {
		d.addTiers(dispute)
		d.keepFromVillage(c)
	}
}

func visitsWithoutTiers(r *alerts.Rules) []string {
	return slices.DeleteFunc([]string{"inspection", "visit"}, func(id string) bool { return len(missingTiers(r, id)) == 0 })
}

func (d draft) addTiers(id string) {
	c := d.rules.Categories[id]
	c.Village = missingTiers(d.rules, id)
	d.Set(written(c.Village), categories, id, "village")
	d.leaveVillageTime(id, c)
}

func written(tiers []alerts.VillageTier) (out []any) {
	for k, tier := range tiers {
		var tell []any
		for _, role := range tier.Tell {
			tell = append(tell, string(role))
		}
		row := yamledit.Pairs{{Key: "tell", Value: tell}}
		if k < len(tiers)-1 {
			row = append(row, yamledit.Pair{Key: "within", Value: hours(tier.Within)})
		}
		out = append(out, row)
	}
	return out
}

// hours writes 1h, not 1h0m0s.
func hours(d time.Duration) string { return strings.Replace(d.String(), "h0m0s", "h", 1) }

// leaveVillageTime gives a category the shipped time to answer, if the county's would be over before its village's last turn.
func (d draft) leaveVillageTime(id string, c alerts.Category) {
	var turns time.Duration
	for _, tier := range c.Village {
		turns += tier.Within
	}
	if limit := d.rules.VillageTime(c); limit > 0 && limit <= turns {
		d.Set(hours(shipped().VillageTime(shipped().Categories[id])), categories, id, "clocks", "answer")
	}
}

// keepFromVillage adds the shipped questions and choices that keep a dispute from its village. So does every choice of the
// county's own for the question about blows, except that there were none.
func (d draft) keepFromVillage(c alerts.Category) {
	last := len(c.Asks)
	for n, q := range shipped().Categories[dispute].Asks {
		k := questionIn(c, q.ID)
		if k < 0 && len(q.Post) > 0 {
			d.Set(shipped().At(categories, dispute, "asks", n), categories, dispute, "asks", last)
			last++
		} else if q.ID == blows {
			d.completeBlows(c.Asks[k], k, n)
		}
	}
}

// completeBlows changes the county's kth question by the nth of the shipped ones.
func (d draft) completeBlows(own alerts.Question, k, n int) {
	choices := slices.Clone(own.Choices)
	for m, choice := range shipped().Categories[dispute].Asks[n].Choices {
		if choiceIn(own, choice.ID) < 0 {
			d.Set(shipped().At(categories, dispute, "asks", n, "choices", m), categories, dispute, "asks", k, "choices", len(choices))
			choices = append(choices, choice)
		}
	}
	var post []any
	for _, choice := range choices {
		if choice.ID != noBlows {
			post = append(post, choice.ID)
		}
	}
	d.Set(post, categories, dispute, "asks", k, "post")
}
