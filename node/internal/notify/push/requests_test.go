package push

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/notifiers/ntfy"
)

const lamp = "【蜂巢任务】请您来办：路灯、水电、路坏了（辛屯村）"

type notification struct {
	ID, Event, Title, Message, Click string
	Sequence                         string `json:"sequence_id"`
	Priority                         int
}

// app keeps streams open, and shows each id once.
type app struct {
	*post
	topic string

	mu    sync.Mutex
	ids   map[string]bool
	shown []notification
}

type appStream struct {
	*httptest.ResponseRecorder
	app *app
}

func (s appStream) Write(b []byte) (int, error) {
	s.app.mu.Lock()
	defer s.app.mu.Unlock()
	for line := range strings.Lines(string(b)) {
		var n notification
		if json.Unmarshal([]byte(line), &n) == nil && n.Event == "message" && !s.app.ids[n.ID] {
			s.app.ids[n.ID], s.app.shown = true, append(s.app.shown, n)
		}
	}
	return len(b), nil
}

func (p *post) appOf(who alerts.PersonID) *app {
	a := &app{post: p, topic: ntfy.NewTopic(), ids: map[string]bool{}}
	p.change(api.PersonChange{ID: who, AddPush: &[]alerts.PushAddress{{Hash: ntfy.KeyOf(a.topic), Device: "app", Since: time.Now()}}})
	a.connect(p.pusher)
	return a
}

func (a *app) connect(to *Pusher) {
	go to.ServeHTTP(appStream{httptest.NewRecorder(), a}, httptest.NewRequest(http.MethodGet, "https://post.example/"+a.topic+"/json", nil))
	synctest.Wait()
}

// gets checks how the titles of the new notifications begin.
func (a *app) gets(want ...string) []notification {
	a.t.Helper()
	time.Sleep(requestAfter + 2*refreshEvery)
	a.mu.Lock()
	defer a.mu.Unlock()
	got := a.shown
	a.shown = nil
	if !slices.EqualFunc(got, want, func(n notification, title string) bool { return strings.HasPrefix(n.Title, title) }) {
		a.t.Fatalf("the phone shows %+v, want %q", got, want)
	}
	return got
}

func (p *post) report(by alerts.PersonID, b alerts.Raised) alerts.IncidentID {
	b.Place = alerts.Place{Grid: "xinzhuang", Point: p.County.PlaceOf(roomtest.Box)}
	p.Rules.CompleteRaised(&b, p.Subject(by))
	in := roomtest.NewID()
	p.Record(roomtest.Box, by, in, &b)
	time.Sleep(time.Second)
	return in
}

func (p *post) brokenLamp() alerts.IncidentID {
	return p.report("villager-ren", alerts.Raised{Category: "public_facility", Note: "王家门口"})
}

func (p *post) takes(who alerts.PersonID, in alerts.IncidentID) {
	p.Record(roomtest.Post, who, in, &alerts.Responded{Step: alerts.KindAccepted})
}

func TestEachTierIsPushedInItsTurnUntilSomebodyTakesIt(t *testing.T) {
	atThePost(t, func(p *post) {
		worker, leader, cadre, neighbour := p.appOf("grid-zhou"), p.appOf("leader-zhang"), p.appOf("cadre-tian"), p.appOf("grid-wu")
		in := p.brokenLamp()
		n := worker.gets(lamp)[0]
		if n.Priority != sounds || n.Click != pages+"/patrol#"+alerts.Number(in) || strings.Contains(n.Title+n.Message, "王家") {
			p.t.Errorf("the phone got %+v", n)
		}
		leader.gets()
		time.Sleep(time.Hour)
		leader.gets(lamp)
		p.takes("leader-zhang", in)
		time.Sleep(time.Hour)
		for _, a := range []*app{worker, leader, cadre, neighbour} {
			a.gets()
		}
	})
}

