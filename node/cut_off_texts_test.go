package node

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/modem/modemsim"
)

const toldOfTheCut = "本站联系不上派出所，调度台可能还没收到。急事请拨110，或值班电话" + dutyPhone

// textsWith counts a telephone's texts that have some words.
func textsWith(phone *modemsim.Phone, words string) (n int) {
	for _, m := range phone.Inbox() {
		if strings.Contains(m.Text, words) {
			n++
		}
	}
	return n
}

// The box said that the desk had the text, told nobody, and made a missed call of it that never reached the warning's roll.
func TestATextToABoxThatIsCutOffReachesTheDutyNumberAndLaterTheRoll(t *testing.T) {
	const roof = "桥断了，5个人被困在房顶"
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		box := modemNumbers[xinzhuang]
		id := must(p.nodes[post].warnings.Send(p.t.Context(), p.subject(post, "disp-li"), p.floodDraft(post, "disp-li", "orange"))).ID
		time.Sleep(time.Minute)
		p.gao.Send(box, "水进院了")
		time.Sleep(time.Minute)
		if len(p.duty.Inbox()) > 0 || textsWith(p.gao, "联系不上") > 0 {
			p.t.Errorf("while the link is up, the duty number got %v, and the sender %v", p.duty.Inbox(), p.gao.Inbox())
		}

		p.net.Isolate(xinzhuang)
		p.zhang.Send(box, roof) // the post still counts as up
		p.texted(p.zhang, xinzhuang, toldOfTheCut, 20*time.Second)
		p.texted(p.duty, xinzhuang, "本村登记的号码13800000003发来短信。请回电", 20*time.Second)
		p.zhang.Send(box, "快派船")
		time.Sleep(4 * time.Minute)
		soon := textsWith(p.duty, "13800000003")
		time.Sleep(2 * time.Minute)
		if later := textsWith(p.duty, "13800000003"); soon != 1 || later != 2 || textsWith(p.zhang, toldOfTheCut) != 1 {
			p.t.Errorf("for two texts the duty number got %v, and he %v", p.duty.Inbox(), p.zhang.Inbox())
		}

		// Strangers use up their own share, and nobody else's.
		p.network.Phone("10690000123").Send(box, "双十一大促")
		for k := range 22 {
			p.network.Phone(fmt.Sprint(17000000000+k)).Send(box, "点这个链接")
			time.Sleep(time.Minute)
		}
		p.lin.Dial(box)
		p.texted(p.duty, xinzhuang, "13800000001打来电话", time.Minute)
		p.texted(p.network.Phone("17000000000"), xinzhuang, toldOfTheCut, time.Second)
		if got := fmt.Sprint(p.duty.Inbox()); textsWith(p.duty, "未登记的号码") != 20 || strings.Contains(got, "链接") || strings.Contains(got, "房顶") || strings.Contains(got, "1069") {
			p.t.Errorf("the duty number got %s", got)
		}

		p.stop(xinzhuang)
		p.start(xinzhuang)
		p.net.Heal()
		p.eventually(5*time.Minute, "his words stand unread on the roll", func() bool {
			_, got := p.replies(post, "disp-li", id)
			return len(got) == 4 && got[1].Text == roof && !got[1].Read
		})
		for _, i := range p.nodes[post].Open() {
			if i.Caller != nil && i.Caller.Number == "13800000003" {
				p.t.Errorf("they are a missed call too: %+v", i.Raised)
			}
		}
	})
}

// Two alarms gave the duty number the same text, without a number to call back.
func TestTheDutyNumberIsToldEnoughToAct(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		n, box := p.nodes[xinzhuang], modemNumbers[xinzhuang]
		p.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "inf-he", Phone: new("13800000007"), Lifeline: new("西街3号")})
		time.Sleep(10 * time.Second)
		p.net.Isolate(xinzhuang)
		raises := func(category, number string) string {
			in := p.kioskRaises(category)
			i, _ := n.Incident(in)
			named := "（#" + alerts.Number(in)[4:] + "）"
			p.texted(p.duty, xinzhuang, named+"，"+i.RaisedAt.In(alerts.ChinaTime).Format("15点04分")+"报警。请派人处置。", time.Minute)
			by := alerts.Subject{Person: i.RaisedBy, Roles: []alerts.Role{alerts.KioskRole}, Station: alerts.StationID(xinzhuang)}
			must(n.Do(p.t.Context(), by, in, "", nil, &alerts.CallerGiven{Number: number}))
			return named
		}
		fire := raises("fire", "13700000001")
		p.texted(p.duty, xinzhuang, "回电13700000001", time.Minute)
		p.texted(p.gao, xinzhuang, "回1我去", 2*time.Minute)
		p.gao.Send(box, "1，里面还有人")
		p.texted(p.gao, xinzhuang, fire+toldOfTheCut, time.Minute)
		p.gao.Send(box, "火大了")
		raises("domestic_violence", "13700000002")

		he := p.network.Phone("13800000007")
		he.Send(box, "救命")
		p.texted(p.duty, xinzhuang, "回电13800000007。地点：西街3号。", time.Minute)
		p.texted(he, xinzhuang, toldOfTheCut, time.Minute)
		time.Sleep(5 * time.Minute)
		p.ren.Dial(box)
		time.Sleep(time.Minute)
		if heard := fmt.Sprint(p.ren.Heard()); !strings.Contains(heard, "急事请拨幺幺零，或值班电话幺三九零零零零零幺幺零") {
			p.t.Errorf("she heard %s", heard)
		}
		if textsWith(p.duty, "13700000002") > 0 || textsWith(p.duty, "13800000007") != 1 {
			p.t.Errorf("the duty number got %v", p.duty.Inbox())
		}
		if textsWith(he, "马上有人")+textsWith(p.gao, "已转给调度台") > 0 {
			p.t.Errorf("no desk has their texts, and they got %v and %v", he.Inbox(), p.gao.Inbox())
		}
		p.net.Heal()
		p.texted(p.gao, xinzhuang, "已转给调度台", 3*time.Minute)
	})
}
