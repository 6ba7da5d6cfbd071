package node

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// The post has a small budget. The other post has a modem and a webhook, and a desk that watches.
func TestNoOtherStationSendsWhatAShareHoldsBackAndItsDeskIsTold(t *testing.T) {
	var hooked atomic.Int32
	provider := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { hooked.Add(1) }))
	t.Cleanup(provider.Close)
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte(strings.Repeat("s", 32)), 0o600); err != nil {
		t.Fatal(err)
	}
	inPockets(t, LinksLAN, Notifiers{}, func(p *pockets) {
		for _, set := range []Notifiers{{SMS: post, SMSPerDay: new(10)}, {SMS: caojiawu, Webhook: provider.URL, Secret: secret}} {
			cfg := p.configs[set.SMS]
			cfg.Notifiers = set
			if err := cfg.Save(filepath.Join(cfg.Dir, ConfigFile)); err != nil {
				p.t.Fatal(err)
			}
			p.stop(set.SMS)
			p.configs[set.SMS] = cfg
			p.start(set.SMS)
			p.eventually(time.Minute, "every station follows a leader", p.settled)
		}
		time.Sleep(70 * time.Second) // until the village has announced its modem again: here a restart keeps the process id
		var last alerts.IncidentID
		for k := range 8 {
			phone := p.must(http.StatusOK, xinzhuang, "/v1/session", "", map[string]any{"resident": fmt.Sprintf("%040d", k)})["token"].(string)
			_, out := p.call(xinzhuang, http.MethodPost, "/v1/alerts", phone, map[string]any{"category": "fire"})
			last = alerts.IncidentID(fmt.Sprint(out["incident"]))
			time.Sleep(2 * time.Second)
		}
		time.Sleep(40 * time.Second)
		if got := p.zhang.Inbox(); len(got) != 6 || hooked.Load() > 0 {
			p.t.Errorf("eight phones got %d messages by the webhook, and the texts %v", hooked.Load(), got)
		}
		desk := p.nodes[caojiawu]
		if got := desk.station.Mesh().Shortages; !slices.Contains(got, api.Shortage{Station: alerts.StationID(post), Way: api.BySMS, What: "phones"}) {
			p.t.Errorf("the other desk is told of %v", got)
		}
		if rows := desk.presence.DeliveryStatus(last).People; !slices.ContainsFunc(rows, func(r api.DeliveryRow) bool { return r.Bell.SMS == api.BellShare }) {
			p.t.Errorf("its table has %+v", rows)
		}
		p.kioskRaises("emergency")
		p.texted(p.zhang, post, "病了", 20*time.Second)
	})
}
