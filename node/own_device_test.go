package node

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
)

func (h *handset) device() string {
	signed, _, _ := h.m.nodes[post].Verify(h.card)
	card, err := access.ReadCard(signed)
	if err != nil {
		h.m.t.Fatal(err)
	}
	return card.Device
}

// A cadre enrolled a phone of his own in a woman's name before she had one. It showed her report of violence at home, and could
// shut hers out of it.
func TestAConfidentialReportStaysOnThePhoneThatMadeIt(t *testing.T) {
	withPublicPost(t, func(m *mesh, admin string) {
		t := m.t
		she, desk := m.add(admin, xinzhuang, "韩梅", alerts.Volunteer), m.phoneOf(admin, m.add(admin, post, "赵海", alerts.Dispatcher), post)
		cadre := m.phoneOf(admin, m.add(admin, xinzhuang, "田守业", alerts.VillageCadre), post)
		hisPhone := m.enrol(post, m.invitation(post, cadre, she))
		time.Sleep(time.Minute)
		herPhone := m.enrol(post, m.invitation(post, cadre, she))
		his, hers := hisPhone.wantSignIn("his phone", post, http.StatusOK), herPhone.wantSignIn("hers", post, http.StatusOK)
		hisPage := m.screenWith(his, "his", post, nil)
		raise := func(token, category string, answers map[string]string) string {
			form := map[string]any{"category": category, "place": map[string]any{"grid": "xinzhuang"}}
			if answers != nil {
				form["answers"] = answers
			}
			defer time.Sleep(3 * time.Second)
			return m.must(http.StatusAccepted, post, "/v1/alerts", token, form)["incident"].(string)
		}
		act := func(want int, token, in string, event map[string]any) {
			t.Helper()
			m.must(want, post, "/v1/incidents/"+in+"/events", token, event)
			time.Sleep(time.Second)
		}
		lists := func(who, token, path string, shown, hidden []string) {
			t.Helper()
			got := m.shownTo(post, token, path)
			for _, id := range slices.Concat(shown, hidden) {
				if want := slices.Contains(shown, id); strings.Contains(got, id) != want {
					t.Errorf("%s, %s: %s is listed: %v, want %v", who, path, id, !want, want)
				}
			}
		}

		sealed, hurt := raise(hers, "domestic_violence", nil), raise(hers, "dispute", map[string]string{"blows": "hurt"})
		blows := raise(hers, "dispute", map[string]string{"blows": "yes"})
		lamp, corrected := raise(hers, "public_facility", nil), raise(hers, "missing", nil)
		act(http.StatusAccepted, desk, corrected, map[string]any{"kind": "corrected", "category": "domestic_violence"})
		if got := strings.Join(hisPage.sent(""), ""); strings.Contains(got, sealed) || strings.Contains(got, hurt) || strings.Contains(got, blows) {
			t.Errorf("his page got %s", got)
		}
		if got := hisPage.sent("withdrawn"); len(got) != 1 || !strings.Contains(got[0], corrected) {
			t.Errorf("after the correction his page got %v", got)
		}
		secret, all := []string{sealed, hurt, blows, corrected}, []string{sealed, hurt, blows, corrected, lamp}
		for _, path := range []string{"/v1/incidents", "/v1/held"} {
			lists("her phone", hers, path, all, nil)
			lists("his phone", his, path, []string{lamp}, secret)
		}
		lists("his phone", his, "/v1/incidents?number="+alerts.Number(incidentID(sealed)), nil, secret)
		act(http.StatusNotFound, his, sealed, map[string]any{"kind": "cancel_requested", "reason": "mistake"})

		// Through a report of his own, into which hers was merged, he neither gives her verdict nor takes it back.
		own := raise(his, "domestic_violence", nil)
		act(http.StatusAccepted, desk, sealed, map[string]any{"kind": "merged", "into": own})
		act(http.StatusAccepted, desk, own, map[string]any{"kind": "stood_down"})
		act(http.StatusAccepted, desk, own, map[string]any{"kind": "resolved", "code": "handed_police", "evidence": []any{map[string]any{"kind": "words", "words": "已处理"}}})
		act(http.StatusForbidden, his, own, map[string]any{"kind": "rated", "party": alerts.MergedParty(incidentID(sealed)), "satisfaction": "satisfied"})
		verdict := m.must(http.StatusAccepted, post, "/v1/incidents/"+sealed+"/events", hers, map[string]any{"kind": "rated", "party": "reporter", "satisfaction": "satisfied"})
		time.Sleep(time.Second)
		act(http.StatusConflict, his, own, map[string]any{"kind": "taken_back", "event": verdict["event"]})

		// He shuts her phone out. It keeps what it has reported, also after a restart, and nothing else.
		m.must(http.StatusAccepted, post, "/v1/people/"+she+"/end", his, map[string]any{"device": herPhone.device()})
		time.Sleep(3 * time.Second)
		m.stop(post)
		m.start(post)
		time.Sleep(time.Minute)
		m.must(http.StatusUnauthorized, post, "/v1/session/active", hers, nil)
		hers = herPhone.wantSignIn("the phone that was shut out", post, http.StatusOK)
		if !strings.Contains(m.shownTo(post, hers, "/v1/session"), "shut_out:true") {
			t.Error("her phone is not told")
		}
		herPage := m.screenWith(hers, "hers", post, nil)
		others := []string{raise(his, "public_facility", nil), raise(cadre, "fire", nil)}
		again := raise(hers, "domestic_violence", nil)
		lists("her phone", hers, "/v1/incidents", append(all, again), others)
		got := strings.Join(herPage.sent(""), "")
		if !strings.Contains(got, again) || slices.ContainsFunc(others, func(id string) bool { return strings.Contains(got, id) }) {
			t.Errorf("her page got %s", got)
		}
		act(http.StatusAccepted, hers, hurt, map[string]any{"kind": "note", "words": "他又来了"})
		act(http.StatusNotFound, hers, own, map[string]any{"kind": "note", "words": "不是我报的"})
		m.must(http.StatusForbidden, post, "/v1/people/"+she+"/end", hers, map[string]any{"device": hisPhone.device()})

		// Signing all her devices out from his phone takes no more. At the post, the admin sees what has happened.
		if n := strings.Count(m.shownTo(post, admin, "/v1/people/"+she), "shut_out:true"); n != 1 {
			t.Errorf("the admin is shown %d phones that were shut out", n)
		}
		m.must(http.StatusAccepted, post, "/v1/people/"+she+"/end", his, map[string]any{"sign_out": true})
		m.accessLogHas(admin, map[string]int{`"end-device"`: 1})
		hers = herPhone.wantSignIn("her phone after he has signed all out", post, http.StatusOK)
		lists("her phone", hers, "/v1/incidents", all, others)

		m.must(http.StatusAccepted, post, "/v1/people/"+she+"/end", admin, map[string]any{"device": herPhone.device()})
		time.Sleep(3 * time.Second)
		m.must(http.StatusUnauthorized, post, "/v1/session/active", hers, nil)
		herPhone.wantSignIn("a phone that an admin has ended", post, http.StatusUnauthorized)
		m.must(http.StatusAccepted, post, "/v1/people/"+she+"/end", admin, map[string]any{"sign_out": true})
		time.Sleep(3 * time.Second)
		hisPhone.wantSignIn("a phone after an admin has signed all out", post, http.StatusUnauthorized)
	})
}
