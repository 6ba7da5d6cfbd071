package territoryfile

import (
	"slices"

	"hivemesh/alerts"
)

// apart is the gap in metres beyond which two shapes of one name are two villages. It is wider than the shift of any datum.
const apart = 2000

// located returns the entries with their centres and radii, ready for Contains.
func located(entries []entry) []entry {
	areas := make([]alerts.Area, len(entries))
	for k := range entries {
		areas[k] = entries[k].Area
	}
	for k, a := range (alerts.Territory{Areas: areas}).Indexed().Areas {
		entries[k].Area = a
	}
	return entries
}

// gap returns the distance between the circles around two areas; 0 if one has no place.
func gap(a, b *alerts.Area) float64 {
	if a.Centre == nil || b.Centre == nil {
		return 0
	}
	return a.Centre.Distance(*b.Centre) - a.Radius - b.Radius
}

// checkNames refuses garbled names with one line, since they have one cause.
func (p *preview) checkNames(s *source) {
	var first alerts.Text
	n := 0
	for _, e := range s.entries {
		if how, is := garbled(e.Name); is && !p.inForce(e) {
			if n++; n == 1 {
				first = how
			}
		}
	}
	if n > 0 {
		p.mistake("garbled", "有 %d 个名称是乱码：%s。请直接上传原来的文件（Shapefile 要连同同名文件压成一个压缩包），或请对方按正确的编码重新导出",
			"%d names are garbled: %s; use the original shapefile as a zip, or convert it again with its encoding (ogr2ogr -oo ENCODING=GBK)", n, first)
	}
}

// inForce reports whether the territory has the area already, under this very name.
func (p *preview) inForce(e entry) bool {
	a := p.before.Area(e.ID)
	return a != nil && a.Name == e.Name
}

// joinParts makes one area of a village that the file has in several parts (飞地): those with one code, or without codes
// those with one name that lie close together.
func (p *preview) joinParts(entries []entry) (out []entry) {
	type key struct {
		kind         alerts.AreaKind
		code, called string
	}
	seen := map[key][]int{}
	var joined []string
	for _, e := range located(entries) {
		id := key{kind: e.Kind, code: e.ID}
		if e.ID == "" {
			id.called = e.Parent + "/" + e.Name
		}
		k := slices.IndexFunc(seen[id], func(k int) bool {
			return e.ID != "" || depth(e.Kind) < depth(alerts.AreaGrid) && gap(&out[k].Area, &e.Area) < apart
		})
		if k < 0 {
			seen[id], out = append(seen[id], len(out)), append(out, e)
			if len(out) > alerts.MaxAreas {
				p.mistake("invalid", "文件里的区域超过 %d 个。请只留本县的乡镇、村和网格", "the file has more than %d areas: keep only the county's townships, villages and grids", alerts.MaxAreas)
				return nil
			}
			continue
		}
		first := &out[seen[id][k]]
		if stem(first.Name, e.Kind) != stem(e.Name, e.Kind) || len(first.Outline) == 0 || len(e.Outline) == 0 {
			p.mistake("fields", "“%s”和“%s”的代码都是 %s。请改正代码，或换一个字段作代码", "%s and %s: the id %s is given twice", first.Name, e.Name, e.ID)
			continue
		}
		// The main part comes first: the area's radius is measured on it.
		if size(e.Outline[0][0]) > size(first.Outline[0][0]) {
			first.Outline, e.Outline = e.Outline, first.Outline
		}
		first.Outline, joined = append(first.Outline, e.Outline...), append(joined, first.Name)
	}
	if slices.Sort(joined); len(joined) > 0 {
		p.note("这些区域在文件里分成几块（飞地），各算作一个区域：%s", "the parts of each of these areas (exclaves) were joined: %s", some(slices.Compact(joined)))
	}
	return located(out)
}

// ownCounty leaves out the neighbours of a file with several counties. The county's own has most of its stations.
func (p *preview) ownCounty(entries []entry) []entry {
	counties := slices.DeleteFunc(slices.Clone(entries), func(e entry) bool { return e.Kind != alerts.AreaCounty })
	own, most := entry{}, 0
	for _, c := range counties {
		if n := len(slices.DeleteFunc(slices.Clone(p.placed), func(s Station) bool { return !c.Contains(*s.Place) })); n > most {
			own, most = c, n
		}
	}
	if len(counties) < 2 || most == 0 {
		return entries
	}
	return slices.DeleteFunc(entries, func(e entry) bool {
		at, placed := inner(&e.Area)
		if placed && !own.Contains(at) {
			p.leftOut = append(p.leftOut, e.Name)
			return true
		}
		return false
	})
}
