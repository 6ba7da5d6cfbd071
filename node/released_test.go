package node

import (
	"archive/tar"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
)

// releases are counties stored by released programs: the demo with some incidents, a second cell and changed rules,
// and what each release showed.
var releases = []string{"63f5deb"}

// storedMatter is what a release showed of an incident.
type storedMatter struct {
	ID       alerts.IncidentID
	Category string
	Grade    alerts.Grade
	Status   alerts.Status
	Cell     alerts.CellID
	Note     string
	Lines    int
}

func TestACountyOfAReleaseOpensWhole(t *testing.T) {
	for _, release := range releases {
		t.Run(release, func(t *testing.T) {
			var stored struct{ Incidents []storedMatter }
			b, err := os.ReadFile(filepath.Join("testdata", release, "expected.json"))
			if err == nil {
				err = json.Unmarshal(b, &stored)
			}
			if err != nil || len(stored.Incidents) == 0 {
				t.Fatalf("%d matters, %v", len(stored.Incidents), err)
			}
			dir := t.TempDir()
			unpack(t, filepath.Join("testdata", release, "county.tar.gz"), dir)
			inVirtualTime(t, func(t *testing.T) {
				time.Sleep(time.Until(time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC))) // a time after it was stored
				m := newMesh(t)
				defer m.end()
				m.foundIn(filepath.Join(dir, "county"), LinksLAN, Tables{County: configs.County, Rules: configs.Rules})
				for _, s := range allStations {
					m.start(s)
				}
				m.eventually(time.Minute, "every station follows a leader", m.settled)
				for _, want := range stored.Incidents {
					m.eventually(20*time.Second, "all is shown as it was: "+string(want.ID), func() bool {
						i, ok := m.nodes[post].Incident(want.ID)
						return ok && i.Raised.Category == want.Category && i.Grade == want.Grade && i.Status == want.Status && i.Cell == want.Cell &&
							i.Raised.Note == want.Note && len(i.Log) >= want.Lines
					})
				}
				if r := m.nodes[works].Rules(); r.Calls != 4 {
					t.Errorf("the tables that the county set are not in force: %d calls", r.Calls)
				}
				m.change(post, "xinzhuang", api.PersonChange{ID: "vol-lin", Grants: roles(alerts.Informant)})
				m.everywhere("its people can be changed", "vol-lin", func(p alerts.Person, _ bool) bool { return p.Has(alerts.Informant) && !p.Has(alerts.Volunteer) })
			})
		})
	}
}

// unpack writes an archive of files below dir.
func unpack(t *testing.T, archive, dir string) {
	t.Helper()
	f, err := os.Open(archive)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	for r := tar.NewReader(z); ; {
		h, err := r.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		if err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(dir, filepath.FromSlash(h.Name))
		if h.Typeflag == tar.TypeDir {
			err = os.MkdirAll(path, 0o700)
		} else if b, e := io.ReadAll(r); e != nil {
			err = e
		} else {
			err = os.WriteFile(path, b, 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}
