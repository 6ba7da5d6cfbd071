package notify

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/node/api"
	"hivemesh/node/internal/bell"
	"hivemesh/node/internal/config"
	"hivemesh/node/internal/monitor"
	"hivemesh/node/internal/presence"
	"hivemesh/node/internal/roomtest"
	"hivemesh/node/internal/roomtest/lower"
	"hivemesh/node/notifiers/modem/modemsim"
)

const (
	ownNumber = "13900000000"
	fire      = "【蜂巢告警】附近发生火情（辛屯村）"
	fireText  = fire + "。拨打119，协助疏散，打开消防通道。不要进入火场，不要乘电梯。回1我去，回2去不了。https://post.example/patrol#"
	fireOver  = fire + "：告警已解除，请返回。"
)

// post is a police post with a modem, on a simulated mobile network.
type post struct {
	*roomtest.Cluster
	*lower.Rooms
	t        *testing.T
	settings config.Notifiers
	network  *modemsim.Network
	module   *modemsim.Module
	bell     *bell.Bell
	presence *presence.Tracker
	notifier *Notifier
	read     map[alerts.PersonID]int // how many texts a test has seen
	rings    chan string             // calls that were passed on
}

// peer lets a restarted notifier register its topic again.
type peer struct{ *roomtest.Cluster }

func (peer) HandleTopic(string, cluster.TopicHandler) {}

func newPost(t *testing.T, self alerts.StationID) *post {
	p := &post{Cluster: roomtest.New(t, self), t: t, network: modemsim.NewNetwork(), read: map[alerts.PersonID]int{}, rings: make(chan string, 9)}
	p.Rooms = lower.Open(t, p.Cluster, p.Cluster)
	p.module, p.settings = p.network.Module(ownNumber, modemsim.Quectel), config.Notifiers{SMS: "modem"}
	p.presence = presence.New(presence.Config{Self: p.Identity.Who, Peer: p, County: p.County, People: p.People, View: p.View, Monitor: p.Monitor})
	p.bell = bell.New(bell.Config{
		Self: p.Identity.Who, Now: time.Now, Keyring: p.Keyring, County: p.County, People: p.People, View: p.View, Door: p.Door,
		PagesOf: func(alerts.StationID) string { return "https://post.example" },
	})
	t.Cleanup(func() { _ = p.notifier.Close() })
	return p
}

func (p *post) start() error {
	if p.notifier != nil {
		_ = p.notifier.Close()
	}
	p.notifier = New(Config{
		Dir: p.Dir, Settings: p.settings, Peer: peer{p.Cluster}, Bell: p.bell, Presence: p.presence, Monitor: monitor.New(p.Identity.Station, p.Monitor.Log()),
		OpenModem: func(string) (io.ReadWriteCloser, error) { return p.module.Open() },
		OnText:    func(context.Context, string, string) string { return "" },
		OnCall:    func(_ context.Context, number string) string { p.rings <- number; return "" },
	})
	p.presence.SetNotifier(p.notifier)
	return p.notifier.Start(func(_, now time.Time) time.Time { return now })
}

func atThePost(t *testing.T, f func(*post)) {
	synctest.Test(t, func(t *testing.T) {
		p := newPost(t, roomtest.Post)
		p.restart()
		p.change(api.PersonChange{ID: "vol-gao", Phone: new("138 0000 0001")})
		f(p)
	})
}

func (p *post) restart() {
	p.t.Helper()
	if err := p.start(); err != nil {
		p.t.Fatal(err)
	}
}

// GovernAfter records a change of people.
func (p *post) GovernAfter(_ context.Context, by alerts.Subject, _ string, b alerts.Body, _ ...alerts.Hash) (api.Submitted, error) {
	return api.Submitted{Event: p.Record(roomtest.Post, by.Person, alerts.DirectoryID, b).ID}, nil
}

// change changes people of 辛屯村.
func (p *post) change(all ...api.PersonChange) {
	p.t.Helper()
	if _, err := p.People.Change(p.t.Context(), p, p.Subject("admin-yu"), "", roomtest.Box, all); err != nil {
		p.t.Fatal(err)
	}
	p.People.UsePeople()
}

func (p *post) phone(who alerts.PersonID) *modemsim.Phone {
	return p.network.Phone(p.notifier.numberOf(who))
}

func (p *post) wait(d time.Duration) {
	for range d / time.Second {
		time.Sleep(time.Second)
		synctest.Wait()
		p.Commit()
		synctest.Wait()
		p.notifier.Tick()
	}
	synctest.Wait()
}

