package county

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
)

// listVersion is one version of the county's list of villages and stations. A box that replaced another stands in it under the
// id of the first.
type listVersion struct {
	stations []alerts.ListedStation
	byID     map[alerts.StationID]alerts.ListedStation
	file     *config.County       // the station's own, with these stations
	version  alerts.ConfigVersion // zero for the station's own file
	fault    error
	removed  *sync.Map // cache of placeOfRemoved
}

func newListVersion(file *config.County, stations []alerts.ListedStation, version alerts.ConfigVersion) *listVersion {
	l := &listVersion{stations: stations, byID: make(map[alerts.StationID]alerts.ListedStation, len(stations)), file: file, version: version, removed: new(sync.Map)}
	for _, s := range stations {
		l.byID[s.ID] = s
	}
	return l
}

// entry returns the entry of a station, or that of the station it replaced.
func (l *listVersion) entry(id alerts.StationID) (alerts.ListedStation, bool) {
	if s, ok := l.byID[id]; ok {
		return s, true
	}
	s, ok := l.byID[config.SuccessorOf(id)]
	return s, ok
}

// describe returns a station that has a box. The record overrules what the box announces, because the box may be off. A
// station's own file only fills gaps: each station has another copy.
func (l *listVersion) describe(m gossip.Member) alerts.ListedStation {
	s := alerts.ListedStation{ID: m.Station, Name: m.Name, Kind: m.Kind, Township: m.Township}
	if m.Point != nil && *m.Point != (alerts.Point{}) {
		s.Place = m.Point
	}
	listed, ok := l.entry(m.Station)
	switch {
	case !ok:
	case l.version.Version > 0:
		s.Name, s.Township, s.Place = listed.Name, listed.Township, cmp.Or(listed.Place, s.Place)
	default:
		s.Township, s.Place = cmp.Or(s.Township, listed.Township), cmp.Or(s.Place, listed.Place)
		if strings.HasPrefix(listed.Name, s.Name) { // gossip shortens long names
			s.Name = listed.Name
		}
	}
	s.Cell = listed.Cell
	return s
}

func (c *County) applyList(d *alerts.Directory) (changed bool) {
	now := c.list.Load()
	set, ok := d.Config(alerts.KindStationsSet)
	switch {
	case !ok && now == c.ownList, ok && set == now.version:
		return false
	case !ok:
		c.list.Store(c.ownList)
		return true
	}
	var list *alerts.StationList
	text, err := d.ConfigText(set)
	if err == nil {
		list, err = alerts.ParseStations(text)
	}
	if err != nil {
		kept := *now
		kept.version, kept.fault = set, err
		c.list.Store(&kept)
		c.log.Error("recorded list of stations is unreadable for this program; the previous version stays in force", zap.Uint64("version", set.Version), zap.Error(err))
		return true
	}
	c.list.Store(newListVersion(c.ownList.file.WithStations(list.Stations), list.Stations, set))
	return true
}

// Listed returns every village and station of the county, with or without a box: those of the record, or of county.yaml until
// the county records a list, and then the boxes that are in neither. A box that replaced another has its own id here.
func (c *County) Listed() []alerts.ListedStation { return c.listed(c.list.Load()) }

func (c *County) listed(l *listVersion) []alerts.ListedStation {
	members := c.peer.Members()
	boxes := make(map[alerts.StationID]alerts.ListedStation, len(members))
	for _, m := range members {
		boxes[m.Station] = l.describe(m)
	}
	out := make([]alerts.ListedStation, 0, len(l.stations))
	for _, s := range l.stations {
		s.ID = c.CurrentHome(s.ID)
		if box, has := boxes[s.ID]; has {
			s = box
			delete(boxes, s.ID)
		}
		out = append(out, s)
	}
	for _, id := range slices.Sorted(maps.Keys(boxes)) {
		out = append(out, boxes[id])
	}
	return out
}

// Entry returns what the list in force says of a village or station; nothing if it is not listed.
func (c *County) Entry(id alerts.StationID) alerts.ListedStation {
	s, _ := c.list.Load().entry(id)
	return s
}

// Title returns the county's name as people write it; empty if its file gives none.
func (c *County) Title() string { return c.ownList.file.Title }

// ListVersion returns the version of the list in force; 0 for the station's own file.
func (c *County) ListVersion() uint64 { return c.list.Load().version.Version }

