package node

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/modem/modemsim"
)

func TestAnOldWomanRingsForHelpAndAStrangerIsAMissedCall(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		stranger := p.network.Phone("17000000000")
		for _, phone := range []*modemsim.Phone{p.ren, stranger, p.ren, stranger} {
			phone.Dial(modemNumbers[post])
			time.Sleep(20 * time.Second)
		}
		p.ren.Dial(modemNumbers[xinzhuang])
		time.Sleep(20 * time.Second)
		n := p.nodes[post]
		open := n.Open()
		if len(open) != 2 {
			p.t.Fatalf("two people rang again and again: %d incidents", len(open))
		}
		help, missed := open[0], open[1]
		if !help.Unconfirmed() || help.Grade != alerts.Grade1 || help.Raised.Place.Words != "东街12号" || help.Raised.Place.Grid != xinzhuang || len(p.ren.Heard()) == 0 {
			p.t.Errorf("her call raised %+v, and she heard %q", help.Raised, p.ren.Heard())
		}
		if news := p.newsAt(post); strings.Count(news, "\n") != 1 || !strings.Contains(news, "又打来") {
			p.t.Errorf("she rang twice more while nobody came, and the desk hears %q", news)
		}
		for role, want := range map[alerts.Role]bool{alerts.Dispatcher: true, alerts.Officer: true, alerts.GridLeader: true, alerts.Volunteer: false} {
			if c := n.Rules().Next(alerts.Subject{Person: "x", Home: alerts.StationID(xinzhuang), Roles: []alerts.Role{role}}, help).Caller; (c != nil && c.Number == "03166600001") != want {
				p.t.Errorf("a %s sees the caller %+v", role, c)
			}
		}
		if c := n.Rules().Next(alerts.Subject{Person: "x", Home: alerts.StationID(zhangyong), Roles: []alerts.Role{alerts.GridLeader}}, help).Caller; c != nil {
			p.t.Errorf("the leader of another grid sees %+v", c)
		}
		link, _, err := InviteFirstAdmin(p.configs[post].Dir)
		if err != nil {
			p.t.Fatal(err)
		}
		_, code, _ := strings.Cut(link, "#")
		form := map[string]any{"code": code, "login": "yu", "password": "四个互不相干的词语放在一起", "name": "余管理", "phone": "13800000009"}
		admin := p.must(http.StatusOK, post, "/v1/enrolments", "", form)["session"].(map[string]any)["token"].(string)
		if _, out := p.call(xinzhuang, http.MethodGet, "/v1/incidents/"+string(help.ID), p.phoneOf(admin, "leader-zhang", xinzhuang), nil); !strings.Contains(fmt.Sprint(out), "03166600001") {
			p.t.Errorf("before he has answered, the grid leader's phone shows %v", out)
		}
		p.texted(p.zhang, post, "待核实", time.Second)
		if len(p.gao.Inbox()) > 0 || strings.Contains(p.zhang.Inbox()[0].Text, "东街") {
			p.t.Errorf("the volunteer got %v, the grid leader %v", p.gao.Inbox(), p.zhang.Inbox())
		}
		if missed.AlarmOpen() || missed.Caller == nil || missed.Caller.Number != "17000000000" || missed.Raised.Place.Words != "地点不明" {
			p.t.Errorf("the stranger's call raised %+v with %+v", missed.Raised, missed.Caller)
		}
	})
}

