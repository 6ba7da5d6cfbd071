package node

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/internal/fleet/pairing"
	"hivemesh/node/internal/host/config"
)

// TokenLife is how long a join token is valid by default: a day to drive to the village.
const TokenLife = 24 * time.Hour

// joinReply is what a new station receives besides its certificate.
type joinReply struct {
	Founders []string `cbor:"1,keyasint"`
	County   []byte   `cbor:"2,keyasint"` // county.yaml
	Rules    []byte   `cbor:"3,keyasint"` // rules.yaml, as the last release can read it: a box may come with that program
	Links    string   `cbor:"4,keyasint"`
	Demo     bool     `cbor:"5,keyasint,omitempty"`
	Home     string   `cbor:"6,keyasint"` // the founders' cell
	Seeds    []string `cbor:"7,keyasint,omitempty"`

	WholeRules []byte `cbor:"8,keyasint,omitempty"` // rules.yaml, if Rules leaves something out
}

// Founding describes a new county and its first station.
type Founding struct {
	trust.Who               // empty County and Station are derived from the cell and the kind
	Config    Config        // of the first station
	Home      alerts.CellID // the county's first cell; "" for the station's own
	Founders  []alerts.StationID
	Tables    Tables
}

// Tables are the texts of county.yaml and rules.yaml, which every station receives.
type Tables struct{ County, Rules []byte }

// Init creates the county's authority and its first station in f.Config.Dir. It returns an error wrapping fs.ErrExist
// if a station exists there.
func Init(f Founding) error {
	dir := f.Config.Dir
	if _, err := os.Stat(filepath.Join(dir, ConfigFile)); err == nil {
		return alerts.Mistakef("%[1]s 里已经有一个站点", "%s: %v: it holds a station already", dir, fs.ErrExist)
	}
	if err := checkNewAddress(f.Config); err != nil {
		return err
	}
	a, err := openOrCreateAuthority(f.County, filepath.Join(dir, config.AuthorityDir))
	if err != nil {
		return err
	}
	return createStation(a, f)
}

// createStation creates a station on the authority's machine. An existing identity is kept.
func createStation(a *trust.Authority, f Founding) error {
	dir := filepath.Join(f.Config.Dir, config.IdentityDir)
	_, err := trust.LoadIdentity(dir)
	if errors.Is(err, fs.ErrNotExist) {
		_, err = a.CreateStation(f.Who, dir)
	}
	if err != nil {
		return err
	}
	founders := f.Founders
	if len(founders) == 0 {
		founders = []alerts.StationID{f.Station}
	}
	return writeStation(f.Config, config.FirstCell{Home: cmp.Or(f.Home, f.Cell), Founders: founders}, f.Tables)
}

// writeStation writes a station's files, the config last: it marks the station as complete.
func writeStation(cfg Config, first config.FirstCell, t Tables) error {
	cell, err := json.Marshal(first)
	if err != nil {
		return err
	}
	for name, b := range map[string][]byte{config.CountyFile: t.County, config.RulesFile: t.Rules, config.CellFile: cell} {
		if err := disk.WriteFile(filepath.Join(cfg.Dir, name), b, 0o600); err != nil {
			return err
		}
	}
	return cfg.Save(filepath.Join(cfg.Dir, ConfigFile))
}

// NewToken creates a join token with the authority in a station's directory.
func NewToken(dir string, w trust.Who, addrs []string, life time.Duration) (string, error) {
	a, err := openAuthority(dir)
	if err != nil {
		return "", err
	}
	return a.Token(w, addrs, life)
}

// Join joins a county with a token and writes the new station into cfg.Dir. cfg.Seeds, Links and Demo are set by the
// county.
func Join(ctx context.Context, token string, wish alerts.StationID, cfg Config) (trust.Who, error) {
	return JoinOn(ctx, trust.OS(), token, wish, &cfg)
}

// JoinOn is Join over a given network. It updates cfg to what was written.
func JoinOn(ctx context.Context, nw trust.Network, token string, wish alerts.StationID, cfg *Config) (trust.Who, error) {
	t, err := trust.ParseToken(token)
	if err != nil {
		return trust.Who{}, err
	}
	devices, err := config.WithDevices(*cfg)
	if err != nil {
		return trust.Who{}, err
	}
	cfg.Power, cfg.Notifiers = devices.Power, devices.Notifiers // the addresses are the caller's choice
	if err := checkJoiningAddress(ctx, nw, token, *cfg); err != nil {
		return trust.Who{}, err
	}
	id, blob, err := trust.Join(ctx, nw, token, filepath.Join(cfg.Dir, config.IdentityDir), wish)
	if err != nil {
		return trust.Who{}, err
	}
	w, err := readJoinReply(blob, t.Addrs, cfg)
	if err != nil {
		return id.Who, err
	}
	if cfg.Demo {
		cfg.Kiosk = "" // the demo's pages serve as kiosk
	}
	return id.Who, w.writeStation(*cfg)
}

