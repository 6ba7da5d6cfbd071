package config

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// County is county.yaml: stations, grids, landmarks and, until enrolment, people.
type County struct {
	Name      string          `yaml:"name"`  // a slug; part of every certificate
	Title     string          `yaml:"title"` // as shown to people
	Note      string          `yaml:"note"`  // for example, that positions are schematic
	Cells     []alerts.CellID `yaml:"cells"`
	Stations  []StationEntry  `yaml:"stations"`
	Grids     []gridEntry     `yaml:"grids"`
	Landmarks []landmarkEntry `yaml:"landmarks"`
	People    []alerts.Person `yaml:"people"`
}

// StationEntry is one station in county.yaml.
type StationEntry struct {
	ID       alerts.StationID   `yaml:"id"`
	Name     string             `yaml:"name"`
	Kind     alerts.StationKind `yaml:"kind"`
	Cell     alerts.CellID      `yaml:"cell"`
	Township string             `yaml:"township"`
	Place    alerts.Point       `yaml:"place"`
}

type gridEntry struct {
	ID       string       `yaml:"id"`
	Name     string       `yaml:"name"`
	Township string       `yaml:"township"`
	Place    alerts.Point `yaml:"place"`
	Radius   float64      `yaml:"radius"` // metres
}

type landmarkEntry struct {
	Name  string       `yaml:"name"`
	Kind  string       `yaml:"kind"`
	Place alerts.Point `yaml:"place"`
}

// LoadCounty reads county.yaml strictly, or the shipped demo county if path is empty.
func LoadCounty(path string) (*County, error) {
	var c County
	if err := LoadYAML(path, configs.County, &c); err != nil {
		return nil, err
	}
	if err := c.Check(); err != nil {
		return nil, alerts.Mistakef("县数据文件 %s：%v", "county data %s: %v", path, err)
	}
	return &c, nil
}

// ParseCounty is LoadCounty for text that is not in a file.
func ParseCounty(text []byte) (*County, error) {
	var c County
	if err := LoadYAML("", text, &c); err != nil {
		return nil, err
	}
	return &c, c.Check()
}

// What the file has entries of.
var (
	aStation  = alerts.Text{Zh: "站点", En: "station"}
	aGrid     = alerts.Text{Zh: "网格", En: "grid"}
	aLandmark = alerts.Text{Zh: "地标", En: "landmark"}
	aPerson   = alerts.Text{Zh: "人员", En: "person"}
)

// Check returns all mistakes in the file.
func (c *County) Check() error {
	var errs []error
	bad := func(zh, en string, a ...any) { errs = append(errs, alerts.Mistakef(zh, en, a...)) }
	if c.Name == "" || len(c.Cells) == 0 {
		bad("请填写县的短名（name）和片区（cells）", "name and cells must be given")
	}
	seen := map[string]bool{}
	once := func(what alerts.Text, id string) {
		if id == "" || seen[what.En+id] {
			bad("%s“%s”：编号是空的，或与前面的相同", "%s %q: the id is empty or given twice", what, id)
		}
		seen[what.En+id] = true
	}
	for _, s := range c.Stations {
		once(aStation, string(s.ID))
		if err := s.Place.Check(); err != nil {
			bad("站点 %s：%v", "station %s: %v", s.ID, err)
		}
		if !s.Kind.Valid() {
			bad("站点 %s：没有“%s”这种站点类型", "station %s: there is no kind %q of station", s.ID, s.Kind)
		}
		if !slices.Contains(c.Cells, s.Cell) {
			bad("站点 %s：本县没有“%s”这个片区", "station %s: cell %q is not one of the county's", s.ID, s.Cell)
		}
	}
	for _, g := range c.Grids {
		once(aGrid, g.ID)
		if err := g.Place.Check(); err != nil {
			bad("网格 %s：%v", "grid %s: %v", g.ID, err)
		}
		if g.Radius <= 0 {
			bad("网格 %s：半径要写成大于 0 的米数", "grid %s: radius must be greater than 0, in metres", g.ID)
		}
	}
	for _, p := range c.People {
		once(aPerson, string(p.ID))
		if len(p.Roles) == 0 {
			bad("人员 %s：没有写角色", "person %s: no roles", p.ID)
		}
		for _, r := range p.Roles {
			if !r.WellFormed() { // whether the county has it is in its rules, which may change
				bad("人员 %s：没有“%s”这个角色", "person %s: there is no role %q", p.ID, r)
			}
		}
		if _, ok := c.Station(p.Home); !ok {
			bad("人员 %s：所属的“%s”不在站点里", "person %s: home %q is not one of the stations", p.ID, p.Home)
		}
	}
	return errors.Join(errs...)
}

