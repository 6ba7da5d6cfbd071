package main

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"hivemesh/node"
)

// A release without the route answers as for any page, and that answer was printed raw.
func TestDrainSaysThatAStationIsTooOld(t *testing.T) {
	older := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, `{"status":405,"code":"wrong_method","detail":"pages are only read"}`, http.StatusMethodNotAllowed)
	}))
	defer older.Close()
	dir := t.TempDir()
	config := filepath.Join(dir, "station.yaml")
	if err := errors.Join(os.WriteFile(config, fmt.Appendf(nil, "dir: %q\n", dir), 0o600),
		os.WriteFile(filepath.Join(dir, "control.json"), fmt.Appendf(nil, `{"url":%q,"token":"t"}`, older.URL), 0o600)); err != nil {
		t.Fatal(err)
	}
	err := drainCmd{Config: config}.Run(t.Context(), console{})
	if !errors.Is(err, node.ErrOlderStation) || !strings.Contains(err.Error(), "without draining") {
		t.Errorf("got %v", err)
	}
}
