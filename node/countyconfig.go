package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strconv"
	"sync"
	"sync/atomic"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/configs"
	"hivemesh/node/api"
	"hivemesh/node/textfile"
)

// countyConfig holds the rules and the territory in force: the versions that the county's directory names, or the
// station's own files until the county sets one. A recorded version that this program cannot read leaves the previous
// one in force and is reported in Warnings.
type countyConfig struct {
	n         *Node
	rules     atomic.Pointer[rulesVersion]
	territory atomic.Pointer[territoryVersion]

	ownRules     *rulesVersion // from the station's files
	ownTerritory *territoryVersion
	former       formerNames
	wake         chan struct{}
	stop         chan struct{}
	done         chan struct{}
}

// rulesVersion is one version of the rules, as text and parsed.
type rulesVersion struct {
	text    []byte
	rules   *alerts.Rules
	version alerts.ConfigVersion // zero for the station's own file
	fault   error                // why a later version is not in force here
}

// territoryVersion is one version of the county's territory.
type territoryVersion struct {
	text      []byte // GeoJSON
	territory *alerts.Territory
	version   alerts.ConfigVersion
	fault     error
}

func openCountyConfig(n *Node) (*countyConfig, error) {
	rules, text, err := readRules(n.cfg.Rules)
	if err != nil {
		return nil, err
	}
	p := &countyConfig{n: n, ownRules: &rulesVersion{text: text, rules: rules}, wake: make(chan struct{}, 1), stop: make(chan struct{}), done: make(chan struct{})}
	p.rules.Store(p.ownRules)
	p.ownTerritory = &territoryVersion{territory: n.countyFile.territory()}
	p.ownTerritory.territory.Numbered = true // so that an export of it is stale once a territory was imported
	if p.ownTerritory.text, err = p.ownTerritory.territory.GeoJSON(); err != nil {
		return nil, err
	}
	p.territory.Store(p.ownTerritory)
	return p, nil
}

// run applies new versions until close.
func (c *countyConfig) run() {
	defer close(c.done)
	for {
		select {
		case <-c.stop:
			return
		case <-c.wake:
			c.apply()
		}
	}
}

func (c *countyConfig) close() error {
	close(c.stop)
	<-c.done
	return nil
}

