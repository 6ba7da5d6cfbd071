package alerts

import (
	"slices"
	"time"
)

// maxReferrals limits the departments that work on one incident: more than a county has would hide who is to do it.
const maxReferrals = 20

// IsDepartment reports whether incidents may be referred to the role.
func (r *Rules) IsDepartment(role Role) bool { return r.Roles[role].As == DepartmentDesk }

// referable reports whether the incident may become known to a department: never a sealed or silent one, nor a drill.
func (r *Rules) referable(i *Incident) bool {
	return !r.Sealed(i) && !i.Raised.Silent && !i.Raised.Drill
}

// judgeReferral checks who refers an incident, and who speaks for a department. A desk refers, at a post or centre: it looks
// as if somebody worked on the incident then. Of a small matter also whoever of its village has it in hand may do so, and
// a post or centre by itself where the rules say so.
func (r *Rules) judgeReferral(i *Incident, e Event, by ActorContext, partial bool) Verdict {
	switch b := e.Body.(type) {
	case *Referred:
		desk := by.Kind.Trusted() && hasAnyRole(by.Bounds.Within(by.Roles, i.Raised.Place), dispatchRoles)
		if e.Actor == "" {
			due := r.dueReferral(i)
			desk = due != nil && due.Department == b.Department
		}
		switch {
		case !r.referable(i):
			return Verdict{Code: Forbidden, Missing: []string{"sealed: no department may learn of this incident"}}
		case !desk && !(partial || r.ForVillage(i) && i.InHand(e.Actor)):
			return Verdict{Code: Forbidden, Missing: []string{"roles: " + join(dispatchRoles)}}
		case !r.IsDepartment(b.Department), len(i.Referrals) >= maxReferrals:
			return Verdict{Code: Lacking, Missing: []string{"department: " + string(b.Department)}}
		}
		if k := i.referral(b.Department); k >= 0 && i.Referrals[k].asked() && (i.Referrals[k].Leads || !b.Lead) {
			return Verdict{Code: Stands, Lost: &i.Referrals[k].Ref}
		}
	case *Replied:
		for k := range i.Referrals {
			own := &i.Referrals[k]
			if own.current() && (own.Department == b.Department || b.Department == "") && slices.Contains(by.Roles, own.Department) {
				return Verdict{Code: Accepted}
			}
		}
		if !partial || !slices.Contains(by.Roles, b.Department) {
			return Verdict{Code: Forbidden, Missing: []string{"department: " + string(b.Department)}}
		}
	}
	return Verdict{Code: Accepted}
}

// Departments returns the departments of who to which the incident was referred and that have not handed it back. Those of
// an earlier round are among them: whoever worked on an incident sees it when it is opened again.
func (r *Rules) Departments(who Subject, i *Incident) (out []Role) {
	if len(i.Referrals) == 0 || !r.referable(i) {
		return nil
	}
	for k := range i.Referrals {
		own := &i.Referrals[k]
		if own.step() != ReplyReturned && r.IsDepartment(own.Department) && slices.Contains(who.Bounds.Within(who.Roles, i.referredAt(own)), own.Department) && !slices.Contains(out, own.Department) {
			out = append(out, own.Department)
		}
	}
	return out
}

// referredAt returns the place of the incident that was referred: i's, or that of one merged into it.
func (i *Incident) referredAt(r *Referral) Place {
	for _, m := range i.MergedIncidents {
		if m.Line(r.Ref.Event) != nil {
			return m.Raised.Place
		}
	}
	return i.Raised.Place
}

// asks reports whether who asked for the work on behalf of a department, as a court does that has a document delivered: then he
// sees the steps and what proves them.
func (r *Rules) asks(who Subject, i *Incident) bool {
	return who.Person != "" && i.RaisedBy == who.Person && who.Has(DepartmentDesk) && r.referable(i) && len(i.Waves) == 0
}

// tellsDepartment reports whether a department reads what was reported. What its own village may not know, it may not either:
// then it has the clue card, the place, and the reason that the desk gives.
func (r *Rules) tellsDepartment(i *Incident) bool {
	c := r.CategoryOf(i)
	if !r.referable(i) || r.Confidential(i) { // also by an answer to the category that it had before a correction
		return false
	}
	return len(c.Rings) == 0 && len(i.Waves) == 0 && !c.PoliceOnly() && (len(c.Village) == 0 || r.villageKnows(i))
}

