package sim

import (
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
)

// runs checks that every station opens and closes at any moment, also during a restart.
func runs(l *indexedHistory) []string {
	l.cases = len(l.Final)
	return l.Failures
}

// noLostAck checks "never lose": every event that was acknowledged is in every station's record exactly once, and so is the
// raising of every incident.
func noLostAck(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	promised := map[alerts.Hash]string{}
	for _, d := range l.Actions {
		if d.Ack.Acknowledged() && d.Status < 300 {
			promised[d.Event] = d.Client + " at " + string(d.Station)
		}
	}
	for _, p := range l.Pushes {
		if p.Type == "kept" && p.Ack.Acknowledged() && promised[p.Event] == "" {
			promised[p.Event] = "a frame to " + p.Device
		}
	}
	for event := range promised {
		if _, known := l.entries[event]; !known && l.onlyAtLostStation(event) {
			delete(promised, event)
		}
	}
	for station, f := range l.Final {
		stands := map[alerts.Hash]int{}
		raised := map[alerts.IncidentID]int{}
		for cell, held := range f.Cells {
			for _, e := range linesOf(cell, held.Entries) {
				if !l.isHome(e.Event.Incident, cell) {
					continue
				}
				stands[e.Event.ID]++
				if e.Event.Kind == alerts.KindRaised && e.Verdict.Accepted() {
					raised[e.Event.Incident]++
				}
			}
		}
		for event, by := range promised {
			e, known := l.entries[event]
			if known && !l.holds(f, e) {
				continue // in a cell that this station does not follow
			}
			l.cases++
			if n := stands[event]; n != 1 {
				t.addf("%s: event %s, acknowledged to %s, is in the record %d times, want 1", station, event.Short(), by, n)
			}
		}
		for in, n := range raised {
			if n != 1 {
				t.addf("%s: incident %s is in the record %d times, want 1", station, in, n)
			}
		}
	}
	return bad
}

// holds reports whether a station follows the cell that has the event at the end.
func (l *indexedHistory) holds(f Final, e line) bool {
	for cell := range f.Cells {
		if homes, moved := l.homes[e.Event.Incident]; !moved && cell == e.cell || slices.Contains(homes, cell) {
			return true
		}
	}
	return false
}

// noPhantom checks that nothing is in a record that nobody did: each entry has a valid signature, and its event was
// requested by a client, with that person and kind, or is of a kind that stations make themselves.
func noPhantom(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	for station, f := range l.Final {
		for cell, held := range f.Cells {
			for _, b := range held.Bad {
				t.addf("%s: cell %s: %s", station, cell, b)
			}
			for _, e := range held.Entries {
				l.cases++
				of := e.Event
				if c, ok := of.Body.(*alerts.Migrated); ok && l.cellsChanged() && of.Actor == "" && l.isTrusted(of.Station) {
					of = c.Event
				}
				if why := l.phantom(of); why != "" {
					t.addf("%s: entry %d, %s: %s", station, e.Index, of.Name(), why)
				}
			}
		}
	}
	return bad
}

func (l *indexedHistory) phantom(e alerts.Event) string {
	if alerts.InDirectory(e.Kind) && e.Incident == alerts.DirectoryID && e.Kind == alerts.KindCellChanged && l.cellsChanged() && l.people[e.Actor].Has(alerts.Admin) {
		return "" // cells made before the chaos, or changed during it
	}
	if e.Kind == alerts.KindStationExpelled && l.planned(Expels) || e.Kind == alerts.KindKeyChanged && (l.planned(Expels) || l.planned(RotatesKeys)) {
		return "" // made by the county's authority, recorded by a station
	}
	if e.Actor == "" {
		switch e.Kind {
		case alerts.KindWave, alerts.KindReceipts, alerts.KindStreetFound, alerts.KindVillageFound, alerts.KindListsRead:
			return ""
		case alerts.KindEscalated, alerts.KindRelieved, alerts.KindLevelChanged, alerts.KindResolved: // the last two: what a village settled, or did not
			if l.isTrusted(e.Station) {
				return ""
			}
		}
		if l.cellsChanged() && l.isTrusted(e.Station) && slices.Contains([]alerts.Kind{alerts.KindTransferred, alerts.KindMigrationAcked, alerts.KindSealed}, e.Kind) {
			return "" // part of a migration to another cell
		}
		return "a station may not do this by itself"
	}
	d, ok := l.requestFor(e)
	switch {
	case !ok && alerts.IsAutomaticRelease(e):
		return "" // released by a rule: he went to another alarm, or enough people come
	case !ok:
		return "nobody asked for it"
	case d.Person != l.actorOf(e) && d.Kind != alerts.KindRaised, d.Kind != e.Kind:
		return "asked for by " + string(d.Person) + " as " + string(d.Kind)
	}
	return ""
}

// isTrusted reports whether a station is a police post or a centre.
func (l *indexedHistory) isTrusted(s alerts.StationID) bool {
	return slices.ContainsFunc(l.Plan.County.allStations(), func(st Station) bool { return st.ID == s && st.Kind.Trusted() })
}

