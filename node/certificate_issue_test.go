package node

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/certs/certstest"
)

// overTheNetwork runs f in a county that is not a demo and whose stations are reached over the network.
func overTheNetwork(t *testing.T, f func(m *mesh)) {
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.found(LinksLAN)
		defer m.end()
		m.remote, m.synced = true, true
		for name, cfg := range m.configs {
			cfg.Demo, cfg.HTTP = false, m.net.Host(name).Addr(443)
			m.configs[name] = cfg
		}
		f(m)
	})
}

// look opens a station's page from another machine that trusts the root, and returns the certificate it was shown.
func (m *mesh) look(at, url string, root *x509.Certificate) (*x509.Certificate, error) {
	m.t.Helper()
	roots := x509.NewCertPool()
	if root != nil {
		roots.AddCert(root)
	}
	phone := m.net.Host("phone")
	client := &http.Client{Transport: &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: roots},
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) { return phone.Dial(ctx, m.configs[at].HTTP) },
	}}
	res, err := client.Get(url)
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	if b, err := io.ReadAll(res.Body); err != nil || res.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%d %s %w", res.StatusCode, b, err)
	}
	if res.TLS == nil {
		return nil, nil
	}
	return res.TLS.PeerCertificates[0], nil
}

// A village station gets a certificate from the county's web authority over the mesh before the old one expires, and
// has it after a restart without the centre. Its config names nothing.
func TestTheCountyHandsOutCertificates(t *testing.T) {
	overTheNetwork(t, func(m *mesh) {
		cfg := m.configs[post]
		cfg.URL = "https://hancun-post.yongqing.example"
		m.configs[post] = cfg
		m.start(post)
		m.start(xinzhuang)
		const outside = "https://xinzhuang.yongqing.example"
		m.eventually(2*time.Minute, "the village has an address of its own", func() bool { return m.nodes[xinzhuang].URL() == outside })
		web, err := m.nodes[post].authority.WebAuthority()
		if err != nil {
			t.Fatal(err)
		}
		first, err := m.look(xinzhuang, outside+"/healthz", web.Root)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := m.look(xinzhuang, "https://zhangyong.yongqing.example/healthz", web.Root); err == nil {
			t.Error("it also passes for another station")
		}
		if _, err := m.look(xinzhuang, outside+"/healthz", nil); err == nil {
			t.Error("whoever does not know the county's web authority trusts it")
		}
		m.eventually(time.Minute, "the post knows the village's address", func() bool {
			for _, s := range m.nodes[post].Stations() {
				if string(s.ID) == xinzhuang {
					return s.URL == outside
				}
			}
			return false
		})

		m.stop(post)
		m.stop(xinzhuang)
		m.start(xinzhuang)
		if _, err := m.look(xinzhuang, outside+"/healthz", web.Root); err != nil {
			t.Errorf("after a restart without the centre: %v", err)
		}
		if got := m.nodes[xinzhuang].certs.WebRoot(); string(got) != string(web.Root.Raw) {
			t.Error("it no longer has the root for office PCs")
		}
		m.stop(xinzhuang)

		time.Sleep(300 * 24 * time.Hour)
		m.start(post)
		m.start(xinzhuang)
		time.Sleep(time.Minute)
		if now, err := m.look(xinzhuang, outside+"/healthz", web.Root); err != nil || !now.NotAfter.After(first.NotAfter) {
			t.Errorf("its certificate is not renewed: %v", err)
		}
	})
}

