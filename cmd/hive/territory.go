package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

type territoryCmd struct {
	Show   territoryShowCmd   `cmd:"" default:"withargs" help:"List the county's areas. This is the default."`
	Check  territoryCheckCmd  `cmd:"" help:"Check a file of areas: without a station, or with --url against the county's data."`
	Import territoryImportCmd `cmd:"" help:"Add the areas of a file to the county's territory, or replace it."`
	Export territoryExportCmd `cmd:"" help:"Print the current territory as GeoJSON."`
}

func (territoryCmd) Help() string {
	return `The county's territory consists of areas (county, township, village, grid, street), each with an outline or with a point
and a radius in metres, and of named landmarks. The place of an alert decides its cell, its grid and who handles it. The
format is GeoJSON in WGS-84, with these properties of each feature:

    id, name     an area's own; alerts name grids by their id
    kind         county, township, village, grid, street, or landmark
    parent       the id of the area that it lies in
    radius       metres, where the geometry is a Point
    type         of a landmark: hydrant, pond and aed are shown with alarms nearby
    people       ids of the grid's own grid workers and leaders

A file in this format replaces the whole territory:

    hive territory export > territory.geojson
    hive territory check territory.geojson
    hive territory import territory.geojson

Any other GeoJSON file, zipped shapefile, KML file or OpenStreetMap extract adds its areas, or redraws those that the county
has, and keeps the rest. Its fields are guessed, or you name them:

    hive territory import villages.zip
    hive territory check villages.geojson --name XZQMC --id XZQDM --kind village --datum gcj02

A file of hydrants, ponds or defibrillators, also a spreadsheet with longitude and latitude, changes nothing else:

    hive territory import hydrants.xlsx --datum gcj02

Roles, rounds and incidents refer to areas by id, so keep the ids. If the file removes something that they use, import lists
it and continues only after you accept the list, at the prompt or with --yes. --dry-run only prints the list.

For an example of the format, run hive territory export against the demo county (hive demo).`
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
		rows := [][]string{{say("区域", "area"), say("级别", "kind"), say("代码", "id"), say("边界", "outline"), say("负责人", "its own people")}}
		table(to.out, append(rows, areaRows(t, "", 0)...))
		fmt.Fprintln(to.out, say("第 %d 版，共 %d 个区域、%d 个地标", "version %d, %d areas, %d landmarks", t.Version, len(t.Areas), len(t.Landmarks)))
	})
}

// areaRows lists the areas in a parent, each followed by those in it.
func areaRows(t *alerts.Territory, parent string, depth int) (rows [][]string) {
	for k := range t.Areas {
		if a := &t.Areas[k]; a.Parent == parent {
			rows = append(rows, []string{strings.Repeat("  ", depth) + a.Name, describeKind(t, a), a.ID, describeOutline(a), joined(a.People)})
			rows = append(rows, areaRows(t, a.ID, depth+1)...)
		}
	}
	return rows
}

var areaKindNames = map[alerts.AreaKind]string{
	alerts.AreaCounty: "县", alerts.AreaTownship: "乡镇", alerts.AreaVillage: "村", alerts.AreaGrid: "网格", alerts.AreaStreet: "街巷",
}

// describeKind does not tell a clerk that her village is a 网格: a village without grids is kept as one.
func describeKind(t *alerts.Territory, a *alerts.Area) string {
	zh := areaKindNames[a.Kind]
	if up := t.Area(a.Parent); a.Kind == alerts.AreaGrid && (up == nil || up.Kind != alerts.AreaVillage) {
		zh = "村或网格"
	}
	return inLanguage(alerts.Text{Zh: zh, En: string(a.Kind)})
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
		return say("%d 个点", "%d points", points)
	case a.Centre != nil:
		return say("东经 %.5[2]f、北纬 %.5[3]f 周围 %.0[1]f 米", "within %.0f m of %.5f, %.5f", a.Radius, a.Centre.Lon, a.Centre.Lat)
	}
	return say("没有", "not known")
}

type territoryExportCmd struct {
	endpointFlags `embed:""`
}

func (c territoryExportCmd) Run(ctx context.Context, to console) error {
	return c.showConfigPart(ctx, to, "/v1/territory", "territory")
}
