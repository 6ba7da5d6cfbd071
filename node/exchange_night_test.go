package node

import (
	"flag"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
)

var (
	nightSeeds = flag.Uint64("seeds", 2, "how many nights TestOneNightAtTheExchange plays")
	firstNight = flag.Uint64("seed", 1, "the first of them")
)

// nightLasts is more than an hour, so that a card's allowance is used up and comes back.
const nightLasts = 80 * time.Minute

// crowdedVillage has a long fire once the villages have had their first calls, which would spend the day's calls.
const crowdedVillage = 4

// TestOneNightAtTheExchange plays a warning to 400 villages with all that can come between, and watches the line, the modem and the
// desk from outside. Odd seeds begin with a red warning, and even ones with an orange one. A seed fixes what people do, but not the
// order of goroutines.
func TestOneNightAtTheExchange(t *testing.T) {
	longTier(t)
	for seed := *firstNight; seed < *firstNight+*nightSeeds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				n := newNight(t, seed)
				defer n.end()
				n.plan()
				n.play()
			})
		})
	}
}

// night is one seed's county, what is going to happen in it, and what has been seen. Only react runs outside the test's goroutine.
type night struct {
	*exchangeCounty
	seed  uint64
	rng   *rand.Rand
	ways  Notifiers
	began time.Time

	agenda  []plannedStep
	story   []string
	faults  map[string]int // by promise
	printed map[string]int // by format
	warning *nightWarning  // the flood
	orders
	alarms  map[topic]*nightAlarm
	unheard []*incoming
	watch   lineWatch

	lineSince, modemSince time.Time // when each began to work; zero while it does not
	gatewayFailed         time.Time
}

type plannedStep struct {
	at time.Time
	do func()
}

func newNight(t *testing.T, seed uint64) *night {
	n := &night{seed: seed, rng: rand.New(rand.NewPCG(seed, 0)), faults: map[string]int{}, printed: map[string]int{}, alarms: map[topic]*nightAlarm{}, watch: newLineWatch()}
	n.ways = sipLines(oneOf(n.rng, 30, 30, 30, 12, 8))
	n.ways.SMS = post
	n.ways.SIP.CallsPerDay, n.ways.SMSPerDay = new([]int{150, 300, 1000}[seed%3]), new(oneOf(n.rng, 60, 200))
	if seed%3 == 2 { // a night is too short for the usual limit
		n.ways.CardPerDay = new(250)
	} else if seed%3 == 1 { // texts go on all night
		n.ways.CardPerHour = new(700)
	}
	people := floodCadres()
	for k := range floodBoxes {
		volunteers := oneOf(n.rng, 4, 12, 45, 70)
		if k == crowdedVillage || k == crowdedVillage+1 {
			volunteers = 70
		}
		people = append(people, volunteersOf(k, volunteers)...)
		people = append(people,
			&inhabitant{id: alerts.PersonID(fmt.Sprint("leader-", k)), number: fmt.Sprint("1370000000", k), role: alerts.GridLeader, home: floodVillage(k), village: floodVillage(k)},
			&inhabitant{id: alerts.PersonID(fmt.Sprint("old-", k)), number: lifelineNumber(k), role: alerts.Reporter, home: floodVillage(k), lifeline: fmt.Sprintf("东街%d号", k+1)},
		)
	}
	for k := range 2 {
		people = append(people, &inhabitant{id: alerts.PersonID(fmt.Sprint("officer-", k)), number: fmt.Sprint("1350000000", k), role: alerts.Officer, home: post})
	}
	n.exchangeCounty = openExchangeCounty(t, n.ways, people, n.react)
	n.prepareOrders()
	n.began = time.Now()
	n.lineSince, n.modemSince = n.began, n.began
	n.tell("%d lines with %d calls a day; %d texts a day", n.ways.SIP.Lines, *n.ways.SIP.CallsPerDay, *n.ways.SMSPerDay)
	return n
}

// lifelineNumber is a landline in even villages, and a mobile in odd ones.
func lifelineNumber(village int) string {
	return fmt.Sprint([]string{"0316660000", "1590000000"}[village%2], village)
}

func oneOf[T any](rng *rand.Rand, choices ...T) T { return choices[rng.IntN(len(choices))] }

// react depends on the seed, the person and the matter alone, whatever the order of the calls.
func (n *night) react(c lineCall) reaction {
	h := fnv.New64a()
	fmt.Fprint(h, c.to, c.why, c.about)
	luck := rand.New(rand.NewPCG(n.seed, h.Sum64())).IntN(100)
	return reactionBy(c, luck)
}

// reactionBy takes a luck from 0 to 99. Few come to an alarm in an even village, so that it goes on calling.
func reactionBy(c lineCall, luck int) reaction {
	var one, two, listen int // in a hundred
	switch {
	case c.to == wrongNumber:
	case c.why == forWarning && luck < 15:
		return []reaction{pressesAtOnce, pressesAtOnce, hangsUpEarly}[luck%3]
	case c.why == forWarning:
		one, two, listen = 85, 3, 2
	case c.why == forClosing:
		listen = 70
	case c.about.village != "" && lastDigits(c.about.village)%2 == 0:
		one, two, listen = 2, 10, 10
	default:
		one, two, listen = 35, 10, 10
	}
	switch {
	case luck < one:
		return pressesOne
	case luck < one+two:
		return pressesTwo
	case luck < one+two+listen:
		return listens
	}
	return letsItRing
}

// between returns a time from now on, in whole seconds.
func (n *night) between(earliest, latest time.Duration) time.Time {
	return time.Now().Add(earliest + time.Duration(n.rng.Int64N(int64(latest-earliest))).Truncate(time.Second))
}

