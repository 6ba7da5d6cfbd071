package main

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

type peopleImportCmd struct {
	sessionFlags `embed:""`
	listFlags    `embed:""`
	grantFlags   `embed:""`
	passOverFlag `embed:""`
	File         string `arg:"" type:"existingfile" help:"The list: a workbook (xlsx, xls, et) or a CSV file."`
	Home         string `help:"Home station or village for rows that do not name one." placeholder:"STATION"`
	AddStreets   bool   `aliases:"add-grids" help:"Add the grids and the informants' streets that the county does not have yet."`
}

func (peopleImportCmd) Help() string {
	return `You can import the office's list as it is, with titles, merged cells, several sheets and totals. It needs a column of names.
New people also need a village or station, and a role or job title. hive people export --template writes an empty list to
fill in.

--home, --role, --area, --since, --until and --skill apply to rows without a value of their own. People who are registered
already, by id or by name and number, are changed to match the row; a missing column or an empty cell changes nothing. If any
row is wrong, the error names its line and nothing is changed.`
}

func (c peopleImportCmd) Run(ctx context.Context, to console) error {
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	passOver, err := at.stationIDs(ctx, c.PassOver)
	if err != nil {
		return err
	}
	job := listJob{kind: "people", rows: alerts.Text{Zh: "人", En: "people"}, path: c.File}
	job.choices = api.ListChoices{AddStreets: c.AddStreets, PassOver: passOver, ForAll: map[string]string{
		"station": c.Home, "roles": strings.Join(c.Role, ","), "area": c.Area, "from": c.Since, "until": c.Until, "skills": strings.Join(c.Skill, ","),
	}}
	job.planHere = func(file []byte, choices api.ListChoices) (api.ListPreview, func() error, error) {
		county, err := at.olderCounty(ctx)
		if err != nil {
			return api.ListPreview{}, nil, err
		}
		preview, forms, err := county.Plan(file, choices)
		return preview, func() error { return at.sendByHome(ctx, to, forms, choices.PassOver) }, err
	}
	return c.importList(ctx, to, at, job)
}

// olderCounty fetches what a list is set against, from a station that does not handle lists.
func (c *remote) olderCounty(ctx context.Context) (county node.OlderCounty, err error) {
	ctx, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	for path, into := range map[string]any{"/v1/stations": &county.Stations, "/v1/territory": &county.Territory, "/v1/rules": &county.Rules} {
		if err := c.get(ctx, path, into); err != nil {
			return county, err
		}
	}
	county.People, err = c.people(ctx)
	return county, err
}

// homeTimeout is for the people of one station: their register must be on the disks of other stations first.
const homeTimeout = time.Minute

// sendByHome changes the registers of one station after the other, each as a whole.
func (c *remote) sendByHome(ctx context.Context, to console, forms map[alerts.StationID][]api.PersonForm, passOver []alerts.StationID) error {
	for k, home := range slices.Sorted(maps.Keys(forms)) {
		if k == 0 {
			c.announceChange(ctx, to)
		}
		ctx, cancel := context.WithTimeout(ctx, homeTimeout)
		var t api.Submitted
		err := c.post(ctx, "/v1/stations/"+string(home)+"/people", api.ChangePeopleRequest{ID: uuid.NewString(), People: forms[home], PassOver: passOver}, &t)
		cancel()
		if err != nil {
			return alerts.Mistakef("%s 的人员没有导入：%s\n已完成 %d 个站点，共 %d 个。请用同一份名单再运行一次，导入其余各行。",
				"the people of %s: %s\n%d of %d stations are done; run the command again with the same list for the others", home, explainProblem(err), k, len(forms))
		}
		printChanged(to, t.Kept, say("%s：%d 人", "%s: %d people", home, len(forms[home])))
	}
	return nil
}

type peopleExportCmd struct {
	sessionFlags `embed:""`
	Template     bool   `help:"Write an empty list with an example to fill in; needs no station."`
	Out          string `help:"Write to this file instead of standard output; a workbook if its name ends in .xlsx." placeholder:"FILE"`
}

func (peopleExportCmd) Help() string {
	return `The file is CSV or xlsx, for Excel and WPS, and hive people import can read it back. A person with roles for several areas or
periods has a row for each. The file contains names and telephone numbers, so protect it as you would a paper list.`
}

func (c peopleExportCmd) Run(ctx context.Context, to console) error {
	file, err := c.file(ctx, strings.EqualFold(filepath.Ext(c.Out), ".xlsx"))
	if err != nil {
		return err
	}
	if c.Out == "" {
		_, err := to.file().Write(file)
		return err
	}
	if err := os.WriteFile(c.Out, file, fileMode); err != nil {
		return err
	}
	list, err := sheet.Read(file, []sheet.Column{{Name: "id", Headers: []string{"编号"}}, {Name: "name", Headers: []string{"姓名"}}})
	if err == nil {
		fmt.Fprintln(to.out, say("已导出 %d 行：%s", "%d rows in %s", len(list.Rows), c.Out))
	}
	return err
}

// file returns the template, or everybody whom the user may see.
func (c peopleExportCmd) file(ctx context.Context, workbook bool) (file []byte, _ error) {
	path, write := "/v1/lists/people.csv", sheet.CSV
	if workbook {
		path, write = "/v1/lists/people.xlsx", func(w io.Writer, t sheet.Table) error { return sheet.Workbook(w, t) }
	}
	if c.Template {
		return sheet.Bytes(func(w io.Writer) error { return write(w, node.PeopleTemplate()) })
	}
	ctx, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return nil, err
	}
	if err = at.client().Get(ctx, path, &file); !lacksLists(err) {
		return file, at.explainList(err)
	}
	county, err := at.olderCounty(ctx)
	if err != nil {
		return nil, err
	}
	t, err := county.Table()
	if err != nil {
		return nil, err
	}
	return sheet.Bytes(func(w io.Writer) error { return write(w, t) })
}
