package node

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/archive"
)

// Two villages far from every border, and one of which only the name is known.
var (
	farEast = alerts.ListedStation{ID: "yuandong", Name: "远东村", Kind: alerts.Village, Township: "远方镇", Place: &alerts.Point{Lon: 116.93, Lat: 39.32}}
	farWest = alerts.ListedStation{ID: "yuanxi", Name: "远西村", Kind: alerts.Village, Township: "远方镇", Place: &alerts.Point{Lon: 116.90, Lat: 39.32}}
	nowhere = alerts.ListedStation{ID: "wuwei", Name: "无位村", Kind: alerts.Village, Township: "远方镇"}
)

func (m *mesh) listFarVillages() {
	m.changeStation(func(all []alerts.ListedStation) []alerts.ListedStation { return append(all, farEast, farWest, nowhere) })
}

// reportAt has somebody report at the post, and returns the incident once it is recorded.
func (m *mesh) reportAt(who, category string, place map[string]any) (i *alerts.Incident) {
	m.t.Helper()
	report := map[string]any{"category": category, "note": "婆媳闹分家", "place": place}
	if category == "dispute" {
		report["answers"] = map[string]string{"blows": "no", "first": "village"}
	}
	id := m.must(http.StatusAccepted, post, "/v1/alerts", m.signIn(post, map[string]any{"person": who}), report)["incident"].(string)
	m.eventually(time.Minute, "the report is recorded", func() (known bool) {
		i, known = m.nodes[post].Incident(incidentID(id))
		return known && !i.Provisional()
	})
	return i
}

func (m *mesh) readsNote(who string, i *alerts.Incident) bool {
	_, out := m.call(post, http.MethodGet, "/v1/incidents/"+string(i.ID), m.signIn(post, map[string]any{"person": who}), nil)
	return strings.Contains(fmt.Sprint(out), "婆媳")
}

func TestAVillageIsANameAndGetsItsBorderLater(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		t, at := m.t, m.nodes[post]
		m.listFarVillages()
		zhou := m.hire("yuandong", "周敏", alerts.Grant{Role: alerts.GridWorker, Area: "v:yuandong"})
		wu := m.hire("yuanxi", "吴桂兰", alerts.Grant{Role: alerts.GridWorker})
		ma := m.hire("wuwei", "马兰", alerts.Grant{Role: alerts.GridWorker})
		inWest := func(more ...string) map[string]any {
			place := map[string]any{"lon": 116.901, "lat": 39.32, "radius": 15}
			for pair := range slices.Chunk(more, 2) {
				place[pair[0]] = pair[1]
			}
			return place
		}
		counted := map[*alerts.Incident]string{}
		for name, c := range map[string]struct {
			by, category string
			place        map[string]any
			village      string
			readers      []string
		}{
			"written up in the next village":   {zhou, "dispute", inWest(), "远东村", []string{zhou}},
			"she chooses the next village":     {zhou, "dispute", inWest("grid", "v:yuanxi"), "远西村", []string{zhou, wu}},
			"her words name the next village":  {zhou, "dispute", inWest("words", "远西村2号"), "远西村", []string{zhou, wu}},
			"her village has no position":      {ma, "dispute", inWest(), "无位村", []string{ma}},
			"nor has her phone":                {ma, "dispute", map[string]any{"words": "2号"}, "无位村", []string{ma}},
			"an alarm goes by where she is":    {zhou, "fire", inWest(), "远西村", nil},
			"a call is the nearest village's":  {"disp-li", "dispute", inWest(), "远西村", []string{wu}},
			"a call that names only a village": {"disp-li", "dispute", map[string]any{"grid": "v:wuwei"}, "无位村", []string{ma}},
		} {
			i := m.reportAt(c.by, c.category, c.place)
			time.Sleep(5 * time.Second)
			counted[i] = c.village
			for _, who := range []string{zhou, wu, ma} {
				if reads := m.readsNote(who, i); c.readers != nil && reads != slices.Contains(c.readers, who) {
					t.Errorf("%s: %s reads it: %v; it is at %+v", name, who, reads, i.Raised.Place)
				}
			}
		}
		countsAsBefore := func(when string) {
			for i, want := range counted {
				if got := archive.Tables(at.county.File(), at.Rules(), at.Territory()).Locality(i); got.Village != want || got.Township != "远方镇" {
					t.Errorf("%s, the matter of %s at %+v counts for %+v", when, want, i.Raised.Place, got)
				}
			}
		}
		countsAsBefore("at first")

		draft := m.floodDraft(post, "disp-li", "red")
		sent := must(at.warnings.Send(t.Context(), m.subject(post, "disp-li"), draft))
		m.changeStation(func(all []alerts.ListedStation) []alerts.ListedStation {
			return append(all, alerts.ListedStation{ID: "xincun", Name: "新村", Kind: alerts.Village, Township: "远方镇", Place: &alerts.Point{Lon: 116.9011, Lat: 39.32}})
		})
		countsAsBefore("beside a new village")
		drawn := at.Territory().Indexed()
		drawn.Area("v:yuandong").Radius = 4000 // it holds the next village too
		if _, err := at.station.SetConfig(t.Context(), m.admin(), "border", alerts.KindTerritorySet, must(drawn.GeoJSON())); err != nil {
			t.Fatal(err)
		}
		m.eventually(time.Minute, "the box has the border", func() bool { return m.nodes[xinzhuang].Territory().Area("v:yuandong").Bordered() })
		countsAsBefore("with a border")
		now := m.floodDraft(post, "disp-li", "red").Terms.Villages
		if gone := slices.DeleteFunc(slices.Clone(sent.Terms.Villages), func(id string) bool { return slices.Contains(now, id) }); len(gone) > 0 || len(now) != len(draft.Terms.Villages)+1 {
			t.Errorf("the open warning has lost %v; the county has %d villages, and had %d", gone, len(now), len(draft.Terms.Villages))
		}
	})
}

// An older station would let a role for such a village count wherever there is no border.
func TestNoRecordNamesAVillageThatAnOlderStationLacks(t *testing.T) {
	inOlderCounty(t, postAndBox, older{xinzhuang: 15}, func(m *mesh) {
		t := m.t
		m.listFarVillages()
		limited := map[string]any{"home": "yuanxi", "name": "韩梅", "grants": []alerts.Grant{{Role: alerts.Officer, Area: "v:yuanxi"}}}
		if status, out := m.call(post, http.MethodPost, "/v1/people", m.signIn(post, map[string]any{"person": "admin-yu"}), limited); status < 400 || !strings.Contains(fmt.Sprint(out), "远西村") {
			t.Errorf("a role for a village without a border: %d %v", status, out)
		}
		wu := m.hire("yuanxi", "吴桂兰", alerts.Grant{Role: alerts.GridWorker})
		i := m.reportAt("disp-li", "dispute", map[string]any{"grid": "v:yuanxi", "words": "2号"})
		time.Sleep(5 * time.Second)
		if p := i.Raised.Place; p.Grid != "" || p.Words != "远西村 2号" || !m.readsNote(wu, i) {
			t.Errorf("it is recorded at %+v, and the village's worker reads it: %v", p, m.readsNote(wu, i))
		}
	})
}
