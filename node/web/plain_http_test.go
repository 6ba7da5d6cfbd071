package web

import (
	"crypto/sha256"
	"crypto/tls"
	"encoding/hex"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

const outsideURL = "https://hancun-post.yongqing.example"

// own is a station outside the demo. It opens no port.
func own(t *testing.T, url string) *Server {
	t.Helper()
	station := newCounty().at("hancun-post")
	station.setURL(url)
	s := New(Config{Station: station, UI: screens(), WebRoot: func() []byte { return []byte("a root") }})
	t.Cleanup(s.Close)
	return s
}

// from is a request as the network delivers it; alter may be nil.
func from(remote, method, path string, alter func(*http.Request)) *http.Request {
	r := httptest.NewRequest(method, path, nil)
	r.Host, r.RemoteAddr = "hancun-post.yongqing.example", remote
	if alter != nil {
		alter(r)
	}
	return r
}

func overTLS(r *http.Request) { r.TLS = &tls.ConnectionState{} }

const elsewhere = "10.0.0.9:40000"

// Plain HTTP from other machines only serves monitoring and public files. Tokens sent that way are ignored.
func TestPlainHTTPFromElsewhere(t *testing.T) {
	s := own(t, outsideURL)
	token, err := s.enrolment.cards.signer.Sign([]byte(`{"v":1,"person":"dispatcher","exp":99999999999}`))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		method, path string
		status       int
	}{
		{"GET", "/healthz", 200}, {"GET", "/readyz", 200}, {"GET", "/metrics", 200}, {"HEAD", "/healthz", 200},
		{"GET", "/v1/stations", 200}, {"GET", "/v1/cells", 200}, {"GET", "/v1/rules", 200}, {"GET", "/v1/grids", 200},
		{"GET", "/ca.crt", 200}, {"GET", "/ca.pem", 200},
		{"GET", "/", 403}, {"GET", "/patrol", 403}, {"GET", "/v1/live", 403}, {"GET", "/v1/mesh", 403}, {"GET", "/v1/session", 403},
		{"GET", "/v1/incidents", 403}, {"POST", "/v1/session", 403}, {"DELETE", "/v1/session", 403}, {"POST", "/v1/alerts", 403},
		{"POST", "/v1/rules", 403}, {"POST", "/v1/cells", 403}, {"GET", "/nothing", 403},
	} {
		for _, tls := range []bool{false, true} {
			w := httptest.NewRecorder()
			s.Handler().ServeHTTP(w, from(elsewhere, c.method, c.path, func(r *http.Request) {
				r.Header.Set("Authorization", "Bearer "+token)
				if tls {
					overTLS(r)
				}
			}))
			needed := strings.Contains(w.Body.String(), "https_needed")
			if !tls && w.Code != c.status || needed != (!tls && c.status == 403) {
				t.Errorf("%s %s, TLS %v: %d %s", c.method, c.path, tls, w.Code, w.Body)
			}
			if needed && !strings.Contains(w.Body.String(), outsideURL) {
				t.Errorf("%s %s does not say where to go: %s", c.method, c.path, w.Body)
			}
		}
	}
}

func TestABrowserIsShownTheWay(t *testing.T) {
	for url, want := range map[string][]string{
		outsideURL:             {`href="https://hancun-post.yongqing.example/patrol"`, "ca.crt", fingerprint([]byte("a root")), "110"},
		"http://10.0.0.7:8080": {"hive status", "110"},
	} {
		w := httptest.NewRecorder()
		own(t, url).Handler().ServeHTTP(w, from(elsewhere, "GET", "/patrol", func(r *http.Request) { r.Header.Set("Accept", "text/html,*/*") }))
		if w.Code != http.StatusForbidden || !strings.HasPrefix(w.Header().Get("Content-Type"), "text/html") {
			t.Errorf("%s: %d %s", url, w.Code, w.Header())
		}
		for _, say := range want {
			if !strings.Contains(w.Body.String(), say) {
				t.Errorf("%s: the page does not say %q:\n%s", url, say, w.Body)
			}
		}
	}
}

// The fingerprint is the SHA-256 of the downloaded file.
func TestTheRootsFingerprintIsTheFiles(t *testing.T) {
	w := httptest.NewRecorder()
	own(t, outsideURL).Handler().ServeHTTP(w, from(elsewhere, "GET", "/ca.crt", nil))
	sum := sha256.Sum256(w.Body.Bytes())
	if got := strings.ToLower(strings.ReplaceAll(w.Header().Get("Hive-Fingerprint"), ":", "")); got != hex.EncodeToString(sum[:]) {
		t.Errorf("said %s, the file has %x", got, sum)
	}
}

