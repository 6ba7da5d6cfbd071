package mapstore

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/basemap/pmtiles"
	"hivemesh/node/basemap/tiles"
	"hivemesh/node/internal/harness/roomtest"
)

func line(kind string, west, south, east, north float64) string {
	return fmt.Sprintf(`{"type":"Feature","properties":{"类型":%q},"geometry":{"type":"LineString","coordinates":[[%v,%v],[%v,%v]]}}`, kind, west, south, east, north)
}

// A road and a river across the whole county.
var highway, river = line("县道", 116.3, 39.2, 116.7, 39.5), line("河流", 116.3, 39.5, 116.7, 39.2)

func (s *station) preview(t *testing.T, admin alerts.PersonID, content string) (api.MapPreview, error) {
	t.Helper()
	u, err := s.CheckMap(int64(len(content)))
	if err != nil {
		t.Fatal(err)
	}
	defer u.Close()
	if err := u.Add("upload", strings.NewReader(content)); err != nil {
		t.Fatal(err)
	}
	return u.Preview(t.Context(), s.Subject(admin), api.MapSettings{Credit: "国土局"})
}

func TestAPreviewChangesNothingUntilItIsConfirmed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		p, err := s.preview(t, "admin-yu", highway)
		if err != nil || len(p.Warnings) > 0 || len(s.wished()) > 0 {
			t.Fatalf("%+v, %v; wished: %v", p, err, s.wished())
		}
		s.after(previewTime - time.Minute) // other files would have been deleted by now
		if _, err := s.ConfirmMap(t.Context(), s.Subject("disp-li"), p.Confirm); codeOf(err) != "preview_expired" {
			t.Errorf("somebody else confirms it: %v", err)
		}
		for range 2 { // the first answer was lost
			if _, err := s.ConfirmMap(t.Context(), s.Subject("admin-yu"), p.Confirm); err != nil {
				t.Fatal(err)
			}
		}
		if w := s.wished(); len(w) != 1 || w[0].SHA256 != p.Map.ID || !s.store.Has(p.Map.ID) {
			t.Errorf("%+v", w)
		}
	})
}

func TestAStalePreviewIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		p, err := s.preview(t, "admin-yu", highway)
		if err != nil {
			t.Fatal(err)
		}
		s.offer("spring")
		s.set("spring")
		if _, err := s.ConfirmMap(t.Context(), s.Subject("admin-yu"), p.Confirm); codeOf(err) != "map_changed" {
			t.Errorf("after another admin's map: %v", err)
		}
		s.after(2 * previewTime)
		if _, err := s.ConfirmMap(t.Context(), s.Subject("admin-yu"), p.Confirm); codeOf(err) != "preview_expired" || s.store.Has(p.Map.ID) || len(s.wished()) > 0 {
			t.Errorf("two hours later: %v; on the disk: %v", err, s.store.Has(p.Map.ID))
		}
	})
}

func TestAStalePreviewIsRenewed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		yu := s.Subject("admin-yu")
		p, err := s.preview(t, "admin-yu", highway)
		if err != nil {
			t.Fatal(err)
		}
		s.offer("spring")
		s.set("spring")
		_, err = s.ConfirmMap(t.Context(), yu, p.Confirm)
		stale, _ := errors.AsType[*api.Problem](err)
		if stale == nil || stale.Preview == nil {
			t.Fatalf("no new preview: %v", err)
		}
		if _, err := s.ConfirmMap(t.Context(), yu, p.Confirm); err == nil || len(s.wished()) > 0 {
			t.Error("the old preview was accepted when it was sent again")
		}
		if _, err := s.ConfirmMap(t.Context(), yu, stale.Preview.Confirm); err != nil {
			t.Fatal(err)
		}
		if w := s.wished(); len(w) != 1 || w[0].SHA256 != p.Map.ID {
			t.Errorf("%+v", w)
		}
	})
}

func TestAPreviewSaysWhatWouldBeLost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		lanes := ""
		for k := range 10 {
			lanes += line("村道", 116.45+float64(k)/100, 39.28, 116.45+float64(k)/100, 39.3)
		}
		if _, err := s.preview(t, "admin-yu", highway+lanes+river); err != nil {
			t.Fatal(err)
		}
		s.Record(roomtest.OtherPost, "admin-yu", alerts.DirectoryID, new(s.previews["admin-yu"].set))
		for content, says := range map[string][]string{
			highway + lanes: {"水系会消失"},
			river:           {"道路会消失", "按直线距离"},
			highway + river: {"道路比现在少得多"},
			line("县道", 116.499, 39.319, 116.501, 39.321): {"范围之外", "张永村"},
		} {
			p, err := s.preview(t, "admin-yu", content)
			for _, want := range says {
				if err != nil || !strings.Contains(fmt.Sprint(p.Warnings), want) {
					t.Errorf("%v, %v; want %q", p.Warnings, err, want)
				}
			}
		}
	})
}

// ownLayer returns a map as tippecanoe makes it of 道路.geojson.
func ownLayer(t *testing.T) string {
	f, err := os.Create(filepath.Join(t.TempDir(), "own.pmtiles"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	w := pmtiles.NewWriter(f)
	tile, bad := tiles.Encode([]tiles.Layer{{Name: "道路", Extent: 4096, Features: []tiles.Feature{{Kind: tiles.Line, Parts: [][]tiles.XY{{{X: 1, Y: 1}, {X: 99, Y: 99}}}}}}})
	err = errors.Join(bad, w.Add(pmtiles.Coord{Z: 8, X: 210, Y: 97}, tile), w.Close(pmtiles.Header{Type: pmtiles.MVT, MinZoom: 8, MaxZoom: 8}, pmtiles.Metadata{}))
	b, unread := os.ReadFile(f.Name())
	if err := errors.Join(err, unread); err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func TestWhatIsNoMapOfTheCountyIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		for _, c := range []struct{ content, zh, en string }{
			{line("乡道", 106.49, 29.31, 106.53, 29.33), "没有一个站点", "no station lies within this map"},
			{ownLayer(t), "道路", "name them roads, water, buildings"},
			{ownLayer(t)[:150], "不完整", "upload"},
			{"SQLite format 3\x00", "MBTiles", "pmtiles convert"},
		} {
			var bad *api.MapError
			if _, err := s.preview(t, "admin-yu", c.content); !errors.As(err, &bad) || !strings.Contains(bad.Zh, c.zh) || !strings.Contains(bad.Detail, c.en) {
				t.Errorf("%+v, %v; want %q and %q", bad, err, c.zh, c.en)
			}
		}
	})
}
