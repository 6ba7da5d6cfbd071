package push

import (
	"cmp"
	"context"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/tokens"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/notifiers/ntfy"
)

const (
	fire  = "【蜂巢报警】附近发生火情（辛屯村）"
	pages = "https://post.example"
)

// post pushes to vol-gao, whose app asks for all that is current and drops what it has, as the real one does.
type post struct {
	*roomtest.Cluster
	*lower.Rooms
	t      *testing.T
	pusher *Pusher
	key    ntfy.Key
	has    map[string]bool
}

func atThePost(t *testing.T, f func(*post)) {
	synctest.Test(t, func(t *testing.T) {
		p := &post{Cluster: roomtest.New(t, roomtest.Post), t: t, key: ntfy.KeyOf(ntfy.NewTopic()), has: map[string]bool{}}
		p.Rooms = lower.Open(t, p.Cluster, p.Cluster)
		p.pusher = p.startPusher()
		p.change(api.PersonChange{AddPush: &[]alerts.PushAddress{{Hash: p.key, Device: "phone", Since: time.Now()}}})
		time.Sleep(time.Second)
		f(p)
	})
}

func (p *post) startPusher() *Pusher {
	metrics := monitor.New(roomtest.Post, zap.NewNop())
	tracker := presence.New(presence.Config{Self: p.Identity.Who, Peer: p, County: p.County, People: p.People, View: p.View, Monitor: metrics})
	b := bell.New(bell.Config{
		Self: p.Identity.Who, Now: time.Now, Keyring: p.Keyring, County: p.County, People: p.People, View: p.View, Door: p.Door,
		Devices: new(access.Devices), PagesOf: func(alerts.StationID, bool) string { return pages },
	})
	pusher := New(Config{
		Secret: tokens.Secret(p.Identity, "buttons"), Peer: p, Monitor: metrics, Presence: tracker, Bell: b,
		Warnings: warning.New(warning.Config{Peer: p, Bell: b, Presence: tracker, Texts: p.Rooms.Attachments}),
	})
	pusher.Start()
	p.t.Cleanup(func() { pusher.Close() })
	return pusher
}

// GovernAfter records a change of people.
func (p *post) GovernAfter(_ context.Context, by alerts.Subject, _ string, b alerts.Body, _ ...alerts.Hash) (api.Submitted, error) {
	return api.Submitted{Event: p.Record(roomtest.Post, by.Person, alerts.DirectoryID, b).ID}, nil
}

func (*post) AwaitRecord(context.Context, func() bool) bool { return false }

func (p *post) change(c api.PersonChange) {
	p.t.Helper()
	c.ID = cmp.Or(c.ID, "vol-gao")
	home, _ := p.People.ListedHome(c.ID)
	if _, err := p.People.Change(p.t.Context(), p, p.Subject("admin-yu"), "", home, []api.PersonChange{c}); err != nil {
		p.t.Fatal(err)
	}
	p.People.UsePeople()
}

// shows checks how the new notifications begin, as "title text".
func (p *post) shows(want ...string) (shown []ntfy.Message) {
	p.t.Helper()
	synctest.Wait()
	var got []string
	for _, m := range (source{p.pusher}).Messages(p.key) {
		if !p.has[m.ID] {
			p.has[m.ID], shown, got = true, append(shown, m), append(got, m.Title+" "+m.Text)
		}
	}
	if slices.Sort(got); !slices.EqualFunc(got, want, strings.HasPrefix) {
		p.t.Fatalf("the phone shows %q, want %q", got, want)
	}
	return shown
}

func (p *post) press(a ntfy.Action, want int) {
	p.t.Helper()
	w := httptest.NewRecorder()
	if p.pusher.ServeHTTP(w, httptest.NewRequest(http.MethodPost, a.Path, strings.NewReader(a.Body))); w.Code != want {
		p.t.Errorf("%s is answered with %d, want %d", a.Label, w.Code, want)
	}
	p.Commit()
	synctest.Wait()
}

func (p *post) desk(in alerts.IncidentID, b alerts.Body) {
	p.Record(roomtest.Post, "disp-li", in, b)
	synctest.Wait()
}

// Buttons were signed with the address's hash alone, which the village's box holds.
func TestAnotherStationCannotMakeAButton(t *testing.T) {
	atThePost(t, func(p *post) {
		in := p.Raise(alerts.Raised{Category: "fire"})
		button := p.shows(fire)[0].Actions[0]
		for station, want := range map[*roomtest.Cluster]int{roomtest.New(p.t, roomtest.Box): http.StatusForbidden, p.Cluster: http.StatusNoContent} {
			button.Body = newSigner(tokens.Secret(station.Identity, "buttons")).sign(token{"vol-gao", in, "1", true}, p.key)
			p.press(button, want)
		}
	})
}