func TestARequestIsPushedOnce(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{Grants: &[]alerts.Grant{{Role: alerts.GridWorker}, {Role: alerts.GridLeader}}})
		inTwoTiers, leader := p.appOf("vol-gao"), p.appOf("leader-zhang")
		first := p.brokenLamp()
		inTwoTiers.gets(lamp)
		restarted := p.startPusher()
		inTwoTiers.connect(restarted)
		time.Sleep(time.Hour)
		inTwoTiers.gets()
		leader.gets(lamp)
		p.desk(first, &alerts.Merged{Into: p.brokenLamp()})
		time.Sleep(time.Hour)
		inTwoTiers.gets()
		leader.gets()
	})
}

func TestARequestWaitsForTheEndOfQuietHours(t *testing.T) {
	atThePost(t, func(p *post) {
		worker := p.appOf("grid-zhou")
		p.change(api.PersonChange{ID: "grid-zhou", Rest: &alerts.Rest{QuietFrom: 22 * 60, QuietUntil: 8*60 + 30}}) // it is eight
		taken, open := p.brokenLamp(), p.brokenLamp()
		worker.gets()
		p.takes("inf-he", taken)
		time.Sleep(30 * time.Minute)
		if n := worker.gets(lamp)[0]; !strings.HasSuffix(n.Click, alerts.Number(open)) {
			p.t.Errorf("the phone got %+v", n)
		}
		time.Sleep(15 * time.Hour)
		withoutQuietHours := p.appOf("inf-he")
		p.brokenLamp()
		if n := withoutQuietHours.gets(lamp)[0]; n.Priority != silent {
			p.t.Errorf("at night the priority is %d", n.Priority)
		}
	})
}

func TestWhoIsNotAskedIsNotPushed(t *testing.T) {
	for name, happens := range map[string]func(*post){
		"her own report":   func(p *post) { p.report("grid-zhou", alerts.Raised{Category: "public_facility"}) },
		"a silent report":  func(p *post) { p.report("villager-ren", alerts.Raised{Category: "public_facility", Silent: true}) },
		"a drill":          func(p *post) { p.report("disp-li", alerts.Raised{Category: "public_facility", Drill: true}) },
		"taken at once":    func(p *post) { time.Sleep(3500 * time.Millisecond); p.takes("inf-he", p.brokenLamp()) },
		"given to another": func(p *post) { p.desk(p.brokenLamp(), &alerts.Assigned{Person: "inf-he"}) },
		"she cannot": func(p *post) {
			p.Record(roomtest.Box, "grid-zhou", p.brokenLamp(), &alerts.Responded{Step: alerts.KindDeclined})
		},
		"violence at home": func(p *post) {
			in := p.report("villager-ren", alerts.Raised{Category: "dispute"})
			p.desk(in, &alerts.Asked{Answers: map[string]string{"blows": "home", "first": "village"}})
		},
		"another has the shift": func(p *post) {
			now := time.Now().Truncate(time.Hour).UTC()
			change, end := now.Add(8*time.Hour), now.Add(16*time.Hour)
			p.Record(roomtest.Post, "admin-yu", alerts.DirectoryID, &alerts.RosterPlanned{Post: roomtest.Post, From: now, Until: end, Slots: []alerts.Slot{
				{Person: "aux-chen", Duty: "patrol", From: now, Until: change}, {Person: "grid-zhou", Duty: "patrol", From: change, Until: end},
			}})
			p.People.UsePeople()
			p.brokenLamp()
		},
		"another's grid": func(p *post) {
			p.Record(roomtest.Box, "", p.brokenLamp(), &alerts.VillageFound{Name: "第二网格", Workers: []alerts.PersonID{"grid-wu"}})
		},
		"she has left": func(p *post) {
			p.brokenLamp()
			p.Record(roomtest.Post, "admin-yu", alerts.DirectoryID, &alerts.AccessEnded{Person: "grid-zhou"})
			p.People.UsePeople()
		},
	} {
		t.Run(name, func(t *testing.T) {
			atThePost(t, func(p *post) {
				worker := p.appOf("grid-zhou")
				happens(p)
				worker.gets()
			})
		})
	}
}

