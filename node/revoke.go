package node

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/fleet/retirement"
	"hivemesh/node/internal/host/config"
)

// aliveTimeout limits the search for a station that is to be replaced. A live one answers at once.
const aliveTimeout = 3 * time.Second

// newRetirement makes the room in which admins do from a page what Expel and Replace do from a shell.
func (n *Node) newRetirement() {
	n.retirement = retirement.New(retirement.Config{
		Self: n.identity.Station, Peer: n.peer, Keyring: n.keyring, Keys: n.keys, Authority: n.authority, County: n.county, People: n.people,
		Door: n.door, Guard: n.guard(), Log: n.log.Named("retirement"), Health: n.health.Look, InputsAt: n.InputsAt, Ask: n.pairing.AskToRetire,
	})
}

// Expel revokes a station's certificate with the authority in dir and changes the gossip key, which that station has.
// Stations that are not reached now learn it from others.
func Expel(ctx context.Context, dir string, s alerts.StationID) (Notified, error) {
	return ExpelOn(ctx, trust.OS(), dir, s)
}

// ExpelOn is Expel over a given network.
func ExpelOn(ctx context.Context, nw trust.Network, dir string, s alerts.StationID) (Notified, error) {
	a, err := openAuthority(dir)
	if err != nil {
		return Notified{}, err
	}
	if id, err := trust.LoadIdentity(filepath.Join(dir, config.IdentityDir)); err == nil && id.Station == s {
		return Notified{}, alerts.Mistakef("%s 就是本站，存有根密钥。请先转走根密钥（hive authority export、hive authority restore）",
			"%s is this station, which holds the authority; move the authority first (hive authority export, hive authority restore)", s)
	}
	notice, err := a.Revoke(s, trust.Expelled)
	if err != nil {
		return Notified{}, err
	}
	key, _, err := a.RotateKey(true)
	if err != nil {
		return Notified{}, err
	}
	return notifyFrom(ctx, nw, dir, notice, key)
}

// Replace retires the id of a station whose disk is lost. No station waits for it any more; its signatures stay
// valid.
func Replace(ctx context.Context, dir string, s alerts.StationID) (Notified, error) {
	return ReplaceOn(ctx, trust.OS(), dir, s)
}

// ReplaceOn is Replace over a given network.
func ReplaceOn(ctx context.Context, nw trust.Network, dir string, s alerts.StationID) (Notified, error) {
	a, err := openAuthority(dir)
	if err != nil {
		return Notified{}, err
	}
	aliveCtx, cancel := context.WithTimeout(ctx, aliveTimeout)
	answering, err := notifyFrom(aliveCtx, nw, dir, nil, nil, s)
	cancel()
	if err != nil {
		return Notified{}, err
	}
	if slices.Contains(answering.Stations, s) {
		return Notified{}, alerts.Mistakef("%s 还有应答，说明它没有坏。要撤掉它，村里的设备请在 /admin 的“站点”页重置，派出所和中心请在它的主机上运行 hive leave；如果是被盗，请运行 hive expel %s",
			"%s still answers, so it is alive. To remove it, reset a box under Stations in /admin, or run hive leave there; if it was stolen, run hive expel %s", s, s)
	}
	notice, err := a.Revoke(s, trust.Replaced)
	if err != nil {
		return Notified{}, err
	}
	return notifyFrom(ctx, nw, dir, notice, nil)
}

// MarkReplacing notes at the authority in dir that the station which joins with a token replaces old, so that its certificate
// for browsers names old too.
func MarkReplacing(dir, token string, old alerts.StationID) error {
	a, err := openAuthority(dir)
	if err != nil {
		return err
	}
	return a.MarkReplacing(token, old)
}

// SuccessorID returns the first free id for the successor of a station: OLD-2, OLD-3, …
func SuccessorID(dir string, old alerts.StationID) (alerts.StationID, error) {
	a, err := openAuthority(dir)
	if err != nil {
		return "", err
	}
	if !a.HasIssued(old) {
		return "", fmt.Errorf("%w: %s", trust.ErrNeverIssued, old)
	}
	base := old
	if first := config.SuccessorOf(old); a.HasIssued(first) { // old is itself a successor; an original station named village-3 is not
		base = first
	}
	for n := 2; ; n++ {
		if id := alerts.StationID(fmt.Sprintf("%s-%d", base, n)); !a.HasIssued(id) {
			return id, nil
		}
	}
}

// RotateKeys changes the gossip key with the authority in dir. Stations switch when all live ones have the new key,
// or at once if urgent.
func RotateKeys(ctx context.Context, dir string, urgent bool) (generation uint64, _ Notified, err error) {
	return RotateKeysOn(ctx, trust.OS(), dir, urgent)
}

// RotateKeysOn is RotateKeys over a given network.
func RotateKeysOn(ctx context.Context, nw trust.Network, dir string, urgent bool) (generation uint64, _ Notified, err error) {
	a, err := openAuthority(dir)
	if err != nil {
		return 0, Notified{}, err
	}
	key, generation, err := a.RotateKey(urgent)
	if err != nil {
		return 0, Notified{}, err
	}
	notified, err := notifyFrom(ctx, nw, dir, nil, key)
	return generation, notified, err
}
