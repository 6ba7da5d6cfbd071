package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

// inputsAt runs hive inputs with flags that name a station and a session.
type inputsAt struct {
	t     *testing.T
	flags string
}

// run returns what a command printed, with its error. Spaces separate the arguments.
func (a inputsAt) run(command string) string {
	out, err := hive(a.t, strings.Fields("inputs "+command+" "+a.flags)...)
	said := bytes.NewBufferString(out)
	if err != nil {
		printError(said, err)
	}
	return said.String()
}

func (a inputsAt) says(command string, want ...string) string {
	a.t.Helper()
	said := a.run(command)
	for _, w := range want {
		if !strings.Contains(strings.Join(strings.Fields(said), " "), w) {
			a.t.Errorf("hive inputs %s does not say %q:\n%s", command, w, said)
		}
	}
	return said
}

func (a inputsAt) changed(command string) (in api.InputChanged) {
	a.t.Helper()
	if said := a.run(command + " --json"); json.Unmarshal([]byte(said), &in) != nil {
		a.t.Fatalf("hive inputs %s --json:\n%s", command, said)
	}
	return in
}

// demoInputs runs the demo county until the test ends, and signs in its admin at the police post.
func demoInputs(t *testing.T) (_ inputsAt, dir string) {
	t.Helper()
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	first, _, dir := runDemo(t)
	stations, err := client.New(first, client.Options{}).Stations(t.Context())
	for _, s := range stations {
		if s.ID == "hancun-post" {
			return inputsAt{t, "--as admin-yu --url " + s.URL}, dir
		}
	}
	t.Fatalf("no police post among %v: %v", stations, err)
	return inputsAt{}, ""
}

func TestAnInputFromAddingToRevoking(t *testing.T) {
	admin, dir := demoInputs(t)
	typeAnswers(t, "")
	admin.says("", "there are no inputs")
	gate := admin.changed("add 门卫按钮 --station xinzhuang --category fire --place 东门 --grid xinzhuang --silent-after 26h --topic z/gate")
	if !regexp.MustCompile(`^http://127.0.0.1:\d+/in/\w{20,}$`).MatchString(gate.URL) || gate.Silence != 26*60 || gate.Place.Point == nil {
		t.Fatalf("added %+v", gate)
	}
	admin.says("add 门卫按钮 --station 韩村镇派出所 --category 火情", "added", "/in/", "shown only once", "only on the station's box", "inputs.listen")
	admin.says("", "门卫按钮 hancun-post fire at its station", "门卫按钮 xinzhuang fire 东门, xinzhuang", "26h "+string(gate.ID), "no MQTT broker")
	if said := admin.says("--station hancun-post --json", `"station": "hancun-post"`); strings.Contains(said, "xinzhuang") || strings.Contains(said, "/in/") {
		t.Errorf("the list of one station:\n%s", said)
	}
	admin.says("test 门卫按钮", "2 inputs are called", "--station", string(gate.ID))

	want := gate.InputSettings
	want.Name, want.Topic = "东门按钮", ""
	if diff := cmp.Diff(want, admin.changed("edit 门卫按钮 --station xinzhuang --name 东门按钮 --topic=").InputSettings); diff != "" {
		t.Errorf("an edit changed other settings:\n%s", diff)
	}
	if moved := admin.changed("edit 东门按钮 --grid zhangyong").Place; moved.Words != "东门" || *moved.Point == *gate.Place.Point {
		t.Errorf("in another grid it is at %+v", moved)
	}
	if back := admin.changed(fmt.Sprintf("edit 东门按钮 --at %f,%f", gate.Place.Point.Lon, gate.Place.Point.Lat)).Place; back.Grid != "xinzhuang" {
		t.Errorf("at its first point it is in %+v", back)
	}
	if bare := admin.changed("edit 东门按钮 --place= --at= --silent-after="); bare.Place != nil || bare.Silence != 0 {
		t.Errorf("not cleared: %+v", bare)
	}

	admin.says("test 东门按钮 --for 5m", "drills until 20", "Press the button now")
	admin.says("pause "+string(gate.ID)+" --for 3d", "raises nothing until 20")
	admin.says("", "paused until 20")
	admin.says("resume 东门按钮", "real alerts")
	if fresh := admin.changed("new-url 东门按钮"); fresh.URL == "" || fresh.URL == gate.URL || fresh.Mode != alerts.InputOn {
		t.Errorf("with a new URL: %+v", fresh)
	}
	admin.says("edit 东门按钮 --move-to zhangyong", "station: zhangyong", "hive inputs new-url")
	admin.says("revoke 东门按钮", "cannot be undone", "--yes")
	if said := admin.says("revoke 东门按钮 --yes", "revoked"); strings.Contains(said, "note:") {
		t.Errorf("a revocation that its station has:\n%s", said)
	}
	admin.says("resume 东门按钮", "there is no input called")

	admin.changed("add 烟感 --station zhangyong --category fire")
	out, err := hive(t, "expel", "zhangyong", "--dir", filepath.Join(dir, "hancun-post"))
	if err != nil || !strings.Contains(out, "can raise nothing: 烟感\n") {
		t.Errorf("expelling a station with one input that is not revoked: %v\n%s", err, out)
	}
}