// directoryChanged wakes run after a possible change of the directory. It never blocks.
func (c *countyConfig) directoryChanged() {
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

// apply puts the directory's versions in force and updates everything that depends on them.
func (c *countyConfig) apply() {
	if c.applyInForce() {
		c.n.view.queueChange(api.Change{ConfigChanged: true})
		c.n.registry.directoryChanged() // roles are bound to areas of the territory
		if c.n.history != nil {
			c.n.history.TablesChanged()
		}
		for _, i := range c.n.view.open() { // audience, requirements and deadlines depend on the rules
			c.n.view.markDirty(i.Cell, i.ID, alerts.PriorityDecision)
		}
	}
}

// applyInForce loads the versions that the directory names and reports whether anything changed.
func (c *countyConfig) applyInForce() bool {
	d := c.n.peer.Directory()
	rules, territory := c.applyRules(d), c.applyTerritory(d)
	return rules || territory
}

func (c *countyConfig) applyTerritory(d *alerts.Directory) (changed bool) {
	now := c.territory.Load()
	set, ok := d.Config(alerts.KindTerritorySet)
	switch {
	case !ok && now == c.ownTerritory, ok && set == now.version:
		return false
	case !ok:
		c.territory.Store(c.ownTerritory)
		return true
	}
	next := &territoryVersion{version: set}
	text, err := d.ConfigText(set)
	if err == nil {
		next.text = text
		next.territory, err = alerts.ParseTerritory(text)
	}
	if err != nil {
		next.text, next.territory, next.fault = now.text, now.territory, err
		c.n.log.Error("recorded territory is unreadable for this program; the previous version stays in force", zap.Uint64("version", set.Version), zap.Error(err))
	}
	c.territory.Store(next)
	return true
}

func (c *countyConfig) applyRules(d *alerts.Directory) (changed bool) {
	now := c.rules.Load()
	set, ok := d.Config(alerts.KindRulesSet)
	switch {
	case !ok && now == c.ownRules, ok && set == now.version:
		return false
	case !ok: // the record that set it was dropped
		c.rules.Store(c.ownRules)
		return true
	}
	next := &rulesVersion{version: set}
	text, err := d.ConfigText(set)
	if err == nil {
		next.text = text
		next.rules, err = parseRules(text, true)
	}
	if err != nil {
		next.text, next.rules, next.fault = now.text, now.rules, err
		c.n.log.Error("recorded rules are unreadable for this program; the previous version stays in force", zap.Uint64("version", set.Version), zap.Error(err))
	} else {
		next.rules = withEarlierRules(next.rules, d, c.ownRules.rules)
	}
	c.rules.Store(next)
	return true
}

// warnings lists versions that the county set and this program cannot read.
func (c *countyConfig) warnings() (out []string) {
	if g := c.territory.Load(); g.fault != nil {
		out = append(out, fmt.Sprintf("version %d of the county's territory cannot be read by this version of hive: upgrade it (%v)", g.version.Version, g.fault))
	}
	if r := c.rules.Load(); r.fault != nil {
		out = append(out, fmt.Sprintf("version %d of the county's rules cannot be read by this version of hive, which uses version %d: upgrade it (%v)", r.version.Version, r.rules.Version, r.fault))
	}
	return out
}

// parseRules reads rules strictly. In recorded rules, rows that earlier programs did not know are taken from the
// shipped rules.
func parseRules(text []byte, recorded bool) (*alerts.Rules, error) {
	var r alerts.Rules
	if err := textfile.YAML(text, &r); err != nil {
		return nil, err
	}
	if recorded {
		shipped, err := shippedRules()
		if err != nil {
			return nil, err
		}
		for k, m := range shipped.Moves {
			if _, there := r.Moves[k]; !there && r.Moves != nil {
				r.Moves[k] = m
			}
		}
		addEnglishCards(&r, shipped)
	}
	if err := r.Check(); err != nil {
		return nil, err
	}
	return &r, nil
}

// shippedRules are parsed once: that is a good part of a start. Nobody may change them.
var shippedRules = sync.OnceValues(func() (*alerts.Rules, error) {
	var shipped alerts.Rules
	if err := textfile.YAML(configs.Rules, &shipped); err != nil {
		return nil, err
	}
	return &shipped, shipped.Check()
})

// addEnglishCards adds the English text to cards that equal the shipped ones: rules from earlier programs have none.
func addEnglishCards(r, shipped *alerts.Rules) {
	for id, c := range r.Categories {
		if own := shipped.Categories[id]; c.CardEn == (alerts.Card{}) && c.Card == own.Card {
			c.CardEn = own.CardEn
			r.Categories[id] = c
		}
	}
}

// versionLine matches the line that says which version a rules file is based on.
var versionLine = regexp.MustCompile(`(?m)^version:[ \t]*[0-9]+`)

// SetConfig implements web.Station. It does not ask what the change takes away: callers do, with ConfigLosses.
func (n *Node) SetConfig(ctx context.Context, by alerts.Subject, clientID string, which alerts.Kind, text []byte) (api.Submitted, error) {
	next, err := n.nextConfig(which, text)
	if err != nil {
		return api.Submitted{}, err
	}
	return n.putConfig(ctx, by, clientID, which, next.version, next.text)
}

// proposedConfig is the next version of either the rules or the territory: checked, and not recorded yet.
type proposedConfig struct {
	version   uint64
	text      []byte
	rules     *alerts.Rules
	territory *alerts.Territory
}

func (n *Node) nextConfig(which alerts.Kind, text []byte) (*proposedConfig, error) {
	read, err := textfile.Strict(text) // the upload may have been converted to another encoding
	if err != nil {
		return nil, &api.ConfigError{Detail: err.Error()}
	}
	switch which {
	case alerts.KindRulesSet:
		return n.nextRules([]byte(read))
	case alerts.KindTerritorySet:
		return n.nextTerritory([]byte(read))
	}
	return nil, fmt.Errorf("%w: there is no configuration %q", alerts.ErrConfig, which)
}

// newerKeys are keys of the rules that stations before a format version cannot read.
var newerKeys = []struct {
	format uint64
	keys   string
	used   func(*alerts.Rules) bool
}{
	{alerts.FormatTexts, "texts, keep, controller and board", (*alerts.Rules).NeedsFormatTexts},
	{alerts.FormatVillage, "village, post, chooses, and on, roster and turn of rounds", (*alerts.Rules).NeedsFormatVillage},
	{alerts.FormatRoles, "roles, the clock department, and referred and replied under moves", (*alerts.Rules).NeedsFormatRoles},
	{alerts.FormatTallies, "tallies", func(r *alerts.Rules) bool { return len(r.Tallies) > 0 }},
	{alerts.FormatCorrection, "corrected under moves", (*alerts.Rules).NeedsFormatCorrection},
}

// nextRules checks new rules and numbers them as the next version. The version they are based on must be the one in
// force: otherwise they would undo changes that their author never saw.
func (n *Node) nextRules(text []byte) (*proposedConfig, error) {
	r, err := parseRules(text, false)
	if err == nil {
		err = r.CheckPlausible()
	}
	if err != nil {
		return nil, &api.ConfigError{Detail: err.Error()}
	}
	if older, why := n.peer.StationsBelowFormat(alerts.FormatAttachments), olderProgramsMisread(text, r); why != "" && len(older) > 0 {
		return nil, &api.ConfigError{Detail: fmt.Sprintf("stations %v run an older program, which %s; or upgrade them first", older, why)}
	}
	for _, newer := range newerKeys {
		if older := n.peer.StationsBelowFormat(newer.format); len(older) > 0 && newer.used(r) {
			return nil, &api.ConfigError{Detail: fmt.Sprintf("stations %v run an older program, which cannot read %s and would keep the previous rules: leave that out, or upgrade them first", older, newer.keys)}
		}
	}
	if older := n.peer.StationsBelowFormat(alerts.FormatUnconfirmed); len(older) > 0 && r.NeedsFormatUnconfirmed() {
		return nil, &api.ConfigError{Detail: fmt.Sprintf("stations %v run an older program, which cannot read moves.confirmed and would keep the previous rules: leave it out, or upgrade them first", older)}
	}
	present, err := n.versionInForce(alerts.KindRulesSet, n.countyConfig.ownRules.rules.Version, r.Version)
	if err != nil {
		return nil, err
	}
	next := versionLine.ReplaceAll(text, []byte("version: "+strconv.FormatUint(present+1, 10)))
	if again, err := parseRules(next, false); err != nil || again.Version != present+1 || bytes.Equal(next, text) {
		return nil, &api.ConfigError{Detail: "version: write it on a line of its own that begins with version:"}
	}
	return &proposedConfig{version: present + 1, text: next, rules: r}, nil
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
func (n *Node) versionInForce(which alerts.Kind, own, made uint64) (uint64, error) {
	set, recorded := n.peer.Directory().Config(which) // read from the directory: countyConfig may lag behind it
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
func (n *Node) nextTerritory(text []byte) (*proposedConfig, error) {
	t, err := alerts.ReadTerritory(text, alerts.Reading{})
	if err == nil {
		err = t.CheckPlausible(n.territoryReference())
	}
	if err != nil {
		return nil, &api.ConfigError{Detail: err.Error()}
	}
	made := t.Version
	if set, recorded := n.peer.Directory().Config(alerts.KindTerritorySet); recorded && made == 0 && !t.Numbered {
		made = set.Version
	}
	present, err := n.versionInForce(alerts.KindTerritorySet, 0, made)
	if err != nil {
		return nil, err
	}
	t.Version = present + 1
	next, err := t.GeoJSON()
	return &proposedConfig{version: t.Version, text: next, territory: t}, err
}

// territoryReference is what a new territory is checked against.
func (n *Node) territoryReference() *alerts.CountyReference {
	k := &alerts.CountyReference{Before: n.Territory(), Person: func(p alerts.PersonID) bool { _, ok := n.Person(p); return ok }}
	for _, s := range n.countyFile.Stations {
		if s.Place != (alerts.Point{}) {
			k.Places = append(k.Places, alerts.Landmark{Name: s.Name, Point: s.Place})
		}
	}
	return k
}

// putConfig records a new version: its parts, and the decision that names them.
func (n *Node) putConfig(ctx context.Context, by alerts.Subject, clientID string, which alerts.Kind, version uint64, text []byte) (api.Submitted, error) {
	digest, parts, err := alerts.SplitConfig(text)
	if err != nil {
		return api.Submitted{}, &api.ConfigError{Detail: err.Error()}
	}
	set := &alerts.ConfigSet{Config: which, Version: version, Digest: digest, Parts: len(parts)}
	n.eventMu.Lock()
	decided, err := n.putConfigLocked(by, clientID, set, parts)
	n.eventMu.Unlock()
	if err != nil {
		return api.Submitted{}, err
	}
	return n.await(ctx, decided)
}

func (n *Node) putConfigLocked(by alerts.Subject, clientID string, set *alerts.ConfigSet, parts [][]byte) (madeEvent, error) {
	var slices []alerts.Hash
	for k, b := range parts {
		id := fmt.Sprintf("%s/%d", clientID, k)
		m, err := n.governLocked(by, id, &alerts.ConfigPart{Digest: set.Digest, Part: k, Bytes: b})
		if duplicateOf(err) == nil && err != nil {
			var same *api.Refusal
			if !errors.As(err, &same) || same.Code != alerts.Same { // a previous attempt has recorded this part
				return madeEvent{}, err
			}
			continue
		}
		if err == nil {
			slices = append(slices, m.event.ID)
		}
	}
	return n.governLocked(by, clientID, set, slices...)
}

// ConfigText implements web.Station.
func (n *Node) ConfigText(which alerts.Kind) ([]byte, alerts.ConfigVersion) {
	if which == alerts.KindTerritorySet {
		g := n.countyConfig.territory.Load()
		p := g.version
		p.Version = g.territory.Version
		return g.text, p
	}
	r := n.countyConfig.rules.Load()
	p := r.version
	p.Version = r.rules.Version
	return r.text, p
}
