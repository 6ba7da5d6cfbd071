package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cmd/hive/internal/local"
	"hivemesh/node"
	"hivemesh/node/api"
)

// initOwnCounty makes a county of one station with hive init, and returns what that printed.
func initOwnCounty(t testing.TB, flags ...string) (port int, dir, out string) {
	t.Helper()
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	port, dir = freePorts(t), filepath.Join(t.TempDir(), "post")
	out, err := hive(t, append([]string{"init", "--dir", dir, "--county", "lianhe", "--title", "联合县", "--station", "lianhe-post", "--name", "联合派出所",
		"--kind", "police_post", "--township", "联合镇", "--place", "116.52323,39.32811",
		"--http", fmt.Sprintf("127.0.0.1:%d", port), "--mesh", fmt.Sprintf("127.0.0.1:%d", port+local.MeshPortGap),
		"--kiosk", fmt.Sprintf("127.0.0.1:%d", port+100)}, flags...)...) // the default, port-10, lies in another test's block
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return port, dir, out
}

// ownCounty runs a new county of one station, as hive init makes it, and signs in its first admin.
func ownCounty(t *testing.T, flags ...string) (url, dir string) {
	t.Helper()
	port, dir, out := initOwnCounty(t, flags...)
	ctx, stop := context.WithCancel(t.Context())
	var output buffer
	ended := make(chan error, 1)
	go func() {
		ended <- run(ctx, []string{"serve", "--config", filepath.Join(dir, node.ConfigFile)}, console{&output, &output})
	}()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil && !errors.Is(err, context.Canceled) {
			t.Errorf("serve: %v\n%s", err, output.String())
		}
	})
	url = fmt.Sprintf("http://127.0.0.1:%d", port)
	at, err := newRemote(url, logins{})
	if err != nil {
		t.Fatal(err)
	}
	until(t, 20*time.Second, "the station answers", func() bool { return at.get(t.Context(), "/v1/entry", &api.EntryResponse{}) == nil })
	code := regexp.MustCompile(`/enrol#(\S+)`).FindStringSubmatch(out)
	if code == nil {
		t.Fatalf("no link for the first admin:\n%s", out)
	}
	form := map[string]any{"code": code[1], "login": "yu", "password": "seven horses by the well", "name": "于工", "phone": "13800138000"}
	until(t, 20*time.Second, "the first admin is in", func() bool { return at.post(t.Context(), "/v1/enrolments", form, &struct{}{}) == nil })
	typeAnswers(t, "yu\nseven horses by the well\n")
	if out, err := hive(t, "login", url); err != nil || !strings.Contains(out, "于工") {
		t.Fatalf("login: %v\n%s", err, out)
	}
	return url, dir
}

// An admin adds, lists, changes and ends people, one by one and by a list.
func TestPeopleCommands(t *testing.T) {
	_, dir := ownCounty(t)
	list := filepath.Join(t.TempDir(), "people.csv")
	wrong := filepath.Join(t.TempDir(), "wrong.csv")
	numbers := filepath.Join(t.TempDir(), "numbers.csv")
	for file, text := range map[string]string{
		list:    "联合县志愿者\n\n姓名;手机;角色;截止\n徐芳;139-0013-9002;志愿者;2099/12/31\n郭平;;网格员;长期\n",
		wrong:   "姓名,角色\n郭平,志愿者\n周敏,厨师\n",
		numbers: "姓名,角色,紧急联系人,联系电话,本人手机\n何静,网格员,何父,13900139009,13900139003\n",
	} {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		args string
		says []string
	}{
		{"people add 林晓 --home 联合派出所 --role volunteer --phone 13800138001", []string{"changing lianhe", "林晓 is added", "it counts from now on"}},
		{"people add 王强 --home lianhe-post --role 民警 --area 联合镇", []string{"王强 is added"}},
		{"people invite 林晓", []string{"/enrol#", "digits"}},
		{"people add --from LIST --home lianhe-post --check", []string{"2 new", "徐芳", "until 2099-12-31"}},
		{"people add --from LIST --home lianhe-post", []string{"2 new", "lianhe-post: 2 people"}},
		{"people add --from LIST --home lianhe-post", []string{"0 new, 0 to be changed, 2 already"}},
		{"people add --from WRONG --home lianhe-post", []string{"nothing was changed", "line 3: 周敏: there is no role"}},
		{"people list --role officer", []string{"officer in 联合镇", "1 of 5 people"}},
		{"people add 石永电 --home lianhe-post --role 供电所", []string{"石永电 is added"}},
		{"people list --role power", []string{"石永电", "1 of 6 people"}},
		{"people add 陆林 --home lianhe-post --role forest", []string{`there is no role "forest"`, "power 供电所", "volunteer 志愿者"}},
		{"people change 王强 --until 2099-06-30", []string{"王强", "is changed"}},
		{"people show 王强", []string{"officer in 联合镇 until 2099-06-30"}},
		{"people change 王强 --until never", []string{"is not a date"}},
		{"people end 林晓", []string{"is ended"}},
		{"people list", []string{"ENDED"}},
		{"people end 郭平 --erase", []string{"is erased"}},
		{"people show 郭平", []string{"nobody here is called 郭平"}},
		{"stations add 南石村 --township 联合镇", nil},
		{"people add 周敏 --home 南石村 --role 网格员", []string{"周敏 is added"}}, // it has no box yet
		{"people list --home 南石村", []string{"周敏", "1 of 6 people"}},
		{"people import NUMBERS --home lianhe-post --check --word 本人手机、联系电话=本人手机", []string{"stands for 本人手机", "139 0013 9003"}},
		{"people import NUMBERS --home lianhe-post", []string{"--word '本人手机、联系电话=", "! which of", "lianhe-post: 1 people"}}, // a script is not stopped
		{"people first-admin --dir DIR", []string{"/enrol#"}},
	} {
		out, err := hive(t, strings.Fields(strings.NewReplacer("LIST", list, "WRONG", wrong, "NUMBERS", numbers, "DIR", dir).Replace(c.args))...)
		if err != nil {
			out += err.Error()
		}
		for _, want := range c.says {
			if !strings.Contains(out, want) {
				t.Errorf("hive %s: no %q in\n%s", c.args, want, out)
			}
		}
	}
	back := filepath.Join(t.TempDir(), "back.csv")
	if out, err := hive(t, "people", "export", "--out", back); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if out, err := hive(t, "people", "add", "--from", back); err != nil || !strings.Contains(out, "0 new, 0 to be changed, 7 already") {
		t.Errorf("what was exported is read as something else: %v\n%s", err, out)
	}
}

