package promises

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"hivemesh/alerts"
)

const desk alerts.PersonID = "dispatcher"

// Steps of a history that are no kind of event.
const (
	saysHurt  alerts.Kind = "says whether somebody is hurt"
	saysWhere alerts.Kind = "says where"
	saysBlows alerts.Kind = "says whether there were blows"
	saysAbout alerts.Kind = "says what it is about"
	moves     alerts.Kind = "moves"
	restarts  alerts.Kind = "restarts"
)

// Answers to where that name no village.
const (
	unknownWords = "behind the old mill"
	takenBack    = ""
)

var (
	responders = []alerts.PersonID{"officer", "auxiliary_police", "volunteer", "guard", "grid_worker", "lower_worker"}
	// leadsTo has the categories that answers on blows make of a quarrel.
	leadsTo = map[string]string{"hurt": "violence", "home": "domestic_violence"}
	buttons = []string{
		"traffic", "traffic", "traffic", "dispute", "dispute", "public_facility", "public_facility", "service", "help", "fire", "missing", "emergency", "violence",
	}
)

// history is a county in which the truth comes out bit by bit. Its notes have only what people said and did.
type history struct {
	*county
	*comparison
	told  [slots]*told
	deeds []deed
}

// told is what people have said of one report.
type told struct {
	category  string    // the button, or the desk's correction
	had       []string  // the categories from which the desk took it
	hurt      statement // yes or no
	blows     statement
	about     statement
	where     statement      // a village, unknownWords or takenBack
	village   string         // of the station, or where a person has put it
	ownPlace  bool           // a person has put it there
	placed    time.Time      // by the desk, which has then decided on the answer
	moved     string         // by an answer that the end of the alarm has deleted since
	unsure    bool           // that answer was still the desk's to decide
	graded    time.Time      // by the desk
	regraded  bool           // the desk has graded the incident into which it is merged
	overrules bool           // following the answer on blows would overrule a dispatcher
	referred  bool           // by the desk
	into      int            // the slot into which it is merged; -1: none
	ended     bool           // by the desk
	alarmed   bool           // it has or had an alarm
	discreet  bool           // an answer has kept it from the village
	knew      map[string]int // what it lacked when the desk stopped the calls
}

// statement is the latest answer to a question.
type statement struct {
	is string
	at time.Time // zero: there is none
}

// deed is what a responder did or was told.
type deed struct {
	who     alerts.PersonID
	did     alerts.Kind
	reason  string
	village string // where he was shown the incident
	in      int
	group   []int // in, and the reports that were merged into it then
}

func newHistory(rules *alerts.Rules, with *comparison) *history {
	h := &history{county: newCounty(rules), comparison: with}
	h.grants["water"], h.home["water"], h.everybody = []alerts.Grant{{Role: "water"}}, "upper", append(h.everybody, "water")
	h.relieved = func(e alerts.Event) {
		if who := e.Body.(*alerts.Relieved).Person; who != "" {
			h.note(h.slotOf(e.Incident), who, alerts.KindReleased, alerts.ReasonLeft)
		}
	}
	return h
}

func (h *history) slotOf(id alerts.IncidentID) int {
	return slices.IndexFunc(h.reports[:], func(r *report) bool { return r != nil && r.id == id })
}

// together returns a slot and those that are merged into it.
func (h *history) together(slot int) []int {
	out := []int{slot}
	for k, t := range h.told {
		if t != nil && t.into == slot {
			out = append(out, h.together(k)...)
		}
	}
	return out
}

func villageOf(at alerts.Place) string {
	return villages[slices.IndexFunc(villages, func(v string) bool { return points[v].Distance(*at.Point) < 500 })]
}

// spotIn returns a place that a person has set: in a village, and not at its station.
func spotIn(village string) alerts.Place {
	at := points[village]
	at.Lon += 0.002
	return alerts.Place{Point: &at}
}

func (h *history) note(slot int, who alerts.PersonID, did alerts.Kind, reason string) {
	h.deeds = append(h.deeds, deed{who, did, reason, villageOf(h.views[slot].Raised.Place), slot, h.together(slot)})
}

