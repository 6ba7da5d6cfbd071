package node

import (
	"bytes"
	"context"
	"encoding/json"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/archive"
	"hivemesh/node/web"
)

// ask answers a GET as text.
func (m *mesh) ask(at, person, path string) (int, string) {
	m.t.Helper()
	host := m.net.Host(m.machine[at])
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, _, addr string) (net.Conn, error) { return host.Dial(ctx, addr) }}}
	req, err := http.NewRequestWithContext(m.t.Context(), "GET", "http://"+m.configs[at].HTTP+path, nil)
	if err != nil {
		m.t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+m.signIn(at, map[string]any{"person": person}))
	resp, err := client.Do(req)
	if err != nil {
		m.t.Fatal(err)
	}
	defer resp.Body.Close()
	var b bytes.Buffer
	if _, err := b.ReadFrom(resp.Body); err != nil {
		m.t.Fatal(err)
	}
	return resp.StatusCode, b.String()
}

func (m *mesh) past(at, person, query string) (found []web.HistoryIncident) {
	m.t.Helper()
	status, text := m.ask(at, person, "/v1/history?"+query)
	var page struct{ Matters []web.HistoryIncident }
	if err := json.Unmarshal([]byte(text), &page); err != nil || status != http.StatusOK {
		m.t.Fatalf("%s asks %s: %d %s", person, query, status, text)
	}
	return page.Matters
}

func (m *mesh) figures(at, person, query string) (r alerts.Report) {
	m.t.Helper()
	status, text := m.ask(at, person, "/v1/reports/figures?"+query)
	if err := json.Unmarshal([]byte(text), &r); err != nil || status != http.StatusOK {
		m.t.Fatalf("%s asks %s: %d %s", person, query, status, text)
	}
	return r
}

// The dispatcher finds incidents by two characters of their text and reads the report; others see what their role
// allows, people cannot be searched, and a deleted index is rebuilt from the record.
func TestHistoryIsSearchedAndReported(t *testing.T) {
	withHistory(t, []string{post, xinzhuang, works}, nil, func(m *mesh) {
		t := m.t
		leak, _, _ := m.raise(xinzhuang, map[string]any{"category": "dispute", "place": map[string]any{"grid": "xinzhuang"}, "note": "东邻家漏水到我家"})
		beaten, _, _ := m.raise(xinzhuang, map[string]any{"category": "domestic_violence", "place": map[string]any{"grid": "xinzhuang"}, "note": "家里打人"})
		m.raise(works, map[string]any{"category": "fire", "place": map[string]any{"grid": "beicaojiawu"}, "note": "消防演练", "drill": true})
		m.known(post, leak)
		m.known(post, beaten)
		act := func(person string, deed map[string]any) {
			t.Helper()
			if status, out := m.do(post, person, leak, deed); status != http.StatusAccepted {
				t.Fatalf("%v: %d %v", deed, status, out)
			}
		}
		act("disp-li", map[string]any{"kind": "registered"})
		time.Sleep(90 * time.Second)
		act("disp-li", map[string]any{"kind": "assigned", "person": "med-song"})
		act("med-song", map[string]any{"kind": "stepped", "step": "hear"})
		time.Sleep(5 * time.Minute)
		act("disp-li", map[string]any{"kind": "resolved", "code": "withdrawn", "words": "双方和解"})
		m.eventually(20*time.Second, "recorded everywhere", m.agreed)

		for query, want := range map[string]string{"q=%E6%BC%8F%E6%B0%B4": leak, "q=%E5%92%8C%E8%A7%A3&category=dispute": leak, "q=%E6%89%93": beaten, "status=resolved": leak} {
			if found := m.past(post, "disp-li", query); len(found) != 1 || string(found[0].ID) != want {
				t.Errorf("%s: %+v", query, found)
			}
		}
		if found := m.past(post, "disp-li", "drill=only"); len(found) != 1 || !found[0].Drill || found[0].Township != "曹家务乡" {
			t.Errorf("drills: %+v", found)
		}
		if found := m.past(post, "admin-yu", "q=%E6%89%93"); len(found) != 0 {
			t.Errorf("the admin finds what was said of a sealed matter: %+v", found)
		}
		for person, want := range map[string]int{"officer-wang": 403, "vol-lin": 403, "villager-ren": 403, "auditor-jin": 200, "township-qi": 200} {
			if status, text := m.ask(post, person, "/v1/history"); status != want {
				t.Errorf("%s: %d %s", person, status, text)
			}
		}
		if status, text := m.ask(works, "disp-li", "/v1/history"); status != http.StatusNotFound || !strings.Contains(text, "no_history") {
			t.Errorf("a works' box: %d %s", status, text)
		}

		r := m.figures(post, "auditor-jin", "")
		if r.All.Incidents != 2 || r.Drills != 1 || r.All.Resolved != 1 || r.All.Open != 1 || len(r.Few) != 0 {
			t.Errorf("%+v", r)
		}
		if took := r.All.Closing; took.N != 1 || took.P50 < 385 || took.P90 > 400 {
			t.Errorf("closing: %+v", took)
		}
		if r := m.figures(post, "admin-yu", ""); r.All.Incidents != 1 || len(r.Few) == 0 || r.Few[0].Incidents != nil {
			t.Errorf("the admin's: %+v", r)
		}
		status, text := m.ask(post, "disp-li", "/v1/reports/figures.csv")
		if status != http.StatusOK || !strings.HasPrefix(text, "\uFEFF分组 Group,") || !strings.Contains(text, "矛盾纠纷,dispute,1") {
			t.Errorf("csv: %d %.300s", status, text)
		}
		if status, text := m.ask(post, "disp-li", "/v1/history.xlsx"); status != http.StatusOK || !strings.HasPrefix(text, "PK") {
			t.Errorf("xlsx: %d %.60s", status, text)
		}

		m.stop(post)
		path := filepath.Join(m.configs[post].Dir, archive.File)
		b, err := os.ReadFile(path)
		if err != nil || !bytes.Contains(b, []byte("漏水")) {
			t.Fatalf("history is not in its file: %v", err)
		}
		for _, person := range []string{"disp-li", "med-song", "kiosk:"} {
			if bytes.Contains(b, []byte(person)) {
				t.Errorf("%s is in the file", person)
			}
		}
		if err := os.Remove(path); err != nil {
			t.Fatal(err)
		}
		m.start(post)
		m.eventually(30*time.Second, "settled", m.settled)
		if again := m.figures(post, "auditor-jin", ""); !reflect.DeepEqual(again.All, r.All) {
			t.Errorf("made anew it says %+v, before %+v", again.All, r.All)
		}
	})
}
