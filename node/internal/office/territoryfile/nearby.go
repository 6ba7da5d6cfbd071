package territoryfile

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/formats/geofile"
)

const (
	// maxNearby limits the hydrants, ponds and defibrillators of a territory. So many take 3 of its 4 MiB.
	maxNearby = 20_000
	// sameSpot is the distance in metres within which a file means one that the territory has already.
	sameSpot = 3
)

// nearbyIn returns the things of a map file, if it is to be read for them: it has no areas, or the admin says so.
func (p *preview) nearbyIn(layers []layer, file string) (things []thing, is bool) {
	if p.Choices.Nearby == api.NoField || p.Choices.Nearby == "" && p.Choices.Kind != "" {
		return nil, false
	}
	areas, points := false, false
	for _, l := range layers {
		some, has := p.thingsOf(l, file)
		things, areas = append(things, some...), areas || has
		points = points || slices.ContainsFunc(l.Features, func(f feature) bool { return f.Geometry != nil && f.Geometry.Type == "Point" && !isMapped(&f) })
	}
	known := len(slices.DeleteFunc(slices.Clone(things), func(t thing) bool { return t.kind == "" || t.typed == string(t.kind) })) // not those of an export
	if p.Choices.Nearby == "" && areas && known > 0 {
		p.note("文件里还有 %d 个像是消火栓、水塘或除颤仪。要导入它们，请在“文件里是什么”里改选",
			"%d features look like hydrants, ponds or defibrillators; to import these, say that the file has them (--nearby any)", known)
	}
	if p.Choices.Nearby == "" && (areas || !points && !slices.ContainsFunc(things, func(t thing) bool { return t.kind != "" })) {
		return nil, false
	}
	var every []feature
	for _, l := range layers {
		every = append(every, l.Features...)
	}
	if p.Fields = fieldsOf(every); p.Choices.Datum == "" && len(every) > 0 {
		p.Choices.Datum = cmp.Or(geofile.DatumOf(every[0].text(geofile.DatumProperty)), alerts.WGS84)
	}
	return things, true
}

// applyNearby puts hydrants, ponds and defibrillators into the territory in force. It changes no area, and no other kind.
func (p *preview) applyNearby(c County, things []thing) {
	p.Choices.Nearby, p.Choices.Mode = cmp.Or(p.Choices.Nearby, api.AnyNearby), cmp.Or(p.Choices.Mode, api.TerritoryAdd)
	if !slices.ContainsFunc(things, func(t thing) bool { return t.kind != "" }) {
		p.mistake("fields", "看不出文件里的是消火栓、水塘还是除颤仪，请在“文件里是什么”里选一种。要导入辖区，文件里要有画成“面”的边界",
			"nothing says whether these are hydrants, ponds or defibrillators: say which (--nearby). The file has no outlines of areas")
		return
	}
	usable, broken := p.landmarksOf(p.sortOut(things))
	for _, l := range usable {
		p.Nearby = append(p.Nearby, api.TerritoryLandmark{Kind: l.NearbyKind(), Place: l.Point})
	}
	if len(usable)+len(broken) == 0 {
		p.mistake("shape", "文件里没有一个能用的位置", "the file has no position that can be used")
	}
	if len(p.Mistakes) > 0 {
		return
	}
	p.sayNames(usable)
	if c.Territory == nil {
		p.note("文件里有 %d 个消火栓、水塘或除颤仪，可以添加到现有的辖区", "the file has %d hydrants, ponds or defibrillators, which can be added to a territory", len(usable))
		return
	}
	next, named := *p.before, slices.Concat(usable, broken)
	next.Landmarks = append(withoutSame(next.Landmarks, named), usable...)
	if p.Choices.Mode == api.TerritoryReplace {
		kinds := map[string]bool{}
		for _, l := range named {
			kinds[l.Kind] = true
		}
		next.Landmarks = append(slices.DeleteFunc(slices.Clone(p.before.Landmarks), func(l alerts.Landmark) bool { return kinds[l.Kind] }), usable...)
	}
	if c.Person != nil {
		next.Areas = slices.Clone(next.Areas)
		p.dropFormerPeople(next.Areas, c.Person)
	}
	p.number(&next, c, nil)
	p.finishNearby(c, &next)
}

// sayNames shows the first names of each kind as screens will, so that a column that was not understood is noticed.
func (p *preview) sayNames(all []alerts.Landmark) {
	const ofEachKind = 2
	var zh, en []string
	count, nameless := map[string]int{}, 0
	for _, l := range all {
		kind := l.NearbyKind().Name()
		if l.Name == kind.Zh {
			nameless++
		} else if count[l.Kind]++; count[l.Kind] <= ofEachKind {
			if en = append(en, kind.En+" · "+l.Name); !strings.Contains(l.Name, kind.Zh) {
				l.Name = kind.Zh + " · " + l.Name
			}
			zh = append(zh, l.Name)
		}
	}
	if len(zh) > 0 {
		p.note("报警时这样显示：%s", "alarms will show, for example: %s", alerts.Text{Zh: strings.Join(zh, "；"), En: strings.Join(en, "; ")})
	}
	if nameless > 0 {
		p.note("有 %d 个没写在哪里，报警时只显示种类和距离。文件里写了的话，请把那一列的表头改成“安装位置”",
			"%d have no name or location, so alarms show only their kind and distance; if the file says where they are, call that column location", nameless)
	}
}

