package monitor

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"io"
	"path"
	"slices"
	"strings"
	"testing"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/internal/host/config"
)

func TestABundleHasNothingPersonalAndNoSecret(t *testing.T) {
	core, journal := observer.New(zap.InfoLevel)
	m := New("hancun-post", zap.New(core))
	m.Log().Info("record opened")
	m.PrivateLog().Warn("text not sent", zap.String("person", "vol-gao"))
	m.Trouble(func() []Trouble {
		return []Trouble{Troublef("disk_low", "磁盘快满了", "the disk is low").With(alerts.Text{Zh: "vol-xu 没有号码", En: "vol-xu has no number"})}
	})
	m.Include("status.json", func() any { return m.Troubles()[0].Text })
	m.Hide(func(cfg *config.Station) { cfg.Notifiers.Webhook = LeftOut })
	m.Gauge("hive_example", "An example.", func() float64 { return 7 })

	files := bundle(t, m, config.Station{Dir: "/var/lib/hive", Notifiers: config.Notifiers{Webhook: "https://pager.example/s3cret"}})
	for name, want := range map[string]string{
		"log.jsonl": "record opened", "status.json": "the disk is low", "config.yaml": LeftOut, "metrics.txt": `hive_example{station="hancun-post"} 7`,
	} {
		if !strings.Contains(files[name], want) {
			t.Errorf("%s lacks %q:\n%s", name, want, files[name])
		}
	}
	for name, text := range files {
		for _, private := range []string{"vol-gao", "vol-xu", "s3cret"} {
			if strings.Contains(text, private) {
				t.Errorf("%s has %q", name, private)
			}
		}
	}
	if journal.FilterMessage("text not sent").Len() != 1 || !slices.Contains(m.Warnings(), "the disk is low\n  vol-xu has no number") {
		t.Errorf("the operator must see both: the log has %v, the warnings are %q", journal.All(), m.Warnings())
	}
}

func TestANearlyFullDiskGetsOnlyWarnings(t *testing.T) {
	core, journal := observer.New(zap.InfoLevel)
	m := New("hancun-post", zap.New(core))
	logs := []*zap.Logger{m.Log().With(zap.Int("cell", 1)), m.PrivateLog()} // rooms take theirs at the start
	for _, step := range []struct {
		space disk.Space
		lines int
	}{{disk.Space{Level: disk.Shed}, 1}, {disk.Space{Level: disk.Yield}, 1}, {disk.Space{Level: disk.Low}, 2}} {
		m.NoteDisk(step.space)
		for _, log := range logs {
			log.Info("small")
			log.Warn("grave")
			if got := journal.TakeAll(); len(got) != step.lines || got[len(got)-1].Message != "grave" {
				t.Errorf("at level %s the log has %v", step.space.Level, got)
			}
		}
	}
}

// bundle returns the files of a bundle by name.
func bundle(t *testing.T, m *Monitor, cfg config.Station) map[string]string {
	t.Helper()
	var b bytes.Buffer
	if err := m.WriteBundle(t.Context(), &b, cfg, 0); err != nil {
		t.Fatal(err)
	}
	unzipped, err := gzip.NewReader(&b)
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for in := tar.NewReader(unzipped); ; {
		h, err := in.Next()
		if err == io.EOF {
			return files
		}
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(in)
		if err != nil {
			t.Fatal(err)
		}
		files[path.Base(h.Name)] = string(text)
	}
}
