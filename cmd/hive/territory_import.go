package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
)

// areaFileFlags say how a file of areas is read. What they leave out is guessed.
type areaFileFlags struct {
	ID      string `help:"The field with each area's id or code; - for none." placeholder:"FIELD"`
	Name    string `help:"The field with each area's name." placeholder:"FIELD"`
	Parent  string `help:"The field with the id or name of the parent area; - for none." placeholder:"FIELD"`
	Level   string `help:"The field with each area's kind; - for none." placeholder:"FIELD"`
	Kind    string `enum:",county,township,village,grid,street" default:"" help:"The kind of all areas in the file. A village that has no grid also becomes a grid."`
	Datum   string `enum:",wgs84,gcj02,bd09" default:"" help:"The file's coordinates: wgs84 (GPS, CGCS2000), gcj02 (高德, 腾讯) or bd09 (百度)."`
	Nearby  string `enum:",-,any,hydrant,pond,aed" default:"" help:"Read the file as hydrants, ponds and defibrillators. any detects the kind of each; hydrant, pond or aed sets it for all; - reads the file as areas."`
	Add     bool   `xor:"mode" help:"Keep the areas that the file does not have. The default for files from other tools."`
	Replace bool   `xor:"mode" help:"Remove the areas that the file does not have. The default for files in the format of export."`
}

func (f areaFileFlags) choices() api.TerritoryChoices {
	c := api.TerritoryChoices{Name: f.Name, Code: f.ID, Level: f.Level, Parent: f.Parent, Kind: alerts.AreaKind(f.Kind), Datum: alerts.Datum(f.Datum), Nearby: f.Nearby}
	if f.Add {
		c.Mode = api.TerritoryAdd
	} else if f.Replace {
		c.Mode = api.TerritoryReplace
	}
	return c
}

// preview reads a file, prints what it would change, and returns its mistakes as an error.
func (f areaFileFlags) preview(to console, file string, county node.TerritoryCounty) (*api.TerritoryPreview, error) {
	in, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	content, err := io.ReadAll(io.LimitReader(in, node.MaxTerritoryFile+1))
	if err != nil {
		return nil, err
	}
	p, err := node.PreviewTerritory(county, filepath.Base(file), content, f.choices())
	if err != nil {
		return nil, err
	}
	if c := p.Choices; c.Name != "" && c.Name != "name" {
		fmt.Fprintln(to.err, say("%s：名称取自字段 %s，代码取自 %s", "%s: names are from the field %s, ids from %s", file, c.Name, c.Code))
	}
	for _, t := range slices.Concat(p.Notes, p.Changes) {
		fmt.Fprintf(to.err, "%s: %s\n", file, inLanguage(t))
	}
	for _, w := range p.Warnings {
		fmt.Fprintln(to.err, say("注意：%s", "warning: %s", w.Text))
	}
	if p.Choices.Mode == api.TerritoryReplace && !f.Replace && slices.ContainsFunc(p.Warnings, func(w api.TerritoryFinding) bool { return w.Kind == "vanishing" }) {
		fmt.Fprintln(to.err, say("要保留它们，请加 --add", "to keep them, pass --add"))
	}
	var mistakes []error
	for _, m := range p.Mistakes {
		mistakes = append(mistakes, alerts.Mistakef("%s：%s", "%s: %s", file, m.Text))
	}
	if p.Fits != "" {
		mistakes = append(mistakes, alerts.Mistakef("要换算，请加 --datum %s", "to convert them, add --datum %s", p.Fits))
	}
	return p, errors.Join(mistakes...)
}

// needsConsent reports whether there is a warning that somebody has to accept. A script that deletes areas from an export
// means it, and is refused only if somebody loses by it.
func (f areaFileFlags) needsConsent(p *api.TerritoryPreview) bool {
	return slices.ContainsFunc(p.Warnings, func(w api.TerritoryFinding) bool { return w.Kind != "vanishing" || f.Replace })
}

