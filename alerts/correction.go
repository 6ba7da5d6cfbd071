package alerts

import "slices"

// People press the wrong button, and a kiosk's report lies at the kiosk. The desk corrects category and place, and the incident
// goes on as if it had been reported so: Incident.Raised is the corrected report. Only how closely it is held also follows from
// every category that it has had (sealed.go).

// Corrected changes the category of an incident, its place, or both. As in Raised, the station copies what the category says
// into the event, so that the fold needs no rules.
type Corrected struct {
	Category string `cbor:"1,keyasint,omitempty" json:"category,omitempty" doc:"a category of GET /v1/rules; absent: it stays"`
	Place    *Place `cbor:"2,keyasint,omitempty" json:"place,omitempty" doc:"absent: it stays"`
	Reason   string `cbor:"3,keyasint,omitempty" json:"reason,omitempty" held:"village"`

	Grade  Grade   `cbor:"4,keyasint,omitempty" json:"grade,omitempty" readOnly:"true"`
	Ring   float64 `cbor:"5,keyasint,omitempty" json:"ring,omitempty" readOnly:"true"` // metres; 0: the category has no alarm
	Wanted int     `cbor:"6,keyasint,omitempty" json:"wanted,omitempty" readOnly:"true"`
	Card   *Card   `cbor:"7,keyasint,omitempty" json:"card,omitempty" readOnly:"true"`
	Sealed bool    `cbor:"8,keyasint,omitempty" json:"sealed,omitempty" readOnly:"true"` // the category was sealed where the event was made

	// KindConcluded has these: a post or centre follows an answer, see conclusion.go. It may also raise the grade alone.
	Upon *Hash `cbor:"9,keyasint,omitempty" json:"upon,omitempty" readOnly:"true" doc:"the answer that a station has followed"`
	Hurt bool  `cbor:"10,keyasint,omitempty" json:"hurt,omitempty" readOnly:"true" doc:"somebody is hurt"`
}

// Correction is an accepted change of category.
type Correction struct {
	Ref      Ref
	Category string
	Version  uint64 // of the rules by which it was judged
	Sealed   bool
}

// Kind names the body's kind. An older program passes over a kind that it does not know, but stops at such a field.
func (b *Corrected) Kind() Kind {
	if b != nil && b.Upon != nil {
		return KindConcluded
	}
	return KindCorrected
}

func (b *Corrected) check(p *problems) {
	p.bad(b.Category == "" && b.Place == nil && !b.raisesGrade(), "give category, place or both")
	p.bad(b.Place != nil && b.Place.Point == nil, "place has no point")
	p.place("place", b.Place)
	p.text("reason", b.Reason, maxLine)
	p.bad(b.Hurt && b.Upon == nil, "hurt is given without upon")
	p.bad(b.Upon != nil && b.Grade != 0 && !b.Grade.Valid(), "grade %d is not 1 to 4", b.Grade)
	if b.Category == "" {
		return
	}
	p.text("category", b.Category, maxID)
	p.bad(!b.Grade.Valid(), "grade %d is not 1 to 4", b.Grade)
	p.bad(!within(b.Ring, 0, CountyRing), "ring %v is not within 0 to %v metres", b.Ring, float64(CountyRing))
	p.bad(b.Wanted < 0 || b.Wanted > maxWanted, "wanted %d is not within 0 to %d", b.Wanted, maxWanted)
	if p.bad(b.Card == nil, "card is missing"); b.Card != nil {
		p.card(*b.Card)
	}
}

func (b *Corrected) contents() contents { return contents{words: []string{b.Reason}} } // Rules.Words adds the present place

// CompleteCorrected fills in what the new category says. An incident that stays sealed still calls the police only, and they
// are further away than the neighbours for whom the category's first ring may be meant.
func (r *Rules) CompleteCorrected(b *Corrected, i *Incident) {
	*b = Corrected{Category: b.Category, Place: b.Place, Reason: b.Reason}
	if b.Category == "" {
		return
	}
	c := r.Categories[b.Category]
	b.Grade, b.Wanted, b.Card, b.Sealed = c.Grade, c.Wanted, &c.Card, c.Sealed
	if len(c.Rings) == 0 {
		return
	}
	if b.Ring = c.Rings[0]; r.sealedItself(i) {
		b.Ring = max(b.Ring, i.placeRing())
	}
}

