package alerts

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"reflect"
	"slices"
	"time"
)

// The facts decide, not the first button. An answer stays a fact, and the fold draws nothing from it. Each station works out what
// the answers call for. A post or centre signs that as a correction; what it may not sign is the desk's next step.

// Facts is what a station has worked out of an incident's answers and marks.
type Facts struct {
	described   map[string]describedAnswer // the latest public answers here by question, also those that were taken back
	kept        *Description               // of an alarm that has ended: for desks alone, and nothing follows from it
	injury      *injury                    // the run card asks for it with each candidate; nil: not worked out
	conclusions []Conclusion
	askedAnew   map[PersonID]time.Time // when they gave the answers that have lapsed
}

// Equal keeps incidents comparable for libraries that read no unexported field.
func (f Facts) Equal(o Facts) bool { return reflect.DeepEqual(f, o) }

// Conclusion is what an answer calls for, and the incident does not have yet. With only a question, the desk has to hear the
// answer; for the question where, it has to find the place.
type Conclusion struct {
	Upon     Hash   `json:"upon" doc:"the event of the answer"`
	Of       string `json:"of" doc:"the category that asks the question"`
	Question string `json:"question,omitempty"`
	Answer   string `json:"answer,omitempty"`

	Grade     Grade  `json:"grade,omitempty" doc:"the grade that it calls for: confirm it, or the present one, with graded"`
	Category  string `json:"category,omitempty" doc:"the category that it calls for: confirm it with corrected, or keep the present one with graded"`
	Place     *Place `json:"place,omitempty" doc:"the place that it names: confirm it, or the present one, with corrected"`
	Ambulance bool   `json:"ambulance,omitempty" doc:"somebody is hurt where no volunteer is called: ring 120, and add emergency_called"`
	Over      bool   `json:"over,omitempty" doc:"a sealed report of something that is over: nobody was called"`

	signs bool // a post may sign it
}

// Places is what a station knows of the county's places.
type Places interface {
	// AtStation reports whether a report came without a better place than that of a station.
	AtStation(Place) bool
	// Find returns the place with whose name the words begin; near itself if that lies there.
	Find(words string, near Place) (at Place, known bool)
}

// WithFacts returns an incident, which has its attachments, as stations show it and act on it: without the marks whose reason has
// gone, and with what its answers call for.
func WithFacts(r *Rules, i *Incident, places Places) *Incident {
	i = withoutLapsed(i)
	if i.Status.Closed() || i.Migrated != nil {
		return i
	}
	told, is := hurt(i)
	i = new(*i)
	i.Facts.injury = &injury{told, is}
	list := slices.Concat(raisedByAnswers(r, i), placedByAnswer(i, places), forTheDesk(r, i))
	for k := range list {
		c := &list[k]
		c.signs = c.signs && !i.Held[c.Upon] && !signedUpon(i, c.Upon) && mayConclude(r, i, correctionFor(r, i, list[k:k+1]), false)
	}
	i.Facts.conclusions = list
	return i
}

// answerTo returns the answer of a report, which is i or was merged into it, and the line that gave it; nil: there is none here.
// An injury counts under whichever category it was told.
func answerTo(i, report *Incident, question string) (string, *Line) {
	if told, is := hurt(i); is && question == askHurt {
		_, l := i.lineWhere(func(l *Line) bool { return l.Event.ID == told })
		return answerYes, l
	}
	if d, ok := i.Facts.described[question]; ok {
		_, l := i.lineWhere(func(l *Line) bool { return l.Event.ID == d.event })
		return d.answer, l
	}
	answer := report.GuidedAnswers[question]
	if answer == "" {
		return "", nil
	}
	_, l := report.lineWhere(func(l *Line) bool {
		b, ok := l.Event.Body.(*Asked)
		return ok && b.Answers[question] == answer
	})
	return answer, l
}

// raisedByAnswers returns what the rows of the categories call for.
func raisedByAnswers(r *Rules, i *Incident) (out []Conclusion) {
	for _, report := range append([]*Incident{i}, i.MergedIncidents...) {
		rows, own := raisesOf(r, report.Raised.Category)
		for _, row := range rows {
			answer, l := answerTo(i, report, row.Question)
			if l == nil || answer != row.Answer || slices.ContainsFunc(out, func(c Conclusion) bool { return c.Upon == l.Event.ID && c.Question == row.Question }) {
				continue
			}
			c := Conclusion{Upon: l.Event.ID, Of: report.Raised.Category, Question: row.Question, Answer: answer, Grade: row.Grade, Category: row.Category}
			var open bool
			switch graded := gradedAtDesk(i); {
			case graded != nil && comesAfter(i, graded, l):
			case row.Grade != 0:
				open, c.signs = row.Grade < i.Grade, own
			case row.Category != "":
				decided := len(i.Corrections) > 0 && report != i && i.Corrections[len(i.Corrections)-1].Ref.At.After(l.At)
				open, c.signs = !decided && row.Category != i.Raised.Category, own && report.Raised.Category == i.Raised.Category
			default:
				open = !knownAtDesk(i, l)
			}
			if open {
				out = append(out, c)
			}
		}
	}
	return out
}

