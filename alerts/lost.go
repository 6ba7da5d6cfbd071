package alerts

import "slices"

// Words are lost if the station that took them died before any disk had them, and nobody sent them again. Stations find
// that out among themselves; here it is only shown.

// MissingText returns what stands for an attachment that is not here: TextLost or TextAwaited.
func MissingText(state string) *Attachment { return &Attachment{Missing: state} }

func (a *Attachment) isLost() bool { return a != nil && a.Missing == TextLost }

// reportersToAskAgain returns who reported i, or an incident merged into it, in words that are lost and have not been
// said again.
func (r *Rules) reportersToAskAgain(i *Incident, have func(Hash) *Attachment) (out []PersonID) {
	if i.Status.Closed() && i.MergedInto == "" {
		return nil
	}
	have = i.OrRepeated(have)
	for _, from := range append(slices.Clip(i.MergedIncidents), i) {
		lost := map[Kind]bool{} // free text of any kind counts as a note
		lines := from.Log
		if from != i && len(i.Log) > 0 { // what the reporter says after a merge may be in either
			lines = slices.SortedStableFunc(slices.Values(slices.Concat(from.Log, i.Log)), func(a, b Line) int { return a.At.Compare(b.At) })
		}
		for _, l := range lines {
			if l.Verdict.Accepted() && r.reports(l.Event.Actor, from) {
				noteLoss(lost, l.Event, have)
			} else if l.Verdict.Accepted() && (l.Event.Kind == KindDescribed || l.Event.Kind == KindCallerGiven) {
				delete(lost, l.Event.Kind) // the desk has entered it
			}
		}
		if len(lost) > 0 {
			out = append(out, from.RaisedBy.Revealed(have))
		}
	}
	return out
}

// noteLoss notes whether an event of a reporter has lost its words, or says anew what was lost.
func noteLoss(lost map[Kind]bool, e Event, have func(Hash) *Attachment) {
	kind, gone := KindNote, false
	switch b := e.Body.(type) {
	case *Attached:
		kind, gone = e.Kind, have(b.SHA256).isLost()
	case *Raised, *Note, *Asked:
		if !hasTextRef(e.Raw) {
			return
		}
		for _, ref := range textRefsOf(b) {
			gone = gone || have(ref.Attachment).isLost()
		}
	default:
		return
	}
	if gone {
		lost[kind] = true
	} else if e.Kind != KindAsked { // answers may have been sent with the report
		delete(lost, kind)
	}
}

// asksAgain reports whether a person is to be asked to repeat a report. Nobody is after a silent one: somebody may be watching.
func (r *Rules) asksAgain(p PersonID, i *Incident) bool {
	return !i.Raised.Silent && (slices.Contains(i.WordsLost, p) || slices.Contains(i.WordsLost, i.RaisedBy) && r.reports(p, i))
}
