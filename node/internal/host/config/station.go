package config

import (
	"errors"
	"fmt"
	"net"
	"os"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"
	"go.uber.org/zap/zapcore"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/node/textfile"
)

// Station is station.yaml. configs/station.yaml explains each key; empty ones get the defaults below.
type Station struct {
	Dir  string `yaml:"dir"`  // the station's data
	HTTP string `yaml:"http"` // listen address of the pages and the API

	// Other stations.
	Mesh      string   `yaml:"mesh"`                // listen address
	Advertise string   `yaml:"advertise,omitempty"` // where others dial it: a name or an address, with or without a port
	Seeds     []string `yaml:"seeds"`               // mesh addresses to find the others by
	Demo      bool     `yaml:"demo"`                // everybody signs in without proof; loopback only
	Links     string   `yaml:"links"`               // LinksLAN or LinksMixed
	Power     string   `yaml:"power"`               // PowerMains or PowerBattery
	Voter     string   `yaml:"voter,omitempty"`     // VoterAuto, VoterPrefer or VoterNever; see Candidacy for ""

	County string `yaml:"county"` // path of county.yaml; "" for the shipped demo county
	Rules  string `yaml:"rules"`  // path of rules.yaml; "" for the shipped rules
	Log    string `yaml:"log"`    // see ParseLog

	// Browsers.
	URL         string      `yaml:"url,omitempty"` // the station's public URL
	Certificate Certificate `yaml:"certificate,omitempty"`
	Kiosk       string      `yaml:"kiosk,omitempty"` // listen address of the station's own kiosk, or NoKiosk

	TrustedProxies []string `yaml:"trusted_proxies,omitempty"` // see ParseProxies
	Syslog         Syslog   `yaml:"syslog,omitempty"`

	Notifiers Notifiers `yaml:"carriers,omitempty"`
	Backup    Backup    `yaml:"backup,omitempty"`
	Inputs    Inputs    `yaml:"inputs,omitempty"`
}

// Certificate says where the station's certificate for browsers comes from, files or ACME, and at a centre which
// directory has those of other stations.
type Certificate struct {
	Cert   string `yaml:"cert,omitempty"`
	Key    string `yaml:"key,omitempty"`
	Others string `yaml:"others,omitempty"`

	ACME        string `yaml:"acme,omitempty"`         // "letsencrypt", "letsencrypt-staging" or a directory's URL
	ACMEEmail   string `yaml:"acme_email,omitempty"`   // contact of the account
	ACMEBinding string `yaml:"acme_binding,omitempty"` // path of the external account binding
	ACMEDNS     string `yaml:"acme_dns,omitempty"`     // path of a program that publishes TXT records
}

// Links between the stations. They decide the timings of raft and gossip.
const (
	LinksLAN   = "lan"   // wired: an election takes a fraction of a second
	LinksMixed = "mixed" // metered or slow: an election takes seconds, idle traffic is small
)

// Power supplies. Stations with a battery are preferred as voters.
const (
	PowerMains   = "mains"
	PowerBattery = "battery" // lasts some hours
)

// Defaults.
const (
	DefaultHTTP  = "127.0.0.1:8080" // loopback: the station's own kiosk needs no certificate
	DefaultMesh  = "0.0.0.0:9080"   // reachable for other stations
	DefaultKiosk = "127.0.0.1:8070" // except in a demo, whose kiosk uses the http address
	NoKiosk      = "none"
	defaultLog   = "info"
)

// Load reads station.yaml strictly. Errors name the line of an unknown key, a wrong type or an impossible value.
func Load(path string) (Station, error) {
	var c Station
	if err := LoadYAML(path, nil, &c); err != nil {
		return c, withoutLogins(err)
	}
	c = c.WithDefaults()
	if err := c.Check(); err != nil {
		return c, withoutLogins(fmt.Errorf("%s: %w", path, withSourceLines(path, err)))
	}
	return c, nil
}

// withSourceLines adds to each error of Check the line of its key in the file.
func withSourceLines(path string, err error) error {
	all, ok := err.(interface{ Unwrap() []error })
	text, unread := textfile.Read(path)
	if !ok || unread != nil {
		return err
	}
	var errs []error
	for _, e := range all.Unwrap() {
		key, _, _ := strings.Cut(e.Error(), ":")
		if at, err := yaml.PathString("$." + key); err == nil {
			if lines, err := at.AnnotateSource([]byte(text), false); err == nil {
				e = fmt.Errorf("%w\n%s", e, lines)
			}
		}
		errs = append(errs, e)
	}
	return errors.Join(errs...)
}

// WithDefaults fills in the keys that are empty.
func (c Station) WithDefaults() Station {
	set := func(field *string, value string) {
		if *field == "" {
			*field = value
		}
	}
	set(&c.HTTP, DefaultHTTP)
	set(&c.Mesh, DefaultMesh)
	set(&c.Links, LinksLAN)
	set(&c.Power, PowerMains)
	set(&c.Log, defaultLog)
	if !c.Demo {
		set(&c.Kiosk, DefaultKiosk)
	}
	return c
}

