package node

import (
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
)

// BenchmarkFirstCalls has a post with 30 lines call 400 villages about a red warning, in virtual time. After two minutes a fire
// summons 50 volunteers, of whom three come, and it is over three minutes later. The time runs until the last village's first call
// has ended. The limit is the seconds of those first calls and of the fire's calls until then, divided by the lines.
func BenchmarkFirstCalls(b *testing.B) { benchmarkCalls(b, 0) }

// BenchmarkFirstCallsWithAnOrder is the same with a recording of 20 seconds. heard-s runs until the last village that picks up its
// first call has heard the recording out.
func BenchmarkFirstCallsWithAnOrder(b *testing.B) { benchmarkCalls(b, 20*time.Second) }

func benchmarkCalls(b *testing.B, order time.Duration) {
	for b.Loop() {
		// Virtual time needs a testing.T.
		test := testing.InternalTest{Name: b.Name(), F: func(t *testing.T) { synctest.Test(t, func(t *testing.T) { timeFirstCalls(t, b, order) }) }}
		if !testing.RunTests(func(_, _ string) (bool, error) { return true, nil }, []testing.InternalTest{test}) {
			b.FailNow()
		}
	}
	b.ReportMetric(0, "ns/op")
}

func timeFirstCalls(t *testing.T, b *testing.B, order time.Duration) {
	const lines, volunteers, fireAfter, fireLasts = 30, 50, 2 * time.Minute, 3 * time.Minute
	c := openExchangeCounty(t, sipLines(lines), append(floodCadres(), volunteersOf(0, volunteers)...), func(call lineCall) reaction {
		switch person := lastDigits(call.to); {
		case call.why == forWarning:
			return cadreReacts(person)
		case person%20 == 7:
			return pressesOne
		case person%10 == 3:
			return pressesTwo
		}
		return letsItRing
	})
	defer c.end()
	sent, draft := time.Now(), c.floodDraft(post, "centre", "red")
	if order > 0 {
		draft.Voice = c.record(order)
	}
	must(c.post.warnings.Send(t.Context(), c.desk, draft))
	time.Sleep(fireAfter)
	fire := c.raiseFire(floodVillage(0))
	time.Sleep(fireLasts)
	c.dispatcherDoes(fire, &alerts.StoodDown{})

	first := map[string]*lineCall{} // by village
	c.eventually(30*time.Minute, "each village has had a call", func() bool {
		c.readLine()
		for _, call := range c.calls {
			village := c.people[call.to].village
			if call.why == forWarning && call.whole() && !call.ended.IsZero() && first[village] == nil {
				first[village] = call
			}
		}
		return len(first) == floodVillages
	})
	var done, heard time.Time
	var needed time.Duration
	for _, call := range first {
		done, needed = later(done, call.ended), needed+call.takes(call.reply, 0)
		if call.heardOrder() {
			heard = later(heard, call.dialled.Add(pickUpTakes+call.orderEnd))
		} else if order > 0 && call.reply != letsItRing {
			t.Errorf("%s was picked up, and has not played the order", call)
		}
	}
	if order > 0 {
		b.ReportMetric(heard.Sub(sent).Seconds(), "heard-s")
	}
	time.Sleep(ringTakes)
	c.readLine()
	fireCalls, dropped := 0, 0
	for _, call := range c.calls {
		switch {
		case call.asked.After(done):
		case !call.whole():
			dropped++
		case call.why != forWarning:
			fireCalls, needed = fireCalls+1, needed+call.takes(call.reply, 0)
		}
	}
	took, limit := done.Sub(sent).Seconds(), needed.Seconds()/lines
	b.ReportMetric(took, "took-s")
	b.ReportMetric(limit, "limit-s")
	b.ReportMetric(took/limit, "ratio")
	b.ReportMetric(float64(fireCalls), "fire-calls")
	b.ReportMetric(float64(dropped), "dropped-calls")
}
