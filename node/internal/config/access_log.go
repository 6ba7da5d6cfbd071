package config

import (
	"errors"
	"fmt"
	"net/netip"
	"net/url"
)

// AccessLogDir holds the log of access, in the directory of a post or centre.
const AccessLogDir = "access-log"

// Syslog names the collector to which a post or centre sends its log of access.
type Syslog struct {
	To   string `yaml:"to,omitempty"`   // tcp://HOST:PORT or tls://HOST:PORT
	CA   string `yaml:"ca,omitempty"`   // path of the collector's authority; "" for the system's
	Cert string `yaml:"cert,omitempty"` // paths of a certificate and key, if the collector demands one
	Key  string `yaml:"key,omitempty"`
}

func (s Syslog) check() error {
	if s == (Syslog{}) {
		return nil
	}
	u, err := url.Parse(s.To)
	hostAndPort := err == nil && u.Hostname() != "" && checkAddr(u.Host) == nil
	switch {
	case !hostAndPort, s.To != "tcp://"+u.Host && s.To != "tls://"+u.Host:
		return errors.New("syslog.to: write tls://HOST:PORT or tcp://HOST:PORT, such as tls://logs.yongqing.example:6514; UDP is not supported")
	case u.Scheme == "tcp" && s != Syslog{To: s.To}:
		return errors.New("syslog.to: ca, cert and key are for TLS; begin the address with tls://, or remove them")
	case (s.Cert == "") != (s.Key == ""):
		return errors.New("syslog: cert and key go together: set both, or neither")
	}
	return nil
}

// ParseProxies reads the key trusted_proxies: addresses and networks.
func ParseProxies(list []string) (proxies []netip.Prefix, _ error) {
	for k, text := range list {
		network, err := netip.ParsePrefix(text)
		if ip, notOne := netip.ParseAddr(text); notOne == nil {
			network, err = ip.Unmap().Prefix(ip.Unmap().BitLen())
		}
		switch {
		case err != nil, network.Addr().Is4In6():
			return nil, fmt.Errorf("trusted_proxies[%d]: %q is neither an IP address such as 10.0.0.5 nor a network such as 10.0.0.0/28", k, text)
		case network.Bits() == 0:
			return nil, fmt.Errorf("trusted_proxies[%d]: with %s every client could choose its own address; list only the proxies", k, text)
		}
		proxies = append(proxies, network)
	}
	return proxies, nil
}
