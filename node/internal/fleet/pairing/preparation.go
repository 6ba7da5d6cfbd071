package pairing

import (
	"cmp"
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// ErrNoAddress says that a preparation would name no address.
var ErrNoAddress = alerts.Mistakef("还不知道哪个派出所或指挥中心能从外面连上。请技术人员在它的 station.yaml 里写上 advertise。",
	"no police post or centre is known that boxes can dial; set advertise in the station.yaml of one")

// Addresses returns where boxes can dial the county: first the given addresses, then those of the posts and centres among members.
// Addresses on loopback are left out if there are others.
func Addresses(first []string, members []gossip.Member, names Advertised, keyring *trust.Keyring) []string {
	var out []string
	for _, addr := range first {
		if addr != "" && !slices.Contains(out, addr) {
			out = append(out, addr)
		}
	}
	for _, m := range members {
		kind, _ := keyring.Kind(m.Station)
		_, gone := keyring.Revocation(m.Station)
		isRelay := kind.Trusted() && !gone && !m.Relayed()
		if addr := cmp.Or(names[m.Station], m.Mesh); isRelay && addr != "" && !slices.Contains(out, addr) {
			out = append(out, addr)
		}
	}
	if far := slices.DeleteFunc(slices.Clone(out), config.IsLoopback); len(far) > 0 {
		return far
	}
	return out
}

// Preparation returns the file for all boxes of the county. Errors are *api.Problem.
func (o *Office) Preparation() ([]byte, error) {
	names := o.names.known()
	names[o.cfg.Self] = o.cfg.Station.Advertised()
	addrs := Addresses([]string{names[o.cfg.Self]}, o.cfg.Peer.Members(), names, o.cfg.Keyring)
	if len(addrs) == 0 {
		return nil, api.ProblemOf(http.StatusConflict, "no_address", ErrNoAddress)
	}
	p, err := trust.NewPreparation(o.cfg.Root, addrs)
	if err != nil {
		return nil, api.ProblemOf(http.StatusConflict, "no_address", err)
	}
	p.Title = o.cfg.County.Title()
	return p.JSON(), nil
}
