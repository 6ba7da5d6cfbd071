package config

import (
	"net/mail"
	"net/netip"
	"net/url"
	"path/filepath"
	"strings"
	"unicode"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/acme"
)

// checkWeb lists the mistakes in the keys url, certificate and kiosk.
func (c Station) checkWeb() (errs []error) {
	bad := func(zh, en string, a ...any) { errs = append(errs, alerts.Mistakef(zh, en, a...)) }
	if c.URL != "" {
		if err := checkURL(c.URL); err != nil {
			bad("url：%v", "url: %v", err)
		}
	}
	for key, given := range map[string]bool{"url": c.URL != "", "certificate": c.Certificate != Certificate{}} {
		if c.Demo && given {
			bad("%s：演示县登录不核实身份，只能在本机使用。请删去 %[1]s，或把 demo 设为 false",
				"%s: a demo does not check who signs in, so it is for this machine only; leave %[1]s out, or set demo to false", key)
		}
	}
	if (c.Certificate.Cert == "") != (c.Certificate.Key == "") {
		bad("certificate：cert 和 key 要么都写，要么都不写", "certificate: cert and key go together: set both, or neither")
	}
	errs = append(errs, c.checkACME()...)
	if c.Kiosk != "" && c.Kiosk != NoKiosk {
		if err := checkAddr(c.Kiosk); err != nil {
			bad("kiosk：%v", "kiosk: %v", err)
		} else if !IsLoopback(c.Kiosk) {
			bad("kiosk：发到 %s 的请求都被当作来自本站的站点屏，所以只能写本机地址 127.0.0.1:%s，或者 %s",
				"kiosk: every request to %s is trusted as the station's own kiosk, so it must be loopback: 127.0.0.1:%s, or %s", c.Kiosk, PortOf(c.Kiosk), NoKiosk)
		}
	}
	return errs
}

// AsksTheCounty reports whether people reach the station over the network without a configured certificate.
func (c Station) AsksTheCounty() bool {
	return c.Certificate.Cert == "" && c.Certificate.ACME == "" && !IsLoopback(c.HTTP)
}

// checkURL refuses a URL that cannot be a station's public address.
func checkURL(raw string) error {
	u, err := url.Parse(raw)
	if err != nil || u.Hostname() == "" || u.Opaque != "" {
		return alerts.Mistakef("“%s”不是网址，请写成 https://xinzhuang.yongqing.example 这样", "%q is not an address such as https://xinzhuang.yongqing.example", raw)
	}
	if u.Scheme != "https" {
		return alerts.Mistakef("“%s”：浏览器只允许 https 页面定位、拍照和保存密钥，请以 https:// 开头",
			"%q: browsers allow location, camera and stored keys only on https pages; begin it with https://", raw)
	}
	if strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "" || u.User != nil {
		return alerts.Mistakef("“%s”：站点要有自己的域名或端口，请删去域名和端口后面的内容",
			"%q: a station needs its own name or port; remove everything after the name and port", raw)
	}
	if _, err := netip.ParseAddr(u.Hostname()); err == nil {
		return alerts.Mistakef("“%s”：证书是发给域名的，IP 地址也会变，请给站点一个域名",
			"%q: certificates are issued for names, and IP addresses change; give the station a name", raw)
	}
	if strings.Contains(u.Host, "*") {
		return alerts.Mistakef("“%s”：请写本站自己的域名", "%q: give this station's own name", raw)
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
	bad := func(zh, en string, a ...any) { errs = append(errs, alerts.Mistakef(zh, en, a...)) }
	set := c.Certificate
	if set.ACME == "" {
		if set.ACMEEmail != "" || set.ACMEBinding != "" || set.ACMEDNS != "" {
			bad("certificate：要用 acme_email、acme_binding 和 acme_dns，先要用 acme 写明发证机构，如 acme: letsencrypt",
				"certificate: acme_email, acme_binding and acme_dns need acme, which names the authority; for example acme: letsencrypt")
		}
		return errs
	}
	if _, err := acme.DirectoryURL(set.ACME); err != nil {
		bad("certificate.acme：%v", "certificate.acme: %v", err)
	}
	if set.Cert != "" {
		bad("certificate.acme：证书要么通过 ACME 申请，要么来自 cert 和 key，请删去一种",
			"certificate.acme: the certificate comes either by ACME or from cert and key; remove one of them")
	}
	if c.URL == "" {
		bad("certificate.acme：还要填写 url，证书就发给其中的域名，如 https://hancun-post.yongqing.example",
			"certificate.acme: it needs url, whose name the certificate is for; for example https://hancun-post.yongqing.example")
	} else if strings.ContainsFunc(HostOf(c.URL), func(r rune) bool { return r > unicode.MaxASCII }) {
		bad("url：中文域名要写成注册商给出的 xn-- 形式",
			"url: certificates carry a Chinese name in its ASCII form; write it as the registrar shows it, with xn--")
	}
	if a, err := mail.ParseAddress(set.ACMEEmail); set.ACMEEmail != "" && (err != nil || a.Address != set.ACMEEmail) {
		bad("certificate.acme_email：“%s”不对，请只写一个邮箱地址，如 it@yongqing.example",
			"certificate.acme_email: %q is not one plain address such as it@yongqing.example", set.ACMEEmail)
	}
	if set.ACMEDNS != "" && !filepath.IsAbs(set.ACMEDNS) {
		bad("certificate.acme_dns：“%s”不是程序的完整路径，请写成 /etc/hive/dns-hook 这样",
			"certificate.acme_dns: %q is not the full path of a program, such as /etc/hive/dns-hook", set.ACMEDNS)
	}
	return errs
}
