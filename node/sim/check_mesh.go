package sim

import (
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node"
)

// wholeWithin is how soon a station that joined or was replaced has everything, and every incident is in its cell.
const wholeWithin = 60 * time.Second

// heals checks that the county recovers by itself: 30 s after the last fault, or after a station left later, all stations
// see each other, have a leader and the same record, and nothing is pending. After a station joined or was replaced, or the
// cells changed, it may take 60 s. What happens later reaches every record too.
func heals(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	due := l.Healed.Add(healWithin)
	for _, s := range l.Faults {
		within := healWithin
		if s.Kind == Joins || s.Kind == Replaces || changesCells(s.Kind) {
			within = wholeWithin
		}
		if by := s.To.Add(within); operations[s.Kind] != nil && s.Hits > 0 && by.After(due) {
			due = by
		}
	}
	l.cases++
	switch took := l.Converged.Sub(l.Healed); {
	case l.Converged.IsZero():
		t.addf("not converged %v after the healing: %s", l.Ended.Sub(l.Healed), l.Divergence)
	case l.Converged.After(due):
		t.addf("converged %v after the healing, %v too late; last reason: %s", took, l.Converged.Sub(due), l.Divergence)
	case l.Unrest != "":
		t.addf("converged, and was apart again for the last %v of the run: %s", healWithin, l.Unrest)
	}
	return bad
}

const (
	// mildLoss is the packet loss that gossip must tolerate.
	mildLoss = 0.10
	// remembered is how long after another fault a station may still be considered dead.
	remembered = 60 * time.Second
	// seenWithin is how soon a dead station must be reported on a LAN.
	seenWithin = 20 * time.Second
)

// noFalseDead checks that packet loss alone makes no station look dead: if the only fault of the last minute was a loss of
// at most 10 %, no station calls a running one dead.
func noFalseDead(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	for _, s := range l.Samples {
		if s.Fresh || s.At.Before(l.Began) || s.At.After(l.Healed) || l.moreThanMildLoss(s.At.Add(-remembered), s.At) {
			continue
		}
		l.cases++
		for _, dead := range s.Dead {
			t.addf("%s considered %s dead %v into the chaos", s.Station, dead, l.since(s.At))
		}
	}
	return bad
}

// moreThanMildLoss reports whether there was any fault but mild loss within a time.
func (l *indexedHistory) moreThanMildLoss(from, to time.Time) bool {
	return slices.ContainsFunc(l.Faults, func(s Span) bool {
		mild := s.Kind == Loss && s.Share <= mildLoss && len(s.Stations) == 1
		return s.over(from, to) && !mild
	})
}

// lossSeen checks that dead stations are noticed: one that was down for more than 20 s, with no link fault meanwhile, is
// called dead by every station that ran all the time.
func lossSeen(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	for _, stop := range l.Faults {
		due := stop.From.Add(seenWithin)
		if stop.Kind != Restart && stop.Kind != Crash || !stop.To.After(due.Add(sampleEvery)) {
			continue
		}
		dead := stop.Stations[0]
		if l.anyFault(stop.From.Add(-seenWithin), stop.To, Cut, OneWay, Flap, Delay, Loss) || l.stoppedMeanwhile(stop) {
			continue
		}
		for _, s := range l.Samples {
			if !s.At.After(due) || s.At.After(due.Add(sampleEvery)) || s.Station == dead {
				continue
			}
			if !l.noticesQuickly(s, dead) {
				continue // a minute is promised, and no stop is that long; the tests of gossip check it
			}
			l.cases++
			if slices.Contains(s.Alive, dead) {
				t.addf("%s still considered %s alive %v after it stopped", s.Station, dead, s.At.Sub(stop.From))
			}
		}
	}
	return bad
}

// confirmations is how many other stations must confirm a suspicion, where the county has that many, before memberlist on a LAN
// acts on it after 4 s. Without any it waits for 24 s.
const confirmations = 2

// noticesQuickly reports whether a station has only seenWithin to notice a death: both are on a LAN, and so are the stations that
// have to confirm it. Those with mixed links rest between their probes, and confirm nothing in a county of five.
func (l *indexedHistory) noticesQuickly(by Sample, dead alerts.StationID) bool {
	onLAN := func(id alerts.StationID) bool { return l.Plan.linksOf(id) == node.LinksLAN && !l.Plan.NAT }
	others, confirming := 0, 0
	for _, id := range by.Alive {
		if id == by.Station || id == dead {
			continue
		}
		others++
		if onLAN(id) {
			confirming++
		}
	}
	return onLAN(by.Station) && onLAN(dead) && (others < confirmations || confirming >= confirmations)
}

// stoppedMeanwhile reports whether another station was down during a stop.
func (l *indexedHistory) stoppedMeanwhile(stop Span) bool {
	return slices.ContainsFunc(l.Faults, func(s Span) bool {
		return (s.Kind == Restart || s.Kind == Crash || s.Kind == LateStart) && s.Stations[0] != stop.Stations[0] && s.over(stop.From, stop.To)
	})
}
