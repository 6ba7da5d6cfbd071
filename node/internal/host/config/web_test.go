package config

import (
	"slices"
	"strings"
	"testing"
)

func TestOutsideAddresses(t *testing.T) {
	for _, c := range []struct{ url, says string }{
		{"https://xinzhuang.yongqing.example", ""},
		{"https://xinzhuang.yongqing.example/", ""},
		{"https://xinzhuang.yongqing.example:8443", ""},
		{"http://xinzhuang.yongqing.example", "begin it with https://"},
		{"xinzhuang.yongqing.example", "is not an address"},
		{"xinzhuang.yongqing.example:8443", "is not an address"},
		{"https://yongqing.example/xinzhuang", "remove everything after"},
		{"https://yongqing.example/?a=b", "remove everything after"},
		{"https://me@yongqing.example", "remove everything after"},
		{"https://10.0.0.5", "give the station a name"},
		{"https://[fd00::1]:8443", "give the station a name"},
		{"https://*.yongqing.example", "own name"},
		{"https://", "is not an address"},
	} {
		err := checkURL(c.url)
		if (err == nil) != (c.says == "") || err != nil && !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v, want %q", c.url, err, c.says)
		}
	}
}

func TestMistakesInTheWebKeys(t *testing.T) {
	fine := Station{Dir: "d", HTTP: DefaultHTTP, Mesh: DefaultMesh, Links: LinksLAN, Log: defaultLog}
	byACME := func(set Certificate) func(*Station) {
		return func(c *Station) { c.URL, c.Certificate = "https://xinzhuang.yongqing.example", set }
	}
	for _, c := range []struct {
		name  string
		alter func(*Station)
		says  string
	}{
		{"all said", func(c *Station) {
			c.URL, c.Kiosk, c.Certificate = "https://xinzhuang.yongqing.example", "127.0.0.1:8070", Certificate{Cert: "a", Key: "b"}
		}, ""},
		{"no kiosk", func(c *Station) { c.Kiosk = NoKiosk }, ""},
		{"a kiosk for everybody", func(c *Station) { c.Kiosk = "0.0.0.0:8070" }, "must be loopback"},
		{"a certificate without a key", func(c *Station) { c.Certificate.Cert = "a" }, "go together"},
		{"ACME", byACME(Certificate{ACME: "letsencrypt", ACMEEmail: "it@yongqing.example", ACMEDNS: "/etc/hive/dns"}), ""},
		{"ACME without a name", func(c *Station) { c.Certificate.ACME = "letsencrypt" }, "needs url"},
		{"ACME for a Chinese name", func(c *Station) { c.URL, c.Certificate.ACME = "https://永清.example", "letsencrypt" }, "xn--"},
		{"ACME and files", byACME(Certificate{ACME: "letsencrypt", Cert: "a", Key: "b"}), "remove one"},
		{"ACME from nobody", byACME(Certificate{ACME: "true"}), "give letsencrypt"},
		{"ACME in the clear", byACME(Certificate{ACME: "http://ca.example/directory"}), "https://"},
		{"a hook without ACME", byACME(Certificate{ACMEDNS: "/etc/hive/dns"}), "need acme"},
		{"a hook without its path", byACME(Certificate{ACME: "letsencrypt", ACMEDNS: "dns"}), "full path"},
		{"a contact with a name", byACME(Certificate{ACME: "letsencrypt", ACMEEmail: "IT <it@yongqing.example>"}), "plain address"},
		{"a demo with an address", func(c *Station) { c.Demo, c.URL = true, "https://xinzhuang.yongqing.example" }, "this machine only"},
	} {
		cfg := fine
		c.alter(&cfg)
		err := cfg.Check()
		if (err == nil) != (c.says == "") || err != nil && !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v, want %q", c.name, err, c.says)
		}
	}
	if got := (Station{}).WithDefaults().Kiosk; got != DefaultKiosk {
		t.Errorf("a county of one's own has its kiosk at %q", got)
	}
	if got := (Station{Demo: true}).WithDefaults().Kiosk; got != "" {
		t.Errorf("a demo has a kiosk's listener at %q", got)
	}
	if slices.Contains([]string{DefaultHTTP, DefaultMesh}, DefaultKiosk) {
		t.Error("two listeners on one port")
	}
}
