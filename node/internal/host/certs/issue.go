package certs

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	mrand "math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/retry"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/internal/host/config"
)

// webRootFile stores the root certificate of the county's web authority, signed by the county.
const webRootFile = "web-root"

const (
	// certificateRefresh is how often a station asks for a newer certificate. Ordinary ones are renewed a month
	// before they expire.
	certificateRefresh = 12 * time.Hour
	certificateAskMax  = 4 // stations asked per round
)

// certificateRetry is the wait after no station had a certificate. A handshake costs 3 KB, so a county without certificates
// costs each station a megabyte a day.
var certificateRetry = retry.Backoff{First: 15 * time.Second, Longest: 15 * time.Minute}

var errNoCertificateForStation = alerts.Mistakef("那里没有给本站的证书", "no certificate is stored here for this station")

// Issuer returns the handler for certificate requests of other stations, or nil if this station issues none.
func (st *Store) Issuer() func(alerts.StationID, trust.WebCertRequest) trust.WebCertResponse {
	if st.cfg.Demo || st.authority == nil && st.cfg.Certificate.Others == "" {
		return nil
	}
	return st.issueCertificate
}

// IssueDate returns the date for a new certificate, or why none is issued now.
func (st *Store) IssueDate() (time.Time, error) {
	if _, disputed := st.peer.TimeDispute(); disputed {
		return time.Time{}, alerts.Mistakef("全县的时间有分歧，暂不发证书：请校准派出所和中心的时钟，或请管理员在“站点”页确认时间",
			"no certificate is issued while the county's time is in dispute: set the clocks of the posts and centres, or have an admin confirm the time on the stations page")
	}
	return st.peer.Now(), nil
}

// issueCertificate answers a certificate request with the certificate file stored for that station or one that it replaced,
// else with one signed by the county's web authority.
func (st *Store) issueCertificate(s alerts.StationID, ask trust.WebCertRequest) (reply trust.WebCertResponse) {
	if ask.Identity {
		return st.issueIdentity(s)
	}
	reply.Root = st.webRoot.Load()
	var web *trust.WebAuthority
	if st.authority != nil {
		var err error
		if web, err = st.authority.WebAuthority(); err == nil {
			root := st.authority.SignWebRoot(web)
			reply.Root = &root
		} else if !errors.Is(err, fs.ErrNotExist) {
			st.log.Error("web authority is unreadable", zap.Error(err))
		}
	}
	if len(ask.Request) == 0 {
		return reply
	}
	who, _ := st.keyring.Who(s)
	who.Station = s
	replaced := st.replacedBy(who, "")
	pair, err := st.storedCertificateFor(s)
	for _, old := range slices.Backward(replaced) {
		if errors.Is(err, errNoCertificateForStation) {
			pair, err = st.storedCertificateFor(old)
		}
	}
	switch {
	case err == nil && bytes.Equal(pair.Certificate[0], ask.Leaf):
		return reply
	case err == nil:
		reply.Chain = pair.Certificate
		reply.Key, err = x509.MarshalPKCS8PrivateKey(pair.PrivateKey)
	case web != nil && web.IsCurrent(s, ask.Leaf, st.peer.Now()) && hasNames(ask.Leaf, web.NamesOf(s, replaced)):
		return reply
	case web != nil:
		var leaf []byte
		var now time.Time
		if now, err = st.IssueDate(); err == nil {
			leaf, err = web.SignSuccessor(s, replaced, ask.Request, now)
		}
		reply.Chain = [][]byte{leaf, web.Root.Raw} // with the root, so that people can inspect it
	}
	if err != nil {
		reply.Error, reply.Chain, reply.Key = err.Error(), nil, nil
		return reply
	}
	st.log.Info("certificate issued to another station", zap.String("to", string(s)))
	return reply
}

