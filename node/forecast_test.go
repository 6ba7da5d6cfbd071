package node

import (
	"net/http"
	"testing"
	"time"
)

// Before widening an alarm the dispatcher sees how many people it would reach at the stations that answer in time,
// and that a village which is cut off did not answer.
func TestAForecastAsksTheOtherStations(t *testing.T) {
	inCounty(t, LinksLAN, func(m *mesh) {
		for person, at := range map[string]string{"vol-lin": xinzhuang, "vol-xu": zhangyong, "guard-luo": works, "disp-zhao": caojiawu} {
			there := m.screen(person, at, nil)
			m.eventually(5*time.Second, person+" is connected", func() bool { return there.frame("welcome") != nil })
		}
		token := m.signIn(post, map[string]any{"person": "disp-li"})
		ask := func(query string) (int, map[string]any) {
			return m.call(post, "GET", "/v1/forecast?"+query, token, nil)
		}
		ring := func(f map[string]any, k int) map[string]any { return f["rings"].([]any)[k].(map[string]any) }

		_, f := ask("category=abduction&grid=xinzhuang")
		if f["asked"] != 5.0 || f["answered"] != 5.0 {
			t.Errorf("asked %v, answered %v", f["asked"], f["answered"])
		}
		if near, far := ring(f, 0), ring(f, 2); near["ring"] != 1000.0 || near["reachable"] != 2.0 || far["reachable"] != 3.0 || near["people"].(float64) < 4 {
			t.Errorf("within a kilometre %v, within eight %v", near, far)
		}
		if _, said := ring(f, 0)["accept"]; said || f["alarms"] != 0.0 {
			t.Errorf("with no alarm before it, it says how many will accept: %v", f)
		}
		if _, f := ask("category=panic&grid=xinzhuang"); ring(f, 0)["reachable"] != 0.0 {
			t.Errorf("a matter for the police would reach %v", ring(f, 0))
		}

		m.net.Split([]string{zhangyong}, []string{post, xinzhuang, caojiawu, works})
		begin := time.Now()
		_, f = ask("category=abduction&grid=xinzhuang")
		if f["answered"] != 4.0 || ring(f, 0)["reachable"] != 1.0 || time.Since(begin) > 800*time.Millisecond {
			t.Errorf("with a village cut off: %v after %v", f, time.Since(begin))
		}
		if status, _ := m.call(post, "GET", "/v1/forecast?category=abduction&grid=xinzhuang", m.signIn(post, map[string]any{"person": "officer-wang"}), nil); status != http.StatusForbidden {
			t.Errorf("an officer is answered %d", status)
		}
		if status, _ := ask("category=abduction"); status != http.StatusUnprocessableEntity {
			t.Errorf("without a place: %d", status)
		}
	})
}
