package certs

import (
	"context"
	"crypto/x509"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

// line is the mesh as the village sees it: one post, which answers while post is set.
type line struct {
	post      atomic.Pointer[Store]
	announced atomic.Value
}

func (l *line) TimeDispute() (time.Time, bool) { return time.Time{}, false }
func (l *line) Now() time.Time                 { return time.Now() }
func (l *line) Members() []gossip.Member {
	return []gossip.Member{{Station: "hancun-post", Alive: true}}
}
func (l *line) SetHTTP(url string) { l.announced.Store(url) }

func (l *line) RequestWebCert(_ context.Context, _ alerts.StationID, ask trust.WebCertRequest) (trust.WebCertResponse, error) {
	if post := l.post.Load(); post != nil {
		return post.Issuer()("xinzhuang", ask), nil
	}
	return trust.WebCertResponse{}, errors.New("the line is cut")
}

func TestAStationStartsWithoutACertificateAndGetsOneFromTheCounty(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		authority := must(trust.NewAuthority("yongqing", t.TempDir()))
		web := must(authority.CreateWebAuthority("yongqing.example", false))
		keeper := func(id alerts.StationID, kind alerts.StationKind, has *trust.Authority, peer Peer) *Store {
			self := must(authority.NewStation(trust.Who{County: "yongqing", Cell: "yongqing", Kind: kind, Station: id, Name: string(id)}))
			k := New(Config{
				Station: config.Station{Dir: t.TempDir(), HTTP: "0.0.0.0:443"}, Self: self.Who, Cert: self.Cert, Addr: &net.TCPAddr{Port: 443},
				Keyring: must(trust.NewKeyring(authority.Root, "")), Authority: has, Wall: time.Now, Monitor: monitor.New(id, zap.NewNop()),
				Predecessors: func(trust.Who) []alerts.StationID { return nil },
			})
			k.SetPeer(peer)
			return k
		}
		var mesh line
		k := keeper("xinzhuang", "village", nil, &mesh)
		k.Start()
		defer k.Close()
		time.Sleep(time.Minute)
		if w := k.monitor.Warnings(); k.Shown() != nil || len(w) != 1 || !strings.Contains(w[0], "none yet") {
			t.Fatalf("cut off from the post, it warns %q", w)
		}

		mesh.post.Store(keeper("hancun-post", "police_post", authority, &line{}))
		time.Sleep(2 * certificateRetry.Longest)
		first := k.Shown()
		if first == nil {
			t.Fatalf("the post is back, and the village warns %q", k.monitor.Warnings())
		}
		officePC := x509.NewCertPool()
		officePC.AddCert(web.Root)
		if _, err := first.Verify(x509.VerifyOptions{Roots: officePC, DNSName: village}); err != nil {
			t.Errorf("an office PC refuses it: %v", err)
		}
		if url, w := mesh.announced.Load(), k.monitor.Warnings(); url != "https://"+village || len(w) > 0 {
			t.Errorf("it announces %v and warns %q", url, w)
		}

		mesh.post.Store(nil)
		time.Sleep(2 * certificateRefresh)
		if k.Shown() != first {
			t.Error("the certificate changed while the post was away")
		}
	})
}

func TestABundleHasNeitherTheACMEContactNorItsPath(t *testing.T) {
	cfg := config.Station{Certificate: config.Certificate{ACME: "https://ca.example/s3cret/directory", ACMEEmail: "li@yongqing.example"}}
	hideSecrets(&cfg)
	if got := cfg.Certificate; !strings.Contains(got.ACME, "ca.example") || strings.Contains(got.ACME, "s3cret") || got.ACMEEmail != monitor.LeftOut {
		t.Errorf("a bundle has %+v", got)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
