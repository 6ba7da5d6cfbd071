package main

import (
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/configs"
	"hivemesh/node"
	"hivemesh/node/api"
	"hivemesh/node/textfile"
)

// identityFlags say which station is meant; the county file fills in the rest for a station that it lists.
type identityFlags struct {
	Station string `help:"Id of the station, such as xinzhuang." placeholder:"ID"`
	Name    string `help:"The station's display name; by default from county.yaml."`
	Kind    string `help:"Its kind: village, enterprise, school, hospital, checkpoint, market, police_post, township_centre, county_centre or mobile; by default from county.yaml."`
	Cell    string `help:"Its cell; by default from county.yaml."`
}

// missing returns the flags without which a station cannot be identified.
func (f identityFlags) missing() (out []string) {
	for _, m := range []struct{ flag, value string }{{"--station", f.Station}, {"--name", f.Name}, {"--kind", f.Kind}} {
		if m.value == "" {
			out = append(out, m.flag)
		}
	}
	return out
}

// identity completes the flags from the county file.
func (f identityFlags) identity(data *node.CountyFile) (trust.Who, error) {
	w := trust.Who{County: data.Name, Cell: alerts.CellID(f.Cell), Kind: alerts.StationKind(f.Kind), Station: alerts.StationID(f.Station), Name: f.Name}
	for _, s := range data.Stations {
		if s.ID != w.Station {
			continue
		}
		w.Cell = alerts.CellID(or(f.Cell, string(s.Cell)))
		w.Kind = alerts.StationKind(or(f.Kind, string(s.Kind)))
		w.Name = or(f.Name, s.Name)
	}
	if w.Cell == "" && len(data.Cells) == 1 {
		w.Cell = data.Cells[0]
	}
	missing := identityFlags{string(w.Station), w.Name, string(w.Kind), string(w.Cell)}.missing()
	if w.Cell == "" {
		missing = append(missing, "--cell")
	}
	if len(missing) > 0 {
		var listed []string
		for _, s := range data.Stations {
			listed = append(listed, fmt.Sprintf("%s (%s)", s.ID, s.Name))
		}
		return w, alerts.Mistakef("请给出 %s，或把 --station 写成本县的站点之一：%s",
			"give %s, or set --station to one of the county's stations: %s", strings.Join(missing, ", "), alerts.SomeStations(listed))
	}
	return w, nil
}

// stationFlags are the config of a new station.
type stationFlags struct {
	Dir       string `station:"" help:"Directory of the new station." placeholder:"DIR"`
	HTTP      string `default:"127.0.0.1:8080" help:"Address of its pages and API."`
	Mesh      string `default:"0.0.0.0:9080" help:"Address of its mesh port."`
	Advertise string `help:"Name or address at which other stations reach this one, if it is not the machine's own: for example a router that forwards the mesh port. The port defaults to that of --mesh." placeholder:"HOST[:PORT]"`
	URL       string `help:"Address at which people open the station, such as https://hancun-post.yongqing.example. The station needs its own name, and a certificate for it: its own, or one from the county." placeholder:"URL"`
	ACME      string `help:"Get and renew the certificate for --url by ACME, and accept the authority's terms: letsencrypt, letsencrypt-staging, or the URL of a directory." placeholder:"DIRECTORY"`
	Voter     string `help:"Whether the station votes on its cell's record: auto (the default: a post or centre at once, any other station if an admin names it), prefer (at once; the default in a demo) or never." placeholder:"auto|prefer|never"`
	// Its default follows --http, so that two stations on one machine do not share it.
	Kiosk string `help:"Address for the station's own kiosk, on this machine only. The default port is that of --http minus 10, such as 127.0.0.1:8070." placeholder:"HOST:PORT"`
}

func (f stationFlags) config() (node.Config, error) {
	dir, err := filepath.Abs(f.Dir)
	if err != nil {
		return node.Config{}, err
	}
	cfg := node.Config{Dir: dir, HTTP: f.HTTP, Mesh: f.Mesh, Advertise: f.Advertise, Links: node.LinksLAN, Log: "info", URL: f.URL, Kiosk: f.Kiosk, Voter: f.Voter}
	cfg.Certificate.ACME = f.ACME
	if cfg.Kiosk == "" {
		cfg.Kiosk = defaultKiosk(f.HTTP)
	}
	cfg.County, cfg.Rules = filepath.Join(dir, "county.yaml"), filepath.Join(dir, "rules.yaml")
	return cfg, cfg.Check()
}