// A replaced station got a certificate for its new id alone, so no browser opened its place's address.
func TestAPlaceKeepsItsAddressWhenItsMachineIsReplaced(t *testing.T) {
	overTheNetwork(t, func(m *mesh) {
		const outside = "https://xinzhuang.yongqing.example"
		m.configure(post, func(c *Config) { c.URL = "https://hancun-post.yongqing.example" })
		m.start(post)
		m.start(xinzhuang)
		m.eventually(2*time.Minute, "the village has its address", func() bool { return m.nodes[xinzhuang].URL() == outside })
		a, who := m.nodes[post].authority, m.nodes[xinzhuang].identity.Who
		root := must(a.WebAuthority()).Root
		tokenFor := func(id alerts.StationID) string {
			who.Station = id
			return must(a.Token(who, []string{m.configs[post].Mesh}, time.Hour))
		}
		join := func(token string, wish alerts.StationID, url string) (Config, error) {
			cfg := m.configs[xinzhuang]
			cfg.Dir, cfg.URL = m.t.TempDir(), url
			_, err := JoinOn(m.t.Context(), m.net.Host(xinzhuang), token, wish, &cfg)
			return cfg, err
		}

		// The id shows whose successor the first is. The admin chose the second's id, and the third has no url.
		old, names := xinzhuang, []string{"xinzhuang.yongqing.example"}
		for _, next := range []struct{ id, url string }{{"xinzhuang-2", outside}, {"chosen", outside}, {"chosen-2", ""}} {
			m.stop(old)
			token := tokenFor(alerts.StationID(next.id))
			must(ReplaceOn(m.t.Context(), m.net.Host(post), m.saved(post), alerts.StationID(old)))
			if next.id == "chosen" {
				if err := MarkReplacing(m.saved(post), token, alerts.StationID(old)); err != nil {
					t.Fatal(err)
				}
			}
			if _, err := join(tokenFor(""), "xinzhuang-9", ""); err == nil || !strings.Contains(err.Error(), "is taken") {
				t.Fatalf("a station made itself the successor: %v", err)
			}
			if _, err := join(token, "", "https://zhangyong.yongqing.example"); err == nil || !strings.Contains(err.Error(), "--url "+outside) {
				t.Fatalf("%s joins with another station's address: %v", next.id, err)
			}
			m.configs[next.id] = must(join(token, "", next.url))
			m.startAt(next.id, xinzhuang)
			m.eventually(2*time.Minute, next.id+" has a certificate", func() bool { return m.nodes[next.id].certs.Shown() != nil })
			old, names = next.id, append(names, next.id+".yongqing.example")
			shown, err := m.look(next.id, outside+"/healthz", root)
			if err != nil || !slices.Equal(shown.DNSNames, names) || m.nodes[next.id].URL() != outside {
				t.Fatalf("%s announces %s and shows %v: %v", next.id, m.nodes[next.id].URL(), m.nodes[next.id].certs.Shown().DNSNames, err)
			}
		}

		if now := m.nodes[post].county.Replaced()["chosen"]; now != "chosen-2" {
			t.Errorf("commands take the replaced id for %q", now)
		}

		// A token that was never used gives no name to a later station with its id.
		if err := MarkReplacing(m.saved(post), tokenFor("later"), alerts.StationID(old)); err != nil {
			t.Fatal(err)
		}
		token := tokenFor("later")
		if _, err := join(token, "", outside); err == nil || !strings.Contains(err.Error(), "--url https://later.yongqing.example") {
			t.Errorf("a new station joins with the village's address: %v", err)
		}
		m.stop(post)
		m.configure(post, func(c *Config) { c.Certificate.Others = m.t.TempDir() })
		m.start(post)
		if _, err := join(token, "", "https://any.other.example"); err != nil {
			t.Errorf("in a county with certificate files: %v", err)
		}
	})
}

// A centre has a directory of ordinary certificates for its stations, which phones trust without the county's root.
func TestACentreHandsOutOrdinaryCertificates(t *testing.T) {
	overTheNetwork(t, func(m *mesh) {
		ca, folder := certstest.NewIssuer(t), t.TempDir()
		files := func(s string) Certificate {
			return Certificate{Cert: filepath.Join(folder, s+".crt"), Key: filepath.Join(folder, s+".key")}
		}
		begun := time.Now()
		ca.Write(files(xinzhuang), begun.AddDate(0, 2, 0), "xinzhuang.yongqing.example")
		cfg := m.configs[caojiawu] // the authority lies elsewhere
		cfg.Certificate.Others = folder
		m.configs[caojiawu] = cfg
		for _, s := range []string{post, caojiawu, xinzhuang, zhangyong} {
			m.start(s)
		}
		const outside = "https://xinzhuang.yongqing.example"
		m.eventually(2*time.Minute, "the village has an address of its own", func() bool { return m.nodes[xinzhuang].URL() == outside })
		if _, err := m.look(xinzhuang, outside+"/healthz", ca.Cert); err != nil {
			t.Fatalf("the village has no certificate: %v, %q", err, m.nodes[xinzhuang].Warnings())
		}
		if url := m.nodes[zhangyong].URL(); strings.HasPrefix(url, "https:") {
			t.Errorf("another village got a certificate, too: %s", url)
		}
		if w := m.nodes[zhangyong].Warnings(); len(w) != 1 || !strings.Contains(w[0], "certificate: none yet") {
			t.Errorf("who has none is not told: %q", w)
		}
		renewed := begun.AddDate(0, 4, 0)
		ca.Write(files(xinzhuang), renewed, "xinzhuang.yongqing.example")
		m.stop(xinzhuang) // it asks after the start, then twice a day
		m.start(xinzhuang)
		time.Sleep(time.Minute)
		if leaf, err := m.look(xinzhuang, outside+"/healthz", ca.Cert); err != nil || !leaf.NotAfter.Equal(renewed.Truncate(time.Second)) {
			t.Errorf("the renewed one has not come: %v", err)
		}
		put(t, files(xinzhuang).Cert, []byte("nonsense"))
		m.stop(xinzhuang)
		m.start(xinzhuang)
		time.Sleep(time.Minute)
		if _, err := m.look(xinzhuang, outside+"/healthz", ca.Cert); err != nil {
			t.Errorf("a bad file at the centre took the village's certificate away: %v", err)
		}
	})
}

