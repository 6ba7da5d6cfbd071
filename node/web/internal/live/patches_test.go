package live

import (
	"fmt"
	"syscall"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/web/internal/session"
)

// BenchmarkOneMoreEvent is what the hub spends on one more line of an incident for one socket: disclosure and encoding.
func BenchmarkOneMoreEvent(b *testing.B) {
	bodies := map[string]func(n int) alerts.Body{
		"note": func(int) alerts.Body { return &alerts.Note{Words: "明天上午九点到村委会再说"} },
		"clue": func(n int) alerts.Body {
			at := alerts.Point{Lon: village.Lon + float64(n)/1e5, Lat: village.Lat}
			return &alerts.Clue{Seen: n%3 > 0, Place: alerts.Place{Point: &at}, SeenAt: time.Now().UTC(), Words: "往东去了"}
		},
	}
	for kind, body := range bodies {
		st := newStubStation()
		st.rules.Moves[alerts.KindNote], st.rules.Moves[alerts.KindClue] = st.rules.Moves[alerts.KindRaised], st.rules.Moves[alerts.KindRaised]
		if category := st.rules.Categories["abduction"]; kind == "clue" {
			category.Chase = alerts.OnFoot
			st.rules.Categories["abduction"] = category
		}
		in, views := st.raise(1), []*alerts.Incident{}
		for n := range 1020 {
			st.put(in, alerts.PersonID(fmt.Sprint("v", n%50)), body(n))
			st.record()
			views = append(views, st.views[in])
		}
		for _, role := range []alerts.Role{alerts.Dispatcher, alerts.Volunteer} {
			for _, patches := range []bool{false, true} {
				for _, from := range []int{10, 1000} {
					b.Run(fmt.Sprintf("%s/%s/patches=%v/%d", kind, role, patches, from), func(b *testing.B) {
						s := &socket{patches: patches, who: &session.Principal{Listener: alerts.Listener{Subject: alerts.Subject{Person: "p", Roles: []alerts.Role{role}}}}}
						benchmarkStates(b, stillHub(st), s, views[from-1:from+alerts.PageLines])
					})
				}
			}
		}
	}
}

// benchmarkStates sends all views but the first in turn, again and again.
func benchmarkStates(b *testing.B, h *Hub, s *socket, views []*alerts.Incident) {
	send := func(i *alerts.Incident) int {
		return h.appendIncidentLocked(s, newState{encoded: h.encodedLocked(i)}, nil)[0].size()
	}
	send(views[0])
	first, bytes := h.held.get(views[0].ID, s.slot), 0
	b.ReportAllocs()
	began := processorTime()
	for n := 0; b.Loop(); n = (n + 1) % (len(views) - 1) {
		if n == 0 {
			h.held.set(views[0].ID, s.slot, first)
		}
		bytes += send(views[n+1])
	}
	b.ReportMetric(float64(bytes)/float64(b.N), "sent-B/op")
	b.ReportMetric(float64(processorTime()-began)/float64(b.N), "cpu-ns/op")
}

// processorTime does not count the time in which a busy machine runs other programs.
func processorTime() time.Duration {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // fails only for a wrong argument
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
