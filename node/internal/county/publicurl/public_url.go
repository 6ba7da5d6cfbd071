// Package publicurl chooses the station whose address a report code or an invitation names. A phone is on the mobile
// network and cannot reach a village box, so that this is a post or centre wherever the county has one on the internet.
//
// It never resolves a name or dials an address. Its order must not depend on which stations are up: codes are printed,
// and hang on gates for years.
package publicurl

import (
	"cmp"
	"math"
	"net/netip"
	"slices"
	"strings"

	"hivemesh/alerts"
)

// Station is what is known of a station, also of one that is down.
type Station struct {
	ID       alerts.StationID
	URL      string // of its pages
	Mesh     string // ip:port at which other stations dial it
	Township string
	Place    *alerts.Point
	Trusted  bool // a post or centre, by its certificate
	Relayed  bool // nobody can dial it
	Follows  bool // it follows the record of the home station's cell, and so can show what became of a report
}

// Choose returns the stations at which the phones of a home station's people open their pages, the best first; none if no
// station has an address that they can open.
//
// Posts and centres on the internet come before everything else. A county without any has a network of its own, and its
// phones are in it: there a station that has an https address and can be dialled serves its own people.
func Choose(home Station, all []Station) []Station {
	posts := slices.DeleteFunc(slices.Clone(all), func(s Station) bool { return !s.Trusted || !s.https() })
	switch {
	case slices.ContainsFunc(posts, Station.Public):
		posts = slices.DeleteFunc(posts, func(s Station) bool { return !s.Public() })
	case home.https() && !home.Relayed:
		return []Station{home}
	}
	slices.SortFunc(posts, func(a, b Station) int {
		return cmp.Or(
			first(a.ID == home.ID, b.ID == home.ID), first(!a.Relayed, !b.Relayed), first(a.Follows, b.Follows),
			first(a.Township == home.Township, b.Township == home.Township), cmp.Compare(home.distance(a), home.distance(b)), cmp.Compare(a.ID, b.ID),
		)
	})
	return posts
}

// first orders true before false.
func first(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

func (s Station) https() bool { return strings.HasPrefix(s.URL, "https://") }

func (s Station) distance(to Station) float64 {
	if s.Place == nil || to.Place == nil {
		return math.MaxFloat64
	}
	return s.Place.Distance(*to.Place)
}

// Public reports whether other stations dial this one over the internet. The address of its pages cannot tell: it is a
// name in a private network as well.
func (s Station) Public() bool {
	at, err := netip.ParseAddrPort(s.Mesh)
	ip := at.Addr().Unmap()
	shared := netip.MustParsePrefix("100.64.0.0/10") // RFC 6598: carriers' NAT, and VPNs
	return err == nil && !s.Relayed && ip.IsGlobalUnicast() && !ip.IsPrivate() && !shared.Contains(ip)
}
