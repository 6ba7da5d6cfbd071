package node

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"mime/multipart"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/node/api"
)

// bringMap sends invented files as an admin's page does.
func (m *mesh) bringMap(at, person string, fields map[string]string, files ...string) (status int, answer string) {
	m.t.Helper()
	var form bytes.Buffer
	w := multipart.NewWriter(&form)
	for k, v := range fields {
		if err := w.WriteField(k, v); err != nil {
			m.t.Fatal(err)
		}
	}
	for _, name := range files {
		b, err := os.ReadFile(filepath.Join("basemap", "testdata", strings.NewReplacer("道路", "roads", "房屋", "houses").Replace(name)))
		if err != nil {
			m.t.Fatal(err)
		}
		b = []byte(strings.NewReplacer("[111.0", "[116.4", "[111.1", "[116.5", "[111.2", "[116.6", ",30.4", ",39.2", ",30.5", ",39.3").Replace(string(b))) // into this county
		f, err := w.CreateFormFile("file", name)
		if err == nil {
			_, err = f.Write(b)
		}
		if err != nil {
			m.t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		m.t.Fatal(err)
	}
	host := m.net.Host(m.machine[at])
	client := &http.Client{Transport: &http.Transport{
		DisableKeepAlives: true,
		DialContext:       func(ctx context.Context, _, addr string) (net.Conn, error) { return host.Dial(ctx, addr) },
	}}
	req, err := http.NewRequestWithContext(m.t.Context(), http.MethodPost, "http://"+m.configs[at].HTTP+"/v1/map", &form)
	if err != nil {
		m.t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+m.signIn(at, map[string]any{"person": person}))
	req.Header.Set("Content-Type", w.FormDataContentType())
	res, err := client.Do(req)
	if err != nil {
		m.t.Fatal(err)
	}
	defer res.Body.Close()
	b, err := io.ReadAll(res.Body)
	if err != nil {
		m.t.Fatal(err)
	}
	return res.StatusCode, string(b)
}

// baseMap returns the map in force as a station shows it.
func (m *mesh) baseMap(at string) *api.MapView {
	m.t.Helper()
	_, _, b := m.fetch(at, http.MethodGet, "/v1/map", "", nil)
	var out api.MapInForce
	if err := json.Unmarshal(b, &out); err != nil {
		m.t.Fatalf("%s: %v: %s", at, err, b)
	}
	return out.Map
}

func (m *mesh) hasMap(at string, id alerts.Hash) bool {
	v := m.baseMap(at)
	return v != nil && v.ID == id && v.Here
}

// TestABaseMapReachesEveryStation: one that was off gets it later, one whose copy decays gets the piece again, and a
// map is deleted once two others have followed.
func TestABaseMapReachesEveryStation(t *testing.T) {
	inCounty(t, LinksMixed, func(m *mesh) {
		m.stop(zhangyong)
		credit := map[string]string{"title": "青石镇", "credit": "© OpenStreetMap contributors"}
		if status, out := m.bringMap(post, "disp-li", credit, "osm.geojson"); status != http.StatusForbidden {
			t.Errorf("a dispatcher brings a map: %d %s", status, out)
		}
		if status, out := m.bringMap(xinzhuang, "admin-yu", credit, "osm.geojson"); status != http.StatusForbidden {
			t.Errorf("a map is brought to a village box: %d %s", status, out)
		}
		if status, out := m.bringMap(post, "admin-yu", nil, "osm.geojson"); status != http.StatusUnprocessableEntity || !bytes.Contains([]byte(out), []byte("credit_needed")) {
			t.Errorf("nobody says whose data it is: %d %s", status, out)
		}
		status, out := m.bringMap(post, "admin-yu", credit, "osm.geojson", "房屋.geojson")
		if status != http.StatusAccepted {
			t.Fatalf("%d %s", status, out)
		}
		m.eventually(5*time.Second, "in force", func() bool { return m.baseMap(post) != nil })
		first := m.baseMap(post)
		if first.Credit != credit["credit"] || first.Type != alerts.VectorMap || first.Datum != alerts.WGS84 || first.By != "admin-yu" || first.Version != 1 {
			t.Errorf("%+v", first)
		}
		for _, s := range []string{post, xinzhuang, caojiawu, works} {
			m.eventually(time.Minute, "the map is at "+s, func() bool { return m.hasMap(s, first.ID) })
		}
		m.start(zhangyong)
		m.eventually(time.Minute, "it is at the one that was off", func() bool { return m.hasMap(zhangyong, first.ID) })
		m.eventually(time.Minute, "all say that they have it", func() bool { return m.baseMap(post).Stations == len(allStations) })

		// A bit flips on a memory card of a station that is off.
		m.stop(works)
		path := filepath.Join(m.configs[works].Dir, "map", first.ID.String()+".pmtiles")
		good, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		bad := bytes.Clone(good)
		bad[len(bad)/2] ^= 1
		if err := os.WriteFile(path, bad, 0o600); err != nil {
			t.Fatal(err)
		}
		m.start(works)
		m.eventually(3*time.Minute, "the piece was got again", func() bool {
			now, err := os.ReadFile(path)
			return err == nil && bytes.Equal(now, good)
		})

		if status, out := m.bringMap(caojiawu, "admin-yu", map[string]string{"credit": "测绘局"}, "道路.geojson"); status != http.StatusAccepted {
			t.Fatalf("%d %s", status, out)
		}
		m.eventually(5*time.Second, "another is in force", func() bool { return m.baseMap(post).ID != first.ID })
		second := m.baseMap(post)
		for _, s := range allStations {
			m.eventually(time.Minute, "the other map is at "+s, func() bool { return m.hasMap(s, second.ID) })
		}
		if status, out := m.call(post, http.MethodDelete, "/v1/map", m.signIn(post, map[string]any{"person": "admin-yu"}), nil); status != http.StatusAccepted {
			t.Fatalf("%d %v", status, out)
		}
		for _, s := range allStations {
			m.eventually(time.Minute, "no map is in force at "+s, func() bool { return m.baseMap(s) == nil })
		}
		m.stopBystanders(caojiawu, zhangyong, works)
		m.eventually(3*cluster.KeepUnusedMap, "only the previous map is left on a disk", func() bool {
			left, _ := filepath.Glob(filepath.Join(m.configs[xinzhuang].Dir, "map", "*.pmtiles"))
			return len(left) == 1 && strings.Contains(left[0], second.ID.String())
		})
	})
}
