package web

import (
	"fmt"
	"maps"
	"net/http"
	"net/netip"
	"os"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/accessline"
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
	text string
}

func (w *linesWritten) Write(l accessline.Line) {
	if l.Kind != accessline.SignIn {
		w.text += fmt.Sprintf("%s %s%s %d;", l.What, l.Who, l.Whom, l.Public)
	}
}

func TestSlipsAreCountedInTheLogOfAccess(t *testing.T) {
	withVolunteers(t, func(t *testing.T, o office) {
		log := &linesWritten{}
		o.ports[slipPost].server.router.notes.log = log
		o.print(0, "wei1", "wei2")
		o.scan(o.code(0, "han"), newHandset(t))
		o.asAdmin("/v1/slips/void", api.VoidSlipsRequest{People: []alerts.PersonID{"wei1"}})
		if want := "print-slips admin 2;print-slips admin 1;void-slips admin 1;"; log.text != want {
			t.Errorf("%s, want %s", log.text, want)
		}
	})
}

// An operation that is renamed would silently get no line.
func TestLoggedOperationsExistAndHaveWords(t *testing.T) {
	words, err := os.ReadFile("../../ui/src/words/zh/access.ts")
	if err != nil {
		t.Fatal(err)
	}
	inOwnCounty(t, func(t *testing.T, v *town) {
		left := maps.Clone(loggedOperations)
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
