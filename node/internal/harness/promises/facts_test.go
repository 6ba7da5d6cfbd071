package promises

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
)

const (
	stepsPerHistory = 24
	quickHistories  = 600
)

// exercised are the cases that a run must have met, each at least minCases times.
var exercised = []string{
	"an injury has raised the grade", "a quarrel has become an alarm", "a merged report has raised the grade", "the desk is asked for the grade",
	"first aid is needed", "the desk is asked for an ambulance",
	"an answer has moved the place", "the desk is asked with somebody on scene", "the desk is asked about a person's place", "the desk is asked about unknown words",
	"the desk is asked about the place of a merged report", "a department has it", "a department has given it back",
	"somebody is called", "somebody is called who found another place too far", "somebody is called who was sent home", "somebody who was sent home is free",
	"a lack is being called for", "a lack that the desk did not know is being called for", "a lack has nobody left", "a lack is the desk's",
}

const minCases = 10

func TestTheFactsDecideWhateverWasPressedFirst(t *testing.T) {
	rules := shippedWith(t, map[string][]alerts.Route{
		"public_facility": {{To: "power", Question: "about", Answer: "lamp"}, {To: "water", Question: "about", Answer: "water"}},
		"service":         {{To: "power", Question: "about", Answer: "repair"}},
	})
	all, n := &comparison{straight: map[facts]*outcome{}, cases: map[string]int{}}, *seeds*10
	if testing.Short() {
		t.Attr("tier", "both")
		n = min(n, quickHistories)
	}
	fresh := func() player { return newHistory(rules, &comparison{straight: all.straight, cases: map[string]int{}}) }
	broken := map[string]int{}
	for seed := *firstSeed; seed < *firstSeed+n; seed++ {
		h, rng := newHistory(rules, all), rand.New(rand.NewPCG(seed, 0))
		var steps []step
		for range stepsPerHistory {
			steps = append(steps, h.nextStep(rng, 1+int(seed%3)))
			_, err := h.play(steps[len(steps)-1])
			if err == nil {
				continue
			}
			promise, _, _ := strings.Cut(err.Error(), ":")
			if broken[promise]++; broken[promise] <= 3 {
				story, err := replay(fresh, shrink(fresh, steps, err))
				t.Errorf("-seeds 1 -seed %d: %v\n\t%s", seed, err, strings.Join(story, "\n\t"))
			}
			break
		}
	}
	t.Log("cases:", all.cases, "broken:", broken)
	for _, name := range exercised {
		if all.cases[name] < minCases && n >= quickHistories && !t.Failed() {
			t.Errorf("%q was met %d times, so that too little was checked of it", name, all.cases[name])
		}
	}
}

// comparison is shared by the histories of a run.
type comparison struct {
	straight map[facts]*outcome
	cases    map[string]int
}

func (c *comparison) count(name string, met bool) {
	if met {
		c.cases[name]++
	}
}

// facts are what a reporter who knew everything would have said at once.
type facts struct {
	category, about, village string
	hurt                     bool
}

// outcome is what becomes of facts that are raised straight.
type outcome struct {
	grade       alerts.Grade
	needs       []alerts.Need
	departments []alerts.Role
	calls       map[alerts.PersonID]bool // true: by the ring; false: only by name
}

// namedVillage returns where the report lies by its reporter's latest word.
func (t *told) namedVillage() string {
	if _, known := points[t.where.is]; known && t.where.at.After(t.placed) {
		return t.where.is
	}
	if t.where.at.IsZero() {
		return cmp.Or(t.moved, t.village)
	}
	return t.village
}

// hurtIn returns the latest word, in any report of an incident, on whether somebody is hurt.
func (h *history) hurtIn(slot int) (latest statement) {
	for _, k := range h.together(slot) {
		if said := h.told[k].hurt; said.at.After(latest.at) {
			latest = said
		}
	}
	return latest
}

