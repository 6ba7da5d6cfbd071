package sheet

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"hivemesh/alerts"
)

// Spreadsheets count days from the end of 1899. A number that means a day from 2000 to 2100 is taken for a date that lost
// its format.
const (
	firstSerial, lastSerial = 36526, 73050
	serialYear              = 1899
)

var (
	dayForm      = regexp.MustCompile(`^(\d{4})\s*[-/.年]\s*(\d{1,2})\s*[-/.月]\s*(\d{1,2})\s*[日号.]?$|^(\d{4})(\d{2})(\d{2})$`)
	monthForm    = regexp.MustCompile(`^(\d{4})\s*[-/.年]\s*(\d{1,2})\s*月?$|^(20\d{2})(\d{2})$`)
	ambiguousDay = regexp.MustCompile(`^\d{1,2}[-/.]\d{1,2}[-/.]\d{1,4}$|^\d{4}\.1$`) // a spreadsheet makes 2021.1 of 2021.10
	midnight     = regexp.MustCompile(`[ T]0?0:00(:00(\.0+)?)?$`)
)

// Day parses a day as people type it: 2026-03-01, 2026/3/1, 2026年3月1日, 20260301, or the number that a spreadsheet makes of
// it. A month, such as 2026.03, is its first day. It returns the beginning of that day in the given zone. Where day and month
// may be confused it returns an error.
func Day(text string, in *time.Location) (time.Time, error) {
	first, _, err := days(text, in)
	return first, err
}

// LastDay is Day for the end of a period: a month is its last day. The year 9999, which personnel systems write for a period
// without an end, is the zero time.
func LastDay(text string, in *time.Location) (time.Time, error) {
	const never = 9999
	_, last, err := days(text, in)
	if last.Year() == never {
		return time.Time{}, nil
	}
	return last, err
}

// days returns the first and the last day that a text means.
func days(text string, in *time.Location) (first, last time.Time, err error) {
	if text = Narrow(text); strings.Contains(text, ":") {
		text = midnight.ReplaceAllString(text, "")
	}
	if n := atoi(strings.TrimSuffix(text, ".0")); n >= firstSerial && n <= lastSerial {
		first = time.Date(serialYear, 12, 30+n, 0, 0, 0, 0, in)
		return first, first, nil
	}
	var year, month, day int
	whole, part := dayForm.FindStringSubmatch(text), monthForm.FindStringSubmatch(text)
	switch {
	case ambiguousDay.MatchString(text):
		return first, last, alerts.Mistakef("“%s”有两种读法。请按年、月、日写全，如 2026-03-01", "%q can be read in two ways; write the year first, as 2026-03-01", text)
	case whole != nil:
		year, month, day = atoi(whole[1]+whole[4]), atoi(whole[2]+whole[5]), atoi(whole[3]+whole[6])
	case part != nil:
		year, month, day = atoi(part[1]+part[3]), atoi(part[2]+part[4]), 1
	default:
		return first, last, alerts.Mistakef("“%s”不是日期。请写成 2026-03-01 这样", "%q is not a date; write it as 2026-03-01", shown(text))
	}
	t := time.Date(year, time.Month(month), day, 0, 0, 0, 0, in)
	if t.Day() != day || int(t.Month()) != month {
		return first, last, alerts.Mistakef("没有 %s 这一天。请核对日期", "there is no day %s", text)
	}
	if whole == nil {
		return t, t.AddDate(0, 1, -1), nil
	}
	return t, t, nil
}

// atoi returns 0 for what is no number.
func atoi(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}

// nothing is what people write in a cell for which they have no value.
var nothing = []string{"无", "暂无", "没有", "空", "不详", "未知", "待定", "待补", "暂缺", "空缺", "n/a", "none", "null"}

// Empty reports whether a cell says that there is no value: it is empty, a dash or a slash, 无, 暂无, N/A and the like.
func Empty(cell string) bool {
	cell = strings.Trim(Narrow(cell), `-/\_.()―─ `)
	return cell == "" || slices.ContainsFunc(nothing, func(word string) bool { return len(cell) == len(word) && strings.EqualFold(cell, word) })
}

