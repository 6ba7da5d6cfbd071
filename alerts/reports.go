package alerts

import "slices"

// Reports are about the county, never about persons: nothing here can be counted per person.

// reportRoles may read history and reports. They may also open every incident (admins: except sealed ones), so a
// search never reveals more than they may read.
var reportRoles = []Role{Dispatcher, TownshipCentre, CountyCentre, Auditor, Admin}

// sealedRoles may search and count sealed incidents one by one. Admins maintain stations and need no list of cases
// such as domestic violence.
var sealedRoles = []Role{Dispatcher, TownshipCentre, CountyCentre, Auditor}

// FewSealed is the smallest count of a sealed category that is shown to readers without access to it: in a village,
// two cases are as good as two names.
const FewSealed = 5

// MayReadReports returns nil if who may read history and reports, and a *Denied otherwise.
func (r *Rules) MayReadReports(who Subject) error {
	if !hasAnyRole(who.Roles, reportRoles) {
		return &Denied{"history and reports are for " + join(reportRoles), []string{"roles: " + join(reportRoles)}}
	}
	return nil
}

// MayCountSealed reports whether who may search and count incidents of sealed categories.
func (r *Rules) MayCountSealed(who Subject) bool { return hasAnyRole(who.Roles, sealedRoles) }

// SealedCategories returns the categories hidden from the public, sorted by id.
func (r *Rules) SealedCategories() (out []string) {
	for id, c := range r.Categories {
		if c.Sealed {
			out = append(out, id)
		}
	}
	slices.Sort(out)
	return out
}

// Words returns all texts of the incident that everybody with full access may read, for searching. Verdicts are
// included once they are counted. Answers to guided questions come in the order of the questions.
func (r *Rules) Words(i *Incident) []string {
	all := slices.Concat(r.StateWords(i), LineWords(i.Log), i.VerdictWords())
	return slices.DeleteFunc(all, func(s string) bool { return s == "" })
}

// StateWords returns those of Words that are in the report, the card and the answers. Some may be empty.
func (r *Rules) StateWords(i *Incident) []string {
	b := &i.Raised
	out := []string{b.Note, b.Outside, b.Place.Words, b.Card.What, i.Card.What, i.Card.Do, i.Card.Dont}
	for _, q := range r.Categories[b.Category].Asks {
		if a, told := i.GuidedAnswers[q.ID]; told && len(q.Choices) == 0 {
			out = append(out, a)
		}
	}
	return out
}

// LineWords returns those of Words that are in some lines. Some may be empty.
func LineWords(lines []Line) (out []string) {
	for k := range lines {
		if l := &lines[k]; l.Verdict.Accepted() {
			out = append(out, wordsOf(l.Event.Body)...)
		}
	}
	return out
}

// VerdictWords returns those of Words that are in the counted verdicts. Some may be empty.
func (i *Incident) VerdictWords() (out []string) {
	counted, _ := i.counted()
	for _, v := range counted {
		out = append(out, v.Words)
	}
	return out
}

// wordsOf returns the texts of one event, without verdicts; see Words.
func wordsOf(b Body) []string {
	c := b.contents()
	return append(c.words, evidenceWords(c.evidence)...)
}

func evidenceWords(list []Evidence) (out []string) {
	for _, e := range list {
		out = append(out, e.Words)
	}
	return out
}
