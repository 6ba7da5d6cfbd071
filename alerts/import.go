package alerts

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"unicode"
)

// Reading says how to read a map exported by another tool: the property names, and how much outlines may be
// simplified. All methods work on nil, for a map in the program's own format.
type Reading struct {
	ID, Name, Parent string   // property names; empty: id, name, parent
	Kind             AreaKind // of all areas; empty: each has its own
	Within           float64  // tolerance in metres for simplifying outlines, beyond what the size limit requires
}

// ReadTerritory reads an imported map like ParseTerritory, but rounds coordinates and simplifies outlines that have
// too many points.
func ReadTerritory(text []byte, as Reading) (*Territory, error) { return parseTerritory(text, &as) }

// named reports whether property names or a kind were given.
func (r *Reading) named() bool {
	return r != nil && (r.ID != "" || r.Name != "" || r.Parent != "" || r.Kind != "")
}

// complete adds what a map of villages lacks: an area for the whole county, and grids, for which the villages are
// used.
func (r *Reading) complete(t *Territory) {
	if !r.named() || len(t.Areas) == 0 {
		return
	}
	widest := slices.MinFunc(t.Areas, func(a, b Area) int { return cmp.Compare(a.Kind.depth(), b.Kind.depth()) }).Kind
	for k := range t.Areas {
		if a := &t.Areas[k]; a.Parent == "" && a.Kind.depth() > AreaTownship.depth() && widest.depth() > AreaTownship.depth() {
			a.Parent = wholeCounty
		}
	}
	if widest.depth() > AreaTownship.depth() {
		t.Areas = slices.Insert(t.Areas, 0, Area{ID: wholeCounty, Name: "全县", Kind: AreaCounty})
	}
	if !slices.ContainsFunc(t.Areas, func(a Area) bool { return a.Kind == AreaGrid }) {
		for k := range t.Areas {
			if t.Areas[k].Kind == AreaVillage {
				t.Areas[k].Kind = AreaGrid
			}
		}
	}
}

// wholeCounty is the id of the area that complete adds.
const wholeCounty = "county"

// decimals rounds degrees to six digits, a decimetre on the ground.
const decimals = 1e6

// fitted returns a ring with rounded coordinates and no more points than allowed.
func (r *Reading) fitted(ring []Point) []Point {
	if r == nil {
		return ring
	}
	out := make([]Point, len(ring))
	for k, p := range ring {
		out[k] = Point{Lon: math.Round(p.Lon*decimals) / decimals, Lat: math.Round(p.Lat*decimals) / decimals}
	}
	if r.Within > 0 {
		out = simplified(out, r.Within)
	}
	for metres := 1.0; len(out) > MaxVertices && metres <= borderSlack; metres *= 2 {
		out = simplified(out, metres)
	}
	return out
}

// simplified is Thinned, but returns a ring unchanged that would collapse or cross itself.
func simplified(ring []Point, metres float64) []Point {
	out := Thinned(ring, metres)
	if _, _, cross := Crossing(out); len(out) < 4 || cross {
		return ring
	}
	return out
}

// Thinned removes points from a closed ring that are within so many metres of the remaining line (Douglas and Peucker
// 1973). The result may cross itself.
func Thinned(ring []Point, metres float64) []Point {
	if len(ring) < 5 {
		return ring
	}
	far, farthest := 0, 0.0
	for k, p := range ring {
		if d := p.Distance(ring[0]); d > farthest {
			far, farthest = k, d
		}
	}
	keep := make([]bool, len(ring))
	keep[0], keep[far], keep[len(ring)-1] = true, true, true
	parts := [][2]int{{0, far}, {far, len(ring) - 1}}
	for len(parts) > 0 {
		from, to := parts[len(parts)-1][0], parts[len(parts)-1][1]
		parts = parts[:len(parts)-1]
		worst, off := 0, metres
		for k := from + 1; k < to; k++ {
			if d := fromLine(ring[k], ring[from], ring[to]); d > off {
				worst, off = k, d
			}
		}
		if worst > 0 {
			keep[worst] = true
			parts = append(parts, [2]int{from, worst}, [2]int{worst, to})
		}
	}
	var out []Point
	for k, p := range ring {
		if keep[k] {
			out = append(out, p)
		}
	}
	return out
}

