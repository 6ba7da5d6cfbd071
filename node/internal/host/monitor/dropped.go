package monitor

import "github.com/prometheus/client_golang/prometheus"

func newDropped(station prometheus.Labels) *prometheus.CounterVec {
	return prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "hive_dropped_total", Help: "Signals, texts, calls and messages that a filter or limit held back, by way and reason.", ConstLabels: station,
	}, []string{"way", "reason"})
}

// Dropped counts one message that a filter or limit has held back. Way and reason are fixed words, never what somebody sent.
// Any goroutine may call it.
func (m *Monitor) Dropped(way, reason string) { m.dropped.WithLabelValues(way, reason).Inc() }
