// Package monitor collects what an operator sees of a station: its log, warnings, metrics and debug bundle. It knows no
// other part of the station: each registers what it has to report, and what must stay out of a bundle.
//
// The rule not to break: a bundle goes to people outside the county, so nothing personal and no secret may get into it.
package monitor

import (
	"slices"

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

	warnings, personal []func() []alerts.Text
	troubles           []func() []Trouble
	hidden             []func(*config.Station)
	files              []debugPart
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

// Warn registers a source of warnings for the operator. It must not block, and must name no person.
func (m *Monitor) Warn(f func() []alerts.Text) { m.warnings = append(m.warnings, f) }

// WarnPersonal is Warn for warnings that may name people. They are in no bundle.
func (m *Monitor) WarnPersonal(f func() []alerts.Text) { m.personal = append(m.personal, f) }

// WarningTexts returns all that needs the operator's attention although the station works.
func (m *Monitor) WarningTexts() []alerts.Text { return collect(slices.Concat(m.warnings, m.personal)) }

// Warnings is WarningTexts in English, for programs.
func (m *Monitor) Warnings() []string { return English(m.WarningTexts()) }

// ImpersonalWarnings returns the warnings that may leave the county.
func (m *Monitor) ImpersonalWarnings() []alerts.Text { return collect(m.warnings) }

func collect(sources []func() []alerts.Text) (out []alerts.Text) {
	for _, f := range sources {
		out = append(out, f()...)
	}
	return out
}

// English returns the English of each text.
func English(texts []alerts.Text) (out []string) {
	for _, t := range texts {
		out = append(out, t.En)
	}
	return out
}
