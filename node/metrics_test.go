package node

import (
	"testing"
	"time"
)

// figure returns a station's Prometheus metric, or -1 if there is none.
func (m *mesh) figure(at, name string) float64 {
	m.t.Helper()
	all, err := m.nodes[at].monitor.Metrics().Gather()
	if err != nil {
		m.t.Fatal(err)
	}
	for _, f := range all {
		if f.GetName() == name {
			return f.GetMetric()[0].GetGauge().GetValue()
		}
	}
	return -1
}

// TestTheLeaderMetric: one station leads and the others see it; an isolated one sees no leader.
func TestTheLeaderMetric(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		m.eventually(time.Minute, "all know who leads", func() bool {
			leads := 0
			for _, s := range m.stations {
				switch m.figure(s, "hive_record_leader") {
				case 0:
					return false
				case 2:
					leads++
				}
			}
			return leads == 1
		})
		if m.figure(post, "hive_certificate_expires_seconds") != 0 || m.figure(post, "hive_build_info") != 1 {
			t.Error("a demo has no certificate, and every program a version")
		}
		for _, s := range m.stations[1:] {
			m.stop(s)
		}
		m.eventually(time.Minute, "nobody leads", func() bool { return m.figure(post, "hive_record_leader") == 0 })
	})
}
