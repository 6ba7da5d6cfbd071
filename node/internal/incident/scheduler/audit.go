package scheduler

import (
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
)

// recordAuthority records in the home cell what the county's authority decided outside the record: expulsions and changes of
// the gossip key. Both are in force without the entry; it is for audits. Only posts and centres write it, the
// record's leader first.
func (s *Scheduler) recordAuthority() {
	if !s.self.Kind.Trusted() {
		return
	}
	defer s.timers.endRound(auditDue)
	d := s.records.Directory()
	for _, notice := range s.keyring.Revocations() {
		if revocation := notice.Signed(); notice.Reason == trust.Expelled && d.ExpulsionIndex(notice.Station, revocation) == 0 {
			s.audit(string(revocation), &alerts.StationExpelled{Station: notice.Station, Revocation: revocation})
		}
	}
	generation, _, _ := s.keys.Latest()
	if generation > recordedKeyGeneration(d) {
		s.audit(generation, &alerts.KeyChanged{Generation: generation})
	}
}

// recordedKeyGeneration returns the newest recorded generation of the gossip key.
func recordedKeyGeneration(d *alerts.Directory) uint64 {
	if d == nil || d.Key == nil {
		return trust.FirstKeyGeneration
	}
	return d.Key.Generation
}

// audit makes the event when it is this station's turn, unless one of the same kind is pending. what names the decision, and must
// be comparable.
func (s *Scheduler) audit(what any, b alerts.Body) {
	home := s.records.HomeCell()
	if !s.isOurTurn(auditDue, home, subject{alerts.DirectoryID, what}) {
		return
	}
	for _, e := range s.records.Pending(home, alerts.DirectoryID) {
		if e.Kind == b.Kind() {
			return
		}
	}
	e := alerts.Event{Cell: home, Incident: alerts.DirectoryID, Kind: b.Kind(), Body: b}
	if _, err := s.door.Make(e); err != nil {
		s.log.Warn("decision of the county's authority not recorded yet", zap.String("kind", string(b.Kind())), zap.Error(err))
	}
}
