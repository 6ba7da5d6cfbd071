package sim

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/sim/history"
)

// shownOnce checks "never twice": a device gets at most one frame for each wave of an incident and for each call for
// support, and only one for all waves that do not say "search continues".
func shownOnce(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	for device, of := range l.alarms {
		for in, pushes := range of {
			waves, calls, first := map[int]int{}, map[string]int{}, 0
			for _, p := range pushes {
				l.cases++
				switch {
				case p.Support != "":
					calls[p.Support]++
				case !p.Continues:
					first++
					waves[p.Wave]++
				default:
					waves[p.Wave]++
				}
			}
			for wave, n := range waves {
				if n > 1 {
					t.addf("%s sounded %d times for wave %d of %s", device, n, wave, in)
				}
			}
			for call, n := range calls {
				if n > 1 {
					t.addf("%s sounded %d times for call %.8s for support in %s", device, n, call, in)
				}
			}
			if first > 1 {
				t.addf("%s sounded for %d waves of %s that do not continue the search", device, first, in)
			}
		}
	}
	return bad
}

// reachAll checks "never miss": 10 s after the healing every connected device has the alarms that were open then and whose
// first wave is for its person; at the end of the run it has every open alarm of which any wave is.
func reachAll(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	first := func(in alerts.IncidentID) []alerts.WaveCalled { return l.waves[in][1][:1] }
	all := func(in alerts.IncidentID) (out []alerts.WaveCalled) {
		for _, list := range l.waves[in] {
			out = append(out, list[0])
		}
		return out
	}
	l.checkMissing(t, "10 s after the healing", l.Healed, l.Healed.Add(reachWithin), first)
	l.checkMissing(t, "in the end", l.Ended.Add(-reachWithin), l.Ended, all)
	return bad
}

func (l *indexedHistory) checkMissing(t *findings, when string, raisedBefore, by time.Time, waves func(alerts.IncidentID) []alerts.WaveCalled) {
	for _, link := range l.connected(by, time.Second) {
		who := l.people[link.Person]
		at := l.positionOf(who, by)
		for in, e := range l.raised {
			ask, ok := l.requestFor(e.Event)
			if !ok || ask.To.After(raisedBefore) || l.triedToEnd(in, by) || l.answered(who.ID, in, by) {
				continue
			}
			for _, w := range waves(in) {
				if !l.isCalled(who, at, in, w) || !l.recordedBefore(in, w, raisedBefore) {
					continue
				}
				l.cases++
				if !l.heard(link.Device, in, by) {
					t.addf("%s: %s, connected to %s, has no alarm of %s (%s), wave %d", when, link.Device, link.Station, in, ask.Client, w.Number)
					break
				}
			}
		}
	}
}

// recordedBefore reports whether a wave was recorded before a moment. The first wave comes with the alert itself.
func (l *indexedHistory) recordedBefore(in alerts.IncidentID, w alerts.WaveCalled, before time.Time) bool {
	if w.Number == 1 {
		return true
	}
	for _, cell := range l.cells {
		for _, e := range l.lines[cell] {
			if b, ok := e.Event.Body.(*alerts.WaveCalled); ok && e.Event.Incident == in && b.Number == w.Number && e.Verdict.Accepted() {
				return l.firstSeen(cell, e.Index).Before(before)
			}
		}
	}
	return false
}

func (l *indexedHistory) heard(device string, in alerts.IncidentID, by time.Time) bool {
	return slices.ContainsFunc(l.alarms[device][in], func(p Push) bool { return p.Support == "" && !p.At.After(by) })
}

// onlyEligible checks "least disclosure" on every frame: alarms go only to those whom the wave calls by role and place,
// incidents only to those concerned, with the fields of their class, and nobody with a public role gets the note of
// somebody else's alert.
func onlyEligible(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	for _, p := range l.Pushes {
		l.cases++
		who := l.people[p.Person]
		inside := has(who, full)
		settles := l.settles(who, p.Incident)
		if p.Secret && !inside && !settles && !l.wrote(who, p.Incident) {
			t.addf("%s (%v) received the note of an alert in a %s frame of %s", p.Device, who.Roles, p.Type, p.Incident)
		}
		switch p.Type {
		case "alarm":
			l.alarmFor(t, p, who)
		case "incident":
			if inside {
				continue
			}
			raised, _, lost := l.lostAlert(p)
			lost = lost && has(who, l.Rules.Categories[raised.Category].Wakes)
			if !lost && !settles && !l.mayKnow(who, p.Incident) && !l.involved[involvedKey{p.Person, p.Incident}] {
				t.addf("%s (%v) was shown %s", p.Device, who.Roles, p.Incident)
			}
			may := history.CardFields
			if settles {
				may = history.VillageFields
			}
			if l.involved[involvedKey{p.Person, p.Incident}] {
				may = slices.Concat(may, history.OwnFields)
			}
			onlyThese(t, p, may)
		case "positions":
			if !has(who, desk) && !has(who, police) { // nobody leads in these runs
				t.addf("%s (%v) received positions", p.Device, who.Roles)
			}
		}
	}
	return bad
}

