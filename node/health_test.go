package node

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// health returns how one station sees the county.
func (m *mesh) health(at string) (h api.CountyHealth) {
	m.t.Helper()
	status, _, body := m.fetch(at, "GET", "/v1/stations/health", "", nil)
	if err := json.Unmarshal(body, &h); status != 200 || err != nil {
		m.t.Fatalf("health at %s: %d %s: %v", at, status, body, err)
	}
	return h
}

func (m *mesh) healthOf(at, s string) api.StationHealth {
	m.t.Helper()
	all := m.health(at).Stations
	k := slices.IndexFunc(all, func(x api.StationHealth) bool { return string(x.ID) == s })
	if k < 0 {
		m.t.Fatalf("%s does not list %s", at, s)
	}
	return all[k]
}

// showsTroubles waits until a station shows these troubles and no others, as "station code".
func (m *mesh) showsTroubles(at string, within time.Duration, want ...string) {
	m.t.Helper()
	var got []string
	for end := time.Now().Add(within); ; time.Sleep(5 * time.Second) {
		got = nil
		for _, s := range m.health(at).Stations {
			for _, t := range s.Troubles {
				got = append(got, string(s.ID)+" "+t.Code)
			}
		}
		if slices.Equal(got, want) {
			return
		}
		if time.Now().After(end) {
			m.t.Fatalf("%s shows the troubles %q, want %q", at, got, want)
		}
	}
}

func TestTheOfficeSeesBoxesBehindRouters(t *testing.T) {
	brokenSpeaker := func(m *mesh) {
		m.configure(works, func(c *Config) { c.Notifiers.Loudspeaker = []string{"/no/such/player"} })
	}
	inNATCounty(t, LinksMixed, brokenSpeaker, func(m *mesh) {
		speaker := works + " loudspeaker_fails"
		m.showsTroubles(post, 10*time.Second, speaker)
		if own := m.nodes[works].Mesh().Troubles; len(own) != 1 || own[0].Text.Zh == "" {
			t.Errorf("the station's own status has %v", own)
		}
		box := m.healthOf(post, zhangyong)
		if box.Reach != api.ReachRelayed || !slices.Contains(box.Via, alerts.StationID(post)) || box.Report == nil || box.Report.CertificateUntil == nil {
			t.Fatalf("the post knows %+v", box)
		}
		if other := m.healthOf(xinzhuang, zhangyong); other.Report != nil || other.State != api.StationUp {
			t.Errorf("a village knows %+v of another", other)
		}

		m.stop(zhangyong)
		m.showsTroubles(post, 90*time.Second, zhangyong+" silent", speaker)
		before := m.healthOf(post, zhangyong)
		m.stop(post)
		m.start(post)
		m.showsTroubles(post, 2*time.Minute, zhangyong+" silent", speaker)
		after := m.healthOf(post, zhangyong)
		if after.Report == nil || after.Report.DiskFree != before.Report.DiskFree || len(after.Via) == 0 || !time.Time(*after.LastContact).Equal(time.Time(*before.LastContact)) {
			t.Errorf("before the post's restart %+v, after it %+v", before, after)
		}
		if sent := before.Report.TrafficThisMonth; sent == 0 || after.Report.TrafficThisMonth != sent {
			t.Errorf("the box's traffic was %d before the post's restart, and is %d", sent, after.Report.TrafficThisMonth)
		}
		_, _, metrics := m.fetch(post, "GET", "/metrics", "", nil)
		if want := `hive_station_up{of="zhangyong",station="hancun-post"} 0`; !strings.Contains(string(metrics), want) {
			t.Errorf("the metrics lack %s", want)
		}

		m.net.Isolate(post)
		m.showsTroubles(post, 2*time.Minute, post+" cut_off")
		m.net.Heal()
		m.showsTroubles(post, 3*time.Minute, zhangyong+" silent", speaker)
	})
}

func TestAKioskThatStaysDarkAfterAPowerCutIsTrouble(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		if status, out := m.call(xinzhuang, "POST", "/v1/kiosk/heartbeat", "", api.KioskHeartbeat{Audible: true}); status != 204 {
			t.Fatalf("heartbeat: %d %v", status, out)
		}
		m.eventually(20*time.Second, "the post knows of the kiosk", func() bool {
			r := m.healthOf(post, xinzhuang).Report
			return r != nil && r.Kiosk == api.KioskAudible
		})
		m.stop(xinzhuang)
		m.start(xinzhuang)
		time.Sleep(2 * time.Minute)
		m.showsTroubles(post, 0)
		m.showsTroubles(post, 2*time.Minute, xinzhuang+" kiosk_down")

		m.expel(xinzhuang)
		m.showsTroubles(post, 10*time.Second)
		if s := m.healthOf(post, xinzhuang); s.State != api.StationPlanned || s.Report != nil {
			t.Errorf("after its expulsion: %+v", s)
		}
	})
}