const (
	kioskGap      = 10   // from the kiosk's port up to that of the pages
	firstUserPort = 1024 // ports below need a privilege
)

// defaultKiosk returns the kiosk's address for a station without --kiosk.
func defaultKiosk(http string) string {
	_, port, err := net.SplitHostPort(http)
	n, notNumber := strconv.Atoi(port)
	if err != nil || notNumber != nil || n-kioskGap < firstUserPort {
		return node.DefaultKiosk
	}
	return fmt.Sprintf("127.0.0.1:%d", n-kioskGap)
}

type initCmd struct {
	identityFlags
	countyFlags
	stationFlags
	CountyFile string   `help:"The file county.yaml, with stations, grids and people. Without this flag or --demo, the command writes one for you to fill in." placeholder:"FILE"`
	RulesFile  string   `help:"The county's rules; by default the shipped ones." placeholder:"FILE"`
	Voters     []string `help:"Ids of the cell's first voters, including this station; by default only this station. Nothing is recorded until a majority of them has joined." placeholder:"ID,…"`
	Links      string   `enum:"lan,mixed" default:"lan" help:"Links between voters: lan, or mixed where some are metered or slow."`
	Demo       bool     `help:"Run the shipped demo county, or the county of --county-file, as a demo: people sign in without a password. --http must be a loopback address."`
}

func (initCmd) Help() string {
	return `A new county begins at a police post or a centre:

  hive init --dir post --county lianhe --title 联合县 \
      --station lianhe-post --name 联合派出所 --kind police_post --place 116.52323,39.32811
  hive serve --config post/station.yaml

hive init prints a link at which the first admin sets a password in the browser. The link works once, within an hour; hive
people first-admin creates a new one. The command also writes post/county.yaml, where you list the other stations. Each of
them joins with a token:

  hive token --dir post --station dongcun --name 东村站 --kind village        # prints a token
  hive join TOKEN --dir dongcun                                             # on the new station's machine
  hive serve --config dongcun/station.yaml

To run the shipped demo county on one machine, with each station in its own terminal (hive demo does this in one step):

  hive init --demo --station hancun-post --dir d/post --mesh 127.0.0.1:9080
  hive token --dir d/post --station xinzhuang
  hive join TOKEN --dir d/xinzhuang --http 127.0.0.1:8081 --mesh 127.0.0.1:9081

If --station is an id from the demo county and --county is not given, the new county gets the demo's stations and territory.
With --demo it also gets the demo's people.

The authority that signs every station is stored in DIR/authority. Backups include it: set them up with hive backup setup.`
}

func (c initCmd) Run(to console) error {
	tables, data, err := c.foundingTables()
	if err != nil {
		return err
	}
	who, err := c.identity(data)
	if err != nil {
		return err
	}
	cfg, err := c.config()
	if err != nil {
		return err
	}
	cfg.Demo, cfg.Links = c.Demo, c.Links
	if c.Demo && c.Kiosk == "" {
		cfg.Kiosk = "" // a demo's kiosk is served at its http address
	}
	if err := cfg.Check(); err != nil {
		return err
	}
	f := node.Founding{Who: who, Config: cfg, Tables: tables}
	_, list := withListed(stationList{all: []api.StationView{{ID: who.Station, Name: who.Name}}}, data)
	if f.Founders, err = list.ids(c.Voters); err != nil {
		return err
	}
	if len(f.Founders) > 0 && !slices.Contains(f.Founders, who.Station) {
		return alerts.Mistakef("--voters 必须包括 %s 自己，因为它是片区的第一个站点",
			"--voters must include %s itself, because it is the cell's first station", who.Station)
	}
	err = asStationUser(cfg.Dir, func() error { return node.Init(f) })
	if errors.Is(err, trust.ErrTaken) {
		if next, e := node.SuccessorID(cfg.Dir, who.Station); e == nil {
			err = alerts.Mistakef("%v，它的密钥已随硬盘丢失。请换一个编号创建：--station %s --name %q --kind %s",
				"%v, and its key was lost with its disk; create it under a new id with --station %s --name %q --kind %s", err, next, who.Name, who.Kind)
		}
	}
	if err != nil {
		return err
	}
	fmt.Fprintln(to.out, say("已建立县 %s 的站点 %s（%s），目录是 %s\n\n启动本站：      %s\n添加下一个站点：hive token%[7]s --station 站点编号",
		"county %s, station %s (%s) in %s\n\nrun it:     %s\nnext one:   hive token --dir %[6]s --station ID",
		who.County, who.Station, who.Name, cfg.Dir, startCommand(cfg.Dir), cfg.Dir, dirOption(cfg.Dir)))
	if c.Demo {
		return nil
	}
	if cfg.URL != "" && cfg.AsksTheCounty() && !strings.HasPrefix(strings.ToLower(cfg.URL), "https://"+string(who.Station)+".") {
		fmt.Fprintln(to.out, say("\n注意：本县自己的证书只发给 https://%s.本县域名，以及本站接替的站点的编号。否则，要用 %s 就得在 station.yaml 里设置 certificate，不然浏览器打不开本站。",
			"\nNOTE: the county's own certificates are for https://%s.DOMAIN, and the ids of stations that this one replaces. Otherwise, to use %s, set certificate in station.yaml, or browsers will refuse this station.",
			who.Station, cfg.URL))
	}
	return c.printNextSteps(to, cfg.Dir, who, data)
}