// finishNearby checks the next territory as the station will. Outlines are never simplified to make room.
func (p *preview) finishNearby(c County, next *alerts.Territory) {
	text, err := next.GeoJSON()
	if err == nil {
		_, _, err = alerts.SplitConfig(text)
	}
	if n := len(nearbyOnly(next.Landmarks)); n > maxNearby || errors.Is(err, alerts.ErrConfig) {
		p.mistake("invalid", "消火栓、水塘和除颤仪一共 %d 个，和边界一起存不下（最多 %d 个，边界越细越少）。请只留下用得着的，比如村庄附近的",
			"%d hydrants, ponds and defibrillators do not fit into the record (%d at most, fewer beside detailed outlines): keep those near villages", n, maxNearby)
		return
	}
	if err == nil {
		next, err = alerts.ParseTerritory(text)
	}
	if err != nil {
		p.refuse("invalid", err)
		return
	}
	p.Text, p.Changes = string(text), append(p.Changes, Differences(p.before, next)...)
	p.sayVanishing(next, false)
	if len(c.Older) > 0 {
		p.warn("older", "这些站点的程序较旧，报警时不显示消火栓、水塘和除颤仪，还会把它们当作普通地标全部列出，最好先升级：%s",
			"these stations run an older program, which shows none of them with an alarm and lists them all as ordinary landmarks; better upgrade first: %s", some(c.Older))
	}
}

// sortOut returns the things that have a kind and lie in the county, in WGS-84, and says what became of the others.
func (p *preview) sortOut(things []thing) (kept []thing) {
	var others, unplaced, far []string
	inCounty, assumed := p.surroundings(), false
	for _, t := range things {
		datum := cmp.Or(p.Choices.Datum, t.datum)
		for k, at := range t.points {
			at = cmp.Or(datum, alerts.WGS84).ToWGS84(at)
			t.points[k] = point{Lon: math.Round(at.Lon*1e6) / 1e6, Lat: math.Round(at.Lat*1e6) / 1e6}
		}
		switch which := strings.TrimSpace(t.sheet + " " + strconv.Itoa(t.number)); {
		case t.kind == "":
			others = append(others, clipped(cmp.Or(t.typed, t.name, "?")))
		case len(t.points) == 0:
			unplaced = append(unplaced, which)
		case !slices.ContainsFunc(t.points, inCounty):
			far = append(far, which)
		default:
			t.points = slices.DeleteFunc(t.points, func(at point) bool { return !inCounty(at) })
			kept, assumed = append(kept, t), assumed || datum == ""
		}
	}
	if n := len(others); n > 0 {
		slices.Sort(others)
		p.note("另有 %d 个看不出是消火栓、水塘或除颤仪，没有采用：%s", "left out, since nothing says that they are hydrants, ponds or defibrillators (%d): %s", n, some(slices.Compact(others)))
	}
	if len(unplaced) > 0 {
		p.warn("shape", "有 %d 个没有经纬度，或写得不对（应当像 116.52323 和 39.32811 这样），不会导入。行号或序号：%s",
			"%d have no longitude and latitude, or none like 116.52323 and 39.32811, and are left out; lines or features: %s", len(unplaced), some(unplaced))
	}
	if len(far) > 0 {
		p.warn("elsewhere", "有 %d 个不在本县附近，不会导入，请核对经纬度。行号或序号：%s", "%d lie far from the county and are left out; check lines or features: %s", len(far), some(far))
	}
	if assumed {
		p.warn("datum", "表格没写坐标是从哪里来的，先按 GPS 算了。取自高德、腾讯或百度地图的，请在下面改选，否则会偏几百米",
			"the list does not say where its coordinates are from, so they were taken as WGS-84; those of 高德 or 百度 are hundreds of metres off unless you say so (--datum)")
	} else if p.Choices.Datum == "" && len(kept) > 0 {
		p.Choices.Datum = kept[0].datum
	}
	return kept
}

// surroundings returns whether a place is within the box around the county's areas and stations, or on its outskirts.
func (p *preview) surroundings() func(point) bool {
	low, high := point{Lon: 180, Lat: 90}, point{Lon: -180, Lat: -90}
	widen := func(at point, metres float64) {
		north := (metres + outskirts) / metresPerDegree
		east := north / math.Cos(at.Lat*math.Pi/180)
		low = point{Lon: min(low.Lon, at.Lon-east), Lat: min(low.Lat, at.Lat-north)}
		high = point{Lon: max(high.Lon, at.Lon+east), Lat: max(high.Lat, at.Lat+north)}
	}
	for _, s := range p.placed {
		widen(*s.Place, 0)
	}
	for k := range p.before.Areas {
		if a := &p.before.Areas[k]; a.Centre != nil {
			widen(*a.Centre, a.Radius)
		}
	}
	return func(at point) bool {
		return low.Lat > high.Lat || low.Lon <= at.Lon && at.Lon <= high.Lon && low.Lat <= at.Lat && at.Lat <= high.Lat
	}
}