// raisesGrade reports whether an answer raises the grade within the category.
func (b *Corrected) raisesGrade() bool { return b.Upon != nil && b.Category == "" && b.Grade != 0 }

// endsAlarm reports whether the new category has no alarm.
func (b *Corrected) endsAlarm() bool { return b.Category != "" && b.Ring == 0 }

// apply needs no wave for a new place: the rings lie around the incident's place, wherever that is.
func (b *Corrected) apply(i *Incident, l Line, ref Ref) {
	if b.raisesGrade() {
		i.Grade = b.Grade
	}
	if i.Original == nil && (b.Category != "" || b.Place != nil) {
		i.Original = new(i.Raised)
	}
	if b.Place != nil {
		i.Raised.Place = *b.Place
	}
	if b.Category == "" {
		return
	}
	i.Corrections = append(slices.Clone(i.Corrections), Correction{ref, b.Category, l.By.Version, b.Sealed})
	i.Raised.Category, i.Raised.Grade, i.Raised.Ring, i.Raised.Wanted, i.Raised.Card = b.Category, b.Grade, b.Ring, b.Wanted, *b.Card
	i.Grade, i.Card = b.Grade, *b.Card
	i.GuidedAnswers, i.Claimed = nil, "" // they belong to the other category's questions and outcomes; the history keeps them
	if i.Level == LevelVillage {
		i.Level = ""
	}
	// An end, or an earlier correction, has sent people home: their devices must sound again.
	again := len(i.Waves) > 0 && (i.Ended != nil || i.Waves[0].Past)
	i.Waves = slices.Clone(i.Waves)
	for k := range i.Waves {
		i.Waves[k].Past = true // the wide ring of a call for the police must not wake every village inside it
	}
	switch {
	case b.endsAlarm() && i.AlarmOpen():
		i.Ended = &ref
	case b.endsAlarm():
	case len(i.Waves) == 0, i.Ended == nil, i.Ended.Kind == KindCorrected: // an alarm that the desk has stood down stays so
		i.callAnew(Wave{Number: i.NextWave(), Ring: b.Ring, Continues: again, Event: ref.Event, By: ref.By, At: l.At, Provisional: l.Provisional}, ref)
	}
}

// callAnew starts the alarm from w, the first ring of its new category.
func (i *Incident) callAnew(w Wave, ref Ref) {
	if i.Waves = append(i.Waves, w); w.Continues && i.Ended != nil {
		i.releaseComing()
	}
	i.Ended, i.Acked = nil, nil
	if i.Raised.Unconfirmed && i.Confirmed == nil && ref.By != "" { // a dispatcher who calls a ring has confirmed the report
		i.Confirmed = &ref
	}
}

// AsRaised returns the report before any correction.
func (i *Incident) AsRaised() Raised {
	if i.Original != nil {
		return *i.Original
	}
	return i.Raised
}

// isCorrection reports whether an event changed the category.
func (i *Incident) isCorrection(event Hash) bool {
	return slices.ContainsFunc(i.Corrections, func(c Correction) bool { return c.Ref.Event == event })
}

// lastCorrection returns the last correction of category or place in a part of the history; zero: there is none.
func lastCorrection(log []Line) Line {
	for _, l := range slices.Backward(log) {
		if b, ok := l.Event.Body.(*Corrected); ok && l.Verdict.Accepted() && (b.Category != "" || b.Place != nil) {
			return l
		}
	}
	return Line{}
}

