package node

import (
	"context"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify"
	"hivemesh/node/internal/notify/phrases"
	"hivemesh/node/internal/notify/sipline"
)

// busyLine stands for a gateway in virtual time. Everybody whom it calls is busy.
type busyLine struct {
	down  atomic.Bool
	calls atomic.Int32
}

func (l *busyLine) Close() error                 { return nil }
func (l *busyLine) Condition() sipline.Condition { return sipline.Condition{Usable: !l.down.Load()} }
func (l *busyLine) Call(context.Context, string, sipline.Speech) (sipline.State, error) {
	l.calls.Add(1)
	return sipline.Busy, nil
}

func TestTheNearestModemTextsAndAnotherPostsLineCalls(t *testing.T) {
	inPockets(t, LinksLAN, Notifiers{}, func(p *pockets) {
		t, line, cfg := p.t, &busyLine{}, p.configs[caojiawu]
		p.line = func(sipline.Config) notify.Dialler { return line }
		p.stop(caojiawu)
		cfg.Notifiers = Notifiers{SIP: &config.SIP{Gateway: "gateway", Lines: 30}}
		if err := cfg.Save(filepath.Join(cfg.Dir, ConfigFile)); err != nil {
			t.Fatal(err)
		}
		p.configs[caojiawu] = cfg
		p.start(caojiawu)
		p.eventually(time.Minute, "every station follows a leader", p.settled)
		admin := alerts.Subject{Person: "admin-yu", Roles: []alerts.Role{alerts.Admin}}
		for _, word := range []phrases.Word{phrases.Police, phrases.Keys, phrases.End} {
			if _, err := p.nodes[post].phrases.Record(t.Context(), admin, word.ID(), roomtest.Hum(440, time.Second)); err != nil {
				t.Fatal(err)
			}
		}
		calls := func(after time.Duration, byLine, byModem int) {
			t.Helper()
			time.Sleep(after)
			if l, m := int(line.calls.Load()), p.lin.Calls()+p.gao.Calls()+p.zhang.Calls(); l != byLine || m != byModem {
				t.Fatalf("the line has made %d calls and modems %d, want %d and %d", l, m, byLine, byModem)
			}
		}
		calls(30*time.Second, 0, 0)
		in := p.kioskRaises("fire")
		calls(25*time.Second, 0, 0)
		p.texted(p.gao, post, "火情", time.Second)
		calls(10*time.Second, 3, 0)
		line.down.Store(true)
		calls(15*time.Second, 3, 0) // nobody is called again
		p.standDown(post, in)

		in = p.kioskRaises("fire")
		calls(50*time.Second, 3, 1)
		p.standDown(post, in)
		calls(20*time.Second, 3, 1)

		line.down.Store(false)
		p.kioskRaises("fire")
		calls(15*time.Second, 3, 1)
		p.net.Isolate(caojiawu)
		calls(30*time.Second, 6, 2) // across a cut both sides call
	})
}
