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
	"hivemesh/node/internal/config"
	"hivemesh/node/internal/sipline/siptest"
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
	timeAlerts(b, p, "calling", 2*ideal+time.Minute, func() bool { return strings.Count(gateway.Log(), "\nend ") >= queuedCalls })
	reportCalls(b, gateway.Log(), ideal)
	siptest.Await(b, "every key is an answer", func() bool {
		return !slices.ContainsFunc(fires, func(in alerts.IncidentID) bool { i, _ := p.n.Incident(in); return len(i.Answers) != calledEach })
	})
}

// postWithVolunteers opens a county of villages without a box. A fire there calls only its own village, so that each person gets one call.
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

// reportCalls reads the log of siptest.PressKey.
func reportCalls(b *testing.B, log string, ideal time.Duration) {
	var begins, ends []float64
	called, most := map[string]bool{}, 0
	for line := range strings.Lines(log) {
		var what, to string
		var ms float64
		_, _ = fmt.Sscan(line, &what, &ms, &to)
		switch what {
		case "begin":
			begins, called[to] = append(begins, ms/1e3), true
		case "end":
			ends = append(ends, ms/1e3)
		}
		most = max(most, len(begins)-len(ends))
	}
	if len(called) != queuedCalls || len(begins) != queuedCalls || len(ends) != queuedCalls {
		b.Fatalf("%d calls to %d people began and %d ended, want %d", len(begins), len(called), len(ends), queuedCalls)
	}
	whole := slices.Max(ends) - begins[0]
	b.ReportMetric(slices.Max(begins)-begins[0], "last-begins-s")
	b.ReportMetric(whole, "last-ends-s")
	b.ReportMetric(whole/ideal.Seconds(), "ratio")
	b.ReportMetric(float64(most), "at-once")
}
