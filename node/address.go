package node

import (
	"context"
	"slices"
	"strings"
	"unicode"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/host/config"
)

// checkNewAddress refuses the address of a new station if no certificate of any issuer can fit it. Config.Check does not, because
// a station that has such an address must still start.
func checkNewAddress(cfg Config) error {
	if cfg.AsksTheCounty() && strings.ContainsFunc(config.HostOf(cfg.URL), func(r rune) bool { return r > unicode.MaxASCII }) {
		return alerts.Mistakef("--url %s：证书里写不了中文域名，请写成注册商给出的 xn-- 形式",
			"--url %s: certificates carry a Chinese name in its ASCII form; write it as the registrar shows it, with xn--", cfg.URL)
	}
	return nil
}

// checkJoiningAddress also refuses an address for which the county will issue no certificate. The token stays unused.
func checkJoiningAddress(ctx context.Context, nw trust.Network, token string, cfg Config) error {
	if err := checkNewAddress(cfg); err != nil || cfg.URL == "" || !cfg.AsksTheCounty() {
		return err
	}
	host := config.HostOf(cfg.URL)
	names, err := trust.HostNames(ctx, nw, token)
	if err != nil || len(names) == 0 || slices.Contains(names, strings.TrimSuffix(host, ".")) {
		return err
	}
	return alerts.Mistakef("本县不会给 %s 签发证书，浏览器将打不开本站。请改用 --url %s，令牌仍然可用。\n"+
		"如果本站另有证书：加上 --acme；或者不写 --url，加入后在 station.yaml 里填写 url 和 certificate",
		"the county issues no certificate for %s, so browsers would refuse this station. Give --url %s; the token is still good.\n"+
			"If the station has another source of certificates, add --acme, or join without --url and then set url and certificate in station.yaml",
		host, strings.Replace(strings.ToLower(cfg.URL), host, names[0], 1))
}