var (
	// 18 digits with a date of birth. The 15 digits of the first cards, void since 2013, look like a mobile and its short number.
	identityNumber = regexp.MustCompile(`[1-9]\d{5}[ -]?(?:19|20)\d{2}[ -]?(?:0[1-9]|1[0-2])[0-3]\d[ -]?\d{3}[\dXx]`)
	roundedNumber  = regexp.MustCompile(`^[1-9]\.\d+[eE]\+?17$`)
	longNumber     = regexp.MustCompile(`\d{17,}[Xx]?`)
)

// IsIdentityNumber reports whether a cell is or holds the number of a resident's identity card, even a mistyped one.
func IsIdentityNumber(cell string) bool { return withoutIdentityNumbers(cell) != cell }

// withoutIdentityNumbers replaces identity numbers by asterisks.
func withoutIdentityNumbers(text string) string {
	const hidden, shortest, shortestWhole = "******", 8, 17
	if len(text) < shortest || len(text) < shortestWhole && !strings.ContainsAny(text, "eEｅＥ") {
		return text
	}
	narrow := Narrow(text)
	if roundedNumber.MatchString(narrow) {
		return hidden
	}
	out := identityNumber.ReplaceAllString(longNumber.ReplaceAllString(narrow, hidden), hidden)
	if out == narrow {
		return text
	}
	return out
}

func errIdentityNumber() error {
	return alerts.Mistakef("这一格像是身份证号，本系统不保存身份证号。请删掉它，或检查这一列是否对应错了",
		"this looks like an identity number, and those are never stored; take it out, or check what this column stands for")
}

// formulaError matches what a spreadsheet shows for a formula that failed.
var formulaError = regexp.MustCompile(`^#(?:N/A|[A-Z/0]+[!?]|#+)$`)

func failedFormula(cell string) bool {
	return strings.HasPrefix(cell, "#") && (cell == unsolvedFormula || formulaError.MatchString(cell))
}

func errFailedFormula(cell string) error {
	return alerts.Mistakef("这一格的公式出错或没有算出结果（%s）。请用 Excel 或 WPS 打开，直接写上内容后重新保存",
		"the formula in this cell has an error or no result (%s); open the file in Excel or WPS, type the value and save it again", shown(cell))
}

// isDitto reports whether a cell says that it is the same as the one above.
func isDitto(cell string) bool {
	return slices.Contains([]string{"同上", "同 上", "〃", "″"}, cell)
}

// shown is a cell as a message quotes it.
func shown(cell string) string {
	const most = 40
	cell = withoutIdentityNumbers(strings.TrimSpace(cell))
	if short := cut(cell, most); short != cell {
		return short + "…"
	}
	return cell
}

// Name returns a person's name as it is registered. It drops the blanks with which offices pad a Chinese name, and refuses a
// name that has lost a character, holds an identity number, or is what a failed formula left.
func Name(cell string) (string, error) {
	switch {
	case IsIdentityNumber(cell):
		return "", errIdentityNumber()
	case failedFormula(cell):
		return "", errFailedFormula(cell)
	case isDitto(cell):
		return "", alerts.Mistakef("“%s”的上方没有可以照抄的内容。请写全", "%q has nothing above it to repeat; write it out", cell)
	case strings.ContainsAny(cell, "?？\uFFFD"):
		return "", alerts.Mistakef("“%s”里有一个字在保存时丢失了（多为生僻字）。请补上这个字，再另存为 .xlsx 或“CSV UTF-8”",
			"a character of %q was lost; type it again, and save as .xlsx or CSV UTF-8", shown(cell))
	}
	var name []rune
	for _, word := range strings.Fields(cell) {
		letters := []rune(word)
		if len(name) > 0 && !(inChineseName(name[len(name)-1]) && inChineseName(letters[0])) {
			name = append(name, ' ')
		}
		name = append(name, letters...)
	}
	return string(name), nil
}

func inChineseName(c rune) bool { return c == '·' || unicode.In(c, unicode.Han, unicode.Co) }

// Narrow turns the full-width digits and signs of a Chinese keyboard into ASCII, and trims the text.
func Narrow(text string) string {
	return strings.TrimSpace(strings.Map(func(c rune) rune {
		switch {
		case c >= '！' && c <= '～':
			return c - '！' + '!'
		case c == '\u3000':
			return ' '
		case c == '—', c == '–', c == '−':
			return '-'
		}
		return c
	}, text))
}

// cut returns the first characters of s, at most so many.
func cut(s string, most int) string {
	if utf8.RuneCountInString(s) <= most {
		return s
	}
	return string([]rune(s)[:most])
}
