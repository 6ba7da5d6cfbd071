package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func TestMapImportPreviewsWhereTheStationCan(t *testing.T) {
	const recorded = `{"kept":{"recorded":true,"index":7}}`
	file := filepath.Join(t.TempDir(), "roads.kml")
	if err := os.WriteFile(file, []byte("<kml/>"), 0o600); err != nil {
		t.Fatal(err)
	}
	current := map[string]string{"/v1/map/check": `{"warnings":[{"zh":"水系","en":"water would vanish"}],"confirm":"c"}`, "/v1/map/confirm": recorded}
	older := map[string]string{"/v1/map": recorded}
	for _, c := range []struct {
		answers    map[string]string
		flag, says string
		changes    int32
	}{
		{current, "--check", "water would vanish", 0},
		{current, "--yes", "entry 7", 1},
		{older, "--check", "older version", 0},
		{older, "--yes", "entry 7", 1},
	} {
		var changes atomic.Int32
		station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			answer, known := c.answers[r.URL.Path]
			if !known {
				api.NewProblem(http.StatusMethodNotAllowed, "wrong_method", "no such route", "").Write(w)
			} else if answer == recorded {
				changes.Add(1)
			}
			_, _ = io.WriteString(w, answer)
		}))
		out, err := hive(t, "map", "import", file, c.flag, "--url", station.URL, "--token", "x")
		station.Close()
		if err != nil {
			out += err.Error()
		}
		if !strings.Contains(out, c.says) || changes.Load() != c.changes {
			t.Errorf("%s: %d changes and %q, want %d and %q", c.flag, changes.Load(), out, c.changes, c.says)
		}
	}
}

// The manual's nginx.conf once refused every map above 20 MB.
func TestTheManualsProxyPassesTheLargestMap(t *testing.T) {
	conf, err := os.ReadFile(filepath.Join(root, "ui/manual/nginx.conf"))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{"/v1/map", "/v1/map/check", releasePath} {
		megabytes := 0
		for _, m := range regexp.MustCompile(`location ~ (\S+) \{[^}]*client_max_body_size (\d+)m`).FindAllStringSubmatch(string(conf), -1) {
			if regexp.MustCompile(m[1]).MatchString(path) {
				megabytes, _ = strconv.Atoi(m[2])
			}
		}
		if megabytes<<20 <= alerts.MaxMap {
			t.Errorf("%s takes %d MB", path, megabytes)
		}
	}
}