// storedCertificateFor loads the certificate of another station from STATION.crt and STATION.key.
func (st *Store) storedCertificateFor(s alerts.StationID) (tls.Certificate, error) {
	if st.cfg.Certificate.Others == "" {
		return tls.Certificate{}, errNoCertificateForStation
	}
	path := filepath.Join(st.cfg.Certificate.Others, string(s))
	pair, err := tls.LoadX509KeyPair(path+".crt", path+".key")
	if err == nil && st.peer.Now().After(pair.Leaf.NotAfter) {
		err = alerts.Mistakef("%s.crt 已于 %s 过期", "%s.crt expired on %s", path, pair.Leaf.NotAfter.Format(time.DateOnly))
	}
	if errors.Is(err, fs.ErrNotExist) {
		return pair, errNoCertificateForStation
	}
	if err != nil {
		st.log.Warn("stored certificate for another station cannot be issued", zap.String("station", string(s)), zap.Error(err))
	}
	return pair, err
}

// AsksTheCounty reports whether people reach this station over the network without a configured certificate.
func (st *Store) AsksTheCounty() bool { return st.cfg.AsksTheCounty() }

// keepCertificateNew requests this station's certificate and the web authority's root periodically until ctx ends.
func (st *Store) keepCertificateNew(ctx context.Context) {
	backoff, failures := certificateRetry, 0
	if !st.AsksTheCounty() {
		backoff.Longest = certificateRefresh // only the root certificate is requested, and that is not urgent
	}
	for wait := time.Second; ; {
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
		if err := st.requestCertificate(ctx, failures*certificateAskMax); err != nil {
			st.certificate.setCountyErr(err)
			st.log.Debug("no station issued a certificate; retrying", zap.Error(err))
			failures++
			wait = backoff.After(failures)
		} else {
			st.certificate.setCountyErr(nil)
			wait, failures = certificateRefresh, 0
			if shown := st.certificate.shown.Load(); st.AsksTheCounty() && shown != nil && st.certificate.problem(shown) != nil {
				wait = backoff.Longest // the issuer may be upgraded, or learn whose place this station has
			}
		}
		wait += mrand.N(wait / 4)
	}
}

// requestCertificate asks this station itself, then certificateAskMax others starting at index first. nil means that
// the present certificate is up to date.
func (st *Store) requestCertificate(ctx context.Context, first int) error {
	ask, key, err := st.certificateRequest()
	if err != nil {
		return err
	}
	if answer := st.Issuer(); answer != nil {
		if err = st.acceptCertificate(st.self.Station, answer(st.self.Station, ask), key); err == nil {
			return nil
		}
	}
	others := st.certificateSources()
	for n := range min(certificateAskMax, len(others)) {
		s := others[(first+n)%len(others)]
		reply, dial := st.peer.RequestWebCert(ctx, s, ask)
		if dial != nil { // most stations issue none and refuse the handshake
			err = cmp.Or(err, error(errNoCertificateForStation))
			continue
		}
		if err = st.acceptCertificate(s, reply, key); err == nil {
			return nil
		}
		err = fmt.Errorf("%s: %w", s, err)
	}
	return cmp.Or(err, error(errNoCertificateForStation))
}

// certificateRequest builds the request and the key that the new certificate is for.
func (st *Store) certificateRequest() (ask trust.WebCertRequest, key *ecdsa.PrivateKey, err error) {
	if !st.AsksTheCounty() {
		return ask, nil, nil
	}
	if key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader); err != nil {
		return ask, nil, err
	}
	if shown := st.certificate.shown.Load(); shown != nil {
		ask.Leaf = shown.Certificate[0]
	}
	ask.Request, err = x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{}, key)
	return ask, key, err
}

