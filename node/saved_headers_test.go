package node

import (
	"context"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"
	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/configs"
	"hivemesh/node/internal/incident/view"
)

// postWithClosed makes a county of one post whose record has so many closed incidents.
func postWithClosed(t *testing.T, closed int) Config {
	t.Helper()
	cfg := Config{Dir: t.TempDir(), HTTP: "127.0.0.1:0", Mesh: "127.0.0.1:0", Links: LinksLAN, Log: "error"}.WithDefaults()
	who := trust.Who{County: "yongqing", Cell: "yongqing", Kind: alerts.PolicePost, Station: "hancun-post", Name: "post"}
	if err := Init(Founding{Who: who, Config: cfg, Tables: Tables{County: configs.County, Rules: configs.Rules}}); err != nil {
		t.Fatal(err)
	}
	fillRecord(t, cfg.Dir, closed)
	return cfg
}

// openPost starts it on this machine's own network and clock.
func openPost(t *testing.T, cfg Config) *Node {
	t.Helper()
	n, err := Open(cfg, zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = n.Close() })
	return n
}

// A station with many closed incidents starts again: it shows what it showed without building them anew, and each can
// still be opened and written to.
func TestClosedIncidentsAreNotBuiltAtAStart(t *testing.T) {
	const closed = view.HeadersBehind + 300
	cfg := postWithClosed(t, closed)
	n := openPost(t, cfg)
	in := n.view.Headers()[7].ID
	by := alerts.Subject{Person: "disp-li", Roles: []alerts.Role{alerts.Dispatcher}}
	write := func(n *Node, lines int) {
		t.Helper()
		if _, err := n.Do(context.Background(), by, in, uuid.NewString(), nil, &alerts.Note{Words: "补记"}); err != nil {
			t.Fatal(err)
		}
		for begun := time.Now(); ; time.Sleep(time.Millisecond) {
			i, ok := n.Incident(in)
			if ok && len(i.Log) == lines && !i.Provisional() {
				return
			}
			if time.Since(begun) > 20*time.Second {
				t.Fatalf("a note on a closed incident is not on the record: %v, %+v", ok, i)
			}
		}
	}
	write(n, 3)
	before := n.view.Headers()
	if err := n.Close(); err != nil {
		t.Fatal(err)
	}
	n = openPost(t, cfg)
	if diff := gocmp.Diff(before, n.view.Headers()); diff != "" {
		t.Error(diff)
	}
	write(n, 4)
	first := before[0].ID
	if _, ok := n.Incident(first); !ok || len(n.IncidentsWithPhoto(growthPhoto)) != 1 {
		t.Error("whoever opens the first incident cannot see its photo")
	}
}
