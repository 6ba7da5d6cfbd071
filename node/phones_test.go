package node

import (
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// postAddress is the public address of the post, the only station that has one.
const postAddress = "https://alerts.yongqing.example"

// withPublicPost runs f in a real county whose village box is behind NAT and has no address for phones. f gets the token of
// an admin at the post.
func withPublicPost(t *testing.T, f func(m *mesh, admin string)) {
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(LinksMixed)
		defer m.end()
		for _, s := range []string{post, xinzhuang, caojiawu} {
			cfg := m.configs[s]
			if cfg.Demo = false; s == post {
				cfg.URL = postAddress
			}
			if s == xinzhuang {
				m.net.NAT(s, "192.168.8.2")
				cfg.HTTP, cfg.Mesh = m.net.Host(s).Addr(80), m.net.Host(s).Addr(7000)
			}
			if err := cfg.Save(filepath.Join(cfg.Dir, ConfigFile)); err != nil {
				t.Fatal(err)
			}
			m.configs[s] = cfg
			m.start(s)
		}
		m.eventually(2*time.Minute, "every station follows a leader", m.settled)
		link, _, err := InviteFirstAdmin(m.configs[post].Dir)
		if err != nil {
			t.Fatal(err)
		}
		_, code, _ := strings.Cut(link, "#")
		form := map[string]any{"code": code, "login": "yu", "password": "四个互不相干的词语放在一起", "name": "余管理", "phone": "13800000001"}
		f(m, m.must(http.StatusOK, post, "/v1/enrolments", "", form)["session"].(map[string]any)["token"].(string))
	})
}

// add registers a person, and waits until every station knows.
func (m *mesh) add(admin, home, name string, role alerts.Role) string {
	m.t.Helper()
	id := m.must(http.StatusAccepted, post, "/v1/people", admin, map[string]any{"home": home, "name": name, "grants": []alerts.Grant{{Role: role}}})["person"].(string)
	m.everywhere(name+" is known", alerts.PersonID(id), func(p alerts.Person, known bool) bool { return known && p.Has(role) })
	return id
}

// phoneOf enrols a phone at the post and returns its token at a station.
func (m *mesh) phoneOf(admin, person, at string) string {
	m.t.Helper()
	_, token := m.enrol(post, m.must(http.StatusOK, post, "/v1/people/"+person+"/invitation", admin, nil)["link"].(string)).signIn(at)
	return token
}

// A phone on the mobile network uses at the post what its village's box issued.
func TestAnInvitationOfAVillageIsUsedAtThePost(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		t := m.t
		volunteer := m.add(admin, xinzhuang, "韩梅", alerts.Volunteer)
		cadre := m.phoneOf(admin, m.add(admin, xinzhuang, "田守业", alerts.VillageCadre), xinzhuang)
		invite := func() (link, code, digits string) {
			out := m.must(http.StatusOK, xinzhuang, "/v1/people/"+volunteer+"/invitation", cadre, nil)
			link = out["link"].(string)
			code, ok := strings.CutPrefix(link, postAddress+"/enrol#")
			if !ok || out["inviter"].(map[string]any)["id"] != xinzhuang {
				t.Fatalf("the invitation does not name the post and carry the village: %v", out)
			}
			return link, code, out["digits"].(string)
		}
		look := func(want int, at, code string) map[string]any {
			t.Helper()
			return m.must(want, at, "/v1/enrolments/look", "", map[string]any{"code": code})
		}

		// The box restarts while the post is down, and still names it.
		time.Sleep(time.Minute)
		m.stop(post)
		m.stop(xinzhuang)
		m.start(xinzhuang)
		link, code, digits := invite()
		if _, out := m.call(xinzhuang, http.MethodGet, "/v1/stations/"+xinzhuang+"/phones", "", nil); !strings.Contains(fmt.Sprint(out), postAddress) {
			t.Errorf("report codes name %v", out)
		}
		m.start(post)
		m.eventually(time.Minute, "the post is back", m.settled)

		m.net.Cut(post, xinzhuang)
		m.net.Cut(caojiawu, xinzhuang)
		if out := look(http.StatusServiceUnavailable, post, code); out["code"] != "inviter_unreachable" {
			t.Errorf("while the box is cut off: %v", out)
		}
		m.net.Heal()
		time.Sleep(time.Minute)
		look(http.StatusNotFound, post, digits)
		look(http.StatusNotFound, post, strings.Replace(code, xinzhuang, "nowhere", 1))
		look(http.StatusOK, xinzhuang, code)
		if out := look(http.StatusOK, post, digits+"_"+xinzhuang); out["person"].(map[string]any)["name"] != "韩梅" || out["password"] != false {
			t.Errorf("its digits at the post: %v", out)
		}
		m.must(http.StatusUnprocessableEntity, post, "/v1/enrolments", "", map[string]any{"code": code, "login": "han", "password": "四个互不相干的词语放在一起"})

		phone := m.enrol(post, link)
		for _, at := range []string{post, xinzhuang} {
			look(http.StatusNotFound, at, code)
			if status, _ := phone.signIn(at); status != http.StatusOK {
				t.Errorf("signs in at %s: %d", at, status)
			}
		}

		// The card is the box's: it does not make an officer of whoever holds it.
		m.must(http.StatusAccepted, post, "/v1/people/"+volunteer, admin, map[string]any{"grants": []alerts.Grant{{Role: alerts.Officer}}})
		m.everywhere("she is an officer", alerts.PersonID(volunteer), func(p alerts.Person, _ bool) bool { return p.Has(alerts.Officer) })
		if status, _ := phone.signIn(post); status != http.StatusUnauthorized {
			t.Errorf("a village's card of an officer: %d", status)
		}

		// Only posts and centres pass invitations on, and none that could set a password.
		officers := m.must(http.StatusOK, post, "/v1/people/"+volunteer+"/invitation", admin, nil)["link"].(string)
		look(http.StatusNotFound, caojiawu, strings.TrimPrefix(officers, postAddress+"/enrol#")+"_"+post)
		_, own, _ := strings.Cut(m.must(http.StatusOK, post, "/v1/people/"+m.add(admin, xinzhuang, "高原", alerts.Volunteer)+"/invitation", admin, nil)["link"].(string), "#")
		look(http.StatusOK, caojiawu, own+"_"+post)
		answer, err := m.nodes[xinzhuang].peer.AskInviter(t.Context(), alerts.StationID(post), []byte(`{"code":"`+own+`"}`))
		if err != nil || !strings.Contains(string(answer), "no_invitation") {
			t.Errorf("a village asks the post: %s, %v", answer, err)
		}
	})
}

