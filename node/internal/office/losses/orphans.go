package losses

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// staff is who may do what under one version of rules and territory. It has one person for each set of grants.
type staff struct {
	rules  *alerts.Rules
	byRole map[alerts.Role][]alerts.Subject
}

func (x *comparison) staff(rules *alerts.Rules, territory *alerts.Territory) staff {
	s, seen := staff{rules, map[alerts.Role][]alerts.Subject{}}, map[string]bool{}
	for _, p := range x.People {
		var key strings.Builder
		var held []alerts.Grant
		for _, g := range p.Grants {
			if g.At(x.Now) {
				held = append(held, g)
				fmt.Fprintf(&key, "%s %q ", g.Role, g.Area)
			}
		}
		if seen[key.String()] {
			continue
		}
		seen[key.String()] = true
		held = rules.Effective(held)
		who := alerts.Subject{Person: p.ID, Bounds: alerts.BoundsOf(held, territory)}
		for _, g := range held {
			who.Roles = append(who.Roles, g.Role)
		}
		for _, role := range who.Roles {
			s.byRole[role] = append(s.byRole[role], who)
		}
	}
	return s
}

// can reports whether somebody may make an event of kind k in i, at some station; i is nil for what belongs to no incident.
func (s staff) can(k alerts.Kind, i *alerts.Incident) bool {
	move := s.rules.MoveOf(k)
	if i != nil && len(move.From) > 0 && !slices.Contains(move.From, i.Status) {
		return false
	}
	for _, role := range move.By {
		for _, who := range s.byRole[role] {
			if who.Kind = alerts.PolicePost; len(move.At) > 0 {
				who.Kind = move.At[0]
			}
			if s.rules.May(who, alerts.Action(k), i) == nil {
				return true
			}
		}
	}
	return false
}

// canStep reports whether everything that i needs before it is resolved has somebody who may do it.
func (s staff) canStep(i *alerts.Incident) bool {
	missing := s.rules.MissingForResolution(i)
	return !slices.ContainsFunc(s.rules.Categories[i.Raised.Category].Steps, func(row alerts.StepRow) bool {
		return len(row.By) > 0 && slices.Contains(missing, "step: "+row.ID) &&
			!slices.ContainsFunc(row.By, func(role alerts.Role) bool { return len(s.byRole[role]) > 0 })
	})
}

// nextKinds returns the events that take an incident of this status further.
func nextKinds(status alerts.Status) []alerts.Kind {
	switch status {
	case alerts.StatusResolved:
		return []alerts.Kind{alerts.KindVerified}
	case alerts.StatusVerified:
		return []alerts.Kind{alerts.KindFollowedUp}
	case alerts.StatusFollowedUp:
		return []alerts.Kind{alerts.KindJudged}
	}
	return []alerts.Kind{alerts.KindAssigned, alerts.KindResolved}
}

// orphans adds the incidents whose next step somebody can take today, and nobody afterwards.
func (x *comparison) orphans() {
	before, after := x.staff(x.Rules, x.Territory), x.staff(x.rules, x.territory)
	x.addIfFelt(api.Loss{
		Kind: "orphaned",
		What: alerts.Textf("名册中将没有人能看到这些警情或办理它们的下一步", "nobody in the register will be able to see these incidents or take their next step"),
		Do:   alerts.Textf("先把所需角色给一个人，且不限区域，或先办完这些警情", "first give somebody the role that this takes, for the whole county, or finish these incidents"),
		Incidents: x.incidents(func(i *alerts.Incident) bool {
			return slices.ContainsFunc(nextKinds(i.Status), func(k alerts.Kind) bool { return !after.can(k, i) && before.can(k, i) }) ||
				!i.Status.Closed() && !after.canStep(i) && before.canStep(i)
		}),
	})
}

// actions adds what somebody may do today, and nobody afterwards. That may be changing the rules again.
func (x *comparison) actions() {
	before, after := x.staff(x.Rules, x.Territory), x.staff(x.rules, x.territory)
	for _, k := range x.Rules.PersonKinds() {
		if !before.can(k, nil) || after.can(k, nil) {
			continue
		}
		what := alerts.Textf("名册中将没有人有权%[2]s", "nobody in the register will have a role that moves.%[1]s asks for", k, cmp.Or(actionNames[k], "做某一项操作"))
		if k == alerts.KindRulesSet || k == alerts.KindConfigPart {
			what = alerts.Textf("%s：这次保存后就再也改不回来", "%s: nobody could change the rules again", what)
		}
		x.add(api.Loss{Kind: "action", ID: string(k), What: what, Do: alerts.Textf("让这项操作至少保留一个有人担任的角色，或先把所需的角色给一个人", "keep a role that somebody has under its by")})
	}
}