func TestATextFromALifelineIsACallForHelp(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		he := p.network.Phone("13800000007")
		he.Dial(modemNumbers[post]) // a missed call, which is still open when he has been signed up
		time.Sleep(10 * time.Second)
		p.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "inf-he", Phone: new("13800000007"), Lifeline: new("西街3号")})
		time.Sleep(5 * time.Second)
		p.network.Phone("10086").Send(modemNumbers[post], "您的余额不足")
		he.Send(modemNumbers[post], "救命 我摔倒了")
		p.texted(he, post, "您的求助已经收到", 20*time.Second)
		p.ren.Dial(modemNumbers[post])
		time.Sleep(5 * time.Second)
		open := slices.DeleteFunc(slices.Clone(p.nodes[post].Open()), func(i *alerts.Incident) bool { return !i.AlarmOpen() })
		if len(open) != 2 || !strings.Contains(open[0].Raised.Note, "西街3号") || !strings.Contains(open[0].Raised.Note, "我摔倒了") {
			p.t.Fatalf("a text for help, the operator's text and a call for help raised %+v", open)
		}
		if same := p.nodes[post].Rules().Similar(open[0], open); len(same) > 0 {
			p.t.Error("the desk is offered to merge the calls from two homes")
		}

		if _, err := p.nodes[post].Do(p.t.Context(), alerts.Subject{Person: "officer-wang"}, open[1].ID, "", nil, &alerts.Responded{Step: alerts.KindAccepted}); err != nil {
			p.t.Fatal(err)
		}
		time.Sleep(20 * time.Second)
		p.ren.Dial(modemNumbers[post])
		time.Sleep(20 * time.Second)
		if news := p.newsAt(post); news != "" {
			p.t.Errorf("she rang again while an officer is coming, and the desk hears %q", news)
		}

		p.net.Isolate(xinzhuang)
		he.Send(modemNumbers[xinzhuang], "门锁着")
		time.Sleep(time.Minute)
		p.net.Heal()
		p.eventually(2*time.Minute, "what a cut-off box took reaches the desk", func() bool { return strings.Contains(p.newsAt(post), "门锁着") })

		noNotes := edited(p.t, configs.Rules, "mediator, auxiliary_police, officer, dispatcher, township_centre, county_centre], own: true}", "dispatcher]}")
		if _, err := p.nodes[post].SetConfig(p.t.Context(), p.admin(), "", alerts.KindRulesSet, noNotes); err != nil {
			p.t.Fatal(err)
		}
		time.Sleep(10 * time.Second)
		he.Send(modemNumbers[post], "钥匙在窗台")
		p.eventually(time.Minute, "where reporters may add nothing, new words are a new alarm", func() bool {
			return slices.ContainsFunc(p.nodes[post].Open(), func(i *alerts.Incident) bool {
				return i.AlarmOpen() && strings.Contains(i.Raised.Note, "钥匙在窗台")
			})
		})
	})
}

// newsAt returns what a station's desk is shown apart, of all open incidents.
func (p *pockets) newsAt(station string) (words string) {
	n := p.nodes[station]
	for _, i := range n.Open() {
		shown, _ := n.Rules().Redact(alerts.Subject{Person: "disp-li", Roles: []alerts.Role{alerts.Dispatcher}}, i)
		for _, w := range shown.News {
			words += w.Body.(*alerts.Note).Words + "\n"
		}
	}
	return words
}

// Whatever came from a number that the station had lately texted or called was taken for a reply.
func TestNoTextOrCallForHelpIsTakenForAReply(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		p.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "vol-gao", Lifeline: new("西街3号")}, api.PersonChange{ID: "leader-zhang", Lifeline: new("西街4号")})
		says := func(from *modemsim.Phone, to string, texts ...string) {
			for _, text := range texts {
				from.Send(modemNumbers[to], text)
				time.Sleep(10 * time.Second)
			}
		}
		helps := func(want int) {
			p.t.Helper()
			if got := slices.DeleteFunc(slices.Clone(p.nodes[post].Open()), func(i *alerts.Incident) bool { return !i.RaisedBy.RangForHelp() }); len(got) != want {
				p.t.Fatalf("%d calls for help, want %d", len(got), want)
			}
		}
		fire := p.kioskRaises("fire")
		p.picksUp(p.zhang, "火情")
		p.zhang.Press('2')
		says(p.lin, post, "到了，里面还有人")
		p.texted(p.lin, post, "已转给调度台", time.Minute)
		p.standDown(post, fire)
		p.texted(p.gao, post, "已结束", time.Minute)
		says(p.gao, post, "好的，谢谢", "2")
		helps(0)

		says(p.gao, post, "救命", "救命", "腿断了", "好的")
		says(p.gao, xinzhuang, "在后院")
		p.texted(p.gao, post, "您的求助已经收到", time.Minute)
		helps(1)
		p.eventually(2*time.Minute, "he returns the station's call, or needs help", func() bool {
			if _, rings := p.zhang.Ringing(); !rings {
				p.zhang.Dial(modemNumbers[post])
				time.Sleep(20 * time.Second)
			}
			return slices.ContainsFunc(p.nodes[post].Open(), func(i *alerts.Incident) bool { return strings.Contains(i.Raised.Note, "也可能只是回电") })
		})
		helps(2)

		says(p.network.Phone("17000000000"), post, "有人落水")
		says(p.network.Phone("10690000123"), post, "双十一大促")
		got := p.newsAt(post)
		for words, want := range map[string]int{"里面还有人": 1, "救命": 0, "腿断了": 1, "好的": 0, "在后院": 1, "有人落水": 1, "大促": 0} {
			if strings.Count(got, words) != want {
				p.t.Errorf("%s is not %d times among the desk's updates:\n%s", words, want, got)
			}
		}
		_, _, metrics := p.fetch(post, "GET", "/metrics", "", nil)
		for reason, want := range map[string]int{"plain_reply": 2, "repeat": 1, "service_number": 1} {
			if line := fmt.Sprintf(`hive_dropped_total{reason=%q,station=%q,way="sms"} %d`, reason, post, want); !strings.Contains(string(metrics), line) {
				p.t.Errorf("the metrics lack %s", line)
			}
		}
	})
}

