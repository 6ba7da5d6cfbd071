package node

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/modem/modemsim"
	"hivemesh/node/notifiers/ntfy"
)

// The numbers of the stations' modems, and of the post's duty telephone.
var modemNumbers = map[string]string{post: "13900000001", caojiawu: "13900000002", xinzhuang: "13900000003"}

const dutyPhone = "13900000110"

// pockets is a real county in which every page is closed. Three people of 辛屯村 have telephones, and so has 任秀英, who may ring
// for help. 林晓 also has the ntfy app.
type pockets struct {
	*mesh
	network               *modemsim.Network
	lin, gao, zhang, duty *modemsim.Phone
	ren                   *modemsim.Phone
	topic                 string
}

func inPockets(t *testing.T, links string, village Notifiers, f func(p *pockets)) {
	inVirtualTime(t, func(t *testing.T) {
		p := &pockets{mesh: newMesh(t), network: modemsim.NewNetwork(), topic: ntfy.NewTopic()}
		p.found(links)
		defer p.end()
		modules := map[string]*modemsim.Module{}
		p.modem = func(device string) (io.ReadWriteCloser, error) { return modules[device].Open() }
		for s, number := range modemNumbers {
			modules[s] = p.network.Module(number, modemsim.Quectel)
		}
		for _, s := range []string{post, xinzhuang, caojiawu} {
			cfg := p.configs[s]
			if s == xinzhuang {
				cfg.Notifiers = village
				cfg.Notifiers.DutyNumber = dutyPhone
			}
			cfg.Demo, cfg.Notifiers.SMS = false, s
			if err := cfg.Save(filepath.Join(cfg.Dir, ConfigFile)); err != nil {
				t.Fatal(err)
			}
			p.configs[s] = cfg
			p.start(s)
		}
		p.eventually(time.Minute, "every station follows a leader", p.settled)
		address := []alerts.PushAddress{{Hash: ntfy.KeyOf(p.topic), Device: "phone", Since: time.Now()}}
		p.change(post, alerts.StationID(xinzhuang),
			api.PersonChange{ID: "vol-lin", Phone: new("13800000001"), AddPush: &address}, api.PersonChange{ID: "vol-gao", Phone: new("13800000002")},
			api.PersonChange{ID: "leader-zhang", Phone: new("13800000003")}, api.PersonChange{ID: "villager-ren", Phone: new("0316-6600001"), Lifeline: new("东街12号")})
		p.lin, p.gao, p.zhang = p.network.Phone("13800000001"), p.network.Phone("13800000002"), p.network.Phone("13800000003")
		p.ren, p.duty = p.network.Phone("03166600001"), p.network.Phone(dutyPhone)
		time.Sleep(15 * time.Second)
		f(p)
	})
}

// kioskRaises raises an alert as the village's kiosk.
func (p *pockets) kioskRaises(category string) alerts.IncidentID {
	p.t.Helper()
	n, id := p.nodes[xinzhuang], alerts.StationID(xinzhuang)
	by := alerts.Subject{Person: api.KioskPerson(id), Roles: []alerts.Role{alerts.KioskRole}, Station: id}
	b := alerts.Raised{Category: category, Place: alerts.Place{Grid: xinzhuang, Point: n.PlaceOf(id)}, Note: "任秀英家的厨房"}
	n.Rules().CompleteRaised(&b, by)
	taken, err := n.Raise(p.t.Context(), by, "", b)
	if err != nil {
		p.t.Fatal(err)
	}
	return taken.Incident
}

func (p *pockets) standDown(at string, in alerts.IncidentID) {
	p.t.Helper()
	if _, err := p.nodes[at].Do(p.t.Context(), alerts.Subject{Person: "disp-li"}, in, "", nil, &alerts.StoodDown{}); err != nil {
		p.t.Fatal(err)
	}
}

func (p *pockets) isComing(at string, in alerts.IncidentID, who alerts.PersonID) {
	p.t.Helper()
	p.eventually(15*time.Second, string(who)+" is coming at "+at, func() bool { i, ok := p.nodes[at].Incident(in); return ok && i.Answers[who].Coming() })
}

// texted waits for a text with some words from a station's modem.
func (p *pockets) texted(phone *modemsim.Phone, by, words string, within time.Duration) {
	p.t.Helper()
	p.eventually(within, "a text from "+by+" with "+words, func() bool {
		return slices.ContainsFunc(phone.Inbox(), func(m modemsim.Message) bool {
			return strings.HasSuffix(m.From, modemNumbers[by]) && strings.Contains(m.Text, words)
		})
	})
}