// honestAck checks acknowledgements: a station that calls an event recorded has it in its record from then on, and at the
// index that it named; "near" counts no more stations than there are; and receipts count no more devices than got the alarm.
func honestAck(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	claim := func(event alerts.Hash, k Ack, by string, at alerts.StationID, when time.Time) {
		l.cases++
		if e, ok := l.entries[event]; ok && k.Recorded && len(l.indices[event]) == 1 {
			if s, recordBehind := l.recordBehind(at, e, when); recordBehind {
				t.addf("%s: %s acknowledged event %s as recorded, which is entry %d, and %v later its record ended at %d", by, at, event.Short(), e.Index, s.At.Sub(when), s.Index)
			}
		}
		if at := l.indices[event]; k.Recorded && (len(at) == 0 || k.Index != 0 && !slices.Contains(at, k.Index)) {
			t.addf("%s: event %s was acknowledged as entry %d and is %v", by, event.Short(), k.Index, at)
		}
		if k.Near >= len(l.Plan.County.allStations()) {
			t.addf("%s: event %s was acknowledged as kept by %d of the %d stations nearby", by, event.Short(), k.Near, len(l.Plan.County.allStations()))
		}
	}
	for _, d := range l.Actions {
		if d.Status == 202 {
			claim(d.Event, d.Ack, "answer", d.Station, d.To)
		}
	}
	devices := map[waveKey]map[string]bool{}
	for _, p := range l.Pushes {
		switch p.Type {
		case "kept":
			claim(p.Event, p.Ack, "frame to "+p.Device, p.Station, p.At)
		case "alarm":
			k := waveKey{p.Incident, p.Wave}
			if devices[k] == nil {
				devices[k] = map[string]bool{}
			}
			devices[k][p.Device+p.Support] = true // calls for support count as wave 0, each by itself
		}
	}
	for _, p := range l.Pushes {
		if n := len(devices[waveKey{p.Incident, p.Wave}]); p.Type == "receipts" && max(p.Counts.Reached, p.Counts.Opened) > n {
			t.addf("%s received receipts for wave %d of %s from %d devices, and %d had it", p.Device, p.Wave, p.Incident, p.Counts.Reached, n)
		}
	}
	return bad
}

// recordBehind returns the station's next sample after a moment, and whether its record ends before the entry. It returns
// false if the station was stopped meanwhile, since it may have had more before.
func (l *indexedHistory) recordBehind(id alerts.StationID, e line, after time.Time) (Sample, bool) {
	for _, s := range l.Samples {
		if s.Station != id || s.Cell != e.cell || !s.At.After(after) {
			continue
		}
		stopped := s.Fresh || slices.ContainsFunc(l.Faults, func(o Span) bool {
			return (o.Kind == Restart || o.Kind == Crash) && o.Stations[0] == id && o.over(after, s.At)
		})
		return s, !stopped && s.Epoch == e.Epoch && s.Index < e.Index
	}
	return Sample{}, false
}

type waveKey struct {
	in   alerts.IncidentID
	wave int
}

// answerWithin is how soon "never refuse" promises an answer.
const answerWithin = 500 * time.Millisecond

// alarmAlways checks "never refuse": a station that runs throughout a request to raise an alert accepts it in time. In
// virtual time only waiting takes any, so this holds for every answer and not for 99 of 100.
func alarmAlways(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	for _, d := range l.Actions {
		if d.Kind != alerts.KindRaised || d.Died {
			continue
		}
		l.cases++
		switch took := d.To.Sub(d.From); {
		case d.Status == 503 && d.Code == notKept && l.pendingUnwritable(d.Station, d.From, d.To): // its disk fails and no other station is reachable
			if took > answerWithin {
				t.addf("%s at %s was refused as not kept only after %v", d.Client, d.Station, took)
			}
		case d.Status == 401 && l.acceptedOnRetry(d): // the client signed in again at once
		case d.Status == 503 && d.Code == isLeaving && l.wasLeaving(d): // the page keeps the alert and sends it to the next station when this one has stopped
		case d.Status != 202:
			t.addf("%s at %s: %d %s %s after %v", d.Client, d.Station, d.Status, d.Code, d.Detail, took)
		case took > answerWithin:
			t.addf("%s at %s was answered after %v", d.Client, d.Station, took)
		}
	}
	return bad
}

// acceptedOnRetry reports whether the station accepted the same alert right after.
func (l *indexedHistory) acceptedOnRetry(d Action) bool {
	return slices.ContainsFunc(l.Actions, func(o Action) bool {
		return o.Client == d.Client && o.Station == d.Station && o.Status == 202 && o.From.Sub(d.From) < answerWithin
	})
}

// Codes with which a station may refuse an alert: nobody stores it, or the station is leaving the county.
const (
	notKept   = "not_kept"
	isLeaving = "leaving"
)

// wasLeaving reports whether the station was leaving its county when it answered.
func (l *indexedHistory) wasLeaving(d Action) bool {
	return slices.ContainsFunc(l.Faults, func(s Span) bool {
		return s.Kind == Leaves && s.Stations[0] == d.Station && s.over(d.From, d.To)
	})
}