// A resident scans her village's code, which opens the post's address.
func TestAReportAtThePostIsTheVillages(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		t := m.t
		cadre := m.phoneOf(admin, m.add(admin, xinzhuang, "田守业", alerts.VillageCadre), xinzhuang)
		ofThePost := m.phoneOf(admin, m.add(admin, post, "镇干部", alerts.VillageCadre), post)
		m.add(admin, xinzhuang, "帮大姐", alerts.Mediator)
		resident := m.signIn(post, map[string]any{"resident": strings.Repeat("a", 32)})
		report := func(category, station string) *alerts.Incident {
			t.Helper()
			id := m.must(http.StatusAccepted, post, "/v1/alerts", resident, map[string]any{"category": category, "station": station, "note": "井盖没了"})["incident"].(string)
			m.eventually(time.Minute, "recorded at the village", func() bool {
				i, ok := m.nodes[xinzhuang].Incident(incidentID(id))
				return ok && !i.Provisional()
			})
			time.Sleep(30 * time.Second) // for its texts
			i, _ := m.nodes[xinzhuang].Incident(incidentID(id))
			return i
		}
		sees := func(at, token string, i *alerts.Incident) bool {
			status, _ := m.call(at, http.MethodGet, "/v1/incidents/"+string(i.ID), token, nil)
			return status == http.StatusOK
		}

		lamp := report("public_facility", xinzhuang)
		if p := lamp.Raised.Place; p.Grid != xinzhuang || p.Words != "辛屯村站" || lamp.Raised.Note != "井盖没了" || !lamp.Unconfirmed() {
			t.Errorf("at the village: %+v", lamp.Raised)
		}
		if !sees(xinzhuang, cadre, lamp) || sees(post, ofThePost, lamp) || !sees(post, resident, lamp) {
			t.Errorf("seen by the village's cadre %v, by one who lives at the post %v, by the resident %v",
				sees(xinzhuang, cadre, lamp), sees(post, ofThePost, lamp), sees(post, resident, lamp))
		}
		if _, out := m.call(post, http.MethodGet, "/v1/mediators?station="+xinzhuang, resident, nil); !strings.Contains(fmt.Sprint(out), "帮大姐") {
			t.Errorf("the village's mediators: %v", out)
		}
		if sealed := report("domestic_violence", xinzhuang); sealed.Raised.Note == "井盖没了" {
			t.Error("the village holds the words of a sealed report")
		}
		if stray := report("public_facility", "nowhere"); stray.Home() != alerts.StationID(post) || stray.Raised.Note == "井盖没了" {
			t.Errorf("with an unknown station: %+v", stray.Raised)
		}

		// Her words are the village's also where she says that it happened somewhere else.
		elsewhere := map[string]any{"category": "public_facility", "station": xinzhuang, "note": "路口", "place": map[string]any{"grid": zhangyong}}
		id := m.must(http.StatusAccepted, post, "/v1/alerts", resident, elsewhere)["incident"].(string)
		m.eventually(time.Minute, "the village has her words", func() bool {
			i, ok := m.nodes[xinzhuang].Incident(incidentID(id))
			return ok && i.Raised.Note == "路口"
		})
	})
}