// factsOf returns the facts of report k of the incident in slot.
func (h *history) factsOf(slot, k int, village string) facts {
	t := h.told[k]
	category := cmp.Or(leadsTo[t.blows.is], t.category)
	return facts{category: category, about: t.about.is, village: village, hurt: h.hurtIn(slot).is == "yes"}
}

// raiseStraight raises facts in an empty county.
func (h *history) raiseStraight(f facts) (*outcome, error) {
	if o := h.straight[f]; o != nil {
		return o, nil
	}
	s, b := newHistory(h.rules, nil), &alerts.Raised{Category: f.category, Place: spotIn(f.village)}
	if f.hurt && f.category == "traffic" {
		b.Grade = alerts.Grade1
	}
	s.raiseAs(0, "reporter", b)
	injured := f.hurt && s.says(0, "hurt", "yes")
	if f.about != "" {
		s.says(0, "about", f.about)
	}
	if err := s.settle(); err != nil {
		return nil, err
	}
	shown := s.atDesk(0)
	o := &outcome{grade: shown.Grade, needs: shown.Unfilled, departments: departmentsOf(shown), calls: map[alerts.PersonID]bool{}}
	for _, who := range responders {
		if _, rings := s.summons(0, who); rings {
			at := points[string(s.home[who])]
			o.calls[who] = s.rules.OwedWave(s.views[0], alerts.Listener{Subject: s.subject(who), At: &at}) == 1
		}
	}
	needs := func(who alerts.PersonID) bool {
		return slices.ContainsFunc(o.needs, func(n alerts.Need) bool { return s.fills(who, n) })
	}
	if o.grade <= alerts.Grade2 && (!needs("officer") || injured && f.category == "traffic" && !needs("volunteer")) {
		return nil, fmt.Errorf("every red or orange alarm has a run card: %+v needs %v", f, o.needs)
	}
	h.straight[f] = o
	return o, nil
}

// departmentsOf returns the departments that owe an answer.
func departmentsOf(shown alerts.Shown) (out []alerts.Role) {
	for _, d := range shown.Departments {
		if !d.Past && d.Step == "" {
			out = append(out, d.Department)
		}
	}
	return out
}

// compare returns the first way in which an open incident falls short of its facts raised straight.
func (h *history) compare() error {
	for slot, i := range h.views {
		if i == nil || i.Status.Closed() {
			continue
		}
		if err := h.nobodyIsBusyInVain(slot); err != nil {
			return err
		}
		if h.told[slot].ended {
			continue
		}
		shown := h.atDesk(slot)
		if i.AlarmOpen() {
			if err := cmp.Or(h.samePlace(slot, shown), h.lackIsNotForgotten(slot, shown)); err != nil {
				return err
			}
		}
		var straight []*outcome // of each report, the remaining one first
		for _, k := range h.together(slot) {
			f := h.factsOf(slot, k, villageOf(shown.Place))
			if k != slot && h.told[k].deskStandsAgainst(f) {
				if err := h.deskHearsOfMerged(slot, shown, f); err != nil {
					return err
				}
				f.category = h.told[k].category
			}
			o, err := h.raiseStraight(f)
			if err != nil {
				return err
			}
			straight = append(straight, o)
		}
		if err := cmp.Or(h.sameDepartment(slot, shown, straight), h.atLeastAsUrgent(slot, shown, straight)); err != nil {
			return err
		}
	}
	return nil
}

// deskStandsAgainst reports whether an answer leads to a category that would overrule a dispatcher.
func (t *told) deskStandsAgainst(f facts) bool {
	return f.category != t.category && t.overrules
}

