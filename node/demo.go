package node

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/configs"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/notify/demophone"
	"hivemesh/node/textfile"
)

const (
	// meshOffset is the distance between a demo station's HTTP and mesh ports.
	meshOffset = 1000
	// demoVoters is how many of the demo's stations found the record together.
	demoVoters = 3
)

// DemoCounty creates the shipped demo county in dir, one directory per station, and returns the stations' configs.
// Existing stations are kept, with new ports. Station i listens on 127.0.0.1:port+i; its mesh port is meshOffset
// higher.
func DemoCounty(dir string, port int) ([]Config, error) {
	return MakeCounty(dir, port, Tables{County: configs.County, Rules: configs.Rules})
}

// MakeCounty creates all stations of the tables on this machine, as DemoCounty does.
func MakeCounty(dir string, port int, tables Tables) ([]Config, error) {
	var data config.County
	if err := textfile.YAML(tables.County, &data); err != nil {
		return nil, fmt.Errorf("county data: %w", err)
	}
	if err := data.Check(); err != nil {
		return nil, fmt.Errorf("county data: %w", err)
	}
	var founders []alerts.StationID
	for _, s := range data.Stations[:min(demoVoters, len(data.Stations))] {
		founders = append(founders, s.ID)
	}
	var (
		authority *trust.Authority
		out       []Config
	)
	for k, s := range data.Stations {
		cfg, err := demoConfig(filepath.Join(dir, string(s.ID)), port, k, len(data.Stations))
		if err != nil {
			return nil, err
		}
		if k == 0 {
			if authority, err = openOrCreateAuthority(data.Name, filepath.Join(cfg.Dir, config.AuthorityDir)); err != nil {
				return nil, err
			}
		}
		f := Founding{
			Who:    trust.Who{County: data.Name, Cell: s.Cell, Kind: s.Kind, Station: s.ID, Name: s.Name},
			Config: cfg, Home: data.Stations[0].Cell, Founders: founders, Tables: tables,
		}
		if err := createStation(authority, f); err != nil {
			return nil, fmt.Errorf("station %s: %w", s.ID, err)
		}
		out = append(out, cfg)
	}
	return out, nil
}

// demoConfig returns the config of the k-th station: the existing one, if any, with new addresses.
func demoConfig(dir string, port, k, stations int) (Config, error) {
	cfg, err := LoadConfig(filepath.Join(dir, ConfigFile))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		cfg = Config{Links: LinksLAN, Log: "warn"}
	case err != nil:
		return cfg, err
	}
	at := func(n int) string { return fmt.Sprintf("127.0.0.1:%d", n) }
	cfg.Dir, cfg.HTTP, cfg.Mesh, cfg.Demo, cfg.Seeds = dir, at(port+k), at(port+k+meshOffset), true, nil
	for i := range stations {
		if i != k {
			cfg.Seeds = append(cfg.Seeds, at(port+i+meshOffset))
		}
	}
	return cfg, nil
}

func openOrCreateAuthority(county, dir string) (*trust.Authority, error) {
	a, err := trust.OpenAuthority(dir)
	if errors.Is(err, fs.ErrNotExist) {
		if err := os.MkdirAll(filepath.Dir(dir), 0o700); err != nil {
			return nil, err
		}
		return trust.NewAuthority(county, dir)
	}
	return a, err
}

var errSimulatedModem = errors.New("carriers.sms: " + demophone.Device + " is for a demo only, since it rings no real telephone; " +
	"name the modem's device, one of /dev/serial/by-id")

// SimulateModem gives a station of a demo the simulated modem and saves its config, unless it has a modem.
func SimulateModem(cfg *Config) error {
	if cfg.Notifiers.SMS != "" {
		return nil
	}
	cfg.Notifiers.SMS = demophone.Device
	return cfg.Save(filepath.Join(cfg.Dir, ConfigFile))
}

// connectSimulatedModem replaces the serial line of env if the config asks for the simulation.
func (n *Node) connectSimulatedModem(env *Environment) error {
	if n.cfg.Notifiers.SMS != demophone.Device {
		return nil
	}
	if !n.cfg.Demo {
		return errSimulatedModem
	}
	network := demophone.New()
	env.Modem, n.demoPhones = network.Open, network
	return nil
}
