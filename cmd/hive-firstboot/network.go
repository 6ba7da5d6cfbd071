package main

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"regexp"
	"strings"

	"golang.org/x/text/width"

	"hivemesh/alerts"
)

// usualBits is the mask 255.255.255.0.
const usualBits = 24

// cable is the fixed IPv4 address of the built-in network port. Without an address the port uses DHCP.
type cable struct {
	address, gateway netip.Addr
	bits, maskBits   int // as written after the address, and as a mask
	dns              []netip.Addr
}

func (c *cable) set(key, value string) (err error) {
	one := strings.Join(words(value), " ")
	switch key {
	case keyAddress:
		address, bits, hasBits := strings.Cut(one, "/")
		c.address, err = parseAddress(strings.TrimSpace(address))
		if err == nil && hasBits {
			c.bits, err = parseMask(strings.TrimSpace(bits))
		}
	case keyMask:
		c.maskBits, err = parseMask(one)
	case keyGateway:
		c.gateway, err = parseAddress(one)
	case keyDNS:
		for _, word := range words(value) {
			server, err := parseAddress(word)
			if err != nil {
				return err
			}
			c.dns = append(c.dns, server)
		}
	}
	return err
}

func parseAddress(text string) (netip.Addr, error) {
	a, err := netip.ParseAddr(text)
	if err != nil || !a.Is4() || !a.IsGlobalUnicast() {
		return a, alerts.Mistakef("这不是能用的 IP 地址。请写四个 0 到 255 的数，用点隔开，前面不要补 0，例如 192.168.1.50。",
			"this is not a usable IPv4 address. Write four numbers from 0 to 255 without leading zeros, such as 192.168.1.50.")
	}
	return a, nil
}

// parseMask takes "255.255.255.0" or "24".
func parseMask(text string) (int, error) {
	bits, err := parseNumber(text, "")
	if err != nil {
		bits, _ = net.IPMask(net.ParseIP(text).To4()).Size()
	}
	if bits < 8 || bits > 30 {
		return 0, alerts.Mistakef("子网掩码不对。请照网管给的写，例如 255.255.255.0。", "this is not a netmask. Write it as the network's admin gave it, such as 255.255.255.0.")
	}
	return bits, nil
}

// complete fills in the defaults once every line is read. With an error it returns the key whose line is wrong.
func (c *cable) complete(given map[string]bool) (string, error) {
	if !c.address.IsValid() {
		for _, other := range []struct {
			key string
			set bool
		}{{keyMask, c.maskBits != 0}, {keyGateway, c.gateway.IsValid()}, {keyDNS, c.dns != nil}} {
			if other.set {
				return other.key, alerts.Mistakef("这一项要和固定地址一起写。请补上固定地址，或者删掉这一项。", `this needs a fixed address. Add "address =", or remove this line.`)
			}
		}
		return "", nil
	}
	if c.bits != 0 && c.maskBits != 0 && c.bits != c.maskBits {
		return keyMask, alerts.Mistakef("子网掩码和固定地址斜杠后面的数对不上。请只留一个。", "the netmask differs from the one after the address. Keep one of them.")
	}
	c.bits, c.maskBits = cmp.Or(c.bits, c.maskBits, usualBits), 0
	subnet := netip.PrefixFrom(c.address, c.bits).Masked()
	switch {
	case c.address == subnet.Addr() || !subnet.Contains(c.address.Next()):
		return keyAddress, alerts.Mistakef("这是网段的第一个或最后一个地址，设备不能用。请核对固定地址和子网掩码。",
			"a machine cannot have the first or last address of its network. Check address and netmask.")
	case !given[keyGateway]:
		return keyAddress, alerts.Mistakef("写了固定地址，没写网关。请补上；没有网关的网络，网关写“无”。",
			`the address has no gateway. Add it, or write "gateway = none" for a network without one.`)
	case !c.gateway.IsValid():
	case c.gateway == c.address || !subnet.Contains(c.gateway):
		return keyGateway, alerts.Mistakef("网关应是同一网段里的另一个地址。请核对固定地址、子网掩码和网关。",
			"the gateway must be another address of the same network. Check address, netmask and gateway.")
	case !given[keyDNS]:
		c.dns = []netip.Addr{c.gateway}
	}
	return "", nil
}

// connection returns NetworkManager's keyfile. It leaves out USB ports, since a 4G stick or a modem poses as one.
func (c cable) connection() string {
	if !c.address.IsValid() {
		return ""
	}
	var file strings.Builder
	fmt.Fprintf(&file, "[connection]\nid=cable\ntype=ethernet\nautoconnect-retries=0\n\n[match]\npath=!*-usb-*;\n\n[ipv4]\nmethod=manual\naddress1=%s/%d", c.address, c.bits)
	if c.gateway.IsValid() {
		fmt.Fprintf(&file, ",%s", c.gateway)
	}
	file.WriteString("\ndns=")
	for _, server := range c.dns {
		fmt.Fprintf(&file, "%s;", server)
	}
	return file.String() + "\n"
}

var (
	mirrorPath   = regexp.MustCompile(`^[\w./~-]*$`)
	mirrorFolder = regexp.MustCompile(`(/debian(-security)?)?/*$`)
)

// parseMirror returns the address under which the folders debian and debian-security lie.
func parseMirror(value string) (string, error) {
	value = strings.ReplaceAll(width.Fold.String(value), "。", ".")
	if !strings.Contains(value, "://") {
		value = "http://" + value
	}
	wrong := alerts.Mistakef("更新源请只写一个 http 或 https 网址，不带账号和密码，例如 http://10.0.0.8/debian。",
		"write one http or https address without a user or password, such as http://10.0.0.8/debian.")
	u, err := url.Parse(value)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" {
		return "", wrong
	}
	hasExtras := u.User != nil || u.RawQuery != "" || u.Fragment != ""
	if hasExtras || !isHost(fold(u.Hostname())) || !mirrorPath.MatchString(u.Path) {
		return "", wrong
	}
	return u.Scheme + "://" + fold(u.Host) + mirrorFolder.ReplaceAllString(u.Path, ""), nil
}