// deskHearsOfMerged checks that a merge hides no such answer, unless the desk has decided on the incident that remains.
func (h *history) deskHearsOfMerged(slot int, shown alerts.Shown, f facts) error {
	decided := len(h.reports[slot].former)+len(h.told[slot].had) > 0 || h.anyReport(slot, func(t *told) bool { return !t.graded.IsZero() || t.regraded })
	if decided || shown.Category == f.category || asksDesk(shown, func(c alerts.Conclusion) bool { return c.Category == f.category }) {
		return nil
	}
	return fmt.Errorf("the desk is asked: a report in #%d is %s", slot, f.category)
}

func asksDesk(shown alerts.Shown, about func(alerts.Conclusion) bool) bool {
	return slices.ContainsFunc(shown.Conclusions, about)
}

func (h *history) samePlace(slot int, shown alerts.Shown) error {
	t, at := h.told[slot], villageOf(shown.Place)
	want, onScene := t.namedVillage(), h.somebodyOnScene(slot)
	other := h.namedInMerged(slot)
	want = cmp.Or(other, want)
	asked := asksDesk(shown, func(c alerts.Conclusion) bool { return c.Place != nil && villageOf(*c.Place) == want })
	switch {
	case t.ownPlace && at != t.village:
		return fmt.Errorf("one place: #%d has left %s, where a person put it", slot, t.village)
	case t.unsure && t.where.at.IsZero():
	case at != want && !(asked && (t.ownPlace || onScene || other != "")):
		return fmt.Errorf("one place: #%d lies in %s, and straight in %s (the desk is asked: %t)", slot, at, want, asked)
	case at != want:
		h.count("the desk is asked about a person's place", t.ownPlace)
		h.count("the desk is asked with somebody on scene", !t.ownPlace && other == "")
		h.count("the desk is asked about the place of a merged report", other != "")
	case t.where.is == unknownWords && !t.ownPlace:
		if !shown.PlaceUnsure || !asksDesk(shown, func(c alerts.Conclusion) bool { return c.Answer == unknownWords }) {
			return fmt.Errorf("one place: nobody is asked where #%d is", slot)
		}
		h.count("the desk is asked about unknown words", true)
	default:
		h.count("an answer has moved the place", at != t.village)
	}
	return nil
}

// namedInMerged returns the village that a merged report names, if no other report of the incident has said where; else "".
func (h *history) namedInMerged(slot int) string {
	said := slices.DeleteFunc(h.together(slot), func(k int) bool { return h.told[k].where.at.IsZero() })
	if len(said) != 1 || said[0] == slot {
		return ""
	}
	where := h.told[said[0]].where
	if _, known := points[where.is]; !known || !where.at.After(h.told[slot].placed) {
		return ""
	}
	return where.is
}

func (h *history) anyReport(slot int, is func(*told) bool) bool {
	return slices.ContainsFunc(h.together(slot), func(k int) bool { return is(h.told[k]) })
}

// sameDepartment allows the departments of all reports after a merge, which loses no referral. What had an alarm, or was kept from
// the village, as a quarrel is until its form is complete, only a person gives to a department.
func (h *history) sameDepartment(slot int, shown alerts.Shown, straight []*outcome) error {
	if h.anyReport(slot, func(t *told) bool { return t.referred }) {
		return nil
	}
	has := departmentsOf(shown)
	for _, d := range has {
		if !slices.ContainsFunc(straight, func(o *outcome) bool { return slices.Contains(o.departments, d) }) {
			return fmt.Errorf("the same department: #%d stays with %s, and goes straight to %v", slot, d, straight[0].departments)
		}
	}
	h.count("a department has given it back", len(has) < len(h.reports[slot].departments))
	if h.anyReport(slot, func(t *told) bool { return t.alarmed || t.discreet || t.category == "dispute" }) {
		return nil
	}
	for _, d := range straight[0].departments {
		if !slices.Contains(has, d) {
			return fmt.Errorf("the same department: #%d is with %v, and goes straight to %s", slot, has, d)
		}
		h.count("a department has it", true)
	}
	return nil
}

