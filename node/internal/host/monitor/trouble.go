package monitor

import "hivemesh/alerts"

// Trouble is one entry of the station's list of what is wrong. Its card, hive status and the admins' reminders all show this list.
type Trouble struct {
	// Code is stable, in snake_case. Programs and metrics use it, and all stations with one code share one reminder.
	Code string
	// Text goes to other stations and into bundles, so it names no person. Its first sentence says what does not work for whom,
	// and is the title of the reminder. The rest says what to do; a village's box has no shell.
	Text alerts.Text
	// Detail is for the operator of this station alone, and may name people.
	Detail alerts.Text
}

// Troublef returns a trouble whose text is formatted as by alerts.Textf.
func Troublef(code, zh, en string, args ...any) Trouble {
	return Trouble{Code: code, Text: alerts.Textf(zh, en, args...)}
}

// With returns t with more detail.
func (t Trouble) With(details ...alerts.Text) Trouble {
	for _, d := range details {
		t.Detail = alerts.Text{Zh: t.Detail.Zh + "\n  " + d.Zh, En: t.Detail.En + "\n  " + d.En}
	}
	return t
}

// InFull returns the text, and each detail on a line of its own.
func (t Trouble) InFull() alerts.Text {
	return alerts.Text{Zh: t.Text.Zh + t.Detail.Zh, En: t.Text.En + t.Detail.En}
}

// Trouble registers a source of troubles. It is asked every few seconds, and must not block.
func (m *Monitor) Trouble(f func() []Trouble) { m.troubles = append(m.troubles, f) }

// Troubles returns what all sources have now.
func (m *Monitor) Troubles() (out []Trouble) {
	for _, f := range m.troubles {
		out = append(out, f()...)
	}
	return out
}

// Warnings returns the troubles in full and in English, for programs.
func (m *Monitor) Warnings() (out []string) {
	for _, t := range m.Troubles() {
		out = append(out, t.InFull().En)
	}
	return out
}
