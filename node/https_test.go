package node

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/configs"
	"hivemesh/node/internal/host/certs/certstest"
	"hivemesh/node/internal/host/config"
)

// realStation opens a county's first station on real sockets with free ports.
func realStation(t *testing.T, alter func(*Config)) *Node {
	t.Helper()
	cfg := Config{Dir: filepath.Join(t.TempDir(), "post"), HTTP: "127.0.0.1:0", Mesh: "127.0.0.1:0", Kiosk: "127.0.0.1:0", Links: LinksLAN, Log: "info"}
	if alter != nil {
		alter(&cfg)
	}
	if err := Init(Founding{
		Who:    trust.Who{County: "yongqing", Cell: "yongqing", Kind: alerts.PolicePost, Station: alerts.StationID(post), Name: "韩村镇派出所"},
		Config: cfg, Tables: Tables{County: configs.County, Rules: configs.Rules},
	}); err != nil {
		t.Fatal(err)
	}
	n, err := Open(cfg, zap.NewNop())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := n.Close(); err != nil {
			t.Error(err)
		}
	})
	return n
}

// browser returns a client that resolves the station's name and trusts the given roots.
func browser(n *Node, roots *x509.CertPool) *http.Client {
	return &http.Client{Transport: &http.Transport{
		TLSClientConfig: &tls.Config{RootCAs: roots},
		DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return (&net.Dialer{}).DialContext(ctx, network, n.server.Addr().String())
		},
	}}
}

func fetch(t *testing.T, c *http.Client, url string, header ...string) (status int, body string) {
	t.Helper()
	req, err := http.NewRequest("GET", url, nil)
	if err != nil {
		t.Fatal(err)
	}
	for k := 0; k < len(header); k += 2 {
		req.Header.Set(header[k], header[k+1])
	}
	res, err := c.Do(req)
	if err != nil {
		t.Fatalf("%s: %v", url, err)
	}
	defer res.Body.Close()
	b, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return res.StatusCode, string(b)
}

// One port speaks TLS and plain HTTP, told apart by the first byte; a silent connection delays nobody. The kiosk has
// its own listener.
func TestAStationSpeaksHTTPS(t *testing.T) {
	dir, ca := t.TempDir(), certstest.NewIssuer(t)
	files := Certificate{Cert: filepath.Join(dir, "web.crt"), Key: filepath.Join(dir, "web.key")}
	ca.Write(files, time.Now().AddDate(0, 2, 0), "hancun-post.yongqing.example")
	n := realStation(t, func(c *Config) { c.Certificate = files })
	for range 3 {
		silent, err := net.Dial("tcp", n.server.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer silent.Close()
	}
	roots := x509.NewCertPool()
	roots.AddCert(ca.Cert)
	phone := browser(n, roots)
	outside := "https://hancun-post.yongqing.example:" + config.PortOf(n.server.Addr().String())
	if n.URL() != outside {
		t.Errorf("its address is %s, want %s", n.URL(), outside)
	}
	var list struct{ Stations []struct{ URL string } }
	status, body := fetch(t, phone, outside+"/v1/stations")
	if err := json.Unmarshal([]byte(body), &list); err != nil || status != http.StatusOK || list.Stations[0].URL != outside {
		t.Errorf("over TLS: %d %s", status, body)
	}
	if status, body := fetch(t, phone, n.certs.LocalURL()+"/healthz"); status != http.StatusOK {
		t.Errorf("without TLS at this machine: %d %s", status, body)
	}
	// A visitor from this machine may come through a proxy; only the kiosk's own listener identifies the kiosk.
	if status, _ := fetch(t, phone, n.certs.LocalURL()+"/v1/mesh"); status != http.StatusUnauthorized {
		t.Errorf("a visitor of the public listener is taken for somebody at the machine: %d", status)
	}
	status, body = fetch(t, http.DefaultClient, n.server.KioskURL()+"/v1/mesh")
	if status != http.StatusOK || !strings.Contains(body, `"certificate_until"`) || !strings.Contains(body, n.server.KioskURL()) {
		t.Errorf("at the kiosk: %d %s", status, body)
	}
	strange := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: x509.NewCertPool()}}}
	if _, err := strange.Get("https://" + n.server.Addr().String()); err == nil {
		t.Error("a browser that trusts nobody opened the page")
	}
	if status, _ := fetch(t, phone, outside+"/healthz"); status != http.StatusOK {
		t.Errorf("after a refused handshake: %d", status)
	}
}

