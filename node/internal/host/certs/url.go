package certs

import (
	"net"
	"net/url"
	"strings"

	"hivemesh/node/internal/host/config"
)

// outsideURL builds the public URL of a name and port, without the default port.
func outsideURL(name, port string) string {
	if port == "443" {
		return "https://" + name
	}
	return "https://" + net.JoinHostPort(name, port)
}

// outside returns the station's public URL: the configured one, else one built from the name in its certificate, else
// "".
func (k *Store) outside() string {
	if k.cfg.Demo {
		return ""
	}
	if k.cfg.URL != "" {
		u, err := url.Parse(k.cfg.URL)
		if err != nil {
			return "" // Check has refused it
		}
		return "https://" + strings.TrimSuffix(strings.ToLower(u.Host), ":443")
	}
	if name := k.certificate.name(string(k.self.Station)); name != "" {
		return outsideURL(name, config.PortOf(k.addr.String()))
	}
	return ""
}

// URL returns the station's public URL, or its local one if it has no public URL.
func (k *Store) URL() string {
	if out := k.outside(); out != "" {
		return out
	}
	return k.LocalURL()
}

// LocalURL returns the URL at which programs on this machine reach the station.
func (k *Store) LocalURL() string { return "http://" + k.addr.String() }
