package territoryfile

import (
	"cmp"
	"errors"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// MaxFile limits a file of areas, in bytes: the survey of a large county's villages has 20 MB as GeoJSON.
	MaxFile = 64 << 20
	// mostFindings limits the mistakes, and the warnings, of one kind: more usually have a single cause.
	mostFindings = 20
)

// County is what a file is held against. The zero value checks the file alone.
type County struct {
	Territory *alerts.Territory // in force
	Stations  []Station         // with or without a box

	Person func(alerts.PersonID) bool // nil: people are not checked
	Older  []string                   // names of the stations before alerts.FormatNearby
}

// Station is a station of the county.
type Station struct {
	Name, Township string
	Place          *alerts.Point // nil: unknown
	Kind           alerts.StationKind
}

// preview collects what is found.
type preview struct {
	api.TerritoryPreview
	before   *alerts.Territory // never nil
	placed   []Station
	unplaced []Station
	leftOut  []string       // areas around and beside the county
	counts   map[string]int // of findings, by kind
}

// Preview returns what a file would make of the county's territory. The error, an *alerts.Mistake, says
// that no areas can be read from it at all.
func Preview(c County, name string, file []byte, choices api.TerritoryChoices) (*api.TerritoryPreview, error) {
	if len(file) > MaxFile {
		return nil, TooLarge()
	}
	p := newPreview(c, choices)
	if err := p.take(c, name, file); err != nil {
		return nil, err
	}
	p.countUnsaid(p.Mistakes)
	p.countUnsaid(p.Warnings)
	return &p.TerritoryPreview, nil
}

// take reads a file either for areas, or for hydrants, ponds and defibrillators.
func (p *preview) take(c County, name string, file []byte) error {
	if isTable(name) && p.Choices.Nearby != api.NoField {
		things, err := p.thingsListed(name, file)
		if err == nil {
			p.applyNearby(c, things)
		}
		return err
	}
	layers, err := layersOf(name, file)
	if err != nil {
		return err
	}
	if things, is := p.nearbyIn(layers, name); is {
		p.applyNearby(c, things)
		return nil
	}
	p.Choices.Nearby = api.NoField
	if layers, err = p.areaLayers(layers); err != nil {
		return err
	}
	if s := p.read(layers); s != nil && p.clean(s) {
		p.apply(c, s)
	}
	return nil
}

// TooLarge returns the mistake of a file beyond MaxFile.
func TooLarge() error {
	return alerts.Mistakef("文件超过 %d MB。请只导出本县的边界，或压成压缩包", "the file is larger than %d MiB: export only the county's boundaries", MaxFile>>20)
}

func newPreview(c County, choices api.TerritoryChoices) *preview {
	p := &preview{before: cmp.Or(c.Territory, alerts.Territory{}.Indexed()), counts: map[string]int{}}
	p.TerritoryPreview = api.TerritoryPreview{ // lists in JSON, not null
		Choices: choices, Fields: []api.TerritoryField{}, Mistakes: []api.TerritoryFinding{}, Warnings: []api.TerritoryFinding{}, Notes: []alerts.Text{}, Changes: []alerts.Text{},
		Outlines: []api.TerritoryOutline{}, Stations: []api.TerritoryStation{},
	}
	for _, s := range c.Stations {
		if s.Place != nil && *s.Place != (point{}) {
			p.placed, p.Stations = append(p.placed, s), append(p.Stations, api.TerritoryStation{Name: s.Name, Place: *s.Place})
		} else {
			s.Place = nil
			p.unplaced = append(p.unplaced, s)
		}
	}
	return p
}

// clean leaves one entry for each of the county's areas, draws them, and reports whether they are of use.
func (p *preview) clean(s *source) bool {
	const drawnWithin = 5 // metres
	p.checkNames(s)
	if s.entries = p.joinParts(s.entries); !s.own {
		s.entries = p.ownCounty(s.entries)
	}
	if len(p.leftOut) > 0 {
		p.note("有 %d 个区域比县大或在县外，没有采用：%s", "left out, since they are wider than the county or outside it (%d): %s", len(p.leftOut), some(p.leftOut))
	}
	if len(s.entries)+len(s.landmarks)+len(p.Mistakes) == 0 {
		p.mistake("fields", "文件里没有县、乡镇、村或网格", "the file has no county, township, village or grid")
	}
	for _, e := range s.entries {
		o := api.TerritoryOutline{Name: e.Name}
		for _, r := range Border(&e.Area) {
			o.Rings = append(o.Rings, rounded(thinned(r, drawnWithin), drawnWithin))
		}
		if len(o.Rings) > 0 {
			p.Outlines = append(p.Outlines, o)
		}
	}
	return p.checkPlace(s.entries) && len(p.Mistakes) == 0
}

// apply makes the next territory and checks it as the station will.
func (p *preview) apply(c County, s *source) {
	unasked := p.Choices.Mode == "" && s.own
	if unasked {
		p.Choices.Mode = api.TerritoryReplace
	}
	p.Choices.Mode = cmp.Or(p.Choices.Mode, api.TerritoryAdd)
	replace := p.Choices.Mode == api.TerritoryReplace
	m := &merger{before: p.before, stations: p.placed, unplaced: p.unplaced, own: s.own, verbatim: s.own && replace}
	m.merge(s, replace)
	if !m.verbatim && c.Person != nil {
		p.dropFormerPeople(m.next.Areas, c.Person)
	}
	p.number(&m.next, c, s.version)
	if c.Territory == nil && !m.verbatim && len(m.next.Grids()) == 0 {
		p.note("文件里没有村或网格，只能添加到现有的辖区", "the file has no village or grid, so it can only be added to a territory")
		return
	}
	if p.checkStations(m.next.Indexed(), m.touched); len(p.Mistakes) > 0 {
		return
	}
	next, text := p.fit(m)
	if next == nil {
		return
	}
	known := &alerts.CountyReference{Before: c.Territory, Person: c.Person}
	for _, s := range p.Stations {
		known.Places = append(known.Places, alerts.Landmark{Name: s.Name, Point: s.Place})
	}
	if err := next.CheckPlausible(known); err != nil {
		p.refuse("invalid", err)
		return
	}
	p.Text = string(text)
	if c.Territory != nil {
		p.sayVanishing(next, unasked)
		p.sayChanges(next, m)
		p.sayVillagesWithoutArea(next)
	}
}