// Another program uses the kiosk's port: alarms work all the same, and the kiosk opens when the port is free.
func TestAKiosksPortThatIsTaken(t *testing.T) {
	other, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	n := realStation(t, func(c *Config) { c.Kiosk = other.Addr().String() })
	if status, body := fetch(t, http.DefaultClient, n.certs.LocalURL()+"/v1/mesh"); status != http.StatusOK || !strings.Contains(body, "The kiosk's address does not open") {
		t.Errorf("%d %s", status, body)
	}
}

// proxied puts a reverse proxy in front of a station: a bare one, or the one from the manual.
func proxied(t *testing.T, n *Node, bare bool) *httptest.Server {
	t.Helper()
	back, err := url.Parse(n.certs.LocalURL())
	if err != nil {
		t.Fatal(err)
	}
	p := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(back)
		if !bare {
			r.Out.Host = r.In.Host
			r.SetXForwarded()
			r.Out.Header.Set("X-Forwarded-Proto", "https")
		}
	}}
	if bare {
		p.Transport = oldProxy{back.Host}
	}
	s := httptest.NewServer(p)
	t.Cleanup(s.Close)
	return s
}

// oldProxy behaves like nginx by default: HTTP/1.0, its own host name, no headers.
type oldProxy struct{ to string }

func (o oldProxy) RoundTrip(r *http.Request) (*http.Response, error) {
	c, err := net.Dial("tcp", o.to)
	if err != nil {
		return nil, err
	}
	var body []byte
	if r.Body != nil {
		if body, err = io.ReadAll(r.Body); err != nil {
			return nil, err
		}
	}
	fmt.Fprintf(c, "%s %s HTTP/1.0\r\nHost: %s\r\nContent-Type: %s\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s",
		r.Method, r.URL.RequestURI(), o.to, r.Header.Get("Content-Type"), len(body), body)
	return http.ReadResponse(bufio.NewReader(c), r)
}

// One line of nginx in front of a demo must not give anybody a dispatcher's token.
func TestADemoBehindAProxyLetsNobodyIn(t *testing.T) {
	n := realStation(t, func(c *Config) { c.Demo, c.Kiosk = true, "" })
	signIn := func(at string) int {
		res, err := http.Post(at+"/v1/session", "application/json", strings.NewReader(`{"person":"disp-li"}`))
		if err != nil {
			t.Fatal(err)
		}
		defer res.Body.Close()
		return res.StatusCode
	}
	if got := signIn(n.certs.LocalURL()); got != http.StatusOK {
		t.Fatalf("at the machine: %d", got)
	}
	for _, bare := range []bool{true, false} {
		at := proxied(t, n, bare).URL
		if got := signIn(at); got != http.StatusForbidden {
			t.Errorf("through a proxy, bare %v: %d", bare, got)
		}
		if status, _ := fetch(t, http.DefaultClient, at+"/v1/people"); status != http.StatusForbidden {
			t.Errorf("who there is, through a proxy, bare %v: %d", bare, status)
		}
	}
}

// The proxy from the manual: pages and sockets work, and nobody counts as local.
func TestAStationBehindAProxy(t *testing.T) {
	const outside = "https://hancun-post.yongqing.example"
	n := realStation(t, func(c *Config) { c.URL = outside })
	at := proxied(t, n, false).URL
	if status, body := fetch(t, http.DefaultClient, at+"/v1/stations"); status != http.StatusOK || !strings.Contains(body, outside) {
		t.Errorf("%d %s", status, body)
	}
	if status, _ := fetch(t, http.DefaultClient, at+"/v1/mesh"); status != http.StatusUnauthorized {
		t.Errorf("a visitor through the proxy is taken for somebody at the machine: %d", status)
	}
	ws, res, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(at, "http")+"/v1/live", http.Header{"Origin": {outside}})
	if err != nil {
		t.Fatalf("the live link: %v %v", err, res)
	}
	ws.Close()
	if _, res, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(at, "http")+"/v1/live", http.Header{"Origin": {"https://evil.example"}}); err == nil || res.StatusCode != http.StatusForbidden {
		t.Errorf("another page's live link: %v", err)
	}
	// A proxy in front of the kiosk's listener by mistake must not open the kiosk to the network.
	kiosk, err := url.Parse(n.server.KioskURL())
	if err != nil {
		t.Fatal(err)
	}
	wrong := httptest.NewServer(httputil.NewSingleHostReverseProxy(kiosk))
	defer wrong.Close()
	if status, _ := fetch(t, http.DefaultClient, wrong.URL+"/v1/mesh"); status != http.StatusUnauthorized {
		t.Errorf("through the kiosk's listener: %d", status)
	}
}

func put(t *testing.T, path string, b []byte) {
	t.Helper()
	if err := os.WriteFile(path, b, 0o600); err != nil {
		t.Fatal(err)
	}
}
