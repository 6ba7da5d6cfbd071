package main

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/textfile"
)

type territoryCmd struct {
	Show   territoryShowCmd   `cmd:"" default:"withargs" help:"List the county's areas (what 'hive territory' alone does)."`
	Check  territoryCheckCmd  `cmd:"" help:"Check a GeoJSON file: without a station, or with --url against the county's data."`
	Import territoryImportCmd `cmd:"" help:"Put a GeoJSON file in force as the county's territory."`
	Export territoryExportCmd `cmd:"" help:"Print the territory in force as GeoJSON."`
}

func (territoryCmd) Help() string {
	return `The county's territory consists of areas (county, township, village, grid, street), each with an outline or with a point
and a radius in metres, and of named landmarks. The place of an alert decides its cell, its grid and who handles it. The
format is GeoJSON in WGS-84, with these properties of each feature:

    id, name     an area's own; alerts name grids by their id
    kind         county, township, village, grid, street, or landmark
    parent       the id of the area that it lies in
    radius       metres, where the geometry is a Point
    people       ids of the grid's own grid workers and leaders

Other properties are ignored. If a file uses other names for these, give them:

    hive territory check villages.geojson --name XZQMC --id XZQDM --kind village

    hive territory export > territory.geojson
    hive territory check territory.geojson
    hive territory import territory.geojson

Roles, rounds and incidents name areas by id, so keep the ids. If the file takes something away from them, import lists
it and goes on only when you accept that: at the prompt, or with --yes. --dry-run only prints the list.

configs/territory.geojson of HiveMesh is an example.`
}

// territory fetches the territory in force.
func (a endpointFlags) territory(ctx context.Context) (api.ConfigView, *alerts.Territory, error) {
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	var p api.ConfigView
	at, err := a.open()
	if err != nil {
		return p, nil, err
	}
	if err := at.get(ctx, "/v1/territory", &p); err != nil {
		return p, nil, at.noAnswer("territory", err)
	}
	t, err := alerts.ParseTerritory([]byte(p.Text))
	return p, t, err
}

type territoryShowCmd struct {
	endpointFlags `embed:""`
	jsonFlag
}

func (c territoryShowCmd) Run(ctx context.Context, to console) error {
	part, t, err := c.territory(ctx)
	if err != nil {
		return err
	}
	return c.print(to, json.RawMessage(part.Text), func() { // the text is GeoJSON
		rows := [][]string{{"area", "kind", "id", "outline", "its own people"}}
		table(to.out, append(rows, areaRows(t, "", 0)...))
		fmt.Fprintf(to.out, "version %d, %d areas, %d landmarks\n", t.Version, len(t.Areas), len(t.Landmarks))
	})
}

// areaRows lists the areas in a parent, each followed by those in it.
func areaRows(t *alerts.Territory, parent string, depth int) (rows [][]string) {
	for k := range t.Areas {
		if a := &t.Areas[k]; a.Parent == parent {
			rows = append(rows, []string{strings.Repeat("  ", depth) + a.Name, string(a.Kind), a.ID, describeOutline(a), joined(a.People)})
			rows = append(rows, areaRows(t, a.ID, depth+1)...)
		}
	}
	return rows
}

func describeOutline(a *alerts.Area) string {
	points := 0
	for _, rings := range a.Outline {
		for _, ring := range rings {
			points += len(ring)
		}
	}
	switch {
	case points > 0:
		return fmt.Sprintf("%d points", points)
	case a.Centre != nil:
		return fmt.Sprintf("within %.0f m of %.5f, %.5f", a.Radius, a.Centre.Lon, a.Centre.Lat)
	}
	return "not known"
}

// geoJSONFlags name the fields of a GeoJSON file that was made for another purpose.
type geoJSONFlags struct {
	ID     string `help:"The property with each area's id, if it is not id." placeholder:"FIELD"`
	Name   string `help:"The property with its name, if it is not name." placeholder:"FIELD"`
	Parent string `help:"The property with the id of the area around it, if it is not parent." placeholder:"FIELD"`
	Kind   string `enum:",county,township,village,grid,street" default:"" help:"The kind of all areas, if they have no property kind. A village without a grid becomes one."`
}

