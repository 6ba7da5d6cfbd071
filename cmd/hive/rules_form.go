package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

type rulesChangeCmd struct {
	sessionFlags `embed:""`
	lossFlags
	Row    string   `arg:"" optional:"" help:"A category, round or role by name or id, clocks.1 to clocks.4, retention, controller or sign_in."`
	Values []string `arg:"" optional:"" help:"FIELD=VALUE; nothing after the = empties the field."`
	Add    string   `xor:"row" placeholder:"NAME" help:"Add a copy of the category ROW under this name. If ROW is 'roles', add a department; if it is 'rounds', add a round."`
	Remove bool     `xor:"row" help:"Remove the category, round or role."`
}

func (rulesChangeCmd) Help() string {
	return `This is the command-line version of the rules form in /admin. It keeps comments and all other values in the YAML.

    hive rules change                        # lists the rows
    hive rules change fire                   # lists its fields
    hive rules change fire rings=1500m,3km,county wanted=6
    hive rules change 突发紧急 --add 溺水 发生了什么=有人落水
    hive rules change public_facility refers.about.lamp.to=power refers.about.lamp.instructions=请派人检修`
}

func (c rulesChangeCmd) Run(ctx context.Context, to console) error {
	asking, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	listing := c.Row == "" || len(c.Values) == 0 && c.Add == "" && !c.Remove
	signIn := func(ctx context.Context) (*remote, error) { return c.signInForChange(ctx, to) }
	if listing || c.DryRun {
		signIn = c.signIn
	}
	at, err := signIn(asking)
	if err != nil {
		return err
	}
	var form api.RulesForm
	if err := at.post(asking, "/v1/rules/form", api.RulesFormRequest{}, &form); err != nil {
		return err
	}
	if listing {
		return printRuleRows(to, form, c.Row)
	}
	return c.change(ctx, to, at, form)
}

// change makes the edits in the rules of form, prints the differences, and saves them.
func (c rulesChangeCmd) change(ctx context.Context, to console, at *remote, form api.RulesForm) error {
	asking, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	edits, err := c.edits(form)
	if err != nil {
		return err
	}
	edited, err := editRules(asking, at, api.RulesFormRequest{Text: form.Text, Edits: edits})
	if err != nil {
		return err
	}
	return c.saveRules(ctx, to, at, c.lossFlags, edited)
}

// editRules returns the form after some edits, or its mistakes as an error.
func editRules(ctx context.Context, at *remote, ask api.RulesFormRequest) (edited api.RulesForm, err error) {
	if err := at.post(ctx, "/v1/rules/form", ask, &edited); err != nil {
		return edited, err
	}
	var mistakes []error
	for _, m := range edited.Mistakes {
		mistakes = append(mistakes, alerts.Mistakef("%s：%s", "%s: %s", m.Where, m.What))
	}
	return edited, errors.Join(mistakes...)
}

// saveRules prints the differences of an edited form, and saves it.
func (b sessionFlags) saveRules(ctx context.Context, to console, at *remote, f lossFlags, edited api.RulesForm) error {
	if len(edited.Differences) == 0 {
		fmt.Fprintln(to.out, say("规则本来就是这样，没有改动。", "The rules say that already; nothing was changed."))
		return nil
	}
	for _, line := range edited.Differences {
		fmt.Fprintln(to.out, inLanguage(line))
	}
	if f.DryRun {
		return b.printConfigLosses(ctx, to, "/v1/rules", edited.Text)
	}
	return postConfigPart(ctx, to, at, f, "/v1/rules", edited.Text, say("新规则", "the new rules"))
}

func (c rulesChangeCmd) edits(form api.RulesForm) (out []api.RuleEdit, err error) {
	row := api.RuleRow{Section: c.Row}
	if c.Add == "" || c.Row != "roles" && c.Row != "rounds" {
		if row, err = ruleRow(form.Rows, c.Row); err != nil {
			return nil, err
		}
	}
	if c.Remove {
		return []api.RuleEdit{{Do: "remove", Section: row.Section, Row: row.ID}}, nil
	}
	if c.Add != "" {
		add := api.RuleEdit{Do: "add", Section: row.Section, Row: "own_" + uuid.NewString()[:8], From: row.ID, Value: c.Add}
		if alerts.Role(c.Add).WellFormed() {
			add.Row = c.Add
		}
		out, row.ID = append(out, add), add.Row
	}
	for _, pair := range c.Values {
		field, value, ok := strings.Cut(strings.Replace(pair, "＝", "=", 1), "=")
		if !ok {
			return nil, alerts.Mistakef("“%s”：请写成 项目=内容", "%q: write FIELD=VALUE", pair)
		}
		out = append(out, api.RuleEdit{Do: "set", Section: row.Section, Row: row.ID, Field: field, Value: value})
	}
	return out, nil
}

func isNamed(name alerts.Text, typed string) bool {
	return name.Zh == typed || strings.EqualFold(name.En, typed)
}

