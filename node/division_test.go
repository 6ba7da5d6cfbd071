package node

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/web"
)

// division asks for a division, which must be answered with a status.
func (m *mesh) division(want int, at, person, incident, query string) (d web.Division) {
	m.t.Helper()
	status, _, b := m.fetch(at, http.MethodGet, "/v1/incidents/"+incident+"/division?"+query, m.signIn(at, map[string]any{"person": person}), nil)
	if err := json.Unmarshal(b, &d); err != nil || status != want {
		m.t.Fatalf("%s by %s at %s: %d %s", query, person, at, status, b)
	}
	return d
}

// divide draws a division, as a page does.
func (m *mesh) divide(at, person, incident, query string) web.Division {
	m.t.Helper()
	d := m.division(http.StatusOK, at, person, incident, query)
	m.act(http.StatusAccepted, at, person, incident, map[string]any{"kind": "sectors_drawn", "outlines": d.Outlines, "drop": d.Drop})
	time.Sleep(time.Second)
	return d
}

func TestALeaderDividesTheRing(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		const ok, zhang = http.StatusAccepted, "leader-zhang"
		id, _, _ := m.raise(xinzhuang, scene("missing", xinzhuang, "search"))
		for _, p := range []string{zhang, "vol-lin"} {
			m.act(ok, xinzhuang, p, id, map[string]any{"kind": "accepted"})
		}
		m.division(http.StatusForbidden, xinzhuang, zhang, id, "")
		m.act(ok, xinzhuang, zhang, id, map[string]any{"kind": "led", "person": zhang})
		m.teamHas(xinzhuang, "vol-lin", id, time.Second, zhang)
		m.division(http.StatusForbidden, xinzhuang, "vol-lin", id, "")

		first := m.divide(xinzhuang, zhang, id, "")
		if len(first.Outlines) != 8 || len(first.Drop) > 0 || first.By != "compass" || first.Radius < 200 || first.Radius > first.Ring {
			t.Fatalf("the first division: %+v", first)
		}
		taken, free := first.Outlines[0].ID(), first.Outlines[1].ID()
		m.act(ok, xinzhuang, "vol-lin", id, map[string]any{"kind": "sector_marked", "sector": taken, "step": "taken"})
		m.teamHas(xinzhuang, zhang, id, time.Second, `"free":7`)
		m.division(http.StatusConflict, xinzhuang, zhang, id, "how=split&sector="+string(taken))
		if d := m.divide(xinzhuang, zhang, id, "how=split&sector="+string(free)); len(d.Outlines) != 2 || !slices.Equal(d.Drop, []alerts.SectorID{free}) {
			t.Errorf("a split: %+v", d)
		}
		m.divide(xinzhuang, zhang, id, "how=more&count=5")
		m.teamHas(xinzhuang, zhang, id, time.Second, `"drawn":14`, `"free":13`)

		there := alerts.Point{Lon: 116.52, Lat: 39.33}
		if d := m.divide(xinzhuang, zhang, id, "around=116.52,39.33"); len(d.Drop) != 13 || slices.Contains(d.Drop, taken) || d.Outlines[0].Centre().Distance(there) > 300 {
			t.Errorf("anew: %+v", d)
		}
		m.teamHas(xinzhuang, zhang, id, time.Second, `"drawn":9`, string(taken))
		m.divide(xinzhuang, zhang, id, "count=64")
		if d := m.division(http.StatusOK, xinzhuang, zhang, id, "how=more"); d.Outlines == nil || len(d.Outlines) > 0 {
			t.Errorf("more than the whole ring: %+v", d)
		}
		for _, query := range []string{"count=65", "how=all", "around=1,1", "around=村西头"} {
			m.division(http.StatusUnprocessableEntity, xinzhuang, zhang, id, query)
		}

		fire, _, _ := m.raise(post, scene("fire", post, "fire"))
		m.division(http.StatusConflict, post, "disp-li", fire, "")
		m.act(ok, post, "disp-li", id, map[string]any{"kind": "stood_down", "reason": "找到了"})
		time.Sleep(time.Second)
		m.division(http.StatusConflict, post, "disp-li", id, "")
	})
}

func TestBothHalvesOfASplitCountyDrawTheSameSectors(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		if status, out := m.bringMap(post, "admin-yu", map[string]string{"credit": "演示"}, "../../../configs/basemap/roads.geojson"); status != http.StatusAccepted {
			t.Fatalf("%d %s", status, out)
		}
		m.eventually(time.Minute, "the box has the map", func() bool { here := m.baseMap(xinzhuang); return here != nil && here.Here })
		id, _, _ := m.raise(xinzhuang, scene("missing", xinzhuang, "search"))
		m.known(post, id)
		m.eventually(20*time.Second, "agreed", m.agreed)
		m.net.Isolate(xinzhuang)
		m.act(http.StatusAccepted, xinzhuang, "leader-zhang", id, map[string]any{"kind": "accepted"})
		m.act(http.StatusAccepted, xinzhuang, "leader-zhang", id, map[string]any{"kind": "led", "person": "leader-zhang"})
		m.teamHas(xinzhuang, "leader-zhang", id, time.Second, "leader-zhang")
		if d := m.divide(xinzhuang, "leader-zhang", id, ""); d.By != "map" {
			t.Errorf("divided by %s", d.By)
		}
		time.Sleep(5 * time.Minute)
		m.divide(post, "disp-li", id, "count=12")
		m.net.Heal(xinzhuang)
		m.eventually(2*time.Minute, "agreed", m.agreed)
		m.teamHas(xinzhuang, "leader-zhang", id, time.Minute, `"drawn":12`)
	})
}
