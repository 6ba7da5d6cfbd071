package node

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/node/api"
)

// The clerk rewords an outcome, and removes it later together with a question. Screens still get each wording with its time,
// also after a restart, so that an incident that was resolved with it reads as it did.
func TestRewordedAndRemovedOutcomesKeepTheirWords(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		for _, values := range []map[string]string{{"办结结果1": "火已扑灭"}, {"新增问题": "有没有煤气罐"}, {"删除办结结果": "火已扑灭", "删除问题": "什么着火"}} {
			var edits []api.RuleEdit
			for field, value := range values {
				edits = append(edits, api.RuleEdit{Do: "set", Section: "categories", Row: "fire", Field: field, Value: value})
			}
			version, admin := m.nodes[post].Rules().Version, m.signIn(post, map[string]any{"person": "admin-yu"})
			form := m.must(http.StatusOK, post, "/v1/rules/form", admin, map[string]any{"edits": edits})
			m.setRules(post, "admin-yu", []byte(form["text"].(string)))
			m.eventually(30*time.Second, "in force", func() bool { return m.nodes[xinzhuang].Rules().Version > version && m.agreed() })
			m.call(post, "GET", "/v1/rules", admin, nil) // the post reads version by version, the village all at once
		}
		m.stop(xinzhuang)
		m.start(xinzhuang)
		m.eventually(time.Minute, "one record", m.agreed)

		for _, at := range []string{post, xinzhuang} {
			_, out := m.call(at, "GET", "/v1/rules", "", nil)
			var rules api.RulesResponse
			if raw, _ := json.Marshal(out); json.Unmarshal(raw, &rules) != nil {
				t.Fatalf("%s serves %s", at, raw)
			}
			var got []string
			for _, c := range rules.Categories {
				for _, w := range c.Former {
					for _, q := range w.Asks {
						got = append(got, c.ID+" "+q.ID+" "+q.Name.Zh)
					}
					for _, o := range w.Codes {
						got = append(got, c.ID+" "+o.ID+" "+o.Name.Zh)
					}
				}
				if slices.ContainsFunc(c.Former, func(w api.FormerWording) bool { return time.Since(time.Time(w.Until)) > time.Hour }) {
					t.Errorf("%s: %+v did not end when the rules changed", at, c.Former)
				}
			}
			if diff := cmp.Diff([]string{"fire dealt_with 现场处置完毕", "fire burning 什么着火", "fire dealt_with 火已扑灭"}, got); diff != "" {
				t.Errorf("%s: (-want +got)\n%s", at, diff)
			}
		}
	})
}