// nextStep picks a step that fits what the screens show.
func (h *history) nextStep(rng *rand.Rand, reports int) step {
	s := step{whom: responders[rng.IntN(len(responders))], on: rng.IntN(reports), n: rng.IntN(1 << 30)}
	var kinds []alerts.Kind
	switch i := h.views[s.on]; {
	case i == nil:
		kinds = []alerts.Kind{alerts.KindRaised}
	case i.MergedInto != "":
		kinds = []alerts.Kind{alerts.KindUnmerged, wait}
	case i.Status.Closed():
		kinds = []alerts.Kind{restarts}
	case i.AlarmOpen():
		kinds = []alerts.Kind{
			saysHurt, saysHurt, saysHurt, saysWhere, saysWhere, saysWhere, saysWhere, moves, alerts.KindCorrected, alerts.KindMerged, alerts.KindGraded,
			alerts.KindAccepted, alerts.KindAccepted, alerts.KindAccepted, alerts.KindOnScene, alerts.KindDeclined, alerts.KindDeclined, alerts.KindReleased,
			alerts.KindAssigned, alerts.KindAssigned, alerts.KindAcknowledged, alerts.KindAcknowledged, alerts.KindFoundReported,
			alerts.KindStoodDown, alerts.KindStoodDown, alerts.KindResolved, wait,
		}
	case i.Raised.Ring > 0:
		kinds = []alerts.Kind{restarts, restarts, restarts, restarts, alerts.KindAssigned, alerts.KindCorrected, alerts.KindMerged, moves}
	case i.Raised.Category == "dispute":
		kinds = []alerts.Kind{saysBlows, saysBlows, saysBlows, saysBlows, alerts.KindCorrected, alerts.KindMerged, alerts.KindGraded}
	default:
		kinds = []alerts.Kind{saysAbout, saysAbout, saysAbout, saysAbout, saysAbout, alerts.KindCorrected, alerts.KindCorrected, alerts.KindMerged, moves, alerts.KindReferred}
	}
	s.do = kinds[rng.IntN(len(kinds))]
	return s
}

func (h *history) play(s step) (string, error) {
	p := &play{county: h.county, step: s}
	var err error
	switch i := h.views[s.on]; {
	case s.do == wait:
		h.now = h.now.Add(time.Minute)
	case i == nil && s.do == alerts.KindRaised:
		h.press(p)
	case i == nil, i.MergedInto != "" && s.do != alerts.KindUnmerged:
	case slices.Contains([]alerts.Kind{saysHurt, saysWhere, saysBlows, saysAbout}, s.do):
		h.answer(p)
	case slices.Contains([]alerts.Kind{alerts.KindAccepted, alerts.KindOnScene, alerts.KindDeclined, alerts.KindReleased, alerts.KindFoundReported}, s.do):
		h.respond(p)
	case s.do == alerts.KindAssigned:
		err = h.assign(p)
	default:
		h.decide(p)
	}
	if err == nil {
		err = h.doWhatIsDue()
	}
	if err == nil {
		err = h.compare()
	}
	return fmt.Sprintf("#%d %s%s", s.on, s.do, p.about), err
}

// does adds an event, and reports whether it was accepted.
func (h *history) does(p *play, who alerts.PersonID, b alerts.Body) bool {
	v := h.add(incidentID(p.on), who, b)
	if !v.Accepted() {
		p.about += " (refused)"
	}
	return v.Accepted()
}

// press raises a report at a kiosk, or from a phone that knows where it is.
func (h *history) press(p *play) {
	t := &told{category: pick(p, buttons...), village: "upper", into: -1}
	by, at := pick(p, kiosk, kiosk, kiosk, "reporter"), alerts.Place{Point: new(points[t.village])}
	if by != kiosk {
		t.village, t.ownPlace = pick(p, "upper", "lower"), true
		at = spotIn(t.village)
	}
	t.alarmed = len(h.rules.Categories[t.category].Rings) > 0
	h.told[p.on] = t
	h.raiseAs(p.on, by, &alerts.Raised{Category: t.category, Place: at})
}

func (h *history) raiseAs(slot int, by alerts.PersonID, b *alerts.Raised) {
	h.reports[slot] = &report{id: incidentID(slot), by: by, village: "upper", departments: map[alerts.Role]bool{}}
	h.rules.CompleteRaised(b, h.subject(by))
	h.add(incidentID(slot), by, b)
	h.look()
}

// says gives the reporter's answer if his form has that question and choice, and reports whether it was accepted.
func (h *history) says(slot int, question, answer string) bool {
	i, answers := h.views[slot], map[string]string{question: answer}
	c := h.rules.Categories[i.Raised.Category]
	var b alerts.Body = &alerts.Asked{Answers: answers}
	if public, _ := c.SplitPublic(answers); len(public) > 0 {
		wantsWords := question == "hurt" && i.Raised.Category == "emergency"
		shownAlready := i.Description != nil && answer != "" && i.Description.Answers[question] == answer
		if !i.AlarmOpen() || wantsWords || shownAlready {
			return false
		}
		b = &alerts.Described{Answers: answers}
	}
	return !i.Status.Closed() && h.add(i.ID, h.reports[slot].by, b).Accepted()
}

