package alerts

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// The rules can send a small matter straight to a department (归口办理). A post or centre refers it by itself, and resolves it once
// the department has answered with an outcome. A worker of the village who referred it closes it herself.

// maxRoutes limits the rows of one category: more than a question has choices.
const maxRoutes = 30

// Route sends the incidents of a category, or those with one answer, to a department.
type Route struct {
	To           Role   `yaml:"to"`
	Question     string `yaml:"question"` // with Answer; empty: every incident of the category
	Answer       string `yaml:"answer"`
	Instructions string `yaml:"instructions"` // what the department is to do
}

// usualInstructions stand where a route has none.
const usualInstructions = "按规则归口办理，请接单并答复结果"

// dueReferral returns the referral that the rules make by themselves, or nil. They make one anew after its category or
// an answer has changed, and only while nobody deals with it: what a department hands back is for people to place.
func (r *Rules) dueReferral(i *Incident) *Referred {
	due := r.routeOf(i)
	if due == nil || !i.routine() || i.Level != "" || i.taken() || !r.tellsDepartment(i) {
		return nil
	}
	if withdrawnInMerge(i) {
		return due
	}
	if !i.unplaced() {
		return nil
	}
	for k := range i.Referrals {
		o := &i.Referrals[k]
		if o.current() || i.correctionAfter(o) == nil {
			return nil
		}
		if o.Department == due.Department && (o.Ref.By != "" || o.ReplyRef == nil || o.ReplyRef.Kind != KindRelieved) {
			return nil // it has handed the incident back before
		}
	}
	return due
}

// withdrawnInMerge reports whether the incident lost its department to what was said of another, and is on its own again.
func withdrawnInMerge(i *Incident) bool {
	if i.Status.Closed() || slices.ContainsFunc(i.Referrals, func(o Referral) bool { return o.current() }) {
		return false
	}
	merged := false
	for k := range slices.Backward(i.Log) {
		switch l := &i.Log[k]; {
		case l.Event.Kind == KindReferred: // a refused one is not made again
			return false
		case !l.Verdict.Accepted():
		case l.Event.Kind == KindUnmerged, l.Event.Kind == KindMerged:
			merged = l.Event.Kind == KindUnmerged
		case reliefOfWork(l) != nil:
			return merged && reliefOfWork(l).Department != ""
		}
	}
	return false
}

// unplaced reports whether neither people nor the rules have decided who deals with the incident in its present category.
func (i *Incident) unplaced() bool {
	if i.AboutSilence() || i.Status.rank() >= StatusDispatched.rank() {
		return false
	}
	for k := range slices.Backward(i.Log) {
		switch l := &i.Log[k]; {
		case revises(l):
			return true
		case l.Event.Kind == KindReferred && l.Event.Actor == "": // a refused one is not made again
			return false
		case l.Event.Kind == KindReturned && i.Status == StatusReturned:
			return false
		}
	}
	return i.Status != StatusReturned
}

// revises reports whether a line changes what the rules refer by: the category, or the answers.
func revises(l *Line) bool {
	b, corrects := l.Event.Body.(*Corrected)
	return l.Verdict.Accepted() && (corrects && b.Category != "" || l.Event.Kind == KindAsked)
}

// correctionAfter returns the first correction of the category or the answers that followed a referral, or nil. For the referral of
// a merged incident, a correction of the remaining one counts from the merge on, and so does an answer in the same category.
func (i *Incident) correctionAfter(o *Referral) *Ref {
	in := i
	for _, m := range i.MergedIncidents {
		if m.Line(o.Ref.Event) != nil {
			in = m
		}
	}
	for k := range in.Log {
		if l := &in.Log[k]; revises(l) && in.after(l.Event.ID, o.Ref.Event) {
			return new(refOf(*l))
		}
	}
	for k := range i.Log {
		l := &i.Log[k]
		concerns := l.Event.Kind != KindAsked || in.Raised.Category == i.Raised.Category
		if in != i && concerns && revises(l) && i.afterMerge(refOf(*l), in) {
			return new(refOf(*l))
		}
	}
	return nil
}

// misrouted reports whether the rules made a referral for a category or an answer that has been corrected, and would not make it now.
func (r *Rules) misrouted(i *Incident, o *Referral) bool {
	if o.Ref.By != "" || i.correctionAfter(o) == nil {
		return false
	}
	now := r.routeOf(i)
	return now == nil || now.Department != o.Department
}

// withdrawn reports whether a station took back a referral of the rules after a correction.
func (i *Incident) withdrawn(o *Referral) bool {
	if o.Ref.By != "" || o.ReplyRef == nil || o.ReplyRef.Kind != KindRelieved {
		return false
	}
	corrected := i.correctionAfter(o)
	return corrected != nil && !corrected.At.After(o.ReplyRef.At)
}

// routeOf returns the referral that the incident's category and answers call for, or nil.
func (r *Rules) routeOf(i *Incident) *Referred {
	routes := r.Categories[i.Raised.Category].Refers
	if len(routes) == 0 {
		return nil
	}
	answers := r.answersWith(i, i.GuidedAnswers, i.MergedIncidents)
	k := slices.IndexFunc(routes, func(o Route) bool { return o.Question == "" || answers[o.Question] == o.Answer })
	if k < 0 {
		return nil
	}
	return &Referred{Department: routes[k].To, Reason: cmp.Or(routes[k].Instructions, usualInstructions)}
}

