package retirement

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
)

var (
	own = []string{
		"station.yaml", "cell.json", "pending.db", "pending.db.journal", "attachments.db.damaged-17", ".new-42", "cells/a/record.db", "media/new/a.jpg",
	}
	foreign = []string{"county.json", "map.png", "notes/people", "people.xlsx", "release.pub", "upgrade/healthy"}
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func write(t *testing.T, dir, name string, b []byte) {
	t.Helper()
	path := filepath.Join(dir, name)
	_ = os.MkdirAll(filepath.Dir(path), 0o700)
	if err := os.WriteFile(path, b, 0o600); err != nil {
		t.Fatal(err)
	}
}

func files(dir string) (out []string) {
	_ = fs.WalkDir(os.DirFS(dir), ".", func(path string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			out = append(out, path)
		}
		return err
	})
	slices.Sort(out)
	return out
}

type station struct {
	dir       string
	id        *trust.Identity
	authority *trust.Authority
	expulsion []byte
}

func newStation(t *testing.T, kind alerts.StationKind) station {
	s := station{dir: t.TempDir(), authority: must(trust.NewAuthority("county", filepath.Join(t.TempDir(), "a")))}
	s.id = must(s.authority.CreateStation(trust.Who{County: "county", Cell: "a", Kind: kind, Station: "xicun"}, filepath.Join(s.dir, config.IdentityDir)))
	s.expulsion = must(s.authority.Revoke("xicun", trust.Expelled))
	for _, name := range slices.Concat(own, foreign) {
		write(t, s.dir, name, nil)
	}
	return s
}

func TestAWipeGoesOnAfterAPowerCutAtAnyStep(t *testing.T) {
	for steps, cut := 0, true; cut; steps++ {
		s := newStation(t, "village")
		write(t, s.dir, markerFile, s.expulsion)
		left := steps
		cut = finishWipe(s.dir, func(path string) error {
			if left--; left < 0 {
				return fs.ErrClosed
			}
			return os.Remove(path)
		}) != nil
		if WipeBegun(s.dir) {
			if err := FinishWipe(s.dir); err != nil {
				t.Fatalf("after %d steps: %v", steps, err)
			}
		}
		if diff := cmp.Diff(foreign, files(s.dir)); diff != "" {
			t.Fatalf("after %d steps: %s", steps, diff)
		}
	}
}

func TestNoMarkerIsWrittenBeforeWhatTheBoxKeeps(t *testing.T) {
	for _, name := range []string{config.DevicesFile, config.FormerCountyFile} {
		dir := t.TempDir()
		write(t, dir, name+"/obstacle", nil)
		if err := BeginWipe(config.Station{Dir: dir}, trust.Preparation{}, trust.Revocation{}); err == nil || WipeBegun(dir) {
			t.Errorf("without %s: %v, begun: %v", name, err, WipeBegun(dir))
		}
	}
}

func TestOnlyTheAuthoritysRevocationOfThisBoxWipesIt(t *testing.T) {
	for name, marker := range map[string]func(s *station) []byte{
		"empty":             func(*station) []byte { return nil },
		"signed by itself":  func(s *station) []byte { return must(s.id.RevokeSelf()) },
		"another authority": func(*station) []byte { return newStation(t, "village").expulsion },
		"another station": func(s *station) []byte {
			must(s.authority.NewStation(trust.Who{County: "county", Cell: "a", Kind: "village", Station: "dongcun"}))
			return must(s.authority.Revoke("dongcun", trust.Expelled))
		},
		"a post":             func(s *station) []byte { *s = newStation(t, alerts.PolicePost); return s.expulsion },
		"with the authority": func(s *station) []byte { write(t, s.dir, "authority/root.key", nil); return s.expulsion },
	} {
		s := newStation(t, "village")
		signed := marker(&s)
		before := files(s.dir)
		write(t, s.dir, markerFile, signed)
		err := FinishWipe(s.dir)
		if diff := cmp.Diff(before, files(s.dir)); err != nil || diff != "" {
			t.Errorf("%s: %v %s", name, err, diff)
		}
	}
}