// picksUp waits until a phone rings, and until it has heard some words.
func (p *pockets) picksUp(phone *modemsim.Phone, words string) {
	p.t.Helper()
	p.eventually(2*time.Minute, "a call with "+words, func() bool {
		if _, rings := phone.Ringing(); rings {
			phone.PickUp()
		}
		return slices.ContainsFunc(phone.Heard(), func(said string) bool { return strings.Contains(said, words) })
	})
}

type pushed struct {
	Event, ID, Title, Message string
	Priority                  int
	Actions                   []struct{ Label, URL, Body string }
}

// app is the ntfy app, subscribed at one station.
type app struct {
	p      *pockets
	client *http.Client
	stop   func()

	mu  sync.Mutex
	got []pushed
}

func (p *pockets) subscribe(at string) *app {
	p.t.Helper()
	a := &app{p: p, client: &http.Client{Transport: &http.Transport{
		DisableKeepAlives: true, DialContext: func(ctx context.Context, _, addr string) (net.Conn, error) { return p.net.Host(at).Dial(ctx, addr) },
	}}}
	resp, err := a.client.Get("http://" + p.configs[at].HTTP + "/" + p.topic + "/json")
	if err != nil || resp.StatusCode != http.StatusOK {
		p.t.Fatalf("subscribe at %s: %v %v", at, resp, err)
	}
	a.stop = func() { resp.Body.Close() }
	go func() {
		for lines := bufio.NewScanner(resp.Body); lines.Scan(); {
			var m pushed
			if json.Unmarshal(lines.Bytes(), &m) == nil && m.Event == "message" {
				a.mu.Lock()
				a.got = append(a.got, m)
				a.mu.Unlock()
			}
		}
	}()
	return a
}

func (a *app) shows(words string) (m pushed) {
	a.p.t.Helper()
	a.p.eventually(2*time.Second, "a push with "+words, func() bool {
		a.mu.Lock()
		defer a.mu.Unlock()
		k := slices.IndexFunc(a.got, func(m pushed) bool { return strings.Contains(m.Title+m.Message, words) })
		if k >= 0 {
			m = a.got[k]
		}
		return k >= 0
	})
	return m
}

func (a *app) press(url, token string, want int) {
	a.p.t.Helper()
	resp, err := a.client.Post(url, "text/plain", strings.NewReader(token))
	if err != nil {
		a.p.t.Fatal(err)
	}
	if resp.Body.Close(); resp.StatusCode != want {
		a.p.t.Errorf("the button is answered with %d, want %d", resp.StatusCode, want)
	}
}

// answerThreeWays has 林晓 answer by push, 高原 by text and 张福来 by key, all at one station.
func (p *pockets) answerThreeWays(at string, a *app, in alerts.IncidentID) pushed {
	p.t.Helper()
	m := a.shows("附近发生火情（辛屯村）")
	a.press(m.Actions[0].URL, m.Actions[0].Body, http.StatusNoContent)
	p.isComing(at, in, "vol-lin")
	p.texted(p.gao, at, "回1我去", 20*time.Second)
	p.gao.Send(modemNumbers[at], "1")
	p.isComing(at, in, "vol-gao")
	p.picksUp(p.zhang, "能去请按1")
	p.zhang.Press('1')
	p.isComing(at, in, "leader-zhang")
	if len(p.lin.Inbox())+p.lin.Calls()+p.gao.Calls() > 0 {
		p.t.Error("a ladder went on after its answer")
	}
	return m
}

func (p *pockets) endsThreeWays(at string, a *app) {
	p.t.Helper()
	p.texted(p.gao, at, "已解除", time.Minute)
	a.shows("已解除")
	p.picksUp(p.zhang, "已解除")
}

func TestWithEveryPageClosedAnAlarmIsAnsweredByPushTextAndKey(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		a, spare := p.subscribe(post), p.subscribe(caojiawu)
		defer a.stop()
		defer spare.stop()
		in := p.kioskRaises("fire")
		m := p.answerThreeWays(post, a, in)
		if again := spare.shows("火情"); m.Priority != 5 || again.ID != m.ID {
			p.t.Errorf("pushed %+v, and by the other post %+v", m, again)
		}
		a.press(m.Actions[1].URL, strings.Replace(m.Actions[1].Body, "vol-lin", "vol-gao", 1), http.StatusForbidden)
		p.adds("disp-li", in, &alerts.Announced{Words: "别拦"})
		if order := a.shows("有新的指令"); spare.shows("有新的指令").ID != order.ID {
			p.t.Error("two posts push one order under two ids")
		}
		time.Sleep(15 * time.Second)
		p.standDown(post, in)
		p.endsThreeWays(post, a)
		a.press(m.Actions[1].URL, m.Actions[1].Body, http.StatusGone)
		time.Sleep(2 * time.Minute)
		if got := p.zhang.Inbox(); len(got) != 2 || len(p.duty.Inbox()) > 0 {
			p.t.Errorf("of three stations with modems he got %v, and the duty number %v", got, p.duty.Inbox())
		}

		// The address ends with its device.
		if _, err := p.nodes[post].EndAccess(p.t.Context(), p.admin(), "lost", alerts.AccessEnded{Person: "vol-lin", Device: "phone"}); err != nil {
			p.t.Fatal(err)
		}
		time.Sleep(time.Second)
		p.kioskRaises("missing")
		time.Sleep(10 * time.Second)
		if a.press(m.Actions[0].URL, m.Actions[0].Body, http.StatusForbidden); len(a.got) != 4 || p.nodes[post].pusher.Listening("vol-lin") { // alarm, receipt, order, end
			p.t.Errorf("a lost phone was pushed %+v", a.got)
		}
	})
}