// certificateSources returns the live stations, most likely issuers first: the configured seeds, then posts and
// centres.
func (st *Store) certificateSources() (out []alerts.StationID) {
	rank := func(m gossip.Member) int {
		switch {
		case slices.Contains(st.cfg.Seeds, m.Mesh):
			return 0
		case m.Kind.Trusted():
			return 1
		}
		return 2
	}
	members := slices.DeleteFunc(slices.Clone(st.peer.Members()), func(m gossip.Member) bool { return !m.Alive || m.Station == st.self.Station })
	slices.SortStableFunc(members, func(a, b gossip.Member) int { return rank(a) - rank(b) })
	for _, m := range members {
		out = append(out, m.Station)
	}
	return out
}

// acceptCertificate stores what another station issued. nil also means that it has nothing newer.
func (st *Store) acceptCertificate(from alerts.StationID, reply trust.WebCertResponse, key *ecdsa.PrivateKey) error {
	if reply.Root != nil {
		if err := st.storeWebRoot(*reply.Root); err != nil {
			return err
		}
	}
	if reply.Error != "" {
		return errors.New(reply.Error)
	}
	if len(reply.Chain) == 0 {
		return nil
	}
	private := reply.Key
	if len(private) > 0 {
		// The issuer knows the key it sends. Only posts and centres may: they could read this station's pages anyway.
		if kind, ok := st.keyring.Kind(from); !ok || !kind.Trusted() {
			return fmt.Errorf("certificates with a private key are accepted from posts and centres only, not from a %s", kind)
		}
	} else {
		var err error
		if private, err = x509.MarshalPKCS8PrivateKey(key); err != nil {
			return err
		}
	}
	var chain bytes.Buffer
	for _, der := range reply.Chain {
		if err := pem.Encode(&chain, &pem.Block{Type: "CERTIFICATE", Bytes: der}); err != nil {
			return err
		}
	}
	return st.certificate.use(chain.Bytes(), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}))
}

// storeWebRoot verifies and stores the web authority's root certificate, which office PCs download here.
func (st *Store) storeWebRoot(w trust.WebRoot) error {
	if _, err := st.keyring.CheckWebRoot(w); err != nil {
		return fmt.Errorf("the county's web authority: %w", err)
	}
	if old := st.webRoot.Swap(&w); old != nil && bytes.Equal(old.DER, w.DER) {
		return nil
	}
	b, err := wire.Canonical.Marshal(w)
	if err == nil {
		err = disk.WriteFile(filepath.Join(st.cfg.Dir, webRootFile), b, 0o600)
	}
	if err != nil {
		st.log.Warn("root certificate of the web authority not stored", zap.Error(err))
	}
	return nil
}

// loadWebRoot loads the root certificate that storeWebRoot wrote.
func (st *Store) loadWebRoot() {
	b, err := os.ReadFile(filepath.Join(st.cfg.Dir, webRootFile))
	var w trust.WebRoot
	if err == nil {
		err = wire.Strict.Unmarshal(b, &w)
	}
	if err == nil {
		_, err = st.keyring.CheckWebRoot(w)
	}
	if err == nil {
		st.webRoot.Store(&w)
	} else if !errors.Is(err, fs.ErrNotExist) {
		st.log.Warn("stored root certificate of the web authority is unreadable; requesting it again", zap.Error(err))
	}
}

// WebRoot returns the web authority's root certificate, or nil if it is unknown.
func (st *Store) WebRoot() []byte {
	if w := st.webRoot.Load(); w != nil {
		return w.DER
	}
	return nil
}

// openWebAuthority creates the county's web authority at the station that has the county's authority, for the domain
// of that station's URL.
func (st *Store) openWebAuthority() {
	st.loadWebRoot()
	domain, ok := strings.CutPrefix(config.HostOf(st.cfg.URL), string(st.self.Station)+".")
	if st.authority == nil || st.cfg.Demo || !ok {
		return
	}
	if _, err := st.authority.WebAuthority(); !errors.Is(err, fs.ErrNotExist) {
		return
	}
	if _, err := st.authority.CreateWebAuthority(domain, false); err != nil {
		st.log.Warn("web authority not created", zap.Error(err))
		return
	}
	st.log.Info("web authority created", zap.String("domain", domain))
}
