package promises

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
)

// slips are the steps that their maker can take back.
var slips = []alerts.Kind{
	alerts.KindReferred, alerts.KindAssigned, alerts.KindFeedback, alerts.KindReplied, alerts.KindRated,
	alerts.KindResolved, alerts.KindCancelled, alerts.KindRegistered, alerts.KindStoodDown,
}

// offers returns what every seat is offered in every incident.
func (c *county) offers() map[string]string {
	out := map[string]string{}
	for slot, i := range c.views {
		for _, who := range c.present() {
			if i == nil || c.rules.ClassOf(who, i) == "" {
				continue
			}
			shown, _ := c.rules.Redact(who, i)
			next := c.rules.Next(who, i)
			out[fmt.Sprintf("#%d %s", slot, who.Person)] = fmt.Sprint(shown.Status, shown.Alarm.Open, shown.Offered, next.Waiting, next.May)
		}
	}
	return out
}

// comeAgain lets those who were on their way to an alarm whose end was undone say so again.
func (c *county) comeAgain(was *alerts.Incident, slot int) error {
	for _, p := range c.everybody {
		if a := was.Answers[p]; a.Coming() && c.views[slot].Answers[p].SentHome() {
			c.add(was.ID, p, &alerts.Responded{Step: a.Step})
		}
	}
	return c.settle()
}

// answerOrders lets those who were sent to an alarm answer. After an end they would be asked again, and no longer be sent.
func (c *county) answerOrders(slot int) error {
	for _, p := range c.everybody {
		if i := c.views[slot]; i != nil && i.AlarmOpen() && i.Expects(p) && !i.Answers[p].Coming() {
			if !c.add(i.ID, p, &alerts.Responded{Step: alerts.KindAccepted}).Accepted() { // he is no responder
				c.add(i.ID, p, &alerts.Returned{Reason: "not mine"})
			}
			c.reports[slot].answered[p] = true
		}
	}
	return c.settle()
}

// isSlip reports whether a line that was just added is one that its maker can take back.
func isSlip(l *alerts.Line, before *alerts.Incident) bool {
	switch b := l.Event.Body.(type) {
	case *alerts.Feedback:
		return b.Done != "" && !before.Status.Closed()
	case *alerts.Replied:
		return b.Done != "" && !before.Status.Closed()
	case *alerts.Referred:
		return !before.Status.Closed()
	case *alerts.Rated:
		return b.Satisfaction != alerts.Unsatisfied && before.Status.Closed()
	case *alerts.Registered:
		return b.Void
	}
	return slices.Contains(slips, l.Event.Kind)
}

// slipAndUndo plays a step and takes it back at once. It returns false if the step was refused, or is no slip.
func (c *county) slipAndUndo(s step) (bool, error) {
	if err := c.answerOrders(s.on); err != nil {
		return false, err
	}
	was, before, made := c.views[s.on], c.offers(), c.made
	if was == nil || was.MergedInto != "" {
		return false, nil
	}
	if err := (&play{county: c, step: s}).act(); err != nil || c.made == made {
		return false, err
	}
	log := c.folded(was.ID).Log
	slip := log[len(log)-1]
	if err := c.settle(); err != nil || len(log) == len(was.Log) || !isSlip(&slip, was) {
		return false, err
	}
	named := func(u alerts.ShownUndo) bool { return u.Event == slip.Event.ID }
	if !slices.ContainsFunc(c.rules.Next(c.subject(s.who), c.views[s.on]).Undo, named) {
		if now := c.folded(was.ID).Log; slices.ContainsFunc(now[len(log):], func(l alerts.Line) bool { return l.Event.Kind == alerts.KindRelieved }) {
			return false, nil // a station has taken it back already
		}
		return true, fmt.Errorf("%s is not offered to take back his %s", s.who, s.do)
	}
	for _, other := range c.present() {
		if other.Person != s.who && !other.Dispatches() && slices.ContainsFunc(c.rules.Next(other, c.views[s.on]).Undo, named) {
			return true, fmt.Errorf("%s is offered to take back the %s of %s", other.Person, s.do, s.who)
		}
	}
	if v := c.add(was.ID, s.who, &alerts.TakenBack{Event: slip.Event.ID, What: s.do}); !v.Accepted() {
		return true, fmt.Errorf("taking back the %s of %s is offered, and the verdict is %s", s.do, s.who, v.Code)
	}
	if err := errors.Join(c.settle(), c.comeAgain(was, s.on)); err != nil {
		return true, err
	}
	if diff := cmp.Diff(before, c.offers()); diff != "" {
		return true, fmt.Errorf("after %s has taken back his %s, seats are offered something else:\n%s", s.who, s.do, diff)
	}
	if now := c.views[s.on]; len(now.Reopened) != len(was.Reopened) || now.Line(slip.Event.ID) == nil {
		return true, fmt.Errorf("taking back %s counts as a round, or the history has lost it", s.do)
	}
	return true, nil
}

func TestASlipAndItsUndoLeaveEverySeatTheSameOffers(t *testing.T) {
	shipped := shippedWith(t, map[string][]alerts.Route{"service": {{To: "power"}}})
	n := min(*seeds, 100)
	if testing.Short() {
		t.Attr("tier", "both")
		n = min(n, 10)
	}
	undone, failures := map[alerts.Kind]int{}, 0
	for seed := *firstSeed; seed < *firstSeed+n && failures < maxFailures; seed++ {
		c, rng := newCounty(shipped), rand.New(rand.NewPCG(seed, 1))
		var story []string
		for range stepsPerSequence {
			s := c.nextStep(rng)
			told, err := c.play(s)
			story = append(story, told)
			s.do, s.n = slips[rng.IntN(len(slips))], rng.IntN(1<<30)
			who := slices.DeleteFunc(c.present(), func(who alerts.Subject) bool { return c.views[s.on] == nil || !c.may(who, c.views[s.on], s.do) })
			if err == nil && len(who) > 0 {
				var was bool
				s.who = who[rng.IntN(len(who))].Person
				if was, err = c.slipAndUndo(s); was {
					undone[s.do]++
				}
				story = append(story, fmt.Sprintf("%s: %s #%d, taken back: %v", s.who, s.do, s.on, was))
			}
			if err != nil {
				t.Errorf("-seeds 1 -seed %d: %v\n\t%s", seed, err, strings.Join(story, "\n\t"))
				failures++
				break
			}
		}
	}
	t.Log("taken back:", undone)
	if n == 100 && failures == 0 && len(undone) < len(slips) {
		t.Errorf("of %v only %v were taken back", slips, slices.Sorted(maps.Keys(undone)))
	}
}
