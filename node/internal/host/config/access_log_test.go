package config

import (
	"fmt"
	"strings"
	"testing"
)

func TestMistakesInSyslogAndProxies(t *testing.T) {
	for _, c := range []struct {
		syslog      Syslog
		proxy, says string
	}{
		{Syslog{To: "tls://[fd00::1]:6514", CA: "ca"}, "fd00::/64", "<nil>"},
		{Syslog{To: "udp://logs:514"}, "10.0.0.5", "UDP is not supported"},
		{Syslog{To: "tcp://logs"}, "10.0.0.5", "HOST:PORT"},
		{Syslog{To: "10.0.0.1:514"}, "10.0.0.5", "HOST:PORT"},
		{Syslog{To: "tcp://logs:514", CA: "ca"}, "10.0.0.5", "are for TLS"},
		{Syslog{To: "tls://logs:6514", Cert: "cert"}, "10.0.0.5", "go together"},
		{Syslog{}, "waf.example", "trusted_proxies[0]"},
		{Syslog{}, "0.0.0.0/0", "every client"},
	} {
		err := Station{Dir: "station", Syslog: c.syslog, TrustedProxies: []string{c.proxy}}.WithDefaults().Check()
		if !strings.Contains(fmt.Sprint(err), c.says) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
