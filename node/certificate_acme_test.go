package node

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/configs"
	"hivemesh/node/internal/host/acme/acmetest"
)

const postName = "hancun-post.yongqing.example"

// acmePost is a post on real sockets that keeps its port over restarts, as behind a router that forwards to it.
type acmePost struct {
	*Node
	t      *testing.T
	config Config
	port   *net.TCPListener
	pebble *acmetest.Pebble
	logged chan string // outcomes of orders
}

const (
	logIssued = "new certificate in use"
	logFailed = "no certificate issued"
)

// newACMEPost founds a county. forward says which of the public ports lead to the post's.
func newACMEPost(t *testing.T, forward func(port int) acmetest.Options) *acmePost {
	longTier(t)
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	p := &acmePost{t: t, port: l, pebble: acmetest.Start(t, forward(l.Addr().(*net.TCPAddr).Port)), logged: make(chan string, 16)}
	p.config = Config{
		// The listener is on loopback. The address makes the station think that it faces the network, as a post does.
		Dir: filepath.Join(t.TempDir(), "post"), HTTP: "0.0.0.0:443", Mesh: "127.0.0.1:0", Kiosk: NoKiosk, Links: LinksLAN, Log: "info",
		URL: "https://" + postName, Certificate: Certificate{ACME: p.pebble.Directory},
	}
	if err := Init(Founding{
		Who:    trust.Who{County: "yongqing", Cell: "yongqing", Kind: alerts.PolicePost, Station: alerts.StationID(post), Name: "韩村镇派出所"},
		Config: p.config, Tables: Tables{County: configs.County, Rules: configs.Rules},
	}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.stop)
	return p
}

// laterNetwork is the machine's own network with a clock that is ahead.
type laterNetwork struct {
	trust.Network
	ahead time.Duration
}

func (l laterNetwork) Wall() time.Time { return time.Now().Add(l.ahead) }

// Synchronised says that it has a time server: a post alone does not believe its clock after so long an outage.
func (laterNetwork) Synchronised() bool { return true }

// restart starts the post with its clock ahead.
func (p *acmePost) restart(ahead time.Duration) {
	p.t.Helper()
	p.stop()
	listen := func(string, string) (net.Listener, error) {
		f, err := p.port.File()
		if err != nil {
			return nil, err
		}
		defer f.Close()
		return net.FileListener(f)
	}
	core := zapcore.NewCore(zapcore.NewJSONEncoder(zapcore.EncoderConfig{}), zapcore.AddSync(io.Discard), zapcore.InfoLevel)
	log := zap.New(core, zap.Hooks(func(e zapcore.Entry) error {
		if e.Message == logIssued || e.Message == logFailed {
			p.logged <- e.Message
		}
		return nil
	}))
	var err error
	if p.Node, err = OpenIn(Environment{Network: laterNetwork{trust.OS(), ahead}, Listen: listen, Roots: p.pebble.Roots}, p.config, log); err != nil {
		p.t.Fatal(err)
	}
}

func (p *acmePost) stop() {
	if p.Node != nil {
		if err := p.Close(); err != nil {
			p.t.Error(err)
		}
	}
}

// await waits for the outcome of an order.
func (p *acmePost) await(want string) {
	p.t.Helper()
	select {
	case got := <-p.logged:
		if got != want {
			p.t.Fatalf("%s: %q", got, p.certificateWarnings())
		}
	case <-time.After(time.Minute):
		p.t.Fatalf("no order ended: %q", p.certificateWarnings())
	}
}

// shows returns the certificate that a phone sees and accepts.
func (p *acmePost) shows() *x509.Certificate {
	p.t.Helper()
	c, err := tls.Dial("tcp", p.port.Addr().String(), &tls.Config{ServerName: postName, RootCAs: p.pebble.Roots, NextProtos: []string{"h2", "http/1.1"}})
	if err != nil {
		p.t.Fatal(err)
	}
	defer c.Close()
	return c.ConnectionState().PeerCertificates[0]
}

func (p *acmePost) warns(parts ...string) {
	p.t.Helper()
	all := strings.Join(p.Warnings(), "\n")
	for _, part := range parts {
		if !strings.Contains(all, part) {
			p.t.Errorf("the warnings lack %q: %s", part, all)
		}
	}
}

func TestAPostGetsKeepsAndRenewsItsCertificateByACME(t *testing.T) {
	p := newACMEPost(t, func(port int) acmetest.Options { return acmetest.Options{TLSPort: port} })
	p.restart(0)
	p.await(logIssued)
	first := p.shows()
	if w := p.certificateWarnings(); len(w) > 0 {
		t.Errorf("all is well: %q", w)
	}
	if p.certs.AsksTheCounty() {
		t.Error("the county's web authority would replace the certificate with one that phones do not trust")
	}

	p.pebble.Offline.Store(true)
	p.restart(31 * 24 * time.Hour)
	if !p.shows().Equal(first) {
		t.Error("after a restart without an uplink it shows another certificate")
	}
	p.await(logFailed)
	p.warns("not renewed", first.NotAfter.Format(time.DateOnly), "cannot be reached", "Check the uplink")

	p.pebble.Offline.Store(false)
	p.ReadCertificate() // hive reload
	p.await(logIssued)
	if p.shows().Equal(first) || !p.pebble.Replaced(first) || p.pebble.Orders.Load() != 2 {
		t.Errorf("not renewed by one order that names the old certificate: %d orders in all", p.pebble.Orders.Load())
	}
}

func TestAPostWithPort80AloneGetsItsCertificate(t *testing.T) {
	p := newACMEPost(t, func(port int) acmetest.Options { return acmetest.Options{HTTPPort: port} })
	p.restart(0)
	p.await(logIssued)
	p.shows()
}

func TestAPostWithBlockedPortsSaysWhatToDo(t *testing.T) {
	p := newACMEPost(t, func(int) acmetest.Options { return acmetest.Options{} })
	p.restart(0)
	p.await(logFailed)
	p.warns("none yet", "could not verify "+postName, "tls-alpn-01: Failed to connect", "http-01: ", "port 443 or 80", "set acme_dns", "hive reload")
	if got := fmt.Sprint(p.Mesh().Troubles); !strings.Contains(got, "无法验证域名 "+postName) || !strings.Contains(got, "请设置 acme_dns") {
		t.Errorf("the stations page says %s", got)
	}
}

func (p *acmePost) certificateWarnings() []string {
	return slices.DeleteFunc(p.Warnings(), func(w string) bool { return !strings.Contains(w, "certificate") })
}
