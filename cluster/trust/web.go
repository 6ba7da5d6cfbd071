package trust

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
)

// WebAuthority is the county's certificate authority for browsers, where its stations have no public certificates:
// office PCs install its root. It can sign only names under one domain; the root itself is limited to that, so a stolen
// key is of no use elsewhere. Its key is stored beside the county's authority, whose Ed25519 key browsers do not
// support.
type WebAuthority struct {
	Domain string
	Root   *x509.Certificate

	key *ecdsa.PrivateKey
}

// The web authority's files, in the directory of the county's authority.
const (
	webRootFile = "web-root.crt"
	webKeyFile  = "web-root.key"
)

const (
	webRootLife = 10 * 365 * 24 * time.Hour
	// webLeafLife is the longest lifetime that browsers accept (398 days), less a day of backdating and one to spare.
	webLeafLife = 396 * 24 * time.Hour
	// backdated is how far a browser's clock may be behind when a certificate is new.
	backdated = 24 * time.Hour
	forWebCA  = "web authority\x00" // prefix of what the county's authority signs for the root
)

// ErrOtherDomain says that the county has a web authority for another domain.
var ErrOtherDomain = alerts.Mistakef("本县的根证书是为另一个域名签发的", "the county's web authority is for another domain")

// domainName requires at least two labels: no authority may sign for a whole top-level domain.
var domainName = regexp.MustCompile(`^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z][a-z0-9-]{0,61}[a-z0-9]$`)

// CreateWebAuthority returns the web authority for a domain, and creates it if there is none. If there is one for
// another domain, it returns ErrOtherDomain. With replace it always creates a new one, also for the same domain: office
// PCs have to install the new root then.
func (a *Authority) CreateWebAuthority(domain string, replace bool) (*WebAuthority, error) {
	domain = strings.ToLower(strings.Trim(domain, "."))
	if !domainName.MatchString(domain) || len(domain) > 180 {
		return nil, alerts.Mistakef("“%s”不是域名，请写成 yongqing.example 这样", "%q is not a domain such as yongqing.example", domain)
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	old, err := a.webAuthorityLocked()
	switch {
	case err == nil && !replace && old.Domain == domain:
		return old, nil
	case err == nil && !replace:
		return nil, fmt.Errorf("%w: %s", ErrOtherDomain, old.Domain)
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return nil, err
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	now, err := a.date()
	if err != nil {
		return nil, err
	}
	root, err := newWebRoot(a.County, domain, key, now)
	if err != nil {
		return nil, err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}
	// Key and root are in one file, so that a power failure cannot leave a root with another key.
	b := append(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}), pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root})...)
	if err := disk.WriteFile(filepath.Join(a.dir, webKeyFile), b, 0o600); err != nil {
		return nil, err
	}
	if err := writeCert(filepath.Join(a.dir, webRootFile), root); err != nil {
		return nil, err
	}
	return a.webAuthorityLocked()
}

// WebAuthority reads the web authority from disk, since a command may have created it while a station runs;
// fs.ErrNotExist if there is none.
func (a *Authority) WebAuthority() (*WebAuthority, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.webAuthorityLocked()
}

func (a *Authority) webAuthorityLocked() (*WebAuthority, error) {
	path := filepath.Join(a.dir, webKeyFile)
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	private, rest := pem.Decode(b)
	cert, _ := pem.Decode(rest)
	if private == nil || cert == nil {
		return nil, fmt.Errorf("%s: no key with a certificate", path)
	}
	key, err := x509.ParsePKCS8PrivateKey(private.Bytes)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	root, err := x509.ParseCertificate(cert.Bytes)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	ec, ok := key.(*ecdsa.PrivateKey)
	if !ok || !ec.PublicKey.Equal(root.PublicKey) || len(root.PermittedDNSDomains) != 1 {
		return nil, fmt.Errorf("%s: the key and the root do not belong together", path)
	}
	return &WebAuthority{Domain: root.PermittedDNSDomains[0], Root: root, key: ec}, nil
}

