package alerts

import "slices"

// judgeCourse checks the rules about handling an incident: the category's template, and that nobody checks their own
// work. partial says that this station holds only the countywide events.
func (r *Rules) judgeCourse(i *Incident, e Event, by ActorContext, s *State, partial bool) Verdict {
	part := i.involved(e)
	if part == nil {
		part = s.involvedElsewhere(i, e)
	}
	if part != nil {
		return Verdict{Code: Involved, Lost: part}
	}
	if hers := i.overruledBy(e); hers != nil {
		return Verdict{Code: Stands, Lost: hers}
	}
	switch b := e.Body.(type) {
	case *Rated:
		if old := i.rated(b.Party); old != nil && !s.replacesRating(i, e.Actor, b.Party) {
			return Verdict{Code: Stands, Lost: &old.Ref}
		}
		if before := RatedBefore(i, b.Party, e.Actor); before != "" && slices.Index(satisfactions, b.Satisfaction) > slices.Index(satisfactions, before) {
			return Verdict{Code: Lacking, Missing: []string{"satisfaction: not above " + string(before)}}
		}
		if s.isMergedReporter(i, e) {
			break
		}
		if b.Party != ReporterParty && !hasAnyRole(by.Roles, r.Moves[KindRated].By) {
			return Verdict{Code: Forbidden} // only the reporter speaks for the reporter
		}
		if b.Party != ReporterParty && !i.hasParty(b.Party) && s.mergedParty(i, b.Party) == nil {
			return Verdict{Code: Lacking, Missing: []string{"party: " + b.Party + " was not named as affected"}}
		}
	case *CallWaived:
		if i.Status != StatusVerified && i.Status != StatusFollowedUp {
			return Verdict{Code: NotOpen}
		}
	case *Affected:
		if i.hasParty(b.Party) {
			return Verdict{Code: Stands}
		}
	case *Stepped:
		row := r.Categories[i.Raised.Category].step(b.Step)
		if row != nil && len(row.By) > 0 && !hasAnyRole(by.Roles, row.By) {
			return Verdict{Code: Forbidden, Missing: []string{"roles: " + join(row.By)}}
		}
	case *Merged:
		if !partial {
			return r.judgeMerged(i, b, s)
		}
	case *Transferred:
		if e.Actor != "" && s.HasMerged(i.ID) { // they would stay behind, and the new cell would decide without them
			return Verdict{Code: Lacking, Missing: []string{"merge: transfer would leave the merged reports behind: undo the merge, transfer each, and merge them there"}}
		}
	case *Assigned:
		if who := r.unsuitedReason(i, by); who != nil {
			return Verdict{Code: Unsuited, Missing: who}
		}
	case *StreetFound, *VillageFound:
		return i.judgeFound(e, by)
	case *Corrected:
		if b.Upon != nil && (e.Actor != "" || !mayConclude(r, i, b, partial)) {
			return Verdict{Code: Forbidden}
		}
		return r.judgeCorrected(i, b, partial)
	case *Led:
		return r.judgeLed(i, b, by)
	case *Messaged:
		return r.judgeMessaged(i, e, b)
	case *MediatorAsked:
		return r.judgeMediatorAsked(i, e, by)
	case *SupportSettled:
		if call, _ := i.SupportCall(b.Call); call != nil && !call.maySettle(e.Actor, by.Roles) {
			return Verdict{Code: Forbidden}
		}
	case *CheckedIn:
		if (e.Actor == "") == (b.Person == "") {
			return Verdict{Code: Forbidden} // people speak for themselves, and a station only stops timers
		}
	case *Published:
		return r.judgePublished(i, e, b, by)
	case *Relieved:
		return r.judgeRelieved(i, b, by)
	case *Resolved:
		if e.Actor == "" && !r.IsTest(i) && b.Code != i.Claimed && b.Code != i.answeredWith() {
			return Verdict{Code: Forbidden} // a station resolves only what the village's people said
		}
	case *TakenBack:
		return judgeTakenBack(r, i, e, b, by)
	case *Reopened:
		if e.Actor == "" && b.Reason != ReasonMistake {
			return Verdict{Code: Forbidden}
		}
	case *ReopenAsked:
		return r.judgeReopenAsked(i, e.Actor, by)
	case *ReopenDeclined:
		return r.judgeReopenDeclined(i, e, b, by)
	case *Archived:
		if i.reopenRequest().open() {
			return Verdict{Code: Lacking, Missing: []string{"review: a request to reopen it waits for an answer"}}
		}
		if _, over := i.finishedAt(); !over && i.Status != StatusMerged {
			return Verdict{Code: Lacking, Missing: []string{"verdict: " + ReporterParty}}
		}
		if i.Status == StatusMerged && !s.isArchived(i.MergedInto) && !partial {
			return Verdict{Code: Lacking, Missing: []string{"archived: " + string(i.MergedInto)}}
		}
	case *TestHeard:
		if !r.IsTest(i) {
			return Verdict{Code: NotOpen}
		}
	case *Supervised:
		if b.Lifted && i.Supervision == nil {
			return Verdict{Code: NotOpen}
		}
	}
	if v := r.judgeReferral(i, e, by, partial); !v.Accepted() {
		return v
	}
	if e.Kind == KindJudged && len(i.Ratings) > 0 && i.noCallDue() {
		return Verdict{Code: Accepted}
	}
	missing := r.missing(i, e.Body)
	if e.Kind == KindJudged {
		missing = append(missing, s.missingMergedVerdicts(r, i)...)
	}
	if len(missing) > 0 {
		return Verdict{Code: Lacking, Missing: missing}
	}
	return Verdict{Code: Accepted}
}

// involved returns the earlier event of the actor that excludes them from making e, or nil.
func (i *Incident) involved(e Event) *Ref {
	switch e.Kind {
	case KindVerified:
		if part := participationOf(i.Handlers, e.Actor); part != nil {
			return part
		}
		return participationOf(i.Checkers, e.Actor) // after reopening, somebody else must check
	case KindFollowedUp, KindCallWaived, KindRated, KindJudged: // the reporter is not excluded: a follow-up caller writes down the verdict
		return participationOf(i.Handlers, e.Actor)
	}
	return nil
}

func (i *Incident) hasParty(label string) bool {
	for _, p := range i.Parties {
		if p == label {
			return true
		}
	}
	return false
}

// judgeMerged allows merging only into an open incident of the same record, without cycles, and where nothing is lost.
func (r *Rules) judgeMerged(i *Incident, b *Merged, s *State) Verdict {
	var merged *Ref // how the last incident on the path was merged
	for id := b.Into; ; {
		into, known := s.Incident(id)
		switch {
		case !known || into.Migrated != nil || into.IsTrouble():
			return Verdict{Code: Lacking, Missing: []string{"into: " + string(b.Into) + " is no matter of this cell"}}
		case id == i.ID:
			return Verdict{Code: Lacking, Missing: []string{"into: " + string(b.Into) + " is this matter, or was merged into it"}, Lost: merged}
		case into.MergedInto != "":
			merged = into.currentDecision(KindMerged)
		case into.Status.Closed():
			return Verdict{Code: Lacking, Missing: []string{"into: " + string(b.Into) + " is over: open it again first"}, Lost: into.endedBy()}
		default:
			if lost := r.mergeLoses(i, s.combined(into)); lost != "" {
				return Verdict{Code: Lacking, Missing: []string{lost}}
			}
			return Verdict{Code: Accepted}
		}
		id = into.MergedInto
	}
}
