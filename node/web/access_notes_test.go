package web

import (
	"fmt"
	"maps"
	"net/http"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/web/internal/numbers"
)

func TestOnlyTrustedProxiesNameTheClient(t *testing.T) {
	proxies := []netip.Prefix{netip.MustParsePrefix("10.0.0.0/28")}
	for _, c := range []struct{ remote, headers, want string }{
		{"192.0.2.7:1", "198.51.100.1", "192.0.2.7"},
		{"10.0.0.5:1", "198.51.100.1, 192.0.2.7", "192.0.2.7"},
		{"[::ffff:10.0.0.5]:1", "192.0.2.7:4711\n10.0.0.6", "192.0.2.7"},
		{"127.0.0.1:1", "192.0.2.7, 10.0.0.5", "192.0.2.7"},
		{"127.0.0.1:1", "192.0.2.7, 127.0.0.1", "127.0.0.1"},
		{"10.0.0.5:1", "192.0.2.7, unknown", "10.0.0.5"},
		{"10.0.0.5:1", "", "10.0.0.5"},
		{"10.0.0.5:1", "2001:db8::7", "2001:db8::/64"},
	} {
		r := &http.Request{RemoteAddr: c.remote, Header: http.Header{"X-Forwarded-For": strings.Split(c.headers, "\n")}}
		if got := clientAddress(r, proxies); got != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

type linesWritten struct {
	accessLog
	mu   sync.Mutex
	text string
}

func (w *linesWritten) Write(l accessline.Line) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if l.Kind != accessline.SignIn {
		w.text += fmt.Sprintf("%s %s>%s %d;", l.What, l.Who, l.Whom, l.Public)
	}
}

func (*linesWritten) ListedAsStaff(alerts.PersonID) bool { return false }

// since checks the lines that were written since its last call.
func (w *linesWritten) since(t *testing.T, want string) {
	t.Helper()
	synctest.Wait()
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.text != want {
		t.Errorf("lines: %s, want %s", w.text, want)
	}
	w.text = ""
}

func TestSlipsAndTextsNameWhomTheyInvite(t *testing.T) {
	withVolunteers(t, func(t *testing.T, o office) {
		log := &linesWritten{}
		o.ports[slipPost].server.router.notes.log = log
		o.print(0, "wei1", "wei2")
		o.scan(o.code(0, "han"), newHandset(t))
		o.asAdmin("/v1/slips/void", api.VoidSlipsRequest{People: []alerts.PersonID{"wei1"}})
		log.since(t, "print-slips admin>wei1 0;print-slips admin>wei2 0;print-slips admin>han 0;card han> 0;void-slips admin> 1;")
		for _, number := range []string{"13900002222", "13999999999"} {
			o.post(slipPost, "/v1/enrolments/lost", "", map[string]string{"phone": number})
		}
		log.since(t, "invite-by-text >wei1 0;")
	})
}

// Exports were once a list of routes, and a dispatcher got every number through one that was not on it.
func TestManyNumbersAreAnExportOnAnyRoute(t *testing.T) {
	withVolunteers(t, func(t *testing.T, o office) {
		add := func(k int) {
			name, phone := fmt.Sprint("村民", k), fmt.Sprint(13700000100+k)
			o.change("xinzhuang", api.PersonChange{ID: alerts.PersonID(fmt.Sprint("v", k)), Name: &name, Phone: &phone, Grants: &[]alerts.Grant{{Role: alerts.Volunteer}}})
		}
		for k := range numbers.Many - 1 {
			add(k)
		}
		log := &linesWritten{}
		o.ports[slipPost].server.router.notes.log = log
		read := func(who, path string) {
			t.Helper()
			if a := o.ask(slipPost, request{method: http.MethodGet, path: path, token: o.deskToken(slipPost, who)}); a.status != http.StatusOK {
				t.Fatalf("%s: %d %s", path, a.status, a.body)
			}
		}
		const villagers = "/v1/register?limit=5000&q=137000001"
		read("dispatcher", villagers)
		log.since(t, "")
		add(numbers.Many - 1)
		for range 3 {
			read("dispatcher", villagers)
			read("admin", villagers)
		}
		log.since(t, "search-people dispatcher> 0;search-people admin> 0;")
		add(numbers.Many)
		read("dispatcher", villagers)
		read("admin", "/v1/people")
		read("admin", "/v1/slips")
		log.since(t, "search-people dispatcher> 0;list-people admin> 0;list-not-joined admin> 0;")
		time.Sleep(sameExportFor)
		read("dispatcher", villagers)
		log.since(t, "search-people dispatcher> 0;")
	})
}

// An operation that is renamed would silently get no line, or ask a watch for the password.
func TestLoggedOperationsExistAndHaveWords(t *testing.T) {
	words, err := os.ReadFile("../../ui/src/words/zh/access.ts")
	if err != nil {
		t.Fatal(err)
	}
	inOwnCounty(t, func(t *testing.T, v *town) {
		left := map[string]accessline.Kind{}
		for _, op := range slices.Concat(atAnyAge, besideAWatch) {
			left[op] = ""
		}
		maps.Copy(left, loggedOperations)
		maps.Copy(left, loggedRefusals)
		for _, path := range v.ports["hancun-post"].server.router.api.OpenAPI().Paths {
			for _, op := range []*huma.Operation{path.Get, path.Post, path.Delete} {
				if op == nil {
					continue
				}
				name := strings.TrimSuffix(strings.TrimSuffix(op.OperationID, "-csv"), "-xlsx")
				logged := left[name] != "" || name != op.OperationID
				if logged && !strings.Contains(string(words), "'access.what."+name+"'") {
					t.Errorf("the screen has no words for %s", name)
				}
				delete(left, name)
			}
		}
		if len(left) > 0 {
			t.Errorf("no such operations: %v", left)
		}
	})
}
