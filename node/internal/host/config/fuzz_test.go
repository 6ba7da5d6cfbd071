package config

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/configs"
)

// slow limits the time to read or refuse a file of a few kilobytes.
const slow = 2 * time.Second

// refused fails if an error does not name the file or gives no reason.
func refused(t *testing.T, path string, err error) {
	t.Helper()
	if !strings.Contains(err.Error(), path) || strings.TrimSpace(strings.Replace(err.Error(), path, "", 1)) == ":" {
		t.Errorf("a mistake in %s is told as %q", path, err)
	}
}

// FuzzConfig: a config is refused with the name of its file or is usable; saved and loaded, it is the same.
func FuzzConfig(f *testing.F) {
	f.Add([]byte("dir: ./county/xinzhuang\nhttp: 127.0.0.1:8081\nmesh: 127.0.0.1:9081\nseeds: [\"127.0.0.1:9080\"]\ndemo: true\nlinks: lan\nlog: info\n"))
	f.Add([]byte("dir: x\nlinks: mixed\n"))
	f.Add([]byte("a: &a [*a]\n"))
	dir := f.TempDir()
	path := filepath.Join(dir, "station.yaml")
	f.Fuzz(func(t *testing.T, b []byte) {
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		start := time.Now()
		c, err := Load(path)
		if took := time.Since(start); took > slow {
			t.Errorf("took %v", took)
		}
		if err != nil {
			refused(t, path, err)
			return
		}
		if err := c.Check(); err != nil {
			t.Fatalf("loaded, and cannot work: %v", err)
		}
		saved := filepath.Join(dir, "saved.yaml")
		if err := c.Save(saved); err != nil {
			t.Fatal(err)
		}
		if again, err := Load(saved); err != nil || fmt.Sprint(c) != fmt.Sprint(again) {
			t.Fatalf("%+v is saved as %+v, %v", c, again, err)
		}
	})
}

// FuzzCounty: county.yaml is refused with the name of its file or is usable.
func FuzzCounty(f *testing.F) {
	f.Add(configs.County)
	path := filepath.Join(f.TempDir(), "county.yaml")
	f.Fuzz(func(t *testing.T, b []byte) {
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		start := time.Now()
		c, err := LoadCounty(path)
		if took := time.Since(start); took > slow {
			t.Errorf("took %v", took)
		}
		if err != nil {
			refused(t, path, err)
			return
		}
		for _, s := range c.Stations {
			if s.Place.Check() != nil || !s.Kind.Valid() {
				t.Errorf("station %+v was let in", s)
			}
		}
		c.Territory()
	})
}

// FuzzRules: rules are refused with the name of their file or pass their own check.
func FuzzRules(f *testing.F) {
	f.Add(configs.Rules)
	path := filepath.Join(f.TempDir(), "rules.yaml")
	f.Fuzz(func(t *testing.T, b []byte) {
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		start := time.Now()
		r, err := LoadRules(path)
		if took := time.Since(start); took > slow {
			t.Errorf("took %v", took)
		}
		if err != nil {
			refused(t, path, err)
			return
		}
		if err := r.Check(); err != nil {
			t.Fatalf("loaded, and cannot work: %v", err)
		}
	})
}

// FuzzCell: cell.json.
func FuzzCell(f *testing.F) {
	f.Add([]byte(`{"founders":["hancun-post","xinzhuang"]}`))
	dir := f.TempDir()
	f.Fuzz(func(t *testing.T, b []byte) {
		if err := os.WriteFile(filepath.Join(dir, CellFile), b, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := LoadFirstCell(dir); err != nil {
			refused(t, CellFile, err)
		}
	})
}