// foundingTables returns the county's files: those of the flags, the demo's, or newly written ones.
func (c initCmd) foundingTables() (node.Tables, *node.CountyFile, error) {
	shipped, data, err := loadTables(c.CountyFile, c.RulesFile)
	if c.CountyFile != "" && c.isSet() {
		return shipped, nil, alerts.Mistakef("--county-file %s 已经写明了本县的情况，请去掉 --county、--title、--township 和 --place",
			"--county-file %s describes the county; leave out --county, --title, --township and --place", c.CountyFile)
	}
	if err != nil || c.CountyFile != "" || c.Demo {
		return shipped, data, err
	}
	if a, err := trust.OpenAuthority(filepath.Join(c.Dir, "authority")); err == nil && c.County == "" {
		c.County = a.County // a restored authority: the station joins its county
	}
	if _, listed := data.Station(alerts.StationID(c.Station)); listed && (!c.isSet() || c.countyFlags == countyFlags{County: data.Name}) {
		data.People = nil // invented people, who cannot sign in outside the demo
	} else if data, err = c.newCounty(c.identityFlags); err != nil {
		return shipped, nil, err
	}
	shipped.County = countyYAML(data)
	data, err = node.ParseCounty(shipped.County)
	return shipped, data, err
}

// printNextSteps prints what is left to do before the county can be used.
func (c initCmd) printNextSteps(to console, dir string, who trust.Who, data *node.CountyFile) error {
	file := filepath.Join(dir, "county.yaml")
	if _, placed := data.Station(who.Station); !placed {
		fmt.Fprintln(to.out, say("\n启动之前，请在 %s 里填上本站的位置，否则本站的报警会叫全县的人。",
			"\nFill in its place in %s before you run it: without one its alarms call people from the whole county.", file))
	}
	if !who.Kind.Trusted() {
		fmt.Fprintln(to.out, say("\n管理员要在派出所或中心登录。请接着让一个派出所或中心加入，再在那里执行 hive people first-admin。",
			"\nAdmins sign in at police posts and centres: let one join next, and run there hive people first-admin --dir DIR."))
		return nil
	}
	return printFirstAdminLink(to, dir)
}

// loadTables reads a county's files, or the shipped ones, and checks them as a station does at its start.
func loadTables(county, rules string) (node.Tables, *node.CountyFile, error) {
	t := node.Tables{County: configs.County, Rules: configs.Rules}
	var errs []error
	for path, to := range map[string]*[]byte{county: &t.County, rules: &t.Rules} {
		if path == "" {
			continue
		}
		text, err := textfile.ReadStrict(path)
		if errs = append(errs, err); err == nil {
			*to = []byte(text)
		}
	}
	if err := errors.Join(errs...); err != nil {
		return t, nil, err
	}
	data, err := node.LoadCounty(county)
	if wrong := (*textfile.FormatError)(nil); errors.As(err, &wrong) && wrong.Is == textfile.Table {
		return t, nil, alerts.Mistakef("%v。人员名单要等本县运行起来再导入：hive people add --from %s",
			"%v; a list of people is imported once the county runs: hive people add --from %s", err, county)
	}
	if err != nil {
		return t, nil, err
	}
	if err := data.CheckPlaces(); err != nil {
		return t, nil, fmt.Errorf("%s: %w", county, err)
	}
	r, err := node.LoadRules(rules)
	if err == nil {
		err = data.CheckRoles(r)
	}
	return t, data, err
}
