package node

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/modem/modemsim"
)

// sets has an admin at the post replace a station's settings.
func (m *mesh) sets(station string, s alerts.StationSettings) {
	m.t.Helper()
	if made, err := m.nodes[post].settings.Set(m.t.Context(), m.admin(), alerts.StationID(station), api.SetSettings{Settings: s}); err != nil || !made.Kept.Recorded {
		m.t.Fatalf("settings of %s: %+v, %v", station, made.Kept, err)
	}
}

// card returns what the stations page of the post has about a station.
func (m *mesh) card(station string) api.StationHealth {
	all := m.nodes[post].settings.Describe(m.nodes[post].health.County()).Stations
	return all[slices.IndexFunc(all, func(s api.StationHealth) bool { return string(s.ID) == station })]
}

func TestAPlaceKeepsItsSettingsAndItsPostsDutyTelephone(t *testing.T) {
	inVirtualTime(t, func(t *testing.T) {
		p := &pockets{mesh: newMesh(t), network: modemsim.NewNetwork()}
		p.found(LinksMixed)
		defer p.end()
		module := p.network.Module(modemNumbers[xinzhuang], modemsim.Quectel)
		p.modem = func(string) (io.ReadWriteCloser, error) { return module.Open() }
		p.configure(post, func(c *Config) { c.Demo = false })
		p.configure(xinzhuang, func(c *Config) { c.Demo, c.Notifiers.SMS, c.Notifiers.CallsPerDay = false, xinzhuang, new(7) })
		p.startCounty(postAndBox)
		lacksNumber := func(at string) bool { return slices.Contains(p.troubleCodes(at), "no_duty_number") }
		if !lacksNumber(post) || lacksNumber(xinzhuang) {
			t.Errorf("the post has %v, the box %v", p.troubleCodes(post), p.troubleCodes(xinzhuang))
		}

		listen := p.net.Host(xinzhuang).Addr(8071)
		p.sets(caojiawu, alerts.StationSettings{DutyNumber: "13900000999"}) // of another township
		p.sets(post, alerts.StationSettings{DutyNumber: "１３９ 0000 0110"})
		p.sets(xinzhuang, alerts.StationSettings{SMSPerDay: new(0), CallsPerDay: new(9), Listen: listen})
		follows := func(box, duty string) bool {
			c := p.nodes[box].settings.Carriers()
			return c.DutyNumber == duty && c.SMSPerDay != nil && *c.SMSPerDay == 0 && *c.CallsPerDay == 7 && p.nodes[box].lan.URL() == "http://"+listen
		}
		p.eventually(time.Minute, "the box follows, but for the key in its file", func() bool {
			return follows(xinzhuang, dutyPhone) && slices.Contains(p.card(xinzhuang).Written, "calls_per_day")
		})
		if card := p.card(xinzhuang); lacksNumber(post) || card.DutyPost != p.nodes[post].Self().Name {
			t.Errorf("the post has %v, and the box's card is %+v", p.troubleCodes(post), card)
		}

		p.net.Isolate(xinzhuang)
		p.stop(xinzhuang)
		p.start(xinzhuang)
		duty := p.network.Phone(dutyPhone)
		p.kioskRaises("fire")
		p.eventually(time.Minute, "the duty telephone rings", func() bool { _, rings := duty.Ringing(); return rings })
		duty.HangUp()
		p.texted(duty, xinzhuang, "辛屯村站联系不上派出所", 15*time.Second)
		p.net.Heal()

		p.stop(post)
		p.configure(post, func(c *Config) { c.Notifiers.DutyNumber = "0316 6620110" })
		p.start(post)
		next := string(p.replace(xinzhuang, xinzhuang))
		p.eventually(2*time.Minute, "the next box has the place's settings, and the number in the post's file", func() bool { return follows(next, "03166620110") })
		p.sets(xinzhuang, alerts.StationSettings{})
		p.eventually(time.Minute, "the listener closes", func() bool { return p.nodes[next].lan.URL() == "" })

		_, err := p.nodes[next].door.Make(alerts.Event{
			Cell: home, Incident: alerts.DirectoryID, Kind: alerts.KindSettingsWritten,
			Body: &alerts.SettingsWritten{Place: alerts.StationID(post), DutyNumber: "13800000666"},
		})
		time.Sleep(time.Minute)
		if slices.ContainsFunc(p.nodes[post].peer.Directory().Log, func(l alerts.Line) bool {
			b, is := l.Event.Body.(*alerts.SettingsWritten)
			return is && b.DutyNumber == "13800000666" && l.Verdict.Accepted()
		}) {
			t.Errorf("a box has set the post's duty number (%v)", err)
		}
	})
}

func TestSettingsAreCheckedAndWaitForOlderStations(t *testing.T) {
	inOlderCounty(t, postAndBox, older{xinzhuang: 15}, func(m *mesh) {
		page := stationsPage{m, post, "admin-yu"}
		saves := func(person, station string, settings map[string]any, want int, words string) {
			m.t.Helper()
			status, out := m.call(post, "POST", "/v1/stations/"+station+"/settings", stationsPage{m, post, person}.token(), map[string]any{"settings": settings})
			if status != want || !strings.Contains(fmt.Sprint(out), words) {
				m.t.Errorf("%v: %d %v, want %d and %q", settings, status, out, want, words)
			}
		}
		m.stop(post)
		m.configure(post, func(c *Config) { c.Notifiers.DutyNumber = dutyPhone })
		m.start(post)
		time.Sleep(time.Minute)
		saves("admin-yu", post, map[string]any{}, http.StatusConflict, "辛屯村站")
		if got := m.nodes[post].settings.Of(alerts.StationID(post)); got.DutyNumber != "" {
			m.t.Errorf("recorded beside an older station: %+v", got)
		}

		m.stop(xinzhuang)
		delete(m.boxes, xinzhuang)
		m.start(xinzhuang)
		m.eventually(time.Minute, "the upgraded box has the number", func() bool { return m.nodes[xinzhuang].settings.Carriers().DutyNumber == dutyPhone })
		saves("disp-li", xinzhuang, map[string]any{}, http.StatusForbidden, "forbidden")
		saves("admin-yu", "nowhere", map[string]any{}, http.StatusNotFound, "no_station")
		saves("admin-yu", post, map[string]any{"duty_number": "1390000011"}, http.StatusUnprocessableEntity, "11")
		for key, value := range map[string]any{
			"duty_number": dutyPhone, "sms_per_day": -1, "card_per_hour": 4, "calls_per_day": alerts.MaxBudget + 1,
			"listen": "203.0.113.7:8071", "broker": "mqtt://hive:s3cret@192.168.1.20:1883",
		} {
			saves("admin-yu", xinzhuang, map[string]any{key: value}, http.StatusUnprocessableEntity, "invalid")
		}
		saves("admin-yu", zhangyong, map[string]any{"sms_per_day": 50, "voter": true}, http.StatusAccepted, "recorded:true") // it has no box yet
		status, out := m.call(post, "POST", "/v1/stations/zhangyong/settings", page.token(), map[string]any{"settings": map[string]any{"calls_per_day": 9}, "was": map[string]any{}})
		if out["code"] != "stale" {
			m.t.Errorf("from a dialog that was open meanwhile: %d %v", status, out)
		}
		page.reads("/v1/stations/zhangyong/settings", `"sms_per_day":50`)
		page.reads("/v1/changes", "每天短信 未填 → 50", "指定参加投票")
	})
}