// Planned returns the villages and stations that have no box.
func (c *County) Planned() []api.StationInfo {
	boxes := c.boxes()
	var out []api.StationInfo
	for _, s := range c.Listed() {
		if !boxes[s.ID] {
			cell, _ := c.peer.Directory().CellOfTownship(s.Township)
			out = append(out, api.StationInfo{ID: s.ID, Name: s.Name, Kind: s.Kind, Cell: cmp.Or(cell, c.peer.CellOf(s.ID)), Township: s.Township, Place: s.Place})
		}
	}
	return out
}

func (c *County) boxes() map[alerts.StationID]bool {
	has := map[alerts.StationID]bool{}
	for _, m := range c.peer.Members() {
		has[m.Station] = true
	}
	return has
}

// Announced returns what this station tells others of itself: its entry in the list in force, else in its own file.
func (c *County) Announced() alerts.ListedStation {
	own, _ := c.ownList.entry(c.self.Station)
	s, listed := c.list.Load().entry(c.self.Station)
	if !listed {
		s = own
	}
	s.Name, s.Place = cmp.Or(s.Name, c.self.Name), cmp.Or(s.Place, own.Place)
	return s
}

// listText returns the list in force as a document to make the next one from. It has the boxes that joined since.
func (c *County) listText() ([]byte, alerts.ConfigVersion) {
	l := c.list.Load()
	text, _ := (&alerts.StationList{Version: l.version.Version, Stations: c.listed(l)}).JSON() // its places were checked
	return text, l.version
}

// nextList checks a new list and numbers it as the next version. A station with a box stays in the list, and keeps the kind in
// its certificate.
func (c *County) nextList(text []byte) (*Proposal, error) {
	next, err := alerts.ParseStations(text)
	if err == nil {
		err = c.ListCanChange()
	}
	if err != nil {
		return nil, api.NewConfigError(err)
	}
	present, err := c.versionInForce(alerts.KindStationsSet, 0, next.Version)
	if err != nil {
		return nil, err
	}
	stations, err := c.completeList(next.Stations)
	if err != nil {
		return nil, api.NewConfigError(err)
	}
	recorded := alerts.StationList{Version: present + 1, Stations: slices.Clone(stations)}
	for k, s := range stations {
		if first := config.SuccessorOf(s.ID); c.CurrentHome(first) == s.ID {
			recorded.Stations[k].ID = first
		}
	}
	if text, err = recorded.JSON(); err != nil {
		return nil, err
	}
	if _, err := alerts.ParseStations(text); err != nil {
		return nil, api.NewConfigError(err)
	}
	return &Proposal{Version: recorded.Version, Text: text, Stations: stations, Territory: c.Territory().WithStations(c.withFirsts(stations))}, nil
}

// ListDifferences says what would change if a list were put in force now. It may leave out stations with a box, which stay.
func (c *County) ListDifferences(text []byte) ([]alerts.Text, error) {
	next, err := c.nextList(text)
	if err != nil {
		return nil, err
	}
	return alerts.Differences(c.Listed(), next.Stations), nil
}

// completeList checks the stations that are new or changed, and adds the boxes that are missing.
func (c *County) completeList(stations []alerts.ListedStation) ([]alerts.ListedStation, error) {
	all, boxes := c.Listed(), c.boxes()
	now := make(map[alerts.StationID]alerts.ListedStation, len(all))
	for _, s := range all {
		now[s.ID] = s
	}
	for k := range stations {
		s := &stations[k]
		s.ID = c.CurrentHome(s.ID)
		was, known := now[s.ID]
		if boxes[s.ID] {
			s.Kind = was.Kind
		}
		if err := s.Check(); err != nil && !(known && was.Equal(*s)) {
			return nil, alerts.Mistakef("%.40s：%v", "%.40s: %v", s.Name, err)
		}
		delete(boxes, s.ID)
	}
	for _, s := range all {
		if boxes[s.ID] {
			stations = append(stations, s)
		}
	}
	return stations, nil
}

// ListCanChange says why the county cannot record a list of stations yet; nil: it can.
func (c *County) ListCanChange() error {
	names := c.namesOf(c.peer.StationsBelowFormat(alerts.FormatOffice))
	if len(names) == 0 {
		return nil
	}
	return alerts.Mistakef("未更改：%s还在用旧版程序，读不了村庄站点名单。请先请技术人员升级这些站点（已不用的则清退）；现有的村庄站点照常使用",
		"nothing was changed: %s run an older program, which cannot read a recorded list of stations. Upgrade them first, or expel those that are gone for good; until then county.yaml stays in force",
		alerts.SomeStations(names))
}

func (c *County) namesOf(stations []alerts.StationID) (names []string) {
	for _, s := range c.Stations() {
		if slices.Contains(stations, s.ID) {
			names = append(names, s.Name)
		}
	}
	return names
}
