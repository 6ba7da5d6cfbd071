package node

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/textfile"
)

// CountyFile is county.yaml: stations, grids, landmarks and, until enrolment, people.
type CountyFile struct {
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
func LoadCounty(path string) (*CountyFile, error) {
	var c CountyFile
	if err := loadYAML(path, configs.County, &c); err != nil {
		return nil, err
	}
	if err := c.check(); err != nil {
		return nil, fmt.Errorf("county data %s: %w", path, err)
	}
	return &c, nil
}

// ParseCounty is LoadCounty for text that is not in a file.
func ParseCounty(text []byte) (*CountyFile, error) {
	var c CountyFile
	if err := loadYAML("", text, &c); err != nil {
		return nil, err
	}
	return &c, c.check()
}

// LoadRules reads rules.yaml strictly, or the shipped rules if path is empty.
func LoadRules(path string) (*alerts.Rules, error) {
	r, _, err := readRules(path)
	return r, err
}

// ParseRules reads the text of rules that a station has in force, which may be of an earlier program.
func ParseRules(text string) (*alerts.Rules, error) { return parseRules([]byte(text), true) }

// CheckRulesText refuses a text of valid rules that no station could put in force: one that is too large for the record,
// or whose version cannot be counted up.
func CheckRulesText(text string) error {
	if !versionLine.MatchString(text) {
		return errors.New("version: write it on a line of its own, as in \"version: 1\"")
	}
	_, _, err := alerts.SplitConfig([]byte(text))
	return err
}

// readRules is LoadRules and also returns the text.
func readRules(path string) (*alerts.Rules, []byte, error) {
	text := configs.Rules
	if path != "" {
		file, err := textfile.Read(path)
		if err != nil {
			return nil, nil, fmt.Errorf("rules %w", err)
		}
		text = []byte(file)
	}
	shipped, err := shippedRules()
	if err != nil || bytes.Equal(text, configs.Rules) {
		return shipped, text, err
	}
	r, err := parseRules(text, false)
	if err != nil {
		return nil, nil, fmt.Errorf("rules %s: %w", path, err)
	}
	addEnglishCards(r, shipped)
	return r, text, nil
}

func (c *CountyFile) check() error {
	var errs []error
	bad := func(format string, a ...any) { errs = append(errs, fmt.Errorf(format, a...)) }
	if c.Name == "" || len(c.Cells) == 0 {
		bad("name and cells must be given")
	}
	seen := map[string]bool{}
	once := func(what, id string) {
		if id == "" || seen[what+id] {
			bad("%s %q: the id is empty or given twice", what, id)
		}
		seen[what+id] = true
	}
	for _, s := range c.Stations {
		once("station", string(s.ID))
		if err := s.Place.Check(); err != nil {
			bad("station %s: %w", s.ID, err)
		}
		if !s.Kind.Valid() {
			bad("station %s: there is no kind %q of station", s.ID, s.Kind)
		}
		if !slices.Contains(c.Cells, s.Cell) {
			bad("station %s: cell %q is not one of the county's", s.ID, s.Cell)
		}
	}
	for _, g := range c.Grids {
		once("grid", g.ID)
		if err := g.Place.Check(); err != nil {
			bad("grid %s: %w", g.ID, err)
		}
		if g.Radius <= 0 {
			bad("grid %s: radius must be metres above 0", g.ID)
		}
	}
	for _, p := range c.People {
		once("person", string(p.ID))
		if len(p.Roles) == 0 {
			bad("person %s: no roles", p.ID)
		}
		for _, r := range p.Roles {
			if !r.WellFormed() { // whether the county has it is in its rules, which may change
				bad("person %s: there is no role %q", p.ID, r)
			}
		}
		if _, ok := c.Station(p.Home); !ok {
			bad("person %s: home %q is not one of the stations", p.ID, p.Home)
		}
	}
	return errors.Join(errs...)
}

// CheckRoles refuses people with a role that neither these rules nor the shipped ones have. One that only the shipped rules
// have is no mistake: the county's may be older. A station does not ask this when it starts: the rules in force may have
// the role, and otherwise the registry warns that it allows nothing.
func (c *CountyFile) CheckRoles(rules *alerts.Rules) error {
	shipped, err := shippedRules()
	if err != nil {
		return err
	}
	var errs []error
	for _, p := range c.People {
		for _, r := range p.Roles {
			if err := rules.CheckRole(r); err != nil && shipped.CheckRole(r) != nil {
				errs = append(errs, fmt.Errorf("county data: person %s: %w", p.ID, err))
			}
		}
	}
	return errors.Join(errs...)
}

// Unplaced lists entries without a place, which would be at 0, 0 in the Gulf of Guinea: an alarm there calls nobody
// who lives nearby. They are a warning, not a reason to refuse the start.
func (c *CountyFile) Unplaced() (out []string) {
	add := func(what, id string, at alerts.Point) {
		if at == (alerts.Point{}) {
			out = append(out, fmt.Sprintf("%s %s: place is missing; write it as place: {lon: 116.52, lat: 39.33}", what, id))
		}
	}
	for _, s := range c.Stations {
		add("station", string(s.ID), s.Place)
	}
	for _, g := range c.Grids {
		add("grid", g.ID, g.Place)
	}
	for _, l := range c.Landmarks {
		add("landmark", l.Name, l.Place)
	}
	return out
}

func (c *CountyFile) Station(id alerts.StationID) (StationEntry, bool) {
	k := slices.IndexFunc(c.Stations, func(s StationEntry) bool { return s.ID == id })
	if k < 0 {
		return StationEntry{}, false
	}
	return c.Stations[k], true
}

// Place returns the entry of a station, or that of the station it replaced.
func (c *CountyFile) Place(id alerts.StationID) (StationEntry, bool) {
	if s, ok := c.Station(id); ok {
		return s, true
	}
	return c.Station(successorOf(id))
}

// territory converts the file's grids to a territory: townships by name, grids by centre and radius. A grid belongs
// to the grid workers whose home station lies in it.
func (c *CountyFile) territory() *alerts.Territory {
	t := alerts.Territory{Note: c.Note}
	county := alerts.Area{ID: c.Name, Name: cmp.Or(c.Title, c.Name), Kind: alerts.AreaCounty}
	t.Areas = append(t.Areas, county)
	for _, g := range c.Grids {
		parent := county.ID
		if g.Township != "" {
			parent = g.Township
			if !slices.ContainsFunc(t.Areas, func(a alerts.Area) bool { return a.ID == g.Township }) {
				t.Areas = append(t.Areas, alerts.Area{ID: g.Township, Name: g.Township, Kind: alerts.AreaTownship, Parent: county.ID})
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

func (c *CountyFile) livingIn(g gridEntry) (own []alerts.PersonID) {
	for _, p := range c.People {
		home, known := c.Station(p.Home)
		if known && p.Has(alerts.GridWorker, alerts.GridLeader) && home.Place.Distance(g.Place) <= g.Radius {
			own = append(own, p.ID)
		}
	}
	return own
}