func TestANewRoleIsAskedWhatIsOpen(t *testing.T) {
	atThePost(t, func(p *post) {
		gao := p.appOf("vol-gao")
		p.brokenLamp()
		gao.gets()
		p.change(api.PersonChange{Grants: &[]alerts.Grant{{Role: alerts.GridWorker}}})
		gao.gets(lamp)
	})
}

func TestAMediatorIsPushedWhenSheIsAsked(t *testing.T) {
	atThePost(t, func(p *post) {
		mediator, in := p.appOf("med-song"), p.report("villager-ren", alerts.Raised{Category: "dispute"})
		p.desk(in, &alerts.Asked{Answers: map[string]string{"blows": "no", "first": "village"}})
		p.takes("grid-zhou", in)
		mediator.gets()
		p.Record(roomtest.Post, "grid-zhou", in, &alerts.MediatorAsked{People: []alerts.PersonID{"med-song"}})
		mediator.gets("【蜂巢任务】请您调解：吵架、闹纠纷")
	})
}

func TestADepartmentIsPushedAReferralAndWithTheWorkerItsReopening(t *testing.T) {
	atThePost(t, func(p *post) {
		worker, power, court, informant := p.appOf("grid-zhou"), p.appOf("power-shi"), p.appOf("court-fang"), p.appOf("inf-he")
		in := p.brokenLamp()
		p.takes("grid-zhou", in)
		p.desk(in, &alerts.Referred{Department: "power", Reason: "电线"})
		power.gets("【蜂巢任务】转给您单位：")
		p.desk(in, &alerts.Resolved{Code: "repaired", Words: "修好了"})
		p.desk(in, &alerts.Reopened{Reason: "还是不亮"})
		worker.gets("【蜂巢任务】要重办：")
		power.gets("【蜂巢任务】要重办：")
		court.gets()
		informant.gets()
	})
}

func TestWhoWasPushedASlipIsToldThatItWasTakenBack(t *testing.T) {
	atThePost(t, func(p *post) {
		power, sent := p.appOf("power-shi"), p.appOf("aux-chen")
		in := p.brokenLamp()
		p.takes("grid-zhou", in)
		takeBack := func(kind alerts.Kind) {
			i, _ := p.pusher.bell.View.Shown(in)
			p.desk(in, &alerts.TakenBack{Event: i.Log[len(i.Log)-1].Event.ID, What: kind})
		}
		p.desk(in, &alerts.Referred{Department: "power", Reason: "电线"})
		asked := power.gets("【蜂巢任务】转给您单位：")[0]
		takeBack(alerts.KindReferred)
		if told := power.gets("【蜂巢任务】转给您单位：")[0]; !strings.Contains(told.Message, "不用办了") || told.Sequence != asked.Sequence {
			p.t.Errorf("%+v does not replace %+v", told, asked)
		}
		p.desk(in, &alerts.Assigned{Person: "aux-chen"})
		sent.gets("【蜂巢任务】")
		takeBack(alerts.KindAssigned)
		if told := sent.gets("【蜂巢任务】")[0]; !strings.Contains(told.Message, "不用去了") {
			p.t.Errorf("%+v", told)
		}
	})
}

func TestRequestsLeaveRoomForAlarms(t *testing.T) {
	atThePost(t, func(p *post) {
		var last alerts.IncidentID
		for range 70 {
			last = p.brokenLamp()
		}
		time.Sleep(time.Minute)
		worker := p.appOf("grid-zhou")
		shown := worker.gets(lamp, lamp, lamp)
		p.takes("grid-zhou", last)
		worker.gets()
		for range 10 {
			p.brokenLamp()
			shown = append(shown, worker.gets(lamp)...)
		}
		slots := map[string]bool{}
		for _, n := range shown {
			slots[n.Sequence] = true
		}
		p.report("inf-he", alerts.Raised{Category: "fire"})
		if n := worker.gets(fire)[0]; n.Sequence+n.Click != "" || len(slots) != requestSlots {
			p.t.Errorf("requests take the slots %v, and the alarm is %+v", slots, n)
		}
	})
}