func (n *night) at(when time.Time, do func()) {
	n.agenda = append(n.agenda, plannedStep{when, do})
	slices.SortStableFunc(n.agenda, func(a, b plannedStep) int { return a.at.Compare(b.at) })
}

// tell adds to the story, which a night that fails prints.
func (n *night) tell(format string, args ...any) {
	n.story = append(n.story, clockOf(time.Now())+" "+fmt.Sprintf(format, args...))
}

// broke reports the first few breaches of each kind.
func (n *night) broke(promise, format string, args ...any) {
	n.t.Helper()
	n.faults[promise]++
	n.printed[format]++
	if n.printed[format] <= 3 {
		n.t.Errorf("%s: %s", promise, fmt.Sprintf(format, args...))
	}
}

// plan puts most of the night into the minutes after the villages are asked, while the line is full.
func (n *night) plan() {
	changed, again, ended := n.between(22*time.Minute, 28*time.Minute), n.between(44*time.Minute, 48*time.Minute), n.between(55*time.Minute, 62*time.Minute)
	n.planOrders(changed, again, ended)
	busy := func() time.Time {
		return n.between(0, 5*time.Minute).Add(oneOf(n.rng, n.began, n.began, changed, changed, again, ended).Sub(n.began))
	}
	n.planFire(floodVillage(crowdedVillage), n.between(14*time.Minute, 16*time.Minute), 12*time.Minute)
	for _, village := range n.rng.Perm(floodBoxes)[:5] {
		if village != crowdedVillage {
			n.planFire(floodVillage(village), busy(), time.Until(n.between(40*time.Second, 8*time.Minute)))
		}
	}
	for _, village := range n.rng.Perm(floodBoxes)[:5] {
		n.planLifeline(village, busy())
	}
	for k := range 40 {
		n.planWords(k, n.between(time.Minute, 65*time.Minute))
	}
	n.planOutages(busy(), busy())
}

func (n *night) planOutages(gateway, modem time.Time) {
	n.at(gateway, func() {
		n.tell("the gateway restarts")
		n.gateway.powerOff()
		n.lineSince, n.gatewayFailed = time.Time{}, time.Now()
	})
	n.at(gateway.Add(time.Until(n.between(10*time.Second, 90*time.Second))), func() {
		n.tell("the gateway is back")
		n.gateway.powerOn()
		n.lineSince = time.Now()
	})
	hangs := n.rng.IntN(2) == 0
	n.at(modem, func() {
		n.tell("the modem fails (it hangs: %v)", hangs)
		if hangs {
			n.card.SetSilent(true)
		} else {
			n.card.Unplug()
		}
		n.modemSince = time.Time{}
	})
	n.at(modem.Add(time.Until(n.between(time.Minute, 6*time.Minute))), func() {
		n.tell("the modem is back")
		n.card.SetSilent(false)
		n.card.Plug()
		n.modemSince = time.Now()
	})
}

func (n *night) planFire(village string, at time.Time, lasts time.Duration) {
	var fire alerts.IncidentID
	n.at(at, func() {
		fire = n.raiseFire(village)
		n.tell("the desk raises a fire in %s", village)
	})
	if lasts > 3*time.Minute {
		n.at(at.Add(157*time.Second), func() { n.callAgain(n.alarms[topic{"fire", village}]) })
	}
	n.at(at.Add(lasts), func() {
		n.dispatcherDoes(fire, &alerts.StoodDown{})
		n.tell("the desk ends the fire in %s", village)
	})
}

// callAgain presses 再叫一遍, which names those who have not answered in waves of 20.
func (n *night) callAgain(a *nightAlarm) {
	var silent []alerts.PersonID
	for p := range a.summoned {
		silent = append(silent, p.id)
	}
	slices.Sort(silent)
	wave := a.Waves[len(a.Waves)-1]
	for named := range slices.Chunk(silent, 20) {
		wave.Number++
		n.dispatcherDoes(a.ID, &alerts.WaveCalled{Number: wave.Number, Ring: wave.Ring, To: named})
		a.again[wave.Number] = true
	}
	n.tell("the desk calls %d people again for the %s", len(silent), a.about)
}

// play looks at the county once a second.
func (n *night) play() {
	for tick := n.began; tick.Before(n.began.Add(nightLasts)) || n.endsGoOn(); tick = tick.Add(time.Second) {
		time.Sleep(time.Until(tick))
		n.look()
		for len(n.agenda) > 0 && !n.agenda[0].at.After(time.Now()) {
			step := n.agenda[0]
			n.agenda = n.agenda[1:]
			step.do()
		}
	}
	n.checkDrops()
	n.checkClosingCalls()
	n.checkEnds()
	n.checkTexts()
	n.checkBudgets()
	for _, in := range n.unheard {
		n.broke(everyWord, "%s is still nowhere", in)
	}
	n.summarise()
}

func (n *night) summarise() {
	counts := map[string]int{}
	for _, c := range n.calls {
		counts[[]string{"warning", "alarm", "closing"}[c.why]]++
		if !c.dropped.IsZero() {
			counts["hung up"]++
		}
	}
	n.t.Logf("calls %v; %d texts; %d alarms; checked %v", counts, len(n.texts()), len(n.alarms), n.checked)
	if n.t.Failed() {
		for _, line := range n.story {
			n.t.Log(line)
		}
		n.t.Logf("breaches %v; again: go test ./node -run TestOneNightAtTheExchange -seeds 1 -seed %d", n.faults, n.seed)
	}
}
