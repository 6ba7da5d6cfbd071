package alerts

import "slices"

// VoicesIn returns the hashes of the voice messages in a body.
func VoicesIn(b Body) (out []Hash) {
	c := b.contents()
	if c.voice != nil {
		out = append(out, *c.voice)
	}
	for _, e := range c.evidence {
		if e.Kind == EvidenceVoice && e.SHA256 != nil {
			out = append(out, *e.SHA256)
		}
	}
	return out
}

// MediaIn returns the hashes of the photos, voice messages and documents in a body.
func MediaIn(b Body) (out []Hash) {
	c := b.contents()
	for _, h := range []*Hash{c.photo, c.voice} {
		if h != nil {
			out = append(out, *h)
		}
	}
	for _, e := range c.evidence {
		if e.SHA256 != nil {
			out = append(out, *e.SHA256)
		}
	}
	return out
}

// MediaHolders returns who keeps the photos and voice messages of an event of i: those who keep the words beside them, by the
// strictest rules since i was raised. Complaints and HoldersOf may name fewer.
func (r *Rules) MediaHolders(i *Incident, l *Line) Holders {
	if ofLiaison(l) && r.courtRequest(i) {
		return HeldByPosts
	}
	f := TextField{string(l.Event.Kind) + ".words", HeldByVillage}
	switch l.Event.Kind {
	case KindCardUpdated:
		f = TextField{string(l.Event.Kind) + ".card.what", HeldEverywhere}
	case KindAnnounced:
		f.Held = HeldEverywhere
	}
	held := HeldEverywhere
	for v, category := range r.ever(i) {
		if h := v.TextHolders(category, f); h.fewer(held) {
			held = h
		}
	}
	if held == HeldEverywhere && !l.Verdict.Accepted() {
		return HeldByVillage // nobody was shown it
	}
	return held
}

// Shows reports whether a photo or voice message is part of what the viewer sees of the incident, and may therefore be
// downloaded. Those in clues are only for those who work on the incident and for its leader, until the desk puts a photo on the card.
func (s Shown) Shows(file Hash) bool {
	is := func(h *Hash) bool { return h != nil && *h == file }
	among := func(list []Evidence) bool {
		return slices.ContainsFunc(list, func(e Evidence) bool { return is(e.SHA256) })
	}
	if slices.Contains(s.Photos, file) || is(s.Card.Photo) || s.Description != nil && is(s.Description.Photo) || s.Mine != nil && (slices.Contains(s.Mine.Photos, file) || slices.Contains(s.Mine.Voices, file)) {
		return true
	}
	if s.ShownFull != nil && slices.ContainsFunc(s.Timeline, func(l ShownLine) bool { return slices.Contains(MediaIn(l.Body), file) }) {
		return true
	}
	if slices.ContainsFunc(s.Thread, func(w ShownWord) bool { return slices.Contains(MediaIn(w.Body), file) }) {
		return true
	}
	if s.Team != nil && slices.ContainsFunc(s.Team.Channel, func(m ShownMessage) bool { return is(m.Voice) || is(m.Photo) }) {
		return true
	}
	for _, c := range s.Conversations {
		if slices.ContainsFunc(c.Messages, func(m ShownLetter) bool { return is(m.Voice) || is(m.Photo) }) {
			return true
		}
	}
	if slices.ContainsFunc(s.Departments, func(r ShownReferral) bool { return among(r.Evidence) }) {
		return true
	}
	return s.ShownCourse != nil && (among(s.Evidence) ||
		slices.ContainsFunc(s.Steps, func(step ShownStep) bool { return among(step.Evidence) }))
}

// EvidencePhotos returns the hashes of the photos that a body presents as evidence.
func EvidencePhotos(b Body) (out []Hash) {
	for _, e := range b.contents().evidence {
		if e.Kind == EvidencePhoto && e.SHA256 != nil {
			out = append(out, *e.SHA256)
		}
	}
	return out
}

// mediaBy returns what a person added to the incident: photos with documents, and voice messages. Those of an alarm's
// channel and of a conversation are shown there.
func (i *Incident) mediaBy(p PersonID) (photos, voices []Hash) {
	for _, l := range i.Log {
		if l.Event.Actor != p || !l.Verdict.Accepted() || l.Event.Kind == KindAnnounced || l.Event.Kind == KindReportedBack || l.Event.Kind == KindMessaged {
			continue
		}
		said := VoicesIn(l.Event.Body)
		voices = append(voices, said...)
		photos = append(photos, slices.DeleteFunc(MediaIn(l.Event.Body), func(h Hash) bool { return slices.Contains(said, h) })...)
	}
	return photos, voices
}