func TestAVillageThatIsCutOffRingsItsOwnPeopleAndTheDutyNumber(t *testing.T) {
	inPockets(t, LinksLAN, Notifiers{}, func(p *pockets) {
		a := p.subscribe(xinzhuang)
		defer a.stop()
		p.net.Isolate(xinzhuang)
		in := p.kioskRaises("fire")
		p.eventually(15*time.Second, "the duty number rings", func() bool { _, rings := p.duty.Ringing(); return rings })
		p.duty.HangUp()
		p.texted(p.duty, xinzhuang, "辛屯村站联系不上派出所", 15*time.Second)
		p.answerThreeWays(xinzhuang, a, in)
		p.net.Heal()
		p.eventually(time.Minute, "the post has it", func() bool { _, ok := p.nodes[post].Incident(in); return ok })
		p.isComing(post, in, "leader-zhang")
		time.Sleep(20 * time.Second)
		p.standDown(post, in)
		p.endsThreeWays(xinzhuang, a)
		p.texted(p.duty, xinzhuang, "已解除", time.Minute)
	})
}

// 高原 has answered the dead post's text, 张福来 has not. The other post tells the one of the end, and rings the other anew.
func TestWhenTheSendingPostDiesTheNextTakesOver(t *testing.T) {
	inPockets(t, LinksLAN, Notifiers{}, func(p *pockets) {
		a := p.subscribe(caojiawu)
		defer a.stop()
		in := p.kioskRaises("fire")
		m := a.shows("火情")
		p.texted(p.zhang, post, "回1我去", 20*time.Second)
		p.texted(p.gao, post, "回1我去", 10*time.Second)
		p.gao.Send(modemNumbers[post], "我去")
		p.isComing(caojiawu, in, "vol-gao")
		time.Sleep(2 * time.Second)
		p.net.PowerOff(post)
		p.stop(post)
		a.press(m.Actions[0].URL, m.Actions[0].Body, http.StatusNoContent)
		p.texted(p.zhang, caojiawu, "回1我去", 30*time.Second)
		p.picksUp(p.zhang, "能去请按1")
		p.zhang.Press('1')
		p.isComing(caojiawu, in, "leader-zhang")
		p.standDown(caojiawu, in)
		p.endsThreeWays(caojiawu, a)
		time.Sleep(2 * time.Minute)
		if got := p.gao.Inbox(); len(got) != 3 {
			p.t.Errorf("beside the alarm, the reply and the end he got more: %v", got)
		}
	})
}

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
		p.texted(p.gao, post, "已解除", time.Minute)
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

func TestAGroupHearsOfAFireAndNeverOfAPoliceMatter(t *testing.T) {
	var mu sync.Mutex
	var posted []string
	group := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var m struct{ Text struct{ Content string } }
		_ = json.NewDecoder(r.Body).Decode(&m)
		mu.Lock()
		defer mu.Unlock()
		posted = append(posted, m.Text.Content)
		_, _ = io.WriteString(w, `{"errcode":0,"errmsg":"ok"}`)
	}))
	t.Cleanup(group.Close)
	robot := filepath.Join(t.TempDir(), "robot")
	if err := os.WriteFile(robot, []byte(group.URL+"/cgi-bin/webhook/send?key=k\r\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	inPockets(t, LinksMixed, Notifiers{Robots: []string{robot}}, func(p *pockets) {
		for _, category := range []string{"domestic_violence", "security", "panic"} {
			p.kioskRaises(category)
		}
		in := p.kioskRaises("fire")
		time.Sleep(time.Minute)
		p.standDown(post, in)
		time.Sleep(time.Minute)
		mu.Lock()
		defer mu.Unlock()
		if !slices.EqualFunc(posted, []string{"【蜂巢告警】附近发生火情（辛屯村）。拨打119", "【蜂巢告警】附近发生火情（辛屯村）：告警已解除"}, strings.HasPrefix) {
			p.t.Errorf("the group reads %q", posted)
		}
	})
}
