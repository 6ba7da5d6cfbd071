package trust

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const exportPassphrase = "correct horse"

func TestLockedExport(t *testing.T) {
	if testing.Short() {
		t.Skip("in the long tier")
	}
	a, err := NewAuthority("yongqing", t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	text, err := a.Export(exportPassphrase)
	if err != nil || !strings.HasPrefix(string(text), "-----BEGIN AGE ENCRYPTED FILE-----") {
		t.Fatalf("age cannot open it: %.60s %v", text, err)
	}
	for passphrase, want := range map[string]error{"": ErrLocked, "wrong": ErrPassphrase, exportPassphrase: nil} {
		back, err := RestoreAuthority(text, passphrase, filepath.Join(t.TempDir(), "authority"))
		if !errors.Is(err, want) || want == nil && (err != nil || !back.Root.Equal(a.Root) || !back.key.Equal(a.key)) {
			t.Errorf("%q: %v, want %v", passphrase, err, want)
		}
	}
	if _, err := OpenExport(text[:len(text)/2], exportPassphrase); err == nil {
		t.Error("half a file was opened")
	}
}

// The exports in a county's safe were encrypted by earlier programs: they must open for as long as the county exists.
func TestExportOfEarlierProgramsOpens(t *testing.T) {
	text, err := os.ReadFile("testdata/authority-locked.pem")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := OpenExport(text, "wrong"); !errors.Is(err, ErrPassphrase) {
		t.Errorf("with another passphrase: %v", err)
	}
	back, err := RestoreAuthority(text, exportPassphrase, filepath.Join(t.TempDir(), "authority"))
	if err != nil || back.County != "yongqing" || !back.HasIssued("xinzhuang") {
		t.Errorf("%v", err)
	}
}
