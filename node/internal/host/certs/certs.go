// Package certs obtains and renews a station's certificates: the one that browsers see, from files, from the county or by
// ACME, and the one for the mesh. Where the county's authority is, it issues them to other stations. It never opens a port.
//
// The rule not to break: a broken certificate never replaces a working one, and a station without any starts all the same.
package certs

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/acme"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

// Peer is what this package needs of the cluster.
type Peer interface {
	Now() time.Time
	TimeDispute() (time.Time, bool)
	Members() []gossip.Member
	SetHTTP(url string)
	RequestWebCert(ctx context.Context, from alerts.StationID, ask trust.WebCertRequest) (trust.WebCertResponse, error)
}

// Config is what a Store is made of.
type Config struct {
	Station   config.Station
	Self      trust.Who
	Cert      *x509.Certificate // for the mesh, as the station joined with it
	Addr      net.Addr          // where the station's pages are served
	Keyring   *trust.Keyring
	Authority *trust.Authority // nil: it is not at this station
	Wall      func() time.Time // the clock until the cluster is open
	Roots     *x509.CertPool   // verify an ACME directory's server; nil: the system's
	Monitor   *monitor.Monitor

	// Predecessors returns the stations whose place a station has taken, the latest first. It is called once the cluster opens.
	Predecessors func(trust.Who) []alerts.StationID
}

// Store holds a station's certificates.
type Store struct {
	cfg       config.Station
	self      trust.Who
	firstCert *x509.Certificate
	addr      net.Addr
	keyring   *trust.Keyring
	authority *trust.Authority
	peer      Peer
	monitor   *monitor.Monitor
	log       *zap.Logger

	predecessors func(trust.Who) []alerts.StationID

	certificate *certificate
	acme        *acme.Manager            // nil: the certificate does not come by ACME
	handedOut   atomic.Pointer[[]Status] // certificates for other stations, as last read
	webRoot     atomic.Pointer[trust.WebRoot]

	ctx     context.Context // ends at Close
	cancel  context.CancelFunc
	running sync.WaitGroup
}

// New loads the certificates that the station has. The cluster needs URL and Issuer before it exists, so SetPeer follows.
func New(cfg Config) *Store {
	st := &Store{
		cfg: cfg.Station, self: cfg.Self, firstCert: cfg.Cert, addr: cfg.Addr, keyring: cfg.Keyring, authority: cfg.Authority,
		monitor: cfg.Monitor, log: cfg.Monitor.Log(), predecessors: cfg.Predecessors,
	}
	st.ctx, st.cancel = context.WithCancel(context.Background())
	st.certificate = newCertificate(st.cfg, cfg.Wall, st.log)
	st.acme = st.newACME(cfg.Roots)
	st.openWebAuthority()
	return st
}

// SetPeer must be called before the cluster opens.
func (st *Store) SetPeer(p Peer) { st.peer = p }

// Start renews the certificates until Close, and announces a changed URL. The cluster must be open.
func (st *Store) Start() {
	st.report()
	st.certificate.now = st.peer.Now
	st.certificate.onChange = func() { st.peer.SetHTTP(st.URL()) }
	if st.cfg.Demo {
		return
	}
	for _, keep := range []func(context.Context){st.certificate.watch, st.keepCertificateNew, st.keepIdentityNew, st.watchHandedOut} {
		st.running.Go(func() { keep(st.ctx) })
	}
}

// StartACME orders and renews the certificate until Close, if it comes by ACME. The station must be serving already: the
// authority connects to it.
func (st *Store) StartACME() {
	if st.acme != nil {
		st.running.Go(func() { st.acme.Run(st.ctx) })
	}
}

// Close ends what Start and StartACME began.
func (st *Store) Close() error {
	st.cancel()
	st.running.Wait()
	return nil
}

// Secure returns the TLS configuration for browsers, and the station's handler with the answers to ACME's challenges added.
func (st *Store) Secure(h http.Handler) (*tls.Config, http.Handler) {
	secure := &tls.Config{MinVersion: tls.VersionTLS12, NextProtos: []string{"http/1.1"}, GetCertificate: st.certificate.get}
	if st.acme != nil {
		h, secure.GetConfigForClient = st.acme.Handler(h), st.acme.ConfigForClient
	}
	return secure, h
}

// Shown returns the certificate that browsers see; nil: there is none.
func (st *Store) Shown() *x509.Certificate {
	if shown := st.certificate.shown.Load(); shown != nil {
		return shown.Leaf
	}
	return nil
}
