package web

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/basemap"
)

// fakeMaps is the county's base map, at all stations at once.
type fakeMaps struct {
	dir  string
	view *api.MapView
	wish api.MapSettings
	got  []string // names and contents of the latest files
}

func (s *fakeStation) BaseMap() *api.MapView {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	return s.county.maps.view
}

func (s *fakeStation) OpenMap(h alerts.Hash) (*os.File, error) {
	return os.Open(filepath.Join(s.county.maps.dir, h.String()))
}

func (s *fakeStation) NewMap(int64) (api.MapUpload, error) { return &fakeUpload{s: s}, nil }

type fakeUpload struct {
	s   *fakeStation
	got []string
}

func (u *fakeUpload) Add(name string, from io.Reader) error {
	b, err := io.ReadAll(from)
	u.got = append(u.got, name, string(b))
	return err
}

func (u *fakeUpload) Set(_ context.Context, by alerts.Subject, _ string, as api.MapSettings) (api.Submitted, *basemap.Imported, error) {
	if as.Credit == "" {
		return api.Submitted{}, nil, &api.MapError{Code: "credit_needed", Detail: "whose data is it?", Do: "give credit"}
	}
	m := &u.s.county.maps
	u.s.county.mu.Lock()
	defer u.s.county.mu.Unlock()
	m.got, m.wish = u.got, as
	h := alerts.Hash(sha256.Sum256([]byte(u.got[1])))
	m.view = &api.MapView{ID: h, Title: as.Title, Credit: as.Credit, Datum: as.Datum, Type: alerts.VectorMap, Here: true, By: by.Person, Version: 1}
	return api.Submitted{Incident: alerts.DirectoryID, Kept: api.Kept{Here: true, Recorded: true, Index: 1}}, &basemap.Imported{Features: 3}, os.WriteFile(filepath.Join(m.dir, h.String()), []byte(u.got[1]), 0o600)
}

func (u *fakeUpload) Close() {}

const mapOfTwo = "--x\r\nContent-Disposition: form-data; name=\"title\"\r\n\r\n青石镇\r\n" +
	"--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"C:\\maps\\道路.geojson\"\r\nContent-Type: application/json\r\n\r\n{\"roads\":1}\r\n" +
	"--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"水系.geojson\"\r\n\r\n{}\r\n" +
	"--x\r\nContent-Disposition: form-data; name=\"datum\"\r\n\r\ngcj02\r\n%s--x--\r\n"

// An admin at a post uploads a map as a form with fields in any order; screens read ranges of the file without signing
// in.
func TestTheMapIsServedInParts(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		v.county.maps.dir = t.TempDir()
		show := func() (out struct{ Map *api.MapView }) {
			a := v.ask("xinzhuang", request{method: "GET", path: mapPath})
			if a.json(t, &out); a.status != 200 || !strings.Contains(a.body, `"map":`) {
				t.Errorf("%d %s", a.status, a.body)
			}
			return out
		}
		if m := show().Map; m != nil {
			t.Errorf("a map from nowhere: %+v", m)
		}
		set := func(at alerts.StationID, who, more string) answer {
			return v.ask(at, request{method: "POST", path: mapPath, token: v.deskToken(at, who), body: fmt.Sprintf(mapOfTwo, more),
				header: map[string]string{"Content-Type": "multipart/form-data; boundary=x"}})
		}
		credit := "--x\r\nContent-Disposition: form-data; name=\"credit\"\r\n\r\n© 测绘局\r\n"
		if a := set("hancun-post", "officer", credit); a.status != 403 {
			t.Errorf("an officer: %d %s", a.status, a.body)
		}
		if p := set("hancun-post", "admin", "").problem(t); p.Code != "credit_needed" || p.Status != 422 {
			t.Errorf("without a credit: %+v", p)
		}
		if a := set("hancun-post", "admin", credit); a.status != 202 || !strings.Contains(a.body, `"features":3`) || a.header.Get("Location") != mapPath {
			t.Fatalf("%d %s", a.status, a.body)
		}
		if d := cmp.Diff([]string{"道路.geojson", `{"roads":1}`, "水系.geojson", "{}"}, v.county.maps.got); d != "" {
			t.Errorf("files (-sent +came)\n%s", d)
		}
		if d := cmp.Diff(api.MapSettings{Title: "青石镇", Credit: "© 测绘局", Datum: alerts.GCJ02}, v.county.maps.wish); d != "" {
			t.Errorf("fields (-sent +came)\n%s", d)
		}
		m := show().Map
		part := v.ask("xinzhuang", request{method: "GET", path: mapPath + "/" + m.ID.String(), header: map[string]string{"Range": "bytes=2-6"}})
		if part.status != 206 || part.body != "roads" || part.header.Get("Content-Type") != mapType || !strings.Contains(part.header.Get("Cache-Control"), "immutable") {
			t.Errorf("a part: %d %q %v", part.status, part.body, part.header)
		}
		if p := v.ask("xinzhuang", request{method: "GET", path: mapPath + "/" + strings.Repeat("0", 64)}).problem(t); p.Code != "map_not_here" {
			t.Errorf("another map: %+v", p)
		}
	})
}

// A disk that hangs must not delay alarms, which need the same lock.
func TestScreensHearOfTheMapWithoutTheDisk(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		screen := v.connect("xinzhuang", "volunteer", "d1")
		m := &alerts.MapSet{
			SHA256: alerts.Hash{1}, Pieces: alerts.Hash{2}, Bytes: 1, Title: "县域图", Credit: "县自然资源局", Datum: alerts.WGS84, Type: alerts.VectorMap, MaxZoom: 14,
			Bounds: [4]float64{116, 39, 117, 40},
		}
		c := v.at("xinzhuang").county
		c.mu.Lock()
		c.state.Apply(alerts.Entry{
			Epoch: c.state.Epoch, Index: c.state.Index + 1, Verdict: alerts.Verdict{Code: alerts.Accepted},
			Event: alerts.Event{ID: alerts.Hash{3}, Incident: alerts.DirectoryID, Kind: m.Kind(), Body: m},
		})
		c.mu.Unlock()
		c.tellStations()
		sleepTicks()
		all := screen.got("papers")
		if len(all) == 0 || all[len(all)-1]["map"] != float64(1) {
			t.Errorf("the screen heard %v", all)
		}
	})
}