// readJoinReply decodes a reply, and sets the keys of cfg that the county decides. addrs are where the county was dialled.
func readJoinReply(blob []byte, addrs []string, cfg *Config) (w joinReply, _ error) {
	if err := wire.Tolerant.Unmarshal(blob, &w); err != nil { // a newer program may send more fields
		return w, alerts.Mistakef("本县的答复有误：%v", "reply of the county: %v", err)
	}
	known := func(addr string) bool { return slices.Contains(addrs, addr) }
	cfg.Seeds, cfg.Links, cfg.Demo = slices.Concat(addrs, slices.DeleteFunc(w.Seeds, known)), w.Links, w.Demo
	return w, nil
}

func (w joinReply) writeStation(cfg Config) error {
	founders := make([]alerts.StationID, 0, len(w.Founders))
	for _, s := range w.Founders {
		founders = append(founders, alerts.StationID(s))
	}
	tables := Tables{County: w.County, Rules: w.Rules}
	if w.WholeRules != nil {
		tables.Rules = w.WholeRules
	}
	err := writeStation(cfg, config.FirstCell{Home: alerts.CellID(w.Home), Founders: founders}, tables)
	if err == nil { // a station reads neither
		_ = os.Remove(filepath.Join(cfg.Dir, config.DevicesFile))
		_ = os.Remove(filepath.Join(cfg.Dir, config.FormerCountyFile))
	}
	return err
}

// BoxStatus is what a box shows while it waits to be paired.
type BoxStatus = pairing.BoxStatus

// BoxConnecting is the state of the first BoxStatus.
const BoxConnecting = pairing.Connecting

// AwaitPairing shows a pairing code at cfg.Kiosk, and returns once there is a station in cfg.Dir: an admin has typed the code, or
// somebody has joined with a token meanwhile. report is called with each new status. What devices.yaml in cfg.Dir sets replaces the
// keys of cfg.
func AwaitPairing(ctx context.Context, env Environment, county trust.Preparation, cfg Config, report func(BoxStatus)) error {
	codeAt := cfg.Kiosk
	cfg, err := config.WithDevices(cfg)
	if err != nil {
		return err
	}
	if cfg.Kiosk != NoKiosk {
		codeAt = cfg.Kiosk
	}
	page, err := env.Listen("tcp", codeAt)
	if err != nil {
		return alerts.Mistakef("不能在站点屏的地址上显示配对码：%v", "show the pairing code at the kiosk's address: %v", err)
	}
	return pairing.Wait(ctx, pairing.BoxConfig{
		County: county, Network: env.Network, Identity: filepath.Join(cfg.Dir, config.IdentityDir), Page: page, Report: report,
		Install: func(blob []byte) error {
			w, err := readJoinReply(blob, county.Addresses, &cfg)
			if err != nil {
				return err
			}
			return w.writeStation(cfg)
		},
		Installed: func() bool {
			_, err := os.Stat(filepath.Join(cfg.Dir, ConfigFile))
			return err == nil
		},
	})
}

// Prepare returns the preparation of the county of the station in dir, which may be stopped. Without addrs it names the posts and
// centres that this station knows to be dialable.
func Prepare(dir string, addrs []string) (trust.Preparation, error) {
	cfg, err := LoadConfig(filepath.Join(dir, ConfigFile))
	if err != nil {
		return trust.Preparation{}, err
	}
	id, keyring, _, err := credentials(dir)
	if err != nil {
		return trust.Preparation{}, err
	}
	if len(addrs) == 0 {
		if id.Kind.Trusted() {
			addrs, _ = JoinAddresses(dir, cfg) // other posts may do
		}
		members, _ := gossip.KnownMembers(filepath.Join(dir, cluster.PeersFile), nil) // none if the file is damaged
		addrs = pairing.Addresses(addrs, members, pairing.LoadAdvertised(dir), keyring)
	}
	if len(addrs) == 0 {
		return trust.Preparation{}, alerts.Mistakef("%v也可以写上 --addr HOST:PORT。", "%v, or give --addr HOST:PORT", pairing.ErrNoAddress)
	}
	county, err := LoadCounty(filepath.Join(dir, "county.yaml"))
	if err != nil {
		return trust.Preparation{}, err
	}
	p, err := trust.NewPreparation(id.Root, addrs)
	p.Title = county.Title
	return p, err
}

// JoinAddresses returns where a new station reaches the one in dir: through its relays, at its advertised address,
// or where it listens. Never at an address that only other stations vouch for.
func JoinAddresses(dir string, cfg Config) ([]string, error) {
	relays, relayed := cluster.Relays(dir)
	host, _, _ := net.SplitHostPort(cfg.Mesh)
	own := host != "" && !net.ParseIP(host).IsUnspecified()
	switch {
	case relayed && len(relays) > 0:
		return relays, nil
	case cfg.Advertise != "":
		return []string{cfg.Advertised()}, nil
	case relayed:
		return nil, alerts.Mistakef("本站不能直连，也不知道哪个派出所或中心可以直连",
			"the station cannot be dialled, and knows no post or centre that can be dialled")
	case own:
		return []string{cfg.Mesh}, nil
	}
	return nil, alerts.Mistakef("本站监听的 %s 别的机器连不上，%s 里也没有设置 advertise",
		"the station listens on %s, which others cannot dial, and has no advertise in its %s", cfg.Mesh, ConfigFile)
}
