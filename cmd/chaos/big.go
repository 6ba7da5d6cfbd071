//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
)

type bigCmd struct {
	Boxes  int `default:"100" help:"Village boxes, 4 to 240. Nine in ten are behind NAT."`
	People int `default:"5000" help:"People on the list that is imported."`
}

const (
	bigPosts              = 3 // the first two can be dialled, and are the relays
	leastBoxes, mostBoxes = 4, 240
	// bigWait bounds each wait. All stations share this machine's cores, so the run reports times and promises none.
	bigWait     = 5 * time.Minute
	joinsAtOnce = 4
	// startLasts covers all work of a start, which boxes spread out. The time until ready does not compare counties: it grows
	// with the number of stations that share the cores.
	startLasts = 2 * time.Minute
)

// bigCounty is a county of three posts and many boxes, each with its kiosk.
type bigCounty struct {
	*natCounty
	entries         []node.StationEntry
	posts, villages []*station
	list            []listedPerson
}

// Validate implements kong's hook.
func (cmd bigCmd) Validate() error {
	if cmd.Boxes < leastBoxes || cmd.Boxes > mostBoxes || cmd.People < 1 {
		return fmt.Errorf("want %d to %d boxes, and at least one person", leastBoxes, mostBoxes)
	}
	return nil
}

// Run tells the story of a big county.
func (cmd bigCmd) Run(ctx context.Context) error {
	figure("%d posts, %d boxes and %d people on %d cores", bigPosts, cmd.Boxes, cmd.People, runtime.NumCPU())
	c, err := newBigCounty(cmd.Boxes, cmd.People, mostBehindNAT)
	if err != nil {
		return fmt.Errorf("wiring: %w", err)
	}
	defer c.county.close()
	ctx, stop := context.WithCancel(ctx)
	defer c.running.Wait()
	defer stop()
	return c.tell(ctx, []step{
		{"the posts and the boxes join", c.joinAll},
		{"an admin and a dispatcher enrol, and the kiosks connect", c.connectAll},
		{"alarms in a quiet county", c.quietAlarms},
		{"the list of people is imported while alarms flow, and a relay is killed", c.importUnderFaults},
		{"the power fails; one box starts alone, and its kiosk raises an alarm", c.startAlone},
		{"power returns everywhere", c.powerReturns},
		{"every alert is recorded with its words, and all stations have one record", c.checkRecord},
		{"the list of people is whole", c.checkList},
	})
}

// bigStations returns the posts and the boxes. They stand 40 m apart, so that every kiosk is in the first ring of every fire.
func bigStations(boxes int) (entries []node.StationEntry) {
	for k := range bigPosts + boxes {
		e := node.StationEntry{ID: alerts.StationID(fmt.Sprint("post-", k)), Name: fmt.Sprintf("第%d派出所", k), Kind: alerts.PolicePost}
		if k >= bigPosts {
			e.ID, e.Name, e.Kind = alerts.StationID(fmt.Sprint("box-", k)), fmt.Sprintf("第%d村", k), alerts.Village
		}
		e.Place = alerts.Point{Lon: 116.523 + float64(k%16)*0.00046, Lat: 39.328 + float64(k/16)*0.00036}
		entries = append(entries, e)
	}
	return entries
}

// behindRelays puts a station behind a router. Only the routers of the first two posts forward ports.
func behindRelays(s *station) error {
	if s.k < bigPosts-1 {
		return forwardPosts(s)
	}
	return s.moveBehindNAT(lanHost)
}

// mostBehindNAT is behindRelays, except that one box in ten has a public address.
func mostBehindNAT(s *station) error {
	if s.k%10 == 5 {
		return nil
	}
	return behindRelays(s)
}

func newBigCounty(boxes, people int, route func(*station) error) (*bigCounty, error) {
	entries := bigStations(boxes)
	n, err := newRoutedCounty(entries, route)
	if err != nil {
		return nil, err
	}
	all := n.county.stations
	for _, s := range all {
		s.endpoint, s.upWait = s.endpoint.WithTimeout(stepWait), bigWait
		s.yields = s.k >= bigPosts // a relay with one box's share of the cores could not carry all boxes' traffic
	}
	return &bigCounty{natCounty: n, entries: entries, posts: all[:bigPosts], villages: all[bigPosts:], list: peopleFor(people, all[bigPosts:])}, nil
}

// figure prints a measurement with the machine's load average over the last minute.
func figure(format string, a ...any) {
	file, _ := os.ReadFile("/proc/loadavg") // the load is left out
	load, _, _ := strings.Cut(string(file), " ")
	fmt.Printf("           %s (load %s)\n", fmt.Sprintf(format, a...), load)
}

// awaitEach waits until each station has passed a check once. It asks one at a time, to leave the cores to the stations.
func awaitEach(ctx context.Context, list []*station, check func(*station) error) error {
	until := time.Now().Add(bigWait)
	for _, s := range list {
		for err := check(s); err != nil; err = check(s) {
			if s.pid() == 0 {
				return fmt.Errorf("%s has ended: %w", s.id, err)
			}
			if time.Now().After(until) || !pause(ctx, watchEvery) {
				return fmt.Errorf("%s after %v: %w", s.id, bigWait, err)
			}
		}
	}
	return nil
}

