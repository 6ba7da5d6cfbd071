package sheet

import (
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
)

func TestTheNumberInACell(t *testing.T) {
	for cell, want := range map[string]string{
		"无": "", "/": "", "13800138103.00": "13800138103", "1.3800138103E+10": "13800138103", "0316-6221234": "03166221234",
		"13,800,138,103": "13800138103", "6221234": "6221234", "+49 30 1234 56789": "+4930123456789", "86 316 6221234": "863166221234",
	} {
		if got, note, err := PhoneIn(cell); got != want || note != (alerts.Text{}) || err != nil {
			t.Errorf("%q: %q, %v, %v", cell, got, note, err)
		}
	}
}

func TestOneOfSeveralNumbersIsTakenAndNamed(t *testing.T) {
	for want, cells := range map[string][]string{
		"13800138101": {
			"138 0013 8101/138 0013 8111", "13800138101 13800138111", "13800138101(6101)", "13800138101（短号6101）", "6101 13800138101",
			"(6101)138 0013 8101", "0316-6221234、13800138101", "6221234 13800138101", "6221234/13800138101", "+86 138 0013 8101 6101",
		},
		"6221234":     {"6221234 6225678", "6221234/6225678"},
		"03166221234": {"0316-6221234-801", "0316-6221234 6225678", "+86 316 6221234 801"},
	} {
		for _, cell := range cells {
			if got, note, err := PhoneIn(cell); got != want || !strings.HasSuffix(note.Zh, "只取 "+FormatPhone(want)) || err != nil {
				t.Errorf("%q: %q, %v, %v", cell, got, note, err)
			}
		}
	}
}

func TestWhatIsNoNumberIsRefusedWithItsCause(t *testing.T) {
	for cell, says := range map[string]string{
		"1380013810": "应为 11 位", "138001381016101": "应为 11 位", "138 0013 8101 1": "应为 11 位",
		"610113800138101": "连在了一起", "661234 661235": "连在了一起", "1.38E+10": "科学计数法", "3166221234": "区号前的 0",
		"13102319800101123X": "身份证号", "1.31023E+17": "身份证号", "#N/A": "公式", "问村长": "不是电话号码",
	} {
		if got, _, err := PhoneIn(cell); err == nil || !strings.Contains(alerts.TextOf(err).Zh, says) {
			t.Errorf("%q: %q, %v, want %q", cell, got, err, says)
		}
	}
}

func TestNamesAsOfficesWriteThem(t *testing.T) {
	for cell, want := range map[string]string{"王　强": "王强", " 王  强 ": "王强", "阿卜杜拉 · 买买提": "阿卜杜拉·买买提", "Mary  Li": "Mary Li", "刘䶮": "刘䶮"} {
		if got, err := Name(cell); got != want || err != nil {
			t.Errorf("%q: %q, %v", cell, got, err)
		}
	}
	for cell, says := range map[string]string{
		"刘?": "CSV UTF-8", "刘\uFFFD": "丢失", "王强13102319800101123X": "身份证号", "#N/A": "公式", "#NAME?": "公式", "#REF!": "公式", unsolvedFormula: "公式", "同上": "写全",
	} {
		if got, err := Name(cell); err == nil || !strings.Contains(alerts.TextOf(err).Zh, says) || strings.Contains(err.Error(), "19800101") {
			t.Errorf("%q: %q, %v, want %q", cell, got, err, says)
		}
	}
}

func TestAMonthBeginsAndEndsAPeriod(t *testing.T) {
	for _, text := range []string{"2021.03", "2021年3月", "2021-03", "202103"} {
		first, err1 := Day(text, time.UTC)
		last, err2 := LastDay(text, time.UTC)
		if first.Format(time.DateOnly) != "2021-03-01" || last.Format(time.DateOnly) != "2021-03-31" {
			t.Errorf("%q: %v %v, %v %v", text, first, err1, last, err2)
		}
	}
	if got, err := Day("2021.1", time.UTC); err == nil {
		t.Errorf("2021.1 may have been October, and is %v", got)
	}
	if got, err := LastDay("9999-12-31", time.UTC); !got.IsZero() || err != nil {
		t.Errorf("a period without an end ends %v, %v", got, err)
	}
}