// territoryCounty fetches the territory, the stations and the people that a file is held against.
func (c *remote) territoryCounty(ctx context.Context) (county node.TerritoryCounty, inForce api.ConfigView, err error) {
	var stations api.StationsResponse
	if err := c.get(ctx, "/v1/territory", &inForce); err != nil {
		return county, inForce, c.noAnswer("territory", err)
	}
	if err := c.get(ctx, "/v1/stations", &stations); err != nil {
		return county, inForce, c.noAnswer("stations", err)
	}
	var listed []alerts.ListedStation // so that a village keeps its id when it gets a border
	tree := c.areas(ctx)
	for _, s := range slices.Concat(stations.Stations, stations.Planned) {
		entry := alerts.ListedStation{ID: s.ID, Name: s.Name, Kind: s.Kind, Township: s.Township, Place: s.Place}
		if k := slices.IndexFunc(tree, func(a namedArea) bool { return slices.Contains(a.Stations, s.ID) }); k >= 0 {
			entry.First = (&alerts.Area{ID: tree[k].ID}).ListedAs()
		}
		if tree != nil {
			listed = append(listed, entry)
		}
		county.Stations = append(county.Stations, node.TerritoryStation{Name: s.Name, Township: s.Township, Place: s.Place, Kind: s.Kind})
	}
	people, err := c.people(ctx)
	if err != nil {
		return county, inForce, err
	}
	county.Person = func(id alerts.PersonID) bool {
		return slices.ContainsFunc(people, func(p api.PersonView) bool { return p.ID == id })
	}
	if !strings.Contains(inForce.Text, `"grid"`) { // a county file may have no grids, which is no valid territory
		county.Territory = alerts.Territory{}.Indexed()
	} else if county.Territory, err = alerts.ParseTerritory([]byte(inForce.Text)); err != nil {
		return county, inForce, err
	}
	county.Territory = county.Territory.WithStations(listed)
	return county, inForce, nil
}

type territoryCheckCmd struct {
	areaFileFlags
	URL  string `help:"Check the file against this station's county, as import does: its territory, the stations' positions and its people." placeholder:"URL"`
	File string `arg:"" type:"existingfile" help:"GeoJSON, a zipped shapefile, KML, KMZ, an OpenStreetMap extract, or a spreadsheet of hydrants, ponds or defibrillators."`
}

func (c territoryCheckCmd) Run(ctx context.Context, to console) error {
	county, err := c.county(ctx)
	if err != nil {
		return err
	}
	p, err := c.preview(to, c.File, county)
	if err != nil || p.Text == "" {
		return err
	}
	t, err := alerts.ParseTerritory([]byte(p.Text))
	if err != nil {
		return err
	}
	verdict := alerts.Text{Zh: "没有问题", En: "in order"}
	if c.needsConsent(p) {
		verdict = alerts.Text{Zh: "确认上面的提醒后才能导入", En: "can be imported only if you accept the warnings"}
	}
	fmt.Fprintln(to.out, say("%s：%s；共 %d 个区域，其中 %d 个网格，另有 %d 个地标", "%s: %s; %d areas, %d of them grids, and %d landmarks",
		c.File, verdict, len(t.Areas), len(t.Grids()), len(t.Landmarks)))
	return nil
}

// county is empty without --url.
func (c territoryCheckCmd) county(ctx context.Context) (county node.TerritoryCounty, err error) {
	if c.URL == "" {
		return county, nil
	}
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	at, err := endpointFlags{c.URL}.open()
	if err != nil {
		return county, err
	}
	county, _, err = at.territoryCounty(ctx)
	return county, err
}

type territoryImportCmd struct {
	sessionFlags `embed:""`
	areaFileFlags
	lossFlags
	File string `arg:"" type:"existingfile" help:"GeoJSON, a zipped shapefile, KML, KMZ, an OpenStreetMap extract, or a spreadsheet of hydrants, ponds or defibrillators."`
}

func (c territoryImportCmd) Run(ctx context.Context, to console) error {
	asking, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	at, err := c.signIn(asking)
	if err != nil {
		return err
	}
	county, inForce, err := at.territoryCounty(asking)
	if err != nil {
		return err
	}
	p, err := c.preview(to, c.File, county)
	if err != nil {
		return err
	}
	if !c.Add && !c.Replace && slices.ContainsFunc(p.Warnings, func(w api.TerritoryFinding) bool { return w.Kind == "older" }) {
		return staleExport(inForce)
	}
	if !c.DryRun && (c.needsConsent(p) || len(p.Warnings) > 0 && newPrompter(to).interactive) {
		if err := c.consent(to); err != nil {
			return err
		}
	}
	return c.setConfigPart(ctx, to, c.lossFlags, "/v1/territory", p.Text, say("%s 的辖区", "the territory of %s", c.File))
}

// staleExport refuses an export that would undo somebody's change, unless a flag says what to do with it.
func staleExport(inForce api.ConfigView) error {
	var by alerts.Text
	if inForce.At != nil {
		by = alerts.Textf("（%s 于 %s 设置）", " (%s set it at %s)", inForce.By, formatTime(*inForce.At))
	}
	return alerts.Mistakef("未更改：现在用的是第 %d 版%s。请重新导出再改，或加 --replace 盖掉它",
		"nothing was changed: version %d is in force%s; export that and make the change again, or overwrite it with --replace", inForce.Version, by)
}
