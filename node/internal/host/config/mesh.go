package config

import (
	"net"
	"net/netip"
	"regexp"
	"strings"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
)

// Advertised returns the key advertise as host:port, with the mesh's port if it names none; "" if it is not set.
func (c Station) Advertised() string {
	if _, _, err := net.SplitHostPort(c.Advertise); err == nil || c.Advertise == "" {
		return c.Advertise
	}
	return net.JoinHostPort(strings.Trim(c.Advertise, "[]"), PortOf(c.Mesh))
}

// hostName matches a name in the DNS. Its last part has a letter, so a mistyped IPv4 address is none.
var hostName = regexp.MustCompile(`^(?i)([a-z0-9_-]{1,63}\.)*[a-z0-9-]*[a-z][a-z0-9-]*\.?$`)

func (c Station) checkAdvertise() error {
	if c.Advertise == "" {
		return nil
	}
	host, number, _ := net.SplitHostPort(c.Advertised())
	ip, err := netip.ParseAddr(host)
	switch {
	case err != nil && !hostName.MatchString(host) || strings.Contains(c.Advertise, "/"):
		return alerts.Mistakef("“%s”既不是域名也不是地址。请写成 post.example.cn:9080、203.0.113.7:9080 或 \"[2001:db8::7]:9080\" 这样",
			"%q is neither a name nor an address; write it like post.example.cn:9080, 203.0.113.7:9080 or \"[2001:db8::7]:9080\"", c.Advertise)
	case ip.IsUnspecified() || ip.Zone() != "":
		return alerts.Mistakef("别的机器连不上 %s。请写公网域名或地址，或删去 advertise",
			"no other machine can dial %s; give the public name or address, or leave advertise out", host)
	case checkAddr(c.Advertised()) != nil || number == "0":
		return alerts.Mistakef("“%s”需要一个 1 到 65535 之间的端口", "%q needs a port from 1 to 65535", c.Advertise)
	}
	return nil
}

// Values of the key voter.
const (
	VoterAuto   = "auto"   // a post or centre may vote, any other station if an admin has named it
	VoterPrefer = "prefer" // it may vote at once, and is chosen before others of its class
	VoterNever  = "never"  // it is not made a voter, and gives up its vote where that is safe
)

// Candidacy returns the key voter as gossip announces it; 0: the value is wrong. The default is auto; in a demo, where
// nobody names a box, it is prefer. WithDefaults does not fill it in: a saved config would have the key, and the
// release before refuses to start with it.
func (c Station) Candidacy() gossip.Candidacy {
	switch {
	case c.Voter == VoterPrefer, c.Voter == "" && c.Demo:
		return gossip.VoterPrefer
	case c.Voter == VoterAuto, c.Voter == "":
		return gossip.VoterAuto
	case c.Voter == VoterNever:
		return gossip.VoterNever
	}
	return 0
}
