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
func (st *Store) outside() string {
	if st.cfg.Demo {
		return ""
	}
	if st.cfg.URL != "" {
		u, err := url.Parse(st.cfg.URL)
		if err != nil {
			return "" // Check has refused it
		}
		return "https://" + strings.TrimSuffix(strings.ToLower(u.Host), ":443")
	}
	if name := st.certificate.name(string(st.self.Station)); name != "" {
		return outsideURL(name, config.PortOf(st.addr.String()))
	}
	return ""
}

// URL returns the station's public URL, or its local one if it has no public URL.
func (st *Store) URL() string {
	if out := st.outside(); out != "" {
		return out
	}
	return st.LocalURL()
}

// LocalURL returns the URL at which programs on this machine reach the station.
func (st *Store) LocalURL() string { return "http://" + st.addr.String() }
