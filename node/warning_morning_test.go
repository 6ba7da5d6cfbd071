package node

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// rollFile returns the lines of each sheet of a warning's file, with a | between cells.
func (m *mesh) rollFile(token, warning string) map[string][]string {
	m.t.Helper()
	status, _, data := m.fetch(post, "GET", "/v1/warnings"+warning+"/roll.xlsx", token, nil)
	if status != 200 {
		m.t.Fatalf("the file: %d %s", status, data)
	}
	file, out := must(excelize.OpenReader(bytes.NewReader(data))), map[string][]string{}
	for _, name := range file.GetSheetList() {
		for _, row := range must(file.GetRows(name)) {
			out[name] = append(out[name], strings.Join(row, "|"))
		}
	}
	return out
}

func (m *mesh) hasLine(lines []string, parts ...string) {
	m.t.Helper()
	whole := func(line string) bool {
		return !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(line, part) })
	}
	if !slices.ContainsFunc(lines, whole) {
		m.t.Errorf("no line has %q:\n%s", parts, strings.Join(lines, "\n"))
	}
}

func (m *mesh) villageID(name string) string {
	all := must(m.nodes[post].warnings.Villages(m.subject(post, "disp-li")))
	return all[slices.IndexFunc(all, func(v api.WarningVillage) bool { return v.Name == name })].ID
}

// A warning that was lifted soon after a correction showed only the few answers to the correction.
func TestTheFileOfAWarningHasEveryRoundAndWhoMadeIt(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		as := func(at, person string) string { return m.signIn(at, map[string]any{"person": person}) }
		zhou := m.hire(post, "周强", alerts.Grant{Role: alerts.Dispatcher})
		desk, second, cadre := as(post, "disp-li"), as(post, zhou), as(xinzhuang, "cadre-tian")
		draft, rung := m.floodDraft(post, "disp-li", "red"), m.villageID("张永村")
		draft.Terms.Issued = time.Now().Add(-20 * time.Minute).Unix()
		id := "/" + warningAs[api.WarningView](m, 201, post, desk, "", draft).ID
		m.eventually(10*time.Second, "the box has it", m.agreed)
		change := func(token string, edit func(*api.WarningDraft)) {
			time.Sleep(time.Minute)
			draft.Version, draft.Terms.Villages, draft.AskAgain, draft.Remove = draft.Version+1, nil, false, nil
			edit(&draft)
			warningAs[any](m, 200, post, token, id, draft)
		}
		warningAs[any](m, 200, post, desk, id+"/numbers", api.WarningNumbersRequest{Village: rung, ToMove: 80, Moved: 70, NeedHelp: 2})

		// The box takes an answer to the first words after the correction, of which it knows nothing.
		m.net.Split([]string{post}, []string{xinzhuang})
		change(desk, func(d *api.WarningDraft) { d.Terms.Until += 3600 })
		change(desk, func(d *api.WarningDraft) { d.Remove = []string{rung} })
		change(second, func(d *api.WarningDraft) { d.Terms.Advice, d.AskAgain = "=改到中学", true })
		time.Sleep(time.Minute)
		warningAs[any](m, 200, xinzhuang, cadre, id+"/answers", api.WarningAnswerRequest{Version: 1, Answer: "got_it"})
		m.net.Heal()
		m.eventually(2*time.Minute, "the box is back", m.agreed)

		// New words that ask nobody again leave an answered village without them.
		warningAs[any](m, 200, post, desk, id+"/answers", api.WarningAnswerRequest{Version: 4, Answer: "reached", Village: m.villageID("南曹家务村")})
		change(desk, func(d *api.WarningDraft) { d.Terms.Advice = "改到乡政府" })
		warningAs[any](m, 200, post, second, id+"/steps", api.WarningStep{Version: 5, Step: "end"})
		m.eventually(10*time.Second, "it is on the record", m.agreed)

		file := m.rollFile(desk, id)
		if len(file) != 4 {
			m.t.Fatalf("three rounds make these sheets: %q", file)
		}
		m.hasLine(file["第1轮"], "县防指"+time.Unix(draft.Terms.Issued, 0).In(alerts.ChinaTime).Format("1月2日15:04")+"发布", "第1轮由李静", "6点前全村转移")
		m.hasLine(file["第1轮"], "合计", "已叫应 2 个")
		m.hasLine(file["第1轮"], "辛屯村|已叫应|田守业|页面")
		m.hasLine(file["第2轮"], "第2轮由周强", "=改到中学")
		m.hasLine(file["第2轮"], "合计", "已叫应 1 个")
		last := file["叫应情况"]
		m.hasLine(last, "乡镇|村|叫应情况|应答人|应答方式|应答时间|派人上门|应转移|已转移|要帮忙|报数时间|备注")
		m.hasLine(last, "张永村|已叫应|李静|人工记的", "|80|70|2|", "撤下")
		m.hasLine(last, "南曹家务村|已叫应", "还没收到具体内容")
		m.hasLine(last, "合计", "其中 1 个")
		for _, step := range []string{"李静：转发洪水", "李静：有效到", "李静：撤下 1 个村：张永村", "周强：改为洪水红色预警“=改到中学”", "周强：解除"} {
			m.hasLine(last, step)
		}

		m.must(202, post, "/v1/people/"+zhou, as(post, "admin-yu"), map[string]any{"remove": true})
		m.everywhere("he is deleted", alerts.PersonID(zhou), func(_ alerts.Person, known bool) bool { return !known })
		m.hasLine(m.rollFile(desk, id)["叫应情况"], "已离开的人员 "+zhou+"：解除")
	})
}

