package node

import (
	"bytes"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
	"hivemesh/cluster/wire"
	"hivemesh/node/internal/fleet/pairing"
	"hivemesh/node/internal/host/config"
)

// joinSeeds is how many mesh addresses a new station receives besides those in its token: it may first start in its
// village weeks later, when some stations have moved.
const joinSeeds = 8

// loadAuthority opens the county's authority, if it is at this station.
func (n *Node) loadAuthority() error {
	a, err := trust.OpenAuthority(filepath.Join(n.cfg.Dir, config.AuthorityDir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	n.authority = a
	return a.CatchUp(n.keyring, n.keys)
}

// joinHandler returns the handler that admits new stations, or nil if the authority is not here.
func (n *Node) joinHandler() func(net.Conn) {
	if n.authority == nil {
		return nil
	}
	return func(c net.Conn) {
		reply, err := n.joinReply() // reads the files each time: new villages are added to them before they join
		var who trust.Who
		var der []byte
		if err == nil { // one that was restored from a backup may have learned of later stations since its start
			err = n.authority.CatchUpIfBehind(n.keyring, n.keys)
		}
		if err == nil {
			who, der, err = n.authority.Enrol(c, reply)
		}
		if errors.Is(err, trust.ErrInquiry) {
			return
		}
		if err == nil {
			_, err = n.keyring.Add(der)
		}
		if err != nil && !errors.Is(err, trust.ErrNotKept) {
			n.log.Warn("join request refused", zap.String("from", c.RemoteAddr().String()), zap.Error(err))
			return
		}
		n.log.Info("station joined the county", zap.String("station", string(who.Station)))
	}
}

// newPairing makes the room that admits boxes by their codes.
func (n *Node) newPairing() {
	n.pairing = pairing.New(pairing.Config{
		Self: n.identity.Station, Station: n.cfg, Peer: n.peer, County: n.county, Person: n.people.Person, Root: n.identity.Root,
		Keyring: n.keyring, Authority: n.authority, Welcome: n.joinReply, Log: n.log.Named("pairing"),
		Retire: func(via alerts.StationID, request []byte) ([]byte, error) { return n.retirement.Answer(via, request) },
	})
	n.peer.HandlePairing(n.pairing)
}

// seedAddresses returns mesh addresses of other live stations that can be dialled, posts and centres first.
func (n *Node) seedAddresses(most int) (out []string) {
	all := slices.Clone(n.peer.Members())
	slices.SortStableFunc(all, func(x, y gossip.Member) int { return n.seedRank(x.Station) - n.seedRank(y.Station) })
	for _, m := range all {
		if m.Alive && m.Station != n.identity.Station && m.Mesh != "" && !m.Relayed() && len(out) < most {
			out = append(out, m.Mesh)
		}
	}
	return out
}

// seedRank puts posts and centres first: they have reliable power and staff at night.
func (n *Node) seedRank(s alerts.StationID) int {
	if kind, _ := n.keyring.Kind(s); kind.Trusted() {
		return 0
	}
	return 1
}

// joinReply encodes what a new station receives.
func (n *Node) joinReply() ([]byte, error) {
	cell, err := config.LoadFirstCell(n.cfg.Dir)
	if err != nil {
		return nil, err
	}
	w := joinReply{Links: n.cfg.Links, Demo: n.cfg.Demo, Home: string(cell.HomeOr(n.identity.Cell)), Seeds: n.seedAddresses(joinSeeds)}
	for _, s := range cell.Founders {
		w.Founders = append(w.Founders, string(s))
	}
	if w.County, err = os.ReadFile(filepath.Join(n.cfg.Dir, config.CountyFile)); err != nil {
		return nil, err
	}
	if w.Rules, err = os.ReadFile(filepath.Join(n.cfg.Dir, config.RulesFile)); err != nil {
		return nil, err
	}
	if older := config.ForLastRelease(w.Rules); !bytes.Equal(older, w.Rules) {
		w.Rules, w.WholeRules = older, w.Rules
	}
	return wire.Canonical.Marshal(w)
}