// A stolen village station offers a certificate with a key that it knows, in order to read a neighbour's traffic.
func TestAVillageHandsNobodyAKey(t *testing.T) {
	overTheNetwork(t, func(m *mesh) {
		ca, folder := certstest.NewIssuer(t), t.TempDir()
		ca.Write(Certificate{Cert: filepath.Join(folder, "zhangyong.crt"), Key: filepath.Join(folder, "zhangyong.key")}, time.Now().AddDate(0, 2, 0), "zhangyong.yongqing.example")
		cfg := m.configs[xinzhuang]
		cfg.Certificate.Others = folder
		m.configs[xinzhuang] = cfg
		m.start(xinzhuang)
		m.start(zhangyong)
		time.Sleep(2 * time.Minute)
		if url := m.nodes[zhangyong].URL(); strings.HasPrefix(url, "https:") {
			t.Errorf("taken: %s", url)
		}
	})
}

// A station as 63f5deb left it, reachable over the network without a certificate: it starts, takes alerts, answers
// its monitoring, and reports what is missing.
func TestAStationWithoutACertificateStarts(t *testing.T) {
	overTheNetwork(t, func(m *mesh) {
		m.start(post)
		plain := "http://" + m.configs[post].HTTP
		for _, path := range []string{"/healthz", "/metrics", "/v1/stations", "/v1/rules"} {
			if _, err := m.look(post, plain+path, nil); err != nil {
				t.Errorf("%s: %v", path, err)
			}
		}
		if _, err := m.look(post, plain+"/patrol", nil); err == nil || !strings.Contains(err.Error(), "https_needed") {
			t.Errorf("a page in the clear: %v", err)
		}
		if _, err := m.look(post, "https://"+m.configs[post].HTTP+"/healthz", nil); err == nil {
			t.Error("TLS without a certificate")
		}
		if w := strings.Join(m.nodes[post].Warnings(), "\n"); !strings.Contains(w, "certificate: none yet") {
			t.Errorf("it does not say what it lacks: %q", w)
		}
	})
}

// A web authority that `hive authority web` creates while the station runs is used without a restart and is part of
// the exported authority.
func TestAWebAuthorityMadeLater(t *testing.T) {
	overTheNetwork(t, func(m *mesh) {
		m.start(post)
		time.Sleep(time.Minute)
		a, err := openAuthority(m.configs[post].Dir)
		if err != nil {
			t.Fatal(err)
		}
		web, err := a.CreateWebAuthority("yongqing.example", false)
		if err != nil {
			t.Fatal(err)
		}
		m.eventually(5*time.Minute, "it has an address", func() bool { return strings.HasPrefix(m.nodes[post].URL(), "https:") })
		if _, err := m.look(post, "https://hancun-post.yongqing.example/healthz", web.Root); err != nil {
			t.Errorf("the station has no certificate by it: %v", err)
		}
		b, err := a.Export("")
		if err != nil {
			t.Fatal(err)
		}
		restored, err := trust.RestoreAuthority(b, "", filepath.Join(t.TempDir(), "authority"))
		if err != nil {
			t.Fatal(err)
		}
		if again, err := restored.WebAuthority(); err != nil || !again.Root.Equal(web.Root) {
			t.Errorf("the restored authority's: %v", err)
		}
		if _, err := os.Stat(filepath.Join(m.configs[post].Dir, "web.pem")); err != nil {
			t.Error(err)
		}
	})
}
