package config

import (
	"errors"
	"net"
	"path/filepath"
	"regexp"
	"strconv"

	"hivemesh/alerts"
)

// SIP is a line to a PBX or voice gateway.
type SIP struct {
	Gateway     string `yaml:"gateway"`                 // host, or host:port
	Lines       int    `yaml:"lines"`                   // calls at once
	CallsPerDay *int   `yaml:"calls_per_day,omitempty"` // nil: DefaultLineCallsPerDay
	PerWarning  *int   `yaml:"per_warning,omitempty"`   // calls; nil: DefaultLineCallsPerWarning
	Listen      string `yaml:"listen,omitempty"`        // "": port 5060 of the address that faces the gateway
	Number      string `yaml:"number,omitempty"`        // the line's own
	Prefix      string `yaml:"prefix,omitempty"`        // for an outside line
	Login       string `yaml:"login,omitempty"`
	Secret      string `yaml:"secret,omitempty"` // path of the login's password
	Domain      string `yaml:"domain,omitempty"` // "": the gateway's host
	Register    bool   `yaml:"register,omitempty"`
}

const (
	// DefaultLineCallsPerDay is enough for ten waves.
	DefaultLineCallsPerDay = 300
	// DefaultLineCallsPerWarning is three tries for a thousand people.
	DefaultLineCallsPerWarning = 3000
	// MaxLines is more than six E1 trunks carry.
	MaxLines = 200
)

var (
	sipHost   = regexp.MustCompile(`^(\d+(\.\d+){3}|[\d.-]*[A-Za-z][A-Za-z\d.-]*)$`)
	sipLogin  = regexp.MustCompile(`^[\w.+@-]*$`)
	sipNumber = regexp.MustCompile(`^(\+?\d{1,20})?$`)
	sipPrefix = regexp.MustCompile(`^\d{0,8}$`)
)

// isSIPAddress reports whether a text is a host with or without a port. With anyHost, a port alone is enough.
func isSIPAddress(text string, anyHost bool) bool {
	host, port, err := net.SplitHostPort(text)
	if err != nil {
		host, port = text, "5060"
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 && !anyHost {
		return false
	}
	return sipHost.MatchString(host) || host == "" && anyHost
}

// check quotes no value: somebody may have put the password there.
func (c *SIP) check() error {
	var errs []error
	bad := func(is bool, key, zh, en string) {
		if is {
			errs = append(errs, alerts.Mistakef("carriers.sip.%s：%v", "carriers.sip.%s: %v", key, alerts.Text{Zh: zh, En: en}))
		}
	}
	most := strconv.Itoa(MaxLines)
	bad(!isSIPAddress(c.Gateway, false), "gateway", "请写语音网关的 IPv4 地址或主机名，如 192.168.1.20 或 192.168.1.20:5060",
		"give the gateway's IPv4 address or host name, such as 192.168.1.20 or 192.168.1.20:5060")
	bad(!isSIPAddress(c.Listen, true), "listen", "请写本机的地址和端口，如 192.168.1.5:5062", "give this machine's address and port, such as 192.168.1.5:5062")
	bad(c.Lines < 1 || c.Lines > MaxLines, "lines", "请写能同时打几路电话，1 到 "+most, "give the number of calls at once, from 1 to "+most)
	bad(c.PerWarning != nil && *c.PerWarning < 0, "per_warning", "不能小于 0", "must be 0 or more")
	bad(c.CallsPerDay != nil && *c.CallsPerDay < 0, "calls_per_day", "不能小于 0", "must be 0 or more")
	bad(!sipNumber.MatchString(c.Number), "number", "只写数字，不要空格和横线", "write digits only, without blanks or dashes")
	bad(!sipPrefix.MatchString(c.Prefix), "prefix", "请写打外线前要拨的数字，如 9", "give the digits for an outside line, such as 9")
	bad(!sipLogin.MatchString(c.Login), "login", "只能有字母、数字和 . _ + @ -", "use only letters, digits and . _ + @ -")
	bad(c.Domain != "" && !sipHost.MatchString(c.Domain), "domain", "请写域名，如 pbx.example", "give a domain, such as pbx.example")
	bad(c.Secret != "" && c.Login == "", "login", "设了 secret，还要写登录名", "secret needs a login")
	bad(c.Secret != "" && !filepath.IsAbs(c.Secret), "secret", "请把密码存进一个文件，这里写文件的完整路径，如 /etc/hive/sip.secret",
		"save the password in a file, and give its full path here, such as /etc/hive/sip.secret")
	bad(c.Register && c.Login+c.Number == "", "register", "要注册，请写 login 或 number", "to register, give a login or a number")
	return errors.Join(errs...)
}
