//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node"
)

const (
	countyDir = "county"
	founders  = 3

	leastStations, mostStations = 5, 7
	diskPerHour                 = 1 << 30  // bytes added to the small disks per hour of the run
	diskLeast                   = 96 << 20 // bytes: the first growth of the data files, and room for traffic
	readyWait                   = 60 * time.Second
	leaderWait                  = 15 * time.Second // an election takes less than a second, but other faults of the round may delay it
)

// smallDisks returns the stations whose disk can be filled: a voter and a follower.
func smallDisks() []int { return []int{1, 3} }

// behindNAT returns the village stations that nobody can dial in a run with NAT: a voter and a follower.
func behindNAT() []int { return []int{1, 3} }

// county is the stations, the network between them, and the people.
type county struct {
	fabric   fabric
	stations []*station
	people   []alerts.Person
	rules    *alerts.Rules
}

// createCounty sets up the shipped county as its users would: hive init at the first station, then for every other one
// a token from there and hive join.
func createCounty(ctx context.Context, f fabric, stations int, nat bool, length time.Duration) (*county, error) {
	dir := filepath.Join(workDir(), countyDir)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	tables := filepath.Join(dir, "county.yaml")
	if err := os.WriteFile(tables, enlarged(configs.County, stations), 0o600); err != nil {
		return nil, err
	}
	data, err := node.LoadCounty(tables)
	if err != nil {
		return nil, err
	}
	rules, err := node.LoadRules("") // the rules that hive init writes
	if err != nil {
		return nil, err
	}
	c := &county{fabric: f, people: data.People, rules: rules}
	for k, s := range data.Stations {
		c.stations = append(c.stations, newStation(k, s, dir, f.host(k)))
	}
	if nat {
		if err := c.addRouters(); err != nil {
			return nil, err
		}
	}
	size := diskLeast + int(float64(diskPerHour)*length.Hours())
	for _, k := range smallDisks() {
		if err := c.stations[k].ownDisk(size); err != nil {
			return nil, fmt.Errorf("a small disk: %w", err)
		}
	}
	if canLosePower() {
		for _, k := range faultDisks() {
			if err := c.stations[k].useFaultDisk(); err != nil {
				return nil, fmt.Errorf("a disk that can lose its power: %w", err)
			}
		}
	}
	var voters []string
	for _, s := range c.stations[:founders] {
		voters = append(voters, string(s.id))
	}
	first := c.stations[0]
	if _, err := first.hive("init", "--station", string(first.id), "--dir", first.dir, "--http", httpAddr,
		"--mesh", first.mesh(), "--demo", "--voters", strings.Join(voters, ","), "--county-file", tables); err != nil {
		return nil, err
	}
	if err := c.startAll(ctx, first); err != nil {
		return nil, err
	}
	for _, s := range c.stations[1:] {
		token, err := first.hive("token", "--dir", first.dir, "--station", string(s.id))
		if err != nil {
			return nil, err
		}
		if _, err := s.hive("join", strings.TrimSpace(string(token)), "--dir", s.dir, "--http", httpAddr, "--mesh", s.mesh()); err != nil {
			return nil, err
		}
	}
	return c, c.startAll(ctx, c.stations[1:]...)
}

// addRouters puts some stations behind NAT, all with the same private address.
func (c *county) addRouters() error {
	var errs []error
	for _, s := range c.stations {
		errs = append(errs, swallowUnknown(s.ns))
	}
	for _, k := range behindNAT() {
		errs = append(errs, c.stations[k].moveBehindNAT(lanHost))
	}
	return errors.Join(errs...)
}

// cannotBeDialled reports whether a station is behind a router that forwards no port.
func (c *county) cannotBeDialled(id alerts.StationID) bool {
	return slices.ContainsFunc(c.stations, func(s *station) bool { return s.id == id && s.router != nil && len(s.router.forwarded) == 0 })
}

// moreStations are added to the shipped five for a county of six or seven.
var moreStations = []string{
	"  - {id: dongying-school, name: 东营小学站, kind: school, cell: yongqing, township: 韩村镇, place: {lon: 116.536, lat: 39.3155}}",
	"  - {id: xianrenqiao, name: 仙人桥村站, kind: village, cell: yongqing, township: 曹家务乡, place: {lon: 116.55807, lat: 39.28216}}",
}

// enlarged adds stations to the shipped county's file until there are n.
func enlarged(shipped []byte, n int) []byte {
	head, rest, _ := strings.Cut(string(shipped), "\nstations:\n")
	list, rest, _ := strings.Cut(rest, "\n\n")
	return []byte(head + "\nstations:\n" + strings.Join(append([]string{list}, moreStations[:n-leastStations]...), "\n") + "\n\n" + rest)
}

// startAll starts stations concurrently and waits until they answer.
func (c *county) startAll(ctx context.Context, list ...*station) error {
	var g errgroup.Group
	for _, s := range list {
		g.Go(func() error {
			if err := s.start(); err != nil {
				return err
			}
			err := s.await(ctx)
			if errors.Is(err, errKilledAtStart) { // by another fault of the round: start it again, once
				err = errors.Join(s.start(), s.await(ctx))
			}
			return err
		})
	}
	return g.Wait()
}

// stopAll kills all stations.
func (c *county) stopAll() {
	for _, s := range c.stations {
		_ = s.kill()
	}
}

// close stops the stations and unmounts their disks.
func (c *county) close() {
	c.stopAll()
	for _, s := range c.stations {
		if s.power != nil {
			_ = s.power.fs.Unmount() // at the latest the mount ends with the process
		}
	}
}

func (c *county) person(id alerts.PersonID) alerts.Person {
	for _, p := range c.people {
		if p.ID == id {
			return p
		}
	}
	panic("chaos: the shipped county has nobody called " + string(id)) // cannot happen: the ids are constants
}

// placeOf returns a station's position.
func (c *county) placeOf(id alerts.StationID) alerts.Point {
	for _, s := range c.stations {
		if s.id == id {
			return s.place
		}
	}
	panic("chaos: nobody lives at a station called " + string(id)) // cannot happen: the ids are constants
}

// leader returns the station that says of itself that it leads. It waits for an election; nil: there is no leader.
func (c *county) leader(ctx context.Context) *station {
	for until := time.Now().Add(leaderWait); time.Now().Before(until); {
		for _, s := range c.stations {
			if !s.is(up) {
				continue
			}
			if m, err := s.endpoint.Mesh(ctx); err == nil && len(m.Cells) > 0 && m.Cells[0].Role == "leader" {
				return s
			}
		}
		if !pause(ctx, pollEvery) {
			return nil
		}
	}
	return nil
}

// majority returns just enough voters to stop the record.
func (c *county) majority(ctx context.Context) (list []*station) {
	leader := c.leader(ctx)
	if leader == nil {
		return nil
	}
	m, err := leader.endpoint.Mesh(ctx)
	if err != nil {
		return nil
	}
	voters := m.Cells[0].Voters
	for _, s := range c.stations {
		if slices.Contains(voters, s.id) && len(list) <= len(voters)/2 {
			list = append(list, s)
		}
	}
	return list
}
