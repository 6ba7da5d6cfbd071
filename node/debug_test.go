package node

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"hivemesh/node/internal/host/config"
)

// A bundle is sent to people outside the county, so nothing that somebody said, no name, number or key may be in it.
func TestDebugBundleHasNoPersonalData(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		const said = "灰色面包车往东走了"
		id, _, _ := m.raise(xinzhuang, map[string]any{"id": "mine", "category": "missing", "place": map[string]any{"grid": "xinzhuang"}, "note": said})
		m.known(post, id)
		n := m.nodes[post]
		n.cfg.Notifiers.Webhook = "https://sms.example/hive?token=s3cret"
		n.cfg.Certificate.ACME, n.cfg.Certificate.ACMEEmail = "https://ca.example/directory/s3cret", "disp-li@yongqing.example"
		n.log.Info("seen in the bundle")
		n.monitor.PrivateLog().Named("webhook").Warn("people.disp-li.sms")
		var b bytes.Buffer
		if err := n.WriteDebug(m.t.Context(), &b, DebugRequest{}); err != nil {
			t.Fatal(err)
		}
		files := unpackBundle(t, &b)
		for name, has := range map[string]string{
			"goroutines.txt": "goroutine ", "heap.pprof": "", "log.jsonl": "seen in the bundle", "config.yaml": "https://sms.example", "metrics.txt": "hive_record_index",
			"certificates.json": `"mesh"`, "status.json": post,
		} {
			if content, is := files[name]; !is || !strings.Contains(content, has) {
				t.Errorf("%s: %t, %.200q", name, is, content)
			}
		}
		if files["missing.txt"] != "" {
			t.Error(files["missing.txt"])
		}
		key, err := os.ReadFile(filepath.Join(n.cfg.Dir, config.IdentityDir, "gossip.key"))
		if err != nil {
			t.Fatal(err)
		}
		for name, content := range files {
			for _, secret := range []string{said, "王强", "李静", "disp-li", "s3cret", string(key)} {
				if strings.Contains(content, secret) {
					t.Errorf("%s holds %q", name, secret)
				}
			}
		}
	})
}

// unpackBundle returns the files of a bundle.
func unpackBundle(t *testing.T, from io.Reader) map[string]string {
	t.Helper()
	zipped, err := gzip.NewReader(from)
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for in := tar.NewReader(zipped); ; {
		h, err := in.Next()
		if err == io.EOF {
			return files
		}
		if err != nil {
			t.Fatal(err)
		}
		content, err := io.ReadAll(in)
		if err != nil {
			t.Fatal(err)
		}
		files[strings.TrimPrefix(h.Name, "hive-debug/")] = string(content)
	}
}
