package monitor

import "hivemesh/alerts"

// Trouble is something wrong at a station that an admin in the office has to see to.
type Trouble struct {
	Code string      // stable, in snake_case: programs and metrics use it
	Text alerts.Text // what is wrong, and what to do
}

// Trouble registers a source of troubles. It must not block, and must name no person.
func (m *Monitor) Trouble(f func() []Trouble) { m.troubles = append(m.troubles, f) }

// Troubles returns what all sources have now.
func (m *Monitor) Troubles() (out []Trouble) {
	for _, f := range m.troubles {
		out = append(out, f()...)
	}
	return out
}