func TestAnOldRequestIsNotPushed(t *testing.T) {
	atThePost(t, func(p *post) {
		p.desk(p.brokenLamp(), &alerts.Referred{Department: "power", Reason: "电线"})
		time.Sleep(maxRequestAge)
		p.appOf("power-shi").gets()
	})
}

// BenchmarkRequests has 300 untaken incidents, and 5,000 subscribers who are all grid workers.
func BenchmarkRequests(b *testing.B) {
	c := roomtest.New(b, roomtest.Post)
	var open []*alerts.Incident
	for range 300 {
		in := roomtest.NewID()
		c.Record(roomtest.Box, "villager-ren", in, c.Alert("villager-ren", "public_facility"))
		c.Read(roomtest.Cell, func(s *alerts.State) {
			i, _ := s.Incident(in)
			open = append(open, i)
		})
	}
	people := map[alerts.PersonID]alerts.Subject{}
	for n := range 5000 {
		id := alerts.PersonID(fmt.Sprint(n))
		people[id] = alerts.Subject{Person: id, Roles: []alerts.Role{alerts.GridWorker}, Home: roomtest.OtherBox}
	}
	var table bell.Requests
	b.Run("after a start", func(b *testing.B) {
		for b.Loop() {
			table = bell.Requests{}
			table.For(c.Rules, open, people, time.Now())
		}
	})
	b.Run("unchanged", func(b *testing.B) {
		for b.Loop() {
			table.For(c.Rules, open, people, time.Now())
		}
	})
}

// The merge gave the assignment's message another id.
func TestASmallAssignmentIsPushedOnceAndOpensItsIncident(t *testing.T) {
	atThePost(t, func(p *post) {
		worker, in := p.appOf("grid-zhou"), p.brokenLamp()
		p.desk(in, &alerts.Assigned{Person: "grid-zhou"})
		if n := worker.gets("【蜂巢任务】派你前往：")[0]; n.Priority != sounds || !strings.HasSuffix(n.Click, alerts.Number(in)) {
			p.t.Errorf("the phone got %+v", n)
		}
		p.desk(in, &alerts.Merged{Into: p.brokenLamp()})
		worker.gets()
	})
}

// Whoever may invite her can make a push address in her name, and would learn from it that she has reported violence.
func TestHerConfidentialReportIsPushedOnlyToThePhoneThatMadeIt(t *testing.T) {
	atThePost(t, func(p *post) {
		on := func(device string) *app {
			a := &app{post: p, topic: ntfy.NewTopic(), ids: map[string]bool{}}
			address := alerts.PushAddress{Hash: ntfy.KeyOf(a.topic), Device: "app of " + device, Since: time.Now(), Through: device}
			p.change(api.PersonChange{ID: "grid-zhou", AddPush: &[]alerts.PushAddress{address}})
			a.connect(p.pusher)
			return a
		}
		hers, his, desks, she := on("hers"), on("his"), on(""), p.Subject("grid-zhou")
		she.OnDevice = "hers"
		b := alerts.Raised{Category: "dispute", Place: alerts.Place{Grid: "xinzhuang", Point: p.County.PlaceOf(roomtest.Box)}}
		p.Rules.CompleteRaised(&b, she)
		raised, err := p.Door.Raise(p.t.Context(), she, "a", b)
		if err != nil {
			p.t.Fatal(err)
		}
		p.Commit()
		p.Record(roomtest.Post, "grid-zhou", raised.Incident, &alerts.Asked{Answers: map[string]string{"blows": "hurt"}})
		p.desk(raised.Incident, &alerts.Assigned{Person: "grid-zhou"})
		hers.gets("【蜂巢任务】派你前往：")
		his.gets()
		desks.gets()
	})
}