// gets lets time pass, and checks how the texts begin that a person has got since the last look.
func (p *post) gets(who alerts.PersonID, within time.Duration, want ...string) (got []string) {
	p.t.Helper()
	p.wait(within)
	for _, m := range p.phone(who).Inbox()[p.read[who]:] {
		got = append(got, m.Text)
	}
	if p.read[who] += len(got); !slices.EqualFunc(got, want, strings.HasPrefix) {
		p.t.Errorf("%s got %q, want %q", who, got, want)
	}
	return got
}

func (p *post) answered(in alerts.IncidentID, who alerts.PersonID, want alerts.Kind) {
	p.t.Helper()
	if i, _ := p.View.Shown(in); i.Answers[who].Step != want {
		p.t.Errorf("%s has answered %q, want %q", who, i.Answers[who].Step, want)
	}
}

func (p *post) steps(in alerts.IncidentID, who alerts.PersonID) api.BellSteps {
	for _, r := range p.presence.DeliveryStatus(in).People {
		if r.Person == who {
			return r.Bell
		}
	}
	return api.BellSteps{}
}

func (p *post) desk(in alerts.IncidentID, b alerts.Body) { p.Record(roomtest.Post, "disp-li", in, b) }

func TestATextThenACallAndTheEndBothWays(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002")})
		in := p.Raise(alerts.Raised{Category: "fire", Note: "任秀英家的厨房"})
		p.desk(in, &alerts.CardUpdated{Card: alerts.Card{What: "穿红衣的女孩还在里面"}})
		p.presence.ReportDelivery(in, []api.DeliveryUpdate{
			{Person: "vol-lin", Wave: 1, Rung: alerts.DeliveryReached}, {Person: "vol-gao", Wave: 1, Rung: alerts.DeliverySent, Notifier: api.ByPush},
		})
		p.gets("vol-gao", textAfter)
		p.gets("vol-gao", 10*time.Second, fireText+alerts.Number(in))
		gao := p.phone("vol-gao")
		if gao.Calls() > 0 {
			t.Error("he was called before he could reply")
		}
		p.wait(callAfter)
		gao.PickUp()
		p.wait(2 * time.Second)
		gao.Press('1')
		p.wait(10 * time.Second)
		p.answered(in, "vol-gao", alerts.KindAccepted)
		if got, want := p.steps(in, "vol-gao"), (api.BellSteps{Push: "sent", SMS: "sent", Call: "sent"}); got != want {
			t.Errorf("the desk sees %+v", got)
		}
		gao.Dial(ownNumber)
		p.wait(10 * time.Second)
		if heard := gao.Heard(); heard[len(heard)-1] != callReturned {
			t.Errorf("he returned the call, and heard %q", heard)
		}
		p.wait(10 * time.Second)
		p.phone("vol-lin").Dial(ownNumber)
		p.wait(10 * time.Second)
		if len(p.rings) != 1 || !strings.HasSuffix(<-p.rings, "13800000002") {
			t.Error("of a returned call and another one, not only the other was passed on")
		}
		p.restart() // and nobody is rung twice, nor forgotten
		p.gets("vol-gao", time.Minute)
		p.desk(in, &alerts.StoodDown{})
		p.gets("vol-gao", 8*time.Second, fireOver)
		gao.PickUp()
		p.gets("vol-gao", time.Minute)
		if heard := gao.Heard(); gao.Calls() != 2 || !strings.Contains(heard[0], "火情，辛屯村。能去请按1") || !strings.Contains(heard[len(heard)-1], "已解除") {
			t.Errorf("%d calls said %q", gao.Calls(), heard)
		}
		if p.gets("vol-lin", 0); p.phone("vol-lin").Calls() > 0 {
			t.Error("somebody whose page has the alarm was called")
		}
	})
}

func TestACallForSupportTextsAndCallsThePoliceNearby(t *testing.T) {
	const support = "【蜂巢告警】同事请求支援：矛盾纠纷（辛屯村）。回1我去"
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
		if got := p.gets("vol-lin", 20*time.Second, "【蜂巢告警】"); len(got) == 1 && !strings.Contains(got[0], string(bell.Cancelled)) {
			t.Errorf("the end is %q", got)
		}
		p.gets("vol-gao", 0)
	})
}

