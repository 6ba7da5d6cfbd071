package release

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"aead.dev/minisign"
	"github.com/google/go-cmp/cmp"
)

func contents(p Package) string { return "the bytes of " + p.File() }

func source(p Package) (io.ReadCloser, error) {
	return io.NopCloser(strings.NewReader(contents(p))), nil
}

func manifest() Manifest {
	m := Manifest{Version: "1.2.0", Format: 14}
	for _, p := range []Package{{Name: Station, Arch: "amd64"}, {Name: Station, Arch: "arm64"}, {Name: Kiosk, Arch: "all"}} {
		p.Size, p.SHA256 = int64(len(contents(p))), fmt.Sprintf("%x", sha256.Sum256([]byte(contents(p))))
		m.Packages = append(m.Packages, p)
	}
	return m
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func signedBy(t *testing.T, seed byte) (Key, Signed, []byte) {
	public, private, err := minisign.GenerateKey(rand.NewChaCha8([32]byte{seed}))
	must(t, err)
	s, err := Sign(manifest(), private)
	must(t, err)
	var file bytes.Buffer
	must(t, Write(&file, s, source))
	return Key{public}, s, file.Bytes()
}

func TestAReleaseFileGivesBackWhatWasSigned(t *testing.T) {
	key, signed, file := signedBy(t, 1)
	taken := 0
	s, m, err := Read(bytes.NewReader(file), key, func(p Package, r io.Reader) error {
		b, err := io.ReadAll(r)
		if string(b) == contents(p) {
			taken++
		}
		return err
	})
	must(t, err)
	if d := cmp.Diff(manifest(), m) + cmp.Diff(signed, s); d != "" || taken != 3 {
		t.Errorf("%d packages taken\n%s", taken, d)
	}
}

func TestABadReleaseFileIsRefused(t *testing.T) {
	key, _, file := signedBy(t, 1)
	_, _, foreign := signedBy(t, 2)
	changed := func(from, to string) []byte { return bytes.Replace(file, []byte(from), []byte(to), 1) }
	for name, c := range map[string]struct {
		file []byte
		want error
	}{
		"empty":            {nil, ErrUnsigned},
		"a bare package":   {[]byte("!<arch>\n" + strings.Repeat("x", 2000)), ErrUnsigned},
		"another key":      {foreign, ErrUnsigned},
		"changed manifest": {changed(`"1.2.0"`, `"1.3.0"`), ErrUnsigned},
		"changed package":  {changed("bytes of hive-kiosk", "BYTES of hive-kiosk"), ErrDamaged},
		"cut in a package": {file[:bytes.Index(file, []byte("bytes of hive_arm64"))], ErrDamaged},
		"a package short":  {file[:len(file)-2048], ErrDamaged},
		"an extra file":    {append(bytes.Clone(file[:len(file)-1024]), file...), ErrDamaged},
	} {
		_, _, err := Read(bytes.NewReader(c.file), key, func(Package, io.Reader) error { return nil })
		if !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}

func TestAManifestIsChecked(t *testing.T) {
	for name, spoil := range map[string]func(*Manifest){
		"version like a flag": func(m *Manifest) { m.Version = "--force" },
		"no format":           func(m *Manifest) { m.Format = 0 },
		"another package":     func(m *Manifest) { m.Packages[2].Name = "sudo" },
		"a path":              func(m *Manifest) { m.Packages[0].Arch = "../amd64" },
		"too large":           func(m *Manifest) { m.Packages[0].Size = MaxPackage + 1 },
		"no hash":             func(m *Manifest) { m.Packages[0].SHA256 = "" },
		"twice":               func(m *Manifest) { m.Packages[0].Name = Kiosk },
		"only the kiosk":      func(m *Manifest) { m.Packages = m.Packages[2:] },
	} {
		m := manifest()
		if spoil(&m); m.Check() == nil {
			t.Errorf("%s passes", name)
		}
	}
}

func TestVersionsAreInDebiansOrder(t *testing.T) {
	rising := []string{"no version", "0.0.1798500000", "1.0~rc1", "1.0", "1.0-1", "1.0+fix", "1.9", "1.10", "1:0.1"}
	for k, a := range rising {
		for j, b := range rising {
			if got, want := Compare(a, b), max(-1, min(1, k-j)); got != want {
				t.Errorf("Compare(%s, %s) = %d, want %d", a, b, got, want)
			}
		}
	}
}

func TestTheSpoolHoldsAWholeReleaseOrNothing(t *testing.T) {
	_, signed, _ := signedBy(t, 1)
	spool := Spool(filepath.Join(t.TempDir(), "upgrade"))
	holds := func(want ...string) {
		t.Helper()
		entries, err := os.ReadDir(string(spool))
		must(t, err)
		var names []string
		for _, e := range entries {
			names = append(names, e.Name())
		}
		if d := cmp.Diff(want, names); d != "" {
			t.Error(d)
		}
	}
	must(t, spool.Put(signed, "arm64", source))
	must(t, spool.Request(Request{ID: "1", Version: "1.2.0"}))
	holds("hive-kiosk_all.deb", "hive_arm64.deb", ManifestFile, SignatureFile, RequestFile)
	for _, want := range []bool{true, false} {
		if got, err := spool.Withdraw(); got != want || err != nil {
			t.Errorf("Withdraw = %v, %v, want %v", got, err, want)
		}
	}
	err := spool.Put(signed, "arm64", func(p Package) (io.ReadCloser, error) { return source(Package{Name: Station, Arch: p.Arch}) })
	if !errors.Is(err, ErrDamaged) {
		t.Errorf("wrong bytes: %v", err)
	}
	holds()
}
