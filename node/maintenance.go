package node

import (
	"context"
	"errors"
	"time"

	"hivemesh/node/internal/fleet/guard"
	"hivemesh/node/internal/fleet/maintenance"
	"hivemesh/node/internal/host/devices"
)

// drainBeforeRestart is how long other stations get to take over.
const drainBeforeRestart = 3 * time.Second

// ErrRestart is what Done delivers when an admin has ordered a restart; see AllowRestart.
var ErrRestart = errors.New("restarting on an admin's order")

// AllowRestart lets admins restart the station, and change the devices in its config file. When Done delivers ErrRestart, the
// caller must close the station and start it again from that file.
func (n *Node) AllowRestart(configFile string) { n.maintained.AllowRestart(configFile) }

func (n *Node) guard() guard.Guard {
	return guard.Guard{Peer: n.peer, Open: n.view.Open, PlaceOf: n.county.PlaceOf}
}

// newMaintenance makes the room by which admins look into this station and others.
func (n *Node) newMaintenance() {
	var reboot maintenance.Reboot
	if box := thisBox(n.cfg); box.Spool != "" { // the package's own station
		reboot = maintenance.Reboot{Pipe: maintenance.RebootPipe, StateFile: box.StateFile}
	}
	n.maintained = maintenance.NewBox(maintenance.BoxConfig{
		Station: n.cfg, Machine: devices.ThisMachine, Monitor: n.monitor, Person: n.people.Person, Health: n.health.Own,
		Guard:  n.guard(),
		Reboot: reboot,
		Restart: func(ctx context.Context) {
			n.Drain(ctx, DrainRequest{Wait: drainBeforeRestart})
			select {
			case n.done <- ErrRestart:
			case <-ctx.Done():
			}
		},
	})
	n.maintenance = maintenance.NewOffice(maintenance.OfficeConfig{
		Self: n.identity.Station, Peer: n.peer, Now: n.peer.Now, KindOf: n.keyring.Kind, County: n.county, Door: n.door,
	}, n.maintained)
}