// answeredReferral returns the leading referral once every department has answered; nil: one has not, or none has part in it.
func (i *Incident) answeredReferral() *Referral {
	if i.Status.Closed() || !i.routine() || !i.withDepartment() || slices.ContainsFunc(i.Referrals, func(o Referral) bool { return o.asked() }) {
		return nil
	}
	return i.leading()
}

// closesReferral reports whether p may close the incident upon the departments' answers: he referred it from the village.
func (r *Rules) closesReferral(p PersonID, i *Incident) bool {
	return i.answeredReferral() != nil && r.villageKnows(i) && r.LevelOf(i) == LevelVillage && i.InHand(p) &&
		slices.ContainsFunc(i.Referrals, func(o Referral) bool { return o.current() && o.Ref.By == p })
}

// closedUponAnswer reports whether a station may resolve what was referred. If the rules referred it, the department's outcome
// counts, when given at a post or centre. Otherwise whoever referred it has said how it came out, after the answer.
func (r *Rules) closedUponAnswer(i *Incident) bool {
	lead := i.answeredReferral()
	if lead == nil || i.Claimed == "" || len(r.missing(i, &Resolved{Code: i.Claimed})) > 0 {
		return false
	}
	if r.misrouted(i, lead) {
		return false
	}
	if lead.Ref.By == "" {
		l := i.Line(lead.ReplyRef.Event)
		return l != nil && l.By.Kind.Trusted() && lead.Reply.Done == i.Claimed && i.leftToDepartment()
	}
	l := i.claim()
	return l != nil && !l.At.Before(lead.ReplyRef.At) && r.closesReferral(l.Event.Actor, i) && i.speaksForVillage(l)
}

// leftToDepartment reports whether nobody has moved the incident to another level, taken it, or merged another into it.
// A proposal never is: its author is owed an answer.
func (i *Incident) leftToDepartment() bool {
	return i.Level == "" && !i.working() && len(i.MergedIncidents) == 0 && !i.IsProposal()
}

// markClosing tells a department that the rules asked whether its answer, given at a station of this kind, closes the incident.
func (i *Incident) markClosing(list []ShownReferral, at StationKind) {
	lead := i.leading()
	if lead == nil || lead.Ref.By != "" || !at.Trusted() || !i.routine() || !i.leftToDepartment() || slices.ContainsFunc(i.Log, refusedOfStation) ||
		slices.ContainsFunc(i.Referrals, func(o Referral) bool { return o.asked() && !o.Leads }) {
		return
	}
	for k := range list {
		list[k].Closes = list[k].Mine && list[k].Leads && !list[k].Past
	}
}

// dueWithDepartment returns the event with which a station refers an incident by the rules, or resolves it upon the answer; nil:
// none.
func (r *Rules) dueWithDepartment(i *Incident) Body {
	if b := r.dueReferral(i); b != nil {
		return b
	}
	if r.closedUponAnswer(i) && !i.hasOpenCall() && !slices.ContainsFunc(i.Log, refusedOfStation) {
		return &Resolved{Code: i.Claimed}
	}
	return nil
}

// nextWithDepartment returns from when on dueWithDepartment returns an event; zero: never, if nothing else happens.
func (r *Rules) nextWithDepartment(i *Incident) time.Time {
	if len(i.Log) == 0 || r.dueWithDepartment(i) == nil {
		return time.Time{}
	}
	return i.Log[0].At
}

// routes refuses rows that would never send anything, or send what no department may know.
func (p *problems) routes(r *Rules, id string, c Category) {
	at := "categories." + id + ".refers"
	p.refuse(len(c.Refers) > maxRoutes, fmt.Sprintf("一个类别最多只能有 %d 条归口规则", maxRoutes),
		"%s: %d rows, at most %d", at, len(c.Refers), maxRoutes)
	p.refuse(len(c.Refers) > 0 && (len(c.Rings) > 0 || c.PoliceOnly()), "会发出报警、保密或只由民警办理的类别，不能自动转给部门。请删除它的归口规则",
		"%s: only small matters go to a department by themselves: this category has an alarm, is sealed or is for the police", at)
	for k, row := range c.Refers {
		p.refuse(row.To == "", "请选择转给哪个部门", "%s.%d.to: name the department", at, k)
		p.refuse(row.To != "" && !r.IsDepartment(row.To), "归口规则里的“"+r.RoleName(row.To).Zh+"”不是部门，或已被删除。请另选一个部门",
			"%s.%d.to: %.40q is no role that counts as department_desk", at, k, row.To)
		p.text(fmt.Sprintf("%s.%d.instructions", at, k), row.Instructions, maxLine)
		chosen := func(q Question) bool {
			return q.ID == row.Question && hasCode(q.Choices, row.Answer) && !slices.Contains(q.Post, row.Answer)
		}
		p.refuse(row.Question+row.Answer != "" && !slices.ContainsFunc(c.Asks, chosen), "归口规则用到的问题或选项不存在，或者是直接报给派出所的选项。请删除这条归口规则，或另选一个",
			"%s.%d: question %.40q has no choice %.40q that may go to a department", at, k, row.Question, row.Answer)
		shadows := func(o Route) bool { return o.Question == "" || o.Question == row.Question && o.Answer == row.Answer }
		p.refuse(slices.ContainsFunc(c.Refers[:k], shadows), "有一条归口规则永远用不上：前面的规则已经包含了它。请删除，或调到前面",
			"%s.%d: an earlier row takes all of its incidents; the first row that fits counts", at, k)
	}
}