func TestACallEndsWhenHeAnswersByText(t *testing.T) {
	atThePost(t, func(p *post) {
		p.Raise(alerts.Raised{Category: "fire"})
		gao := p.phone("vol-gao")
		p.wait(textAfter + callAfter + 12*time.Second)
		if _, rings := gao.Ringing(); !rings {
			t.Fatal("his telephone does not ring")
		}
		gao.Send(ownNumber, "1")
		p.wait(8 * time.Second)
		if _, rings := gao.Ringing(); rings {
			t.Error("he has answered, and still holds the line")
		}
	})
}

func TestWithTwoAlarmsABareDigitIsAskedBack(t *testing.T) {
	atThePost(t, func(p *post) {
		first := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.gets("vol-gao", 20*time.Second, fireText)
		second := p.Raise(alerts.Raised{Category: "missing"})
		if got := p.gets("vol-gao", 20*time.Second, "【蜂巢告警】有人走失"); !strings.Contains(got[0], "回21我去，回22去不了") {
			t.Errorf("the second text has no code: %s", got[0])
		}
		gao := p.phone("vol-gao")
		gao.Send(ownNumber, "1")
		p.gets("vol-gao", 10*time.Second, "您的回复还没有记下。"+fire+"：回11我去")
		p.answered(first, "vol-gao", "")
		p.answered(second, "vol-gao", "")
		gao.Send(ownNumber, "１２")
		gao.Send(ownNumber, "21 我去。")
		p.network.Phone("13700000000").Send(ownNumber, "11")
		p.gets("vol-gao", 10*time.Second, "【蜂巢告警】有人走失，请协助寻找（辛屯村）：已记下")
		p.answered(first, "vol-gao", alerts.KindDeclined)
		p.answered(second, "vol-gao", alerts.KindAccepted)
		p.desk(first, &alerts.StoodDown{})
		p.gets("vol-gao", 10*time.Second, fire+"：这一起已解除（#"+alerts.Number(first)[4:]+"）。您答应前往的另一起（#"+alerts.Number(second)[4:])
		gao.Send(ownNumber, "去不了")
		p.gets("vol-gao", 10*time.Second)
		p.answered(second, "vol-gao", alerts.KindDeclined)
	})
}

func TestReplies(t *testing.T) {
	for text, want := range map[string]string{
		"1": "0 true", " 我去！": "0 true", "回1": "0 true", "2": "0 false", "我去不了": "0 false", "31": "3 true", "122": "12 false", "1我去": "0 true",
		"": "", "3": "", "1去不了": "", "110": "", "13800000001": "", "不知道去不去": "",
	} {
		got := ""
		if code, going, ok := readReply(text); ok {
			got = fmt.Sprint(code, going)
		}
		if got != want {
			t.Errorf("%q is read as %q, want %q", text, got, want)
		}
	}
}

// volunteers adds people to 辛屯村.
func (p *post) volunteers(n int) (ids []alerts.PersonID) {
	var all []api.PersonChange
	for k := range n {
		ids = append(ids, alerts.PersonID(fmt.Sprintf("a-%02d", k)))
		all = append(all, api.PersonChange{ID: ids[k], Name: new("志愿者"), Phone: new(fmt.Sprint(13600000000 + k)), Grants: &[]alerts.Grant{{Role: alerts.Volunteer}}})
	}
	p.change(all...)
	return ids
}

func (p *post) count(ids []alerts.PersonID) (texts, calls int) {
	for _, id := range ids {
		texts, calls = texts+len(p.phone(id).Inbox()), calls+p.phone(id).Calls()
	}
	return texts, calls
}

func TestOneCardTextsTwentyAndCallsThreeWithinItsBudget(t *testing.T) {
	atThePost(t, func(p *post) {
		p.settings.SMSPerDay = new(25)
		p.restart()
		ids := p.volunteers(30)
		in := p.Raise(alerts.Raised{Category: "fire"})
		p.wait(5 * time.Minute)
		if texts, calls := p.count(ids); texts != maxTexts || calls != maxCalls {
			t.Errorf("%d texts and %d calls", texts, calls)
		}
		if first, last := p.steps(in, ids[0]), p.steps(in, ids[29]); first.Call != api.BellNoAnswer || last.SMS != api.BellNotNearest || p.steps(in, "vol-lin").SMS != api.BellNoNumber {
			t.Errorf("the desk sees %+v and %+v", first, last)
		}
		p.restart()
		second := p.Raise(alerts.Raised{Category: "missing"})
		p.wait(time.Minute)
		if texts, _ := p.count(ids); texts != 25 || p.steps(second, ids[5]).SMS != api.BellBudget || len(p.notifier.warnings()) != 1 {
			t.Errorf("%d texts on a budget of 25; the desk sees %+v, the operator %q", texts, p.steps(second, ids[5]), p.notifier.warnings())
		}
		p.desk(in, &alerts.StoodDown{})
		p.wait(time.Minute)
		if texts, _ := p.count(ids); texts != 25+maxTexts {
			t.Errorf("%d texts with the ends, which no budget holds back", texts)
		}
	})
}

