package node

import (
	"bytes"
	"context"
	"crypto/sha256"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"
	"github.com/google/uuid"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/configs"
)

// postWithClosed makes a county of one post whose record has so many closed incidents.
func postWithClosed(t *testing.T, closed int) Config {
	t.Helper()
	cfg := Config{Dir: t.TempDir(), HTTP: "127.0.0.1:0", Mesh: "127.0.0.1:0", Links: LinksLAN, Log: "error"}.withDefaults()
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
	const closed = headersBehind + 300
	cfg := postWithClosed(t, closed)
	n := openPost(t, cfg)
	in := n.view.headers()[7].ID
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
	before := n.view.headers()
	if err := n.Close(); err != nil {
		t.Fatal(err)
	}
	n = openPost(t, cfg)
	n.view.mu.RLock()
	built := n.view.unsaved
	n.view.mu.RUnlock()
	if built > closed/2 {
		t.Errorf("%d of %d incidents were built", built, closed)
	}
	if diff := gocmp.Diff(before, n.view.headers()); diff != "" {
		t.Error(diff)
	}
	write(n, 4)
	first := before[0].ID
	if _, ok := n.Incident(first); !ok || len(n.IncidentsWithPhoto(growthPhoto)) != 1 {
		t.Error("whoever opens the first incident cannot see its photo")
	}

	if n.loadHeaders() == nil {
		t.Fatal("there is no file to try the rest with")
	}
	inForce := n.countyConfig.rules.Load()
	n.countyConfig.rules.Store(&rulesVersion{text: append(bytes.Clone(inForce.text), '\n'), rules: inForce.rules})
	if n.loadHeaders() != nil {
		t.Error("incidents of other rules are used")
	}
	n.countyConfig.rules.Store(inForce)
	path := filepath.Join(cfg.Dir, headersFile)
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	raw[len(raw)/2] ^= 1
	if err := os.WriteFile(path, raw, 0o600); err != nil || n.loadHeaders() != nil {
		t.Errorf("%v, or a damaged file is used", err)
	}
}

// The disk fails for a moment while attachments that belong to nothing are looked for. Those of closed incidents, which
// cannot be read then, stay.
func TestTextsStayWhileTheirIncidentCannotBeRead(t *testing.T) {
	cfg := postWithClosed(t, wire.Packing.Recent+20)
	bad := &disk.FaultInjector{}
	n, err := OpenIn(Environment{Network: trust.OS(), Listen: net.Listen, Disk: bad.Faults()}, cfg, zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()
	in := n.view.headers()[3].ID
	doc, err := wire.Canonical.Marshal(&alerts.Attachment{Incident: in, Category: "service", Texts: []string{"补记"}})
	if err != nil {
		t.Fatal(err)
	}
	h := alerts.Hash(sha256.Sum256(doc))
	n.attachments.load(h, doc, time.Now().Add(-2*orphanTTL), true)
	runtime.GC() // nobody has the incident open
	bad.Fail(syscall.EIO, func(op disk.Op) bool { return op.Store == "record" && op.Kind == disk.OpRead })
	if _, shown := n.view.incident(in); shown {
		t.Fatal("the incident is in memory")
	}
	n.attachments.sweep()
	bad.Heal()
	if n.attachments.find(h) == nil {
		t.Error("its text was deleted")
	}
}
