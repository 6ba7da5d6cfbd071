package node

import (
	"bufio"
	"context"
	"encoding/json"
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
	p.texted(p.gao, at, "已结束", time.Minute)
	a.shows("已结束")
	p.picksUp(p.zhang, "已结束")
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
		p.texted(p.duty, xinzhuang, "已结束", time.Minute)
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
		if !slices.EqualFunc(posted, []string{"【蜂巢报警】附近发生火情（辛屯村）。拨打119", "【蜂巢报警】附近发生火情（辛屯村）：报警已结束"}, strings.HasPrefix) {
			p.t.Errorf("the group reads %q", posted)
		}
	})
}
