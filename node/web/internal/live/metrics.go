package live

import "github.com/prometheus/client_golang/prometheus"

// metrics are for Prometheus. Labels are frame types and reasons, never people or places.
type metrics struct {
	frames *prometheus.CounterVec
	closes *prometheus.CounterVec
}

func newMetrics(r prometheus.Registerer, clients func() int) *metrics {
	m := &metrics{
		frames: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "hive_frames_total", Help: "Incident frames queued for websockets, by type."}, []string{"type"}),
		closes: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "hive_sockets_closed_total", Help: "Websockets closed by the server, by reason."}, []string{"reason"}),
	}
	sockets := prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "hive_sockets", Help: "Websockets with an open session."}, func() float64 { return float64(clients()) })
	r.MustRegister(m.frames, m.closes, sockets)
	return m
}

func (m *metrics) closed(c CloseCode) { m.closes.WithLabelValues(c.Reason).Inc() }
func (m *metrics) dead()              { m.closes.WithLabelValues("silent").Inc() }

// delivered adds counts of frames by type, and clears them.
func (m *metrics) delivered(counts map[string]int) {
	for kind, n := range counts {
		m.frames.WithLabelValues(kind).Add(float64(n))
	}
	clear(counts)
}