// pendingUnwritable reports whether a station could not write its pending set at some time within a span.
func (l *indexedHistory) pendingUnwritable(id alerts.StationID, from, to time.Time) bool {
	return slices.ContainsFunc(l.Faults, func(s Span) bool {
		return l.blocksPending(s) && s.Stations[0] == id && !s.From.After(to) && !s.To.Before(from)
	})
}

func (l *indexedHistory) blocksPending(s Span) bool {
	return s.Kind == DiskFull || s.Kind == DiskHang || s.Kind == DiskError && (s.Shape == "" || s.Shape == "pending")
}

// fullDiskSafe checks that a station does not claim to have stored what its disk did not write: nothing made while its
// pending set could not be written is acknowledged as kept here before the disk works again.
func fullDiskSafe(l *indexedHistory) (bad []string) {
	t := (*findings)(&bad)
	made := map[alerts.Hash]Action{}
	for _, d := range l.Actions {
		made[d.Event] = d
	}
	for _, s := range l.Faults {
		if !l.blocksPending(s) {
			continue
		}
		lie := func(d Action, k Ack, at time.Time) bool {
			e, known := l.entries[d.Event]
			if !known || e.Event.Station != s.Stations[0] || !d.From.After(s.From) || !at.Before(s.To) {
				return false
			}
			l.cases++
			return k.Here && !k.Recorded
		}
		for _, d := range l.Actions {
			if d.Station == s.Stations[0] && d.Status == 202 && lie(d, d.Ack, d.To) {
				t.addf("%s at %s was acknowledged as kept here during the disk fault %s", d.Client, d.Station, s.Kind)
			}
		}
		for _, p := range l.Pushes {
			if d := made[p.Event]; p.Type == "kept" && p.Station == s.Stations[0] && lie(d, p.Ack, p.At) {
				t.addf("%s at %s was acknowledged as kept here, to %s, during the disk fault %s", d.Client, d.Station, p.Device, s.Kind)
			}
		}
	}
	return bad
}

// noPlaintext checks that traffic between stations is encrypted: the note of an alert never appears in it.
func noPlaintext(l *indexedHistory) (bad []string) {
	l.cases = int(l.Messages)
	if l.Leaked > 0 {
		(*findings)(&bad).addf("%d of %d messages between stations contain the text of an alert", l.Leaked, l.Messages)
	}
	return bad
}

// Limits for a county of 13 stations and some 40 devices in one process.
const (
	goroutinesPerStation = 44
	goroutinesPerPair    = 12 // streams between two stations, at both ends; in a cut, hanging dials and those of the roll call
	goroutinesPerLink    = 14 // between a station and a relay, at both ends
	relayedPerPair       = 6  // at the relay: both directions of flash, sync and the record
	goroutinesPerDevice  = 12 // including the client's own
	// Goroutines with the same entry function, when all is quiet: for each pair of stations (counted from both sides), for
	// each station, and, in the hub, beyond one for each device or writer.
	alikePerPair    = 3
	alikePerStation = 4
	alikeInHub      = 3
	filesPerStation = 80
	bytesPerStation = ballast + 8<<20
)

// hubPackage is the package of the websocket hub, whose goroutines serve connected devices and writers.
const hubPackage = "hivemesh/node/web/internal/live."

// bounded checks that nothing grows with the number of faults: goroutines and files stay within what stations, pairs and
// devices need, and nothing that has ended leaves goroutines behind. It cannot check memory, since all stations share a
// process; cmd/chaos does.
func bounded(l *indexedHistory) (bad []string) {
	l.cases++
	t := (*findings)(&bad)
	n := len(l.Plan.County.allStations())
	most := n*goroutinesPerStation + n*(n-1)*goroutinesPerPair + 2*len(l.people)*goroutinesPerDevice
	if l.Plan.NAT {
		most += n*len(l.Plan.relays())*goroutinesPerLink + n*(n-1)*relayedPerPair
	}
	if l.Peak.Goroutines > most {
		t.addf("%d goroutines; %d stations and %d devices need at most %d", l.Peak.Goroutines, n, len(l.people), most)
	}
	hubSeen := false
	for began, count := range l.Quiet.Goroutines {
		alike := n*(n-1)*alikePerPair + n*alikePerStation
		if strings.HasPrefix(began, hubPackage) {
			hubSeen = true
			alike = max(l.Quiet.Devices, n*l.Quiet.Procs) + alikeInHub
		}
		if count > alike {
			t.addf("%d goroutines of %s are left when all is quiet, want at most %d", count, began, alike)
		}
	}
	if l.Quiet.Devices > 0 && !hubSeen {
		t.addf("no goroutine of %s serves the %d devices: if the hub has moved, change hubPackage", hubPackage, l.Quiet.Devices)
	}
	if l.Peak.Files > filesPerStation {
		t.addf("%d files in one station's directory", l.Peak.Files)
	}
	if l.Peak.Bytes > bytesPerStation {
		t.addf("%d bytes in one station's directory", l.Peak.Bytes)
	}
	return bad
}
