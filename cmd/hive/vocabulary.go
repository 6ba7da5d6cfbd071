package main

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// parseRole finds a role by its id or name: a shipped one, or one of the county's own.
func (v vocabulary) parseRole(text string) (alerts.Role, error) {
	want := alerts.Role(strings.ReplaceAll(strings.ToLower(text), " ", "_"))
	var known []string
	roleNames := node.RoleNames()
	for _, r := range slices.Sorted(maps.Keys(roleNames)) {
		if r == want || slices.Contains(roleNames[r], text) {
			return r, nil
		}
		known = append(known, say("%[2]s", "%s %s", r, roleNames[r][0]))
	}
	for _, r := range slices.Sorted(maps.Keys(v.roles.Roles)) {
		name := v.roles.RoleName(r)
		if r == want || name.Zh == text || strings.EqualFold(name.En, text) {
			return r, nil
		}
		known = append(known, say("%[2]s", "%s %s", r, name.Zh))
	}
	return "", alerts.Mistakef("没有角色“%s”，可选的有：%s", "there is no role %q; there are %s", text, listed(known))
}

// choice is an area, skill or category, which people name by id or name.
type choice struct{ id, name, township string }

// The kinds of choice.
var (
	anArea    = alerts.Text{Zh: "区域", En: "area"}
	aSkill    = alerts.Text{Zh: "技能", En: "skill"}
	aCategory = alerts.Text{Zh: "类别", En: "category"}
)

// lookUp finds one of several by id, or by a name that only one has. The area above an area may stand before its name.
func lookUp(what alerts.Text, text string, all []choice) (string, error) {
	var same, apart, known []string
	for _, x := range all {
		if x.id == text {
			return x.id, nil
		}
		if x.name == text || x.township+x.name == text {
			same, apart = append(same, x.id), append(apart, x.township+x.name)
		}
		known = append(known, say("%[2]s", "%[1]s", strings.TrimSpace(x.id+" "+x.name), or(x.name, x.id)))
	}
	slices.Sort(apart)
	switch {
	case len(same) == 1:
		return same[0], nil
	case len(same) > 1 && !slices.Contains(apart, text) && len(slices.Compact(apart)) == len(same):
		return "", alerts.Mistakef("有 %[1]d 个%[2]s叫“%[3]s”，请写成：%[5]s", "%d %ss are called %s; use the id: %[4]s", len(same), what, text, strings.Join(same, ", "), listed(apart))
	case len(same) > 1:
		return "", alerts.Mistakef("有 %d 个%s叫“%s”，请改用编号：%s", "%d %ss are called %s; use the id: %s", len(same), what, text, strings.Join(same, ", "))
	case len(known) > maxListedChoices:
		known = append(known[:maxListedChoices], "…")
	}
	return "", alerts.Mistakef("没有%s“%s”，可选的有：%s", "there is no %s %q; there are %s", what, text, or(listed(known), say("无", "none")))
}

// maxListedChoices is how many choices an error lists: a county may have 400 villages.
const maxListedChoices = 12

// vocabulary holds the stations, areas, skills, categories and roles of the county's own that a command may name.
type vocabulary struct {
	stations                  stationList
	areas, skills, categories []choice
	roles                     *alerts.Rules // only its Roles
}

// vocabulary fetches them.
func (c *remote) vocabulary(ctx context.Context) (v vocabulary, err error) {
	if v.stations, err = fetchStations(ctx, c.get); err != nil {
		return v, err
	}
	var territory api.ConfigView
	if err := c.get(ctx, "/v1/territory", &territory); err != nil {
		return v, err
	}
	var areas struct { // alerts.ParseTerritory would refuse a new county, which has no grid yet
		Features []struct {
			Properties struct{ ID, Name, Kind string }
		}
	}
	if err := json.Unmarshal([]byte(territory.Text), &areas); err != nil {
		return v, alerts.Mistakef("本县的辖区：%v", "the county's territory: %v", err)
	}
	for _, f := range areas.Features {
		if f.Properties.Kind != "landmark" {
			v.areas = append(v.areas, choice{id: f.Properties.ID, name: f.Properties.Name})
		}
	}
	if tree := c.areas(ctx); tree != nil {
		v.areas = nil
		for _, a := range tree {
			v.areas = append(v.areas, choice{id: a.ID, name: a.Name})
		}
		for k, a := range tree {
			v.areas[k].township = nameOf(v.areas, a.Parent)
		}
	}
	var rules api.RulesResponse
	if err := c.get(ctx, "/v1/rules", &rules); err != nil {
		return v, err
	}
	for _, s := range rules.Skills {
		v.skills = append(v.skills, choice{id: s.ID, name: s.Name.Zh})
	}
	for _, c := range rules.Categories {
		v.categories = append(v.categories, choice{id: c.ID, name: c.Name.Zh})
	}
	v.roles = &alerts.Rules{Roles: map[alerts.Role]alerts.RoleRow{}}
	for _, r := range rules.Roles {
		v.roles.Roles[r.ID] = r.RoleRow
	}
	return v, nil
}

