package promises

import (
	"flag"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/textfile"
)

var (
	seeds     = flag.Uint64("seeds", 300, "how many sequences are played")
	firstSeed = flag.Uint64("seed", 1, "the first of them")
)

const (
	stepsPerSequence = 40
	maxFailures      = 5 // that are cut down and printed
)

// shippedWith returns the shipped rules, which refer nothing to a department, with these routes by category.
func shippedWith(t *testing.T, routes map[string][]alerts.Route) *alerts.Rules {
	var shipped alerts.Rules
	if err := textfile.YAML(configs.Rules, &shipped); err != nil {
		t.Fatal(err)
	}
	for id, rows := range routes {
		c := shipped.Categories[id]
		c.Refers = rows
		shipped.Categories[id] = c
	}
	return &shipped
}

func TestThePromisesHoldWhateverPeopleDo(t *testing.T) {
	shipped := shippedWith(t, map[string][]alerts.Route{"service": {{To: "power"}}})
	fresh := func() player { return newCounty(shipped) }
	n := *seeds
	if testing.Short() {
		t.Attr("tier", "both")
		n = min(n, 30)
	}
	accepted, failures := map[alerts.Kind]int{}, 0
	for seed := *firstSeed; seed < *firstSeed+n && failures < maxFailures; seed++ {
		c, rng := newCounty(shipped), rand.New(rand.NewPCG(seed, 0))
		var steps []step
		length := stepsPerSequence - int(seed%4)*5 // so that the next shift finds incidents at every stage
		for k := range length + 1 {
			next := step{do: finish}
			if k < length {
				next = c.nextStep(rng)
			}
			steps = append(steps, next)
			if _, err := c.play(steps[len(steps)-1]); err != nil {
				story, err := replay(fresh, shrink(fresh, steps, err))
				t.Errorf("-seeds 1 -seed %d: %v\n\t%s", seed, err, strings.Join(story, "\n\t"))
				failures++
				break
			}
		}
		for kind, times := range c.accepted {
			accepted[kind] += times
		}
	}
	t.Log("accepted:", accepted)
	for _, kind := range slices.Concat(slices.Collect(maps.Keys(bodies)), byStations, []alerts.Kind{alerts.KindTextsErased, routed, routedAgain}) {
		if accepted[kind] == 0 && n >= 300 && failures == 0 {
			t.Errorf("%s was never accepted, so that nothing was checked of it", kind)
		}
	}
}

func TestEveryKindIsPlayed(t *testing.T) {
	for _, kind := range alerts.Kinds() {
		if bodies[kind] == nil && changes[kind] == nil && !slices.Contains(slices.Concat(byStations, notPlayed, testedApart), kind) {
			t.Errorf("%s is new: add it to bodies, or to notPlayed if it changes neither who may know of an incident nor who has it", kind)
		}
	}
}

// often are the steps at which features meet.
var often = []alerts.Kind{
	alerts.KindAsked, alerts.KindAccepted, alerts.KindAssigned, alerts.KindNote, alerts.KindReferred, alerts.KindMerged, alerts.KindMerged, alerts.KindUnmerged,
	alerts.KindTransferred, alerts.KindCorrected, alerts.KindResolved, alerts.KindReopened, alerts.KindReplied, alerts.KindMessaged,
	alerts.KindClue,
}

// seldom are the steps that so few people may take that chance would hardly ever play them.
var seldom = []alerts.Kind{
	alerts.KindBriefed, alerts.KindTakenOn, alerts.KindReplied, alerts.KindReplied, alerts.KindReportedBack, alerts.KindReportedBack, alerts.KindSupportSettled,
}

// nextStep picks a step that is likely to be accepted: mostly one that somebody's screen offers.
func (c *county) nextStep(rng *rand.Rand) step {
	anybody := func() alerts.PersonID { return c.everybody[rng.IntN(len(c.everybody))] }
	s := step{who: anybody(), whom: anybody(), on: rng.IntN(slots), n: rng.IntN(1 << 30)}
	i, kinds := c.views[s.on], slices.Sorted(maps.Keys(bodies))
	canUndo := func(p alerts.PersonID) bool { return len(alerts.Undoable(c.rules, c.subject(p), i)) > 0 }
	switch dice := rng.IntN(20); {
	case c.reports[s.on] == nil:
		s.do, s.who = alerts.KindRaised, []alerts.PersonID{"reporter", kiosk, "lower_reporter", "dispatcher"}[rng.IntN(4)]
		if dice < 4 {
			s.who = machines[dice]
		}
	case dice < 3 || i == nil:
		s.do = slices.Sorted(maps.Keys(changes))[rng.IntN(len(changes))]
		if k := slices.IndexFunc(c.everybody, func(p alerts.PersonID) bool { return i != nil && i.Expects(p) }); k >= 0 {
			s.whom = c.everybody[k]
		}
	case dice >= 16 && i.Raised.Category == "dispute" && c.rules.ForVillage(i): // few get as far as a mediator by chance
		s.do, s.who = alerts.KindAccepted, alerts.PersonID(alerts.GridWorker)
		if i.InHand(s.who) {
			s.do = alerts.KindMediatorAsked
		}
	case dice == 14 && slices.ContainsFunc(c.everybody, canUndo):
		s.do, s.who = alerts.KindTakenBack, c.everybody[slices.IndexFunc(c.everybody, canUndo)]
	case dice == 15:
		s.do = seldom[rng.IntN(len(seldom))]
		s.who = centre // hand-overs are never offered
		if k := slices.IndexFunc(c.everybody, func(p alerts.PersonID) bool { return c.may(c.subject(p), i, s.do) }); k >= 0 {
			s.who = c.everybody[k]
		}
	case dice < 5:
		s.do = kinds[rng.IntN(len(kinds))]
	default:
		if dice < 14 && !i.Status.Waits() {
			kinds = often
		}
		for range 30 {
			if s.do, s.who = kinds[rng.IntN(len(kinds))], anybody(); c.may(c.subject(s.who), i, s.do) {
				break
			}
		}
		if i.Status.Waits() && dice < 14 { // few get through the check and the call by chance
			s.do, s.who = map[alerts.Status]alerts.Kind{alerts.StatusResolved: alerts.KindVerified, alerts.StatusVerified: alerts.KindFollowedUp, alerts.StatusFollowedUp: alerts.KindJudged}[i.Status], centre
			if i.Status == alerts.StatusFollowedUp && len(i.Ratings) == 0 {
				s.do = alerts.KindRated
			}
		}
	}
	return s
}

// player plays a step, and returns what it was and the promise that it broke.
type player interface {
	play(step) (string, error)
}

// replay plays steps in a new county, up to the first that breaks a promise.
func replay(fresh func() player, steps []step) (story []string, err error) {
	c := fresh()
	for _, s := range steps {
		var told string
		told, err = c.play(s)
		if story = append(story, told); err != nil {
			break
		}
	}
	return story, err
}

// shrink leaves out steps for as long as the rest breaks the same promise.
func shrink(fresh func() player, steps []step, broken error) []step {
	promise, _, _ := strings.Cut(broken.Error(), ":")
	for k := len(steps) - 1; k >= 0; k-- {
		fewer := slices.Delete(slices.Clone(steps), k, k+1)
		if story, err := replay(fresh, fewer); err != nil && strings.HasPrefix(err.Error(), promise) {
			steps, k = fewer[:len(story)], len(story)
		}
	}
	return steps
}