func (h *history) answer(p *play) {
	t := h.told[p.on]
	var question, answer string
	var latest *statement
	switch p.do {
	case saysHurt:
		question, answer, latest = "hurt", pick(p, "yes", "yes", "no"), &t.hurt
	case saysWhere:
		question, answer, latest = "where", pick(p, "lower", "lower", "lower", "upper", unknownWords, takenBack), &t.where
	case saysBlows:
		question, answer, latest = "blows", pick(p, "no", "yes", "hurt", "home"), &t.blows
	case saysAbout:
		question, answer, latest = "about", pick(p, "lamp", "lamp", "water", "water", "road", "repair"), &t.about
	}
	if latest.is == answer && !latest.at.IsZero() || !h.says(p.on, question, answer) {
		p.about += " (nothing new, or not asked)"
		return
	}
	switch {
	case question == "blows" && answer == "hurt":
		t.hurt, h.reports[p.on].injuryKept = statement{"yes", h.now}, true
	case question == "blows" && answer == "no":
		t.hurt = statement{"no", h.now}
	case question == "hurt":
		h.reports[p.on].injuryKept = h.views[p.on].Raised.Category == "violence" // the question is not public there
	}
	*latest = statement{answer, h.now}
	if question == "blows" {
		t.discreet = t.discreet || answer != "no"
		t.overrules = t.ended || slices.Contains(t.had, leadsTo[answer])
	}
}

func (h *history) respond(p *play) {
	i, who, reason := h.views[p.on], pick(p, p.whom), ""
	if p.do == alerts.KindDeclined {
		reason = pick(p, "far", "far", "far", "ill")
	}
	var b alerts.Body = &alerts.Responded{Step: p.do, Reason: reason}
	if p.do == alerts.KindFoundReported {
		b = &alerts.FoundReported{}
	}
	offered := i.AlarmOpen() && h.rules.ClassOf(h.subject(who), i) != "" && h.rules.May(h.subject(who), alerts.Action(p.do), i) == nil
	if !offered {
		p.about += " (not offered)"
	} else if h.does(p, who, b) && p.do != alerts.KindFoundReported {
		h.note(p.on, who, p.do, reason)
	}
}

func (h *history) assign(p *play) error {
	if h.views[p.on].Raised.Ring == 0 {
		return nil
	}
	who := pick(p, p.whom)
	switch v := h.add(incidentID(p.on), desk, &alerts.Assigned{Person: who}); {
	case v.Accepted():
		h.note(p.on, who, alerts.KindAssigned, "")
	case v.Code == alerts.Busy && !h.hasTaskBesides(p.on, who):
		return fmt.Errorf("nobody is busy without a task: the desk may not send %s", who)
	default:
		p.about += " (refused)"
	}
	return nil
}

// decide plays the desk.
func (h *history) decide(p *play) {
	i, t := h.views[p.on], h.told[p.on]
	switch p.do {
	case alerts.KindCorrected:
		h.correct(p, pick(p, buttons...))
	case moves:
		if to := pick(p, "upper", "lower"); h.does(p, desk, &alerts.Corrected{Place: new(spotIn(to))}) {
			t.village, t.ownPlace, t.placed, t.moved, t.unsure = to, true, h.now, "", false
		}
	case alerts.KindGraded:
		if h.does(p, desk, &alerts.Graded{Grade: pick[alerts.Grade](p, 1, 2, 3)}) {
			t.graded = h.now
			for _, k := range h.together(p.on)[1:] {
				h.told[k].regraded = true
			}
		}
	case alerts.KindReferred:
		t.referred = h.does(p, desk, &alerts.Referred{Department: "power", Reason: "wires"}) || t.referred
	case alerts.KindMerged:
		if into := pick(p, 0, 0, 1, 2); h.does(p, desk, &alerts.Merged{Into: incidentID(into)}) {
			t.into = into
		}
	case alerts.KindUnmerged:
		if h.does(p, desk, &alerts.Unmerged{Reason: "two things"}) {
			h.unmerge(p.on)
		}
	case alerts.KindAcknowledged:
		if h.does(p, desk, &alerts.Acknowledged{}) {
			t.knew = h.lacks(p.on)
		}
	case alerts.KindStoodDown:
		if h.does(p, desk, &alerts.StoodDown{}) {
			t.ended = true
			h.end(p.on, alerts.KindStoodDown)
		}
	case alerts.KindResolved:
		if h.does(p, desk, &alerts.Resolved{Code: "unfounded", Words: "nothing there"}) {
			t.ended = true
			h.end(p.on, alerts.KindResolved)
		}
	case restarts:
		if i.Status.Closed() {
			h.does(p, desk, &alerts.Reopened{Reason: "a mistake"})
		}
		if i.Raised.Ring > 0 && i.Ended != nil && h.does(p, desk, &alerts.WaveCalled{Number: i.NextWave(), Ring: i.Raised.Ring, Continues: true}) {
			t.ended, t.knew = false, nil
		}
	}
}

