package county

import (
	"cmp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/trust"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// Self describes this station.
func (c *County) Self() api.StationInfo { return c.infoOf(c.peer.Members()[0], c.list.Load()) }

// Stations returns all known stations, this one first, including those that are down.
func (c *County) Stations() []api.StationInfo {
	members, list := c.peer.Members(), c.list.Load()
	out := make([]api.StationInfo, 0, len(members))
	for _, m := range members {
		out = append(out, c.infoOf(m, list))
	}
	return out
}

func (c *County) infoOf(m gossip.Member, list *listVersion) api.StationInfo {
	s := list.describe(m)
	return api.StationInfo{
		ID: m.Station, Name: s.Name, Kind: m.Kind, Cell: c.peer.CellOf(m.Station), Township: s.Township, Place: s.Place,
		URL: m.HTTP, Alive: m.Alive, Self: m.Station == c.self.Station, SeenAt: m.Since, Format: m.Format, Modem: m.Modem,
	}
}

// PlaceOf returns where a village or station is, whether or not it has a box, or where a removed home was; nil: unknown.
func (c *County) PlaceOf(id alerts.StationID) *alerts.Point {
	list := c.list.Load()
	listed, stays := list.entry(id)
	if listed.Place != nil && list != c.ownList {
		return listed.Place
	}
	for _, m := range c.peer.Members() {
		if m.Station == id {
			return list.describe(m).Place
		}
	}
	if !stays {
		return c.placeOfRemoved(list, id)
	}
	return listed.Place
}

// CurrentHome returns the station that took the place of home, or home itself.
func (c *County) CurrentHome(home alerts.StationID) alerts.StationID {
	if _, gone := c.keyring.Revocation(home); !gone {
		return home
	}
	now, first := home, c.FirstInPlaceOf(home)
	for _, who := range c.keyring.Stations() { // not peer.Members: events are judged while the cluster is still opening
		s := who.Station
		if compareInLine(s, now) > 0 && c.FirstInPlaceOf(s) == first {
			now = s
		}
	}
	return now
}

// Replaced returns the present box for each station that is gone and has a successor.
func (c *County) Replaced() map[alerts.StationID]alerts.StationID {
	present := map[alerts.StationID]alerts.StationID{}
	for _, gone := range c.keyring.Revocations() {
		if now := c.CurrentHome(gone.Station); now != gone.Station {
			present[gone.Station] = now
		}
	}
	return present
}

// Predecessors returns the stations of its own kind that had a station's place before it, the latest first. It need not have
// joined yet.
func (c *County) Predecessors(who trust.Who) (before []alerts.StationID) {
	first := c.FirstInPlaceOf(who.Station)
	for _, gone := range c.keyring.Revocations() {
		was, _ := c.keyring.Who(gone.Station)
		if was.Kind == who.Kind && compareInLine(gone.Station, who.Station) < 0 && c.FirstInPlaceOf(gone.Station) == first {
			before = append(before, gone.Station)
		}
	}
	slices.SortFunc(before, func(a, b alerts.StationID) int { return compareInLine(b, a) })
	return before
}

// compareInLine orders the stations of one place: village-10 comes after village-9.
func compareInLine(a, b alerts.StationID) int {
	return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
}

// FirstInPlaceOf returns the station with which a line of successors began: village for village-2 and village-3, unless
// they are original stations with such names.
func (c *County) FirstInPlaceOf(s alerts.StationID) alerts.StationID {
	first := config.SuccessorOf(s)
	_, original := c.list.Load().byID[s]
	if _, gone := c.keyring.Revocation(first); original || !gone {
		return s
	}
	return first
}

// Alive reports whether gossip believes that a station is up.
func (c *County) Alive(s alerts.StationID) bool {
	return slices.ContainsFunc(c.peer.Members(), func(m gossip.Member) bool { return m.Station == s && m.Alive })
}

// Understands reports whether every station runs a program that knows a format version.
func (c *County) Understands(format uint64) bool { return len(c.peer.StationsBelowFormat(format)) == 0 }

// Leader returns the known leader of a cell's record, or "".
func (c *County) Leader(cell alerts.CellID) alerts.StationID {
	s, _ := c.peer.Status(cell)
	return s.Leader
}

// Leads reports whether this station leads a cell's record.
func (c *County) Leads(cell alerts.CellID) bool { return c.Leader(cell) == c.self.Station }

// OlderStations returns the stations whose program does not know a format version.
func (c *County) OlderStations(format uint64) []alerts.StationID {
	return c.peer.StationsBelowFormat(format)
}
