package notify

import (
	"context"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/harness/roomtest/lower"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
	"hivemesh/node/internal/incident/presence"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/internal/notify/lifeline"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/notifiers/modem/modemsim"
)

const (
	ownNumber = "13900000000"
	fire      = "【蜂巢报警】附近发生火情（辛屯村）"
	fireText  = fire + "。拨打119，协助疏散，打开消防通道。不要进入火场。回1我去，回2去不了。https://post.example/patrol#"
	fireOver  = fire + "：报警已结束，请返回。"
)

// post is a police post with a modem, on a simulated mobile network.
type post struct {
	*roomtest.Cluster
	*lower.Rooms
	t        *testing.T
	settings config.Notifiers
	network  *modemsim.Network
	module   *modemsim.Module
	gateway  *gateway
	bell     *bell.Bell
	presence *presence.Tracker
	warnings *warning.Room
	notifier *Notifier
	read     map[alerts.PersonID]int // how many texts a test has seen
	rings    chan string             // calls that were passed on
}

// peer lets a restarted notifier register its topic again.
type peer struct{ *roomtest.Cluster }

func (peer) HandleTopic(string, cluster.TopicHandler) {}

func newPost(t *testing.T, self alerts.StationID) *post {
	p := &post{Cluster: roomtest.New(t, self), t: t, network: modemsim.NewNetwork(), read: map[alerts.PersonID]int{}, rings: make(chan string, 9)}
	listed := p.ActorContext
	p.ActorContext = func(e alerts.Event) alerts.ActorContext {
		by := listed(e)
		if e.Actor.Resident() || e.Actor.IsInput() {
			by.Roles = []alerts.Role{alerts.KioskRole}
		} else if len(by.Roles) == 0 && !alerts.InDirectory(e.Kind) {
			by.Roles = p.bell.Listener(e.Actor).Roles
		}
		return by
	}
	p.Rooms = lower.Open(t, p.Cluster, p.Cluster)
	p.module, p.settings = p.network.Module(ownNumber, modemsim.Quectel), config.Notifiers{SMS: "modem"}
	p.presence = presence.New(presence.Config{Self: p.Identity.Who, Peer: p, County: p.County, People: p.People, View: p.View, Monitor: p.Monitor})
	p.bell = bell.New(bell.Config{
		Self: p.Identity.Who, Now: time.Now, Keyring: p.Keyring, County: p.County, People: p.People, View: p.View, Door: p.Door,
		Devices: new(access.Devices), PagesOf: func(alerts.StationID, bool) string { return "https://post.example" },
	})
	t.Cleanup(func() { _ = p.notifier.Close() })
	return p
}

func (p *post) start() error {
	if p.notifier != nil {
		_ = p.notifier.Close()
	}
	p.warnings = warning.New(warning.Config{Peer: p, Bell: p.bell, Presence: p.presence, Texts: p.Rooms.Attachments, LineLacks: p.gateway.LacksForWarning, Log: p.Monitor.Log()})
	p.notifier = New(Config{
		Dir: p.Dir, Settings: p.settings, Peer: peer{p.Cluster}, Bell: p.bell, Presence: p.presence, Monitor: monitor.New(p.Identity.Station, p.Monitor.Log()),
		OpenModem: func(string) (io.ReadWriteCloser, error) { return p.module.Open() },
		OpenLine:  p.gateway.open, Voice: p.gateway, Warnings: p.warnings, Recording: p.gateway.recording,
		PassOn: func(_ context.Context, m lifeline.Message) (lifeline.Taken, error) {
			if m.Way == api.ByCall {
				p.rings <- m.Number
			}
			return lifeline.Taken{}, nil
		},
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

func (*post) AwaitRecord(context.Context, func() bool) bool { return false }

// change changes people of 辛屯村.
func (p *post) change(all ...api.PersonChange) {
	p.t.Helper()
	p.changeAt(roomtest.Box, all...)
}

func (p *post) changeAt(home alerts.StationID, all ...api.PersonChange) {
	p.t.Helper()
	if _, err := p.People.Change(p.t.Context(), p, p.Subject("admin-yu"), "", home, all); err != nil {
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
		p.warnings.Tick(p.notifier)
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
