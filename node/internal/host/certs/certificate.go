package certs

import (
	"bytes"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/textfile"
)

const (
	// webFile stores the certificate in use with its key, so that an unreadable source file or an absent centre does
	// not lock phones out after a restart.
	webFile = "web.pem"
	// certificateEvery is how often the certificate files are checked for changes.
	certificateEvery = 10 * time.Second
	// expirySoon is when the station warns that a certificate was not renewed. For shorter-lived ones it warns in the
	// last quarter of their life: those of 90 days are usually renewed 30 days before their end.
	expirySoon = 30 * 24 * time.Hour
)

var errNoCertificate = errors.New("this station has no certificate yet")

// certificate is what this station presents to browsers: the configured files, reloaded when they change, or what the
// county or an ACME authority issued. A broken certificate never replaces a working one.
type certificate struct {
	files      config.Certificate
	storedFile string // copy of the certificate in use
	host       string // host name in the configured URL; "" accepts any name
	now        func() time.Time
	log        *zap.Logger
	onChange   func() // called when another certificate is in use
	shown      atomic.Pointer[tls.Certificate]

	mu       sync.Mutex
	filesSum [sha256.Size]byte // hash of the files when last read

	errMu     sync.Mutex // not mu, which is held while writing: a disk that hangs must still be reported
	fileErr   error      // why the files are not in use
	countyErr error      // why the county issued no newer one
}

// newCertificate loads the stored and the configured certificate. now is used until the cluster provides the county's
// time.
func newCertificate(cfg config.Station, now func() time.Time, log *zap.Logger) *certificate {
	c := &certificate{
		files: cfg.Certificate, storedFile: filepath.Join(cfg.Dir, webFile), host: config.HostOf(cfg.URL),
		now: now, log: log.Named("certificate"), onChange: func() {},
	}
	if b, err := os.ReadFile(c.storedFile); err == nil {
		if old, err := tls.X509KeyPair(b, b); err == nil {
			c.shown.Store(&old)
		}
	}
	c.reload()
	return c
}

// ReadCertificate reloads the certificate files now, or has a failed ACME order repeated in the background.
func (st *Store) ReadCertificate() {
	st.certificate.reload()
	if st.acme != nil {
		st.acme.Retry()
	}
}

// get implements tls.Config.GetCertificate.
func (c *certificate) get(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	if shown := c.shown.Load(); shown != nil {
		return shown, nil
	}
	return nil, errNoCertificate
}

// reload reads the configured files and uses them if they changed and are not worse than the certificate in use.
func (c *certificate) reload() {
	if c.files.Cert == "" {
		return
	}
	cert, err := textfile.Read(c.files.Cert) // Windows editors may add a BOM or write UTF-16
	key, keyErr := textfile.Read(c.files.Key)
	err = errors.Join(err, keyErr)
	sum := sha256.Sum256(fmt.Appendf(nil, "%x %x %v", cert, key, err))
	c.mu.Lock()
	defer c.mu.Unlock()
	if sum == c.filesSum {
		return
	}
	c.filesSum = sum
	if err == nil {
		if err = c.useLocked([]byte(cert), []byte(key)); err != nil {
			err = alerts.Mistakef("%s 和 %s：%v", "%s with %s: %v", c.files.Cert, c.files.Key, err)
		}
	}
	c.errMu.Lock()
	c.fileErr = err
	c.errMu.Unlock()
	if err != nil {
		c.log.Warn("new certificate refused; the previous one stays in use", zap.Error(err))
	}
}

// use installs a certificate issued by the county or by ACME.
func (c *certificate) use(cert, key []byte) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.useLocked(cert, key)
}

// setCountyErr stores why the county issued no certificate; nil clears it.
func (c *certificate) setCountyErr(why error) {
	c.errMu.Lock()
	defer c.errMu.Unlock()
	c.countyErr = why
}

// useLocked installs a certificate and stores a copy. The caller holds mu.
func (c *certificate) useLocked(cert, key []byte) error {
	pair, err := tls.X509KeyPair(cert, key)
	if err != nil {
		return alerts.Mistakef("证书和私钥不配套，或不是 PEM 格式（%v）", "%v", err)
	}
	old := c.shown.Load()
	if old != nil && bytes.Equal(old.Leaf.Raw, pair.Leaf.Raw) {
		c.shown.Store(&pair) // the intermediate certificates may have changed
		return nil
	}
	if err := c.problem(&pair); err != nil && old != nil && c.problem(old) == nil {
		return err
	}
	c.shown.Store(&pair)
	if err := disk.WriteFile(c.storedFile, bytes.Join([][]byte{cert, key}, []byte("\n")), 0o600); err != nil {
		c.log.Warn("certificate not stored for the next start", zap.Error(err))
	}
	c.log.Info("new certificate in use", zap.Strings("names", pair.Leaf.DNSNames), zap.String("until", pair.Leaf.NotAfter.Format(time.DateOnly)))
	c.onChange()
	return nil
}

