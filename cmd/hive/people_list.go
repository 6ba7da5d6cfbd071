package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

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
	File         string `arg:"" type:"existingfile" help:"The list: a workbook (xlsx) or a CSV file."`
	Home         string `help:"Home station or village of rows that name none." placeholder:"STATION"`
}

func (peopleImportCmd) Help() string {
	return `The list is read as the office keeps it, with titles, merged cells, several sheets and totals. It needs a column of names;
new people also need a village or station and a role or job title. hive people export --template writes one to fill in.

--home, --role, --area, --since, --until and --skill apply to rows without a value of their own. People who are registered
already, by id or by name and number, are changed to match the row; a missing column or an empty cell changes nothing. If any
row is wrong, the error names its line and nothing is changed.`
}

func (c peopleImportCmd) Run(ctx context.Context, to console) error {
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	return c.importList(ctx, to, at, listJob{kind: "people", rows: alerts.Text{Zh: "人", En: "people"}, path: c.File, choices: api.ListChoices{
		PassOver: stationIDs(c.PassOver),
		ForAll: map[string]string{
			"station": c.Home, "roles": strings.Join(c.Role, ","), "area": c.Area, "from": c.Since, "until": c.Until, "skills": strings.Join(c.Skill, ","),
		},
	}})
}

type peopleExportCmd struct {
	sessionFlags `embed:""`
	Template     bool   `help:"Write an empty list with an example to fill in; needs no station."`
	Out          string `help:"Write to this file instead of standard output; a workbook if its name ends in .xlsx." placeholder:"FILE"`
}

func (peopleExportCmd) Help() string {
	return `The format is CSV or xlsx for Excel and WPS, which hive people import reads again. A person with roles for several areas or
times has a row for each. The file holds names and telephone numbers: keep it as you keep such lists on paper.`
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
	err = at.client().Get(ctx, path, &file)
	return file, at.explainList(err)
}
