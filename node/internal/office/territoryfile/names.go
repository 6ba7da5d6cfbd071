package territoryfile

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/simplifiedchinese"

	"hivemesh/alerts"
)

// Endings of names, each before those that it ends with.
var (
	villageEndings  = []string{"村民委员会", "居民委员会", "村委会", "居委会", "村委", "行政村", "社区", "嘎查", "村"}
	townshipEndings = []string{"街道办事处", "街道", "苏木", "镇", "乡"}
	stationEndings  = []string{"警务室", "服务站", "工作站", "站点", "站"}
)

func endsIn(name string, endings ...string) bool {
	return slices.ContainsFunc(endings, func(e string) bool { return strings.HasSuffix(name, e) })
}

// without cuts endings off for as long as something is left.
func without(name string, endings []string) string {
	for _, e := range endings {
		if rest, cut := strings.CutSuffix(name, e); cut && rest != "" {
			return without(rest, endings)
		}
	}
	return name
}

// stem is what the ways to write an area's name have in common: 辛屯, 辛屯村 and 辛屯村委会 are one village.
func stem(name string, kind alerts.AreaKind) string {
	name = strings.ReplaceAll(name, " ", "")
	if kind == alerts.AreaTownship {
		return without(name, townshipEndings)
	}
	return without(name, villageEndings)
}

// village returns the stem of the village that a station is named after.
func (s Station) village() string {
	return stem(without(strings.TrimPrefix(s.Name, s.Township), stationEndings), alerts.AreaVillage)
}

func levelByName(name string) alerts.AreaKind {
	switch {
	case strings.Contains(name, "网格"):
		return alerts.AreaGrid
	case endsIn(name, villageEndings...):
		return alerts.AreaVillage
	case endsIn(name, townshipEndings...):
		return alerts.AreaTownship
	case endsIn(name, "县"):
		return alerts.AreaCounty
	}
	return ""
}

// garbled says how a name was misread by the program that wrote the file.
func garbled(name string) (how alerts.Text, is bool) {
	if strings.ContainsAny(name, "?\uFFFD") || strings.Contains(name, "锟斤拷") {
		return alerts.Textf("“%s”里有字丢了", "characters of %q were lost", name), true
	}
	gbk := simplifiedchinese.GBK
	for _, western := range []*charmap.Charmap{charmap.ISO8859_1, charmap.Windows1252} {
		raw, err := western.NewEncoder().String(name)
		if err != nil {
			continue
		}
		if utf8.ValidString(raw) && isChinese(raw) {
			return alerts.Textf("“%s”应当是“%s”", "they are UTF-8 read as Latin-1, %q for %q", plain(name), raw), true
		}
		if meant, err := gbk.NewDecoder().String(raw); err == nil && isChinese(meant) {
			return alerts.Textf("“%s”应当是“%s”", "they are GBK read as Latin-1, %q for %q", name, meant), true
		}
	}
	if raw, err := gbk.NewEncoder().String(name); err == nil {
		// With an odd number of bytes, the last character was cut.
		if meant := strings.ToValidUTF8(raw, ""); strings.HasPrefix(raw, meant) && len(raw)-len(meant) < 3 && isChinese(meant) {
			return alerts.Textf("“%s”应当是“%s”", "they are UTF-8 read as GBK, %q for %q", name, meant), true
		}
	}
	return how, false
}

// isChinese reports whether s has two Chinese characters or more, and no letters: Xīntún is no misread name.
func isChinese(s string) bool {
	han := 0
	for _, c := range s {
		if unicode.Is(unicode.Han, c) {
			han++
		} else if c > unicode.MaxASCII || unicode.IsLetter(c) {
			return false
		}
	}
	return han >= 2
}
