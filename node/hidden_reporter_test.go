package node

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"io/fs"
	"math"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
	"hivemesh/node/internal/incident/conceal"
)

// herHouse lies in 辛屯村.
var herHouse = map[string]any{"lon": 116.50234, "lat": 39.32123}

// secretReport is a sealed or silent report with every detail that becomes an event of its own.
func secretReport(id, category string) map[string]any {
	return map[string]any{
		"id": id, "category": category, "silent": category != "sexual_assault", "place": herHouse, "note": "他还在屋里",
		"called_110": true, "caller": map[string]any{"number": "13800000009"},
	}
}

// allFiles returns all that a station has on disk.
func (m *mesh) allFiles(at string) (all []byte) {
	m.t.Helper()
	err := filepath.WalkDir(m.configs[at].Dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		b, err := os.ReadFile(path)
		all = append(all, b...)
		return err
	})
	if err != nil {
		m.t.Fatal(err)
	}
	return all
}

// suspects tries every person of 辛屯村's register against all that a station holds of an incident.
func (m *mesh) suspects(at, incident string) (found []alerts.PersonID) {
	m.t.Helper()
	n, disk := m.nodes[at], m.allFiles(at)
	entries := slices.DeleteFunc(m.entries(n, "yongqing"), func(e alerts.Entry) bool { return !bytes.Contains(e.Event.Raw, []byte(incident)) })
	raised := entries[0].Event
	for _, p := range n.People() {
		text, _ := wire.Canonical.Marshal(map[int][]alerts.PersonID{5: {p.ID}}) // as an attachment has it, after the incident's id
		named := bytes.Contains(disk, append([]byte(incident), text[1:]...))
		for _, e := range entries {
			client, _, _ := strings.Cut(e.Event.Client, "/")
			alias, _, _ := conceal.Alias(p.ID, client, raised.Incident, raised.Body.(*alerts.Raised).Category)
			byRole := !p.Has(alerts.Reporter) && slices.Equal(e.By.Roles, p.Roles)
			computed := IncidentIDFor(p.ID, client) == raised.Incident || alias == raised.Actor
			named = named || byRole || computed || bytes.Contains(e.Event.Raw, []byte(p.ID))
		}
		if named && string(p.Home) == xinzhuang && alerts.PublicSide(p.Roles) {
			found = append(found, p.ID)
		}
	}
	return found
}

func (m *mesh) holdsHerHouse(at string) bool {
	disk := m.allFiles(at)
	return bytes.Contains(disk, []byte("116.50234")) || bytes.Contains(disk, binary.BigEndian.AppendUint64(nil, math.Float64bits(116.50234)))
}

func (m *mesh) answerTo(at, path, token string) string {
	_, out := m.call(at, http.MethodGet, path, token, nil)
	text, _ := json.Marshal(out)
	return string(text)
}

// 周敏 is the village's only grid worker, so that her role alone would name her.
func TestABoxCannotTellWhoReportedInSecret(t *testing.T) {
	withHistory(t, []string{post, xinzhuang, zhangyong}, nil, func(m *mesh) {
		t := m.t
		her, desk := m.signIn(post, map[string]any{"person": "grid-zhou"}), m.signIn(post, map[string]any{"person": "disp-li"})
		officer := m.signIn(post, map[string]any{"person": "officer-wang"})
		report := secretReport("a-random-id", "sexual_assault")
		in := m.must(http.StatusAccepted, post, "/v1/alerts", her, report)["incident"].(string)
		events := "/v1/incidents/" + in + "/events"
		for _, step := range []struct {
			by   string
			does map[string]any
		}{
			{her, map[string]any{"kind": "note", "words": "快来", "id": "a-random-id"}},
			{her, map[string]any{"kind": "clue", "seen": true, "place": herHouse, "id": "clue"}},
			{her, map[string]any{"kind": "cancel_requested", "reason": "mistake", "id": "cancel"}},
			{officer, map[string]any{"kind": "on_scene", "place": herHouse, "id": "there"}},
			{desk, map[string]any{"kind": "corrected", "place": herHouse, "id": "place"}},
			{desk, map[string]any{"kind": "wave", "ring": 500, "around": herHouse, "id": "wave"}},
		} {
			m.must(http.StatusAccepted, post, events, step.by, step.does)
			time.Sleep(time.Second)
			if m.must(http.StatusAccepted, post, events, step.by, step.does)["again"] != true {
				t.Errorf("the retry of %v is another event", step.does)
			}
		}
		m.must(http.StatusForbidden, post, events, her, map[string]any{"kind": "accepted"})
		if m.must(http.StatusAccepted, post, "/v1/alerts", her, report)["again"] != true {
			t.Error("her retry is another report")
		}
		m.shownWith(post, officer, in, `"raised_by":"grid-zhou"`)
		if i, _ := m.nodes[post].Incident(incidentID(in)); i.Raised.Place.Point.Lon != herHouse["lon"] {
			t.Errorf("the police are sent to %v", i.Raised.Place.Point)
		}
		m.shownWith(xinzhuang, m.signIn(xinzhuang, map[string]any{"person": "officer-wang"}), in, `"village_only":true`)

		// Her second report is merged into the first, and she gives her verdict on both.
		second := m.must(http.StatusAccepted, post, "/v1/alerts", her, secretReport("another-id", "sexual_assault"))["incident"].(string)
		m.must(http.StatusAccepted, post, "/v1/incidents/"+second+"/events", desk, map[string]any{"kind": "merged", "into": in})
		time.Sleep(5 * time.Second)
		m.must(http.StatusAccepted, post, events, desk, map[string]any{"kind": "resolved", "code": "handed_police", "words": "已处置", "evidence": []any{map[string]any{"kind": "words", "words": "已处置"}}})
		time.Sleep(5 * time.Second)
		if shown := m.answerTo(post, "/v1/incidents/"+in, desk); strings.Contains(shown, alerts.AliasPrefix) {
			t.Errorf("the desk is shown an alias: %s", shown)
		}
		for _, own := range []string{in, second} {
			m.must(http.StatusAccepted, post, "/v1/incidents/"+own+"/events", her, map[string]any{"kind": "rated", "party": "reporter", "satisfaction": "satisfied"})
		}
		time.Sleep(time.Minute)
		if m.holdsHerHouse(xinzhuang) || !m.holdsHerHouse(post) {
			t.Error("the exact place is not at the post alone")
		}

		silent := m.must(http.StatusAccepted, post, "/v1/alerts", her, secretReport("a-third-id", "security"))["incident"].(string)
		time.Sleep(time.Minute)
		if !m.holdsHerHouse(xinzhuang) {
			t.Error("a silent report has lost its place")
		}
		held := m.answerTo(post, "/v1/held", her)
		for _, own := range []string{in, second, silent} {
			if box, post := m.suspects(xinzhuang, own), m.suspects(post, own); len(box) > 0 || !slices.Equal(post, []alerts.PersonID{"grid-zhou"}) {
				t.Errorf("the box suspects %v, the post %v", box, post)
			}
			if !strings.Contains(held, own) || !strings.Contains(held, "快来") {
				t.Errorf("what is held about her lacks %s or her note: %s", own, held)
			}
		}

		m.erase(in)
		time.Sleep(time.Minute)
		m.call(post, http.MethodPost, "/v1/alerts", her, report) // it was still in an outbox
		time.Sleep(time.Minute)
		shown := m.answerTo(post, "/v1/incidents/"+in, desk)
		if found := m.suspects(post, in); len(found) > 0 || strings.Contains(shown, "116.50234") {
			t.Errorf("after the erasure the post suspects %v and shows %s", found, shown)
		}
	})
}

