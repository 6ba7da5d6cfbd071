package cluster

import (
	"path/filepath"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/internal/reach"
	"hivemesh/cluster/internal/relay"
	"hivemesh/cluster/trust"
)

// maxNamedRelays bounds the relays that a join token names, and that a command tries.
const maxNamedRelays = 3

// RouteCommand prepares the port of a command that runs with the identity of the station in dir. It returns the
// addresses of the other stations for Port.DialPeer. Relayed ones are reached through the station itself, at own, or if
// that does not run, through a relay.
func RouteCommand(port *trust.Port, dir, own string) (map[alerts.StationID]string, error) {
	members, err := gossip.KnownMembers(filepath.Join(dir, PeersFile), func(s alerts.StationID) bool {
		_, yes := port.Keyring().Revocation(s)
		return yes
	})
	addrs := map[alerts.StationID]string{}
	for _, m := range members {
		if m.Relayed() {
			m.Mesh = trust.NamedAddr(m.Station, m.Mesh)
		}
		addrs[m.Station] = m.Mesh
	}
	relays, _ := Relays(dir)
	port.SetRouter(relay.Command{Port: port, Through: append([]string{own}, relays...)})
	return addrs, err
}

// Relays returns whether the station in dir is relayed, and the addresses of some relays that it has met. They are not
// from gossip, where a stolen box could name its own: a newcomer gives its token to whoever answers there.
func Relays(dir string) (addrs []string, relayed bool) {
	relayed, posts := reach.Stored(filepath.Join(dir, reachFile))
	members, _ := gossip.KnownMembers(filepath.Join(dir, PeersFile), nil) // none if the file is damaged
	for _, m := range members {
		if addr, met := posts[m.Station]; met && !m.Relayed() && len(addrs) < maxNamedRelays {
			addrs = append(addrs, addr)
		}
	}
	return addrs, relayed
}