func TestEverydayTasksLeaveHalfTheBudgetToAlarms(t *testing.T) {
	atThePost(t, func(p *post) {
		p.settings.SMSPerDay = new(2)
		p.restart()
		for _, category := range []string{"public_facility", "service"} {
			p.desk(p.Raise(alerts.Raised{Category: category}), &alerts.Assigned{Person: "vol-gao"})
		}
		p.gets("vol-gao", time.Minute, "【蜂巢任务】派你前往：")
		p.Raise(alerts.Raised{Category: "fire"})
		p.gets("vol-gao", 20*time.Second, fire)
	})
}

func TestWhatWaitsIsDroppedOnceEnoughAreComing(t *testing.T) {
	atThePost(t, func(p *post) {
		p.module.SetDelay(5 * time.Second)
		ids := p.volunteers(20)
		in := p.Raise(alerts.Raised{Category: "missing"})
		p.wait(30 * time.Second)
		for _, id := range []alerts.PersonID{"vol-lin", "inf-he", "leader-zhang"} {
			p.Record(roomtest.Box, id, in, &alerts.Responded{Step: alerts.KindAccepted})
		}
		p.wait(5 * time.Minute)
		if texts, _ := p.count(ids); texts == 0 || texts > 4 || p.steps(in, ids[10]).SMS != api.BellEnough {
			t.Errorf("%d others were texted; the desk sees %+v", texts, p.steps(in, ids[10]))
		}
		p.desk(in, &alerts.Assigned{Person: "vol-gao"})
		p.gets("vol-gao", 40*time.Second, "【蜂巢告警】派你前往：有人走失")
	})
}

func TestARosterOverridesQuietHours(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-gao", Rest: &alerts.Rest{QuietFrom: 22 * 60, QuietUntil: 9 * 60}}) // it is eight in the morning
		in := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		i, _ := p.View.Shown(in)
		hasBell := func() bool {
			return slices.ContainsFunc(p.presence.Candidates(i), func(c alerts.Candidate) bool { return c.Person == "vol-gao" && c.Bell })
		}
		if p.gets("vol-gao", time.Minute); p.steps(in, "vol-gao").SMS != alerts.RestQuietHours || hasBell() {
			t.Errorf("the desk sees %+v, and a bell: %v", p.steps(in, "vol-gao"), hasBell())
		}
		now := time.Now()
		p.change(api.PersonChange{ID: "vol-gao", Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		p.desk(alerts.DirectoryID, &alerts.RosterPlanned{
			Post: roomtest.Post, From: now, Until: now.Add(time.Hour), Slots: []alerts.Slot{{Person: "vol-gao", Duty: alerts.DutyPatrol, From: now, Until: now.Add(time.Hour)}},
		})
		if p.gets("vol-gao", 15*time.Second, fireText); !hasBell() {
			t.Error("on his shift he does not count as reachable")
		}
	})
}

// The desk finds that the fire is elsewhere, and then that it is domestic violence, of which only the police may know.
func TestCorrectionsReachTheTelephoneAndTellNoMoreThanIsAllowed(t *testing.T) {
	atThePost(t, func(p *post) {
		p.change(api.PersonChange{ID: "vol-lin", Phone: new("13800000002"), Grants: &[]alerts.Grant{{Role: alerts.AuxiliaryPolice}}})
		in := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2})
		p.gets("vol-gao", time.Minute, fireText)
		p.gets("vol-lin", 0, fireText)
		p.Record(roomtest.Box, "vol-gao", in, &alerts.Responded{Step: alerts.KindAccepted})
		correct := func(b *alerts.Corrected) {
			synctest.Wait()
			i, _ := p.View.Shown(in)
			p.Rules.CompleteCorrected(b, i)
			p.desk(in, b)
		}
		correct(&alerts.Corrected{Place: &alerts.Place{Grid: "zhangyong", Point: p.County.PlaceOf("zhangyong")}})
		p.gets("vol-gao", time.Minute, "【蜂巢告警】事由或地点已更正：附近发生火情（张永村）。https://")
		p.read["vol-lin"] = len(p.phone("vol-lin").Inbox())
		correct(&alerts.Corrected{Category: "domestic_violence"})
		p.gets("vol-gao", time.Minute, "【蜂巢告警】附近发生火情（张永村）：告警已解除")
		p.gets("vol-lin", 0, "【蜂巢告警】警情。回1我去")
		p.desk(in, &alerts.StoodDown{})
		p.gets("vol-lin", time.Minute, "【蜂巢告警】警情：告警已解除，请返回。")
	})
}

