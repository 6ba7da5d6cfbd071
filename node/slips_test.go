package node

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
)

func answerAs[T any](m *mesh, answer map[string]any) (out T) {
	m.t.Helper()
	b, err := json.Marshal(answer)
	if err == nil {
		err = json.Unmarshal(b, &out)
	}
	if err != nil {
		m.t.Fatal(err)
	}
	return out
}

// wantNotJoined checks the names on a post's list, and the stations that could not tell. It passes over the people of the
// county file.
func (m *mesh) wantNotJoined(at, admin string, names []string, unsure ...string) {
	m.t.Helper()
	status, out := m.call(at, http.MethodGet, "/v1/slips", admin, nil)
	list := answerAs[api.NotJoinedResponse](m, out)
	var got [2][]string
	for _, v := range list.Villages {
		for _, p := range v.People {
			if !strings.Contains(string(configs.County), "{id: "+string(p.ID)+",") {
				got[0] = append(got[0], p.Name)
			}
		}
	}
	for _, s := range list.Unsure {
		got[1] = append(got[1], string(s.ID))
	}
	if diff := cmp.Diff([2][]string{names, unsure}, got, cmpopts.SortSlices(func(a, b string) bool { return a < b })); status != http.StatusOK || diff != "" {
		m.t.Errorf("not joined, and unsure, at %s: %d (-want +got)\n%s", at, status, diff)
	}
}

// slip prints a slip for one person and returns its link.
func (m *mesh) slip(at, admin, person string) string {
	m.t.Helper()
	return answerAs[api.SlipsResponse](m, m.must(http.StatusOK, at, "/v1/slips", admin, map[string]any{"people": []string{person}})).Villages[0].Slips[0].Link
}

// refusesPhone checks that a link does not enrol a new phone at the post.
func (m *mesh) refusesPhone(link string) {
	m.t.Helper()
	key, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	spki, _ := x509.MarshalPKIXPublicKey(&key.PublicKey)
	_, code, _ := strings.Cut(link, "#")
	m.must(http.StatusNotFound, post, "/v1/enrolments", "", map[string]any{"code": code, "key": spki})
}

// A post that phones cannot reach prints slips, restarts, and its slips work at the public one.
func TestSlipsOfAPostThatPhonesCannotReach(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		han, gao := m.add(admin, xinzhuang, "韩梅", alerts.Volunteer), m.add(admin, xinzhuang, "高小原", alerts.Volunteer)
		hers, his := m.slip(caojiawu, admin, han), m.slip(caojiawu, admin, gao)
		if !strings.HasPrefix(hers, postAddress+"/enrol#") {
			m.t.Fatalf("the slip opens %s", hers)
		}
		m.stop(caojiawu)
		m.start(caojiawu)
		m.eventually(time.Minute, "the post is back", m.settled)

		if status, _ := m.enrol(post, hers).signIn(xinzhuang); status != http.StatusOK {
			m.t.Errorf("her phone at her village: %d", status)
		}
		m.stop(caojiawu)
		m.start(caojiawu)
		m.eventually(time.Minute, "the post is back", m.settled)
		m.refusesPhone(hers)
		m.wantNotJoined(caojiawu, admin, []string{"高小原"})

		m.must(http.StatusAccepted, post, "/v1/people/"+gao+"/end", admin, map[string]any{})
		m.everywhere("he has left", alerts.PersonID(gao), func(p alerts.Person, _ bool) bool { return len(p.Roles) == 0 })
		m.refusesPhone(his)
		m.wantNotJoined(caojiawu, admin, nil)
	})
}

// Only the village's box knows of a phone that its cadre has let in there.
func TestWhoJoinedAtTheVillageNeedsNoSlip(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		han, gao := m.add(admin, xinzhuang, "韩梅", alerts.Volunteer), m.add(admin, xinzhuang, "高小原", alerts.Volunteer)
		cadre := m.phoneOf(admin, m.add(admin, xinzhuang, "田主任", alerts.VillageCadre), xinzhuang)
		hers := m.slip(post, admin, han)
		m.wantNotJoined(post, admin, []string{"韩梅", "高小原"})

		m.enrol(xinzhuang, m.must(http.StatusOK, xinzhuang, "/v1/people/"+han+"/invitation", cadre, nil)["link"].(string))
		m.wantNotJoined(post, admin, []string{"高小原"})
		m.refusesPhone(hers)
		m.must(http.StatusConflict, post, "/v1/slips", admin, map[string]any{"people": []string{han}})
		answer, err := m.nodes[xinzhuang].peer.AskInviter(m.t.Context(), alerts.StationID(post), []byte(`{"joined":{}}`))
		if err != nil || !strings.Contains(string(answer), "no_invitation") {
			m.t.Errorf("a village asks the post who has joined: %s, %v", answer, err)
		}

		// While the box is cut off the list says so, and its people can still join.
		m.net.Cut(post, xinzhuang)
		m.net.Cut(caojiawu, xinzhuang)
		m.wantNotJoined(post, admin, []string{"韩梅", "高小原"}, xinzhuang)
		m.refusesPhone(hers)
		m.enrol(post, m.slip(post, admin, gao))
	})
}

// A slip bears the name that the office gave the village, and never its id, not even after the village was removed.
func TestSlipsOfAVillageWithoutABox(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		form := map[string]any{"do": "add", "name": "南石村", "township": "韩村", "place": "116.51045,39.33712", "datum": "wgs84"}
		nanshi := answerAs[api.StationInfo](m, m.must(http.StatusOK, post, "/v1/stations", admin, form)["station"].(map[string]any))
		slipOf := func(person string) api.VillageSlips {
			return answerAs[api.SlipsResponse](m, m.must(http.StatusOK, post, "/v1/slips", admin, map[string]any{"people": []string{person}})).Villages[0]
		}
		han, gao := m.add(admin, string(nanshi.ID), "韩梅", alerts.Volunteer), m.add(admin, string(nanshi.ID), "高小原", alerts.Volunteer)
		hers := slipOf(han)
		if hers.Name != "南石村" || hers.Township == "" || hers.Township != nanshi.Township {
			m.t.Errorf("her slip is of %q in %q", hers.Name, hers.Township)
		}
		m.enrol(post, hers.Slips[0].Link)
		m.wantNotJoined(post, admin, []string{"高小原"})

		m.removeUnchecked(nanshi.ID)
		if his := slipOf(gao); his.Name != "村名不详" {
			m.t.Errorf("his slip is of %q", his.Name)
		}
	})
}
