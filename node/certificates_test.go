package node

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"hivemesh/node/internal/host/certs/certstest"
)

// The authority may be off for months, and nobody admits a station whose certificate for the mesh has expired: a station
// renews it early, also one that was in a cupboard for nine years.
func TestStationsRenewTheirMeshCertificate(t *testing.T) {
	overTheNetwork(t, func(m *mesh) {
		m.start(post)
		first, err := m.nodes[post].certs.MeshCertificate()
		if err != nil {
			t.Fatal(err)
		}
		m.stop(post)
		time.Sleep(time.Until(first.NotAfter.AddDate(0, -1, 1)))
		m.start(xinzhuang)
		if w := strings.Join(m.nodes[xinzhuang].Warnings(), "\n"); !strings.Contains(w, "certificate of xinzhuang (mesh): it expires on") {
			t.Errorf("a month before the end, without the authority: %q", w)
		}
		m.start(post)
		m.eventually(5*time.Minute, "both have another ten years", func() bool {
			for _, s := range []string{post, xinzhuang} {
				if own, err := m.nodes[s].certs.MeshCertificate(); err != nil || time.Until(own.NotAfter) < 9*365*24*time.Hour {
					return false
				}
			}
			return true
		})
		m.stop(post)
		m.stop(xinzhuang)
		time.Sleep(60 * 24 * time.Hour) // the first ones have expired
		m.start(post)
		m.start(xinzhuang)
		m.eventually(time.Minute, "they still admit each other", func() bool { return len(m.aliveAt(post)) == 2 })
	})
}

// A centre hands out certificates that another program renews: it must say when that program has stopped.
func TestCertificatesHandedOutAreWatched(t *testing.T) {
	overTheNetwork(t, func(m *mesh) {
		ca, folder := certstest.NewIssuer(t), t.TempDir()
		for name, days := range map[string]int{"xinzhuang": 150, "zhangyong": 82} {
			ca.Write(Certificate{Cert: filepath.Join(folder, name+".crt"), Key: filepath.Join(folder, name+".key")}, time.Now().AddDate(0, 0, days), name+".yongqing.example")
		}
		put(t, filepath.Join(folder, "works.crt"), []byte("<html>"))
		time.Sleep(70 * 24 * time.Hour)
		cfg := m.configs[post]
		cfg.Certificate.Others = folder
		m.configs[post] = cfg
		m.start(post)
		found := map[string]CertificateStatus{}
		for _, s := range m.nodes[post].Certificates() {
			found[string(s.Use)+" "+s.Name] = s
		}
		if s := found["other xinzhuang"]; s.Days != 80 || s.Soon {
			t.Errorf("a good one: %+v", s)
		}
		if s := found["other zhangyong"]; s.Days != 12 || !s.Soon {
			t.Errorf("one that nobody renewed: %+v", s)
		}
		if s := found["other works"]; !strings.Contains(s.Error, "works.crt") {
			t.Errorf("a damaged one: %+v", s)
		}
		if s := found["mesh "+post]; s.Days < 3500 || s.Soon {
			t.Errorf("the station's own: %+v", s)
		}
		if w := strings.Join(m.nodes[post].Warnings(), "\n"); !strings.Contains(w, "2 were not renewed") {
			t.Errorf("warnings: %q", w)
		}
		if m.figure(post, "hive_certificate_not_after_seconds") < 0 {
			t.Error("no metric")
		}
		_, _, metrics := m.fetch(post, "GET", "/metrics", "", nil)
		for name, want := range map[string]string{xinzhuang: "0", zhangyong: "1", "works": "1"} {
			line := `hive_certificate_overdue{name="` + name + `",station="` + post + `",use="other"} ` + want
			if !strings.Contains(string(metrics), line) {
				t.Errorf("/metrics lacks %s", line)
			}
		}
	})
}