func TestAReplyFollowsAMerge(t *testing.T) {
	atThePost(t, func(p *post) {
		twin, whole := p.Raise(alerts.Raised{Category: "fire", Grade: alerts.Grade2}), p.Raise(alerts.Raised{Category: "emergency", Grade: alerts.Grade2})
		p.gets("vol-gao", 20*time.Second, fireText[:20], "【蜂巢告警】")
		p.desk(twin, &alerts.Merged{Into: whole})
		p.gets("vol-gao", 10*time.Second)
		p.phone("vol-gao").Send(ownNumber, "1")
		p.wait(10 * time.Second)
		p.answered(whole, "vol-gao", alerts.KindAccepted)
	})
}

func TestTheContactsFileComesBeforeTheRegister(t *testing.T) {
	contacts := filepath.Join(t.TempDir(), "contacts.yaml")
	if err := os.WriteFile(contacts, []byte("people:\n  vol-gao: {sms: '+8613700000009'}\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	atThePost(t, func(p *post) {
		p.settings.Contacts = contacts
		p.restart()
		p.Raise(alerts.Raised{Category: "fire"})
		p.wait(20 * time.Second)
		if listed, registered := p.network.Phone("13700000009").Inbox(), p.network.Phone("13800000001").Inbox(); len(listed) != 1 || len(registered) != 0 {
			t.Errorf("%d texts to the file's number, %d to the register's", len(listed), len(registered))
		}
	})
	synctest.Test(t, func(t *testing.T) {
		p := newPost(t, roomtest.Box)
		p.settings.Contacts = contacts
		if err := p.start(); err == nil || !strings.Contains(err.Error(), "posts and centres only") {
			t.Errorf("a village with a contacts file: %v", err)
		}
	})
}

func TestAMistakeInOneChannelStopsNoOther(t *testing.T) {
	atThePost(t, func(p *post) {
		gone := p.Dir + "/gone"
		p.settings = config.Notifiers{SMS: "modem", Robots: []string{gone}, Webhook: "https://pager.example", Secret: gone, Loudspeaker: []string{gone}}
		p.restart()
		if got := p.notifier.warnings(); len(got) != 3 || !slices.Equal(got, Check(p.settings)) {
			t.Errorf("the warnings are %q", got)
		}
		p.Raise(alerts.Raised{Category: "fire"})
		p.gets("vol-gao", 20*time.Second, fireText)
	})
}

// Rules or roles have changed. His page no longer has the alarm, so he must not be sent there.
func TestAnAlarmThatIsHiddenFromHimEndsForSomebodyWhoWasTexted(t *testing.T) {
	atThePost(t, func(p *post) {
		p.Raise(alerts.Raised{Category: "fire"})
		p.gets("vol-gao", 20*time.Second, fireText)
		p.change(api.PersonChange{ID: "vol-gao", Grants: &[]alerts.Grant{{Role: alerts.Reporter}}})
		p.gets("vol-gao", 10*time.Second, fireOver)
	})
}

func TestABundleHasNoPasswordOfANotifier(t *testing.T) {
	running := []string{"play", "--token", "s3cret"}
	cfg := config.Station{Notifiers: config.Notifiers{Webhook: "https://hive:s3cret@pager.example/s3cret?key=s3cret", Loudspeaker: running, DutyNumber: "13800000000"}}
	hideSecrets(&cfg)
	if got := cfg.Notifiers; got.Webhook != "https://pager.example" || got.DutyNumber != monitor.LeftOut || !slices.Equal(got.Loudspeaker, []string{"play", monitor.LeftOut}) {
		t.Errorf("a bundle has %+v", got)
	}
	if running[1] != "--token" {
		t.Errorf("the running station's command is now %q", running)
	}
}
