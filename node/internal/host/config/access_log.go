package config

import (
	"net/netip"
	"net/url"

	"hivemesh/alerts"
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
		return alerts.Mistakef("syslog.to：请写成 tls://主机:端口 或 tcp://主机:端口，如 tls://logs.yongqing.example:6514；不支持 UDP",
			"syslog.to: write tls://HOST:PORT or tcp://HOST:PORT, such as tls://logs.yongqing.example:6514; UDP is not supported")
	case u.Scheme == "tcp" && s != Syslog{To: s.To}:
		return alerts.Mistakef("syslog.to：ca、cert 和 key 只用于 TLS。请让地址以 tls:// 开头，或删去这几项",
			"syslog.to: ca, cert and key are for TLS; begin the address with tls://, or remove them")
	case (s.Cert == "") != (s.Key == ""):
		return alerts.Mistakef("syslog：cert 和 key 要么都写，要么都不写", "syslog: cert and key go together: set both, or neither")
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
			return nil, alerts.Mistakef("trusted_proxies[%d]：“%s”既不是 10.0.0.5 这样的 IP 地址，也不是 10.0.0.0/28 这样的网段",
				"trusted_proxies[%d]: %q is neither an IP address such as 10.0.0.5 nor a network such as 10.0.0.0/28", k, text)
		case network.Bits() == 0:
			return nil, alerts.Mistakef("trusted_proxies[%d]：写成 %s，任何人都能冒充别的地址。请只列出代理服务器",
				"trusted_proxies[%d]: with %s every client could choose its own address; list only the proxies", k, text)
		}
		proxies = append(proxies, network)
	}
	return proxies, nil
}
