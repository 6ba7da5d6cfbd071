package alerts

import "time"

const (
	// AcceptWithin is the time within which a forecast expects answers.
	AcceptWithin = 90 * time.Second
	// enoughAlarms is the least number of past alarms for a forecast.
	enoughAlarms = 5
	// dayPart divides the day into three parts, which are compared separately if there are enough alarms in each.
	dayPart = 8 * time.Hour
)

// AcceptanceHistory says how past alarms of a category were answered, in total and never per person: how many devices
// got the first wave, and how many people accepted within AcceptWithin.
type AcceptanceHistory struct {
	Alarms   int
	Sent     int // includes desks and stations' screens, so that the rate is rather too low
	Accepted int
	Hours    bool // only alarms from the same part of the day
}

// Enough reports whether there are enough alarms for a forecast.
func (p AcceptanceHistory) Enough() bool { return p.Alarms >= enoughAlarms && p.Sent > 0 }

// Estimate returns how many of the reachable people will accept in time, or false if there are too few past alarms.
func (p AcceptanceHistory) Estimate(reachable int) (accept int, ok bool) {
	if !p.Enough() {
		return 0, false
	}
	return min(reachable, (reachable*p.Accepted+p.Sent/2)/p.Sent), true
}

// AlarmOutcome is the result of one past alarm. Sent is 0 for drills and alarms without receipts, which do not count.
type AlarmOutcome struct {
	Sent, Accepted int // in the first wave, as in AcceptanceHistory
}

func (i *Incident) alarmOutcome() (a AlarmOutcome) {
	if i.Raised.Drill || i.AlarmOpen() || len(i.Waves) == 0 {
		return a
	}
	for _, waves := range i.Receipts {
		a.Sent += waves[1].Sent
	}
	if a.Sent > 0 {
		a.Accepted = min(a.Sent, i.acceptedInTime())
	}
	return a
}

// AcceptanceHistoryOf adds up the past alarms of a category: those from the same part of the day as now if there are
// enough, otherwise all. now must be in the county's time zone.
func AcceptanceHistoryOf(list []IncidentHeader, category string, now time.Time) AcceptanceHistory {
	all, same := AcceptanceHistory{}, AcceptanceHistory{Hours: true}
	third := func(t time.Time) int { return int(time.Duration(t.In(now.Location()).Hour()) * time.Hour / dayPart) }
	for _, i := range list {
		if i.Category != category || i.AlarmOutcome.Sent == 0 {
			continue
		}
		all.add(i.AlarmOutcome)
		if third(i.RaisedAt) == third(now) {
			same.add(i.AlarmOutcome)
		}
	}
	if same.Enough() {
		return same
	}
	return all
}

func (p *AcceptanceHistory) add(a AlarmOutcome) {
	p.Alarms++
	p.Sent += a.Sent
	p.Accepted += a.Accepted
}

// acceptedInTime counts the people who accepted within AcceptWithin of the first wave, by the leader's time.
func (i *Incident) acceptedInTime() int {
	by := map[PersonID]bool{}
	for _, l := range i.Log {
		b, ok := l.Event.Body.(*Responded)
		if ok && b.Step == KindAccepted && l.Verdict.Accepted() && l.At.Sub(i.Waves[0].At) <= AcceptWithin {
			by[l.Event.Actor] = true
		}
	}
	return len(by)
}

// WouldCall reports whether an alarm of this category and place would call the listener in wave w. Dispatchers and
// stations' screens hear it too, but are not counted as responders.
func (r *Rules) WouldCall(category string, at Place, w Wave, who Listener) bool {
	if hasAnyRole(who.Roles, dispatchRoles) || hasAnyRole(who.Roles, kioskRoles) || !who.Duty {
		return false
	}
	return r.reaches(&Incident{Raised: Raised{Category: category, Place: at}}, &w, &who)
}
