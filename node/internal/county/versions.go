package county

import (
	"slices"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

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

// OnChange registers f, before Start, to be called when other rules, another territory or another list of stations come
// into force after Load. f must not block.
func (c *County) OnChange(f func()) { c.onChange = append(c.onChange, f) }

// Start applies new versions until Close.
func (c *County) Start() {
	go c.run()
	c.DirectoryChanged() // it may have changed since Load
}

func (c *County) run() {
	defer close(c.done)
	for {
		select {
		case <-c.stop:
			return
		case <-c.wake:
		}
		if loaded := c.Load(); c.unannounced.Swap(false) || loaded {
			for _, f := range c.onChange {
				f()
			}
		}
	}
}

// Close ends what Start began.
func (c *County) Close() error {
	close(c.stop)
	<-c.done
	return nil
}

// DirectoryChanged wakes run after a possible change of the directory, or of the stations that have a box. It never blocks.
func (c *County) DirectoryChanged() {
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

// CatchUp puts in force at once what has been recorded, so that whoever made a change reads it back.
func (c *County) CatchUp() {
	if c.Load() {
		c.unannounced.Store(true)
		c.DirectoryChanged()
	}
}

// Load puts the versions in force that the directory names, and reports whether anything changed.
func (c *County) Load() bool {
	c.loading.Lock()
	defer c.loading.Unlock()
	d := c.peer.Directory()
	rules, territory, list := c.applyRules(d), c.applyTerritory(d), c.applyList(d)
	return c.applyTree() || rules || territory || list
}

// tree is the county's names, and what they were derived from.
type tree struct {
	*alerts.Territory
	stored *alerts.Territory
	listed []alerts.ListedStation
}

func (c *County) applyTree() (changed bool) {
	now, stored, listed := c.tree.Load(), c.territory.Load().territory, c.WithFirsts(c.Listed())
	if now.stored == stored && slices.EqualFunc(now.listed, listed, alerts.ListedStation.Equal) {
		return false
	}
	c.tree.Store(&tree{stored.WithStations(listed), stored, listed})
	return true
}

// WithFirsts says of each box that replaced another which one that was.
func (c *County) WithFirsts(listed []alerts.ListedStation) []alerts.ListedStation {
	listed = slices.Clone(listed)
	for k, s := range listed {
		if first := c.FirstInPlaceOf(s.ID); first != s.ID {
			listed[k].First = first
		}
	}
	return listed
}

func (c *County) applyTerritory(d *alerts.Directory) (changed bool) {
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
		c.log.Error("recorded territory is unreadable for this program; the previous version stays in force", zap.Uint64("version", set.Version), zap.Error(err))
	}
	c.territory.Store(next)
	return true
}

func (c *County) applyRules(d *alerts.Directory) (changed bool) {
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
		next.rules, err = config.ParseRules(text, true)
	}
	if err != nil {
		next.text, next.rules, next.fault = now.text, now.rules, err
		c.log.Error("recorded rules are unreadable for this program; the previous version stays in force", zap.Uint64("version", set.Version), zap.Error(err))
	} else {
		next.rules = config.WithEarlierRules(next.rules, d, c.ownRules.rules)
	}
	c.rules.Store(next)
	return true
}

// troubles lists versions that the county set and this program cannot read.
func (c *County) troubles() (out []monitor.Trouble) {
	add := func(what alerts.Text, version uint64, fault error) {
		out = append(out, monitor.Troublef("program_too_old", "本站的程序太旧，读不懂第 %[1]d 版%[2]s，仍按旧的办。请在“升级”页升级它。原因：%[3]v",
			"This station's program cannot read version %d of the county's %s. Upgrade it on the upgrades page. The cause: %v", version, what, fault))
	}
	if g := c.territory.Load(); g.fault != nil {
		add(alerts.Textf("辖区", "territory"), g.version.Version, g.fault)
	}
	if l := c.list.Load(); l.fault != nil {
		add(alerts.Textf("村庄站点名单", "list of stations"), l.version.Version, l.fault)
	}
	if r := c.rules.Load(); r.fault != nil {
		add(alerts.Textf("规则（现用第 %d 版）", "rules, and uses version %d", r.rules.Version), r.version.Version, r.fault)
	}
	return out
}

// ConfigText returns the text and version of the rules (KindRulesSet), the territory (KindTerritorySet) or the list of
// stations (KindStationsSet) in force.
func (c *County) ConfigText(which alerts.Kind) ([]byte, alerts.ConfigVersion) {
	if which == alerts.KindStationsSet {
		return c.listText()
	}
	if which == alerts.KindTerritorySet {
		g := c.territory.Load()
		p := g.version
		p.Version = g.territory.Version
		return g.text, p
	}
	r := c.rules.Load()
	p := r.version
	p.Version = r.rules.Version
	return r.text, p
}

// OwnText returns the document that was in force at this station before the county recorded one of that kind. Boxes that
// come and go do not change it.
func (c *County) OwnText(which alerts.Kind) ([]byte, error) {
	switch which {
	case alerts.KindStationsSet:
		return (&alerts.StationList{Stations: append([]alerts.ListedStation{}, c.ownList.stations...)}).JSON()
	case alerts.KindTerritorySet:
		return c.ownTerritory.text, nil
	}
	return c.ownRules.text, nil
}

// Rules returns the rules in force.
func (c *County) Rules() *alerts.Rules { return c.rules.Load().rules }

// Territory returns the landmarks and the tree of names in force: the areas, and the townships and villages of Listed. Whoever edits
// a copy of it and proposes its GeoJSON stores only what the list of stations cannot say.
func (c *County) Territory() *alerts.Territory { return c.tree.Load().Territory }

// UnreadableRules reports whether the county has set rules that this program cannot read.
func (c *County) UnreadableRules() bool { return c.rules.Load().fault != nil }

// RulesText returns the text of the rules in force.
func (c *County) RulesText() []byte { return c.rules.Load().text }