// Phones hold ids and buttons across an upgrade, and stations of two versions send the same alarm.
func TestIDsAndButtonsKeepTheirBytes(t *testing.T) {
	if got, want := messageID("vol-gao", "incident", 1), "PJMEAFQOOV76"; got != want {
		t.Errorf("the id is %q, want %q", got, want)
	}
	s := newSigner([]byte("secret"))
	for range 2 {
		if got, want := s.sign(token{"vol-gao", "incident", "1", true}, ntfy.Key{1}), "Xpl3A-hLGbh-xAO9nRXi4w incident 1 true vol-gao"; got != want {
			t.Errorf("the button is %q, want %q", got, want)
		}
	}
}

func TestAButtonAnswersOneWave(t *testing.T) {
	atThePost(t, func(p *post) {
		in := p.Raise(alerts.Raised{Category: "fire"})
		first := p.shows(fire + " 拨打119")[0]
		p.press(first.Actions[0], http.StatusNoContent)
		p.press(first.Actions[0], http.StatusNoContent)
		if i, _ := p.View.Shown(in); !i.Answers["vol-gao"].Coming() || len(i.Log) != 2 {
			t.Errorf("two presses gave %d events and the answer %+v", len(i.Log)-1, i.Answers)
		}
		if receipt := p.shows(fire + " 已记下您前往")[0]; receipt.Priority != silent {
			t.Errorf("the receipt has priority %d", receipt.Priority)
		}
		p.desk(in, &alerts.StoodDown{})
		if end := p.shows(fire + " 报警已结束")[0]; end.Priority != popsUp {
			t.Errorf("he is on his way, and the end has priority %d", end.Priority)
		}
		p.desk(in, &alerts.WaveCalled{Number: 2, Ring: 1000, Continues: true})
		again := p.shows("【蜂巢报警】报警没有结束。附近发生火情")[0]
		p.press(first.Actions[1], http.StatusGone)
		p.press(again.Actions[1], http.StatusNoContent)
		p.shows(fire + " 已记下您去不了")
		p.desk(in, &alerts.StoodDown{})
		p.shows(fire + " 报警已结束")
		p.Record(roomtest.Post, "vol-gao", in, &alerts.Responded{Step: alerts.KindReleased, Reason: alerts.ReasonElsewhere})
		p.desk(in, &alerts.WaveCalled{Number: 3, Ring: 1000, Continues: true})
		if told := p.shows(fire + " 报警没有结束")[0]; told.Priority != silent {
			t.Errorf("he has gone to another alarm, and the news has priority %d", told.Priority)
		}
	})
}

func TestACallForSupportRingsThePoliceOnly(t *testing.T) {
	atThePost(t, func(p *post) {
		in := p.Raise(alerts.Raised{Category: "dispute"})
		p.desk(in, &alerts.Assigned{Person: "officer-wang"})
		p.Record(roomtest.Post, "officer-wang", in, &alerts.SupportRequested{Words: "对方有刀"})
		p.shows()
		p.change(api.PersonChange{Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		m := p.shows("【蜂巢报警】同事请求支援：")[0]
		if m.Priority != ringsOn || strings.Contains(m.Title+m.Text, "刀") {
			t.Errorf("the phone got %+v", m)
		}
		p.press(m.Actions[0], http.StatusNoContent)
		i, _ := p.View.Shown(in)
		if shown, _ := p.Rules.Redact(p.Subject("disp-li"), i); len(shown.Answers) != 1 || shown.Answers[0].Step != alerts.KindAccepted || shown.Answers[0].Way != api.ByPush {
			t.Errorf("the desk sees the answers %+v", shown.Answers)
		}
	})
}

func TestWhoIsOnHisWayIsPushedACallForSupportAndItsEnd(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.press(p.shows(fire)[0].Actions[0], http.StatusNoContent)
		p.Record(roomtest.Post, "officer-wang", in, &alerts.SupportRequested{})
		p.press(p.shows("【蜂巢报警】同事请求支援：")[0].Actions[0], http.StatusNoContent)
		i, _ := p.View.Shown(in)
		if shown, _ := p.Rules.Show(p.Subject("disp-li"), i, p.pusher.presence.Responder, nil); len(shown.Support[0].Responders) != 1 {
			t.Errorf("the desk sees %+v", shown.Support)
		}
		p.desk(in, &alerts.SupportSettled{Call: i.Support[0].Event})
		if m := p.shows(fire)[0]; !strings.Contains(m.Text, "不用去支援了") {
			t.Errorf("the phone got %+v", m)
		}
	})
}