// newWebRoot creates a root certificate that is limited to one domain. Without the excluded IP ranges it could sign for
// any IP address, and without the extended key usage some systems would accept it for mail and programs.
func newWebRoot(county, domain string, key *ecdsa.PrivateKey, now time.Time) ([]byte, error) {
	every := func(ip net.IP) *net.IPNet { return &net.IPNet{IP: ip, Mask: make(net.IPMask, len(ip))} }
	t := &x509.Certificate{
		SerialNumber: serial(), Subject: pkix.Name{CommonName: "HiveMesh " + county + " web", Organization: []string{domain}},
		NotBefore: now.Add(-backdated), NotAfter: now.Add(webRootLife),
		IsCA: true, BasicConstraintsValid: true, MaxPathLenZero: true,
		KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageCRLSign, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		PermittedDNSDomainsCritical: true, PermittedDNSDomains: []string{domain},
		ExcludedIPRanges: []*net.IPNet{every(make(net.IP, net.IPv4len)), every(make(net.IP, net.IPv6len))},
	}
	return x509.CreateCertificate(rand.Reader, t, t, key.Public(), key)
}

// NameOf returns the host name that a station gets a certificate for.
func (w *WebAuthority) NameOf(s alerts.StationID) string { return string(s) + "." + w.Domain }

// NamesOf returns the host names of the stations that s replaced, and then its own.
func (w *WebAuthority) NamesOf(s alerts.StationID, replaced []alerts.StationID) (names []string) {
	for _, old := range replaced {
		names = append(names, w.NameOf(old))
	}
	return append(names, w.NameOf(s))
}

// Sign is SignSuccessor for a station that has replaced none.
func (w *WebAuthority) Sign(s alerts.StationID, request []byte, now time.Time) ([]byte, error) {
	return w.SignSuccessor(s, nil, request, now)
}

// SignSuccessor signs a station's certificate for the names of NamesOf and for the key of the request (PKCS #10, DER).
// It ignores everything else in the request.
func (w *WebAuthority) SignSuccessor(s alerts.StationID, replaced []alerts.StationID, request []byte, now time.Time) ([]byte, error) {
	r, err := x509.ParseCertificateRequest(request)
	if err == nil {
		err = r.CheckSignature()
	}
	if err != nil {
		return nil, fmt.Errorf("request for a certificate: %w", err)
	}
	if key, ok := r.PublicKey.(*ecdsa.PublicKey); !ok || key.Curve != elliptic.P256() {
		return nil, errors.New("request for a certificate: its key is not of P-256, which every browser knows")
	}
	t := &x509.Certificate{
		SerialNumber: serial(), Subject: pkix.Name{CommonName: string(s)}, DNSNames: w.NamesOf(s, replaced),
		NotBefore: now.Add(-backdated), NotAfter: now.Add(webLeafLife), BasicConstraintsValid: true,
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	return x509.CreateCertificate(rand.Reader, t, w.Root, r.PublicKey, w.key)
}

// IsCurrent reports whether a station's certificate needs no renewal: it is of this authority, for the station's name,
// and has a third of its lifetime left.
func (w *WebAuthority) IsCurrent(s alerts.StationID, der []byte, now time.Time) bool {
	c, err := x509.ParseCertificate(der)
	return err == nil && c.CheckSignatureFrom(w.Root) == nil && c.VerifyHostname(w.NameOf(s)) == nil &&
		c.NotAfter.Sub(now) > c.NotAfter.Sub(c.NotBefore)/3
}

// WebRoot is the web authority's root with a signature by the county's authority, so that any station can pass it on.
type WebRoot struct {
	DER []byte `cbor:"1,keyasint"`
	Sig []byte `cbor:"2,keyasint"`
}

// SignWebRoot signs the web authority's root.
func (a *Authority) SignWebRoot(w *WebAuthority) WebRoot {
	return WebRoot{DER: w.Root.Raw, Sig: a.SignBytes(append([]byte(forWebCA), w.Root.Raw...))}
}

// CheckWebRoot checks the signature and returns the root. The error wraps ErrSignature.
func (r *Keyring) CheckWebRoot(w WebRoot) (*x509.Certificate, error) {
	if err := r.VerifyRoot(append([]byte(forWebCA), w.DER...), w.Sig); err != nil {
		return nil, err
	}
	return x509.ParseCertificate(w.DER)
}