// withDepartment reports whether a department has part in the incident's present round. It has none in what a desk sent to
// another level after its answer.
func (i *Incident) withDepartment() bool {
	level := i.Latest[FieldLevel].At
	return slices.ContainsFunc(i.Referrals, func(r Referral) bool { return r.asked() || r.current() && !level.After(r.ReplyRef.At) })
}

// departmentTimes returns since when a department owes an answer, or when the last one answered.
func (i *Incident) departmentTimes() (began, answered time.Time) {
	waits := false
	for k := range i.Referrals {
		r := &i.Referrals[k]
		switch {
		case !r.current() || waits && !r.asked():
		case r.asked():
			if !waits || r.Ref.At.Before(began) {
				began, answered, waits = r.Ref.At, time.Time{}, true
			}
		case r.ReplyRef.At.After(answered):
			began, answered = r.Ref.At, r.ReplyRef.At
		}
	}
	return began, answered
}

// ShownReferral is a department's part in the incident.
type ShownReferral struct {
	Department Role       `json:"department"`
	Leads      bool       `json:"leads,omitempty" doc:"its answer counts; the others assist"`
	Step       ReplyStep  `json:"step,omitempty" enum:"accepted,answered,returned" doc:"absent: it has not reacted yet"`
	At         Stamp      `json:"at" doc:"when it was referred"`
	Past       bool       `json:"past,omitempty" doc:"before the incident was opened again"`
	Unstaffed  bool       `json:"unstaffed,omitempty" doc:"returned automatically, because nobody of the department can deal with it"`
	Withdrawn  bool       `json:"withdrawn,omitempty" doc:"returned automatically, because the category or answer for which the rules referred it was corrected"`
	Mine       bool       `json:"mine,omitempty" doc:"the viewer is of this department"`
	Reason     string     `json:"reason,omitempty" doc:"why it was referred; for the desk, departments and whoever referred it"`
	Words      string     `json:"words,omitempty" doc:"what it replied; for the same people"`
	Evidence   []Evidence `json:"evidence,omitempty"`
	Done       string     `json:"done,omitempty" doc:"the outcome that its answer proposes"`
	Due        *Stamp     `json:"due,omitempty" doc:"by when it is to answer; absent once it has"`
	ByRules    bool       `json:"by_rules,omitempty" doc:"the rules referred it, not a person"`
	Closes     bool       `json:"closes,omitempty" doc:"the viewer's answer closes the incident, if it has an outcome and all that this requires"`
}

// shownReferrals returns the referrals as a viewer may see them. Everybody sees which department has the incident and its
// progress; only the desk, departments and the referrer see reasons and replies. viewer is empty for a whole class of people.
func (i *Incident) shownReferrals(full bool, viewer PersonID, own []Role, limit time.Duration) (out []ShownReferral) {
	for k := range i.Referrals {
		r := &i.Referrals[k]
		referrer := viewer != "" && r.Ref.By == viewer
		if r.step() == ReplyReturned && !full && !referrer {
			continue
		}
		s := ShownReferral{
			Department: r.Department, Leads: r.Leads, Step: r.step(), At: Stamp(r.Ref.At), Past: r.Past, Mine: !full && slices.Contains(own, r.Department), // all with full access are sent the same
		}
		s.Withdrawn = i.withdrawn(r)
		s.Unstaffed = r.ReplyRef != nil && r.ReplyRef.Kind == KindRelieved && !s.Withdrawn
		if r.asked() && limit > 0 {
			s.Due = new(Stamp(r.Ref.At.Add(limit)))
		}
		if full || referrer || len(own) > 0 {
			s.Reason, s.ByRules = r.Reason, r.Ref.By == ""
			if r.Reply != nil {
				s.Words, s.Evidence, s.Done = r.Reply.Words, r.Reply.Evidence, r.Reply.Done
			}
		}
		out = append(out, s)
	}
	return out
}
