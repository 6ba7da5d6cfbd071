package node

import (
	"bytes"
	"net/http"
	"slices"
	"strconv"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
)

// secretNote is written of an incident and then erased. history keeps it as pairs of characters, secretPair among them.
const secretNote, secretPair = "龘靐齉爩住在河西", "龘靐"

// erase orders as an admin that the texts of an incident are erased.
func (m *mesh) erase(incident string) (int, map[string]any) {
	m.t.Helper()
	return m.call(post, "POST", "/v1/erasures", m.signIn(post, map[string]any{"person": "admin-yu"}), map[string]any{"incident": incident, "reason": "本人申请"})
}

// keeping lists the stations whose files contain a text, also those that are down.
func (m *mesh) keeping(text string) (out []string) {
	for _, at := range allStations {
		if len(m.holds(at, text)) > 0 {
			out = append(out, at)
		}
	}
	return out
}

// keptBy waits until these stations are the only ones with a text in their files, which takes a while to read.
func (m *mesh) keptBy(text string, want ...string) {
	m.t.Helper()
	for end := time.Now().Add(3 * time.Minute); ; time.Sleep(5 * time.Second) {
		got := m.keeping(text)
		if slices.Equal(got, want) {
			return
		}
		if time.Now().After(end) {
			for _, at := range got {
				m.t.Logf("%s has it in %v", at, m.holds(at, text))
			}
			m.t.Fatalf("%s is at %v, want %v", text, got, want)
		}
	}
}

// TestErasedTextsAreNowhereAlsoWhereAStationWasOff: a post is down while an admin has a quarrel's texts and photo erased. When it is
// back it deletes them too, and searches find nothing. The record verifies, and what is written later stays.
func TestErasedTextsAreNowhereAlsoWhereAStationWasOff(t *testing.T) {
	withHistory(t, threeVoters, nil, func(m *mesh) {
		alert := scene("fire", "xinzhuang", "erased")
		alert["note"] = secretNote
		id, _, _ := m.raise(xinzhuang, alert)
		kiosk := m.signIn(xinzhuang, map[string]any{"kiosk": true})
		photo := m.send(xinzhuang, kiosk, snapshot(t))
		if status, out := m.call(xinzhuang, "POST", "/v1/incidents/"+id+"/events", kiosk, map[string]any{"kind": "clue", "seen": true, "place": map[string]any{"grid": "xinzhuang"}, "photo": photo}); status != http.StatusAccepted {
			t.Fatalf("photo: %d %v", status, out)
		}
		var name alerts.Hash
		if err := name.UnmarshalText([]byte(photo)); err != nil {
			t.Fatal(err)
		}
		m.eventually(time.Minute, "posts have text, index and photo", func() bool {
			return len(m.holds(post, secretPair)) > 1 && len(m.holds(caojiawu, secretPair)) > 1 && m.nodes[post].peer.HasPhoto(name) && m.nodes[caojiawu].peer.HasPhoto(name)
		})
		if status, out := m.erase(id); status != http.StatusConflict || out["code"] != "incident_open" {
			t.Errorf("while people work on it: %d %v", status, out)
		}
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "cancelled", "reason": "误报"}); status != http.StatusAccepted {
			t.Fatalf("cancel: %d %v", status, out)
		}
		m.eventually(20*time.Second, "recorded", m.agreed)
		m.stop(caojiawu)
		if status, out := m.erase(id); status != http.StatusAccepted || out["signed"] != 0.0 {
			t.Fatalf("erase: %d %v", status, out)
		}
		m.keptBy(secretPair, caojiawu)
		if status, out := m.do(post, "disp-li", id, map[string]any{"kind": "note", "words": "已告知本人"}); status != http.StatusAccepted {
			t.Fatalf("note: %d %v", status, out)
		}
		m.start(caojiawu)
		m.keptBy(secretPair)
		m.eventually(time.Minute, "all agree", m.agreed)
		for at, n := range m.nodes {
			if n.peer.HasPhoto(name) {
				t.Errorf("%s still has the photo", at)
			}
		}
		for _, at := range []string{post, caojiawu} {
			i, _ := m.nodes[at].Incident(alerts.IncidentID(id))
			if i.Raised.Note != alerts.TextErased {
				t.Errorf("%s shows %q", at, i.Raised.Note)
			}
			m.eventually(time.Minute, "what was written later stays", func() bool { return len(m.holds(at, "已告知本人")) > 0 })
		}
		m.recordedOnce(id)
		m.auditFindsNothing(post, caojiawu)
		_, out := m.call(post, "GET", "/v1/erasures", m.signIn(post, map[string]any{"person": "admin-yu"}), nil)
		if list, _ := out["erasures"].([]any); len(list) != 1 || list[0].(map[string]any)["reason"] != "本人申请" {
			t.Errorf("the orders are %v", out)
		}
	})
}