// problem says why browsers would refuse the certificate regardless of its issuer, or nil. A start date in the future
// only means that this clock is behind.
func (c *certificate) problem(pair *tls.Certificate) error {
	if end := pair.Leaf.NotAfter; c.now().After(end) {
		return alerts.Mistakef("它已于 %s 过期", "it expired on %s", end.Format(time.DateOnly))
	}
	if err := pair.Leaf.VerifyHostname(c.host); c.host != "" && err != nil {
		return alerts.Mistakef("它不是发给 %[1]s 的", "%[2]v", c.host, err)
	}
	return nil
}

// name returns the DNS name under which people reach this station: the one that begins with its id, else its id under
// a wildcard, else the first. Several stations may share a certificate, and a wildcard usually comes with the bare domain.
// The county's web authority makes a certificate out to the id, and puts the name of the place's first machine first.
func (c *certificate) name(station string) string {
	shown := c.shown.Load()
	if shown == nil || len(shown.Leaf.DNSNames) == 0 {
		return ""
	}
	if shown.Leaf.Subject.CommonName == station {
		return strings.ToLower(shown.Leaf.DNSNames[0])
	}
	for _, want := range []string{station, "*"} {
		for _, name := range shown.Leaf.DNSNames {
			if label, domain, ok := strings.Cut(name, "."); ok && strings.EqualFold(label, want) {
				return strings.ToLower(station + "." + domain)
			}
		}
	}
	return strings.ToLower(shown.Leaf.DNSNames[0])
}

// missingWarning says that there is no certificate, and why the county issued none.
func (c *certificate) missingWarning() alerts.Text {
	text := alerts.Text{
		Zh: "证书：还没有，手机和其他电脑打不开本站；站点屏和站点之间不受影响。请在 station.yaml 里设置 certificate（acme，或 cert 和 key），或由本县统一发放（hive authority web）",
		En: "certificate: none yet, so phones and other PCs cannot open this station; its kiosk and the other stations work. " +
			"Set certificate in station.yaml (acme, or cert and key), or have the county hand one out (hive authority web)",
	}
	if _, err := c.failures(); err != nil {
		return alerts.Textf("%s。已向县里申请：%v", "%s. Asked there: %v", text, err)
	}
	return text
}

// failures returns why the files are not in use, and why the county issued no newer certificate.
func (c *certificate) failures() (files, county error) {
	c.errMu.Lock()
	defer c.errMu.Unlock()
	return c.fileErr, c.countyErr
}

// warnings reports broken files and a certificate that is invalid or about to expire.
func (c *certificate) warnings() (out []alerts.Text) {
	shown := c.shown.Load()
	if fileErr, _ := c.failures(); fileErr != nil {
		effect := alerts.Textf("手机和其他电脑打不开本站", "phones and other PCs cannot open this station")
		if shown != nil {
			effect = alerts.Textf("继续用原来的证书，到 %s 为止", "the one before goes on, until %s", shown.Leaf.NotAfter.Format(time.DateOnly))
		}
		out = append(out, alerts.Textf("证书：%v；%s", "certificate: %v; %s", fileErr, effect))
	}
	if shown == nil {
		return out
	}
	if err := c.problem(shown); err != nil {
		out = append(out, alerts.Textf("证书：浏览器不认，%v", "certificate: browsers refuse it: %v", err))
	} else if expiresSoon(shown.Leaf, c.now()) {
		out = append(out, alerts.Textf("证书：%s 到期，还有 %d 天，至今没有续期", "certificate: it expires on %s, in %d days, and nothing has renewed it", shown.Leaf.NotAfter.Format(time.DateOnly), daysLeft(shown.Leaf, c.now())))
	}
	return out
}

// expiresSoon reports whether a certificate should have been renewed by now.
func expiresSoon(c *x509.Certificate, now time.Time) bool {
	return c.NotAfter.Sub(now) < min(expirySoon, c.NotAfter.Sub(c.NotBefore)/4)
}

func daysLeft(c *x509.Certificate, now time.Time) int {
	return int(c.NotAfter.Sub(now).Round(24*time.Hour) / (24 * time.Hour))
}

// watch reloads changed files until ctx ends.
func (c *certificate) watch(ctx context.Context) {
	if c.files.Cert == "" {
		return
	}
	for tick := time.NewTicker(certificateEvery); ; {
		select {
		case <-tick.C:
			c.reload()
		case <-ctx.Done():
			tick.Stop()
			return
		}
	}
}
