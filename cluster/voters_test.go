package cluster

import (
	"testing"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/record"
)

func TestWhoIsACandidate(t *testing.T) {
	const older = gossip.Candidacy(0)
	named, withdrawn := new(true), new(false)
	for _, x := range []struct {
		kind  alerts.StationKind
		says  gossip.Candidacy
		named *bool
		want  record.Candidate
	}{
		{alerts.PolicePost, gossip.VoterAuto, nil, record.Candidate{Eligible: true}},
		{alerts.CountyOffice, older, nil, record.Candidate{Eligible: true}},
		{alerts.PolicePost, gossip.VoterNever, nil, record.Candidate{Never: true}},
		{alerts.Village, gossip.VoterAuto, nil, record.Candidate{}},
		{alerts.Village, older, nil, record.Candidate{}},
		{alerts.Village, gossip.VoterAuto, named, record.Candidate{Eligible: true, Named: true}},
		{alerts.Village, gossip.VoterAuto, withdrawn, record.Candidate{Never: true}},
		{alerts.Village, gossip.VoterStayed, nil, record.Candidate{Eligible: true, Named: true}},
		{alerts.Village, gossip.VoterPrefer, withdrawn, record.Candidate{Eligible: true, Preferred: true}},
		{alerts.Village, gossip.VoterNever, named, record.Candidate{Never: true}},
	} {
		m := gossip.Member{Hints: gossip.Hints{Kind: alerts.PolicePost, Voter: x.says}}
		if got := candidateOf(m, x.kind, x.named); got != x.want {
			t.Errorf("%+v: %+v", x, got)
		}
	}
	if m := (gossip.Member{Hints: gossip.Hints{Reach: gossip.ReachRelayed}}); !candidateOf(m, alerts.Village, nil).Relayed {
		t.Error("a station behind a relay is not known as such")
	}
}
