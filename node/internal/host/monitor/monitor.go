// Package monitor collects what an operator sees of a station: its log, troubles, metrics and debug bundle. It knows no
// other part of the station: each registers what it has to report, and what must stay out of a bundle.
//
// The rule not to break: a bundle goes to people outside the county, so nothing personal and no secret may get into it.
package monitor

import (
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
)

// Monitor is one station's registry. Everything is registered while the station starts, by one goroutine.
type Monitor struct {
	station prometheus.Labels
	metrics *prometheus.Registry
	dropped *prometheus.CounterVec

	log, private *zap.Logger
	recent       recentLog
	shed         shedding

	troubles []func() []Trouble
	hidden   []func(*config.Station)
	files    []debugPart
}

// New returns the monitor of a station that logs to log.
func New(station alerts.StationID, log *zap.Logger) *Monitor {
	m := &Monitor{station: prometheus.Labels{"station": string(station)}, metrics: prometheus.NewRegistry()}
	m.dropped = newDropped(m.station)
	m.metrics.MustRegister(m.dropped)
	m.log, m.private = m.shed.log(m.recent.logger(log)), m.shed.log(log)
	return m
}

// Log returns the station's logger. Its latest lines are in a bundle.
func (m *Monitor) Log() *zap.Logger { return m.log }

// PrivateLog returns a logger whose lines are in no bundle, for what may name a person or hold a password.
func (m *Monitor) PrivateLog() *zap.Logger { return m.private }

// English returns the English of each text.
func English(texts []alerts.Text) (out []string) {
	for _, t := range texts {
		out = append(out, t.En)
	}
	return out
}