func TestInitCountyOfOnesOwn(t *testing.T) {
	dir := func() string { return filepath.Join(t.TempDir(), "post") }
	own := []string{"--station", "lianhe-post", "--name", `联合"派出所"`, "--kind", "police_post"}
	for _, c := range []struct {
		args             []string
		name             string
		stations, people int
		says             string
	}{
		{[]string{"--station", "hancun-post", "--demo"}, "yongqing", 5, 29, "county yongqing"},
		{[]string{"--station", "hancun-post"}, "yongqing", 5, 0, "/enrol#"},
		{own, "lianhe-post", 0, 0, "Fill in its place"},
		{append(own, "--county", "lianhe", "--place", "116.5，39.3"), "lianhe", 1, 0, "/enrol#"},
		{[]string{"--station", "hancun-post", "--county", "no", "--name", "x", "--kind", "village", "--place", "116.5,39.3"}, "no", 1, 0, "Admins sign in at police posts"},
	} {
		d := dir()
		out, err := hive(t, append([]string{"init", "--dir", d}, c.args...)...)
		if err != nil || !strings.Contains(out, c.says) {
			t.Errorf("%v: %v\n%s", c.args, err, out)
			continue
		}
		data, err := node.LoadCounty(filepath.Join(d, "county.yaml"))
		if err != nil || data.Name != c.name || len(data.Stations) != c.stations || len(data.People) != c.people {
			t.Errorf("%v: %+v %v", c.args, data, err)
		}
	}
	for _, c := range []struct{ flag, value, says string }{
		{"--place", "39.3,116.5", "you seem to mean 116.5,39.3"},
		{"--place", "here", "longitude and latitude"},
		{"--kind", "police", "no such kind"},
		{"--county", "联合", "联合"},
	} {
		if out, err := hive(t, append(append([]string{"init", "--dir", dir()}, own...), c.flag, c.value)...); err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s %s: %v\n%s", c.flag, c.value, err, out)
		}
	}
}

// A response that is cut off is invalid JSON, and every command that names a person reads the list of people first.
func TestALargeCountysPeopleAreRead(t *testing.T) {
	const many = 50_000
	all := make([]api.PersonView, many)
	for k := range all {
		all[k].ID, all[k].Home, all[k].Name, all[k].Phone = api.NewPersonID(), "xinzhuang", "张三丰", fmt.Sprint(13_800_000_000+k)
		all[k].Roles = []alerts.Role{alerts.Volunteer, alerts.GridWorker}
		for _, r := range all[k].Roles {
			all[k].Grants = append(all[k].Grants, alerts.Grant{Role: r, Area: "hancun-xinzhuang"})
		}
	}
	station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_ = json.NewEncoder(w).Encode(map[string]any{"people": all})
	}))
	defer station.Close()
	c, err := newRemote(station.URL, logins{})
	if err != nil {
		t.Fatal(err)
	}
	if got, err := c.people(t.Context()); err != nil || len(got) != many {
		t.Errorf("%d people, %v", len(got), err)
	}
}