// TestTextsOfArchivedIncidentsGo by themselves after their years, at each station, and earlier on an order. A station that was off
// all the time deletes when it is back.
func TestTextsOfArchivedIncidentsGo(t *testing.T) {
	rules := bytes.Replace(configs.Rules, []byte("\nkeep: 5"), []byte("\nkeep: 1"), 1)
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.history = true
		m.foundOn(LinksMixed, Tables{County: configs.County, Rules: rules})
		defer m.end()
		m.startCounty(threeVoters)
		archive := func(category, note string) string {
			alert := scene(category, "xinzhuang", category)
			alert["note"] = note
			id, _, _ := m.raise(xinzhuang, alert)
			m.eventually(time.Minute, "both posts have it", func() bool { return len(m.holds(post, note)) > 0 && len(m.holds(caojiawu, note)) > 0 })
			for _, step := range []map[string]any{{"kind": "cancelled", "reason": "误报"}, {"kind": "archived"}} {
				if status, out := m.do(post, "disp-li", id, step); status != http.StatusAccepted {
					t.Fatalf("%v: %d %v", step, status, out)
				}
				m.eventually(20*time.Second, "recorded", m.agreed)
			}
			return id
		}
		archive("fire", secretNote)
		archive("missing", "十年以后再删")
		ordered := archive("help", "今天就要删")
		m.stop(caojiawu)
		if status, out := m.erase(ordered); status != http.StatusAccepted || out["signed"] != 0.0 {
			t.Fatalf("erase: %d %v", status, out)
		}
		m.keptBy("今天就要删", caojiawu)
		for _, s := range m.stations {
			if m.nodes[s] != nil {
				m.stop(s)
			}
		}
		time.Sleep(370 * 24 * time.Hour)
		for _, s := range m.stations {
			m.start(s)
		}
		m.eventually(time.Minute, "every station follows a leader", m.settled)
		m.eventually(time.Minute, "the stations agree on the time", func() bool {
			for _, n := range m.nodes {
				if _, agreed := n.peer.AgreedTime(); !agreed {
					return false
				}
			}
			return true
		})
		for _, n := range m.nodes {
			n.attachments.Sweep() // as it does every hour
		}
		m.keptBy(secretPair)
		m.keptBy("今天就要删")
		m.auditFindsNothing(post, caojiawu)
		for _, at := range []string{post, caojiawu} {
			if len(m.holds(at, "十年以后再删")) == 0 {
				t.Errorf("%s deleted what is kept for ten years", at)
			}
		}
	})
}

