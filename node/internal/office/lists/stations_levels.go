package lists

import (
	"regexp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// A list of divisions has rows for the county and its townships among those of villages. A division code has six digits for
// the county, three for the township and three for the village.
const countyDigits, townshipDigits = 6, 9

var (
	divisionCode = regexp.MustCompile(`^\d{12}$`)
	countyName   = regexp.MustCompile(`^\p{Han}+县$`)
	levelWords   = []string{"", "乡", "镇", "乡镇", "街道", "县"} // under 类型
)

// levels are the townships that had rows of their own so far.
type levels struct {
	byCode      map[string]string
	last, sheet string
}

// skipLevel skips the row of a township or county, and reports whether it is one.
func (r *revision) skipLevel(l *levels, cells sheet.Row, row *stationRow) bool {
	code, name := string(row.says.ID), r.township(squeezed(row.says.Name))
	_, known := r.index[row.says.ID]
	if known || r.hasName(row.says.Name) || !slices.Contains(levelWords, cells.Cells[colKind]) {
		return false
	}
	written := townshipOffice.ReplaceAllString(squeezed(row.says.Name), "")
	inOther := hasOwnTownship(cells) && row.says.Township != name
	county, township := countyName.MatchString(written) && !inOther, townshipSheet.MatchString(written) && !inOther
	if divisionCode.MatchString(code) {
		wider := strings.HasSuffix(code, "000") && villageStem(written) == written && kindByName(written) == alerts.Village
		county, township = wider && code[countyDigits:] == "000000", wider
	}
	switch {
	case county:
		row.note("这是县或市，不作为村导入。", "this is a county or city, not a village")
	case township:
		row.note("这是乡镇，不作为村导入。如果它是村或站点，请在“类型”一列写明。", "this is a township, not a village; if it is a village or station, give its kind")
		l.last, l.sheet = name, cells.Sheet
		if len(code) >= townshipDigits {
			l.byCode[code[:townshipDigits]] = name
		}
	default:
		return false
	}
	row.Outcome = api.RowSkipped
	return true
}

// hasName reports whether the county has a station of exactly this name.
func (r *revision) hasName(name string) bool {
	return slices.ContainsFunc(r.namesakes[villageStem(name)], func(k int) bool { return r.next.Stations[k].Name == name })
}

func hasOwnTownship(cells sheet.Row) bool {
	return cells.Cells[colTownship] != "" && !slices.Contains(cells.Filled, colTownship)
}

// townshipOf returns the township that a row without its own stands under, or "".
func (l *levels) townshipOf(cells sheet.Row, code string) string {
	switch {
	case hasOwnTownship(cells):
		l.last = ""
	case divisionCode.MatchString(code) && len(l.byCode) > 0:
		return l.byCode[code[:townshipDigits]]
	case cells.Sheet == l.sheet:
		return l.last
	}
	return ""
}
