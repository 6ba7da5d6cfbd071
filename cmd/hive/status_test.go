package main

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// chineseOfTrouble is in the JSON whatever the language: a trouble always has both.
var chineseOfTrouble = regexp.MustCompile(`"text": \{\s*"zh": ".*`)

func TestStatusSpeaksChinese(t *testing.T) {
	ownCounty(t)
	t.Setenv("LC_ALL", "zh_CN.UTF-8")
	var out string
	until(t, 20*time.Second, "the station warns of its voters", func() bool {
		out, _ = hive(t, "status")
		return strings.Contains(out, "可靠的投票站点不足三个：再停一个，记录就可能中断。")
	})
	_, body, _ := strings.Cut(out, "\n") // the first line has the build's version
	if words := english.FindString(typed.ReplaceAllString(body, "")); words != "" {
		t.Errorf("it says %q:\n%s", words, out)
	}
	for _, want := range []string{"证书有效期至", "\n成员\n", "联合派出所 在线", "未检查", "lianhe 主站点 lianhe-post"} {
		if !strings.Contains(out, want) && !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
			t.Errorf("%q is missing in\n%s", want, out)
		}
	}
	out, _ = hive(t, "status", "--json")
	if !strings.Contains(out, "fewer than three voters") || !strings.Contains(out, `"role": "leader"`) || strings.Contains(chineseOfTrouble.ReplaceAllString(out, ""), "不足三个") {
		t.Errorf("the JSON is translated:\n%s", out)
	}
}

func TestAnOlderStationsWarningsStayEnglish(t *testing.T) {
	t.Setenv("LC_ALL", "zh_CN.UTF-8")
	var out strings.Builder
	printStatus(console{&out, &out}, api.MeshInfo{
		Troubles: []api.Trouble{{Code: "disk_low", Text: alerts.Text{Zh: "快满了", En: "nearly full"}}}, Zh: map[string]string{"nearly full: sda": "快满了：sda"},
		Warnings: []string{"the clock is wrong", "nearly full: sda"}, Cells: []api.MeshCell{{Trouble: "no leader"}},
	})
	if got := out.String(); strings.Count(got, "! ") != 2 || !strings.Contains(got, "! 快满了：sda\n! the clock is wrong") || !strings.Contains(got, "no leader") {
		t.Error(got)
	}
}

func TestAnotherStationsLoopbackAddressIsMarked(t *testing.T) {
	m := api.MeshInfo{Station: "centre", Members: []api.MeshMember{
		{Station: "centre", HTTP: "http://127.0.0.1:8081"}, {Station: "post", HTTP: "https://post.lianhe.example"}, {Station: "box", HTTP: "http://127.0.0.1:8080"},
	}}
	for locale, marks := range map[string]int{"zh_CN.UTF-8": 1, "C": 0} {
		t.Setenv("LC_ALL", locale)
		var out strings.Builder
		printMembers(console{&out, &out}, m)
		if got := out.String(); strings.Count(got, "仅本机") != marks || strings.Count(got, ":8080（仅本机）") != marks {
			t.Errorf("%s:\n%s", locale, got)
		}
	}
}
