package certs

import (
	"slices"
	"time"

	"hivemesh/node/internal/host/acme"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

// report registers what an operator sees of the certificates.
func (st *Store) report() {
	st.monitor.Trouble(st.troubles)
	st.monitor.Include("certificates.json", func() any { return st.Certificates() })
	st.monitor.Hide(hideSecrets)
	st.monitor.Gauge("hive_certificate_expires_seconds", "Until when the certificate that browsers see is good, as Unix time; 0: there is none.", func() float64 {
		if shown := st.Shown(); shown != nil {
			return float64(shown.NotAfter.Unix())
		}
		return 0
	})
	ofEach := func(name, help string, value func(Status) float64) {
		st.monitor.Gauges(name, help, []string{"use", "name"}, func(sample monitor.Sample) {
			for _, s := range slices.Concat(st.ownCertificates(), st.handedOutCertificates()) {
				sample(value(s), string(s.Use), s.Name)
			}
		})
	}
	ofEach("hive_certificate_not_after_seconds", "When a certificate ends, as Unix time, by use (web, mesh, webroot, other) and name; 0: it cannot be read.", func(s Status) float64 {
		if s.Error != "" {
			return 0 // a file that cannot be read raises the same alarm as an expired certificate
		}
		return float64(time.Time(s.Until).Unix())
	})
	ofEach("hive_certificate_overdue", "1 if a certificate cannot be read, or has less than 30 days and less than a quarter of its life left.", func(s Status) float64 {
		return monitor.Flag(s.Soon || s.Error != "")
	})
}

// Until returns when the first of this station's own certificates ends.
func (st *Store) Until() (first time.Time) {
	for _, s := range st.ownCertificates() {
		if until := time.Time(s.Until); s.Use != UseWebRoot && (first.IsZero() || until.Before(first)) {
			first = until
		}
	}
	return first
}

// hideSecrets takes out the path of the ACME directory, which may hold a password, and the contact, which is personal data.
func hideSecrets(cfg *config.Station) {
	cfg.Certificate.ACME = acme.Authority(cfg.Certificate.ACME)
	if cfg.Certificate.ACMEEmail != "" {
		cfg.Certificate.ACMEEmail = monitor.LeftOut
	}
}