func TestInputsInACountyOfOnesOwnAndInChinese(t *testing.T) {
	_, dir := ownCounty(t)
	t.Setenv("LC_ALL", "zh_CN.UTF-8")
	admin := inputsAt{t: t}
	if in := admin.changed("add 烟感 --station lianhe-post --category fire"); !strings.Contains(in.URL, api.InputPath) {
		t.Errorf("added %+v", in)
	}
	const add = "add 按钮 --station 联合派出所 --category 火情"
	for _, c := range [][2]string{
		{"add 按钮", "缺少选项"},
		{"add 按钮 --station 别处 --category 火情", "没有村或站点“别处”"},
		{"add 按钮 --station 联合派出所 --category 着火", "没有类别“着火”"},
		{add + " --silent-after 26", "缺少单位"},
		{add + " --silent-after 30s", "至少 1 分钟"},
		{add + " --silent-after 91d", "90 天"},
		{add + " --at 东门", "不是一个位置"},
		{add + " --topic z/#", "完整主题"},
		{add + " --silent-after 3天 --at 116.523,39.328", "只显示这一次"},
		{add, "已有一台设备叫“按钮”"},
		{"", "按钮 联合派出所 火情 联合派出所、116.52300,39.32800 启用 - 3天"},
		{"--station 别处", "没有村或站点“别处”"},
		{"edit 按钮", "没有说要改什么"},
		{"edit 按钮 --name=", "请填写设备名称"},
		{"test 按钮 --for 0", "至少 1 分钟"},
		{"test 按钮 --for 2h", "1 到 60 分钟"},
		{"test 按钮", "现在请按下按钮"},
		{"pause 按钮 --for 90m", "自动恢复"},
		{"resume 门铃", "没有叫“门铃”的设备"},
		{"new-url 按钮", "接入地址"},
		{"revoke 按钮 --yes", "已停用"},
	} {
		said := admin.says(c[0], c[1])
		if words := english.FindString(typed.ReplaceAllString(said, "")); words != "" {
			t.Errorf("hive inputs %s says %q:\n%s", c[0], words, said)
		}
	}
	if out, _ := hive(t, "leave", "--dir", dir); !strings.Contains(out, "不能报警：烟感\n") { // and is refused: it has the authority
		t.Errorf("leaving with an input:\n%s", out)
	}
	if out, err := hive(t, "rules", "change", "fire", "--remove", "--dry-run"); err != nil || !strings.Contains(out, "报警：烟感\n") {
		t.Errorf("rules without the category of an input: %v\n%s", err, out)
	}
}

