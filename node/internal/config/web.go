package config

import (
	"fmt"
	"net/mail"
	"net/netip"
	"net/url"
	"path/filepath"
	"strings"
	"unicode"

	"hivemesh/node/internal/acme"
)

// checkWeb lists the mistakes in the keys url, certificate and kiosk.
func (c Station) checkWeb() (errs []error) {
	bad := func(format string, a ...any) { errs = append(errs, fmt.Errorf(format, a...)) }
	if c.URL != "" {
		if err := checkURL(c.URL); err != nil {
			bad("url: %w", err)
		}
	}
	for key, given := range map[string]bool{"url": c.URL != "", "certificate": c.Certificate != Certificate{}} {
		if c.Demo && given {
			bad("%s: a demo does not check who signs in, so it is for this machine only; leave %[1]s out, or set demo to false", key)
		}
	}
	if (c.Certificate.Cert == "") != (c.Certificate.Key == "") {
		bad("certificate: cert and key go together: set both, or neither")
	}
	errs = append(errs, c.checkACME()...)
	if c.Kiosk != "" && c.Kiosk != NoKiosk {
		if err := checkAddr(c.Kiosk); err != nil {
			bad("kiosk: %w", err)
		} else if !IsLoopback(c.Kiosk) {
			bad("kiosk: every request to %s is trusted as the station's own kiosk, so it must be loopback: 127.0.0.1:%s, or %s", c.Kiosk, PortOf(c.Kiosk), NoKiosk)
		}
	}
	return errs
}

// checkURL refuses a URL that cannot be a station's public address.
func checkURL(raw string) error {
	u, err := url.Parse(raw)
	if err != nil || u.Hostname() == "" || u.Opaque != "" {
		return fmt.Errorf("%q is not an address such as https://xinzhuang.yongqing.example", raw)
	}
	if u.Scheme != "https" {
		return fmt.Errorf("%q: browsers allow location, camera and stored keys only on https pages; begin it with https://", raw)
	}
	if strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "" || u.User != nil {
		return fmt.Errorf("%q: a station needs its own name or port; remove everything after the name and port", raw)
	}
	if _, err := netip.ParseAddr(u.Hostname()); err == nil {
		return fmt.Errorf("%q: certificates are issued for names, and IP addresses change; give the station a name", raw)
	}
	if strings.Contains(u.Host, "*") {
		return fmt.Errorf("%q: give this station's own name", raw)
	}
	return nil
}

// HostOf returns the host name of a URL that checkURL accepted.
func HostOf(raw string) string {
	u, err := url.Parse(raw)
	if err != nil {
		return ""
	}
	return strings.ToLower(u.Hostname())
}

// checkACME lists the mistakes in the keys certificate.acme*.
func (c Station) checkACME() (errs []error) {
	bad := func(format string, a ...any) { errs = append(errs, fmt.Errorf(format, a...)) }
	set := c.Certificate
	if set.ACME == "" {
		if set.ACMEEmail != "" || set.ACMEBinding != "" || set.ACMEDNS != "" {
			bad("certificate: acme_email, acme_binding and acme_dns need acme, which names the authority; for example acme: letsencrypt")
		}
		return errs
	}
	if _, err := acme.DirectoryURL(set.ACME); err != nil {
		bad("certificate.acme: %w", err)
	}
	if set.Cert != "" {
		bad("certificate.acme: the certificate comes either by ACME or from cert and key; remove one of them")
	}
	if c.URL == "" {
		bad("certificate.acme: it needs url, whose name the certificate is for; for example https://hancun-post.yongqing.example")
	} else if strings.ContainsFunc(HostOf(c.URL), func(r rune) bool { return r > unicode.MaxASCII }) {
		bad("url: certificates carry a Chinese name in its ASCII form; write it as the registrar shows it, with xn--")
	}
	if a, err := mail.ParseAddress(set.ACMEEmail); set.ACMEEmail != "" && (err != nil || a.Address != set.ACMEEmail) {
		bad("certificate.acme_email: %q is not one plain address such as it@yongqing.example", set.ACMEEmail)
	}
	if set.ACMEDNS != "" && !filepath.IsAbs(set.ACMEDNS) {
		bad("certificate.acme_dns: %q is not the full path of a program, such as /etc/hive/dns-hook", set.ACMEDNS)
	}
	return errs
}