// unmerge notes that the desk has taken a report out. The report has its own people back, whatever they did or were told in the
// other incident. The desk knows what the incident that remains lacks by that.
func (h *history) unmerge(slot int) {
	rest := slot
	for h.told[rest].into >= 0 {
		rest = h.told[rest].into
	}
	h.told[slot].into, h.told[slot].regraded = -1, false
	out := h.together(slot)
	for k := range h.deeds {
		d := &h.deeds[k]
		d.group = slices.DeleteFunc(d.group, func(m int) bool { return slices.Contains(out, m) != slices.Contains(out, d.in) })
	}
	h.look()
	if knew := h.told[rest].knew; knew != nil {
		for row, lack := range h.lacks(rest) {
			knew[row] = max(knew[row], lack)
		}
	}
}

func (h *history) correct(p *play, category string) {
	i, t, b := h.views[p.on], h.told[p.on], &alerts.Corrected{Category: category}
	h.rules.CompleteCorrected(b, i)
	if category == i.Raised.Category || !h.does(p, desk, b) {
		return
	}
	t.had, t.alarmed = append(t.had, i.Raised.Category), t.alarmed || b.Ring > 0 || i.Raised.Ring > 0
	t.category, t.blows, t.about, t.graded = category, statement{}, statement{}, time.Time{}
	if b.Ring == 0 && i.Raised.Ring > 0 {
		h.end(p.on, alerts.KindStoodDown)
	}
}

// end notes that everybody is told to go home. Every station deletes the public answers then: only what a post has signed upon
// them is left.
func (h *history) end(slot int, by alerts.Kind) {
	t := h.told[slot]
	if !t.where.at.IsZero() && !t.ownPlace {
		t.moved, t.unsure = t.namedVillage(), h.somebodyOnScene(slot)
	}
	t.where = statement{}
	if !h.reports[slot].injuryKept && t.hurt.is == "yes" {
		t.hurt.is = "deleted"
	}
	for _, who := range responders {
		h.note(slot, who, by, "")
	}
}

// doWhatIsDue makes the events that stations make by themselves, also those that wait for time to pass.
func (h *history) doWhatIsDue() error {
	for range 30 {
		if err := h.settle(); err != nil {
			return err
		}
		before := h.made
		for _, one := range alerts.ConflictingResponses(h.raised()) {
			if h.add(one.In.ID, one.Person, one.Body()).Accepted() {
				h.note(h.slotOf(one.In.ID), one.Person, alerts.KindReleased, one.Reason)
			}
		}
		for slot, i := range h.views {
			if i != nil && i.AlarmOpen() && h.made == before {
				h.callMore(slot)
			}
		}
		if h.made == before {
			return nil
		}
	}
	return errors.New("the stations never stop calling")
}

func (h *history) callMore(slot int) {
	i := h.views[slot]
	age := func(event alerts.Hash) time.Duration {
		for _, in := range h.raised() {
			if l := in.Line(event); l != nil {
				return h.now.Sub(l.At)
			}
		}
		return 0
	}
	people := func() []alerts.Candidate { return h.candidates(slot) }
	ring := slices.IndexFunc(i.Waves, func(w alerts.Wave) bool { return w.Number == i.LatestRingWave() })
	if w, due := h.rules.DueRunCardCall(i, alerts.PolicePost, age, people); due {
		h.add(i.ID, "", w)
	} else if w, due := h.rules.DueWave(i, age(i.Waves[ring].Event)); due {
		h.add(i.ID, "", w)
	} else if w, due := h.rules.DueCall(i, age(i.LatestCall()), people); due {
		h.add(i.ID, "", w)
	}
}
