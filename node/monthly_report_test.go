package node

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// The month said 100 % satisfied after a 不满意: only judged rounds counted, and a reopening by the desk dropped the others.
func TestTheMonthCountsEveryVerdict(t *testing.T) {
	withHistory(t, []string{post, xinzhuang}, nil, func(m *mesh) {
		t := m.t
		in, _, _ := m.raise(xinzhuang, map[string]any{"category": "other", "place": map[string]any{"grid": "xinzhuang", "words": "前街"}})
		m.known(post, in)
		act := func(person string, action map[string]any) {
			t.Helper()
			if status, out := m.do(post, person, in, action); status != http.StatusAccepted {
				t.Fatalf("%v: %d %v", action, status, out)
			}
			m.eventually(20*time.Second, "recorded", m.agreed)
		}
		round := func(verdict alerts.Satisfaction) {
			checker := m.hire(post, "核查"+string(verdict), alerts.Grant{Role: alerts.Dispatcher})
			caller := m.hire(post, "回访"+string(verdict), alerts.Grant{Role: alerts.FollowUpCaller})
			act("disp-li", map[string]any{"kind": "resolved", "code": "已处理"})
			act(checker, map[string]any{"kind": "verified", "passed": true})
			act(caller, map[string]any{"kind": "followed_up", "reached": true})
			act(caller, map[string]any{"kind": "rated", "party": alerts.ReporterParty, "satisfaction": verdict})
		}
		reads := func(person, path string, want ...string) string {
			t.Helper()
			_, text := m.ask(post, person, path)
			for _, part := range want {
				if !strings.Contains(text, part) {
					t.Errorf("%s lacks %s for %s:\n%s", path, part, person, text)
				}
			}
			return text
		}
		round(alerts.Unsatisfied)
		reads("auditor-jin", "/v1/reports/month.csv", "不满意,份,1,全部评价,1,100,")
		reads("auditor-jin", "/v1/history?figure=unsatisfied", in)
		reads("disp-li", "/v1/history?figure=unsatisfied", `"matters":[]`, `"withheld":1`)
		for _, path := range []string{"/v1/history", "/v1/history/" + in} {
			if strings.Contains(reads("disp-li", path, in), `"unsatisfied":1`) {
				t.Errorf("%s tells the handler the verdict before it is judged", path)
			}
		}
		act("township-qi", map[string]any{"kind": "reopened", "reason": "灯还不亮"})
		round(alerts.Satisfied)
		reads("auditor-jin", "/v1/reports/month.csv?township="+url.QueryEscape("韩村镇"),
			"群众满意,份,1,全部评价,2,50,", "无诉讼村街,个,1,本月有记录的村街,1,",
			"韩村镇,辛屯村,是,,否,1,是")
		reads("auditor-jin", "/v1/reports/figures", `"first_verdicts":{"satisfied":0,"partly":0,"unsatisfied":1`, `"last_verdicts":{"satisfied":1,"partly":0,"unsatisfied":0`)
		reads("auditor-jin", "/v1/history.csv", ",辛屯村,辛屯村,辛屯村 前街,")
		reads("auditor-jin", "/v1/reports/coverage.csv", "曹家务乡,0,0,0", "韩村镇,2,1,")
		reads("auditor-jin", "/v1/reports/month.xlsx?month=2026-13", "query.month")
		reads("auditor-jin", "/v1/reports/month.xlsx?township=x", "query.township")

		other := m.hire(post, "曹督察", alerts.Grant{Role: alerts.Auditor, Area: "曹家务乡"})
		if text := reads(other, "/v1/reports/month.csv", "事项合计,件,0,", "北曹家务村", "只统计制表人辖区"); strings.Contains(text, "辛屯村") {
			t.Errorf("the report goes beyond its reader's area:\n%s", text)
		}
	})
}