// mockInputs is a station with one input, which answers every change with answer. Nil: it is too old for inputs.
func mockInputs(t *testing.T, answer *api.InputChanged) (_ inputsAt, sent *atomic.Pointer[api.InputChange]) {
	sent = new(atomic.Pointer[api.InputChange])
	station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var body any = json.RawMessage(`{"text":"{}","stations":[{"id":"works"}],"categories":[{"id":"fire"}]}`)
		switch {
		case !strings.HasPrefix(r.URL.Path, "/v1/inputs"):
		case answer == nil:
			api.NewProblem(http.StatusNotFound, "no_route", "the API has no such path", "see /docs").Write(w)
			return
		case r.Method == http.MethodGet:
			body = api.InputList{Inputs: []api.InputView{answer.InputView}}
		default:
			var change api.InputChange
			_ = json.NewDecoder(r.Body).Decode(&change)
			sent.Store(&change)
			body = answer
		}
		_ = json.NewEncoder(w).Encode(body)
	}))
	t.Cleanup(station.Close)
	return inputsAt{t, "--token t --url " + station.URL}, sent
}

func TestInputsSayWhatDoesNotWorkYet(t *testing.T) {
	const public, lan = "https://works.example/in/S", "http://192.168.1.10:8071/in/S"
	current := &api.InputState{Current: true}
	for _, c := range []struct {
		command   string
		answer    api.InputChanged
		says, not string
	}{
		{"test a", api.InputChanged{InputView: api.InputView{Mode: alerts.InputTesting, Waiting: true, State: current}}, "still waiting", "Press the button now"},
		{"test a", api.InputChanged{InputView: api.InputView{Mode: alerts.InputTesting}}, "Do not press", "Press the button now"},
		{"test a", api.InputChanged{InputView: api.InputView{Mode: alerts.InputTesting, State: &api.InputState{}}}, "has not confirmed", "Press the button now"},
		{"new-url a", api.InputChanged{URL: public, LANURL: lan}, "LAN URL " + lan, "box itself"},
		{"new-url a", api.InputChanged{URL: "http://127.0.0.1:8080/in/S", LANURL: lan}, "Give other devices the LAN URL", "inputs.listen"},
		{"new-url a", api.InputChanged{URL: "/in/S"}, "inputs.listen", "LAN URL"},
		{"", api.InputChanged{InputView: api.InputView{State: &api.InputState{Current: true, Alarm: true, Faults: []api.InputFault{api.InputLowBattery, "newer"}}}}, "on, IN ALARM, low battery, newer", "confirmed"},
		{"", api.InputChanged{InputView: api.InputView{State: &api.InputState{Current: true, Faults: []api.InputFault{api.InputUnlisted}}}}, "If it was renamed, correct the topic", "unlisted"},
		{"", api.InputChanged{InputView: api.InputView{State: current, Problem: &alerts.Text{En: "no broker"}}}, "on, set up wrongly", "confirmed"},
		{"", api.InputChanged{InputView: api.InputView{InputSettings: alerts.InputSettings{Place: &alerts.Place{Words: "\x1b[2J\ngate"}}}}, `\u001b[2J\ngate on, no answer`, "\x1b"},
	} {
		c.answer.ID = "a"
		admin, _ := mockInputs(t, &c.answer)
		if said := admin.says(c.command, c.says); strings.Contains(said, c.not) {
			t.Errorf("hive inputs %s says %q:\n%s", c.command, c.not, said)
		}
	}
}

func TestAnEditOfAnInputSendsTheVersionThatItSaw(t *testing.T) {
	admin, sent := mockInputs(t, &api.InputChanged{InputView: api.InputView{ID: "a", Version: 7}})
	admin.says("edit a --topic z/gate", "changed")
	if change := sent.Load(); change == nil || change.Version != 7 {
		t.Errorf("it sent %+v", change)
	}
}

func TestInputsAtAnOlderStation(t *testing.T) {
	admin, _ := mockInputs(t, nil)
	for _, command := range []string{"", "add gate --station works --category fire", "pause gate"} {
		admin.says(command, "older program", "upgrade it")
	}
}
