package client_test

import (
	"errors"
	"net"
	"net/http"
	"os"
	"path/filepath"

	"go.uber.org/zap"

	"hivemesh/cluster/trust"
	"hivemesh/configs"
	"hivemesh/node"
)

const county = `
name: one
title: One post
cells: [north]
stations:
  - {id: hancun-post, name: Post, kind: police_post, cell: north, township: Hancun Town, place: {lon: 116.5, lat: 39.32}}
grids:
  - {id: hancun, name: Hancun, township: Hancun Town, place: {lon: 116.5, lat: 39.32}, radius: 600}
people:
  - {id: disp-li, name: Li, roles: [dispatcher], home: hancun-post}
  - {id: vol-lin, name: Lin, roles: [volunteer], home: hancun-post}
`

// startStation runs a demo county of one station on free ports, until stop is called. It has no leader at first:
// a change that is sent WithWait waits for one.
func startStation() (url string, stop func() error, err error) {
	dir, err := os.MkdirTemp("", "hive-client-")
	if err != nil {
		return "", nil, err
	}
	cfgs, err := node.MakeCounty(dir, 8080, node.Tables{County: []byte(county), Rules: configs.Rules})
	if err != nil {
		return "", nil, errors.Join(err, os.RemoveAll(dir))
	}
	cfg := cfgs[0]
	cfg.HTTP, cfg.Mesh, cfg.Seeds = "127.0.0.1:0", "127.0.0.1:0", nil
	cfg.County = filepath.Join(cfg.Dir, "county.yaml")
	listen := func(network, addr string) (net.Listener, error) {
		l, err := net.Listen(network, addr)
		if err == nil {
			url = "http://" + l.Addr().String()
		}
		return l, err
	}
	n, err := node.OpenIn(node.Environment{Network: trust.OS(), Listen: listen}, cfg, zap.NewNop())
	if err != nil {
		return "", nil, errors.Join(err, os.RemoveAll(dir))
	}
	stop = func() error {
		http.DefaultClient.CloseIdleConnections()
		return errors.Join(n.Close(), os.RemoveAll(dir))
	}
	return url, stop, nil
}