// atLeastAsUrgent compares grade, need and calls. Where a dispatcher's decision stands against a later answer, the desk is asked.
func (h *history) atLeastAsUrgent(slot int, shown alerts.Shown, straight []*outcome) error {
	t := h.told[slot]
	f := h.factsOf(slot, slot, "")
	want := slices.MinFunc(straight, func(a, b *outcome) int { return cmp.Compare(a.grade, b.grade) }).grade
	graded := h.anyReport(slot, func(t *told) bool { return !t.graded.IsZero() || t.regraded })
	if graded || t.deskStandsAgainst(f) {
		later := f.category != t.category && t.blows.at.After(t.graded) || f.category == "traffic" && f.hurt && t.hurt.at.After(t.graded)
		if !later || shown.Grade <= straight[0].grade {
			return nil
		}
		if !asksDesk(shown, func(c alerts.Conclusion) bool { return c.Grade == straight[0].grade || c.Category == f.category }) {
			return fmt.Errorf("the desk is asked: #%d has its grade %d, and straight %d", slot, shown.Grade, straight[0].grade)
		}
		h.count("the desk is asked for the grade", true)
		return nil
	}
	if shown.Grade > want {
		return fmt.Errorf("at least the grade: #%d has %d, and straight %d", slot, shown.Grade, want)
	}
	h.count("an injury has raised the grade", f.category == "traffic" && f.hurt)
	h.count("a quarrel has become an alarm", f.category != t.category)
	h.count("a merged report has raised the grade", want < straight[0].grade)
	if len(h.rules.Categories[f.category].Rings) == 0 {
		return nil
	}
	if !h.views[slot].AlarmOpen() {
		return fmt.Errorf("the same people: #%d has no alarm, and straight it has", slot)
	}
	return cmp.Or(h.atLeastTheNeed(slot, shown, straight), h.samePeopleCalled(slot, shown, straight[0]))
}

func (h *history) atLeastTheNeed(slot int, shown alerts.Shown, straight []*outcome) error {
	ambulance := asksDesk(shown, func(c alerts.Conclusion) bool { return c.Ambulance })
	if h.hurtIn(slot).is == "yes" && h.forPoliceAlone(slot) {
		if !ambulance {
			return fmt.Errorf("at least the need: nobody rings 120 for #%d", slot)
		}
		h.count("the desk is asked for an ambulance", true)
	}
	for _, o := range straight {
		for _, n := range o.needs {
			aid := slices.Contains(n.Skills, "first_aid")
			met := slices.ContainsFunc(shown.Unfilled, func(has alerts.Need) bool { return rowName(has) == rowName(n) && has.Count >= n.Count })
			if !met && !(aid && ambulance) {
				return fmt.Errorf("at least the need: #%d needs %v, and straight %v", slot, shown.Unfilled, n)
			}
			h.count("first aid is needed", aid && met)
		}
	}
	return nil
}

// samePeopleCalled checks that whoever is called straight is being called, or has a reason not to be.
func (h *history) samePeopleCalled(slot int, shown alerts.Shown, straight *outcome) error {
	for _, who := range slices.Sorted(maps.Keys(straight.calls)) {
		p := h.partOf(slot, who)
		if _, rings := h.summons(slot, who); rings {
			h.count("somebody is called", true)
			h.count("somebody is called who found another place too far", p.tooFar)
			h.count("somebody is called who was sent home", p.sentHome)
			continue
		}
		answered, sealed := p.coming || p.refused || p.left, h.reports[slot].sealed && !ofPolice(who)
		// Who is only called by name stands for a row, which others may fill: lackIsNotForgotten has checked each.
		forRow := !straight.calls[who] && slices.ContainsFunc(shown.Unfilled, func(n alerts.Need) bool { return h.fills(who, n) })
		if !answered && !sealed && !forRow {
			return fmt.Errorf("the same people: #%d does not call %s, and straight it does", slot, who)
		}
	}
	return nil
}