// CheckRoles refuses people with a role that neither these rules nor the shipped ones have. One that only the shipped rules
// have is no mistake: the county's may be older. A station does not ask this when it starts: the rules in force may have
// the role, and otherwise package people warns that it allows nothing.
func (c *County) CheckRoles(rules *alerts.Rules) error {
	shipped, err := shippedRules()
	if err != nil {
		return err
	}
	var errs []error
	for _, p := range c.People {
		for _, r := range p.Roles {
			if err := rules.CheckRole(r); err != nil && shipped.CheckRole(r) != nil {
				errs = append(errs, alerts.Mistakef("县数据文件：人员 %s：%v", "county data: person %s: %v", p.ID, err))
			}
		}
	}
	return errors.Join(errs...)
}

// Unplaced lists entries without a place or with half of one, which would be at 0, 0 in the Gulf of Guinea: an alarm there calls nobody
// who lives nearby. They are a warning, not a reason to refuse the start.
func (c *County) Unplaced() (out []string) {
	for _, err := range c.unplaced() {
		out = append(out, err.Error())
	}
	return out
}

// PlaceWarnings is County.Unplaced in both languages.
func PlaceWarnings(c *County) (out []alerts.Text) {
	for _, err := range c.unplaced() {
		out = append(out, alerts.TextOf(err))
	}
	return out
}

// CheckPlaces refuses what Unplaced lists. It is for a new county.
func (c *County) CheckPlaces() error { return errors.Join(c.unplaced()...) }

func (c *County) unplaced() (out []error) {
	add := func(what alerts.Text, id string, at alerts.Point) {
		var missing alerts.Text
		switch {
		case at == alerts.Point{}:
			missing = alerts.Text{Zh: "位置", En: "place"}
		case at.Lon == 0:
			missing = alerts.Text{Zh: "经度", En: "lon"}
		case at.Lat == 0:
			missing = alerts.Text{Zh: "纬度", En: "lat"}
		default:
			return
		}
		out = append(out, alerts.Mistakef("%s %s：缺少%s。请写成 place: {lon: 116.52, lat: 39.33} 这样",
			"%s %s: %s is missing; write it as place: {lon: 116.52, lat: 39.33}", what, id, missing))
	}
	for _, s := range c.Stations {
		add(aStation, string(s.ID), s.Place)
	}
	for _, g := range c.Grids {
		add(aGrid, g.ID, g.Place)
	}
	for _, l := range c.Landmarks {
		add(aLandmark, l.Name, l.Place)
	}
	return out
}

// Station returns the entry of a station.
func (c *County) Station(id alerts.StationID) (StationEntry, bool) {
	k := slices.IndexFunc(c.Stations, func(s StationEntry) bool { return s.ID == id })
	if k < 0 {
		return StationEntry{}, false
	}
	return c.Stations[k], true
}

// Place returns the entry of a station, or that of the station it replaced.
func (c *County) Place(id alerts.StationID) (StationEntry, bool) {
	if s, ok := c.Station(id); ok {
		return s, true
	}
	return c.Station(SuccessorOf(id))
}

// Listed returns the file's stations as a county's list has them.
func (c *County) Listed() []alerts.ListedStation {
	out := make([]alerts.ListedStation, len(c.Stations))
	for k, s := range c.Stations {
		out[k] = alerts.ListedStation{ID: s.ID, Name: s.Name, Kind: s.Kind, Township: s.Township, Cell: s.Cell}
		if s.Place != (alerts.Point{}) {
			out[k].Place = &s.Place
		}
	}
	return out
}

// WithStations returns a copy of the file that has the stations of a county's list in place of its own.
func (c *County) WithStations(list []alerts.ListedStation) *County {
	next := *c
	next.Stations = make([]StationEntry, len(list))
	for k, s := range list {
		next.Stations[k] = StationEntry{ID: s.ID, Name: s.Name, Kind: s.Kind, Cell: s.Cell, Township: s.Township, Place: *cmp.Or(s.Place, &alerts.Point{})}
	}
	return &next
}

