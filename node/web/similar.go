package web

import (
	"context"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const similarDoc = "Open incidents that may be the same one, by place, time and category, the most similar first; and the incidents that were merged " +
	"into it, each with its full history. Incidents are never merged automatically: add `merged` with `into` to the " +
	"incident that should continue as the other one, and `unmerged` to undo it."

// SimilarIncident is a possible duplicate.
type SimilarIncident struct {
	Incident alerts.IncidentID `json:"incident"`
	Number   string            `json:"number" doc:"the number on receipts"`
	Category string            `json:"category"`
	Metres   float64           `json:"metres" doc:"distance between the two places"`
	Unsure   float64           `json:"unsure" doc:"combined uncertainty of the two places in metres"`
	Apart    float64           `json:"apart" doc:"seconds between the two reports"`
	Cell     alerts.CellID     `json:"cell" doc:"if it is another cell, transfer the incident before merging"`
}

type similarInput struct {
	Minimal
	ID alerts.IncidentID `path:"id" maxLength:"64"`
}

type similarOutput struct {
	Body struct {
		Similar []SimilarIncident `json:"similar"`
		Merged  []alerts.Shown    `json:"merged" doc:"incidents merged into this one, with later events"`
	}
}

// similar is for people who see the incident in full, since it tells where other incidents are.
func (s *incidentServer) similar(_ context.Context, c *call, in *similarInput) (*similarOutput, error) {
	rules := s.county.Rules()
	i, ok := s.incidents.Incident(in.ID)
	if !ok || rules.ClassOf(c.who.Subject, i) == "" {
		return nil, unknownIncident()
	}
	if !alerts.Full(rules.ClassOf(c.who.Subject, i)) {
		return nil, &alerts.Denied{Reason: "only those who work the incident may see possible duplicates"}
	}
	out := &similarOutput{}
	out.Body.Similar = similarViews(slices.DeleteFunc(rules.Similar(i, s.incidents.Open()), func(o alerts.Similar) bool {
		return !alerts.Full(rules.ClassOf(c.who.Subject, o.Incident))
	}))
	out.Body.Merged = []alerts.Shown{}
	for _, id := range alerts.MergedInto(i.ID, s.incidents.Linked()) {
		if m, ok := s.incidents.Incident(id); ok {
			if shown, ok := rules.Redact(c.who.Subject, m); ok {
				out.Body.Merged = append(out.Body.Merged, in.of(shown))
			}
		}
	}
	return out, nil
}

func similarViews(found []alerts.Similar) []SimilarIncident {
	out := make([]SimilarIncident, len(found))
	for k, o := range found {
		out[k] = SimilarIncident{
			Incident: o.Incident.ID, Number: alerts.Number(o.Incident.ID), Category: o.Incident.Raised.Category,
			Metres: o.Metres, Unsure: o.Unsure, Apart: o.Apart.Seconds(), Cell: o.Incident.Cell,
		}
	}
	return out
}

type allSimilarOutput struct {
	Body struct {
		Similar map[alerts.IncidentID][]SimilarIncident   `json:"similar" doc:"by incident; those without possible duplicates are absent"`
		Merged  map[alerts.IncidentID][]alerts.IncidentID `json:"merged,omitempty" doc:"by open incident, those that were merged into it, also through others"`
	}
}

// allSimilar marks duplicates and merges in a dispatcher's queue.
func (s *incidentServer) allSimilar(_ context.Context, c *call, _ *struct{}) (*allSimilarOutput, error) {
	rules := s.county.Rules()
	open := slices.DeleteFunc(s.incidents.Open(), func(i *alerts.Incident) bool {
		return !alerts.Full(rules.ClassOf(c.who.Subject, i))
	})
	out := &allSimilarOutput{}
	out.Body.Similar = map[alerts.IncidentID][]SimilarIncident{}
	for id, found := range rules.AllSimilar(open) {
		out.Body.Similar[id] = similarViews(found)
	}
	out.Body.Merged = map[alerts.IncidentID][]alerts.IncidentID{}
	merges := alerts.MergesOf(s.incidents.Linked())
	for _, i := range open {
		for _, id := range merges.Into(i.ID) {
			if m, ok := s.incidents.Incident(id); ok && rules.ClassOf(c.who.Subject, m) != "" {
				out.Body.Merged[i.ID] = append(out.Body.Merged[i.ID], id)
			}
		}
	}
	return out, nil
}

// mergeTarget is the incident that i is worked on as: i itself unless it was merged.
func mergeTarget(incidents Incidents, i *alerts.Incident) *alerts.Incident {
	return i.MergeTarget(incidents.Incident)
}

// actionTarget is the incident that an action on i belongs to: the verdict of whoever raised a merged incident counts in the
// one that it went into, and a department's reply in the one that was referred to it.
func (s *actionServer) actionTarget(who alerts.Subject, i *alerts.Incident, b alerts.Body) (alerts.IncidentID, alerts.Body) {
	switch b := b.(type) {
	case *alerts.SupportSettled:
		_, in := i.SupportCall(b.Call)
		return in, b
	case *alerts.CheckedIn:
		return s.county.Rules().CheckInTarget(who, i), b
	case *alerts.Messaged:
		if m, err := s.county.Rules().ConversationFor(who, b, i); err == nil {
			own := *b
			own.To = ""
			return m.ID, &own
		}
	case *alerts.Replied:
		return s.county.Rules().ReplyTarget(i, b), b
	case *alerts.TakenBack:
		return mergeTarget(s.incidents, i).ID, b
	case *alerts.Rated:
		target := mergeTarget(s.incidents, i)
		if own, moved := i.RatingFor(target, b); moved {
			return target.ID, own
		}
	}
	return i.ID, b
}

func (s *incidentServer) mergedStatus(reporter alerts.PersonID, i *alerts.Incident) *api.MergedStatus {
	root := mergeTarget(s.incidents, i)
	if root == i {
		return nil
	}
	departments, appointment := s.county.Rules().ForMergedReporter(root, i)
	return &api.MergedStatus{
		Status: root.Status, Rated: root.HasRatingOf(i.ID) && !root.MayRateAgain(reporter, i), Departments: departments, Appointment: appointment,
		Outcome: s.county.Rules().OutcomeFor(root, i), EndRequests: root.EndRequestsOf(i),
		RatedBefore: alerts.RatedBefore(root, alerts.MergedParty(i.ID), reporter),
		Proposal:    s.county.Rules().ProposalFor(root, i),
		Progress:    s.county.Rules().ProgressFor(root, i, s.responders.Responder),
	}
}