func TestAnAuditorReadsTheRollsOfHisAreaAndChangesNothing(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		t := m.t
		as := func(at, person string) string { return m.signIn(at, map[string]any{"person": person}) }
		m.change(post, alerts.StationID(xinzhuang), api.PersonChange{ID: "cadre-tian", Phone: new("13800000001")},
			api.PersonChange{ID: "villager-ren", Phone: new("13800000002"), Lifeline: new("东街12号")})
		wu := m.hire(post, "吴督察", alerts.Grant{Role: alerts.Auditor})
		auditor, desk := as(post, wu), as(post, "disp-li")
		limited := as(post, m.hire(post, "郑督察", alerts.Grant{Role: alerts.Auditor, Area: m.townshipID("曹家务乡")}))
		draft, village := m.floodDraft(post, "disp-li", "red"), m.villageID("辛屯村")
		id := "/" + warningAs[api.WarningView](m, 201, post, desk, "", draft).ID
		draft.Terms.Villages = []string{village}
		elsewhere := "/" + warningAs[api.WarningView](m, 201, post, desk, "", draft).ID
		m.eventually(10*time.Second, "the box has them", m.agreed)
		if m.nodes[post].warnings.KeepWords(t.Context(), "cadre-tian", api.BySMS, dike).IsZero() {
			t.Fatal("his words are not kept")
		}

		for _, path := range []string{"", id + "/roll", elsewhere + "/roll"} {
			if got := string(must(json.Marshal(warningAs[any](m, 200, post, auditor, path, nil)))); strings.Contains(got, "1380000") || strings.Contains(got, dike) || strings.Contains(got, "may_") {
				t.Errorf("an auditor gets %s", got)
			}
		}
		for path, body := range map[string]any{
			"": draft, id + "/doors?village=" + village: nil, id + "/steps": api.WarningStep{Version: 1, Step: "call_again"},
			id + "/answers": api.WarningAnswerRequest{Version: 1, Answer: "reached", Village: village},
			id + "/numbers": api.WarningNumbersRequest{Village: village, ToMove: 1},
		} {
			warningAs[any](m, 403, post, auditor, path, body)
		}
		warningAs[any](m, 403, xinzhuang, as(xinzhuang, wu), id+"/roll", nil)
		if own := warningAs[api.WarningRoll](m, 200, post, limited, id+"/roll", nil); len(own.Rows) != 3 || !strings.Contains(own.Changes[0].Zh, "李静") {
			t.Errorf("an auditor of a township gets %+v", own)
		}
		if other := warningAs[api.WarningRoll](m, 200, post, limited, elsewhere+"/roll", nil); len(other.Rows)+len(other.Changes) > 0 {
			t.Errorf("of another township he gets %+v", other)
		}
		if file := fmt.Sprint(m.rollFile(limited, id), m.rollFile(limited, elsewhere)["第1轮"]); strings.Contains(file, "辛屯村") {
			t.Errorf("his file has %s", file)
		}

		// His township is taken out of it, and he can still read how it went there.
		less := api.WarningDraft{Version: 1, Terms: draft.Terms}
		for _, v := range must(m.nodes[post].warnings.Villages(m.subject(post, "disp-li"))) {
			if v.Township == "曹家务乡" {
				less.Remove = append(less.Remove, v.ID)
			}
		}
		warningAs[any](m, 200, post, desk, id, less)
		if list := warningAs[api.WarningList](m, 200, post, limited, "", nil).Warnings; len(list) != 1 || list[0].Tally == nil {
			t.Errorf("he is shown %+v", list)
		}
		m.hasLine(m.rollFile(limited, id)["叫应情况"], "南曹家务村", "撤下")

		warningAs[any](m, 200, post, desk, id+"/steps", api.WarningStep{Version: 2, Step: "end"})
		time.Sleep(2 * time.Hour)
		auditor = as(post, wu)
		m.hasLine(m.rollFile(auditor, id)["叫应情况"], "李静：解除")
		if list := warningAs[api.WarningList](m, 200, post, auditor, "", nil).Warnings; len(list) != 2 || list[1].Tally == nil {
			t.Errorf("in the morning he is shown %+v", list)
		}
		_, _, log := m.fetch(post, "GET", "/v1/access-log?kind=export", auditor, nil)
		if !bytes.Contains(log, []byte(`"warning-roll`)) || !bytes.Contains(log, []byte("吴督察")) {
			t.Errorf("the log of access has %s", log)
		}
	})
}
