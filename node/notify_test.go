package node

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/notifiers"
)

// hookCalls collects the requests to a county's webhook.
type hookCalls struct {
	mu   sync.Mutex
	list []map[string]any
}

func (h *hookCalls) of(person string) (all []map[string]any) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, c := range h.list {
		if c["person"] == person {
			all = append(all, c)
		}
	}
	return all
}

// A person without a device is notified through the post's webhook ten seconds later, with the clue card and nothing
// more, and of the end. A person whose device has the alarm is not. A failed notification shows as unreached in the
// delivery status.
func TestUnreachedPeopleAreNotified(t *testing.T) {
	secret := strings.Repeat("s", 32)
	calls := &hookCalls{}
	hook := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b, _ := io.ReadAll(r.Body)
		var c map[string]any
		if r.Header.Get(notifiers.SignatureHeader) != notifiers.Sign([]byte(secret), r.Header.Get(notifiers.TimeHeader), b) || json.Unmarshal(b, &c) != nil {
			t.Errorf("a call that is not signed: %s", b)
		}
		calls.mu.Lock()
		calls.list = append(calls.list, c)
		calls.mu.Unlock()
		if c["to"] == "gone" {
			w.WriteHeader(http.StatusGone)
		}
	}))
	defer hook.Close()
	dir := t.TempDir()
	write := func(name, text string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	over := Notifiers{
		Webhook: hook.URL, Secret: write("secret", secret+"\n"),
		Contacts: write("contacts", "people:\n  vol-gao: {webhook: gao}\n  vol-lin: {webhook: lin}\n  vol-xu: {webhook: gone}\n  guard-luo: {webhook: luo}\n"),
	}
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(LinksMixed)
		defer m.end()
		cfg := m.configs[post]
		cfg.Notifiers = over
		m.configs[post] = cfg
		m.startCounty(postAndBoxes)
		lin := m.screen("vol-lin", xinzhuang, nil)
		note := scene("abduction", xinzhuang, "carried")
		note["note"] = "a name nobody may read"
		id, _, _ := m.raise(xinzhuang, note)
		lin.hears(id, 2*time.Second)
		lin.send(map[string]any{"type": "receipt", "incident": id, "wave": 1, "state": "reached"})
		time.Sleep(8 * time.Second)
		if n := len(calls.of("vol-gao")); n > 0 {
			t.Errorf("called %d times before his device had its time", n)
		}
		time.Sleep(6 * time.Second)
		got := calls.of("vol-gao")
		if len(got) != 1 || got[0]["to"] != "gao" || !strings.HasPrefix(got[0]["text"].(string), "【蜂巢报警】") || !strings.Contains(got[0]["text"].(string), "辛屯村") || strings.Contains(got[0]["text"].(string), "a name") {
			t.Fatalf("vol-gao was told %v", got)
		}
		if n := len(calls.of("vol-lin")) + len(calls.of("guard-luo")); n > 0 {
			t.Errorf("whose device has it, or whom it is not for, was called %d times", n)
		}
		state := func(person alerts.PersonID) (rung alerts.DeliveryStatus, carrier, reason string) {
			for _, r := range m.nodes[post].DeliveryStatus(alerts.IncidentID(id)).People {
				if r.Person == person {
					rung, carrier, reason = r.State, r.Notifier, r.Reason
				}
			}
			return rung, carrier, reason
		}
		if rung, carrier, _ := state("vol-gao"); rung != alerts.DeliverySent || carrier != "webhook" {
			t.Errorf("vol-gao stands as %s over %q", rung, carrier)
		}
		if rung, _, reason := state("vol-xu"); rung != alerts.DeliveryUnreachable || reason != "carrier_failed" || len(calls.of("vol-xu")) != 1 {
			t.Errorf("vol-xu, whom the other side does not know, stands as %s, %q, after %d calls", rung, reason, len(calls.of("vol-xu")))
		}
		m.do(post, "disp-li", id, map[string]any{"kind": "stood_down"})
		time.Sleep(3 * time.Second)
		if got := calls.of("vol-gao"); len(got) != 2 || got[1]["over"] != true || !strings.Contains(got[1]["text"].(string), "辛屯村") {
			t.Errorf("after the end he was told %v", got)
		}
		if len(calls.of("vol-lin")) > 0 {
			t.Error("the end goes to whom the alarm did not go")
		}
		drill := scene("abduction", xinzhuang, "drill")
		drill["drill"] = true
		m.raise(xinzhuang, drill)
		time.Sleep(time.Minute)
		if got := calls.of("vol-gao"); len(got) != 2 {
			t.Errorf("a drill that does not say so went out to him: %v", got)
		}
		drill["id"], drill["carry"] = "loud-drill", true
		if status, out := m.call(post, "POST", "/v1/alerts", m.signIn(post, map[string]any{"person": "disp-li"}), drill); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		time.Sleep(15 * time.Second)
		if got := calls.of("vol-gao"); len(got) != 3 || !strings.HasPrefix(got[2]["text"].(string), "【演练】") {
			t.Errorf("of a drill he was told %v", got[2:])
		}
		// One of two reports is merged into the other: nobody is told of an end before that one ends.
		twin, _, _ := m.raise(xinzhuang, scene("abduction", xinzhuang, "twin"))
		time.Sleep(15 * time.Second)
		whole, _, _ := m.raise(xinzhuang, scene("abduction", xinzhuang, "whole"))
		m.eventually(10*time.Second, "both on the record", m.agreed)
		over := func() (n int) {
			for _, c := range calls.of("vol-gao")[3:] {
				if c["over"] == true && c["incident"] == twin {
					n++
				}
			}
			return n
		}
		if status, out := m.do(post, "disp-li", twin, map[string]any{"kind": "merged", "into": whole}); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		time.Sleep(5 * time.Second)
		if n := over(); n != 0 {
			t.Error("he was called back from a search that goes on")
		}
		m.do(post, "disp-li", whole, map[string]any{"kind": "stood_down"})
		time.Sleep(5 * time.Second)
		if n := over(); n != 1 {
			t.Errorf("at the end of the search he was called back %d times", n)
		}
	})
}

// Telephone numbers are accepted at posts and centres only.
func TestNumbersAreKeptAtPostsOnly(t *testing.T) {
	path := filepath.Join(t.TempDir(), "contacts.yaml")
	if err := os.WriteFile(path, []byte("people:\n  vol-gao: {sms: '+8613800138000'}\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(LinksLAN)
		defer m.end()
		cfg := m.configs[xinzhuang]
		cfg.Notifiers = Notifiers{Contacts: path, SMS: "/dev/null"}
		n, err := OpenIn(Environment{Network: m.net.Host(xinzhuang), Listen: m.listener(xinzhuang)}, cfg, m.log(xinzhuang))
		if err == nil {
			n.Close()
		}
		if err == nil || !strings.Contains(err.Error(), "police posts") {
			t.Errorf("a village box with numbers: %v", err)
		}
	})
}