// Territory converts the file's grids to a territory: townships by name, grids by centre and radius. A grid belongs
// to the grid workers whose home station lies in it.
func (c *County) Territory() *alerts.Territory {
	t := alerts.Territory{Note: c.Note}
	county := alerts.Area{ID: c.areaID(c.Name), Name: cmp.Or(c.Title, c.Name), Kind: alerts.AreaCounty}
	t.Areas = append(t.Areas, county)
	for _, g := range c.Grids {
		parent := county.ID
		if g.Township != "" {
			parent = c.areaID(g.Township)
			if !slices.ContainsFunc(t.Areas, func(a alerts.Area) bool { return a.ID == parent }) {
				t.Areas = append(t.Areas, alerts.Area{ID: parent, Name: g.Township, Kind: alerts.AreaTownship, Parent: county.ID})
			}
		}
		centre := g.Place
		t.Areas = append(t.Areas, alerts.Area{ID: g.ID, Name: g.Name, Kind: alerts.AreaGrid, Parent: parent, Centre: &centre, Radius: g.Radius, People: c.livingIn(g)})
	}
	for _, l := range c.Landmarks {
		t.Landmarks = append(t.Landmarks, alerts.Landmark{Name: l.Name, Kind: l.Kind, Point: l.Place})
	}
	return t.Indexed()
}

// areaID returns the id of the county's or a township's area: its name, unless a grid has that id and would lie in itself.
func (c *County) areaID(name string) string {
	for slices.ContainsFunc(c.Grids, func(g gridEntry) bool { return g.ID == name }) {
		name += "-area"
	}
	return name
}

func (c *County) livingIn(g gridEntry) (own []alerts.PersonID) {
	for _, p := range c.People {
		home, known := c.Station(p.Home)
		if known && p.Has(alerts.GridWorker, alerts.GridLeader) && home.Place.Distance(g.Place) <= g.Radius {
			own = append(own, p.ID)
		}
	}
	return own
}

// SuccessorOf returns the id of the station that s replaced by its name (OLD for OLD-2), or s itself.
func SuccessorOf(s alerts.StationID) alerts.StationID {
	base, number, ok := cutLast(string(s), "-")
	if n, err := strconv.Atoi(number); !ok || err != nil || n < 2 {
		return s
	}
	return alerts.StationID(base)
}

func cutLast(s, sep string) (before, after string, found bool) {
	k := strings.LastIndex(s, sep)
	if k < 0 {
		return s, "", false
	}
	return s[:k], s[k+len(sep):], true
}

// Locality returns the village and township an incident counts for: by the area that was recorded with its place, or by its home
// if that tells better. If villages are grids, the grid's name is the village. An incident on the grounds of a post keeps their name.
func (c *County) Locality(t *alerts.Territory, i *alerts.Incident) (l alerts.Locality) {
	home, _ := c.Place(i.Home())
	var own *alerts.Area
	if home.Kind == alerts.Village {
		own = t.VillageAround(t.AreaOfStation(home.ID, nil))
	}
	in := recordedArea(t, i.Raised.Place, own)
	for k, a := range t.Enclosing(in) {
		if k == 0 {
			l.Area = a.ID
		}
		switch a.Kind {
		case alerts.AreaGrid:
			l.Grid, l.Village = a.ID, a.Name
		case alerts.AreaVillage:
			l.Village = a.Name
		}
	}
	l.Township = cmp.Or(t.TownshipOf(in), home.Township)
	if l.Village == "" && own != nil && t.TownshipOf(own) == l.Township {
		l.Village = own.Name
	}
	return l
}

// recordedArea is Territory.AreaOf without its guess at the nearest village, which changes whenever one is added or moved. own is the
// village of the incident's home, or nil. If it began as a name, it keeps what was reported there before places named it.
func recordedArea(t *alerts.Territory, p alerts.Place, own *alerts.Area) *alerts.Area {
	id, coarse := p.Coarse()
	in := t.Area(id)
	if in == nil && p.Point != nil && (!coarse || id != "") {
		in = t.AreaAt(*p.Point)
	}
	if own == nil || own.ListedAs() == "" {
		return in
	}
	switch around := t.VillageAround(in); {
	case around == own:
		return in
	case around == nil && (t.TownshipOf(in) == "" || t.TownshipOf(in) == t.TownshipOf(own)),
		around != nil && (id == "" || own.Centre != nil && around.Contains(*own.Centre)):
		return own
	}
	return in
}
