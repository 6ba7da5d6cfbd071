package alerts

import (
	"maps"
	"slices"
)

// An event and its texts reach the disks separately. If their station dies in between, the event may stand and the texts be
// lost. Its maker had no answer then, and sends it again: that repetition changes nothing, but has the texts.

// OrRepeated returns have, but for texts of i that it does not find, those of a repetition of their event. The result is for one
// goroutine.
func (i *Incident) OrRepeated(have func(Hash) *Attachment) func(Hash) *Attachment {
	var copies map[Hash][]Hash // made when a text is missing, which is rare
	return func(h Hash) *Attachment {
		found := have(h)
		if found != nil && found.Missing == "" {
			return found
		}
		if copies == nil {
			copies = i.repeatedAttachments()
		}
		for _, name := range copies[h] {
			a := have(name)
			if a != nil && a.Missing == "" {
				return a
			}
			if !a.isLost() { // it is lost only if all are
				found = a
			}
		}
		return found
	}
}

// repeatedAttachments returns, for each attachment whose event was repeated, those of the repetitions.
func (i *Incident) repeatedAttachments() map[Hash][]Hash {
	copies := map[Hash][]Hash{}
	for _, from := range append(slices.Clip(i.MergedIncidents), i) {
		for k := range from.Log {
			if from.Log[k].Verdict.Code != Same {
				continue
			}
			for lost, again := range from.repeatedTexts(&from.Log[k]) {
				copies[lost] = append(copies[lost], again)
			}
		}
	}
	return copies
}

// repeatedTexts returns, if the repetition l has texts in the same fields as the event it repeats, its attachments by those of that event.
func (i *Incident) repeatedTexts(l *Line) map[Hash]Hash {
	if l.Verdict.Lost == nil {
		return nil
	}
	first := i.Line(l.Verdict.Lost.Event)
	if first == nil {
		return nil
	}
	was, again := textRefsOf(first.Event.Body), textRefsOf(l.Event.Body)
	if !maps.EqualFunc(was, again, func(a, b TextRef) bool { return a.Number == b.Number }) {
		return nil
	}
	out := map[Hash]Hash{}
	for field, ref := range was {
		out[ref.Attachment] = again[field].Attachment
	}
	return out
}

// textRefsOf returns the references in a body by field; of a list, the last.
func textRefsOf(b Body) map[string]TextRef {
	refs := map[string]TextRef{}
	mapTexts(b, func(field string, _ Holders, s string) string {
		if ref, is := parseTextRef(s); is {
			refs[field] = ref
		}
		return s
	})
	return refs
}
