package node

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"strings"

	"hivemesh/cluster"
	"hivemesh/cluster/gossip"
	"hivemesh/node/api"
)

// advertised returns the key advertise as host:port, with the mesh's port if it names none; "" if it is not set.
func (c Config) advertised() string {
	if _, _, err := net.SplitHostPort(c.Advertise); err == nil || c.Advertise == "" {
		return c.Advertise
	}
	return net.JoinHostPort(strings.Trim(c.Advertise, "[]"), port(c.Mesh))
}

// hostName matches a name in the DNS. Its last part has a letter, so a mistyped IPv4 address is none.
var hostName = regexp.MustCompile(`^(?i)([a-z0-9_-]{1,63}\.)*[a-z0-9-]*[a-z][a-z0-9-]*\.?$`)

func (c Config) checkAdvertise() error {
	if c.Advertise == "" {
		return nil
	}
	host, number, _ := net.SplitHostPort(c.advertised())
	ip, err := netip.ParseAddr(host)
	switch {
	case err != nil && !hostName.MatchString(host) || strings.Contains(c.Advertise, "/"):
		return fmt.Errorf("%q is neither a name nor an address; write it like post.example.cn:9080, 203.0.113.7:9080 or \"[2001:db8::7]:9080\"", c.Advertise)
	case ip.IsUnspecified() || ip.Zone() != "":
		return fmt.Errorf("no other machine can dial %s; give the public name or address, or leave advertise out", host)
	case checkAddr(c.advertised()) != nil || number == "0":
		return fmt.Errorf("%q needs a port from 1 to 65535", c.Advertise)
	}
	return nil
}

// JoinAddresses returns where a new station reaches the one in dir: through its relays, at its advertised address,
// or where it listens. Never at an address that only other stations vouch for.
func JoinAddresses(dir string, cfg Config) ([]string, error) {
	relays, relayed := cluster.Relays(dir)
	host, _, _ := net.SplitHostPort(cfg.Mesh)
	own := host != "" && !net.ParseIP(host).IsUnspecified()
	switch {
	case relayed && len(relays) > 0:
		return relays, nil
	case cfg.Advertise != "":
		return []string{cfg.advertised()}, nil
	case relayed:
		return nil, errors.New("the station cannot be dialled, and knows no post or centre that can")
	case own:
		return []string{cfg.Mesh}, nil
	}
	return nil, fmt.Errorf("the station listens on %s, which others cannot dial, and has no advertise in its %s", cfg.Mesh, ConfigFile)
}

func reachOf(m gossip.Member) string {
	switch m.Reach {
	case gossip.ReachDirect:
		return api.ReachDirect
	case gossip.ReachRelayed:
		return api.ReachRelayed
	}
	return api.ReachUnchecked
}