// TestErasingAnIncidentErasesTheReportsMergedIntoIt, also through another report, and also one that is archived by now.
func TestErasingAnIncidentErasesTheReportsMergedIntoIt(t *testing.T) {
	withHistory(t, threeVoters, nil, func(m *mesh) {
		notes := []string{"第一个人说的", "第二个人说的", "第三个人说的", "第四个人说的", "别的事情"}
		var ids []string
		for k, note := range notes {
			alert := scene("fire", "xinzhuang", strconv.Itoa(k))
			alert["note"] = note
			id, _, _ := m.raise(post, alert)
			ids = append(ids, id)
		}
		photo := m.addPhoto(post, asDesk, ids[2], 20)
		m.photoAt(photo, post, caojiawu)
		m.decide(ids[2], map[string]any{"kind": "merged", "into": ids[1]})
		m.decide(ids[1], map[string]any{"kind": "merged", "into": ids[0]})
		m.decide(ids[3], map[string]any{"kind": "merged", "into": ids[0]})
		m.decide(ids[0], map[string]any{"kind": "cancelled", "reason": "误报"})
		m.decide(ids[0], map[string]any{"kind": "archived"})
		m.do(post, "disp-li", ids[3], map[string]any{"kind": "archived"}) // the station may be quicker
		m.eventually(time.Minute, "a merged report is archived", func() bool { _, is := m.nodes[post].Archived(incidentID(ids[3])); return is })
		if status, out := m.erase(ids[0]); status != http.StatusAccepted || out["signed"] != 0.0 {
			t.Fatalf("erase: %d %v", status, out)
		}
		for _, note := range notes[:4] {
			m.keptBy(note)
		}
		m.photoAt(photo)
		m.keptBy(notes[4], post, xinzhuang, caojiawu)
	})
}

// TestAnErasedNameLeavesTheRegistersFilesAtOnce: an earlier version of a register used to stay until it was an hour old.
func TestAnErasedNameLeavesTheRegistersFilesAtOnce(t *testing.T) {
	inSmallCounty(t, threeVoters, func(m *mesh) {
		const name = "龘小梅"
		m.change(post, "xinzhuang", api.PersonChange{ID: "p-new", Name: new(name), Grants: roles(alerts.Volunteer)})
		m.keptBy(name, post, xinzhuang, caojiawu)
		m.change(post, "xinzhuang", api.PersonChange{ID: "p-new", Remove: true})
		m.keptBy(name)
	})
}

// An admin sees only the fire. By its number he once erased the fire, when the victim of the sealed incident had asked.
func TestAnAdminErasesByNumberWhatHeMayNotRead(t *testing.T) {
	withHistory(t, threeVoters, nil, func(m *mesh) {
		t := m.t
		report := func(category, clientID, note string) string {
			alert := scene(category, "xinzhuang", clientID)
			alert["note"] = note
			id := m.must(http.StatusAccepted, post, "/v1/alerts", m.signIn(post, asDesk), alert)["incident"].(string)
			m.decide(id, map[string]any{"kind": "cancelled", "reason": "误报"})
			return id
		}
		sealed := report("domestic_violence", "twin-9666", secretNote) // these two ids give one number
		m.decide(sealed, map[string]any{"kind": "archived"})
		time.Sleep(time.Minute)
		number := alerts.Number(incidentID(report("fire", "twin-11998", "柴垛起火")))
		erase := func(want int, person, number string, raised any) map[string]any {
			t.Helper()
			form := map[string]any{"incident": number, "raised": raised, "reason": "本人申请"}
			return m.must(want, post, "/v1/erasures", m.signIn(post, map[string]any{"person": person}), form)
		}
		erase(http.StatusForbidden, "auditor-jin", number, "")
		erase(http.StatusNotFound, "admin-yu", "00000001", "")
		erase(http.StatusNotFound, "admin-yu", number, "1999-01-01")
		erase(http.StatusUnprocessableEntity, "admin-yu", number, "昨天")
		times, _ := erase(http.StatusConflict, "admin-yu", number, "")["known"].([]any)
		if len(times) != 2 || len(times[0].(string)) != len("2026-03-01 14:05") {
			t.Fatalf("he is to choose between two minutes: %v", times)
		}
		erase(http.StatusAccepted, "admin-yu", number[:4]+" "+number[4:], times[0])
		m.keptBy(secretPair)
		if len(m.holds(post, "柴垛起火")) == 0 {
			t.Error("the other incident was erased too")
		}
		m.auditFindsNothing(post)
	})
}
