package live

import "time"

// movement tells a device that is carried from one that lies still and wavers. Of a person's devices, the one that moved
// last gives the position.
type movement struct {
	from fix       // the most accurate fix since the device last moved
	at   time.Time // when it last moved; zero: it has reported nothing
}

// note takes the device's next fix. The device has moved if the errors of both fixes cannot explain their distance.
func (m *movement) note(next fix) {
	errs := float64(m.from.accuracy + next.accuracy)
	if next.byHand {
		errs = 0
	}
	switch {
	case m.at.IsZero(), m.from.point.Distance(next.point) > errs:
		m.from, m.at = next, next.at
	case next.accuracy < m.from.accuracy, m.from.accuracy == 0:
		m.from = next
	}
}
