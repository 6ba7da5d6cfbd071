package alerts

import "slices"

// HandlerRoles returns the roles that may handle incidents of the category: those its template names, otherwise all
// that may send feedback. Dispatchers may always be assigned as well.
func (r *Rules) HandlerRoles(category string) []Role { return r.handlersOf(r.Categories[category]) }

func (r *Rules) handlersOf(c Category) []Role {
	if len(c.Handles) > 0 {
		return c.Handles
	}
	return r.Moves[KindFeedback].By
}

// AssignableRoles returns the roles of which an assignee must hold at least one. If it is empty, anybody may be
// assigned.
func (r *Rules) AssignableRoles(category string) []Role {
	some := slices.Clone(r.HandlerRoles(category))
	if len(some) == 0 {
		return nil
	}
	for _, role := range dispatchRoles {
		if !slices.Contains(some, role) {
			some = append(some, role)
		}
	}
	return some
}

// MayBeAssigned reports whether a person with these roles may be assigned to incidents of the category.
func (r *Rules) MayBeAssigned(category string, roles []Role) bool {
	some := r.AssignableRoles(category)
	return len(some) == 0 || hasAnyRole(roles, some)
}

// unsuitedReason returns who may handle the incident if the assignee may not, and nil otherwise. If the assignee's
// roles are not known here, the dispatcher decides.
func (r *Rules) unsuitedReason(i *Incident, by ActorContext) []string {
	if len(by.AssigneeRoles) == 0 || r.suits(i, by.AssigneeRoles) {
		return nil
	}
	return []string{"handles: " + join(r.handlersOf(r.CategoryOf(i)))}
}

// suits is MayBeAssigned for an incident, whose category may have changed since it was raised.
func (r *Rules) suits(i *Incident, roles []Role) bool {
	some := r.handlersOf(r.CategoryOf(i))
	return len(some) == 0 || hasAnyRole(roles, some) || hasAnyRole(roles, dispatchRoles)
}

// ValidAnswers returns the answers that fit the category's guided questions: a screen may still show questions of an
// older version.
func (r *Rules) ValidAnswers(category string, answers map[string]string) map[string]string {
	t := r.Categories[category].Template
	out := map[string]string{}
	for q, a := range answers {
		if len(t.missingAnswers(&Asked{Answers: map[string]string{q: a}})) == 0 {
			out[q] = a
		}
	}
	return out
}

// RolesCalledInstead returns the roles that a wave of the incident calls if it calls none of the given ones, and nil
// if it does. The format is that of Requirements.
func (r *Rules) RolesCalledInstead(i *Incident, wide bool, roles []Role) []string {
	c := r.CategoryOf(i)
	if hasAnyRole(roles, dispatchRoles) || c.calls(roles, wide) {
		return nil
	}
	return []string{"roles: " + join(c.Wakes)}
}

// OnlyOwnAssignmentsSince reports whether every decision on the field since saw is an assignment made by the same
// person, or follows an answer. A dispatcher who sends several people at once names in each event the decision seen before the
// first one, and no answer overrules a dispatcher.
func (i *Incident) OnlyOwnAssignmentsSince(field Field, saw Hash, by PersonID) bool {
	for _, l := range slices.Backward(i.Log) {
		switch {
		case !l.Verdict.Accepted() || FieldOf(l.Event.Kind) != field:
		case l.Event.ID == saw:
			return true
		case l.Event.Kind == KindConcluded:
		case l.Event.Kind != KindAssigned || l.Event.Actor != by:
			return false
		}
	}
	return saw.IsZero()
}
