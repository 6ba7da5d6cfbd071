package node

import (
	"context"
	"errors"
	"path/filepath"

	"go.uber.org/zap"

	"hivemesh/cluster/trust"
	"hivemesh/node/internal/fleet/retirement"
	"hivemesh/node/internal/fleet/rollout"
	"hivemesh/node/internal/host/config"
)

// FormerCountyFile is the county's file that a box writes into its directory before it wipes itself.
const FormerCountyFile = config.FormerCountyFile

// newRetired makes the room that follows this box's retirement, and at a post or centre answers retired boxes.
func (n *Node) newRetired(machine rollout.Box) {
	cfg := retirement.HandOverConfig{
		Self: n.identity.Station, Mesh: n.peer, Records: n.peer, Keyring: n.keyring, View: n.view, Attachments: n.attachments, Log: n.log.Named("retired"),
	}
	if n.identity.Kind.Trusted() {
		n.peer.HandleRetired(retirement.Post(cfg).Serve)
	}
	n.retired = &retirement.Box{
		HandOverConfig: cfg, Screen: retirement.NewScreen(n.county.Title(), n.cfg.Kiosk), Shut: n.door.SetLeaving,
		Commit: func(notice trust.Revocation) error { return n.beginWipe(machine, notice) },
	}
	n.monitor.Trouble(n.retired.Screen.Troubles)
}

func (n *Node) beginWipe(machine rollout.Box, notice trust.Revocation) error {
	if err := machine.Settle(); err != nil {
		n.log.Warn("could not end the upgrade before the wipe", zap.Error(err))
	}
	cfg, err := LoadConfig(filepath.Join(n.cfg.Dir, ConfigFile)) // it may have changed since the start
	if err != nil {
		cfg = n.cfg
	}
	cfg.Dir = n.cfg.Dir
	county, _ := trust.NewPreparation(n.identity.Root, n.peer.PostAddrs()) // a bad address must not stop the wipe; pairing reports it
	county.Title = n.county.Title()
	return retirement.BeginWipe(cfg, county, notice)
}

// AwaitRetirement returns nil once the county's authority has expelled this box, or has replaced it and a post has confirmed all that
// it holds. The caller then closes it and calls FinishWipe. Otherwise it returns the error of ctx, which must end before Close. Posts,
// centres, the station with the authority and those of a demo are never retired.
func (n *Node) AwaitRetirement(ctx context.Context) error {
	if n.cfg.Demo || !retirement.MayWipe(n.cfg.Dir, n.identity.Who) {
		<-ctx.Done()
		return ctx.Err()
	}
	return n.retired.Await(ctx)
}

// FinishWipe deletes the station in dir if AwaitRetirement has retired it, also after a power cut, and otherwise does nothing. It
// first calls lock, which must keep other processes out of dir.
func FinishWipe(dir string, lock func() (unlock func() error, err error)) error {
	if !retirement.WipeBegun(dir) {
		return nil
	}
	unlock, err := lock()
	if err != nil {
		return err
	}
	return errors.Join(retirement.FinishWipe(dir), unlock())
}
