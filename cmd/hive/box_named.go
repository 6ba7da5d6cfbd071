package main

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/cmd/hive/internal/local"
	"hivemesh/node"
	"hivemesh/node/api"
)

// boxNamed returns the id of the box that is to be retired by the authority in dir, and words that identify it to a person. A name
// must be exact and the only one in the county's present list, which only a running station knows.
func boxNamed(ctx context.Context, dir, text string) (id alerts.StationID, described string, _ error) {
	if issued, err := node.HasIssued(dir, alerts.StationID(text)); issued || err != nil {
		return alerts.StationID(text), text, err
	}
	cfg, err := node.LoadConfig(filepath.Join(dir, node.ConfigFile))
	if err != nil {
		return "", "", err
	}
	var running api.StationsResponse
	if err := local.Client(cfg.HTTP).Get(ctx, "/v1/stations", &running); err != nil {
		return "", "", alerts.Mistakef("没有编号为“%s”的设备。要按名称查找，请先运行本站（%v）",
			"%s: "+trust.ErrNeverIssued.Error()+"; to find a station by name, start this station first (%v)", text, err)
	}
	all := slices.Concat(running.Stations, running.Planned)
	if id, err = stationNamed(all, text); err != nil {
		return "", "", alerts.Mistakef("%v", "cannot identify the station by this id or name: %v", err)
	}
	s := all[slices.IndexFunc(all, func(s api.StationView) bool { return s.ID == id })]
	described = asLine(fmt.Sprintf("%s (%s%s)", id, s.Township, s.Name))
	if issued, _ := node.HasIssued(dir, id); !issued {
		return "", "", alerts.Mistakef("%s 还没有装过设备", "%s has never had a box", described)
	}
	return id, described, nil
}
