package rollout

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"testing"

	"aead.dev/minisign"
)

func TestABoxWithAKeyButNoWayBackSaysSo(t *testing.T) {
	dir := t.TempDir()
	box := Box{KeyFile: filepath.Join(dir, "release.pub"), Repack: filepath.Join(dir, "dpkg-repack")}
	public, _, err := minisign.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	if got := box.troubles(); len(got) != 0 {
		t.Errorf("with upgrades off: %v", got)
	}
	for _, step := range []struct {
		file string
		want int
	}{{box.KeyFile, 1}, {box.Repack, 0}} {
		if err := os.WriteFile(step.file, []byte(public.String()), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := box.troubles(); len(got) != step.want {
			t.Errorf("with %s: %v", filepath.Base(step.file), got)
		}
	}
}
