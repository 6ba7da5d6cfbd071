package certs

import (
	"crypto/x509"
	"path/filepath"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/acme"
	"hivemesh/node/internal/host/config"
)

// acmeDir holds the ACME account's key and the state of the last order. The certificate itself is in webFile.
const acmeDir = "acme"

// newACME returns what orders this station's certificate, or nil if ACME is not configured.
func (st *Store) newACME(roots *x509.CertPool) *acme.Manager {
	set := st.cfg.Certificate
	if set.ACME == "" {
		return nil
	}
	return acme.New(acme.Config{
		Settings: acme.Settings{Name: config.HostOf(st.cfg.URL), Directory: set.ACME, Email: set.ACMEEmail, Binding: set.ACMEBinding, DNSHook: set.ACMEDNS},
		Dir:      filepath.Join(st.cfg.Dir, acmeDir),
		Current:  st.Shown,
		Install:  st.certificate.use,
		Now:      func() time.Time { return st.peer.Now() }, // the peer starts later
		Roots:    roots,
		Log:      st.log.Named("acme"),
	})
}

// acmeWarnings says why the certificate is missing or was not renewed.
func (st *Store) acmeWarnings() []alerts.Text {
	problem, shown := st.acme.Warning(), st.certificate.shown.Load()
	switch {
	case shown == nil && problem.En == "":
		problem = alerts.Textf("正在向 %s 申请", "it is being ordered from %s", acme.Authority(st.cfg.Certificate.ACME))
		fallthrough
	case shown == nil:
		return []alerts.Text{alerts.Textf("证书：还没有，手机和其他电脑打不开本站；站点屏和站点之间不受影响。%s",
			"certificate: none yet, so phones and other PCs cannot open this station; its kiosk and the other stations work. ACME: %s", problem)}
	case problem.En != "":
		return []alerts.Text{alerts.Textf("证书：没有续上，现在这张 %s 到期。%s", "certificate: not renewed; the one in use ends on %s. ACME: %s", shown.Leaf.NotAfter.Format(time.DateOnly), problem)}
	}
	return nil
}