type territoryCheckCmd struct {
	geoJSONFlags
	URL  string `help:"Hold it against what this station's county knows, as import does: where stations stand, and who its people are." placeholder:"URL"`
	File string `arg:"" type:"existingfile" help:"GeoJSON."`
}

func (c territoryCheckCmd) Run(ctx context.Context, to console) error {
	t, _, err := c.read(to, c.File)
	if err != nil {
		return err
	}
	if c.URL != "" {
		known, err := loadKnown(ctx, endpointFlags{c.URL})
		if err != nil {
			return err
		}
		if err := t.CheckPlausible(known); err != nil {
			return fmt.Errorf("%s: %w", c.File, err)
		}
	}
	fmt.Fprintf(to.out, "%s: in order; %d areas, %d of them grids, and %d landmarks\n", c.File, len(t.Areas), len(t.Grids()), len(t.Landmarks))
	return nil
}

// loadKnown fetches the people and stations against which a territory is checked.
func loadKnown(ctx context.Context, from endpointFlags) (*alerts.CountyReference, error) {
	_, before, err := from.territory(ctx)
	if err != nil {
		return nil, err
	}
	at, err := from.open()
	if err != nil {
		return nil, err
	}
	var stations api.StationsResponse
	if err := at.get(ctx, "/v1/stations", &stations); err != nil {
		return nil, at.noAnswer("stations", err)
	}
	people, err := at.people(ctx)
	if err != nil {
		return nil, err
	}
	k := &alerts.CountyReference{Before: before, Person: func(id alerts.PersonID) bool {
		return slices.ContainsFunc(people, func(p api.PersonView) bool { return p.ID == id })
	}}
	for _, s := range stations.Stations {
		if s.Place != nil {
			k.Places = append(k.Places, alerts.Landmark{Name: s.Name, Point: *s.Place})
		}
	}
	return k, nil
}

// simplifySteps are the tolerances in metres by which outlines are simplified, one after the other, until the territory
// fits into the record. A village's border is not known better than the last.
var simplifySteps = []float64{0, 1, 2, 5, 10}

// read turns a file into a territory, and into the text that is sent and kept.
func (f geoJSONFlags) read(to console, file string) (t *alerts.Territory, text string, err error) {
	if text, err = textfile.ReadStrict(file); err != nil {
		return nil, "", err
	}
	for _, metres := range simplifySteps {
		t, err = alerts.ReadTerritory([]byte(text), alerts.Reading{ID: f.ID, Name: f.Name, Parent: f.Parent, Kind: alerts.AreaKind(f.Kind), Within: metres})
		if err == nil {
			err = t.CheckPlausible(nil)
		}
		if err != nil {
			if is := textfile.Kind(text); is != "" && is != textfile.JSON {
				err = &textfile.FormatError{Is: is + ", and GeoJSON is read: save it as that, in WGS-84"}
			}
			return nil, "", fmt.Errorf("%s: %w", file, err)
		}
		kept, encoding := t.GeoJSON()
		if encoding != nil {
			return nil, "", encoding
		}
		if _, _, err = alerts.SplitConfig(kept); err == nil {
			if metres > 0 {
				fmt.Fprintf(to.err, "%s: outlines simplified by up to %v m, to fit into the county's record\n", file, metres)
			}
			return t, string(kept), nil
		}
	}
	return nil, "", fmt.Errorf("%s: too large even with outlines simplified by %v m: %w; leave areas out, or simplify it further", file, simplifySteps[len(simplifySteps)-1], err)
}

type territoryImportCmd struct {
	sessionFlags `embed:""`
	geoJSONFlags
	lossFlags
	File string `arg:"" type:"existingfile" help:"GeoJSON."`
}

func (c territoryImportCmd) Run(ctx context.Context, to console) error {
	_, text, err := c.read(to, c.File)
	if err != nil {
		return err
	}
	return c.setConfigPart(ctx, to, c.lossFlags, "/v1/territory", text, "the territory of "+c.File)
}

type territoryExportCmd struct {
	endpointFlags `embed:""`
}

func (c territoryExportCmd) Run(ctx context.Context, to console) error {
	return c.showConfigPart(ctx, to, "/v1/territory", "territory")
}