func (l *indexedHistory) alarmFor(t *findings, p Push, who alerts.Person) {
	onlyThese(t, p, history.AlarmFields)
	if p.Support != "" {
		if !has(who, desk) && !has(who, police) {
			t.addf("%s (%v) was called to support in %s", p.Device, who.Roles, p.Incident)
		}
		return
	}
	at := l.positionOf(who, p.At)
	if raised, wave, lost := l.lostAlert(p); lost && p.Wave == wave.Number && l.isCalledBy(who, at, raised, wave) {
		return
	}
	if !slices.ContainsFunc(l.waves[p.Incident][p.Wave], func(w alerts.WaveCalled) bool { return l.isCalled(who, at, p.Incident, w) }) {
		t.addf("%s (%v) sounded for wave %d of %s, which is not for it", p.Device, who.Roles, p.Wave, p.Incident)
	}
}

func onlyThese(t *findings, p Push, may []string) {
	for _, f := range history.Beyond(p.Fields, may) {
		t.addf("%s received the field %s in a %s frame of %s", p.Device, f, p.Type, p.Incident)
	}
}

// widenWithin is how long after a wave is due the last station makes it: the leader does so at once, the raising station 5 s
// later, each further one 5 s after the one before, and the scheduler runs once a second.
func (l *indexedHistory) widenWithin() time.Duration {
	return time.Duration(2+len(l.Plan.County.allStations()))*5*time.Second + 5*time.Second
}

// noSilence checks that a red alarm that nobody answers widens: a minute later, plus widenWithin, there is a second wave.
func noSilence(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	for in, e := range l.raised {
		b := e.Event.Body.(*alerts.Raised)
		ask, known := l.requestFor(e.Event)
		if !known || b.Grade != alerts.Grade1 || b.Ring <= 0 || len(l.Rules.Categories[b.Category].Rings) < 2 {
			continue
		}
		due := ask.To.Add(alerts.WidenAfter + l.widenWithin())
		if restarted := l.Healed.Add(reachWithin); due.Before(restarted) {
			due = restarted // the stations that would widen it may have been stopped one after another
		}
		if due.After(l.Ended) || l.triedToEnd(in, l.Ended) || l.attended(in) {
			continue
		}
		l.cases++
		if len(l.waves[in]) < 2 {
			t.addf("%s (%s), raised %v before the end, was not widened although nobody answered", in, ask.Client, l.Ended.Sub(ask.To))
		}
	}
	return bad
}

// attended reports whether somebody answered the alarm, or a dispatcher may have graded it down.
func (l *indexedHistory) attended(in alerts.IncidentID) bool {
	return slices.ContainsFunc(l.Actions, func(d Action) bool {
		return d.Incident == in && (d.Kind == alerts.KindAccepted || d.Kind == alerts.KindOnScene || d.Kind == alerts.KindGraded)
	})
}

// stoodDown checks "stand down": if an alarm ended in the record well before the end of the run, every connected device that
// had it was told so.
func stoodDown(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	notified := map[string]map[alerts.IncidentID]bool{}
	for _, p := range l.Pushes {
		if p.Type == "stood_down" {
			if notified[p.Device] == nil {
				notified[p.Device] = map[alerts.IncidentID]bool{}
			}
			notified[p.Device][p.Incident] = true
		}
	}
	for _, link := range l.connected(l.Ended, time.Second) {
		for in := range l.alarms[link.Device] {
			end, ok := l.endEntry(in)
			if !ok || l.firstSeen(end.cell, end.Index).After(l.Ended.Add(-reachWithin)) || !l.heard(link.Device, in, l.Ended) {
				continue
			}
			l.cases++
			if !notified[link.Device][in] {
				t.addf("%s heard %s and was never notified that %s ended it", link.Device, in, end.Event.Name())
			}
		}
	}
	return bad
}