// territoryReader collects the errors of a map while it is read.
type territoryReader struct {
	problems
	as *Reading
}

// properties returns the properties that are used, by the names of the Reading. Upper and lower case are ignored if
// there is no exact match.
func (p *territoryReader) properties(number int, f geoFeature) geoProperties {
	where := fmt.Sprintf("feature %d", number)
	as := Reading{}
	if p.as != nil {
		as = *p.as
	}
	out := geoProperties{
		Name: p.word(where, f, cmp.Or(as.Name, "name")), Kind: cmp.Or(string(as.Kind), p.word(where, f, "kind")),
		Parent: p.word(where, f, cmp.Or(as.Parent, "parent")), Type: p.word(where, f, "type"),
	}
	if out.ID = p.word(where, f, cmp.Or(as.ID, "id")); out.ID == "" || out.ID == "0" && f.ID != nil { // shapefiles often have a field Id that is always zero
		out.ID = cmp.Or(scalar(f.ID), out.ID)
	}
	if out.ID == "" && p.as.named() && as.ID == "" {
		out.ID = out.Name
	}
	for name, to := range map[string]any{"radius": &out.Radius, "people": &out.People} {
		if raw, ok := field(f.Properties, name); ok && json.Unmarshal(raw, to) != nil {
			p.bad(true, "%s %q: %s is %.40s: %s", where, out.Name, name, raw, map[string]string{"radius": "write a number of metres", "people": `write a list of ids, as ["grid-zhou"]`}[name])
		}
	}
	return out
}

// word returns a property as text; numbers are converted.
func (p *territoryReader) word(where string, f geoFeature, name string) string {
	raw, ok := field(f.Properties, name)
	if !ok || string(raw) == "null" {
		return ""
	}
	text := scalar(raw)
	if p.as != nil { // fixed-width fields are padded with blanks or zero bytes, and cells may contain line breaks
		text = strings.Join(strings.FieldsFunc(text, func(c rune) bool { return unicode.IsSpace(c) || unicode.IsControl(c) }), " ")
	}
	if text == "" && string(raw) != `""` {
		datav := ""
		if _, yes := f.Properties["adcode"]; yes {
			datav = "; a map with adcode is in GCJ-02, some 500 m off: convert it to WGS-84 as well"
		}
		p.bad(true, "%s: %s is %.60s: write text there, for a parent the id of the area that it lies in, or take the field out%s", where, name, strings.Join(strings.Fields(string(raw)), " "), datav)
	}
	return text
}

// scalar returns a JSON string or number as text.
func scalar(raw json.RawMessage) string {
	var text string
	var n json.Number
	if json.Unmarshal(raw, &text) == nil {
		return text
	}
	if json.Unmarshal(raw, &n) == nil {
		return n.String()
	}
	return ""
}

// field finds a property by its exact name, otherwise ignoring case.
func field(all map[string]json.RawMessage, name string) (json.RawMessage, bool) {
	if raw, ok := all[name]; ok {
		return raw, true
	}
	for _, other := range slices.Sorted(maps.Keys(all)) {
		if strings.EqualFold(other, name) {
			return all[other], true
		}
	}
	return nil, false
}

// hint lists the feature's properties for an error message.
func (p *territoryReader) hint(flag string, f geoFeature) string {
	if p.as == nil || len(f.Properties) == 0 {
		return ""
	}
	if flag == "--kind" {
		return ", or say --kind for all"
	}
	return fmt.Sprintf(", or say with %s which field it is: %.200s", flag, strings.Join(slices.Sorted(maps.Keys(f.Properties)), ", "))
}
