package territoryfile

import (
	"cmp"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// The usual names of fields, likeliest first: those of the national land surveys (ZLDW is a village, XZQ any division),
// of offices, of DataV and of OpenStreetMap.
var (
	nameFields = []string{
		"网格名称", "WGMC", "ZLDWMC", "CJQYMC", "CJXZQMC", "村名", "村名称", "行政村", "CUN", "XZQMC", "行政区名称", "name:zh", "name", "名称", "MC", "QSDWMC",
		"XZMC", "乡镇", "乡镇名称",
	}
	codeFields = []string{
		"网格编码", "WGBM", "ZLDWDM", "CJQYDM", "CJXZQDM", "村代码", "XZQDM", "行政区代码", "区划代码", "行政区划代码", "adcode", "PAC", "code", "代码", "编码", "QSDWDM",
		"division_code", "id",
	}
	levelFields  = []string{"kind", "level", "admin_level", "级别", "层级"}
	parentFields = []string{"parent", "上级", "所属村", "所属乡镇", "乡镇", "乡镇名称", "XZMC", "XZJDMC", "XIANG", "township", "town", "XZQMC"}
)

// fields are the names of the properties that one layer is read by; "" if it has none.
type fields struct{ name, code, level, parent string }

// ownFields are those of the station's own format.
var ownFields = fields{"name", "id", "kind", "parent"}

// samples is how many values of a field a preview shows, and mostFields how many fields.
const samples, mostFields = 3, 200

// text returns a property as text, without the blanks and zero bytes that fixed-width fields are padded with.
func (f *feature) text(field string) string {
	raw := f.Properties[field]
	var s string
	var n json.Number
	var parent struct{ Adcode json.Number } // of DataV
	switch {
	case len(raw) == 0:
	case json.Unmarshal(raw, &s) == nil:
	case json.Unmarshal(raw, &n) == nil:
		s = n.String()
	case json.Unmarshal(raw, &parent) == nil:
		s = parent.Adcode.String()
	}
	if strings.ContainsFunc(s, func(c rune) bool { return c >= 0x80 && c <= 0xa0 }) {
		if _, is := garbled(s); is {
			return s // these characters are bytes of the name that was meant
		}
	}
	return wholeNumber(plain(s))
}

func plain(s string) string {
	return strings.Join(strings.FieldsFunc(s, func(c rune) bool { return unicode.IsSpace(c) || unicode.IsControl(c) }), " ")
}

var zeroFraction, withExponent = regexp.MustCompile(`^(\d+)\.0*$`), regexp.MustCompile(`^\d\.\d+[eE]\+?0?1[0-4]$`)

// wholeNumber undoes what a numeric field makes of a code: 131023101201.0, 1.31023101201E+11.
func wholeNumber(s string) string {
	if n, err := strconv.ParseFloat(s, 64); err == nil && withExponent.MatchString(s) {
		return strconv.FormatFloat(n, 'f', -1, 64)
	}
	return zeroFraction.ReplaceAllString(s, "$1")
}

// fieldsOf lists the properties that have values, with the first different ones.
func fieldsOf(features []feature) []api.TerritoryField {
	found := map[string][]string{}
	for k := range features {
		for name := range features[k].Properties {
			if len(found[name]) == samples || k > 1000 && found[name] != nil {
				continue
			}
			if v := clipped(features[k].text(name)); v != "" && !slices.Contains(found[name], v) {
				found[name] = append(found[name], v)
			}
		}
	}
	out := []api.TerritoryField{}
	for _, name := range slices.Sorted(maps.Keys(found))[:min(len(found), mostFields)] {
		out = append(out, api.TerritoryField{Name: name, Samples: found[name]})
	}
	return out
}

func clipped(s string) string {
	if r := []rune(s); len(r) > 40 {
		return string(r[:40]) + "…"
	}
	return s
}

// fieldNamed finds a field by its exact name, otherwise ignoring case.
func fieldNamed(all []api.TerritoryField, name string) string {
	k := slices.IndexFunc(all, func(f api.TerritoryField) bool { return f.Name == name })
	if k < 0 {
		k = slices.IndexFunc(all, func(f api.TerritoryField) bool { return strings.EqualFold(f.Name, name) })
	}
	if k < 0 {
		return ""
	}
	return all[k].Name
}

// guessFields takes the chosen fields where the layer has them, and guesses the others.
func guessFields(features []feature, chosen api.TerritoryChoices) (f fields) {
	all := fieldsOf(features)
	pick := func(chosen string, usual []string, fits func(field string) bool) string {
		if field := fieldNamed(all, chosen); field != "" || chosen == api.NoField {
			return field
		}
		for _, name := range usual {
			if field := fieldNamed(all, name); field != "" && fits(field) {
				return field
			}
		}
		return ""
	}
	everyHas := func(field string) bool {
		return !slices.ContainsFunc(features, func(x feature) bool { return x.text(field) == "" })
	}
	if chosen.Kind == "" {
		f.level = pick(chosen.Level, levelFields, func(field string) bool {
			return slices.ContainsFunc(features, func(x feature) bool { return levelOf(field, x.text(field)) != "" })
		})
	}
	own := strings.EqualFold(f.level, ownFields.level)
	f.name = cmp.Or(pick(chosen.Name, nameFields, everyHas), pick("", nameFields, func(string) bool { return true }), mostVaried(features, all))
	f.code = pick(chosen.Code, codeFields, func(field string) bool { return own || areCodes(features, field, f.name) })
	f.parent = pick(chosen.Parent, parentFields, func(field string) bool { return field != f.name })
	return f
}

func distinct(features []feature, field string) int {
	seen := map[string]bool{"": true}
	for k := range features {
		seen[features[k].text(field)] = true
	}
	return len(seen) - 1
}

// mostVaried returns the field of Chinese words with the most different values.
func mostVaried(features []feature, all []api.TerritoryField) (best string) {
	most := 0
	for _, f := range all {
		if strings.ContainsFunc(f.Samples[0], func(c rune) bool { return c > unicode.MaxASCII }) {
			if n := distinct(features, f.Name); n > most {
				best, most = f.Name, n
			}
		}
	}
	return best
}

// areCodes rules out the code of a wider area, which many share, and row numbers: the next file gives those to other villages.
func areCodes(features []feature, field, name string) bool {
	rowNumbers := !slices.ContainsFunc(features, func(x feature) bool { v := x.text(field); return len(v) > 5 || !isDigits(v) })
	return !rowNumbers && 2*distinct(features, field) > distinct(features, name)
}

func isDigits(s string) bool { return strings.Trim(s, "0123456789") == "" }

// Besides the kinds of area, a feature may be one of these.
const (
	landmark alerts.AreaKind = "landmark"
	tooWide  alerts.AreaKind = "above the county"
)

// levels are the values of a field of levels; the numbers are OpenStreetMap's admin_level in China.
var levels = map[alerts.AreaKind][]string{
	tooWide:             {"country", "province", "city", "省", "省级", "地级", "地级市", "2", "3", "4", "5"},
	alerts.AreaCounty:   {"county", "district", "县", "区", "区县", "县级", "6"},
	alerts.AreaTownship: {"township", "town", "乡", "镇", "乡镇", "街道", "乡级", "镇级", "乡镇级", "7", "8"},
	alerts.AreaVillage:  {"village", "村", "行政村", "社区", "村级", "9", "10"},
	alerts.AreaGrid:     {"grid", "网格"},
	alerts.AreaStreet:   {"street", "街巷"},
	landmark:            {"landmark", "地标"},
}

func levelOf(field, value string) alerts.AreaKind {
	value = strings.ToLower(value)
	switch {
	case value == "street" && !strings.EqualFold(field, ownFields.level):
		return alerts.AreaTownship // 街道, as map services translate it
	case isDigits(value) && !strings.EqualFold(field, "admin_level"):
		return "" // every office counts levels in its own way
	}
	for kind, words := range levels {
		if slices.Contains(words, value) {
			return kind
		}
	}
	return ""
}

// levelByCode reads a code of the national divisions: 6 digits for the county, 3 for the township, 3 for the village, and
// in land surveys 7 more.
func levelByCode(code string) alerts.AreaKind {
	if !isDigits(code) || !slices.Contains([]int{6, 9, 12, 19}, len(code)) {
		return ""
	}
	switch n := len(strings.TrimRight(code, "0")); {
	case n <= 6:
		return alerts.AreaCounty
	case n <= 9:
		return alerts.AreaTownship
	}
	return alerts.AreaVillage
}

// guessLevel goes by the name's ending, then by the code: names such as 开发区 and 农场 say nothing.
func guessLevel(name, code string) alerts.AreaKind {
	return cmp.Or(levelByName(name), levelByCode(code), alerts.AreaVillage)
}

// depth orders the kinds of area, widest first.
func depth(k alerts.AreaKind) int {
	return slices.Index([]alerts.AreaKind{alerts.AreaCounty, alerts.AreaTownship, alerts.AreaVillage, alerts.AreaGrid, alerts.AreaStreet}, k)
}
