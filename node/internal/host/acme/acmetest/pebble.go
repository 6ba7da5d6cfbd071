// Package acmetest runs Pebble, Let's Encrypt's certificate authority for tests, inside a test's process.
//
// It is never part of the program. The one rule: Pebble resolves names at this package's own DNS server, which knows
// no address but 127.0.0.1, so its checks cannot leave the machine.
package acmetest

import (
	"crypto/x509"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/letsencrypt/pebble/v2/ca"
	"github.com/letsencrypt/pebble/v2/db"
	"github.com/letsencrypt/pebble/v2/va"
	"github.com/letsencrypt/pebble/v2/wfe"
	"github.com/miekg/dns"
)

// Life is how long Pebble's certificates are valid.
const Life = 45 * 24 * time.Hour

// Options say what stands for ports 443 and 80 of every name. 0 is a blocked port.
type Options struct {
	TLSPort, HTTPPort int
	KeyID, HMACKey    string // if set, new accounts need this binding
}

// Pebble is a running authority.
type Pebble struct {
	Directory string
	Roots     *x509.CertPool // of the directory's server and of issued certificates
	Zone      string         // a directory; each file is a TXT record, named as the record with its final dot
	Orders    atomic.Int32   // requests for a new order
	Offline   atomic.Bool    // connections break

	store *db.MemoryStore
}

// Start runs an authority until the test ends. The test cannot be parallel: Pebble reads the environment.
func Start(t *testing.T, o Options) *Pebble {
	t.Helper()
	for key, value := range map[string]string{"VA_NOSLEEP": "1", "VA_ALWAYS_VALID": "0", "WFE_NONCEREJECT": "0", "AUTHZREUSE": "0"} {
		t.Setenv("PEBBLE_"+key, value)
	}
	p := &Pebble{Roots: x509.NewCertPool(), Zone: t.TempDir(), store: db.NewMemoryStore()}
	if o.KeyID != "" {
		if err := p.store.AddExternalAccountKeyByID(o.KeyID, o.HMACKey); err != nil {
			t.Fatal(err)
		}
	}
	quiet := log.New(io.Discard, "", 0)
	issuer := ca.New(quiet, p.store, "", "ecdsa", 0, 1, map[string]ca.Profile{"default": {ValidityPeriod: uint64(Life / time.Second)}})
	checker := va.New(quiet, orBlocked(t, o.HTTPPort), orBlocked(t, o.TLSPort), true, p.serveDNS(t), p.store)
	front := wfe.New(quiet, p.store, checker, issuer, []string{"pebble.test"}, true, o.KeyID != "", 0, 0)
	handler := front.Handler()
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if p.Offline.Load() {
			panic(http.ErrAbortHandler)
		}
		if r.URL.Path == "/order-plz" {
			p.Orders.Add(1)
		}
		handler.ServeHTTP(w, r)
	}))
	server.Config.ErrorLog = quiet
	server.StartTLS()
	t.Cleanup(server.Close)
	p.Directory = server.URL + wfe.DirectoryPath
	p.Roots.AddCert(server.Certificate())
	p.Roots.AddCert(issuer.GetRootCert(0).Cert)
	return p
}

// Advise sets the window in which the authority wants a certificate renewed.
func (p *Pebble) Advise(t *testing.T, leaf *x509.Certificate, start, end time.Time) {
	t.Helper()
	info := fmt.Sprintf(`{"suggestedWindow":{"start":%q,"end":%q}}`, start.Format(time.RFC3339), end.Format(time.RFC3339))
	if err := p.store.SetARIResponse(leaf.SerialNumber, info); err != nil {
		t.Fatal(err)
	}
}

// Replaced reports whether an order named a certificate as the one that it replaces.
func (p *Pebble) Replaced(leaf *x509.Certificate) bool {
	order, err := p.store.GetOrderByIssuedSerial(fmt.Sprintf("%x", leaf.SerialNumber.Bytes()))
	if err != nil {
		return false
	}
	order.RLock()
	defer order.RUnlock()
	return order.IsReplaced
}

// orBlocked returns port, or for 0 one that hangs up on everybody. It stays open so that no other program gets it.
func orBlocked(t *testing.T, port int) int {
	if port != 0 {
		return port
	}
	l := listen(t)
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			c.Close()
		}
	}()
	return l.Addr().(*net.TCPAddr).Port
}

func listen(t *testing.T) net.Listener {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return l
}

// serveDNS returns the address of a name server that resolves every name to 127.0.0.1 and has the TXT records of Zone.
func (p *Pebble) serveDNS(t *testing.T) string {
	server := &dns.Server{Listener: listen(t), Handler: dns.HandlerFunc(func(w dns.ResponseWriter, r *dns.Msg) {
		reply, q := new(dns.Msg).SetReply(r), r.Question[0]
		header := dns.RR_Header{Name: q.Name, Rrtype: q.Qtype, Class: dns.ClassINET}
		if q.Qtype == dns.TypeA {
			reply.Answer = []dns.RR{&dns.A{Hdr: header, A: net.IPv4(127, 0, 0, 1)}}
		} else if b, err := os.ReadFile(filepath.Join(p.Zone, q.Name)); err == nil && q.Qtype == dns.TypeTXT {
			reply.Answer = []dns.RR{&dns.TXT{Hdr: header, Txt: strings.Fields(string(b))}}
		}
		_ = w.WriteMsg(reply) // Pebble reports a missing answer
	})}
	go func() { _ = server.ActivateAndServe() }() // ends with its listener
	return server.Listener.Addr().String()
}