// Check returns all mistakes in c, each beginning with its key.
func (c Station) Check() error {
	var errs []error
	bad := func(zh, en string, a ...any) { errs = append(errs, alerts.Mistakef(zh, en, a...)) }
	if c.Dir == "" {
		bad("dir：没有填写。请写存放本站数据的目录", "dir: missing; set it to the directory for the station's data")
	}
	for key, addr := range map[string]string{"http": c.HTTP, "mesh": c.Mesh} {
		if err := checkAddr(addr); err != nil {
			bad("%s：%v", "%s: %v", key, err)
		}
	}
	if err := c.checkAdvertise(); err != nil {
		bad("advertise：%v", "advertise: %v", err)
	}
	for k, addr := range c.Seeds {
		if err := checkAddr(addr); err != nil {
			bad("seeds[%d]：%v", "seeds[%d]: %v", k, err)
		}
	}
	if c.Links != LinksLAN && c.Links != LinksMixed {
		bad("links：不能是“%s”，只能是 %s 或 %s", "links: %q is neither %s nor %s", c.Links, LinksLAN, LinksMixed)
	}
	if c.Power != "" && c.Power != PowerMains && c.Power != PowerBattery {
		bad("power：不能是“%s”，只能是 %s 或 %s", "power: %q is neither %s nor %s", c.Power, PowerMains, PowerBattery)
	}
	if c.Candidacy() == 0 {
		bad("voter：不能是“%s”，只能是 %s、%s 或 %s", "voter: %q is not one of %s, %s, %s", c.Voter, VoterAuto, VoterPrefer, VoterNever)
	}
	if _, _, err := ParseLog(c.Log); err != nil {
		bad("log：%v", "log: %v", err)
	}
	if c.Demo && !IsLoopback(c.HTTP) {
		bad("demo：演示县登录不核实身份，只能在本机使用，而 http 是 %s。请把 http 设为 127.0.0.1:%s，或把 demo 设为 false",
			"demo: sign-in without proof is for loopback only, and http is %s; set http to 127.0.0.1:%s or demo to false", c.HTTP, PortOf(c.HTTP))
	}
	errs = append(errs, c.checkWeb()...)
	errs = append(errs, c.Notifiers.Check(), c.Backup.Check(c.Dir))
	errs = append(errs, c.Inputs.Check()...)
	_, badProxy := ParseProxies(c.TrustedProxies)
	errs = append(errs, badProxy, c.Syslog.check())
	return errors.Join(errs...)
}

// ParseLog reads the key log: the least level that is logged, and json for lines of JSON. Either may be left out.
func ParseLog(text string) (level zapcore.Level, json bool, err error) {
	for _, word := range strings.Fields(text) {
		if word == "json" {
			json = true
		} else if level, err = zapcore.ParseLevel(word); err != nil {
			return level, json, alerts.Mistakef("“%s”不是 debug、info、warn、error、json 之一", "%q is not one of debug, info, warn, error, json", word)
		}
	}
	return level, json, nil
}

func checkAddr(addr string) error {
	_, p, err := net.SplitHostPort(addr)
	if err != nil {
		return alerts.Mistakef("“%s”要写成 主机:端口", "%q is not host:port", addr)
	}
	if n, err := strconv.Atoi(p); err != nil || n < 0 || n > 65535 {
		return alerts.Mistakef("“%s”：端口要在 0 到 65535 之间", "%q: the port must be from 0 to 65535", addr)
	}
	return nil
}

// IsLoopback reports whether only this machine can reach a host:port.
func IsLoopback(addr string) bool {
	host, _, err := net.SplitHostPort(addr)
	if err != nil {
		return false
	}
	ip := net.ParseIP(host)
	return host == "localhost" || ip != nil && ip.IsLoopback()
}

// PortOf returns the port of a host:port.
func PortOf(addr string) string {
	_, p, _ := net.SplitHostPort(addr)
	return p
}

// Save writes c so that Load reads it back.
func (c Station) Save(path string) error {
	b, err := yaml.Marshal(c)
	if err != nil {
		return err
	}
	head := "# One station of a county. Every key is explained in /usr/share/doc/hive/station.yaml, or in the station.yaml\n# that came with the program.\n"
	return disk.WriteFile(path, append([]byte(head), b...), 0o600)
}

// LoadYAML decodes a file strictly into v, or the shipped text if path is empty. Errors show the line.
func LoadYAML(path string, shipped []byte, v any) error {
	b := shipped
	if path != "" {
		var err error
		if b, err = os.ReadFile(path); err != nil {
			return err
		}
	}
	if err := textfile.YAML(b, v); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return nil
}
