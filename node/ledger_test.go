package node

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// A grid worker's ledger has her own work, archived or not, and loses a row when an incident turns out to be confidential.
func TestALedgerHasOnlyOwnWorkAndNothingConfidential(t *testing.T) {
	withHistory(t, postAndBox, nil, func(m *mesh) {
		type form = map[string]any
		const zhou = "grid-zhou"
		t := m.t
		report := func(person, category string, silent bool) string {
			alert := form{"category": category, "silent": silent, "note": "任秀英家", "place": form{"grid": xinzhuang, "words": "西街3号"}}
			if category == "dispute" {
				alert["answers"] = form{"blows": "no", "first": "village"}
			}
			time.Sleep(10 * time.Second)
			return m.must(http.StatusAccepted, post, "/v1/alerts", m.signIn(post, form{"person": person}), alert)["incident"].(string)
		}
		act := func(person, id string, action form) {
			t.Helper()
			if status, out := m.do(post, person, id, action); status != http.StatusAccepted {
				t.Fatalf("%v: %d %v", action, status, out)
			}
			time.Sleep(20 * time.Second)
		}
		has := func(person, query string, want ...string) {
			t.Helper()
			status, text := m.ask(post, person, "/v1/ledger"+query)
			var l api.Ledger
			if err := json.Unmarshal([]byte(text), &l); err != nil || status != http.StatusOK || strings.ContainsAny(text, "秀街") {
				t.Fatalf("%d %s", status, text)
			}
			var got []string
			for _, w := range l.Rows {
				got = append(got, fmt.Sprint(w.Date, " ", w.Kind.Zh, " ", w.Village, " ", w.Outcome.Zh))
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("%s%s (-want +got): %s", person, query, diff)
			}
		}

		own := report(zhou, "dispute", false)
		act(zhou, own, form{"kind": "stepped", "step": "hear"})
		act(zhou, own, form{"kind": "feedback", "done": "agreed", "words": "任秀英同意了"})
		act("township-qi", own, form{"kind": "verified", "passed": true})
		act("township-qi", own, form{"kind": "archived"}) // nobody had to call her
		round := report("disp-li", "inspection", false)
		act("disp-li", round, form{"kind": "assigned", "person": zhou})
		act(zhou, round, form{"kind": "stepped", "step": "walk", "result": "fine", "words": "西街走了一遍"})
		act(zhou, round, form{"kind": "feedback", "done": "walked", "words": "没事"})
		report(zhou, "domestic_violence", false)
		report(zhou, "panic", true)
		report(zhou, "violence", false)
		report("villager-ren", "dispute", false)
		corrected, merged, into := report(zhou, "dispute", false), report(zhou, "dispute", false), report("villager-ren", "dispute", false)
		act("disp-li", merged, form{"kind": "merged", "into": into})

		today := time.Now().In(alerts.ChinaTime)
		quarrel := today.Format(time.DateOnly) + " 矛盾纠纷 辛屯村 "
		walked := today.Format(time.DateOnly) + " 巡查任务 辛屯村 已巡查，无异常"
		has(zhou, "", quarrel+"调解成功", walked, quarrel+"已上报，还在办", quarrel+"已上报，还在办")
		for _, id := range []string{corrected, into} {
			act("disp-li", id, form{"kind": "corrected", "category": "domestic_violence", "reason": "问清了"})
			has("vol-lin", "")
			act("disp-li", id, form{"kind": "cancelled", "reason": "另案"})
			act("disp-li", id, form{"kind": "archived"})
		}
		time.Sleep(3 * time.Minute)
		has(zhou, "", quarrel+"调解成功", walked)
		has(zhou, today.AddDate(0, 1, 0).Format("?month=2006-01"))
		has(zhou, today.AddDate(0, -1, 0).Format("?month=2006-01"))
		if status, text := m.ask(post, zhou, "/v1/ledger?month=2026-13"); status != http.StatusUnprocessableEntity {
			t.Errorf("no month: %d %s", status, text)
		}
	})
}