// Which pages may connect to a station outside the demo, and whose cookies authenticate.
func TestWhichPagesMayTalk(t *testing.T) {
	s := own(t, outsideURL)
	s.router.site.members.(*fakeStation).county.at("xinzhuang").setURL("https://xinzhuang.yongqing.example:8443")
	s.router.site.members.(*fakeStation).county.at("zhangyong").setURL("http://10.0.0.8:8080")
	for _, c := range []struct {
		origin string
		may    bool
		cookie bool
	}{
		{"", true, true},
		{outsideURL, true, true},
		{outsideURL + ":443", true, true},
		{"https://xinzhuang.yongqing.example:8443", true, false}, // the station may be stolen
		{"http://127.0.0.1:8070", true, false},                   // a kiosk whose own station is down
		{"http://localhost:8070", true, false},
		{"https://xinzhuang.yongqing.example", false, false},
		{"http://hancun-post.yongqing.example", false, false}, // anybody on the way could serve this page
		{"http://10.0.0.8:8080", false, false},
		{"https://evil.example", false, false},
		{"null", false, false},
	} {
		r := from(elsewhere, "POST", "/v1/session", overTLS)
		if c.origin != "" {
			r.Header.Set("Origin", c.origin)
		}
		if got := s.router.site.allowedOrigin(r); got != c.may {
			t.Errorf("%q may talk: %v", c.origin, got)
		}
		if got := s.router.site.acceptsCookie(r); got != c.cookie {
			t.Errorf("the cookie of a request of %q counts: %v", c.origin, got)
		}
	}
}

// Five hundred stations under one domain need one entry, or proxies would refuse the header.
func TestThePolicyStaysShort(t *testing.T) {
	s := own(t, outsideURL)
	s.router.site.members.(*fakeStation).county.at("xinzhuang").setURL("https://xinzhuang.yongqing.example")
	s.router.site.members.(*fakeStation).county.at("zhangyong").setURL("https://alarm.elsewhere.example:8443")
	p := s.router.site.contentPolicy(from(elsewhere, "GET", "/", overTLS))
	for _, want := range []string{" https://*.yongqing.example wss://*.yongqing.example", " https://alarm.elsewhere.example:8443 wss://alarm.elsewhere.example:8443"} {
		if !strings.Contains(p, want) {
			t.Errorf("%s lacks %s", p, want)
		}
	}
	if strings.Contains(p, "xinzhuang.") {
		t.Errorf("a station under the domain is named beside it: %s", p)
	}
}

// A station may get a certificate, and so another address, while it runs.
func TestTheDocumentNamesTheOutsideAddress(t *testing.T) {
	s := own(t, "http://10.0.0.7:8080")
	for _, url := range []string{"http://10.0.0.7:8080", outsideURL} {
		s.router.site.members.(*fakeStation).setURL(url)
		s.router.site.members.(*fakeStation).county.tellStations()
		w := httptest.NewRecorder()
		s.Handler().ServeHTTP(w, from(elsewhere, "GET", "/openapi.json", overTLS))
		if !strings.Contains(w.Body.String(), `"servers":[{"url":"`+url+`"}]`) {
			t.Errorf("not %s: %.300s", url, w.Body)
		}
	}
}

// Browsers attach cookies to requests from any page, also from one of a stolen station. Over plain HTTP no credentials
// are accepted.
func TestWhoseProofCounts(t *testing.T) {
	s := own(t, outsideURL)
	s.router.site.members.(*fakeStation).county.at("xinzhuang").setURL("https://xinzhuang.yongqing.example")
	token, err := s.router.sessions.Open(session.Claims{Person: "dispatcher", Method: api.AuthPassword, Since: time.Now().UnixMilli()}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	cookie, bearer := http.Header{"Cookie": {s.router.site.cookieName() + "=" + token}}, http.Header{"Authorization": {"Bearer " + token}}
	for _, c := range []struct {
		name, origin, path string
		proof              http.Header
		clear              bool
		status             int
	}{
		{"this station's page", outsideURL, "/v1/session", cookie, false, 200},
		{"another station's page, by cookie", "https://xinzhuang.yongqing.example", "/v1/session", cookie, false, 401},
		{"another station's page, by token", "https://xinzhuang.yongqing.example", "/v1/session", bearer, false, 200},
		{"who there is", "", "/v1/people", bearer, false, 200},
		{"who there is, in the clear", "", "/v1/people", bearer, true, 401},
		{"the same by cookie", "", "/v1/people", cookie, true, 401},
	} {
		r := from(elsewhere, "GET", c.path, nil)
		r.Header = c.proof.Clone()
		if c.origin != "" {
			r.Header.Set("Origin", c.origin)
		}
		if !c.clear {
			overTLS(r)
		}
		w := httptest.NewRecorder()
		s.Handler().ServeHTTP(w, r)
		if w.Code != c.status {
			t.Errorf("%s: %d %.200s", c.name, w.Code, w.Body)
		}
	}
}
