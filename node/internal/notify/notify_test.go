package notify

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/config"
	"hivemesh/node/internal/monitor"
	"hivemesh/node/internal/presence"
	"hivemesh/node/internal/roomtest"
	"hivemesh/node/internal/roomtest/lower"
	"hivemesh/node/notifiers"
)

const (
	fireText = "【蜂巢告警】附近发生火情（辛屯村）。拨打119，协助疏散，打开消防通道。不要进入火场，不要乘电梯。请打开巡防页面答复。"
	fireOver = "【蜂巢告警】附近发生火情（辛屯村）：告警已解除，请返回。"
)

// modem takes the place of the real one.
type modem chan notifiers.Message

func (modem) Name() string { return "sms" }
func (modem) Close() error { return nil }

func (m modem) Notify(_ context.Context, msg notifiers.Message) error {
	m <- msg
	return nil
}

// post has the numbers of a volunteer and an auxiliary policeman, who are both in 辛屯村.
type post struct {
	*roomtest.Cluster
	*lower.Rooms
	t        *testing.T
	notifier *Notifier
	modem    modem
}

func open(t *testing.T, self alerts.StationID) (*post, error) {
	p := &post{Cluster: roomtest.New(t, self), t: t, modem: make(modem, 10)}
	p.Rooms = lower.Open(t, p.Cluster, p.Cluster)
	contacts := filepath.Join(p.Dir, "contacts.yaml")
	if err := os.WriteFile(contacts, []byte("people:\n  vol-gao: {sms: '13800000001'}\n  aux-chen: {sms: '13800000002'}\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	c, err := Open(Config{
		Self: p.Identity.Who, Settings: config.Notifiers{Contacts: contacts}, Clock: p, County: p.County, People: p.People, View: p.View, Monitor: p.Monitor,
		Presence:  presence.New(presence.Config{Self: p.Identity.Who, Peer: p, County: p.County, People: p.People, View: p.View, Monitor: p.Monitor}),
		SeenSince: func(_, now time.Time) time.Time { return now },
	})
	if err != nil {
		return nil, err
	}
	c.queuesToPeople = append(c.queuesToPeople, notifiers.Start(p.modem, c.log, c.alarmOpen, c.recordOutcome))
	t.Cleanup(func() { _ = c.Close() })
	p.notifier = c
	return p, nil
}

// texts lets time pass, and checks what was sent in it, as "person text" in the order of people.
func (p *post) texts(within time.Duration, want ...string) {
	p.t.Helper()
	for range within / time.Second {
		time.Sleep(time.Second)
		p.notifier.Tick()
	}
	synctest.Wait()
	var got []string
	for len(p.modem) > 0 {
		m := <-p.modem
		got = append(got, m.Person+" "+m.Text)
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		p.t.Errorf("sent %q, want %q", got, want)
	}
}

func atThePost(t *testing.T, f func(*post)) {
	synctest.Test(t, func(t *testing.T) {
		p, err := open(t, roomtest.Post)
		if err != nil {
			t.Fatal(err)
		}
		p.notifier.presence.SharePosition("aux-chen", &api.Position{Person: "aux-chen", Point: *p.County.PlaceOf(roomtest.Box), At: time.Now()})
		f(p)
	})
}

func TestWhomNoDeviceReachedGetsTheClueCardAndItsEnd(t *testing.T) {
	atThePost(t, func(p *post) {
		fire := p.Raise(alerts.Raised{Category: "fire", Note: "任秀英家的厨房"})
		p.notifier.presence.ReportDelivery(fire, []api.DeliveryUpdate{{Person: "aux-chen", Wave: 1, Rung: alerts.DeliveryReached}})
		p.texts(notifyAfter)
		p.texts(time.Minute, "vol-gao "+fireText)
		p.Record(roomtest.Post, "disp-li", fire, &alerts.StoodDown{})
		p.texts(time.Minute, "vol-gao "+fireOver)
	})
}

// The desk finds that the fire is domestic violence, of which only the police may know.
func TestWhomACorrectionDropsIsToldToGoBackAndNoMore(t *testing.T) {
	atThePost(t, func(p *post) {
		fire := p.Raise(alerts.Raised{Category: "fire"})
		p.texts(time.Minute, "aux-chen "+fireText, "vol-gao "+fireText)
		i, _ := p.View.Shown(fire)
		b := &alerts.Corrected{Category: "domestic_violence"}
		p.Rules.CompleteCorrected(b, i)
		p.Record(roomtest.Post, "disp-li", fire, b)
		p.texts(time.Second, "vol-gao "+fireOver)
		p.texts(time.Minute, "aux-chen 【蜂巢告警】警情（辛屯村）。按派遣前往。不要向旁人透露。请打开巡防页面答复。")
		p.Record(roomtest.Post, "disp-li", fire, &alerts.StoodDown{})
		p.texts(time.Minute, "aux-chen 【蜂巢告警】警情（辛屯村）：告警已解除，请返回。")
	})
}

func TestAVillageKeepsNoNumbers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if _, err := open(t, roomtest.Box); err == nil || !strings.Contains(err.Error(), "posts and centres only") {
			t.Errorf("a village with a contacts file: %v", err)
		}
	})
}

func TestABundleHasNoPasswordOfANotifier(t *testing.T) {
	running := []string{"play", "--token", "s3cret"}
	cfg := config.Station{Notifiers: config.Notifiers{Webhook: "https://hive:s3cret@pager.example/s3cret?key=s3cret", Loudspeaker: running}}
	hideSecrets(&cfg)
	if got := cfg.Notifiers; got.Webhook != "https://pager.example" || !slices.Equal(got.Loudspeaker, []string{"play", monitor.LeftOut}) {
		t.Errorf("a bundle has %+v", got)
	}
	if running[1] != "--token" {
		t.Errorf("the running station's command is now %q", running)
	}
}