func TestASecretReportSentToBothSidesOfACutIsOne(t *testing.T) {
	inSmallCounty(t, []string{post, xinzhuang, zhangyong}, func(m *mesh) {
		t, report, phone := m.t, secretReport("a-random-id", "sexual_assault"), map[string]any{"resident": strings.Repeat("r", 32)}
		m.net.Isolate(xinzhuang)
		var in string
		for _, at := range []string{xinzhuang, post} {
			her := m.signIn(at, phone)
			in = m.must(http.StatusAccepted, at, "/v1/alerts", her, report)["incident"].(string)
			m.must(http.StatusAccepted, at, "/v1/incidents/"+in+"/events", her, map[string]any{"kind": "note", "words": "写在" + at})
		}
		m.net.Heal()
		time.Sleep(2 * time.Minute)
		m.shownWith(post, m.signIn(post, map[string]any{"person": "disp-li"}), in, "写在"+xinzhuang)
		i, _ := m.nodes[post].Incident(incidentID(in))
		for _, l := range i.Log {
			if l.Event.Actor.Resident() && !l.Verdict.Accepted() && l.Verdict.Code != alerts.Same {
				t.Errorf("her %s is refused: %s", l.Event.Kind, l.Verdict.Code)
			}
		}
		// Her phone's id is the same in all her reports, and another of them may give her address.
		if bytes.Contains(m.allFiles(zhangyong), []byte(i.RaisedBy)) || m.holdsHerHouse(xinzhuang) {
			t.Error("another box has her phone's id, or her own has kept the exact place")
		}

		m.stop(xinzhuang)
		m.start(xinzhuang)
		m.shownWith(xinzhuang, m.signIn(xinzhuang, phone), in, `"raised":true`)
		her := m.signIn(zhangyong, phone)
		if m.must(http.StatusAccepted, zhangyong, "/v1/alerts", her, report)["again"] != true {
			t.Error("her retry at a third station is another report")
		}
		m.shownWith(zhangyong, her, in, `"raised":true`)
	})
}

// A box that is cut off texts its own people. It cannot tell which of them raised the alarm under coercion.
func TestNoBoxRingsWhoReportedSilentlyAtThePost(t *testing.T) {
	inPockets(t, LinksMixed, Notifiers{}, func(p *pockets) {
		n, by := p.nodes[post], alerts.Subject{Person: "vol-gao", Roles: []alerts.Role{alerts.Volunteer}}
		b := alerts.Raised{Category: "fire", Silent: true, Place: alerts.Place{Grid: xinzhuang, Point: n.PlaceOf(alerts.StationID(xinzhuang))}}
		n.Rules().CompleteRaised(&b, by)
		taken, err := n.Raise(p.t.Context(), by, "", b)
		if err != nil {
			p.t.Fatal(err)
		}
		p.known(xinzhuang, string(taken.Incident))
		p.net.Isolate(xinzhuang)
		time.Sleep(3 * time.Minute)
		if len(p.gao.Inbox()) > 0 || len(p.zhang.Inbox()) == 0 {
			p.t.Errorf("the reporter got %v, the grid leader %v", p.gao.Inbox(), p.zhang.Inbox())
		}
	})
}
