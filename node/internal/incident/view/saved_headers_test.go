package view

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/monitor"
)

// startedOn returns the view of a station that has just started with a text of the rules.
func startedOn(c *roomtest.Cluster, rulesText []byte) *View {
	v := New(Config{
		Self: c.Identity.Station, Dir: c.Dir, Records: c, Rules: func() *alerts.Rules { return c.Rules }, RulesText: func() []byte { return rulesText },
		ActorContext: c.ActorContext, Now: time.Now, Monitor: monitor.New(c.Identity.Station, zap.NewNop()),
	})
	v.Fill()
	return v
}

// A station with many closed incidents starts again, and shows what it showed. It builds few of them, unless the file is
// of other rules or damaged.
func TestClosedIncidentsAreNotBuiltAtAStart(t *testing.T) {
	const closed = HeadersBehind
	c := roomtest.New(t, roomtest.Post)
	list := c.RecordClosed(closed)
	before := startedOn(c, c.RulesText)
	if err := before.Close(); err != nil {
		t.Fatal(err)
	}

	v := startedOn(c, c.RulesText)
	if built := v.unsaved; built > closed/2 {
		t.Errorf("%d of %d incidents were built", built, closed)
	}
	if want, got := before.Headers(), v.Headers(); len(got) != closed || !slices.Equal(want, got) {
		t.Errorf("%d incidents are shown: %s", len(got), cmp.Diff(want, got))
	}
	if i, shown := v.Shown(list[0]); !shown || len(i.Log) != 2 {
		t.Errorf("the first incident opens as %+v", i)
	}

	if other := startedOn(c, append(bytes.Clone(c.RulesText), '\n')); other.unsaved != closed {
		t.Errorf("%d incidents of other rules are used", closed-other.unsaved)
	}

	path := filepath.Join(c.Dir, headersFile)
	raw, err := os.ReadFile(path)
	if err != nil || v.loadHeaders() == nil {
		t.Fatalf("there is no file to damage: %v", err)
	}
	raw[len(raw)/2] ^= 1
	if err := os.WriteFile(path, raw, 0o600); err != nil || v.loadHeaders() != nil {
		t.Errorf("%v, or a damaged file is used", err)
	}
}
