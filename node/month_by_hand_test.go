package node

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// The report flattered: whatever had the village's level was settled there, a round that nobody went on made a village free of
// lawsuits, and an alarm was heard wherever somebody was registered. Each figure here is counted by hand.
func TestASmallMonthCountedByHand(t *testing.T) {
	rules := bytes.Replace(configs.Rules, []byte("rounds: []"), []byte("rounds: [{id: walked, category: inspection, grid: xinzhuang, every: 1, at: 8h2m, words: 看路灯, turn: [grid_worker]},"+
		" {id: missed, category: inspection, grid: zhangyong, every: 1, at: 8h2m, words: 看路灯, turn: [grid_worker]}]"), 1)
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.history = true
		m.foundOn(LinksMixed, Tables{County: configs.County, Rules: rules})
		defer m.end()
		m.startCounty(postAndBox)
		aSmallMonth(m)
		m.auditFindsNothing(post)

		report := "/v1/reports/month.csv?township=" + url.QueryEscape("韩村镇")
		has := func(path string, want ...string) {
			t.Helper()
			_, text := m.ask(post, "auditor-jin", path)
			for _, part := range want {
				if !strings.Contains(text, part) {
					t.Errorf("%s lacks %s:\n%s", path, part, text)
				}
			}
		}
		has(report,
			"事项合计,件,11,", "已办结,件,8,", "已撤销,件,1,", "没有应答记录,件,1,",
			"在村里办完,件,4,已办结的事项,8,50,", // agreed, own, undone, and the round that was walked
			"矛盾纠纷办结,件,5,矛盾纠纷,5,100,", "调解成功,件,4,矛盾纠纷,5,80,", "引导诉讼,件,1,矛盾纠纷,5,20,",
			"应答用时（一半不超过）,秒,40,有人应答的事项,7,", // of 10, 20, 30, 40, 50, 60 and 70 s
			"群众满意,份,1,全部评价,1,100,", "无诉讼村街,个,0,本月有记录的村街,1,", "韩村镇,张永村,否,上报渠道,否,1,没有记录", "韩村镇,辛屯村,是,,否,10,否",
		)
		m.screen("vol-lin", xinzhuang, nil)
		time.Sleep(10 * time.Second)
		has(report, "韩村镇,辛屯村,是,,是,10,否")
		has(report+"&month="+time.Now().AddDate(0, 0, -32).Format("2006-01"), "韩村镇,辛屯村,是,,是,0,", "制表那一刻静默地图的结果")
	})
}

// aSmallMonth has two rounds, six disputes and four reports of lamps, one of them merged.
func aSmallMonth(m *mesh) {
	type form = map[string]any
	const zhou, desk = "grid-zhou", "disp-li"
	act := func(person, id string, actions ...form) (event any) {
		m.t.Helper()
		for _, action := range actions {
			status, out := m.do(post, person, id, action)
			if status != http.StatusAccepted {
				m.t.Fatalf("%s: %v: %d %v", person, action, status, out)
			}
			event = out["event"]
			time.Sleep(5 * time.Second)
		}
		return event
	}
	report := func(person, category string, waits time.Duration) string {
		alert := form{"category": category, "place": form{"grid": xinzhuang, "words": "西街"}}
		if category == "dispute" {
			alert["answers"] = form{"blows": "no", "first": "village"}
		}
		defer time.Sleep(waits * time.Second)
		return m.must(http.StatusAccepted, post, "/v1/alerts", m.signIn(post, form{"person": person}), alert)["incident"].(string)
	}
	proof := []form{{"kind": "words", "words": "试亮"}}
	done := func(code string) form {
		return form{"kind": "feedback", "done": code, "words": "办了", "evidence": proof}
	}
	take, hear := form{"kind": "accepted"}, form{"kind": "stepped", "step": "hear"}
	refer := form{"kind": "referred", "department": "power", "reason": "请检修"}
	reply := form{"kind": "replied", "department": "power", "step": "answered", "words": "灯亮了", "done": "repaired", "evidence": proof}

	time.Sleep(5 * time.Minute) // the bubble begins at eight, county time
	var rounds struct{ Matters []struct{ ID string } }
	_, text := m.ask(post, desk, "/v1/history?grid=xinzhuang")
	if err := json.Unmarshal([]byte(text), &rounds); err != nil || len(rounds.Matters) != 1 {
		m.t.Fatalf("the rounds: %s", text)
	}
	act(zhou, rounds.Matters[0].ID, form{"kind": "stepped", "step": "walk", "result": "fine", "words": "走了一遍"}, done("walked"))

	agreed := report("villager-ren", "dispute", 10)
	act(zhou, agreed, take, hear, done("agreed"))
	act("township-qi", agreed, form{"kind": "verified", "passed": true})
	act("caller-bai", agreed, form{"kind": "followed_up", "reached": true}, form{"kind": "rated", "party": alerts.ReporterParty, "satisfaction": alerts.Partly})

	act(zhou, report(zhou, "dispute", 1), hear, done("agreed"))
	act(zhou, report("villager-ren", "dispute", 20), take, hear, done("court"))
	act(desk, report("villager-ren", "dispute", 30), form{"kind": "cancelled", "reason": "按错了"})

	byDesk := report("villager-ren", "dispute", 40)
	act(zhou, byDesk, take, hear, done(""))
	act(desk, byDesk, form{"kind": "resolved", "code": "agreed", "words": "电话里说和了"})

	undone := report("villager-ren", "dispute", 50)
	act(zhou, undone, form{"kind": "taken_back", "event": act(zhou, undone, take, hear, done("court"))}, done("agreed"))

	redone := report("villager-ren", "public_facility", 60)
	act(zhou, redone, take, done("repaired"))
	act(desk, redone, form{"kind": "reopened", "reason": "还不亮"}, refer)
	act("power-shi", redone, reply)
	act(desk, redone, form{"kind": "resolved", "code": "repaired"})

	remains := report("villager-ren", "public_facility", 70)
	act(zhou, remains, take)
	merged := report("inf-he", "public_facility", 1)
	act(zhou, merged, take, refer)
	act(desk, merged, form{"kind": "merged", "into": remains})
	act("power-shi", remains, reply)
	act(zhou, remains, done("repaired"))

	report("villager-ren", "public_facility", 1)
}
