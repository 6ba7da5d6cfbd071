package alerts

import (
	"strings"
	"time"
	"unicode"
)

// Most reports lie at a kiosk or at the centre of a village, so being at one place says little. This file weighs what else
// two reports have in common. It reads no category's id, because a county may rename any.

const (
	// exactWithin is the uncertainty up to which a place is a spot and not a village: a landmark, a pin or a device's position.
	exactWithin = 200
	// sameSpot is how far apart two people place one lamp or one yard, in metres.
	sameSpot = 100
	// widestVillage limits what an uncertain place adds to similarMetres.
	widestVillage = 1000
	// sameKindWithin and confusedWithin: without other evidence, two alarms in one village are one event only if they come
	// this close together; the second applies across categories.
	sameKindWithin = 15 * time.Minute
	confusedWithin = 5 * time.Minute
)

// likely reports whether a dispatcher would mostly agree that two incidents of alike categories are one. words compares
// their notes.
func (r *Rules) likely(i *Incident, s Similar, words func() (agree, differ bool)) bool {
	o := s.Incident
	if r.Categories[i.Raised.Category].Test || i.Raised.Round != "" || o.Raised.Round != "" { // scheduled, and worded alike every time
		return false
	}
	// The larger uncertainty counts, not the sum: that would reach into the next village.
	if s.Metres > similarMetres+min(max(i.Raised.Place.Radius, o.Raised.Place.Radius), widestVillage) {
		return false
	}
	agree, differ := words()
	sameKind := i.Raised.Category == o.Raised.Category
	located := bothLocated(i.Raised, o.Raised)
	switch {
	case agree:
		return true
	case len(i.Waves) == 0 || len(o.Waves) == 0:
		return sameKind && located && s.Metres <= sameSpot && !differ
	case sameKind:
		return located || s.Apart <= sameKindWithin
	case located:
		return s.Apart <= sameKindWithin
	}
	return s.Apart <= confusedWithin && max(i.Grade, o.Grade) <= 2
}

// bothLocated reports whether the places say where the events are, and not only where they were reported. Two measured
// positions are never equal: equal ones come from a station or a printed code, unless both name a landmark.
func bothLocated(a, b Raised) bool {
	landmark := func(r Raised) bool { return r.Place.Radius == besideLandmark }
	exact := func(r Raised) bool { return landmark(r) || r.Place.Radius <= exactWithin && r.Source != FromKiosk }
	return exact(a) && exact(b) && (*a.Place.Point != *b.Place.Point || landmark(a) && landmark(b))
}

// report is an incident in a search for duplicates.
type report struct {
	*Incident
	at    time.Time // when it was made: what a cut-off station has held is recorded all at once
	terms []int     // of its note, by their numbers in the wordIndex; nil until they are needed
}

func newReport(i *Incident) *report { return &report{Incident: i, at: i.ShownRaisedAt()} }

// wordIndex numbers the terms of notes, so that a search splits each note only once.
type wordIndex struct {
	numbers map[string]int
	marked  *report
	marks   []*report // by number: marked, if its note has the term
}

// compare reports whether two notes are worded alike: they share a third of the shorter one's terms, and at least two.
// They differ if both have words and share no term. It is fastest if a stays the same.
func (x *wordIndex) compare(a, b *report) (agree, differ bool) {
	first, second := x.termsOf(a), x.termsOf(b)
	if x.marked != a {
		x.marked = a
		for _, term := range first {
			x.marks[term] = a
		}
	}
	shared := 0
	for _, term := range second {
		if x.marks[term] == a {
			shared++
		}
	}
	fewer := min(len(first), len(second))
	return shared >= 2 && 3*shared >= fewer, shared == 0 && fewer > 0
}

func (x *wordIndex) termsOf(r *report) []int {
	if r.terms != nil {
		return r.terms
	}
	terms := termsOf(r.Raised.Note)
	r.terms = make([]int, 0, len(terms))
	for term := range terms {
		number, known := x.numbers[term]
		if !known {
			number = len(x.marks)
			x.numbers[term], x.marks = number, append(x.marks, nil)
		}
		r.terms = append(r.terms, number)
	}
	return r.terms
}

// termsOf returns each pair of adjacent Chinese characters, and each longer word of other scripts. What stands for a missing
// text has none.
func termsOf(text string) map[string]bool {
	for _, missing := range []string{TextNotHere, TextErased, TextAwaited, TextLost} {
		text = strings.ReplaceAll(text, missing, " ")
	}
	terms := map[string]bool{}
	han := func(c rune) bool { return unicode.Is(unicode.Han, c) }
	for _, word := range strings.FieldsFunc(strings.ToLower(text), func(c rune) bool { return han(c) || !unicode.IsLetter(c) }) {
		if len(word) > len("the") {
			terms[word] = true
		}
	}
	for _, run := range strings.FieldsFunc(text, func(c rune) bool { return !han(c) }) {
		for k, c := 1, []rune(run); k < len(c); k++ {
			terms[string(c[k-1:k+1])] = true
		}
	}
	return terms
}
