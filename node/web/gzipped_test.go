package web

import (
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// Clients that do not accept gzip, or ask for a range, get the original bytes.
func TestTextIsCompressedForWhoAsks(t *testing.T) {
	script, picture := bytes.Repeat([]byte("let a = 1;\n"), 500), bytes.Repeat([]byte{1}, 5000)
	s := New(Config{Station: newCounty().at("xinzhuang"), Demo: true, UI: fstest.MapFS{
		"assets/page-1.js": {Data: script}, "assets/face-1.png": {Data: picture}, "kiosk.html": {Data: script}, "hive.svg": {Data: []byte("<svg/>")},
	}})
	defer s.Close()
	get := func(path, takes, part string) *httptest.ResponseRecorder {
		r := httptest.NewRequest(http.MethodGet, path, nil)
		r.Host, r.RemoteAddr = "127.0.0.1:8080", "127.0.0.1:40000"
		if takes != "" {
			r.Header.Set("Accept-Encoding", takes)
		}
		if part != "" {
			r.Header.Set("Range", part)
		}
		w := httptest.NewRecorder()
		s.Handler().ServeHTTP(w, r)
		return w
	}
	for _, c := range []struct {
		path, takes, part string
		small             bool
	}{
		{"/assets/page-1.js", "gzip, deflate, br", "", true},
		{"/assets/page-1.js", "br;q=1, GZIP;q=0.5", "", true},
		{"/kiosk", "gzip", "", true},
		{"/assets/page-1.js", "", "", false},
		{"/assets/page-1.js", "gzip;q=0", "", false},
		{"/assets/page-1.js", "gzip", "bytes=0-99", false},
		{"/assets/face-1.png", "gzip", "", false},
		{"/hive.svg", "gzip", "", false},
	} {
		a := get(c.path, c.takes, c.part)
		if small := a.Header().Get("Content-Encoding") == "gzip"; small != c.small || a.Code >= 300 {
			t.Errorf("%s for %q %s: %d, gzip %v", c.path, c.takes, c.part, a.Code, small)
		}
		if vary := a.Header().Values("Vary"); !slices.Contains(vary, "Accept-Encoding") {
			t.Errorf("%s varies by %v: a cache between would mix them up", c.path, vary)
		}
	}
	a := get("/assets/page-1.js", "gzip", "")
	r, err := gzip.NewReader(a.Body)
	if err != nil {
		t.Fatal(err)
	}
	if b, err := io.ReadAll(r); err != nil || !bytes.Equal(b, script) || !strings.Contains(a.Header().Get("Content-Type"), "javascript") {
		t.Errorf("unpacked %d bytes of %q: %v", len(b), a.Header().Get("Content-Type"), err)
	}
	for _, takes := range []string{"", "gzip"} {
		if kind := get("/openapi.json", takes, "").Header().Get("Content-Type"); kind != "application/openapi+json" {
			t.Errorf("the API's description for %q is of type %s", takes, kind)
		}
	}
	if plain, small := get("/kiosk", "", "").Header().Get("ETag"), get("/kiosk", "gzip", "").Header().Get("ETag"); plain == small || plain == "" {
		t.Errorf("one name, %s, for two bodies", plain)
	}
}

func TestTheSmallestAcceptedFormIsServed(t *testing.T) {
	script := bytes.Repeat([]byte("let a = 1;\n"), 500)
	station := newCounty().at("xinzhuang")
	station.info.Name = strings.Repeat("村", minGzipSize) // as long as the list of a real county
	s := New(Config{Station: station, UI: fstest.MapFS{
		"sw.js": {Data: script}, "sw.js.br": {Data: []byte("twin")}, "assets/alone-1.js": {Data: script},
	}})
	defer s.Close()
	get := func(path, takes string) *httptest.ResponseRecorder {
		r := httptest.NewRequest(http.MethodGet, path, nil)
		r.Host, r.RemoteAddr = "127.0.0.1:8080", "127.0.0.1:40000"
		r.Header.Set("Accept-Encoding", takes)
		w := httptest.NewRecorder()
		s.Handler().ServeHTTP(w, r)
		return w
	}
	for _, c := range []struct{ path, takes, encoding string }{
		{"/sw.js", "gzip, deflate, br", "br"},
		{"/sw.js", "gzip, br;q=0", "gzip"},
		{"/sw.js", "identity", ""},
		{"/assets/alone-1.js", "gzip, br", "gzip"},
		{"/v1/rules", "gzip, br", "gzip"},
		{"/v1/rules", "identity", ""},
		{"/v1/stations", "gzip", "gzip"},
	} {
		if a := get(c.path, c.takes); a.Header().Get("Content-Encoding") != c.encoding || a.Code != http.StatusOK {
			t.Errorf("%s for %q: %d %v", c.path, c.takes, a.Code, a.Header())
		}
	}

	if vary := get("/assets/alone-1.js", "").Header().Values("Vary"); slices.Contains(vary, "Origin") {
		t.Errorf("a script varies by %v: one that was fetched ahead would be downloaded again", vary)
	}

	if policy := get("/sw.js", "").Header().Get("Content-Security-Policy"); policy == "" {
		t.Error("the service worker has no policy, and heeds no page's")
	}

	twin := get("/sw.js", "br")
	if twin.Body.String() != "twin" || !strings.Contains(twin.Header().Get("Content-Type"), "javascript") {
		t.Errorf("for Brotli: %.20q %v", twin.Body, twin.Header())
	}
	if tag := twin.Header().Get("ETag"); tag == get("/sw.js", "gzip").Header().Get("ETag") {
		t.Errorf("one name, %s, for two bodies", tag)
	}
	if a := get("/sw.js.br", "br"); a.Code != http.StatusNotFound {
		t.Errorf("the twin has an address of its own: %d", a.Code)
	}

	rules, err := gzip.NewReader(get("/v1/rules", "gzip").Body)
	if err != nil {
		t.Fatal(err)
	}
	if b, err := io.ReadAll(rules); err != nil || !bytes.Equal(b, get("/v1/rules", "identity").Body.Bytes()) {
		t.Errorf("the rules unpack to %.40q: %v", b, err)
	}
	if a := get("/v1/rules?nothing=1", "gzip"); a.Code < http.StatusBadRequest {
		t.Errorf("a refusal has the status %d", a.Code)
	}
}
