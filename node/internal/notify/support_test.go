package notify

import (
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/notify/bell"
)

func TestACallForSupportTextsAndCallsThePoliceNearby(t *testing.T) {
	const support = "【蜂巢报警】同事请求支援：吵架、闹纠纷（辛屯村）。回1我去"
	atThePost(t, func(p *post) {
		police := &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002"), Grants: police}, api.PersonChange{ID: "inf-he", Phone: new("13800000003"), Grants: police})
		in := p.Raise(alerts.Raised{Category: "dispute"})
		p.desk(in, &alerts.Assigned{Person: "officer-wang"})
		asks := func(at *alerts.Place) {
			p.Record(roomtest.Post, "officer-wang", in, &alerts.SupportRequested{Place: at})
		}
		asks(&alerts.Place{Point: &alerts.Point{Lon: 116.7, Lat: 39.32}})
		p.gets("vol-lin", time.Minute) // 17 km away

		asks(nil)
		p.gets("vol-lin", 25*time.Second, support)
		p.gets("inf-he", 0, support)
		p.phone("vol-lin").Send(ownNumber, "2")
		p.wait(2 * time.Minute)
		p.answered(in, "vol-lin", alerts.KindDeclined)
		if declined, silent := p.phone("vol-lin").Calls(), p.phone("inf-he").Calls(); declined != 0 || silent != 1 {
			t.Errorf("who declined was called %d times, who did not answer %d times", declined, silent)
		}

		asks(nil)
		p.gets("vol-lin", 25*time.Second, support)
		p.phone("vol-lin").Send(ownNumber, "2")
		p.wait(2 * time.Minute)
		if p.phone("vol-lin").Calls() > 0 {
			t.Error("she declined the second call for support too, and was called")
		}
		p.desk(in, &alerts.Cancelled{Reason: "mistake"})
		if got := p.gets("vol-lin", 20*time.Second, "【蜂巢报警】"); len(got) == 1 && !strings.Contains(got[0], string(bell.Cancelled)) {
			t.Errorf("the end is %q", got)
		}
		p.gets("vol-gao", 0)
	})
}

func TestAnOfficerOnHisWayIsAskedForSupportAndToldOfItsEnd(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002"), Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		in := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.Record(roomtest.Post, "vol-lin", in, &alerts.Responded{Step: alerts.KindOnScene})
		p.Record(roomtest.Post, "officer-wang", in, &alerts.SupportRequested{})
		p.gets("vol-lin", 25*time.Second, "【蜂巢报警】同事请求支援：")
		p.phone("vol-lin").Send(ownNumber, "2")
		p.wait(2 * time.Minute)
		p.answered(in, "vol-lin", alerts.KindOnScene)
		if p.phone("vol-lin").Calls() > 0 {
			t.Error("she cannot go, and was called")
		}
		p.phone("vol-lin").Send(ownNumber, "1")
		p.gets("vol-lin", time.Minute, fire+"："+bell.Going)
		p.answered(in, "vol-lin", alerts.KindEnRoute)

		var call alerts.Hash
		p.Read(roomtest.Cell, func(s *alerts.State) {
			i, _ := s.Incident(in)
			call = i.Support[0].Event
		})
		p.desk(in, &alerts.SupportSettled{Call: call})
		p.gets("vol-lin", time.Minute, fire+"："+string(bell.Settled))
		p.desk(in, &alerts.StoodDown{})
		p.gets("vol-lin", 15*time.Second, fireOver)
	})
}

func TestWhoeverIsHandedTheLeadIsTextedAnOpenCallForSupport(t *testing.T) {
	const search = "【蜂巢报警】有人走失，请协助寻找（辛屯村）"
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "leader-zhang", Phone: new("13800000002")})
		in := p.Raise(alerts.Raised{Category: "missing", Grade: alerts.Grade2})
		for _, who := range []alerts.PersonID{"leader-zhang", "vol-gao"} {
			p.Record(roomtest.Post, who, in, &alerts.Responded{Step: alerts.KindOnScene})
		}
		p.Record(roomtest.Post, "officer-wang", in, &alerts.SupportRequested{})
		p.gets("leader-zhang", time.Minute)
		p.desk(in, &alerts.Led{Person: "leader-zhang"})
		p.gets("leader-zhang", 25*time.Second, "【蜂巢报警】同事请求支援：")
		p.phone("leader-zhang").Send(ownNumber, "2")
		p.wait(2 * time.Minute)
		p.answered(in, "leader-zhang", alerts.KindOnScene) // and so he still leads
		p.phone("leader-zhang").Send(ownNumber, "1")
		p.gets("leader-zhang", time.Minute, search+"："+bell.Going)
		i, _ := p.View.Shown(in)
		p.desk(in, &alerts.SupportSettled{Call: i.Support[0].Event})
		p.gets("leader-zhang", time.Minute, search+"："+string(bell.Settled))
		p.gets("vol-gao", 0)
	})
}

func TestACallForSupportInASealedCaseSaysNoMore(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002"), Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		in := p.Raise(alerts.Raised{Category: "domestic_violence"})
		p.Record(roomtest.Post, "officer-wang", in, &alerts.SupportRequested{Words: "对方有刀"})
		p.gets("vol-lin", 25*time.Second, "【蜂巢报警】同事请求支援：警情。回1我去")
		p.gets("vol-gao", 0)
	})
}

func TestACallForSupportAfterAMergeAndTheAlarmsEndIsTextedOnce(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002"), Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		twin, whole := p.Raise(alerts.Raised{Category: "emergency", Grade: alerts.Grade2}), p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.desk(twin, &alerts.Merged{Into: whole})
		p.gets("vol-lin", 25*time.Second, fire)
		p.desk(whole, &alerts.StoodDown{})
		p.gets("vol-lin", 15*time.Second, fireOver)
		p.Record(roomtest.Post, "officer-wang", whole, &alerts.SupportRequested{})
		p.gets("vol-lin", 25*time.Second, "【蜂巢报警】同事请求支援：")
		p.phone("vol-lin").Send(ownNumber, "1")
		p.gets("vol-lin", time.Minute, fire+"："+bell.Going)
		p.answered(whole, "vol-lin", alerts.KindAccepted)
	})
}

func TestAMissedCheckInIsTextedAsSuchAndSoIsItsAnswer(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002"), Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		in := p.Raise(alerts.Raised{Category: "dispute"})
		p.Record(roomtest.Post, "officer-wang", in, &alerts.CheckedIn{Number: 1, Minutes: 15})
		var call alerts.Event
		p.Read(roomtest.Cell, func(s *alerts.State) {
			i, _ := s.Incident(in)
			call = i.MissedCall(i.Timers()[0])
		})
		signed := p.Event(roomtest.Post, call.Actor, in, call.Body)
		signed.Client = call.Client
		p.Judge(signed)
		p.gets("vol-lin", 25*time.Second, "【蜂巢报警】同事到点没报平安，请支援：吵架、闹纠纷（辛屯村）。回1我去")
		p.wait(2 * time.Minute)
		if n := p.phone("vol-lin").Calls(); n != 1 {
			t.Errorf("she was called %d times", n)
		}
		p.Record(roomtest.Post, "officer-wang", in, &alerts.CheckedIn{Number: 2})
		if got := p.gets("vol-lin", 20*time.Second, "【蜂巢报警】"); len(got) == 1 && !strings.Contains(got[0], string(bell.SaidFine)) {
			t.Errorf("the end is %q", got)
		}
	})
}
