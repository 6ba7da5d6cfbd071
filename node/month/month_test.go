package month_test

import (
	"flag"
	"testing"

	"hivemesh/configs"
	"hivemesh/node/month"
)

var (
	whole = flag.Bool("month", false, "play the whole month, twice, and once more with links cut and leaders killed")
	storm = flag.Uint64("storm", 1, "the seed of that weather")
)

func shipped(t *testing.T) *month.Script {
	t.Helper()
	b, err := configs.Scenarios.ReadFile("scenarios/month.yaml")
	if err != nil {
		t.Fatal(err)
	}
	s, err := month.Load(b)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// played is the outcome of one replay.
type played struct {
	*month.Result
	observed *month.Observed
	met      map[string]int // faults that occurred, by kind
}

// play replays the script in a county and checks what must hold in every replay: no allowed action failed and no forbidden
// one was accepted, all stations have the same record and fold, and so has a station after a restart.
func play(t *testing.T, s *month.Script, weatherSeed uint64) (out played) {
	t.Helper()
	want, err := s.Count()
	if err != nil {
		t.Fatal(err)
	}
	inCounty(t, func(c *county) {
		t, ctx := c.t, c.t.Context()
		var o month.Options
		w := newWeather(c, weatherSeed, breaksEvery)
		if weatherSeed > 0 {
			o.Before = w.before
		}
		p, err := month.Play(ctx, s, c, o)
		if err != nil {
			t.Fatal(err)
		}
		c.rest(s)
		observed, err := month.Observe(ctx, s, c)
		if err != nil {
			t.Fatal(err)
		}
		calm := weatherSeed == 0
		wrong := append(p.Failures, s.Check(p, observed, calm)...)
		wrong = append(wrong, want.Diff(observed.Count(), calm)...)
		report, err := s.CheckReport(ctx, c, calm)
		if err != nil {
			t.Fatal(err)
		}
		wrong = append(wrong, report...)
		if calm {
			wrong = append(wrong, s.OffSchedule(p, observed, c.begin)...)
		}
		for _, text := range wrong {
			t.Error(text)
		}
		c.foldsAlike()
		out = played{p, observed, w.met}
	})
	return out
}

func (p played) log(t *testing.T) {
	t.Helper()
	t.Logf("%d actions on the record, %d refused as they had to be; made again: %v; broken: %v", p.Accepted, p.Refused, p.Retries, p.met)
	for _, line := range p.observed.Count().Lines(true) {
		t.Log(line)
	}
	t.Logf("state %s", p.observed.Hash())
}

// A month with one incident of each course. The clocks are advanced together while nobody acts, so this also tests that
// stations ask their peers for the time again, not only at first contact.
func TestEachCourse(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	play(t, shipped(t).OnePerCourse(), 0).log(t)
}

// The whole month twice gives the same state; with faults it gives the same counts.
func TestTheMonth(t *testing.T) {
	if !*whole {
		t.Skip("make month plays it")
	}
	s := shipped(t)
	first := play(t, s, 0)
	first.log(t)
	if again := play(t, s, 0); again.observed.Hash() != first.observed.Hash() {
		t.Errorf("the same month came to another state: %s and %s", first.observed.Hash(), again.observed.Hash())
		for _, text := range first.observed.Diff(again.observed) {
			t.Error(text)
		}
	}
	stormy := play(t, s, *storm)
	stormy.log(t)
}