// shows returns a check that a station shows these stations as alive, or as down.
func shows(ctx context.Context, alive bool, list ...*station) func(*station) error {
	return func(by *station) error {
		m, err := by.endpoint.Mesh(ctx)
		if err != nil {
			return err
		}
		shown := map[alerts.StationID]bool{}
		for _, x := range m.Members {
			shown[x.Station] = x.Alive
		}
		for _, s := range list {
			if shown[s.id] != alive {
				return fmt.Errorf("it shows %s with alive: %v", s.id, shown[s.id])
			}
		}
		return nil
	}
}

func (c *bigCounty) joinAll(ctx context.Context) error {
	if err := c.initCounty(c.entries, "--links", "mixed"); err != nil {
		return err
	}
	if err := c.county.startAll(ctx, c.post); err != nil {
		return err
	}
	if err := c.join(ctx, c.second, "--advertise", publicMesh(c.second)); err != nil {
		return err
	}
	var g errgroup.Group
	g.SetLimit(joinsAtOnce)
	for _, s := range c.county.stations[bigPosts-1:] {
		g.Go(func() error { return c.join(ctx, s) })
	}
	if err := g.Wait(); err != nil {
		return err
	}
	return awaitEach(ctx, c.county.stations, shows(ctx, true, c.county.stations...))
}

func (c *bigCounty) connectAll(ctx context.Context) (err error) {
	if err := c.enrolAdmin(ctx); err != nil {
		return err
	}
	c.public = c.public.WithTimeout(stepWait)
	if c.dispatcher, err = c.addPerson(ctx, "李静", alerts.Dispatcher, c.post, api.EnrolRequest{Login: "li", Password: password}); err != nil {
		return err
	}
	for _, s := range c.villages {
		d := newKiosk(s)
		d.lab, d.rng, c.kioskAt[s] = c.lab, rand.New(rand.NewPCG(defaultSeed, 0)), d
		c.running.Go(func() { d.live(ctx) })
	}
	return awaitEach(ctx, c.villages, c.kioskConnected(time.Time{}))
}

// kioskConnected returns a check that a box's kiosk has connected after a time.
func (c *bigCounty) kioskConnected(after time.Time) func(*station) error {
	return func(s *station) error {
		if since, _ := c.kioskAt[s].connectedSince(); !since.After(after) {
			return errors.New("its kiosk is not connected")
		}
		return nil
	}
}

// startAlone checks that a box serves its own people before it has met the county.
func (c *bigCounty) startAlone(ctx context.Context) error {
	if err := c.each(func(_ int, s *station) error { return s.kill() }); err != nil {
		return err
	}
	box, begin := c.villages[0], time.Now()
	if err := box.start(); err != nil {
		return err
	}
	if err := awaitEach(ctx, c.villages[:1], c.kioskConnected(begin)); err != nil {
		return err
	}
	a, err := c.raise(ctx, box)
	if err != nil {
		return err
	}
	if _, err := c.heardAfter(ctx, a, a.from); err != nil {
		return err
	}
	figure("its kiosk rang %.1f s after the start", c.rec.firstSounds(a.Incident)[a.from.name].Sub(begin).Seconds())
	return nil
}

func (c *bigCounty) powerReturns(ctx context.Context) error {
	begin, all := time.Now(), c.county.stations
	for _, s := range all {
		if s.pid() != 0 {
			continue
		}
		if err := s.start(); err != nil {
			return err
		}
	}
	reached := func(what string, list []*station, check func(*station) error) error {
		if err := awaitEach(ctx, list, check); err != nil {
			return err
		}
		figure("%s after %.0f s; processor time so far: the median box %.2f s, the busiest post %.2f s",
			what, time.Since(begin).Seconds(), processorTimes(c.villages).at(0.5).Seconds(), processorTimes(c.posts).at(1).Seconds())
		return nil
	}
	if err := reached("every kiosk works", c.villages[1:], c.kioskConnected(begin)); err != nil {
		return err
	}
	then, err := c.raise(ctx, c.villages[1])
	if err != nil {
		return err
	}
	if err := reached("every station is ready", all, func(s *station) error { return s.endpoint.Get(ctx, "/readyz", nil) }); err != nil {
		return err
	}
	if err := reached("all show all as up", all, shows(ctx, true, all...)); err != nil {
		return err
	}
	if err := c.reportAlarms(ctx, "raised as soon as every kiosk worked", then); err != nil {
		return err
	}
	pause(ctx, time.Until(begin.Add(startLasts)))
	return reached("the start is over", nil, nil)
}

// processorTimes returns the processor times of the stations' present processes.
func processorTimes(list []*station) latencies {
	const tick = 10 * time.Millisecond // USER_HZ
	var times []time.Duration
	for _, s := range list {
		stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", s.pid())) // one that has ended is left out, and fails the next wait
		if fields := strings.Fields(string(stat)); len(fields) > 14 {
			user, _ := strconv.Atoi(fields[13])
			system, _ := strconv.Atoi(fields[14])
			times = append(times, time.Duration(user+system)*tick)
		}
	}
	return sorted(times)
}
