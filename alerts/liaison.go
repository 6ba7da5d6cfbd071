package alerts

import (
	"cmp"
	"reflect"
	"slices"
)

// A court has a liaison (执行联络员) in a village, who is asked about its requests there. He lives among the people whom the court
// looks for, so what he answers is for the court and those with full access, and no village's station holds it.

// CourtLiaison is the liaisons' row in the shipped rules.
const CourtLiaison Role = "enforcement"

const courtRole Role = "court"

// courtRequest reports whether a court raised i, or an incident merged into it, in a category that asks liaisons or has done so since.
func (r *Rules) courtRequest(i *Incident) bool {
	if len(i.Log) > 0 && slices.Contains(i.Log[0].By.Roles, courtRole) {
		for v, category := range r.ever(i) {
			if slices.Contains(v.Categories[category].Villagers(), CourtLiaison) {
				return true
			}
		}
	}
	return slices.ContainsFunc(i.MergedIncidents, r.courtRequest)
}

// villagersFor returns the roles that settle i in its village. A liaison has no part in what anybody but a court asks for.
func (r *Rules) villagersFor(i *Incident) []Role {
	return slices.DeleteFunc(r.Categories[i.Raised.Category].Villagers(), func(role Role) bool { return role == CourtLiaison && !r.courtRequest(i) })
}

// tiersFor returns the tiers that are asked about i: the category's, without the liaison unless a court asks and the village has one.
func (r *Rules) tiersFor(i *Incident) (out []VillageTier) {
	asked := r.courtRequest(i) && foundAtPlace[VillageFound](i).Liaison
	for _, tier := range r.Categories[i.Raised.Category].Village {
		if k := slices.Index(tier.Tell, CourtLiaison); k >= 0 && !asked {
			tier.Tell = slices.Concat(tier.Tell[:k], tier.Tell[k+1:])
		}
		if len(tier.Tell) > 0 {
			out = append(out, tier)
		}
	}
	return out
}

// ofLiaison reports whether a liaison added the line, whatever other roles he has. l may be nil.
func ofLiaison(l *Line) bool {
	return l != nil && l.Event.Kind != KindRaised && slices.Contains(l.By.Roles, CourtLiaison)
}

// liaisonAnswers returns the events that liaisons added to a court's request, with who added each.
func (r *Rules) liaisonAnswers(i *Incident) map[Hash]PersonID {
	if !r.courtRequest(i) {
		return nil
	}
	answers := map[Hash]PersonID{}
	for _, m := range append([]*Incident{i}, i.MergedIncidents...) {
		for k := range m.Log {
			if l := &m.Log[k]; ofLiaison(l) {
				answers[l.Event.ID] = l.Event.Actor
			}
		}
	}
	return answers
}

// discloseAnswers gives the liaisons' answers to the court that asked, and takes them from everybody else without full access.
// A liaison keeps his own.
func (r *Rules) discloseAnswers(s *Shown, who Subject, class string, i *Incident) {
	answers := r.liaisonAnswers(i)
	if len(answers) == 0 {
		return
	}
	if r.asks(who, i) && who.Has(courtRole) {
		if !r.sent(who, i) {
			s.Thread = slices.DeleteFunc(i.thread(who.Person), func(w ShownWord) bool { return answers[w.Event] == "" && !w.Own })
		}
		return
	}
	hidden := func(event Hash) bool {
		by, is := answers[event]
		return is && (by != who.Person || class == classVillage) // all of that class are sent the same
	}
	s.Thread = slices.DeleteFunc(s.Thread, func(w ShownWord) bool { return hidden(w.Event) })
	if s.ShownCourse != nil {
		s.ShownCourse.withhold(i, hidden)
	}
}

// withhold removes the steps, evidence and outcome that come from hidden events.
func (c *ShownCourse) withhold(i *Incident, hidden func(event Hash) bool) {
	for k, step := range slices.Backward(i.Steps) {
		if hidden(step.Ref.Event) {
			c.Steps = slices.Delete(c.Steps, k, k+1)
		}
	}
	var open []Evidence
	claimed := ""
	for k := range i.Log {
		e := &i.Log[k].Event
		if hidden(e.ID) {
			continue
		}
		switch b := e.Body.(type) {
		case *Stepped:
			open = append(open, b.Evidence...)
		case *Feedback:
			open, claimed = append(open, b.Evidence...), cmp.Or(b.Done, claimed)
		case *Replied:
			open, claimed = append(open, b.Evidence...), cmp.Or(b.Done, claimed)
		}
	}
	c.Evidence = slices.DeleteFunc(slices.Clone(c.Evidence), func(e Evidence) bool {
		return !slices.ContainsFunc(open, func(o Evidence) bool { return reflect.DeepEqual(o, e) })
	})
	if c.Claimed != claimed {
		c.Claimed = ""
	}
}
