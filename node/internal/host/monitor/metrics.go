package monitor

import "github.com/prometheus/client_golang/prometheus"

// Metrics returns the registry that /metrics serves.
func (m *Monitor) Metrics() *prometheus.Registry { return m.metrics }

// Gauge registers a gauge of this station. f must not block.
func (m *Monitor) Gauge(name, help string, f func() float64) {
	m.metrics.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help, ConstLabels: m.station}, f))
}

// Counter registers a counter of this station. f must not block.
func (m *Monitor) Counter(name, help string, f func() float64) {
	m.metrics.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{Name: name, Help: help, ConstLabels: m.station}, f))
}

// Sample reports one value of a metric, with the values of its labels.
type Sample func(value float64, labels ...string)

// Gauges registers a gauge with labels. each reports all its present values.
func (m *Monitor) Gauges(name, help string, labels []string, each func(Sample)) {
	m.metrics.MustRegister(family{prometheus.NewDesc(name, help, labels, m.station), prometheus.GaugeValue, each})
}

// Counters is Gauges for a counter.
func (m *Monitor) Counters(name, help string, labels []string, each func(Sample)) {
	m.metrics.MustRegister(family{prometheus.NewDesc(name, help, labels, m.station), prometheus.CounterValue, each})
}

// Flag is the value of a gauge that is on or off.
func Flag(on bool) float64 {
	if on {
		return 1
	}
	return 0
}

// family is a prometheus.Collector for one metric with labels.
type family struct {
	desc *prometheus.Desc
	kind prometheus.ValueType
	each func(Sample)
}

func (f family) Describe(ch chan<- *prometheus.Desc) { ch <- f.desc }

func (f family) Collect(ch chan<- prometheus.Metric) {
	f.each(func(value float64, labels ...string) {
		ch <- prometheus.MustNewConstMetric(f.desc, f.kind, value, labels...)
	})
}