// judgeCorrected refuses a correction of or into a communication test, one that would call the public to what a merged
// report describes as a matter for the police alone, and one that would leave a proposal merged with another matter.
func (r *Rules) judgeCorrected(i *Incident, b *Corrected, partial bool) Verdict {
	if r.IsTest(i) || i.NextWave() > maxWave {
		return Verdict{Code: NotOpen}
	}
	if b.Category == "" || partial {
		return Verdict{Code: Accepted}
	}
	c, known := r.Categories[b.Category]
	if !known || c.Test {
		return Verdict{Code: Lacking, Missing: []string{"category: " + b.Category + " is none in which incidents are reported"}}
	}
	forPolice := func(m *Incident) bool {
		return r.Sealed(m) && !r.sealedItself(i) || m.Raised.Category != i.Raised.Category && r.CategoryOf(m).PoliceOnly()
	}
	if !c.PoliceOnly() && slices.ContainsFunc(i.MergedIncidents, forPolice) {
		return Verdict{Code: Lacking, Missing: []string{"merge: police matter was merged into this incident: undo the merge first"}}
	}
	if slices.ContainsFunc(i.MergedIncidents, func(m *Incident) bool { return m.IsProposal() != (b.Category == ProposalCategory) }) {
		return Verdict{Code: Lacking, Missing: []string{"merge: correction would leave a proposal merged with another matter: undo the merge first"}}
	}
	return Verdict{Code: Accepted}
}

// correctedAway reports whether a correction has taken i from somebody of the public side, whatever he had answered: it is for
// the police alone now, or its alarm does not call him and the desk has not sent him since.
func (r *Rules) correctedAway(i *Incident, p PersonID, roles []Role) bool {
	if len(i.Corrections) == 0 || !PublicSide(roles) {
		return false
	}
	c, last := r.CategoryOf(i), i.Corrections[len(i.Corrections)-1].Ref
	sent := func(a Assignment) bool { return a.Person == p && i.after(a.Event, last.Event) }
	return c.PoliceOnly() || len(c.Rings) > 0 && !r.wakes(i, roles) && !slices.ContainsFunc(i.Assigned, sent)
}

// hidesCorrection reports whether who may not learn what the desk has found: the neighbour who heard a quarrel is not told that
// it was a sexual assault, nor where. An alarm that still calls the public does not hide its place, whatever was merged into it.
func (r *Rules) hidesCorrection(who Subject, i *Incident) bool {
	return i.Original != nil && r.CategoryOf(i).Sealed && !who.Has(policeRoles...) && !who.Dispatches() && !Full(r.ClassOf(who, i)) && !r.sent(who, i)
}

// KnownAs returns the report with the category, grade and place that who is shown.
func (r *Rules) KnownAs(who Subject, i *Incident) Raised {
	if r.hidesCorrection(who, i) {
		return *i.Original
	}
	if who.Bounds != nil && r.CategoryOf(i).Sealed && r.ClassOf(who, i) == classVeiled {
		return i.veiled(who.Bounds.territory)
	}
	b := i.Raised
	b.Grade = i.Grade
	return b
}

// AnswersAsNote returns answers to the questions of a category that i no longer has as a note; nil: they are no such answers.
// Their form was open while the desk corrected it, or their reporter is still shown what he reported. An answer that would have
// kept the incident from the village is not made a note that the village reads.
func (r *Rules) AnswersAsNote(i *Incident, answers map[string]string) *Note {
	fit := func(c Category) bool { return len(c.missingAnswers(&Asked{Answers: answers})) == 0 }
	if len(i.Corrections) == 0 || fit(r.Categories[i.Raised.Category]) {
		return nil
	}
	for v, category := range r.ever(i) {
		if !fit(v.Categories[category]) {
			continue
		}
		c := v.Categories[category]
		if slices.ContainsFunc(c.Asks, func(q Question) bool { return slices.Contains(q.Post, answers[q.ID]) }) && r.openToVillage(i) {
			return nil
		}
		return &Note{Words: c.AnswersInWords(answers)}
	}
	return nil
}

// NeedsFormatCorrection reports whether the rules use anything that stations before FormatCorrection cannot read.
func (r *Rules) NeedsFormatCorrection() bool {
	_, has := r.Moves[KindCorrected]
	return has
}
