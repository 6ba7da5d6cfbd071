package outage

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// troubleAfter is how long a trouble lasts before the admins are told. Every station reports within that time.
	troubleAfter = 10 * time.Minute
	// silentAfter replaces troubleAfter for a station that is out of reach.
	silentAfter = 2 * time.Hour
	// steadyFor replaces backFor once a trouble has come back within a day, so that one that comes and goes keeps its incident.
	steadyFor = 6 * time.Hour
	// maxPerDay limits the incidents of one kind in a day of the county's calendar.
	maxPerDay = 3
)

// spell is a time in which one station has one kind of trouble. Its times are this machine's.
type spell struct {
	since, last time.Time
	orEarlier   bool // it may have begun before this station was looking
	relapse     bool
}

func (k kind) lasted(s spell) bool { return s.last.Sub(s.since) >= cmp.Or(k.after, troubleAfter) }

func (k kind) over(s spell) bool {
	if s.relapse {
		return time.Since(s.last) > steadyFor
	}
	return time.Since(s.last) > cmp.Or(k.quiet, backFor)
}

// tracker follows one kind of trouble in the whole county. The county has one open incident of a kind: when a further station
// gets the trouble, and after askAgain, a new one replaces it.
type tracker struct {
	kind
	start    time.Time // when this station began to decide
	incident func(alerts.IncidentID) (*alerts.Incident, bool)
	spells   map[alerts.StationID]spell
}

// knows reports whether a station's row tells if it has this trouble now.
func (k kind) knows(s api.StationHealth, now time.Time) bool {
	if k.name == silence {
		return s.State != api.StationUnknown
	}
	return s.State == api.StationUp && s.ReportedAt != nil && now.Sub(time.Time(*s.ReportedAt)) < troubleAfter
}

// observe notes who has the trouble. A station that does not report keeps a lasting one, until it loses its box.
func (t *tracker) observe(stations []api.StationHealth, now time.Time) {
	spells := map[alerts.StationID]spell{}
	for _, s := range stations {
		one := t.spells[s.ID]
		switch {
		case s.State == api.StationPlanned && t.at(s) == "":
			continue
		case !t.knows(s, now):
			if t.lasted(one) && !t.over(one) {
				one.last = time.Now()
			}
		case t.at(s) == "":
		case t.over(one):
			one = spell{since: time.Now(), last: time.Now(), orEarlier: time.Since(t.start) < cmp.Or(t.quiet, backFor), relapse: t.lasted(one)}
		default:
			one.last = time.Now()
		}
		if time.Since(one.last) < day {
			spells[s.ID] = one
		}
	}
	t.spells = spells
}

// due returns the incident to raise and its stations, the new ones first; none if the admins have been told of all.
func (t *tracker) due(stations []api.StationHealth, now time.Time) (alerts.IncidentID, []api.StationHealth) {
	if len(t.spells) == 0 {
		return "", nil
	}
	latest, free := t.asked(now)
	var fresh, rest []api.StationHealth
	for _, s := range stations {
		switch one := t.spells[s.ID]; {
		case t.at(s) == "":
		case t.lasted(one) && !one.isAnsweredBy(latest, now):
			fresh = append(fresh, s)
		default:
			rest = append(rest, s)
		}
	}
	if len(fresh) == 0 || free == "" {
		return "", nil
	}
	return free, append(fresh, rest...)
}

// asked returns the latest incident within askAgain, or nil, and the id of today's next one, if the day has one left.
func (t *tracker) asked(now time.Time) (latest *alerts.Incident, free alerts.IncidentID) {
	for ago := time.Duration(0); ago <= askAgain; ago += day {
		for n := maxPerDay; n > 0; n-- {
			id := series{fmt.Sprint(t.category(), "|", n), day, time.DateOnly}.id(now.Add(-ago))
			i, taken := t.incident(id)
			if taken && i.IsTrouble() && now.Sub(i.RaisedAt) < askAgain {
				return i, free
			}
			if !taken && ago == 0 {
				free = id
			}
		}
	}
	return nil, free
}

// isAnsweredBy reports whether an incident was raised during the spell, and is open or was closed by an admin.
func (s spell) isAnsweredBy(i *alerts.Incident, now time.Time) bool {
	if i == nil || i.Status.Closed() && i.Latest[alerts.FieldOutcome].By == "" {
		return false
	}
	return s.orEarlier || now.Sub(i.RaisedAt) < time.Since(s.since)+interval/2 // the margin is for the look that did both
}

// ended returns why an open incident of this kind is to be cancelled; empty while it stays.
func (t *tracker) ended(i *alerts.Incident, stations []api.StationHealth, now time.Time) string {
	if latest, _ := t.asked(now); latest != nil && latest.ID != i.ID {
		return "已有新的提醒代替这一条"
	}
	lasts := func(s api.StationHealth) bool {
		one, seen := t.spells[s.ID]
		if !seen { // after a restart, only the incident says whose report to wait for
			return s.ID == i.Home() && s.State != api.StationPlanned && !t.knows(s, now)
		}
		return !t.over(one)
	}
	if time.Since(t.start) < max(t.quiet, troubleAfter) || slices.ContainsFunc(stations, lasts) {
		return ""
	}
	return "已经没有站点报告这个故障"
}
