package main

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cmd/hive/internal/local"
	"hivemesh/node"
	"hivemesh/node/api"
)

type tokenCmd struct {
	identityFlags
	Dir string `station:"" help:"Directory of the station where hive init was run." placeholder:"DIR"`
	orConfig
	Addr     []string      `help:"Mesh addresses at which the new station reaches the station in --dir, or any post or centre. The default is that station's advertise or mesh address, or the addresses of its relays." placeholder:"HOST:PORT,…"`
	Life     time.Duration `default:"24h" help:"How long the token is valid."`
	Replaces string        `help:"Id or name of a station whose disk is lost. The new station replaces it: it gets a new id, and keeps the address." placeholder:"STATION"`
}

func (tokenCmd) Help() string {
	return `--station takes the id or the name of a village or station that hive stations lists.

The token names its station and identifies the county's authority. Anyone who has it can join as that station until it
expires, so protect it like a key. The station that holds the authority must be running when the token is used.`
}

// newIdentity returns the identity that the token is for. A replacement has the cell, kind and name of the station that it
// replaces, and the next free id after its.
func (c tokenCmd) newIdentity(data *node.CountyFile) (trust.Who, error) {
	if c.Replaces == "" {
		given, err := node.HasIssued(c.Dir, alerts.StationID(c.Station))
		if given {
			err = alerts.Mistakef("--station %s：这个编号已经用过，不能再用。如果那个站点已经坏了，请用 --replaces %s 换一个新的",
				"--station %s: that id is taken, and ids cannot be reused. If that station is gone, use --replaces %s to replace it with a new one", c.Station, c.Station)
		}
		if err != nil {
			return trust.Who{}, err
		}
		return c.identity(data)
	}
	was, err := node.CertifiedAs(c.Dir, alerts.StationID(c.Replaces))
	if err != nil {
		return was, err
	}
	c.Name, c.Kind, c.Cell = or(c.Name, was.Name), or(c.Kind, string(was.Kind)), or(c.Cell, string(was.Cell))
	wish := c.Station
	c.Station = c.Replaces
	who, err := c.identity(data)
	if err != nil {
		return who, err
	}
	if who.Station = alerts.StationID(wish); wish == "" {
		who.Station, err = node.SuccessorID(c.Dir, alerts.StationID(c.Replaces))
	}
	if err == nil && who.Station == alerts.StationID(c.Replaces) {
		err = alerts.Mistakef("--station %s：编号不能重复使用。请去掉 --station，或换一个编号",
			"--station %s: ids cannot be reused; leave --station out, or give another one", wish)
	}
	return who, err
}

// currentCell returns the cell for the new station, from the running station: that of the station it replaces, else its
// township's. The county file only says how the county began.
func (c tokenCmd) currentCell(ctx context.Context, at string, township string) alerts.CellID {
	cells, err := local.Client(at).Cells(ctx)
	if err != nil {
		return "" // the station does not run
	}
	for _, cell := range cells {
		if cell.Into == "" && slices.Contains(cell.Stations, alerts.StationID(c.Replaces)) {
			return cell.Cell
		}
	}
	for _, cell := range cells {
		if cell.Into == "" && township != "" && slices.Contains(cell.Townships, township) {
			return cell.Cell
		}
	}
	return ""
}

// withListed adds to the county file the villages and stations that the running station lists, and returns them all.
func withListed(running stationList, data *node.CountyFile) (*node.CountyFile, stationList) {
	all := running.all
	for _, s := range data.Stations {
		if !slices.ContainsFunc(all, func(v api.StationView) bool { return v.ID == s.ID }) {
			all = append(all, api.StationView{ID: s.ID, Name: s.Name, Kind: s.Kind, Township: s.Township, Place: &s.Place})
		}
	}
	list := make([]alerts.ListedStation, len(all))
	for k, s := range all {
		own, _ := data.Station(s.ID)
		list[k] = alerts.ListedStation{ID: s.ID, Name: s.Name, Kind: s.Kind, Township: s.Township, Place: s.Place, Cell: cmp.Or(own.Cell, s.Cell)}
	}
	return data.WithStations(list), stationList{all, running.replaced}
}

func (c tokenCmd) Run(ctx context.Context, to console) error {
	cfg, err := node.LoadConfig(filepath.Join(c.Dir, node.ConfigFile))
	if err != nil {
		return err
	}
	data, err := node.LoadCounty(filepath.Join(c.Dir, "county.yaml"))
	if err != nil {
		return err
	}
	running, _ := stationsAt(ctx, c.Dir) // if it does not run, the file has to do
	if c.Replaces != "" {
		id, _, err := boxNamed(ctx, c.Dir, c.Replaces)
		if err != nil {
			return err
		}
		id = cmp.Or(running.replaced[id], id)
		if err := confirmOpen(ctx, to, c.Dir, id); err != nil {
			return err
		}
		c.Replaces = string(id)
	}
	data, all := withListed(running, data)
	if c.Station != "" && c.Name == "" && c.Replaces == "" {
		s, err := all.find(c.Station)
		if err != nil {
			return alerts.Mistakef("%v\n如果是新的村庄站点：请先运行本站，并在 /admin 的“村庄网格”里添加它；或者写上 --name 和 --kind。",
				"%v\nfor a new one, run this station and add it with hive stations add, or give --name and --kind", err)
		}
		c.Station = string(s.ID)
	}
	who, err := c.newIdentity(data)
	if err != nil {
		return err
	}
	entry, _ := data.Place(who.Station)
	if cell := c.currentCell(ctx, cfg.HTTP, entry.Township); cell != "" && c.Cell == "" {
		who.Cell = cell
	}
	addrs := c.Addr
	if len(addrs) == 0 {
		if addrs, err = node.JoinAddresses(c.Dir, cfg); err != nil {
			return alerts.Mistakef("%v。请用 --addr 主机:端口 给出地址", "%v; give an address with --addr HOST:PORT", err)
		}
	}
	token, err := node.NewToken(c.Dir, who, addrs, c.Life)
	if err != nil {
		return err
	}
	if c.Replaces != "" {
		announceChangeFrom(c.Dir, to)
		notified, err := node.Replace(ctx, c.Dir, alerts.StationID(c.Replaces))
		if err == nil {
			err = asStationUser(c.Dir, func() error { return node.MarkReplacing(c.Dir, token, alerts.StationID(c.Replaces)) })
		}
		if err != nil {
			return err
		}
		fmt.Fprintln(to.err, say("%s 已标记为不再使用，由 %s 接替", "%s is marked as gone; %s takes its place", c.Replaces, who.Station))
		printNotified(to.err, notified)
	}
	if entry.Place == (alerts.Point{}) {
		fmt.Fprintln(to.err, say("%s 还没有位置，在它那里报警会通知全县的人。请在 /admin 的“村庄网格”里标上位置和乡镇。",
			"%s has no place in the county's list: nobody knows where it stands, and its kiosk's alarms will call people from the whole county.\n"+
				"Give it a place and township in /admin or with hive stations, before or after it joins.", who.Station))
	}
	_, err = fmt.Fprintln(to.out, token)
	return err
}
