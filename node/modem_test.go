package node

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"hivemesh/node/notifiers/modem/modemsim"
)

func TestThePostTestsTheModemOfABoxBehindNAT(t *testing.T) {
	const number = "13712345678"
	path := "/v1/stations/" + xinzhuang + "/modem/test"
	var network *modemsim.Network
	core, logs := observer.New(zap.DebugLevel)
	inNATCounty(t, LinksMixed, func(m *mesh) {
		network, m.logs = modemsim.NewNetwork(), zap.New(core)
		module := network.Module(modemNumbers[xinzhuang], modemsim.SIMComA76)
		m.modem = func(string) (io.ReadWriteCloser, error) { return module.Open() }
		m.configure(xinzhuang, func(c *Config) { c.Notifiers.SMS = "modem" })
	}, func(m *mesh) {
		phone, form := network.Phone(number), map[string]any{"phone": number}
		admin := m.signIn(post, map[string]any{"person": "admin-yu"})
		for at, who := range map[string]string{post: "disp-li", zhangyong: "admin-yu"} {
			token := m.signIn(at, map[string]any{"person": who})
			m.must(http.StatusForbidden, at, path, token, form)
			if status, _ := m.call(at, "GET", path, token, nil); status != http.StatusForbidden {
				m.t.Errorf("%s at %s reads the test: %d", who, at, status)
			}
		}
		m.must(http.StatusAccepted, post, path, admin, form)
		m.eventually(10*time.Second, "the admin's phone rings", func() bool { _, rings := phone.Ringing(); return rings })
		phone.PickUp()
		time.Sleep(2 * time.Second)
		phone.Press('2')
		time.Sleep(2 * time.Second)
		phone.Dial(modemNumbers[xinzhuang])
		network.Phone("10086").Send(modemNumbers[xinzhuang], "您的余额不足10元。验证码482913")
		m.showsTroubles(post, 20*time.Second, xinzhuang+" modem_credit")
		if _, test := m.call(post, "GET", path, admin, nil); strings.Count(fmt.Sprint(test), "state:passed") != 8 {
			m.t.Errorf("the test is %v", test)
		}
		box := m.healthOf(post, xinzhuang)
		if len(box.OperatorTexts) != 1 || box.OperatorTexts[0].Text != "您的余额不足10元。验证码****" || !*box.Report.ModemSpeaks {
			m.t.Errorf("the post shows %+v", box)
		}
		if open := m.nodes[xinzhuang].Open(); len(open) > 0 {
			m.t.Errorf("the test's ring or the operator's text raised %+v", open[0].Raised)
		}
		for _, line := range logs.All() {
			if strings.Contains(fmt.Sprint(line.Message, line.ContextMap()), number) {
				m.t.Errorf("the number is logged: %v", line)
			}
		}
		for _, s := range []string{post, xinzhuang} {
			_ = filepath.WalkDir(m.configs[s].Dir, func(file string, d fs.DirEntry, _ error) error {
				if d == nil || !d.Type().IsRegular() || strings.Contains(file, "ballast") {
					return nil
				}
				if b, _ := os.ReadFile(file); bytes.Contains(b, []byte(number)) {
					m.t.Errorf("the number is in %s", file)
				}
				return nil
			})
		}
	})
}
