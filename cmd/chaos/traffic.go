//go:build linux

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"hivemesh/node/api"
)

type trafficCmd struct {
	Boxes  int           `default:"20" help:"Village boxes, 4 to 240."`
	Routed bool          `help:"Every station can dial every other. By default the boxes and the third post are behind NAT, on two relays."`
	Dead   int           `help:"Boxes that are switched off before the county settles."`
	Settle time.Duration `default:"3m" help:"Time from the last join to the measurement."`
	Idle   time.Duration `default:"3m" help:"Length of the measurement."`
	Most   float64       `placeholder:"GB" help:"Fail if the busiest box uses more than this in 30 days."`
}

// switchedOff makes a host silent. Its kernel would otherwise close and refuse connections for the killed process.
const switchedOff = `
table ip off {
	chain in { type filter hook input priority 0; policy drop; }
	chain out { type filter hook output priority 0; policy drop; }
}`

// Validate implements kong's hook.
func (cmd trafficCmd) Validate() error {
	switch {
	case cmd.Boxes < leastBoxes || cmd.Boxes > mostBoxes:
		return fmt.Errorf("want %d to %d boxes", leastBoxes, mostBoxes)
	case cmd.Dead < 0 || cmd.Dead >= cmd.Boxes:
		return fmt.Errorf("want 0 to %d dead boxes", cmd.Boxes-1)
	case cmd.Idle <= 0 || cmd.Settle < 0 || cmd.Most < 0:
		return errors.New("--idle must be positive, and --settle and --most must not be negative")
	}
	return nil
}

// Run measures an idle county.
func (cmd trafficCmd) Run(ctx context.Context) error {
	route, reach := behindRelays, api.ReachRelayed
	if cmd.Routed {
		route, reach = func(*station) error { return nil }, api.ReachDirect
	}
	figure("%d posts and %d boxes (%s, %d switched off), running %s", bigPosts, cmd.Boxes, reach, cmd.Dead, hiveProgram())
	c, err := newBigCounty(cmd.Boxes, 0, route)
	if err != nil {
		return fmt.Errorf("wiring: %w", err)
	}
	defer c.county.close()
	var meters []*meter
	for _, s := range c.county.stations {
		s.yields = false // a box that waits for a core misses probes, and suspicion costs bytes
		m, err := newMeter(s)
		if err != nil {
			return fmt.Errorf("wiring: %w", err)
		}
		defer m.stop()
		meters = append(meters, m)
	}
	live := len(meters) - cmd.Dead
	return c.tell(ctx, []step{
		{"the posts and the boxes join", c.joinAll},
		{fmt.Sprint("the county settles for ", cmd.Settle), func(ctx context.Context) error {
			for _, s := range c.county.stations[live:] {
				if err := errors.Join(s.ns.nft(switchedOff), s.kill()); err != nil {
					return err
				}
			}
			pause(ctx, cmd.Settle)
			return ctx.Err()
		}},
		{fmt.Sprint("the county is idle for ", cmd.Idle), func(ctx context.Context) error { return cmd.measure(ctx, meters[:live], reach) }},
	})
}

// measure reads the meters, of which the posts' come first, before and after the idle time, and prints the bills.
func (cmd trafficCmd) measure(ctx context.Context, meters []*meter, reach string) error {
	before, err := readMeters(ctx, meters)
	if err != nil {
		return err
	}
	pause(ctx, cmd.Idle)
	after, err := readMeters(ctx, meters)
	if err != nil {
		return err
	}
	var bills []bill
	for k := range meters {
		bills = append(bills, billBetween(before[k], after[k]))
	}
	voters, boxes := bills[:bigPosts], bills[bigPosts:]
	slices.SortFunc(boxes, func(a, b bill) int { return cmp.Compare(a.total, b.total) })
	median, busiest := boxes[len(boxes)/2], boxes[len(boxes)-1]
	median.role, busiest.role = "median box", "busiest box"
	figure("IP packets in both directions, in bytes a second and GB in 30 days")
	printBills(os.Stdout, append([]bill{median, busiest}, voters...))
	for _, r := range slices.Concat(before, after) {
		if err := checkLayout(r.mesh, meters, reach); err != nil {
			return fmt.Errorf("%w: %s: %w", errVoid, r.mesh.Station, err)
		}
	}
	if used := monthlyGB(busiest.total); cmd.Most > 0 && used > cmd.Most {
		return fmt.Errorf("%s uses %.3f GB in 30 days, at most %v are allowed", busiest.station, used, cmd.Most)
	}
	return nil
}

// checkLayout checks that a station sees the county that was to be measured. A broken county can be very cheap.
func checkLayout(mesh api.MeshInfo, meters []*meter, reach string) error {
	if len(mesh.Cells) == 0 || mesh.Cells[0].Leader == "" {
		return errors.New("it knows no leader")
	}
	if voters := mesh.Cells[0].Voters; len(voters) != bigPosts {
		return fmt.Errorf("its voters are %v", voters)
	}
	for _, box := range meters[bigPosts:] {
		if !slices.ContainsFunc(mesh.Members, func(m api.MeshMember) bool { return m.Station == box.station.id && m.Alive && m.Reach == reach }) {
			return fmt.Errorf("it does not show %s as alive and %s", box.station.id, reach)
		}
	}
	return nil
}