// A dispatcher's file had the row 性侵害,1 beside a table in which only one village had incidents.
func TestTheMonthThatIsHandedOnDoesNotChangeWithOneVictim(t *testing.T) {
	withHistory(t, []string{post, xinzhuang}, nil, func(m *mesh) {
		t := m.t
		report := func() (all string) {
			m.eventually(20*time.Second, "recorded", m.agreed)
			for _, path := range []string{"month.csv", "month.csv?township=" + url.QueryEscape("韩村镇"), "villages", "figures.csv?sealed=without"} {
				status, text := m.ask(post, "disp-li", "/v1/reports/"+path)
				if status != http.StatusOK {
					t.Fatalf("%s: %d %s", path, status, text)
				}
				all += text
			}
			return all
		}
		m.raise(xinzhuang, scene("dispute", "xinzhuang", "quarrel"))
		before := report()
		if !strings.Contains(before, "本月保密警情：少于 5 件") {
			t.Errorf("without a sealed incident:\n%s", before)
		}
		for n := 1; n <= 6; n++ {
			category := []string{"sexual_assault", "domestic_violence"}[n%2]
			m.must(http.StatusAccepted, post, "/v1/alerts", m.signIn(post, map[string]any{"person": "disp-li"}), scene(category, "xinzhuang", fmt.Sprint(n)))
			want := before
			if n >= alerts.FewSealed {
				want = strings.ReplaceAll(before, "少于 5 件", "5 至 9 件")
			}
			if diff := cmp.Diff(want, report()); diff != "" {
				t.Fatalf("with %d sealed incidents:\n%s", n, diff)
			}
		}
		if _, own := m.ask(post, "disp-li", "/v1/reports/figures.csv"); !strings.Contains(own, "性侵害,sexual_assault,3,") {
			t.Errorf("the dispatcher's own figures lack them:\n%s", own)
		}
	})
}

// A village that only the list has, here a second 辛屯村, had an id for a name, shared its namesake's row, and was a box to the audit.
func TestAVillageWithoutABoxHasItsOwnRowAndName(t *testing.T) {
	const planned = "  - {id: v330f75ce, name: 辛屯村, kind: village, cell: yongqing, township: 曹家务乡, place: {lon: 116.7, lat: 39.2}}\n"
	withHistory(t, []string{post, xinzhuang}, func(m *mesh) {
		county := strings.Replace(string(configs.County), "\nstations:\n", "\nstations:\n"+planned, 1)
		for _, cfg := range m.configs {
			if err := os.WriteFile(cfg.County, []byte(county), 0o600); err != nil {
				m.t.Fatal(err)
			}
		}
	}, func(m *mesh) {
		t := m.t
		other, _, _ := m.raise(xinzhuang, scene("dispute", "xinzhuang", "quarrel"))
		resident := m.signIn(post, map[string]any{"resident": strings.Repeat("a", 32)})
		m.must(http.StatusAccepted, post, "/v1/alerts", resident, map[string]any{"category": "dispute", "station": "v330f75ce", "place": map[string]any{"words": "后街"}})
		m.eventually(20*time.Second, "recorded", m.agreed)
		m.auditFindsNothing(post)

		_, file := m.ask(post, "auditor-jin", "/v1/reports/figures.csv")
		for _, row := range []string{"村,曹家务乡 辛屯村,曹家务乡 辛屯村,1,", "村,韩村镇 辛屯村,韩村镇 辛屯村,1,", "站点,辛屯村,v330f75ce,1,"} {
			if !strings.Contains(file, row) {
				t.Errorf("the figures lack %s:\n%s", row, file)
			}
		}
		_, file = m.ask(post, "auditor-jin", "/v1/history.csv?village="+url.QueryEscape("曹家务乡 辛屯村"))
		if !strings.Contains(file, ",辛屯村,曹家务乡,辛屯村,") || !strings.Contains(file, ",县本级片区") || strings.Contains(file, other) {
			t.Errorf("the list behind its row:\n%s", file)
		}
		var page alerts.Report
		_, file = m.ask(post, "auditor-jin", "/v1/reports/figures")
		if err := json.Unmarshal([]byte(file), &page); err != nil || page.StationNames["v330f75ce"] != "辛屯村" {
			t.Fatalf("the page gets %s (%v)", file, err)
		}
		shown, counted := m.audit(post, m.configs[post].Dir)
		if diff := cmp.Diff(shown.Report, counted.Report) + cmp.Diff(page.Groupings, counted.Report.Groupings) + cmp.Diff(page.Coverage, counted.Report.Coverage); diff != "" {
			t.Errorf("the page and the audit differ:\n%s", diff)
		}
	})
}
