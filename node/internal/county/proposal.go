package county

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/textfile"
)

// Proposal is the next version of the rules, the territory or the list of stations: checked, and not recorded yet.
type Proposal struct {
	Version   uint64
	Text      []byte
	Rules     *alerts.Rules
	Territory *alerts.Territory
	Stations  []alerts.ListedStation // as Listed will return them
}

// Propose checks a text of rules or a territory, and numbers it as the next version. A territory may name only people
// for whom isPerson is true. Errors: *api.ConfigError, and *api.Refusal for a text that was made from an older version.
func (c *County) Propose(which alerts.Kind, text []byte, isPerson func(alerts.PersonID) bool) (*Proposal, error) {
	read, err := textfile.Strict(text) // the upload may have been converted to another encoding
	if err != nil {
		return nil, api.NewConfigError(err)
	}
	switch which {
	case alerts.KindRulesSet:
		return c.nextRules([]byte(read))
	case alerts.KindTerritorySet:
		return c.nextTerritory([]byte(read), isPerson)
	case alerts.KindStationsSet:
		return c.nextList([]byte(read))
	}
	return nil, fmt.Errorf("%w: there is no configuration %q", alerts.ErrConfig, which)
}

// CheckTurn returns api.ErrEarlierPending if b replaces a document of which this station has made another version that is not
// recorded yet: the record would take only one of the two. A request that is sent again does not wait for itself, and versions
// from other stations do not count, since their parts may never arrive.
func (c *County) CheckTurn(by alerts.Subject, clientID string, b alerts.Body) error {
	switch b.(type) {
	case *alerts.ConfigSet, *alerts.RegisterSet, *alerts.MapSet, *alerts.SettingsSet:
	default:
		return nil
	}
	for _, e := range c.PendingHere() {
		again := clientID != "" && e.Client == clientID && e.Actor == by.Person
		if e.Kind == b.Kind() && alerts.FieldIn(e.Body) == alerts.FieldIn(b) && !again && !c.isRecorded(e) {
			return api.ErrEarlierPending
		}
	}
	return nil
}

// PendingHere returns the pending events that this station has made for the cell which keeps the directory.
func (c *County) PendingHere() (own []alerts.Event) {
	for _, e := range c.peer.PendingOf(c.peer.HomeCell()) {
		if e.Station == c.self.Station {
			own = append(own, e)
		}
	}
	return own
}

// isRecorded reports whether the directory has an event. It stays pending for a moment after its maker was told so.
func (c *County) isRecorded(e alerts.Event) bool {
	d := c.peer.Directory()
	return d != nil && slices.ContainsFunc(d.Log, func(l alerts.Line) bool { return l.Event.ID == e.ID })
}

// newerKeys are keys of the rules that stations before a format version cannot read.
var newerKeys = []struct {
	format uint64
	keys   string
	zh     string
	used   func(*alerts.Rules) bool
}{
	{alerts.FormatTexts, "texts, keep, controller and board", "保存年限、个人信息负责单位和平安公示", (*alerts.Rules).NeedsFormatTexts},
	{alerts.FormatVillage, "village, post, chooses, and on, roster and turn of rounds", "村里先办的设置，以及定期任务的“每周哪几天”和“谁去”", (*alerts.Rules).NeedsFormatVillage},
	{alerts.FormatRoles, "roles, the clock department, and referred and replied under moves", "部门、自设角色和部门答复时限", (*alerts.Rules).NeedsFormatRoles},
	{alerts.FormatTallies, "tallies", "统计项目", func(r *alerts.Rules) bool { return len(r.Tallies) > 0 }},
	{alerts.FormatGrids, "township and per_grid of rounds", "发给整个乡镇的定期任务", func(r *alerts.Rules) bool {
		return slices.ContainsFunc(r.Rounds, func(d alerts.Round) bool { return d.Township != "" })
	}},
	{alerts.FormatCorrection, "corrected under moves", "更正警情的权限", (*alerts.Rules).NeedsFormatCorrection},
	{alerts.FormatTeam, "the rows about leading an alarm under moves", "带队找人的权限", (*alerts.Rules).NeedsFormatTeam},
	{alerts.FormatNearby, "nearby of a category", "报警时显示哪些消火栓、水塘、除颤仪的设置", (*alerts.Rules).NeedsFormatNearby},
	{alerts.FormatCheckIn, "checked_in under moves", "定时报平安的权限", (*alerts.Rules).NeedsFormatCheckIn},
	{alerts.FormatAffairs, "refers and reviewed_by of a category, and the rows about the village's own affairs under moves", "自动转给部门的规则和村里事务的权限", (*alerts.Rules).NeedsFormatAffairs},
	{alerts.FormatRunCard, "the rows under moves for events of format 15", "新增操作（如填去向、划掉线索）的权限", movesNeed(alerts.FormatRunCard)},
	{alerts.FormatRights, "sign_in", "登录规定", func(r *alerts.Rules) bool { return r.SignIn != nil }},
	{alerts.FormatFacts, "raises of a category", "“按回答升级”的规则", func(r *alerts.Rules) bool {
		return slices.ContainsFunc(slices.Collect(maps.Values(r.Categories)), func(c alerts.Category) bool { return c.Raises != nil })
	}},
}

// movesNeed returns a test for rules that have a row for a kind which the format introduced.
func movesNeed(format uint64) func(*alerts.Rules) bool {
	return func(r *alerts.Rules) bool {
		for k := range r.Moves {
			if alerts.FormatOf(k) == format {
				return true
			}
		}
		return false
	}
}

