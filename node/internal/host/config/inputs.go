package config

import (
	"net/netip"
	"net/url"
	"regexp"
	"strings"

	"hivemesh/alerts"
)

// Inputs says how devices reach a station, beside its own address. Both ways are off unless they are set.
type Inputs struct {
	Listen string `yaml:"listen,omitempty"` // ip:port on the station's own network, for plain HTTP that serves inputs alone
	Broker string `yaml:"broker,omitempty"` // mqtt:// or mqtts://, with user and password if the broker wants them
}

var (
	hostText = regexp.MustCompile(`^[\w.:\[\]-]+$`)
	// loginText matches the user and password of a URL, also of one that is mistyped.
	loginText = regexp.MustCompile(`[^\s:/]+:[^\s/]\S*@`)
	// passwordText matches a password that was written where the path of its file belongs, or under a key of its own.
	passwordText = regexp.MustCompile(`(?mi)(^[> ]*\d+ \|.*?(?:secret|passw(?:or)?d|pwd|密码) *[:：] *)[^/\s].*`)
)

// withoutLogins takes passwords out of the lines of station.yaml that an error quotes: it ends up in the system's log.
func withoutLogins(err error) error {
	t := alerts.TextOf(err)
	if passwordText.MatchString(t.En) {
		t.Zh, t.En = passwordText.ReplaceAllString(t.Zh, "${1}…"), passwordText.ReplaceAllString(t.En, "${1}…")
		err = alerts.Mistakef("%s", "%s", t)
	}
	if !loginText.MatchString(strings.ReplaceAll(t.En, exampleLogin, "")) {
		return err
	}
	t.Zh, t.En = loginText.ReplaceAllString(t.Zh, exampleLogin), loginText.ReplaceAllString(t.En, exampleLogin)
	return alerts.Mistakef("%s", "%s", t)
}

const exampleLogin = "USER:PASSWORD@"

// Check returns the mistakes under the key inputs.
func (c Inputs) Check() (errs []error) {
	if c.Listen != "" {
		at, err := netip.ParseAddrPort(c.Listen)
		if ip := at.Addr().Unmap(); err != nil || ip.IsGlobalUnicast() && !ip.IsPrivate() {
			errs = append(errs, alerts.Mistakef("inputs.listen：“%s”不是本站局域网里的地址。请写成 192.168.1.10:8071 或 0.0.0.0:8071 这样",
				"inputs.listen: %q is not an address on the station's own network; write it as 192.168.1.10:8071, or as 0.0.0.0:8071", c.Listen))
		}
	}
	if c.Broker != "" {
		// The value is not quoted, since it may hold a password.
		u, err := url.Parse(c.Broker)
		if err != nil || u.Scheme != "mqtt" && u.Scheme != "mqtts" || !hostText.MatchString(u.Host) || len(u.Path) > 1 || u.RawQuery != "" || u.Fragment != "" {
			errs = append(errs, alerts.Mistakef("inputs.broker：请写成 mqtt://127.0.0.1:1883 或 mqtt://用户名:密码@主机:1883；密码里的 #、/ 和 ? 分别写成 %%23、%%2F 和 %%3F",
				"inputs.broker: write it as mqtt://127.0.0.1:1883 or mqtt://USER:PASSWORD@HOST:1883, with %%23, %%2F and %%3F for #, / and ? in the password"))
		}
	}
	return errs
}