// namedArea is a township, village, grid or street, with or without a border.
type namedArea struct {
	ID, Name, Parent string
	Stations         []alerts.StationID
}

// areas returns the county's tree of names; nil from an older station, which has only its territory.
func (c *remote) areas(ctx context.Context) []namedArea {
	var tree struct{ Areas []namedArea }
	if c.get(ctx, "/v1/areas", &tree) != nil {
		return nil
	}
	return tree.Areas
}

func nameOf(all []choice, id string) string {
	if k := slices.IndexFunc(all, func(x choice) bool { return x.id == id }); k >= 0 && all[k].name != "" {
		return all[k].name
	}
	return id
}

// grantText is a list of roles as people write them, with one area and time for all.
type grantText struct{ roles, area, since, until string }

// How people write a role without an area, and one without a time.
var (
	countywideWords = []string{"全县", "county"}
	unboundedWords  = []string{"", "长期", "永久", "无", "-", "/", "always"}
)

// parseBounds reads area and time. Until includes that day.
func (v vocabulary) parseBounds(r grantText) (g alerts.Grant, err error) {
	if r.area != "" && !slices.Contains(countywideWords, r.area) {
		if g.Area, err = lookUp(anArea, r.area, v.areas); err != nil {
			return g, err
		}
	}
	if !slices.Contains(unboundedWords, r.since) {
		if g.From, err = sheet.Day(r.since, alerts.ChinaTime); err != nil {
			return g, err
		}
	}
	if !slices.Contains(unboundedWords, r.until) {
		if g.Until, err = sheet.Day(r.until, alerts.ChinaTime); err != nil {
			return g, err
		}
		g.Until = g.Until.AddDate(0, 0, 1)
	}
	if !g.Until.IsZero() && !g.Until.After(g.From) {
		return g, alerts.Mistakef("截止日期 %s 早于开始日期 %s", "it ends on %s, before it begins on %s", r.until, r.since)
	}
	return g, nil
}

// parseGrants reads roles with their bounds.
func (v vocabulary) parseGrants(r grantText) (out []alerts.Grant, err error) {
	g, err := v.parseBounds(r)
	if err != nil {
		return nil, err
	}
	for _, word := range splitList(r.roles) {
		if g.Role, err = v.parseRole(word); err != nil {
			return nil, err
		}
		if g.Role == alerts.Admin && g.Area != "" {
			return nil, alerts.Mistakef("管理员管全县，请去掉范围“%s”", "an admin's role covers the whole county; leave out the area %s", r.area)
		}
		out = append(out, g)
	}
	return out, nil
}

// parseSkills reads the names or ids of skills.
func (v vocabulary) parseSkills(text string) ([]string, error) {
	out := []string{}
	for _, word := range splitList(text) {
		s, err := lookUp(aSkill, word, v.skills)
		if err != nil {
			return nil, err
		}
		out = append(out, s)
	}
	return out, nil
}

// splitList splits a cell with several names, whatever separates them.
func splitList(text string) []string {
	return strings.FieldsFunc(strings.ReplaceAll(text, " ", "、"), func(c rune) bool { return strings.ContainsRune("、,，;；/|", c) })
}

// formatDay writes a bound of a grant; empty if there is none.
func formatDay(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.In(alerts.ChinaTime).Format(time.DateOnly)
}

// formatLastDay writes the last day on which a grant holds.
func formatLastDay(until time.Time) string {
	if until.IsZero() {
		return ""
	}
	return formatDay(until.Add(-time.Nanosecond))
}
