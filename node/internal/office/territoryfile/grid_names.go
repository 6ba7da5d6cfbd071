package territoryfile

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
)

const gridNumber = `第?([0-9]+|[一二三四五六七八九十]+)号?`

// GridEnding is what follows the village in the name of a grid: 第二网格, 2号网格, 网格02, or just 网格.
var GridEnding = regexp.MustCompile(`(?:` + gridNumber + `)?网格(?:` + gridNumber + `)?$`)

// CutGridNumber splits the squeezed name of a grid into its village, which may be empty, and its number.
func CutGridNumber(name string) (village string, number int, ok bool) {
	if !strings.Contains(name, "网格") {
		return "", 0, false
	}
	m := GridEnding.FindStringSubmatch(name)
	if m == nil || (m[1] == "") == (m[2] == "") {
		return "", 0, false
	}
	number = numberOf(m[1] + m[2])
	return strings.TrimSuffix(name, m[0]), number, number > 0
}

// NameIn is the same for all ways to write one grid or street of a village: 东村第二网格, 第二网格 and 2号网格.
func NameIn(village *alerts.Area, name string) string {
	if of, number, ok := CutGridNumber(name); ok && (of == "" || stem(of, village.Kind) == matchName(village)) {
		return "第" + strconv.Itoa(number) + "网格"
	}
	return cmp.Or(strings.TrimPrefix(name, without(village.Name, stationEndings)), name)
}

// numberOf reads digits, or a Chinese number below 100. Anything else is 0, such as the 一二 of 一二网格.
func numberOf(text string) int {
	if n, err := strconv.Atoi(text); err == nil {
		return n
	}
	digits := []string{"", "一", "二", "三", "四", "五", "六", "七", "八", "九"}
	tens, ones := 0, slices.Index(digits, text)
	if before, after, has := strings.Cut(text, "十"); has {
		tens, ones = cmp.Or(slices.Index(digits, before), 1), slices.Index(digits, after)
	}
	if tens < 0 || ones < 0 {
		return 0
	}
	return 10*tens + ones
}
