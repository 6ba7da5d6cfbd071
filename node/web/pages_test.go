package web

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/fstest"
)

func TestAPageNeedsOnlyItsFile(t *testing.T) {
	ui := fstest.MapFS{}
	for _, name := range []string{"index.html", "shelters.html", "docs.html", "assets/part.html"} {
		ui[name] = &fstest.MapFile{Data: []byte(name)}
	}
	s := New(Config{Station: newCounty().at("xinzhuang"), UI: ui})
	defer s.Close()
	get := func(path string) *httptest.ResponseRecorder {
		r := httptest.NewRequest(http.MethodGet, path, nil)
		r.Host, r.RemoteAddr = "127.0.0.1:8080", "127.0.0.1:40000"
		w := httptest.NewRecorder()
		s.Handler().ServeHTTP(w, r)
		return w
	}

	for path, file := range map[string]string{"/": "index.html", "/shelters": "shelters.html", "/shelters.html": "shelters.html"} {
		if w := get(path); w.Code != http.StatusOK || w.Body.String() != file || w.Header().Get("Cache-Control") != "no-cache" {
			t.Errorf("%s: %d %q %v", path, w.Code, w.Body, w.Header())
		}
	}
	for _, path := range []string{"/kiosk", "/index", "/shelters/", "/assets/part"} {
		if w := get(path); w.Code != http.StatusNotFound {
			t.Errorf("%s: %d, want 404", path, w.Code)
		}
	}
	if w := get("/docs"); w.Code != http.StatusOK || w.Body.String() == "docs.html" {
		t.Errorf("a page hides the route /docs: %d %.40q", w.Code, w.Body)
	}
}