// nextRules checks new rules and numbers them as the next version. The version they are based on must be the one in
// force: otherwise they would undo changes that their author never saw.
func (c *County) nextRules(text []byte) (*Proposal, error) {
	r, err := config.ParseRules(text, false)
	if err == nil {
		err = errors.Join(r.CheckPlausible(), textfile.CheckWideCommas(string(text)))
	}
	if err != nil {
		return nil, api.NewConfigError(err)
	}
	if older, why := c.peer.StationsBelowFormat(alerts.FormatAttachments), olderProgramsMisread(text, r); why != "" && len(older) > 0 {
		return nil, &api.ConfigError{Detail: fmt.Sprintf("stations %v run an older program, which %s; or upgrade them first", older, why),
			Zh: c.olderCannotRead(older, "英文线索卡、公开的问题或其中一些写法")}
	}
	for _, newer := range newerKeys {
		if older := c.peer.StationsBelowFormat(newer.format); len(older) > 0 && newer.used(r) {
			return nil, &api.ConfigError{Detail: fmt.Sprintf("stations %v run an older program, which cannot read %s and would keep the previous rules: leave that out, or upgrade them first", older, newer.keys),
				Zh: c.olderCannotRead(older, newer.zh)}
		}
	}
	if older := c.peer.StationsBelowFormat(alerts.FormatUnconfirmed); len(older) > 0 && r.NeedsFormatUnconfirmed() {
		return nil, &api.ConfigError{Detail: fmt.Sprintf("stations %v run an older program, which cannot read moves.confirmed and would keep the previous rules: leave it out, or upgrade them first", older),
			Zh: c.olderCannotRead(older, "核实群众上报的权限")}
	}
	for _, round := range r.Rounds {
		if err := c.MayName(c.Territory(), round.Grid); err != nil {
			return nil, api.NewConfigError(err)
		}
	}
	present, err := c.versionInForce(alerts.KindRulesSet, c.ownRules.rules.Version, r.Version)
	if err != nil {
		return nil, err
	}
	next := config.WithVersion(text, present+1)
	if again, err := config.ParseRules(next, false); err != nil || again.Version != present+1 || bytes.Equal(next, text) {
		return nil, &api.ConfigError{Detail: "version: write it on a line of its own that begins with version:", Zh: "规则文件中的 version 必须单独占一行，并从行首写起"}
	}
	return &Proposal{Version: present + 1, Text: next, Rules: r}, nil
}

// olderCannotRead is the Chinese refusal of rules that have something which these stations cannot read.
func (c *County) olderCannotRead(older []alerts.StationID, what string) string {
	return fmt.Sprintf("没有保存：%d 个站点（%s）的程序较旧，读不懂%s，会继续用原来的规则。请先不用这些设置，或先升级这些站点",
		len(older), strings.Join(c.namesOf(older), "、"), what)
}

// olderProgramsMisread says why stations with a program before FormatAttachments would read these rules differently,
// and how to write them instead; "" if they would not.
func olderProgramsMisread(text []byte, r *alerts.Rules) string {
	if r.NeedsFormatAttachments() {
		return "cannot read card_en and public and would keep the previous rules: leave these out"
	}
	var plain alerts.Rules
	if err := textfile.PlainYAML(text, &plain); err != nil || !reflect.DeepEqual(&plain, r) {
		return "reads some of these rules differently, or not at all: write times as 15s, 10m or 720h, and ids of digits in quotation marks"
	}
	return ""
}

// versionInForce returns the number of the version in force, or own if the county never set one. It refuses a file
// that is based on another version.
func (c *County) versionInForce(which alerts.Kind, own, made uint64) (uint64, error) {
	set, recorded := c.peer.Directory().Config(which) // read from the directory: the version in force here may lag behind it
	if recorded {
		own = set.Version
	}
	if made == own {
		return own, nil
	}
	refusal := &api.Refusal{
		Incident: alerts.DirectoryID, Code: alerts.Stale,
		Reason: fmt.Sprintf("the file was made from version %d, and version %d is in force; take that, make the change again and set it", made, own),
	}
	if recorded {
		refusal.Lost = &set.Ref
	}
	return 0, refusal
}

// nextTerritory checks a new territory and numbers it as the next version. A file exported by a mapping tool names no
// version and counts as based on the one in force.
func (c *County) nextTerritory(text []byte, isPerson func(alerts.PersonID) bool) (*Proposal, error) {
	t, err := alerts.ReadTerritory(text, alerts.Reading{})
	if err == nil {
		err = t.CheckPlausible(c.territoryReference(isPerson))
	}
	if err != nil {
		return nil, api.NewConfigError(err)
	}
	if err := c.MayName(t, slices.Collect(maps.Keys(areaNames(t)))...); err != nil {
		return nil, api.NewConfigError(err)
	}
	made := t.Version
	if set, recorded := c.peer.Directory().Config(alerts.KindTerritorySet); recorded && made == 0 && !t.Numbered {
		made = set.Version
	}
	present, err := c.versionInForce(alerts.KindTerritorySet, 0, made)
	if err != nil {
		return nil, err
	}
	t.Version = present + 1
	next, err := t.GeoJSON()
	return &Proposal{Version: t.Version, Text: next, Territory: t.WithStations(c.tree.Load().listed)}, err
}

// territoryReference is what a new territory is checked against.
func (c *County) territoryReference(isPerson func(alerts.PersonID) bool) *alerts.CountyReference {
	k := &alerts.CountyReference{Before: c.Territory(), Person: isPerson}
	for _, s := range c.File().Stations {
		if s.Place != (alerts.Point{}) {
			k.Places = append(k.Places, alerts.Landmark{Name: s.Name, Point: s.Place})
		}
	}
	return k
}
