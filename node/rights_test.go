package node

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/notifiers/ntfy"
)

func (m *mesh) invitation(at, token, person string) string {
	m.t.Helper()
	return m.must(http.StatusOK, at, "/v1/people/"+person+"/invitation", token, nil)["link"].(string)
}

func (m *mesh) pushAddress(token, person string) map[string]any {
	m.t.Helper()
	return m.must(http.StatusOK, post, "/v1/people/"+person+"/bell/addresses", token, map[string]any{})
}

// wantPushes checks that both posts serve an address, or that neither does.
func (m *mesh) wantPushes(what string, address map[string]any, want bool) {
	m.t.Helper()
	time.Sleep(3 * time.Second)
	for _, at := range []string{post, caojiawu} {
		if _, _, got := m.nodes[at].people.ByPushAddress(ntfy.KeyOf(address["topic"].(string))); got != want {
			m.t.Errorf("%s is served at %s: %t", what, at, got)
		}
	}
}

func TestWhatACadreMadeEndsWithHim(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		she, he := m.add(admin, xinzhuang, "韩梅", alerts.Volunteer), m.add(admin, xinzhuang, "田守业", alerts.VillageCadre)
		his := m.phoneOf(admin, he, post)
		phone := m.enrol(post, m.invitation(post, his, she))
		_, hers := phone.signIn(post)
		var given []map[string]any
		for range alerts.MaxPushAddresses {
			given = append(given, m.pushAddress(his, she))
		}
		own := m.pushAddress(hers, she)
		m.wantPushes("the address that gave way to hers", given[0], false)
		_, history := m.call(post, http.MethodGet, "/v1/changes", admin, nil)
		if text := fmt.Sprint(history); strings.Count(text, "为其添加了推送地址") != len(given) || !strings.Contains(text, "by_name:田守业") {
			m.t.Errorf("the history: %v", history)
		}
		confirm := func(want int, token string, address map[string]any) {
			m.must(want, post, "/v1/people/"+she+"/bell/confirm", token, map[string]any{"device": address["device"]})
		}
		confirm(http.StatusForbidden, his, given[1])
		confirm(http.StatusForbidden, admin, given[1])
		confirm(http.StatusOK, hers, given[1])

		open := m.invitation(post, his, she)
		end := map[string]any{"device": m.pushAddress(his, he)["device"]}
		m.must(http.StatusForbidden, post, "/v1/people/"+he+"/unrung", his, map[string]any{"end": end})
		if lost := m.must(http.StatusOK, post, "/v1/people/"+he+"/unrung", admin, map[string]any{"end": end}); !strings.Contains(fmt.Sprint(lost), "韩梅（辛屯村站）：有推送地址作废，还剩 2 个") {
			m.t.Errorf("the preview: %v", lost)
		}
		m.must(http.StatusAccepted, post, "/v1/people/"+he+"/end", admin, end)
		m.wantPushes("the unconfirmed address", given[2], false)
		m.refusesPhone(open)
		confirm(http.StatusConflict, hers, given[2])
		m.must(http.StatusAccepted, post, "/v1/people/"+he+"/end", admin, map[string]any{})
		m.wantPushes("the confirmed address", given[1], true)
		m.wantPushes("her own address", own, true)
		phone.wantSignIn("her phone", post, http.StatusOK)

		desk := m.add(admin, caojiawu, "赵海", alerts.Dispatcher)
		deskPhone := m.phoneOf(admin, desk, post)
		open = m.invitation(post, deskPhone, she)
		m.must(http.StatusAccepted, post, "/v1/people/"+desk, admin, map[string]any{"grants": []alerts.Grant{{Role: alerts.Dispatcher, Area: "曹家务乡"}}})
		time.Sleep(3 * time.Second)
		m.refusesPhone(open)
		for _, door := range []string{"/invitation", "/bell/addresses", "/bell/test"} {
			m.must(http.StatusForbidden, post, "/v1/people/"+she+door, deskPhone, map[string]any{})
		}
		m.invitation(post, deskPhone, m.add(admin, caojiawu, "周敏", alerts.Volunteer))
	})
}

func (h *handset) wantSignIn(what, at string, want int) string {
	h.m.t.Helper()
	status, token := h.signIn(at)
	if status != want {
		h.m.t.Fatalf("%s signs in at %s: %d, want %d", what, at, status, want)
	}
	return token
}

// cardDated returns a new phone whose card a station has signed with its clock at some time.
func (m *mesh) cardDated(by *Node, person string, at time.Time) *handset {
	key, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	spki, _ := x509.MarshalPKIXPublicKey(&key.PublicKey)
	card, _ := access.NewCard(alerts.PersonID(person), "", spki, at)
	signed, _ := card.SignedBytes()
	text, err := by.station.Sign(signed)
	if err != nil {
		m.t.Fatal(err)
	}
	return &handset{m, key, text}
}

func TestTheCardsOfABoxThatIsReplacedAndThenExpelled(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		she := m.add(admin, xinzhuang, "韩梅", alerts.Volunteer)
		cadre := m.phoneOf(admin, m.add(admin, xinzhuang, "田守业", alerts.VillageCadre), xinzhuang)
		phone := m.enrol(xinzhuang, m.invitation(xinzhuang, cadre, she)) // no post has seen it
		old, inService := m.nodes[xinzhuang], time.Now()
		unlisted := m.cardDated(old, she, inService) // as if signed while the box was cut off
		unlisted.wantSignIn("an unlisted card of a box in service", post, http.StatusOK)
		time.Sleep(5 * time.Second)
		next := string(m.replace(xinzhuang, xinzhuang))
		defer m.stop(next)
		m.eventually(2*time.Minute, "the new box has the record", func() bool { return m.settled() && m.agreed() })
		time.Sleep(15 * time.Second)
		unlisted.wantSignIn("a card that the post had seen", post, http.StatusOK)
		for _, at := range []string{post, caojiawu, next} {
			phone.wantSignIn("her phone", at, http.StatusOK)
			m.cardDated(old, she, time.Now()).wantSignIn("a new card", at, http.StatusUnauthorized)
			m.cardDated(old, she, inService).wantSignIn("a new card with an old date", at, http.StatusUnauthorized)
		}
		for began, want := range map[time.Time]int{inService: http.StatusOK, time.Now(): http.StatusUnauthorized} {
			claims := fmt.Appendf(nil, `{"v":1,"person":%q,"way":"card","card":%q,"iat":%d,"exp":%d}`, she, xinzhuang, began.Unix(), began.Add(12*time.Hour).Unix())
			token, _ := old.station.Sign(claims)
			if status, _ := m.call(next, http.MethodGet, "/v1/session", token, nil); status != want {
				m.t.Errorf("the old box's session of %v: %d, want %d", began, status, want)
			}
		}
		address := m.pushAddress(phone.wantSignIn("her phone", post, http.StatusOK), she)
		m.wantPushes("her address", address, true)
		if lost, _ := m.nodes[post].unrungWithout(m.t.Context(), alerts.StationID(xinzhuang)); len(lost.Unrung) != 1 || lost.AtHome != 12 { // ten of the example county, and these two
			m.t.Errorf("the preview: %v", lost)
		}
		m.expel(xinzhuang)
		m.wantPushes("her address", address, false)
		phone.wantSignIn("her phone", post, http.StatusUnauthorized)
	})
}
