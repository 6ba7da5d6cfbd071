package listen

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"

	"hivemesh/cluster/memnet"
	"hivemesh/node/internal/host/certs/certstest"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

const village = "xinzhuang.yongqing.example"

type kioskMark struct{}

// station answers each request with how it arrived.
type station struct {
	*Server
	t       *testing.T
	browser *http.Client
}

func serve(t *testing.T, cfg config.Station, listen Func, dial func(ctx context.Context, network, addr string) (net.Conn, error)) station {
	t.Helper()
	ca, roots := certstest.NewIssuer(t), x509.NewCertPool()
	roots.AddCert(ca.Cert)
	files := config.Certificate{Cert: filepath.Join(t.TempDir(), "web.crt"), Key: filepath.Join(t.TempDir(), "web.key")}
	ca.Write(files, time.Now().AddDate(0, 2, 0), village)
	pair, err := tls.LoadX509KeyPair(files.Cert, files.Key)
	if err != nil {
		t.Fatal(err)
	}
	s, err := Open(cfg, listen, monitor.New("xinzhuang", zap.NewNop()))
	if err != nil {
		t.Fatal(err)
	}
	how := func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, "tls %v, kiosk %v", r.TLS != nil, r.Context().Value(kioskMark{}) != nil)
	}
	ended := make(chan error, 1)
	stop := s.Serve(context.WithValue(context.Background(), kioskMark{}, true), http.HandlerFunc(how), &tls.Config{Certificates: []tls.Certificate{pair}}, ended)
	t.Cleanup(func() {
		if err := errors.Join(stop(), <-ended, s.Close()); err != nil {
			t.Errorf("stop: %v", err)
		}
	})
	return station{s, t, &http.Client{Transport: &http.Transport{
		DialContext: dial, DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: roots, ServerName: village},
	}}}
}

// serveInMemory is serve in virtual time.
func serveInMemory(t *testing.T, box *memnet.Host) station {
	t.Helper()
	return serve(t, config.Station{HTTP: ":8080", Kiosk: config.DefaultKiosk},
		func(_, addr string) (net.Listener, error) { return box.Listen(addr) },
		func(ctx context.Context, _, addr string) (net.Conn, error) { return box.Dial(ctx, addr) })
}

func (s station) answers(url, want string) {
	s.t.Helper()
	resp, err := s.browser.Get(url)
	if err != nil {
		s.t.Fatal(err)
	}
	defer resp.Body.Close()
	if got, err := io.ReadAll(resp.Body); err != nil || string(got) != want {
		s.t.Errorf("%s: %q (%v), want %q", url, got, err, want)
	}
}

// On real sockets, whose first byte is peeked at by a system call. Both addresses are loopback: that alone makes no kiosk.
func TestOnePortTakesTLSAndPlainHTTPAndNeitherIsTheKiosk(t *testing.T) {
	s := serve(t, config.Station{HTTP: "127.0.0.1:0", Kiosk: "127.0.0.1:0"}, net.Listen, nil)
	s.answers("https://"+s.Addr().String(), "tls true, kiosk false")
	s.answers("http://"+s.Addr().String(), "tls false, kiosk false")
	s.answers(s.KioskURL(), "tls false, kiosk true")
}

func TestASilentClientDelaysNobodyAndIsDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		box := memnet.New(1).Host("xinzhuang")
		s, start := serveInMemory(t, box), time.Now()
		silent, err := box.Dial(t.Context(), s.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer silent.Close()
		s.answers("https://"+s.Addr().String(), "tls true, kiosk false")
		s.answers("http://"+s.Addr().String(), "tls false, kiosk false")
		if waited := time.Since(start); waited > time.Second {
			t.Errorf("the others waited for %v", waited)
		}
		if _, err := silent.Read(make([]byte, 1)); err == nil || time.Since(start).Round(time.Second) != firstByteTimeout {
			t.Errorf("the silent one got %v after %v", err, time.Since(start))
		}
	})
}

func TestABusyKioskPortIsTakenOnceItIsFree(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		box := memnet.New(1).Host("xinzhuang")
		other, err := box.Listen(config.DefaultKiosk)
		if err != nil {
			t.Fatal(err)
		}
		s := serveInMemory(t, box)
		time.Sleep(3 * kioskRetry / 2)
		s.answers("https://"+s.Addr().String(), "tls true, kiosk false")
		if w := s.monitor.Warnings(); len(w) != 1 || !strings.HasPrefix(w[0], "The kiosk's address does not open") || s.KioskURL() != "" {
			t.Errorf("while the port is busy: warnings %q, kiosk at %q", w, s.KioskURL())
		}

		other.Close()
		time.Sleep(kioskRetry)
		s.answers(s.KioskURL(), "tls false, kiosk true")
		if w := s.monitor.Warnings(); len(w) > 0 {
			t.Errorf("once it is free: %q", w)
		}
	})
}
