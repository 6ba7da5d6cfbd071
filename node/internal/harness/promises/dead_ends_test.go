package promises

import (
	"fmt"
	"slices"

	"hivemesh/alerts"
)

// finish is no event: the next shift takes every incident to its archive. It is the last step of each sequence.
const finish alerts.Kind = "finish"

// nextShift has taken no part so far. Nobody may check his own work, so a county in which all have handled an incident needs it.
var nextShift = []struct {
	id   alerts.PersonID
	role alerts.Role
}{{"next_desk", alerts.Dispatcher}, {"next_officer", alerts.Officer}, {"next_checker", alerts.Dispatcher}, {"next_caller", alerts.FollowUpCaller}}

// finish plays people who do only what they are offered, with the details that their screens show.
func (p *play) finish() error {
	for _, who := range nextShift {
		p.grants[who.id], p.home[who.id] = []alerts.Grant{{Role: who.role}}, post
	}
	for slot := range slots {
		for turn := 0; turn < 30 && p.advance(slot); turn++ {
			if err := p.settle(); err != nil {
				return err
			}
		}
	}
	for slot, i := range p.views {
		if i != nil && i.Status != alerts.StatusArchived {
			return fmt.Errorf("no dead end: #%d (%s) stays %s", slot, i.Raised.Category, i.Status)
		}
	}
	return nil
}

// advance takes one step towards the archive, and reports whether anybody could.
func (p *play) advance(slot int) bool {
	i := p.views[slot]
	if i == nil {
		return false
	}
	for _, member := range nextShift {
		who := p.subject(member.id)
		shown, sees := p.rules.Redact(who, i)
		if !sees || shown.ShownCourse == nil {
			continue
		}
		may := p.rules.Next(who, i).May
		for _, b := range p.forward(shown) {
			if slices.Contains(may, b.Kind()) && p.add(i.ID, who.Person, b).Accepted() {
				return true
			}
		}
	}
	return false
}

// forward returns the actions that lead on from what a screen shows. Cancelling is none: it would hide every dead end on the
// way to an outcome.
func (p *play) forward(shown alerts.Shown) []alerts.Body {
	if shown.Status.Closed() {
		out := []alerts.Body{&alerts.Archived{}, &alerts.Verified{Passed: true}, &alerts.FollowedUp{Reached: true}, &alerts.Judged{}}
		for _, party := range shown.Unrated {
			out = append(out, &alerts.Rated{Party: party, Satisfaction: alerts.Satisfied})
		}
		return out
	}
	var evidence []alerts.Evidence
	for _, kind := range []alerts.EvidenceKind{alerts.EvidenceWords, alerts.EvidencePhoto, alerts.EvidenceDocument, alerts.EvidenceAgreement, alerts.EvidenceReceipt} {
		evidence = append(evidence, alerts.Evidence{Kind: kind, SHA256: &alerts.Hash{1}})
	}
	category := p.rules.Categories[shown.Category]
	out := []alerts.Body{&alerts.Resolved{Code: "done", Evidence: evidence}}
	for _, code := range category.Codes {
		out = append(out, &alerts.Resolved{Code: code.ID, Evidence: evidence})
	}
	for _, row := range category.Steps {
		b := &alerts.Stepped{Step: row.ID, Evidence: evidence, Due: new(p.now)}
		switch {
		case len(row.Passes) > 0:
			b.Result = row.Passes[0]
		case len(row.Results) > 0:
			b.Result = row.Results[0].ID
		}
		if !slices.ContainsFunc(shown.Steps, func(s alerts.ShownStep) bool { return s.Step == b.Step && s.Result == b.Result }) {
			out = append(out, b)
		}
	}
	return out
}

// routedByCategory checks that no department owes an answer for a category that the desk has corrected away.
func (c *county) routedByCategory(slot int) error {
	r := c.reports[slot]
	for _, o := range c.folded(r.id).Referrals {
		owes := !o.Past && (o.Reply == nil || o.Reply.Step == alerts.ReplyAccepted)
		if owes && o.Ref.By == "" && o.Ref.At.Before(r.corrected) && len(c.rules.Categories[r.category].Refers) == 0 {
			return fmt.Errorf("%s keeps what is now %s", o.Department, r.category)
		}
	}
	return nil
}