func ruleRow(rows []api.RuleRow, typed string) (api.RuleRow, error) {
	found := slices.DeleteFunc(slices.Clone(rows), func(r api.RuleRow) bool {
		return r.ID != typed && r.Section+"."+r.ID != typed && !isNamed(r.Title, typed)
	})
	if len(found) == 0 {
		return api.RuleRow{}, alerts.Mistakef("规则中没有“%s”：运行 hive rules change 可查看各项", "the rules have no %q: 'hive rules change' lists what they have", typed)
	} else if len(found) > 1 {
		return api.RuleRow{}, alerts.Mistakef("规则中有 %d 项叫“%s”：运行 hive rules change 查看各项，用第一列的写法",
			"%d rows of the rules are called %q: 'hive rules change' lists them; use the id from its first column", len(found), typed)
	}
	return found[0], nil
}

// printRuleRows prints the fields of one row, or the names of all.
func printRuleRows(to console, form api.RulesForm, typed string) error {
	if typed == "" {
		for _, r := range form.Rows {
			fmt.Fprintf(to.out, "%-30s %s\n", r.Section+"."+r.ID, inLanguage(r.Title))
		}
		return nil
	}
	row, err := ruleRow(form.Rows, typed)
	for _, f := range row.Fields {
		fmt.Fprintf(to.out, "%-18s %s\n", f.ID, say("%s：%s", "%s: %s", f.Label, f.Shown))
	}
	return err
}

type rulesHearCmd struct {
	sessionFlags `embed:""`
	jsonFlag
	File     string `type:"existingfile" help:"Compare with the rules in this file."`
	Category string `arg:"" help:"The category, by name or id."`
	Place    string `arg:"" help:"A village, station or grid, by name or id."`
}

func (rulesHearCmd) Help() string {
	return `The command raises no alarm. For each ring it counts the people registered there, and those who have a page open or a
telephone that can be rung now.`
}

func (c rulesHearCmd) Run(ctx context.Context, to console) (err error) {
	var ask api.HearingRequest
	if c.File != "" {
		if _, ask.Text, err = readRules(c.File); err != nil {
			return err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	var form api.RulesForm
	if err := at.post(ctx, "/v1/rules/form", api.RulesFormRequest{Text: ask.Text}, &form); err != nil {
		return err
	}
	stations, err := fetchStations(ctx, at.get)
	if err != nil {
		return err
	}
	category, err := ruleRow(slices.DeleteFunc(form.Rows, func(r api.RuleRow) bool { return r.Section != "categories" }), c.Category)
	if err != nil {
		return err
	}
	ask.Category = category.ID
	if ask.Station, ask.Grid, err = placeNamed(c.Place, stations, form.Choices["grids"]); err != nil {
		return err
	}
	var answer api.HearingResponse
	if err := at.post(ctx, "/v1/rules/hearing", ask, &answer); err != nil {
		return err
	}
	return c.print(to, answer, func() { printHearings(to, answer, c.File) })
}

// placeNamed prefers a station to a grid of the same name.
func placeNamed(typed string, stations stationList, grids []alerts.Coded) (alerts.StationID, string, error) {
	grids = slices.DeleteFunc(grids, func(g alerts.Coded) bool { return g.ID != typed && g.Name.Zh != typed })
	switch found := stations.matches(typed); {
	case len(found) > 0 && (len(grids) != 1 || found[0].Name != typed+"站"): // a grid's own name goes before a village's short one
		s, err := stations.find(typed)
		return s.ID, "", err
	case len(grids) == 1:
		return "", grids[0].ID, nil
	}
	return "", "", alerts.Mistakef("没有叫“%s”的村庄、站点或网格", "no village, station or grid is called %q", typed)
}

func printHearings(to console, a api.HearingResponse, file string) {
	printHearing(to, say("现行规则", "The rules in force"), a.InForce)
	if a.Draft != nil {
		printHearing(to, file, *a.Draft)
	}
	if a.Unreported > 0 {
		fmt.Fprintln(to.out, say("有 %d 个站点没有报告谁在线，那里打开的页面未计入。", "%d stations did not say whose page is open; those are not counted.", a.Unreported))
	}
}

func printHearing(to console, title string, h api.Hearing) {
	fmt.Fprintln(to.out, title)
	if len(h.Rings) == 0 {
		fmt.Fprintln(to.out, say("  不报警，不叫醒任何人", "  no alarm: nobody is woken"))
		return
	}
	line := func(indent string, name alerts.Text, n api.Hearers) {
		counts := alerts.Textf("登记 %d 人，现在至少 %d 人能听到（页面在线 %d，手机可呼叫 %d）", "%d registered, at least %d would hear it now (%d open pages, %d telephones)",
			n.Registered, n.Reached, n.Open, n.Rung)
		if n.Reached == 0 {
			counts = alerts.Textf("登记 %d 人，【现在没有人能听到】", "%d registered, NOBODY would hear it now", n.Registered)
		}
		fmt.Fprintln(to.out, indent+say("%s：%s", "%s: %s", name, counts))
	}
	for _, ring := range h.Rings {
		line("  ", ring.Name, ring.All)
		for _, role := range ring.Roles {
			line("      ", role.Role.Name, role.Hearers)
		}
	}
	line("  ", alerts.Textf("调度台", "dispatchers"), h.Desks)
}