// placedByAnswer returns what the answer to where calls for. Without a place that a person has set, it is read against the place of
// the report, so that it does not matter what was answered before.
func placedByAnswer(i *Incident, places Places) []Conclusion {
	said, ok := i.Facts.described[askWhere]
	if !ok || !i.AlarmOpen() {
		return nil
	}
	report, l := i.lineWhere(func(l *Line) bool { return l.Event.ID == said.event })
	set, near := placedAtDesk(i), i.AsRaised().Place
	if l == nil || set != nil && comesAfter(i, set, l) {
		return nil
	}
	if set != nil {
		near = i.Raised.Place
	}
	unplaced := set == nil && !hasAnyRole(i.Log[0].By.Roles, dispatchRoles) && places.AtStation(near)
	at, known := near, said.answer == ""
	if !known {
		at, known = places.Find(said.answer, near)
	}
	c := Conclusion{Upon: said.event, Of: report.Raised.Category, Question: askWhere, Answer: said.answer}
	switch {
	case at.Point != nil && i.Raised.Place.Point != nil && *at.Point != *i.Raised.Place.Point:
		c.Place, c.signs = &at, unplaced && report == i
	case known || !unplaced:
		return nil
	}
	return []Conclusion{c}
}

// forTheDesk returns what only the desk can do about the facts.
func forTheDesk(r *Rules, i *Incident) []Conclusion {
	c, first := r.CategoryOf(i), &i.Log[0]
	if c.Sealed && len(c.Rings) > 0 && len(i.Waves) == 0 && i.Original == nil && !knownAtDesk(i, first) {
		return []Conclusion{{Upon: i.First, Of: i.Raised.Category, Over: true}}
	}
	if !i.AlarmOpen() || c.calls(publicRoles, i.wide()) || slices.ContainsFunc(i.Called, func(b EmergencyCalled) bool { return b.Service == "120" }) {
		return nil
	}
	if told, is := hurt(i); is {
		return []Conclusion{{Upon: told, Of: i.Raised.Category, Ambulance: true}}
	}
	return nil
}

// comesAfter reports whether line a came after line b. Either may be of a merged incident.
func comesAfter(i *Incident, a, b *Line) bool {
	if i.Line(a.Event.ID) != nil && i.Line(b.Event.ID) != nil {
		return i.after(a.Event.ID, b.Event.ID)
	}
	return a.At.After(b.At)
}

// knownAtDesk reports whether a dispatcher gave an answer, or has acted on the incident since.
func knownAtDesk(i *Incident, answer *Line) bool {
	return hasAnyRole(answer.By.Roles, dispatchRoles) || i.HasLine(func(l *Line) bool {
		return l.Verdict.Accepted() && hasAnyRole(l.By.Roles, dispatchRoles) && !informational(l.Event.Kind) && comesAfter(i, l, answer)
	})
}

// gradedAtDesk returns the line in which a person set the grade for the present category, or nil.
func gradedAtDesk(i *Incident) *Line {
	ref, graded := i.Latest[FieldGrade]
	if n := len(i.Corrections); !graded || n > 0 && i.after(i.Corrections[n-1].Ref.Event, ref.Event) {
		return nil
	}
	return i.Line(ref.Event)
}

// placedAtDesk returns the latest line in which a person set the place, or nil.
func placedAtDesk(i *Incident) *Line {
	for k := range slices.Backward(i.Log) {
		l := &i.Log[k]
		if b, ok := l.Event.Body.(*Corrected); ok && b.Place != nil && b.Upon == nil && l.Verdict.Accepted() {
			return l
		}
	}
	return nil
}

// movedByAnswer returns the place of the report if an answer has moved the incident from there, or nil.
func movedByAnswer(i *Incident) *Place {
	if i.Original == nil || i.Original.Place.Point == nil || *i.Original.Place.Point == *i.Raised.Place.Point || placedAtDesk(i) != nil {
		return nil
	}
	return &i.Original.Place
}

