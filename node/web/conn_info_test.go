package web

import (
	"crypto/tls"
	"net/http"
	"net/http/httptest"
	"testing"
)

// Behind a reverse proxy every request comes from 127.0.0.1, perhaps with a local host name: only the kiosk's own
// listener proves that a client is on this machine.
func TestHowARequestArrives(t *testing.T) {
	const local, far = "127.0.0.1:40000", "10.0.0.9:40000"
	header := func(name, value string) func(*http.Request) {
		return func(r *http.Request) { r.Header.Set(name, value) }
	}
	old := func(r *http.Request) { r.Proto, r.ProtoMajor, r.ProtoMinor = "HTTP/1.0", 1, 0 }
	named := func(r *http.Request) { r.Host = "hancun-post.yongqing.example" }
	for _, c := range []struct {
		name   string
		demo   bool
		url    string
		remote string
		kiosk  bool
		alter  func(*http.Request)
		want   connInfo
	}{
		{"a demo's page", true, "http://127.0.0.1:8080", local, false, nil, connInfo{true, true, true}},
		{"a demo behind a bare proxy", true, "http://127.0.0.1:8080", local, false, old, connInfo{false, false, true}},
		{"a demo behind a proxy that says so", true, "http://127.0.0.1:8080", local, false, header("X-Forwarded-For", "10.0.0.9"), connInfo{false, false, true}},
		{"and by the standard's word", true, "http://127.0.0.1:8080", local, false, header("Forwarded", "for=10.0.0.9"), connInfo{false, false, true}},
		{"and by nginx's custom", true, "http://127.0.0.1:8080", local, false, header("X-Real-IP", "10.0.0.9"), connInfo{false, false, true}},
		{"and by a cache's", true, "http://127.0.0.1:8080", local, false, header("Via", "1.1 cache"), connInfo{false, false, true}},
		{"a demo by another name", true, "http://127.0.0.1:8080", local, false, named, connInfo{false, false, true}},
		{"an own county on loopback", false, "http://127.0.0.1:8080", local, false, nil, connInfo{true, false, true}},
		{"an own county behind a proxy", false, "https://hancun-post.yongqing.example", local, false, nil, connInfo{false, false, true}},
		{"the same, with its name kept", false, "https://hancun-post.yongqing.example", local, false, named, connInfo{false, false, true}},
		{"a proxy that takes plain HTTP", false, "https://hancun-post.yongqing.example", local, false, header("X-Forwarded-Proto", "http"), connInfo{}},
		{"and by the standard's word", false, "https://hancun-post.yongqing.example", local, false, header("Forwarded", "for=10.0.0.9;proto=http"), connInfo{}},
		{"TLS from elsewhere", false, "https://hancun-post.yongqing.example", far, false, func(r *http.Request) { r.TLS = &tls.ConnectionState{} }, connInfo{secure: true}},
		{"plain HTTP from elsewhere", false, "https://hancun-post.yongqing.example", far, false, nil, connInfo{}},
		{"the kiosk", false, "https://hancun-post.yongqing.example", local, true, nil, connInfo{true, true, true}},
		{"a proxy that points to the kiosk's listener", false, "https://hancun-post.yongqing.example", local, true, old, connInfo{false, false, true}},
		{"a page whose name was pointed at the kiosk", false, "https://hancun-post.yongqing.example", local, true, named, connInfo{false, false, true}},
	} {
		station := newCounty().at("hancun-post")
		station.info.URL = c.url
		s := New(Config{Station: station, Demo: c.demo})
		r := httptest.NewRequest(http.MethodGet, "/v1/entry", nil)
		r.Host, r.RemoteAddr = "127.0.0.1:8080", c.remote
		if c.kiosk {
			r = r.WithContext(ViaKioskListener(r.Context()))
		}
		if c.alter != nil {
			c.alter(r)
		}
		if got := s.router.site.connInfoOf(r); got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.name, got, c.want)
		}
		s.Close()
	}
}
