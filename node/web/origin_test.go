package web

import (
	"fmt"
	"strings"
	"testing"
)

func TestOnlyPagesOfTheCountyMayTalk(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		token := v.signIn("xinzhuang", "villager")
		cookie := "hive_xinzhuang=" + token
		post := func(origin, host string) answer {
			return v.ask("xinzhuang", request{method: "POST", path: "/v1/alerts", body: strings.Replace(abduction, "a1", "o-"+fmt.Sprint(len(v.order)), 1),
				header: map[string]string{"Origin": origin, "Cookie": cookie, "Host": host}})
		}
		for _, c := range []struct {
			origin, host string
			ok           bool
		}{
			{"http://127.0.0.1:8080", "127.0.0.1:8080", true},
			{"http://zhangyong.test:8080", "127.0.0.1:8080", true},
			{"http://localhost:8080", "localhost:8080", true},
			{"https://evil.example", "127.0.0.1:8080", false},
			{"http://zhangyong.test:9999", "127.0.0.1:8080", false},
			{"null", "127.0.0.1:8080", false},
			{"http://evil.example:8080", "evil.example:8080", false}, // an attacker's name that resolves to this address
		} {
			a := post(c.origin, c.host)
			if ok := a.status == 202; ok != c.ok {
				t.Errorf("origin %s at %s: %d %s", c.origin, c.host, a.status, a.body)
			}
			if got := a.header.Get("Access-Control-Allow-Origin"); (got == c.origin) != c.ok {
				t.Errorf("origin %s: allowed %q", c.origin, got)
			}
		}
		pre := v.ask("xinzhuang", request{method: "OPTIONS", path: "/v1/alerts", header: map[string]string{"Origin": "http://zhangyong.test:8080", "Access-Control-Request-Method": "POST"}})
		allowed := pre.header.Get("Access-Control-Allow-Headers")
		if pre.status != 204 || !strings.Contains(allowed, "Authorization") || !strings.Contains(allowed, "Range") || pre.header.Get("Access-Control-Allow-Credentials") != "" {
			t.Errorf("preflight %d %v", pre.status, pre.header)
		}
		ws := v.ask("xinzhuang", request{method: "GET", path: "/v1/live", header: map[string]string{"Origin": "https://evil.example"}})
		if p := ws.problem(t); ws.status != 403 || p.Code != "foreign_origin" {
			t.Errorf("live: %d %s", ws.status, ws.body)
		}
		people := v.ask("xinzhuang", request{method: "GET", path: "/v1/people", header: map[string]string{"Host": "evil.example:8080"}})
		if people.status != 403 {
			t.Errorf("people by another name: %d", people.status)
		}
		page := v.ask("xinzhuang", request{method: "GET", path: "/kiosk"})
		csp := page.header.Get("Content-Security-Policy")
		for _, want := range []string{"default-src 'self'", "http://zhangyong.test:8080", "ws://zhangyong.test:8080", "ws://127.0.0.1:8080", "img-src 'self' data: blob:", "frame-ancestors 'self' "} {
			if !strings.Contains(csp, want) {
				t.Errorf("policy lacks %s: %s", want, csp)
			}
		}
	})
}