// uponClient is equal at every post that signs upon an answer, so that the correction counts once. A corrected category has a
// grade of its own, which the answer may raise again.
func uponClient(i *Incident, upon Hash) string {
	return fmt.Sprint("upon:", upon.String()[:nameDigits], ":", len(i.Corrections))
}

// signedUpon reports whether a post has signed upon an answer. What only lost to another correction is signed again.
func signedUpon(i *Incident, upon Hash) bool {
	client := uponClient(i, upon)
	return i.HasLine(func(l *Line) bool {
		return l.Event.Client == client && l.Event.Actor == "" && l.By.Kind.Trusted() && l.Verdict.Code != Stale && l.Verdict.Code != Followed
	})
}

// correctionFor returns the correction that draws the conclusions from one event.
func correctionFor(r *Rules, i *Incident, list []Conclusion) *Corrected {
	b, grade := &Corrected{}, i.Grade
	for _, c := range list {
		b.Category, b.Place, grade = cmp.Or(b.Category, c.Category), cmp.Or(b.Place, c.Place), min(grade, cmp.Or(c.Grade, grade))
		if c.Place == nil && b.Reason == "" {
			b.Reason = r.Categories[c.Of].AnswersInWords(map[string]string{c.Question: c.Answer})
		}
	}
	r.CompleteCorrected(b, i)
	if b.Category != "" || grade < i.Grade {
		b.Grade = min(grade, cmp.Or(b.Grade, grade))
		_, b.Hurt = hurt(i)
	}
	b.Upon = &list[0].Upon
	return b
}

// DueCorrection returns the event, not yet signed, with which a post or centre follows an answer; false: none is due. i comes from
// WithFacts.
func DueCorrection(r *Rules, i *Incident) (Event, bool) {
	first := slices.IndexFunc(i.Facts.conclusions, func(c Conclusion) bool { return c.signs })
	if first < 0 {
		return Event{}, false
	}
	upon := i.Facts.conclusions[first].Upon
	list := slices.DeleteFunc(slices.Clone(i.Facts.conclusions), func(c Conclusion) bool { return !c.signs || c.Upon != upon })
	e := i.eventBy("", uponClient(i, upon), correctionFor(r, i, list))
	e.Saw = i.Latest[FieldReport].Event
	return e, true
}

// AsIfCorrected is WithFacts for a station that may sign no decision. It rings by the answers all the same, since it may be cut
// off: the result has the corrections that are due as provisional lines, which no event names.
func AsIfCorrected(r *Rules, i *Incident, places Places) *Incident {
	for {
		shown := WithFacts(r, i, places)
		e, due := DueCorrection(r, shown)
		if !due {
			return shown
		}
		_, answer := i.lineWhere(func(l *Line) bool { return l.Event.ID == *e.Body.(*Corrected).Upon })
		e.ID, e.At, e.Station = sha256.Sum256([]byte(e.Client)), answer.At, answer.Event.Station
		n := i.scratch()
		n.add(Line{Entry: Entry{Event: e, Verdict: Verdict{Code: Accepted}, At: e.At, By: ActorContext{Kind: PolicePost, Version: r.Version}}, Provisional: true})
		n.Heads, n.Latest, n.KnownRecorded = i.Heads, i.Latest, false
		i = n
	}
}

// mayConclude reports whether a post may sign a correction upon an answer. The judge cannot read a public answer, and takes the
// post's word for it. It checks that nothing is lowered, and no dispatcher overruled.
func mayConclude(r *Rules, i *Incident, b *Corrected, partial bool) bool {
	if partial {
		return true
	}
	_, answer := i.lineWhere(func(l *Line) bool { return l.Event.ID == *b.Upon })
	stoodDown := i.Ended != nil && i.Ended.Kind != KindCorrected
	if answer == nil || answer.Event.Kind != KindAsked && answer.Event.Kind != KindDescribed || stoodDown {
		return false
	}
	if b.Place != nil && (placedAtDesk(i) != nil || i.OnScene() > 0) {
		return false
	}
	gradedOnCall := len(i.Corrections) == 0 && hasAnyRole(i.Log[0].By.Roles, dispatchRoles) && i.Raised.Grade != r.Categories[i.Raised.Category].Grade
	if b.Grade != 0 && (b.Grade > i.Grade || gradedOnCall || gradedAtDesk(i) != nil) {
		return false
	}
	for had := range i.categories {
		if b.Category == had.Category { // the desk has taken it out of that category
			return false
		}
	}
	return (b.Category == "" || b.Ring > 0) && r.judgeCorrected(i, b, false).Accepted()
}
