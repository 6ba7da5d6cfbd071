package health

import (
	"maps"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/wire"
)

const (
	reportTopic = "health"
	askTopic    = "health-ask"

	// repeatEvery is how often an unchanged report is sent. It is shorter than the life of an unused stream, since a
	// handshake costs as much as fifty reports.
	repeatEvery = 5 * time.Minute
	// repeatRarely is how often an unchanged report without troubles goes to an office that is not in charge of the station
	// and has not asked. It is shorter than reportCounts.
	repeatRarely = 25 * time.Minute
	// confirmAfter is when a changed report is sent once more: a link that has just died swallows what is cast.
	confirmAfter = 30 * time.Second
	// askLasts is how long a post that has asked gets reports. It asks again after askAgain while somebody looks.
	askLasts = 15 * time.Minute
	askAgain = 10 * time.Minute
	// maxKeepers is how many stations get the reports of the whole county unasked.
	maxKeepers = 2
	// smallCounty is up to how many stations each has a stream to each anyway.
	smallCounty = 33
)

// outbox remembers who wants this station's report, and what each was sent last.
type outbox struct {
	asked map[alerts.StationID]time.Time
	sent  map[alerts.StationID]delivery
}

type delivery struct {
	gist      string
	pid       int       // of the receiver: it may have restarted
	since     time.Time // of the receiver's being alive
	at        time.Time // of the last sending
	confirmed bool
}

// offices returns the posts and centres among members that take reports. A stolen box can announce any kind, so the
// certificate decides.
func (w *Watcher) offices(members []gossip.Member) (out []gossip.Member) {
	for _, m := range members {
		if m.Kind.Trusted() && m.Format >= alerts.FormatHealth {
			if kind, _ := w.cfg.KindOf(m.Station); kind == m.Kind {
				out = append(out, m)
			}
		}
	}
	return out
}

// keepers returns the live offices that get every station's report: the county's centres or, without one, the first posts.
func keepers(offices []gossip.Member) []alerts.StationID {
	var centres, others []alerts.StationID
	for _, m := range offices {
		switch {
		case !m.Alive:
		case m.Kind == alerts.CountyOffice:
			centres = append(centres, m.Station)
		default:
			others = append(others, m.Station)
		}
	}
	if len(centres) == 0 {
		centres = others
	}
	slices.Sort(centres)
	return centres[:min(len(centres), maxKeepers)]
}

// IsFirstKeeper reports whether this station is the first of those in reach that get every station's report.
func (w *Watcher) IsFirstKeeper() bool {
	return slices.Index(keepers(w.offices(w.cfg.Peer.Members())), w.cfg.Self.Station) == 0
}

// getsUnasked reports whether an office gets a station's reports without asking. In a big county these are offices to which
// the station usually has a stream anyway.
func getsUnasked(office, from gossip.Member, keepers []alerts.StationID, stations int) bool {
	return stations <= smallCounty || inCharge(office, from, keepers)
}

// inCharge reports whether an office is a keeper, or in the station's township.
func inCharge(office, of gossip.Member, keepers []alerts.StationID) bool {
	return slices.Contains(keepers, office.Station) || office.Township != "" && office.Township == of.Township
}

// pause returns how long after its last sending an unchanged report is sent again.
func (d delivery) pause(watched bool) time.Duration {
	switch {
	case !d.confirmed:
		return confirmAfter
	case watched:
		return repeatEvery
	}
	return repeatRarely
}

// send casts this station's report to the offices that are due for it. members[0] is this station.
func (w *Watcher) send(members []gossip.Member) {
	r, offices := w.ownReport(), w.offices(members)
	all, gist, now := keepers(offices), r.gist(), time.Now()
	var to []alerts.StationID
	w.mu.Lock()
	maps.DeleteFunc(w.outbox.asked, func(_ alerts.StationID, at time.Time) bool { return now.Sub(at) > askLasts })
	sent := map[alerts.StationID]delivery{}
	for _, m := range offices {
		_, asked := w.outbox.asked[m.Station]
		if !m.Alive || m.Station == w.cfg.Self.Station || !asked && !getsUnasked(m, members[0], all, len(members)) {
			continue
		}
		d := w.outbox.sent[m.Station]
		watched := asked || len(r.Troubles) > 0 || inCharge(m, members[0], all)
		switch {
		case d.gist != gist || d.pid != m.PID || !d.since.Equal(m.Since):
			d, to = delivery{gist, m.PID, m.Since, now, false}, append(to, m.Station)
		case now.Sub(d.at) >= d.pause(watched):
			d.at, d.confirmed, to = now, true, append(to, m.Station)
		}
		sent[m.Station] = d
	}
	w.outbox.sent = sent
	w.mu.Unlock()
	if len(to) == 0 {
		return
	}
	if b, err := wire.Canonical.Marshal(r); err == nil { // numbers and valid strings always encode
		w.cfg.Peer.Cast(alerts.PriorityStatistic, reportTopic, b, to...)
	}
}

// receiveAsk makes the next tick send the report to an office, and later ones for askLasts.
func (w *Watcher) receiveAsk(_ string, from alerts.StationID, _ []byte) {
	if kind, _ := w.cfg.KindOf(from); !kind.Trusted() {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.outbox.asked[from] = time.Now()
	delete(w.outbox.sent, from)
}

// ask asks the live stations whose reports do not come here by themselves, or are overdue.
func (w *Watcher) ask(members []gossip.Member) {
	const overdue, retry = repeatEvery + time.Minute, time.Minute
	all, now := keepers(w.offices(members)), time.Now()
	var to []alerts.StationID
	w.mu.Lock()
	for _, m := range members[1:] {
		e := w.known[m.Station]
		if e == nil || !m.Alive || m.Format < alerts.FormatHealth {
			continue
		}
		late := now.Sub(e.arrived) > overdue && now.Sub(e.asked) > retry
		if late || now.Sub(e.asked) > askAgain && !getsUnasked(members[0], m, all, len(members)) {
			e.asked, to = now, append(to, m.Station)
		}
	}
	w.mu.Unlock()
	w.cfg.Peer.Cast(alerts.PriorityStatistic, askTopic, nil, to...)
}
