package node

import (
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/modem/modemsim"
)

var boxPath = "/v1/stations/" + xinzhuang

func (m *mesh) boxStatus(at string) (s api.BoxStatus) {
	m.t.Helper()
	m.eventually(time.Minute, "the box answers", func() bool {
		code, text := m.ask(at, "admin-yu", boxPath+"/status")
		return code == http.StatusOK && json.Unmarshal([]byte(text), &s) == nil
	})
	return s
}

// restartAsOrdered does what hive serve does.
func (m *mesh) restartAsOrdered(file string) {
	m.t.Helper()
	m.eventually(10*time.Second, "the box wants to stop", func() bool { return len(m.nodes[xinzhuang].Done()) > 0 })
	cfg, err := LoadConfig(file)
	if why := <-m.nodes[xinzhuang].Done(); err != nil || !errors.Is(why, ErrRestart) {
		m.t.Fatal(why, err)
	}
	m.stop(xinzhuang)
	m.configure(xinzhuang, func(c *Config) { c.Notifiers = cfg.Notifiers })
	m.start(xinzhuang)
	m.nodes[xinzhuang].AllowRestart(file)
}

func TestAnAdminLooksIntoABoxBehindNAT(t *testing.T) {
	handWritten := []string{"no-such-amplifier", "--password=hunter2"}
	core, _ := observer.New(zap.InfoLevel)
	inNATCounty(t, LinksMixed, func(m *mesh) {
		module := modemsim.NewNetwork().Module(modemNumbers[xinzhuang], modemsim.SIMComA76)
		m.logs, m.modem = zap.New(core), func(string) (io.ReadWriteCloser, error) { return module.Open() }
		m.configure(xinzhuang, func(c *Config) { c.Notifiers.Loudspeaker = handWritten })
	}, func(m *mesh) {
		t, file := m.t, filepath.Join(m.t.TempDir(), "station.yaml")
		if err := (Config{Dir: "data", Notifiers: m.configs[xinzhuang].Notifiers}).Save(file); err != nil {
			t.Fatal(err)
		}
		m.nodes[xinzhuang].AllowRestart(file)
		get := func(want int, at, path string) string {
			t.Helper()
			code, text := m.ask(at, "admin-yu", path)
			if code != want || strings.Contains(text, "hunter2") {
				t.Fatalf("%s at %s: %d %s", path, at, code, text)
			}
			return text
		}
		get(http.StatusForbidden, zhangyong, boxPath+"/status")
		get(http.StatusNotFound, post, "/v1/stations/nowhere/status")
		get(http.StatusOK, post, "/v1/stations/"+post+"/status")
		if text := get(http.StatusOK, post, boxPath+"/status"); !strings.Contains(text, "没有播放程序") || !strings.Contains(text, `"alarm":false`) {
			t.Errorf("the status is %s", text)
		}

		for k := range 300 {
			m.nodes[xinzhuang].log.Warn("the cable is loose", zap.Int("k", k))
		}
		m.nodes[xinzhuang].monitor.PrivateLog().Warn("hunter2")
		if text := get(http.StatusOK, post, boxPath+"/log"); !strings.Contains(text, "loose k=299") || strings.Contains(text, "loose k=99") {
			t.Errorf("the log is %s", text)
		}
		bundle, err := gzip.NewReader(strings.NewReader(get(http.StatusOK, post, boxPath+"/bundle")))
		if err != nil {
			t.Fatal(err)
		}
		if b, err := io.ReadAll(bundle); err != nil || !strings.Contains(string(b), "no-such-amplifier") || strings.Contains(string(b), "hunter2") {
			t.Errorf("the bundle is not the box's, or has its password: %v", err)
		}

		id, _, _ := m.raise(xinzhuang, scene("abduction", "xinzhuang", "before-restart"))
		first := m.boxStatus(caojiawu)
		if !first.Alarm || len(first.Open) != 1 || first.Loudspeaker.Chosen != "" || first.Modem.Chosen != "none" {
			t.Errorf("the status is %+v", first)
		}
		admin := m.signIn(post, map[string]any{"person": "admin-yu"})
		m.must(http.StatusConflict, post, boxPath+"/devices", admin, api.SetBoxDevices{Modem: "/dev/ttyUSB2"})
		m.must(http.StatusUnprocessableEntity, post, boxPath+"/devices", admin, api.SetBoxDevices{})
		m.must(http.StatusConflict, post, boxPath+"/restart", admin, api.RestartBox{Run: first.Run, Machine: true})
		order := func(path string, body any) {
			m.must(http.StatusAccepted, post, boxPath+path, admin, body)
			m.must(http.StatusAccepted, post, boxPath+path, admin, body)
			m.restartAsOrdered(file)
			m.boxStatus(post)
			again := m.must(http.StatusAccepted, post, boxPath+path, admin, body)
			time.Sleep(10 * time.Second)
			if again["restarting"] != false || len(m.nodes[xinzhuang].Done()) > 0 {
				t.Errorf("repeating %s restarts it again", path)
			}
		}
		order("/restart", api.RestartBox{Run: first.Run})
		order("/devices", api.SetBoxDevices{Modem: "auto"})
		m.known(xinzhuang, id)
		if s := m.boxStatus(post); s.Report.Modem != api.DeviceWorks || !slices.Equal(m.configs[xinzhuang].Notifiers.Loudspeaker, handWritten) {
			t.Errorf("the status is %+v", s)
		}

		m.stop(xinzhuang)
		m.must(http.StatusGatewayTimeout, post, boxPath+"/restart", admin, api.RestartBox{Run: first.Run})
		history := get(http.StatusOK, caojiawu, "/v1/changes")
		for _, line := range []string{"查看了设备状况", "查看了设备日志", "下载了诊断包", "要求重启", "短信模块选了"} {
			if n := strings.Count(history, "辛屯村站："+line); n != 1 {
				t.Errorf("%s is %d times in %s", line, n, history)
			}
		}
		_, accesses := m.ask(post, "auditor-jin", "/v1/access-log")
		for _, operation := range []string{"get-box-status", "get-box-log", "get-box-bundle", "restart-box", "set-box-devices"} {
			if !strings.Contains(accesses, operation) {
				t.Errorf("the log of access lacks %s", operation)
			}
		}
	})
}

func TestNobodyLooksIntoABoxWhileAStationIsOlder(t *testing.T) {
	inOlderCounty(t, []string{post, xinzhuang, works}, older{works: alerts.FormatGrids - 1}, func(m *mesh) {
		if code, text := m.ask(post, "admin-yu", boxPath+"/status"); code != http.StatusConflict || !strings.Contains(text, works) {
			m.t.Errorf("%d %s", code, text)
		}
	})
}