func TestATextAboutASealedCaseStaysInIt(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		p.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "vol-lin", Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		sealed := p.kioskRaises("domestic_violence")
		p.texted(p.lin, post, "警情", time.Minute)
		p.lin.Send(modemNumbers[post], "她丈夫有刀")
		p.texted(p.lin, post, "已转给调度台", time.Minute)
		if got := p.newsAt(post); strings.Contains(got, "有刀") || !strings.Contains(got, alerts.Number(sealed)[4:]) {
			p.t.Errorf("the missed call says %q", got)
		}
		if i, _ := p.nodes[post].Incident(sealed); !i.HasLine(func(l *alerts.Line) bool { return strings.Contains(fmt.Sprint(l.Event.Body), "有刀") }) {
			p.t.Error("the sealed case lacks his words")
		}
		p.lin.Send(modemNumbers[post], "他往东跑了")
		p.eventually(time.Minute, "the desk is told of his second text too", func() bool { return strings.Count(p.newsAt(post), alerts.Number(sealed)[4:]) == 2 })
	})
}

// A volunteer may not write in a sealed case, so her words need another place that is held as closely.
func TestATextAboutACaseThatWasSealedSinceIsSealed(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		n, fire := p.nodes[post], p.kioskRaises("fire")
		p.texted(p.gao, post, "火情", time.Minute)
		p.gao.Send(modemNumbers[post], "没看见烟")
		p.texted(p.gao, post, "已转给调度台", time.Minute)
		i, _ := n.Incident(fire)
		correction := &alerts.Corrected{Category: "domestic_violence"}
		n.Rules().CompleteCorrected(correction, i)
		p.adds("disp-li", fire, correction)
		p.eventually(time.Second, "it is sealed", func() bool { i, _ := n.Incident(fire); return n.Rules().Sealed(i) })
		for _, words := range []string{"她丈夫有刀", "他往东跑了"} {
			p.gao.Send(modemNumbers[post], words)
			p.eventually(time.Minute, "the desk reads her words", func() bool { return strings.Contains(p.newsAt(post), words) })
			time.Sleep(time.Minute)
			for _, i := range n.Open() {
				if !n.Rules().Sealed(i) && i.HasLine(func(l *alerts.Line) bool { return strings.Contains(fmt.Sprint(l.Event.Body), words) }) {
					p.t.Errorf("%s stands in an incident that is not sealed", words)
				}
			}
			if files := p.holds(xinzhuang, words); len(files) > 0 {
				p.t.Errorf("the village's box holds %s in %v", words, files)
			}
		}
	})
}

func TestACallForHelpIsAtHerVillageAfterItsStationWasRemoved(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		if s := p.nodes[caojiawu].Stations(); !slices.ContainsFunc(s, func(s api.StationInfo) bool { return string(s.ID) == post && s.Modem }) {
			p.t.Errorf("another station does not know that the post takes calls: %+v", s)
		}
		p.expel(xinzhuang)
		p.eventually(time.Minute, "the post no longer lists the village", func() bool { return len(p.nodes[post].Stations()) == 2 })
		p.ren.Dial(modemNumbers[post])
		p.eventually(20*time.Second, "her call raises an alarm", func() bool { return len(p.nodes[post].Open()) == 1 })
		if at := p.nodes[post].Open()[0].Raised.Place; at.Grid != xinzhuang || at.Words != "东街12号" {
			p.t.Errorf("it is at %+v", at)
		}
	})
}
