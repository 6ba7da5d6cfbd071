package node

import (
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// checkWeb lists the mistakes in the keys url, certificate and kiosk.
func (c Config) checkWeb() (errs []error) {
	bad := func(format string, a ...any) { errs = append(errs, fmt.Errorf(format, a...)) }
	if c.URL != "" {
		if err := checkURL(c.URL); err != nil {
			bad("url: %w", err)
		}
	}
	for key, given := range map[string]bool{"url": c.URL != "", "certificate": c.Certificate != Certificate{}} {
		if c.Demo && given {
			bad("%s: a demo takes anybody at his word, so it is for this machine only; leave %[1]s out, or set demo to false", key)
		}
	}
	if (c.Certificate.Cert == "") != (c.Certificate.Key == "") {
		bad("certificate: cert and key go together: say both files, or neither")
	}
	errs = append(errs, c.checkACME()...)
	if c.Kiosk != "" && c.Kiosk != NoKiosk {
		if err := checkAddr(c.Kiosk); err != nil {
			bad("kiosk: %w", err)
		} else if !loopback(c.Kiosk) {
			bad("kiosk: whoever opens %s is taken for the station's own kiosk, so it must be loopback: 127.0.0.1:%s, or %s", c.Kiosk, port(c.Kiosk), NoKiosk)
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
		return fmt.Errorf("%q: browsers give position, camera and a lasting key to https pages only; begin it with https://", raw)
	}
	if strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "" || u.User != nil {
		return fmt.Errorf("%q: a station needs a name or a port of its own, nothing may follow it", raw)
	}
	if _, err := netip.ParseAddr(u.Hostname()); err == nil {
		return fmt.Errorf("%q: certificates are for names, and a number changes; give the station a name", raw)
	}
	if strings.Contains(u.Host, "*") {
		return fmt.Errorf("%q: say this station's own name", raw)
	}
	return nil
}

// hostOf returns the host name of a URL that checkURL accepted.
func hostOf(raw string) string {
	u, err := url.Parse(raw)
	if err != nil {
		return ""
	}
	return strings.ToLower(u.Hostname())
}

// outsideURL builds the public URL of a name and port, without the default port.
func outsideURL(name, port string) string {
	if port == "443" {
		return "https://" + name
	}
	return "https://" + net.JoinHostPort(name, port)
}

// outside returns the station's public URL: the configured one, else one built from the name in its certificate, else
// "".
func (n *Node) outside() string {
	if n.cfg.Demo {
		return ""
	}
	if n.cfg.URL != "" {
		u, err := url.Parse(n.cfg.URL)
		if err != nil {
			return "" // Check has refused it
		}
		return "https://" + strings.TrimSuffix(strings.ToLower(u.Host), ":443")
	}
	if name := n.certificate.name(string(n.identity.Station)); name != "" {
		return outsideURL(name, port(n.addr.String()))
	}
	return ""
}

// URL returns the station's public URL, or its local one if it has no public URL.
func (n *Node) URL() string {
	if out := n.outside(); out != "" {
		return out
	}
	return n.localURL()
}

// localURL returns the URL at which programs on this machine reach the station.
func (n *Node) localURL() string { return "http://" + n.addr.String() }

// kioskURL returns the URL of the station's own kiosk, or "" if it has none.
func (n *Node) kioskURL() string {
	if n.cfg.Demo {
		return n.localURL()
	}
	if k := n.kiosk.Load(); k != nil && k.err == nil {
		return "http://" + k.addr
	}
	return ""
}

func (n *Node) meshWeb() api.MeshWeb {
	w := api.MeshWeb{URL: n.URL(), Kiosk: n.kioskURL()}
	if shown := n.certificate.shown.Load(); shown != nil {
		until := alerts.Stamp(shown.Leaf.NotAfter)
		w.Until = &until
	}
	return w
}

// webWarnings lists what prevents people from opening this station in a browser.
func (n *Node) webWarnings() []string {
	out := slices.Concat(n.certificate.warnings(), n.expiryWarnings())
	if n.acme != nil {
		out = append(out, n.acmeWarnings()...)
	} else if !n.cfg.Demo && !loopback(n.cfg.HTTP) && n.certificate.shown.Load() == nil && len(n.certificate.warnings()) == 0 {
		out = append(out, n.certificate.missingWarning())
	}
	if k := n.kiosk.Load(); k != nil && k.err != nil {
		out = append(out, fmt.Sprintf("kiosk: its address does not open: %v; end what uses that port, or say another as kiosk in station.yaml", k.err))
	}
	return out
}
