package listen

import (
	"net"
	"net/netip"
	"strings"
)

// address is an IP address of this machine, and the name of its interface.
type address struct {
	link string
	ip   netip.Addr
}

// machineAddresses returns those of the interfaces that are connected. What cannot be read is left out.
func machineAddresses() (all []address) {
	links, _ := net.Interfaces()
	for _, link := range links {
		if link.Flags&net.FlagRunning == 0 {
			continue
		}
		addrs, _ := link.Addrs()
		for _, a := range addrs {
			if prefix, err := netip.ParsePrefix(a.String()); err == nil {
				all = append(all, address{link.Name, prefix.Addr()})
			}
		}
	}
	return all
}

// lanAddress returns the private IPv4 address that a camera most likely reaches, or the zero address.
func lanAddress(all []address) netip.Addr {
	var best address
	for _, a := range all {
		if a.ip.Is4() && a.ip.IsPrivate() && (!best.ip.IsValid() || remoteness(a.link) < remoteness(best.link)) {
			best = a
		}
	}
	return best.ip
}

// remoteness ranks an interface by the name that Linux gives it: the lower, the more likely it is the site's own network.
func remoteness(link string) int {
	named := func(prefixes ...string) bool {
		for _, p := range prefixes {
			if strings.HasPrefix(link, p) {
				return true
			}
		}
		return false
	}
	switch {
	case named("enx", "usb"): // a modem, or a network adapter on USB
		return 3
	case named("eth", "en", "bond", "lan", "br-lan"):
		return 0
	case named("wl"):
		return 1
	case named("ww", "ppp", "rmnet", "docker", "br-", "veth", "virbr", "lxc", "lxd", "cni", "podman", "tun", "tap", "wg", "zt"):
		return 4
	}
	return 2
}
