package alerts

import "slices"

// An incident is shown with the content of its attachments in the place of their references.

// AttachmentSource is where the content of an incident's attachments comes from.
type AttachmentSource struct {
	// Find looks up an attachment, and returns nil if it is not here.
	Find func(Hash) *Attachment
	// Log returns the history of the incident, or of one merged into it, as AppendWithTexts makes it. It is for whoever keeps the
	// lines of earlier versions, and may be nil.
	Log func(*Incident) []Line
	// NoneLost promises that Find reports no attachment as lost, which spares the search for whom to ask again.
	NoneLost bool
	// Keeps says that the station keeps descriptions after the end of their alarm, and shows them to desks.
	Keeps bool
}

// WithAttachments returns i with the content of its attachments, or i itself if there is none. have looks up an
// attachment by hash and returns nil if it is not here. An incident into which others were merged also has their
// descriptions; its own answers take precedence.
func (r *Rules) WithAttachments(i *Incident, have func(Hash) *Attachment) *Incident {
	return r.WithAttachmentsFrom(i, AttachmentSource{Find: have})
}

// WithAttachmentsFrom is WithAttachments for a source that can spare some of the work.
func (r *Rules) WithAttachmentsFrom(i *Incident, source AttachmentSource) *Incident {
	d, c, described := r.descriptionAndCaller(i, source.Find)
	var kept *Description
	if described != nil {
		if _, paused := lasting(pausesOf(i)); paused {
			kept, d, described = d, nil, nil
		}
	}
	if !source.Keeps {
		kept = nil
	}
	var lost []PersonID
	if !source.NoneLost {
		lost = r.reportersToAskAgain(i, source.Find)
	}
	n := i.withTextsFrom(source)
	rung := slices.ContainsFunc(i.MergedIncidents, (*Incident).MayRing)
	unchanged := described == nil && kept == nil && c == nil && lost == nil && !rung
	if unchanged {
		return n
	}
	if n == i {
		n = new(*i)
	}
	n.Description, n.Caller, n.WordsLost, n.Facts.described, n.Facts.kept = d, c, lost, described, kept
	if rung {
		n.MergedIncidents = slices.Clone(n.MergedIncidents)
		for k, m := range n.MergedIncidents {
			own := *m
			_, own.Caller, _ = r.descriptionAndCaller(m, source.Find)
			n.MergedIncidents[k] = &own
		}
	}
	return n
}

// describedAnswer is an answer to a public question, and the event that gave it.
type describedAnswer struct {
	answer string
	event  Hash
}

func (r *Rules) descriptionAndCaller(i *Incident, have func(Hash) *Attachment) (d *Description, c *Caller, described map[string]describedAnswer) {
	for _, from := range append(slices.Clip(i.MergedIncidents), i) {
		lines := r.Attachments(from)
		if from != i {
			pauses := pausesFor(from, i)
			_, aside := lasting(pauses)
			aside = aside && len(i.Waves) == 0 // i has no alarm of its own that could have ended
			lines = slices.DeleteFunc(lines, func(l Line) bool { return aside || lapsedIn(pauses, &l) })
		}
		for _, l := range lines {
			a := have(l.Event.Body.(*Attached).SHA256)
			switch {
			case l.Event.Kind == KindDescribed && a != nil && a.Described != nil:
				if d == nil {
					d, described = &Description{Answers: map[string]string{}}, map[string]describedAnswer{}
				}
				for q, answer := range a.Described.Answers {
					if before, had := described[q]; !had || before.answer != answer { // a form sends its other answers again
						described[q] = describedAnswer{answer, decisionOf(l.Event.ID, &l)}
					}
				}
				d.apply(a.Described, l.At)
			case l.Event.Kind == KindCallerGiven && from == i:
				c = updateCaller(a, c, l.Verdict.Code == Same)
			}
		}
	}
	if d != nil && len(d.Answers) == 0 && d.Photo == nil {
		d = nil
	}
	return d, c, described
}

// WithTexts is FillTexts for an incident, most of which have no texts. Texts that have does not find are taken from a
// repetition of their event.
func (i *Incident) WithTexts(have func(Hash) *Attachment) *Incident {
	return i.withTextsFrom(AttachmentSource{Find: have})
}

// withTextsFrom returns a new incident, or i if it has no texts.
func (i *Incident) withTextsFrom(source AttachmentSource) *Incident {
	if !i.hasTextRefs() {
		return i
	}
	have, logOf := i.OrRepeated(source.Find), source.Log
	if logOf == nil {
		logOf = func(m *Incident) []Line { return AppendWithTexts(nil, m.Log, have) }
	}
	n := i.StateWithTexts(have)
	n.Log = logOf(i)
	for _, m := range i.MergedIncidents {
		filled := m.StateWithTexts(have)
		filled.Log = logOf(m)
		n.MergedIncidents = append(n.MergedIncidents, filled)
	}
	return n
}

// StateWithTexts returns a copy of i with its texts, but without its history and the incidents merged into it.
func (i *Incident) StateWithTexts(have func(Hash) *Attachment) *Incident {
	n := *i
	n.Log, n.MergedIncidents = nil, nil
	n.revealReporter(have)
	return FillTexts(&n, have)
}

// AppendWithTexts appends lines to a history, each with its texts.
func AppendWithTexts(log, lines []Line, have func(Hash) *Attachment) []Line {
	log = append(log, lines...)
	for k := len(log) - len(lines); k < len(log); k++ {
		if e := &log[k].Event; hasTextRef(e.Raw) {
			e.Actor, e.Body = e.Actor.Revealed(have), FillTexts(e.Body, have)
		}
	}
	return log
}

func (i *Incident) hasTextRefs() bool {
	for k := range i.Log {
		if hasTextRef(i.Log[k].Event.Raw) {
			return true
		}
	}
	return slices.ContainsFunc(i.MergedIncidents, (*Incident).hasTextRefs)
}
