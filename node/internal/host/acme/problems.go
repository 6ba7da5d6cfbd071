package acme

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/mholt/acmez/v3/acme"

	"hivemesh/alerts"
)

// maxDetail limits, in characters, what a warning quotes. A gateway may answer with a whole page.
const maxDetail = 600

// localError is a failure on this machine, with its remedy.
type localError struct {
	error
	remedy alerts.Text
}

// failedChecks says for each challenge why it did not prove that the name is this station's.
type failedChecks []string

func (f failedChecks) Error() string { return strings.Join(f, "; ") }

// checkFailure returns why a challenge failed, if another challenge might succeed.
func checkFailure(err error) (why string, ok bool) {
	if p, ok := errors.AsType[acme.Problem](err); ok {
		_, ofCheck := p.Resource.(acme.Authorization)
		return p.Detail, ofCheck && p.Type != acme.ProblemTypeCAA
	}
	return "the authority does not offer it", strings.Contains(err.Error(), "no solvers available") // the library has no sentinel
}

// unreachable reports whether a request got no answer.
func unreachable(err error) bool {
	_, ok := errors.AsType[*url.Error](err)
	return ok
}

// explain says what failed and what to do, for the log and for pages. Those get the authority's words last: they may be cut.
func (m *Manager) explain(err error) (problem string, shown alerts.Text) {
	what, detail := alerts.Textf("没有签发证书", "issued no certificate"), err.Error()
	remedy := alerts.Textf("请检查 station.yaml 里 acme 的地址是否正确，以及该机构是否正常服务", "Check that acme in station.yaml names an ACME directory, and that the authority is in service")
	if local, ok := errors.AsType[localError](err); ok {
		return local.explain()
	} else if _, ok := errors.AsType[failedChecks](err); ok {
		what = alerts.Textf("无法验证域名 %s", "could not verify %s", m.cfg.Name)
		remedy = alerts.Textf("请把域名解析到本站的公网地址，并把那里的 443 或 80 端口转到本站的 http 端口；两个端口都被封时，请设置 acme_dns",
			"The name must resolve to this station's public address, and port 443 or 80 there must lead to its http port. If both are blocked, set acme_dns")
		if m.cfg.DNSHook != "" {
			remedy = alerts.Textf("acme_dns 的程序要等所有域名服务器都有了 TXT 记录再退出", "The program of acme_dns must return only when all of the domain's name servers have the TXT record")
		}
	} else if p, ok := errors.AsType[acme.Problem](err); ok {
		what, detail, remedy = alerts.Textf("拒绝了申请", "refused"), p.Detail, m.remedy(p)
	} else if request, ok := errors.AsType[*url.Error](err); ok {
		what, detail = alerts.Textf("连不上", "cannot be reached"), request.Err.Error()
		remedy = alerts.Textf("请检查宽带和 DNS，以及防火墙是否允许向外访问 HTTPS", "Check the uplink, DNS, and that the firewall lets HTTPS out")
		if _, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
			remedy = alerts.Textf("请检查本机的时钟，以及本机是否信任该机构的服务器（软件包 ca-certificates）", "Check this machine's clock, and that it trusts the authority's server (package ca-certificates)")
		}
	}
	who, detail := Authority(m.cfg.Directory), m.redact(detail)
	return fmt.Sprintf("%s %s (%s). %s", who, what.En, detail, remedy.En), alerts.Textf("证书机构 %s %s。%s。（原文：%s）", "%s %s. %s (%s).", who, what, remedy, detail)
}

func (e localError) explain() (problem string, shown alerts.Text) {
	shown = alerts.Textf("本机出错：%v。%s。", "%v. %s", e.error, e.remedy)
	return shown.En, shown
}

// remedy says what to do about a refusal.
func (m *Manager) remedy(p acme.Problem) alerts.Text {
	switch p.Type {
	case acme.ProblemTypeRateLimited:
		return alerts.Textf("申请次数已到上限，请等一等，或换一家机构", "Its rate limit is reached: wait, or use another authority")
	case acme.ProblemTypeExternalAccountRequired:
		return alerts.Textf("请向该机构领取密钥编号和 HMAC 密钥，存成文件，填到 acme_binding", "Get a key id and an HMAC key from the authority, and name their file as acme_binding")
	case acme.ProblemTypeInvalidContact, acme.ProblemTypeUnsupportedContact:
		return alerts.Textf("请更正 acme_email", "Correct acme_email")
	case acme.ProblemTypeRejectedIdentifier, acme.ProblemTypeUnsupportedIdentifier:
		return alerts.Textf("url 里要填该机构受理的公网域名", "The name in url must be under a public domain that this authority serves")
	case acme.ProblemTypeCAA:
		return alerts.Textf("请在域名的 CAA 记录里允许该机构", "Allow this authority in the domain's CAA records")
	case acme.ProblemTypeUnauthorized:
		return alerts.Textf("如果该机构要求 acme_binding，请核对它；如果账户已被注销，请删除 %s",
			"Check acme_binding if the authority needs one. If it closed the account, delete %s", filepath.Join(m.cfg.Dir, accountFile))
	}
	return alerts.Textf("如果一直这样，请询问该机构，或换一家", "If this lasts, ask the authority, or use another one")
}

// redact makes foreign text fit for warnings, which anybody can read at /readyz: one short line, without the contact
// address and without the paths of the authority's URLs.
func (m *Manager) redact(text string) string {
	host := Authority(m.cfg.Directory)
	text = regexp.MustCompile(`https://`+regexp.QuoteMeta(host)+`[^\s")]*`).ReplaceAllLiteralString(text, host)
	if u, err := DirectoryURL(m.cfg.Directory); err == nil && len(u.RequestURI()) > 1 {
		text = strings.ReplaceAll(text, u.RequestURI(), "/…") // an error page may repeat the path
	}
	if m.cfg.Email != "" {
		text = strings.ReplaceAll(text, m.cfg.Email, "…")
	}
	line := []rune(strings.Join(strings.Fields(text), " "))
	if len(line) > maxDetail {
		return string(line[:maxDetail]) + "…"
	}
	return string(line)
}