// landmarksOf returns each thing once. Nobody may be sent to those that the file calls broken.
func (p *preview) landmarksOf(things []thing) (usable, broken []alerts.Landmark) {
	seen, twice := map[alerts.Landmark]bool{}, 0
	for _, t := range things {
		if how, is := garbled(t.name); is && p.counts["garbled"] == 0 {
			p.mistake("garbled", "名称是乱码：%s。请直接上传原来的文件，或请对方按正确的编码重新导出", "names are garbled: %s; use the original file, or convert it again with its encoding", how)
		}
		for _, at := range t.points {
			switch l := (alerts.Landmark{Name: t.called(), Kind: string(t.kind), Point: at}); {
			case outOfOrder.MatchString(t.state):
				broken = append(broken, l)
			case seen[l]:
				twice++
			default:
				seen[l], usable = true, append(usable, l)
			}
		}
	}
	if len(broken) > 0 {
		p.note("有 %d 个写着损坏或停用，报警时不会显示", "%d are listed as broken or out of use, and alarms will not show them", len(broken))
	}
	if twice > 0 {
		p.note("有 %d 个重复的，只算一次", "%d are given twice, and count once", twice)
	}
	return usable, broken
}

// called returns what helps to find a thing: its name or number, and where it is. Every landmark needs a name, so one without
// any is called after its type.
func (t *thing) called() string {
	name, typed := cmp.Or(t.name, t.code), t.kind.Name().Zh
	if t.kind != alerts.Pond && onlyKind.MatchString(t.name) {
		name = t.code
	}
	if slices.Contains(t.kind.Words(), t.typed) && t.kind == alerts.Pond && t.typed != "坑塘水面" {
		typed = t.typed // 消防水池 is looked for differently
	}
	if strings.Contains(t.address, name) {
		name = t.address
	} else if !strings.Contains(name, t.address) {
		name = t.address + " " + name
	}
	if t.name == "" && name != "" && t.kind == alerts.Pond {
		name += " " + typed // an address alone would become the name of a place
	}
	return clipped(cmp.Or(name, typed))
}

func nearbyOnly(all []alerts.Landmark) []alerts.Landmark {
	return slices.DeleteFunc(slices.Clone(all), func(l alerts.Landmark) bool { return l.NearbyKind() == "" })
}

// withoutSame returns the landmarks that stand where none of the others of their kind does. Hydrants, ponds and defibrillators
// are told apart by their places, since many share a name.
func withoutSame(all, others []alerts.Landmark) []alerts.Landmark {
	type cell struct {
		kind     string
		lon, lat int
	}
	const cellsPerDegree = 10_000 // each is wider than sameSpot
	cellOf := func(l alerts.Landmark, east, north int) cell {
		return cell{l.Kind, int(math.Floor(l.Point.Lon*cellsPerDegree)) + east, int(math.Floor(l.Point.Lat*cellsPerDegree)) + north}
	}
	in := map[cell][]point{}
	for _, l := range others {
		in[cellOf(l, 0, 0)] = append(in[cellOf(l, 0, 0)], l.Point)
	}
	return slices.DeleteFunc(slices.Clone(all), func(l alerts.Landmark) bool {
		for k := range 9 {
			if slices.ContainsFunc(in[cellOf(l, k%3-1, k/3-1)], func(at point) bool { return at.Distance(l.Point) <= sameSpot }) {
				return true
			}
		}
		return false
	})
}

// nearbyDifference counts what changes of one kind.
type nearbyDifference struct {
	kind                    alerts.NearbyKind
	added, removed, changed int
}

func compareNearby(before, after []alerts.Landmark) (out []nearbyDifference) {
	for _, kind := range alerts.NearbyKinds() {
		other := func(l alerts.Landmark) bool { return l.NearbyKind() != kind }
		was, now := slices.DeleteFunc(slices.Clone(before), other), slices.DeleteFunc(slices.Clone(after), other)
		d := nearbyDifference{kind: kind, added: len(withoutSame(now, was)), removed: len(withoutSame(was, now))}
		had := map[alerts.Landmark]bool{}
		for _, l := range was {
			had[l] = true
		}
		d.changed = len(slices.DeleteFunc(now, func(l alerts.Landmark) bool { return had[l] })) - d.added
		out = append(out, d)
	}
	return out
}

func (d nearbyDifference) lines() (out []alerts.Text) {
	add := func(n int, zh, en string) {
		if n > 0 {
			out = append(out, alerts.Textf(zh, en, n, d.kind.Name()))
		}
	}
	add(d.added, "新增 %d 个%s", "%[2]ss added: %[1]d")
	add(d.removed, "删除 %d 个%s", "%[2]ss removed: %[1]d")
	add(d.changed, "%d 个%s的名称或位置有变", "%[2]ss with another name or place: %[1]d")
	return out
}
