package node

import (
	"bytes"
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify/sipline/siptest"
)

const (
	burningVillages, calledEach = 20, 25
	queuedCalls                 = burningVillages * calledEach
)

var callLength = flag.Duration("call-length", 25*time.Second, "how long each call of BenchmarkLine lasts, up to 25s")

// BenchmarkLine has a post call 500 people for 20 fires. SIPp picks up, echoes the sound, and presses 2 after 25 s; the calls are
// timed and counted there. Before and during the calls, the desk raises two red alerts a second and times the station's answer.
func BenchmarkLine(b *testing.B) {
	for _, lines := range []int{30, 80} {
		b.Run(fmt.Sprint(lines), func(b *testing.B) {
			for b.Loop() {
				benchmarkLine(b, lines)
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

func benchmarkLine(b *testing.B, lines int) {
	gateway := siptest.SIPp(b, siptest.PressKey, "-d", fmt.Sprint(callLength.Milliseconds()), "-key", "digit", "2", "-rtp_echo")
	p, villages := postWithVolunteers(b, &config.SIP{Gateway: gateway.Addr, Listen: siptest.FreeAddr(), Lines: lines, CallsPerDay: new(2 * queuedCalls)})
	p.recordTones(5 * time.Second) // said three times, the message outlasts the call
	timeAlerts(b, p, "idle", 2**callLength, func() bool { return false })

	var fires []alerts.IncidentID
	for _, village := range villages {
		fires = append(fires, p.raise(api.RaiseRequest{Category: "fire", Place: &alerts.Place{Point: p.n.PlaceOf(village)}}))
	}
	siptest.Await(b, "the first call", func() bool { return strings.Contains(gateway.Log(), "begin ") })
	ideal := time.Duration((queuedCalls+lines-1)/lines) * *callLength
	timeAlerts(b, p, "calling", 2*ideal+time.Minute, func() bool { return readCalls(gateway.Log()).done() })
	c := readCalls(gateway.Log())
	if !c.done() {
		b.Fatalf("%d calls to %d people began and %d ended", len(c.begins), len(c.called), len(c.ends))
	}
	siptest.Await(b, "every key is an answer", func() bool {
		answers := 0
		for _, in := range fires {
			i, _ := p.n.Incident(in)
			answers += len(i.Answers)
		}
		return answers >= len(c.ends)
	})
	whole := c.ends[len(c.begins)-1] - c.begins[0]
	b.ReportMetric(slices.Max(c.begins)-c.begins[0], "last-begins-s")
	b.ReportMetric(whole, "last-ends-s")
	b.ReportMetric(whole/ideal.Seconds(), "ratio")
	b.ReportMetric(float64(len(c.begins)), "calls")
	b.ReportMetric(float64(c.atOnce), "at-once")
}

// postWithVolunteers opens a county of villages without a box. The ring of a fire there never widens beyond its village.
func postWithVolunteers(b *testing.B, line *config.SIP) (p *linePost, villages []alerts.StationID) {
	stations := []byte("\nstations:\n")
	for k := range burningVillages {
		villages = append(villages, alerts.StationID(fmt.Sprint("east-", k)))
		stations = fmt.Appendf(stations, "  - {id: %s, name: 东%d村, kind: village, cell: yongqing, township: 韩村镇, place: {lon: %.2f, lat: %.2f}}\n",
			villages[k], k, 116.65+0.05*float64(k%5), 39.2+0.05*float64(k/5))
	}
	p = openLinePost(b, line, Tables{
		County: bytes.Replace(configs.County, []byte("\nstations:\n"), stations, 1),
		Rules:  bytes.ReplaceAll(configs.Rules, []byte("rings: [1000, 3000, 8000, 1000000]"), []byte("rings: [1000]")),
	}, zap.NewNop())
	for v, village := range villages {
		var people []api.PersonChange
		for k := v * calledEach; k < (v+1)*calledEach; k++ {
			people = append(people, api.PersonChange{
				ID: alerts.PersonID(fmt.Sprint("p-", k)), Name: new(fmt.Sprint("志愿者", k)), Phone: new(fmt.Sprint(13_600_000_000 + k)), Grants: roles(alerts.Volunteer),
			})
		}
		p.change(string(village), people...)
	}
	return p, villages
}

// timeAlerts raises and stands down alerts where nobody has a telephone, until done or for at most limit.
func timeAlerts(b *testing.B, p *linePost, name string, limit time.Duration, done func() bool) {
	var took []float64
	tick := time.Tick(503 * time.Millisecond) // out of step with the calls, so that alerts meet their bursts too
	for end := time.Now().Add(limit); time.Now().Before(end) && !done(); <-tick {
		began := time.Now()
		answer, err := p.desk.WithWait(0).Raise(b.Context(), api.RaiseRequest{Category: "emergency", Place: new(place(xinzhuang))})
		took = append(took, time.Since(began).Seconds()*1e3)
		p.must(err)
		p.standDown(answer.Incident)
	}
	slices.Sort(took)
	b.ReportMetric(took[len(took)/2], name+"-p50-ms")
	b.ReportMetric(took[len(took)-1], name+"-worst-ms")
}

// gatewayCalls are the calls until everybody has had one. Some have had two by then: a fire to which nobody comes calls
// neighbours by name.
type gatewayCalls struct {
	begins, ends []float64 // seconds
	called       map[string]bool
	atOnce       int
}

func (c gatewayCalls) done() bool {
	return len(c.called) == queuedCalls && len(c.ends) >= len(c.begins)
}

// readCalls reads the log of siptest.PressKey.
func readCalls(log string) gatewayCalls {
	c := gatewayCalls{called: map[string]bool{}}
	for line := range strings.Lines(log) {
		var what, to string
		var ms float64
		_, _ = fmt.Sscan(line, &what, &ms, &to)
		switch {
		case what == "begin" && len(c.called) < queuedCalls:
			c.begins, c.called[to] = append(c.begins, ms/1e3), true
		case what == "end":
			c.ends = append(c.ends, ms/1e3)
		}
		c.atOnce = max(c.atOnce, len(c.begins)-len(c.ends))
	}
	return c
}