func TestAnOldCallForSupportRingsNobodyWhoseRestEnds(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}, Rest: &alerts.Rest{AwayUntil: time.Now().Add(time.Hour)}})
		in := p.Raise(alerts.Raised{Category: "other"})
		p.desk(in, &alerts.Assigned{Person: "officer-wang"})
		p.Record(roomtest.Post, "officer-wang", in, &alerts.SupportRequested{})
		time.Sleep(2 * time.Hour)
		p.shows()
		p.desk(in, &alerts.Assigned{Person: "vol-gao"})
		p.shows("【蜂巢报警】派你前往：")
	})
}

func TestTheDeskIsNotToldOfAPushToAnAppThatHasGone(t *testing.T) {
	atThePost(t, func(p *post) {
		p.shows() // the app asks once, and keeps no stream
		in := p.Raise(alerts.Raised{Category: "fire"})
		synctest.Wait()
		if rows := p.pusher.presence.Deliveries(in); len(rows) > 0 {
			t.Errorf("the desk is told %+v", rows)
		}
	})
}

func TestWhatIsForThePoliceSaysOnlyThat(t *testing.T) {
	atThePost(t, func(p *post) {
		p.Raise(alerts.Raised{Category: "violence"})
		p.Raise(alerts.Raised{Category: "emergency", Silent: true})
		p.Raise(alerts.Raised{Category: "fire", Drill: true})
		p.shows("【蜂巢报警】警情 请按")
		p.change(api.PersonChange{Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		p.Raise(alerts.Raised{Category: "domestic_violence"})
		p.shows("【蜂巢报警】警情 请按", "【蜂巢报警】警情 请按")
	})
}

func TestASummonsRingsAnewWhenItIsMoreUrgentOrHasComeNearer(t *testing.T) {
	atThePost(t, func(p *post) {
		const accident = "【蜂巢报警】附近出车祸了"
		in := p.Raise(alerts.Raised{Category: "traffic"})
		first := p.shows(accident)[0]
		p.desk(in, &alerts.Graded{Grade: alerts.Grade1})
		again := p.shows(accident)[0]
		if first.Priority != popsUp || again.Priority != ringsOn {
			t.Errorf("priorities %d and %d", first.Priority, again.Priority)
		}
		p.shows()

		p.press(again.Actions[1], http.StatusNoContent)
		p.shows(accident + "（辛屯村） 已记下您去不了")
		i, _ := p.View.Shown(in)
		p.desk(in, &alerts.Corrected{Place: &alerts.Place{Point: &alerts.Point{Lon: i.Raised.Place.Point.Lon + 0.005, Lat: i.Raised.Place.Point.Lat}}})
		if m := p.shows(accident)[0]; m.Priority != ringsOn {
			t.Errorf("after the move: %+v", m)
		}
		p.shows()
	})
}

func TestACorrectionIsPushedAndTellsNoMoreThanIsAllowed(t *testing.T) {
	atThePost(t, func(p *post) {
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.press(p.shows(fire)[0].Actions[0], http.StatusNoContent)
		correct := func(b *alerts.Corrected) {
			i, _ := p.View.Shown(in)
			p.Rules.CompleteCorrected(b, i)
			p.desk(in, b)
		}
		correct(&alerts.Corrected{Place: &alerts.Place{Grid: "zhangyong", Point: p.County.PlaceOf("zhangyong")}})
		p.shows("【蜂巢报警】事由或地点已更正：附近发生火情（张永村）")
		correct(&alerts.Corrected{Category: "emergency"})
		p.shows("【蜂巢报警】事由或地点已更正：附近有人病了")
		if _, err := p.Door.Do(p.t.Context(), alerts.Subject{Person: "disp-li"}, in, "", nil, &alerts.Described{Answers: map[string]string{"danger": "yes"}}); err != nil {
			p.t.Fatal(err)
		}
		p.shows("【蜂巢报警】现场还有危险，先别靠近。附近有人病了")
		correct(&alerts.Corrected{Category: "domestic_violence"})
		p.shows("【蜂巢报警】附近有人病了、伤了或遇到危险（张永村） 您不用去了")
		p.desk(in, &alerts.StoodDown{})
		p.shows() // he may not learn when it ends
	})
}

func TestNothingRingsOnADayOffOrAfterHeHasLeft(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{Rest: &alerts.Rest{AwayUntil: time.Now().Add(time.Hour)}})
		p.Raise(alerts.Raised{Category: "fire"})
		p.shows()
		time.Sleep(time.Hour)
		m := p.shows(fire)[0]
		p.Record(roomtest.Post, "admin-yu", alerts.DirectoryID, &alerts.AccessEnded{Person: "vol-gao"})
		p.People.UsePeople()
		p.Raise(alerts.Raised{Category: "missing"})
		p.shows()
		p.press(m.Actions[0], http.StatusForbidden)
	})
}
