package alerts

import (
	"fmt"
	"strings"
)

// Explain returns a sentence that tells the maker of a refused event why it was refused.
func (r *Rules) Explain(e Event, v Verdict) string {
	if e.Kind == KindTakenBack && (v.Code == Stands || v.Code == NotOpen || v.Code == Forbidden) {
		return "this cannot be taken back: it is somebody else's, is no longer in effect, or somebody has acted on it"
	}
	switch v.Code {
	case Stale:
		return "another decision on the " + string(FieldOf(e.Kind)) + " came first; look at it and decide again"
	case Followed:
		return "the decision that this one builds on was itself refused"
	case Stands:
		return explainStands(e.Kind)
	case Busy:
		return "the person is assigned to another open incident; release them there first"
	case Ended:
		return "the incident or its alarm has already ended"
	case NotOpen:
		return r.explainNotOpen(e)
	case Forbidden:
		if e.Kind == KindReferred && len(v.Missing) > 0 {
			return "incidents are referred to a department by a desk, or by whoever of the village has it in hand; " + strings.Join(v.Missing, ", ")
		}
		if e.Kind == KindReplied && len(v.Missing) > 0 {
			return "only somebody of a department to which the incident was referred may reply; " + strings.Join(v.Missing, ", ")
		}
		if b, ok := e.Body.(*Stepped); ok && len(v.Missing) > 0 {
			return "the step " + b.Step + " is for others; " + strings.Join(v.Missing, ", ")
		}
		return r.describeMove(e.Kind)
	case WrongCell:
		return "the event was made for another cell than the incident's"
	case Forwarded:
		return "the incident is another cell's now, which decides"
	case Conflict:
		return "this id was used for another alert; send the alert again with a new id"
	case Same:
		return "the same action was recorded before"
	case Lacking:
		return "something is required first; missing: " + strings.Join(v.Missing, ", ")
	case Involved:
		return "a person who handled or already checked the incident may not do this; somebody else must"
	case Unsuited:
		return "the person sent may not handle incidents of this category; " + strings.Join(v.Missing, ", ")
	case Unknown:
		return "the leader does not know events of kind " + string(e.Kind)
	}
	return ""
}

// explainStands says what was recorded first.
func explainStands(k Kind) string {
	switch k {
	case KindWave:
		return "this wave was already decided"
	case KindRated:
		return "this party has given its verdict; the first one stands"
	case KindAffected:
		return "this party is already named"
	case KindDeskAsked, KindDeskTaken:
		return "this desk is already held or being taken over: finish or withdraw that first"
	case KindReferred:
		return "the incident is with this department already"
	case KindAcknowledged:
		return "somebody has already acknowledged it"
	}
	return "somebody else did this already"
}

// explainNotOpen says from which statuses the event is possible.
func (r *Rules) explainNotOpen(e Event) string {
	switch b := e.Body.(type) {
	case *Transferred:
		return "the incident already belongs to that cell"
	case *CellChanged:
		switch {
		case b.Into != "":
			return "a cell can be merged only into another existing cell, and the home cell not at all"
		case len(b.Founders) > 0:
			return "the cell exists already, and only a new cell has founders"
		}
		return "the new cell has no running station to start its record"
	case *Supervised:
		if b.Lifted {
			return "the incident is not under supervision"
		}
	}
	if from := r.Moves[e.Kind].From; len(from) > 0 {
		return fmt.Sprintf("%s is possible only while an incident is %s", e.Kind, join(from))
	}
	return string(e.Kind) + " is not possible from the present status"
}

// Requirements returns what a refused event would need, each as "what: which": items the category requires, the roles
// and stations that may make it, or the statuses it is possible from.
func (r *Rules) Requirements(e Event, v Verdict) []string {
	switch {
	case len(v.Missing) > 0:
		return v.Missing
	case v.Code == Forbidden:
		return r.moveRequirements(e.Kind)
	case v.Code == NotOpen && e.Kind != KindTransferred && len(r.Moves[e.Kind].From) > 0:
		return []string{"from: " + join(r.Moves[e.Kind].From)}
	}
	return nil
}

// moveRequirements returns who may make events of kind k, and at which kinds of station.
func (r *Rules) moveRequirements(k Kind) (out []string) {
	move, _ := r.moveOf(k)
	if len(move.By) > 0 {
		out = append(out, "roles: "+join(move.By))
	}
	if len(move.At) > 0 {
		out = append(out, "stations: "+join(move.At))
	}
	return out
}