// dropFormerPeople takes people who were deleted out of the areas in force. A station refuses a territory that names them,
// and no file of villages could mend that.
func (p *preview) dropFormerPeople(areas []alerts.Area, known func(alerts.PersonID) bool) {
	for k := range areas {
		areas[k].People = slices.DeleteFunc(slices.Clone(areas[k].People), func(id alerts.PersonID) bool {
			return !known(id) && len(p.before.OwnGrids(id)) > 0
		})
	}
}

// number gives the territory the version that it was made from, so that a station refuses it once another is in force.
func (p *preview) number(next *alerts.Territory, c County, exported *uint64) {
	if c.Territory == nil {
		return
	}
	next.Version, next.Numbered = c.Territory.Version, true
	if exported != nil && *exported != next.Version {
		p.warn("older", "这个文件是从辖区的第 %d 版导出的，现在用的是第 %d 版。保存会盖掉这期间别人做的更改",
			"the file was exported from version %d, and version %d is in force: it undoes changes that were made since", *exported, next.Version)
	}
}

// sayVanishing names what would be removed, and why if nobody asked for it.
func (p *preview) sayVanishing(next *alerts.Territory, unasked bool) {
	d := compare(p.before.Stored(), next)
	if unasked && len(d.removed)+len(d.marksRemoved) > 0 {
		p.warn("vanishing", "这个文件的格式和从本系统下载的辖区一样，所以被当作完整的辖区，会替换现有的全部区域",
			"the file is in the format of an export, so it is taken as the whole territory and replaces every area")
	}
	if len(d.removed) > 0 {
		p.warn("vanishing", "有 %d 个区域不在文件里，会被删除：%s", "%d areas are not in the file and will vanish: %s", len(d.removed), some(d.removed))
	}
	if len(d.marksRemoved) > 0 {
		p.warn("vanishing", "有 %d 个地标不在文件里，会被删除：%s", "%d landmarks are not in the file and will vanish: %s", len(d.marksRemoved), some(d.marksRemoved))
	}
	for _, n := range d.nearby {
		if n.removed > 0 {
			p.warn("vanishing", "现有的%[2]s会被删除 %[1]d 个", "%d %ss will vanish", n.removed, n.kind.Name())
		}
	}
}

func (p *preview) sayChanges(next *alerts.Territory, m *merger) {
	p.Changes = append(p.Changes, Differences(p.before.Stored(), next)...)
	for k := range p.before.Areas {
		if old := &p.before.Areas[k]; !m.own && m.isPostsCircle(old) {
			if now := next.AreaAt(*old.Centre); now != nil && len(now.Outline) > 0 && depth(now.Kind) >= depth(alerts.AreaVillage) {
				p.note("“%s”原是没有村界时临时画的一个圆，现在由它所在的%s代替", "the circle %s only stood in for a village, and gives way to %s, in which it lies", old.Name, now.Name)
			}
		}
	}
	stray := names(areasWhere(next, func(a *alerts.Area) bool {
		return m.touched[a.ID] && a.Kind == alerts.AreaGrid && townshipOf(next, a) == ""
	}))
	if len(stray) > 0 {
		p.note("有 %d 个村或网格不知道属于哪个乡镇：%s。以后上传乡镇的边界，它们会自动归入",
			"%d villages or grids belong to no township: %s; they will once a file with the townships' outlines is added", len(stray), some(stray))
	}
}

func (p *preview) note(zh, en string, args ...any) {
	p.Notes = append(p.Notes, alerts.Textf(zh, en, args...))
}

func (p *preview) mistake(kind, zh, en string, args ...any) {
	p.find(&p.Mistakes, kind, alerts.Textf(zh, en, args...))
}

func (p *preview) warn(kind, zh, en string, args ...any) {
	p.find(&p.Warnings, kind, alerts.Textf(zh, en, args...))
}

func (p *preview) find(list *[]api.TerritoryFinding, kind string, text alerts.Text) {
	if p.counts[kind]++; p.counts[kind] <= mostFindings {
		*list = append(*list, api.TerritoryFinding{Kind: kind, Text: text})
	}
}

// countUnsaid adds to the last finding of each kind how many more there are.
func (p *preview) countUnsaid(list []api.TerritoryFinding) {
	for k, f := range slices.Backward(list) {
		if more := p.counts[f.Kind] - mostFindings; more > 0 {
			list[k].Text = alerts.Textf("%s。另有 %d 处类似的问题", "%s; and %d more of this kind", f.Text, more)
			delete(p.counts, f.Kind)
		}
	}
}

// refuse adds each of the errors that err joins as a mistake.
func (p *preview) refuse(kind string, err error) {
	_, single := err.(*alerts.Mistake)
	if many, ok := err.(interface{ Unwrap() []error }); ok && !single {
		for _, e := range many.Unwrap() {
			p.refuse(kind, e)
		}
	} else if !errors.Is(err, alerts.ErrTerritory) {
		p.find(&p.Mistakes, kind, alerts.TextOf(err))
	}
}
