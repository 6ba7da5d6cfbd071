package push

import (
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

const order = " 有新的指令"

func (p *post) answers(in alerts.IncidentID, step alerts.Kind) {
	p.Record(roomtest.Post, "vol-gao", in, &alerts.Responded{Step: step})
}

func (p *post) orders(in alerts.IncidentID) {
	time.Sleep(time.Second)
	p.desk(in, &alerts.Announced{Words: "别拦"})
	time.Sleep(time.Second)
}

func TestAnOrderIsPushedWithoutItsWordsToThoseWhoAccepted(t *testing.T) {
	atThePost(t, func(p *post) {
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.orders(in)
		p.orders(in)
		p.shows(fire + " 拨打119")
		p.answers(in, alerts.KindAccepted)
		if m := p.shows(fire + order)[0]; m.Priority != popsUp || strings.Contains(m.Title+m.Text, "别拦") {
			t.Errorf("the phone got %+v", m)
		}
		p.change(api.PersonChange{Rest: &alerts.Rest{AwayUntil: time.Now().Add(time.Hour)}})
		for range maxOrders + 1 {
			p.orders(in)
		}
		p.shows(fire+order, fire+order, fire+order)
		p.Record(roomtest.Post, "vol-lin", in, &alerts.ReportedBack{Words: "收到"})
		p.shows()

		p.answers(in, alerts.KindReleased)
		p.orders(in)
		p.shows()
		p.answers(in, alerts.KindAccepted)
		p.desk(in, &alerts.StoodDown{})
		p.orders(in)
		p.shows(fire + " 报警已结束")
	})
}

func TestAnOrderIsPushedOnceThroughAMergeAndNotToItsAuthor(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{Grants: &[]alerts.Grant{{Role: alerts.Officer}}})
		p.Cluster.ActorContext = p.People.ActorContext
		in, sealed := p.Raise(alerts.Raised{Category: "violence"}), p.Raise(alerts.Raised{Category: "domestic_violence"})
		p.answers(in, alerts.KindAccepted)
		p.answers(sealed, alerts.KindAccepted)
		p.Record(roomtest.Post, "vol-gao", in, &alerts.Announced{Words: "跟我来"})
		p.shows()
		p.orders(sealed)
		p.shows("【蜂巢报警】警情" + order)

		other := p.Raise(alerts.Raised{Category: "fire"})
		p.shows(fire)
		p.orders(in)
		p.shows("【蜂巢报警】")
		p.desk(in, &alerts.Merged{Into: other})
		p.shows()
		p.orders(other)
		p.shows("【蜂巢报警】")

		p.Record(roomtest.Post, "admin-yu", alerts.DirectoryID, &alerts.AccessEnded{Person: "vol-gao"})
		p.People.UsePeople()
		p.orders(other)
		p.shows()
	})
}

func TestAnOrderMakesNoSoundForWhoeverRaisedASilentAlarm(t *testing.T) {
	atThePost(t, func(p *post) {
		in, b := roomtest.NewID(), p.Alert("vol-gao", "emergency")
		b.Silent = true
		p.Record(roomtest.Post, "vol-gao", in, b)
		p.answers(in, alerts.KindAccepted)
		p.orders(in)
		p.shows()
	})
}

func TestTheTestRingIsFollowedByAQuieterMessage(t *testing.T) {
	atThePost(t, func(p *post) {
		p.pusher.TestRing("vol-gao", 0)
		loud := p.shows("【试响】蜂巢锁屏响铃")[0]
		time.Sleep(quietTestAfter - time.Second)
		p.shows()
		time.Sleep(refreshEvery + time.Second)
		if quiet := p.shows("【试响】第二条")[0]; loud.Priority != 5 || quiet.Priority != 4 {
			t.Errorf("the priorities are %d and %d", loud.Priority, quiet.Priority)
		}
	})
}
