package node

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

// firstAsked raises a delivery at the post, and returns it with the roles of its first turn.
func (m *mesh) firstAsked(by, grid string) (id string, roles []alerts.Role) {
	m.t.Helper()
	request := map[string]any{"category": "assistance", "place": map[string]any{"grid": grid}, "note": "开庭传票", "answers": map[string]string{"about": "deliver"}}
	id = m.must(http.StatusAccepted, post, "/v1/alerts", m.signIn(post, map[string]any{"person": by}), request)["incident"].(string)
	time.Sleep(5 * time.Second)
	var shown struct{ Turns []alerts.ShownTurn }
	if err := json.Unmarshal([]byte(m.readAs("disp-li", "/v1/incidents/"+id)), &shown); err != nil || len(shown.Turns) == 0 {
		m.t.Fatalf("no turns: %v", err)
	}
	return id, shown.Turns[0].Roles
}

// readAs returns what the post answers a person, as JSON.
func (m *mesh) readAs(person, path string) string {
	_, out := m.call(post, http.MethodGet, path, m.signIn(post, map[string]any{"person": person}), nil)
	text, _ := json.Marshal(out)
	return string(text)
}

func TestALiaisonIsAskedFirstAndAnswersOnlyTheCourtAndTheDesk(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		if _, first := m.firstAsked("court-fang", "xinzhuang"); slices.Contains(first, "enforcement") {
			m.t.Errorf("a village without a liaison waits for %v", first)
		}
		liaison := m.hire(xinzhuang, "联络员", alerts.Grant{Role: "enforcement"})
		other, first := m.firstAsked("power-shi", "xinzhuang")
		if slices.Contains(first, "enforcement") || strings.Contains(m.readAs(liaison, "/v1/incidents/"+other), "开庭传票") {
			m.t.Errorf("the liaison has part in another office's request; first are %v", first)
		}
		id, first := m.firstAsked("court-fang", "xinzhuang")
		if !slices.Equal(first, []alerts.Role{"enforcement"}) {
			m.t.Fatalf("first are %v", first)
		}

		m.hire(post, "驻所联络员", alerts.Grant{Role: "enforcement", Area: "dongying"})
		if _, first := m.firstAsked("court-fang", "dongying"); !slices.Equal(first, []alerts.Role{"enforcement"}) {
			m.t.Errorf("in a village without a box, first are %v", first)
		}

		const step, proof, remark, last = "已搬到县城", "邻居说的", "车停在后院", "年底才回来"
		village := m.screen("grid-zhou", post, somewhere)
		photo := m.send(xinzhuang, m.signIn(xinzhuang, map[string]any{"person": liaison}), snapshot(m.t))
		m.does(xinzhuang, liaison, id, map[string]any{"kind": "accepted"})
		m.does(post, liaison, id, map[string]any{"kind": "note", "words": remark})
		m.does(xinzhuang, liaison, id, map[string]any{
			"kind": "stepped", "step": "find", "result": "moved", "words": step,
			"evidence": []map[string]any{{"kind": "words", "words": proof}, {"kind": "photo", "sha256": photo}},
		})
		time.Sleep(5 * time.Second)
		m.does(post, "grid-zhou", id, map[string]any{"kind": "accepted"})
		m.does(xinzhuang, liaison, id, map[string]any{"kind": "feedback", "words": last, "done": "not_found"})
		m.shownWith(post, m.signIn(post, map[string]any{"person": "court-fang"}), id, `"status":"resolved"`)

		seen := m.readAs("grid-zhou", "/v1/incidents/"+id) + strings.Join(village.sent(""), "")
		if !strings.Contains(seen, "开庭传票") {
			m.t.Error("the village does not read the request")
		}
		for _, answer := range []string{step, proof, remark, last, `"moved"`, `"not_found"`, fmt.Sprint(photo)} {
			for _, reader := range []string{"court-fang", "disp-li", liaison} {
				m.shownWith(post, m.signIn(post, map[string]any{"person": reader}), id, answer)
			}
			if strings.Contains(seen, answer) {
				m.t.Errorf("the village reads %s", answer)
			}
		}
		for _, words := range []string{step, remark, last} {
			m.keptBy(words, post, caojiawu)
		}
	})
}

func TestAMergeKeepsALiaisonsAnswerFromTheVillage(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		const answer = "车停在后院"
		liaison := m.hire(xinzhuang, "联络员", alerts.Grant{Role: "enforcement"})
		other, _ := m.firstAsked("power-shi", "xinzhuang")
		id, _ := m.firstAsked("court-fang", "xinzhuang")
		m.does(post, liaison, id, map[string]any{"kind": "accepted"})
		m.does(post, liaison, id, map[string]any{"kind": "feedback", "words": answer})
		m.does(post, "disp-li", id, map[string]any{"kind": "merged", "into": other})
		m.shownWith(post, m.signIn(post, map[string]any{"person": "disp-li"}), other, answer)
		for _, reader := range []string{"grid-zhou", "power-shi"} {
			if seen := m.readAs(reader, "/v1/incidents/"+other); strings.Contains(seen, answer) || !strings.Contains(seen, "开庭传票") {
				m.t.Errorf("%s reads %s", reader, seen)
			}
		}
		m.keptBy(answer, post, caojiawu)
	})
}

func TestAReferralReachesTheTownshipsOwnStaff(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		far := m.hire(post, "曹家务的", alerts.Grant{Role: "civil_affairs", Area: "曹家务乡"})
		form := m.must(http.StatusOK, post, "/v1/rules/form", m.signIn(post, map[string]any{"person": "admin-yu"}), map[string]any{})
		if !strings.Contains(fmt.Sprint(form["rows"]), "有人负责的乡镇：曹家务乡。") {
			m.t.Error("the form does not say which township is served")
		}
		id, _, _ := m.raise(xinzhuang, scene("dispute", xinzhuang, "quarrel"))
		time.Sleep(5 * time.Second)
		refer := map[string]any{"kind": "referred", "department": "civil_affairs", "reason": "请来调解"}
		if status, out := m.do(post, "disp-li", id, refer); status != http.StatusConflict {
			m.t.Fatalf("referred where nobody serves: %d %v", status, out)
		}
		own := m.hire(post, "韩村的", alerts.Grant{Role: "civil_affairs", Area: "韩村镇"})
		m.does(post, "disp-li", id, refer)
		m.shownWith(post, m.signIn(post, map[string]any{"person": own}), id, "请来调解")
		if strings.Contains(m.readAs(far, "/v1/incidents/"+id), "请来调解") {
			m.t.Error("another township's staff read it")
		}
	})
}
