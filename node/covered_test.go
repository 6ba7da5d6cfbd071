package node

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"math/bits"
	"net/http"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// walk adds one square of the block at 辛屯村's station to an incident's covered ground.
func (m *mesh) walk(at, person, incident string, square int) (int, map[string]any) {
	m.t.Helper()
	blocks := binary.LittleEndian.AppendUint64(binary.AppendUvarint(nil, 64_660*180_000+148_250), 1<<square)
	return m.call(at, "POST", "/v1/incidents/"+incident+"/covered", m.signIn(at, map[string]any{"person": person}), map[string]any{"blocks": blocks})
}

func (m *mesh) walks(at, person, incident string, square int) {
	m.t.Helper()
	m.eventually(5*time.Second, person+" adds ground", func() bool {
		status, _ := m.walk(at, person, incident, square)
		return status == http.StatusOK
	})
}

// seesCovered waits until a person is shown so many squares of that block.
func (m *mesh) seesCovered(at, person, incident string, want int) {
	m.t.Helper()
	token := m.signIn(at, map[string]any{"person": person})
	m.eventually(90*time.Second, fmt.Sprintf("%s sees %d squares", person, want), func() bool {
		time.Sleep(time.Second)
		_, out := m.call(at, "GET", "/v1/incidents/"+incident+"/covered", token, nil)
		text, _ := out["blocks"].(string)
		b, _ := base64.StdEncoding.DecodeString(text)
		return len(b) > 8 && bits.OnesCount64(binary.LittleEndian.Uint64(b[len(b)-8:])) == want
	})
}

func (m *mesh) decides(at, person, incident string, action map[string]any) {
	m.t.Helper()
	if status, out := m.do(at, person, incident, action); status != http.StatusAccepted {
		m.t.Fatalf("%s: %v: %d %v", person, action, status, out)
	}
	m.eventually(30*time.Second, "one record everywhere", m.agreed)
}

func (m *mesh) openAlarmAt(at, category, id string) string {
	m.t.Helper()
	in, _, _ := m.raise(at, scene(category, "xinzhuang", id))
	m.eventually(10*time.Second, "the alarm is open", func() bool {
		i, ok := m.nodes[post].Incident(incidentID(in))
		return ok && i.AlarmOpen() && m.agreed()
	})
	return in
}

func TestCoveredGroundCrossesACutAndEndsWithTheAlarm(t *testing.T) {
	inSmallCounty(t, votersAndBox, func(m *mesh) {
		in := m.openAlarmAt(xinzhuang, "missing", "one")
		path := "/v1/incidents/" + in + "/covered"
		m.step(zhangyong, "vol-xu", in, alerts.KindAccepted)
		m.step(xinzhuang, "vol-gao", in, alerts.KindDeclined)
		m.step(xinzhuang, "leader-zhang", in, alerts.KindAccepted)
		m.decides(post, "disp-li", in, map[string]any{"kind": "acknowledged"})
		m.decides(post, "disp-li", in, map[string]any{"kind": "led", "person": "leader-zhang"})
		for _, person := range []string{"vol-lin", "vol-gao"} {
			if status, _ := m.walk(xinzhuang, person, in, 9); status != http.StatusForbidden {
				t.Errorf("%s does not search, and adds ground: %d", person, status)
			}
		}
		m.walks(zhangyong, "vol-xu", in, 0)
		m.seesCovered(caojiawu, "disp-zhao", in, 1)
		m.seesCovered(xinzhuang, "leader-zhang", in, 1)
		if status, _ := m.ask(zhangyong, "vol-xu", path); status != http.StatusForbidden {
			t.Errorf("a volunteer reads the ground: %d", status)
		}

		m.net.Split([]string{zhangyong, caojiawu}, []string{post, xinzhuang})
		m.walks(zhangyong, "vol-xu", in, 1)
		m.walks(xinzhuang, "leader-zhang", in, 2)
		m.seesCovered(caojiawu, "disp-zhao", in, 2)
		m.seesCovered(post, "disp-li", in, 2)
		m.net.Heal()
		m.seesCovered(xinzhuang, "leader-zhang", in, 3)
		m.stop(caojiawu)
		m.start(caojiawu)
		m.eventually(time.Minute, "the post is back", m.settled)
		m.seesCovered(caojiawu, "disp-zhao", in, 3)

		m.decides(post, "disp-li", in, map[string]any{"kind": "stood_down"})
		time.Sleep(2 * time.Second)
		if status, out := m.walk(zhangyong, "vol-xu", in, 3); status != http.StatusConflict || out["code"] != "ended" {
			t.Errorf("ground after the end: %d %v", status, out)
		}
		if status, _ := m.ask(post, "disp-li", path); status != http.StatusConflict {
			t.Errorf("reading after the end: %d", status)
		}
		for name, n := range m.nodes {
			if page := n.covered.Read([]alerts.IncidentID{incidentID(in)}, ""); len(page.Blocks) > 0 {
				t.Errorf("%s still holds ground", name)
			}
		}
	})
}

func TestAMergeUnitesCoveredGroundButKeepsTheSeal(t *testing.T) {
	inSmallCounty(t, postAndBoxes, func(m *mesh) {
		first, second := m.openAlarmAt(xinzhuang, "abduction", "one"), m.openAlarmAt(zhangyong, "missing", "two")
		m.step(post, "leader-zhang", first, alerts.KindAccepted)
		m.decides(post, "leader-zhang", first, map[string]any{"kind": "led", "person": "leader-zhang"})
		m.step(zhangyong, "vol-xu", second, alerts.KindAccepted)
		m.walks(post, "leader-zhang", first, 0)
		m.walks(zhangyong, "vol-xu", second, 1)
		m.decides(post, "disp-li", second, map[string]any{"kind": "merged", "into": first})
		m.seesCovered(xinzhuang, "leader-zhang", first, 2)
		m.decides(post, "disp-li", second, map[string]any{"kind": "unmerged", "reason": "两个孩子"})
		m.seesCovered(xinzhuang, "leader-zhang", first, 1)
		m.seesCovered(post, "disp-li", second, 1)

		m.decides(post, "disp-li", second, map[string]any{"kind": "merged", "into": first})
		m.seesCovered(post, "leader-zhang", first, 2)
		const needs = "2: [{skills: [dog], n: 1}]}\n"
		sealing := edited(m.t, configs.Rules, needs+"    wakes: *everyone\n", needs+"    wakes: [officer, auxiliary_police, dispatcher]\n    sealed: true\n")
		sealing = bytes.ReplaceAll(sealing, []byte("public: true, "), nil)
		if status, out := m.setRules(post, "admin-yu", sealing); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		m.seesCovered(post, "leader-zhang", first, 1)
		m.seesCovered(post, "disp-li", first, 2)
	})
}
