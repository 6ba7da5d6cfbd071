package local

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"hivemesh/node"
)

// A station that never starts delays the addresses for a bounded time, and is named.
func TestDemoReportsMissingStations(t *testing.T) {
	ctx, stop := context.WithTimeout(t.Context(), 200*time.Millisecond)
	defer stop()
	gone := httptest.NewServer(http.NotFoundHandler())
	at := strings.TrimPrefix(gone.URL, "http://")
	gone.Close()
	if err := WaitMembers(ctx, []node.Config{{Dir: "x/caojiawu-works", HTTP: at}}); err == nil || !strings.Contains(err.Error(), "caojiawu-works does not answer") {
		t.Errorf("a station that is not there: %v", err)
	}
}
