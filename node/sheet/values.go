package sheet

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// Spreadsheets count days from the end of 1899. A number that means a day from 2000 to 2100 is taken for a date that lost
// its format.
const (
	firstSerial, lastSerial = 36526, 73050
	serialYear              = 1899
)

var (
	dayForm      = regexp.MustCompile(`^(\d{4})\s*[-/.年]\s*(\d{1,2})\s*[-/.月]\s*(\d{1,2})\s*日?$`)
	compactDay   = regexp.MustCompile(`^(\d{4})(\d{2})(\d{2})$`)
	ambiguousDay = regexp.MustCompile(`^\d{1,2}[-/.]\d{1,2}[-/.]\d{1,4}$`)
	midnight     = regexp.MustCompile(`[ T]0?0:00(:00(\.0+)?)?$`)
	exponential  = regexp.MustCompile(`^\d(\.\d+)?[eE]\+?\d+$`)
)

// Day parses a day as people type it: 2026-03-01, 2026/3/1, 2026年3月1日, 20260301, or the number that a spreadsheet makes of
// it. It returns the beginning of that day in the given zone. Where day and month may be confused it returns an error.
func Day(text string, in *time.Location) (time.Time, error) {
	text = midnight.ReplaceAllString(Narrow(text), "")
	if n, err := strconv.Atoi(strings.TrimSuffix(text, ".0")); err == nil && n >= firstSerial && n <= lastSerial {
		return time.Date(serialYear, 12, 30+n, 0, 0, 0, 0, in), nil
	}
	part := dayForm.FindStringSubmatch(text)
	if part == nil {
		part = compactDay.FindStringSubmatch(text)
	}
	if part == nil {
		if ambiguousDay.MatchString(text) {
			return time.Time{}, fmt.Errorf("%q can be read in two ways; write the year first, as 2026-03-01", text)
		}
		return time.Time{}, fmt.Errorf("%.40q is not a date; write it as 2026-03-01", text)
	}
	var n [3]int
	for k := range n {
		n[k], _ = strconv.Atoi(part[k+1]) // digits only
	}
	t := time.Date(n[0], time.Month(n[1]), n[2], 0, 0, 0, 0, in)
	if t.Day() != n[2] || int(t.Month()) != n[1] {
		return time.Time{}, fmt.Errorf("there is no day %s", text)
	}
	return t, nil
}

// Phone parses a telephone number as people type it and returns its digits, with a + where it begins with one. A number that
// a spreadsheet has rounded is refused: its last digits are lost.
func Phone(text string) (string, error) {
	text = strings.TrimSuffix(Narrow(text), ".0")
	if exponential.MatchString(text) {
		return "", fmt.Errorf("the number %s was cut short by the spreadsheet; format that column as text, and type it again", text)
	}
	var digits strings.Builder
	for _, c := range text {
		switch {
		case c >= '0' && c <= '9', c == '+' && digits.Len() == 0:
			digits.WriteRune(c)
		case strings.ContainsRune(".()", c), unicode.In(c, unicode.White_Space, unicode.Dash, unicode.Cf): // Cf: invisible, in what is copied from a phone's contacts
		default:
			return "", fmt.Errorf("%.40q is not a telephone number; write one in each cell, digits only", text)
		}
	}
	if n := len(strings.TrimPrefix(digits.String(), "+")); text != "" && (n < minDigits || n > maxDigits) {
		return "", fmt.Errorf("%.40q has %d digits; a telephone number has %d to %d", text, n, minDigits, maxDigits)
	}
	return digits.String(), nil
}

// PlainPhone returns the one spelling of a telephone number: its digits as they are dialled within China. A text that is no
// number is returned as it is.
func PlainPhone(text string) string {
	number, err := Phone(text)
	if err != nil {
		return text
	}
	for _, china := range []string{"+86", "0086", "86"} {
		switch rest, ok := strings.CutPrefix(number, china); {
		case !ok || rest == "":
		case len(rest) == 11 && rest[0] == '1': // a mobile
			return rest
		case china != "86": // a landline, whose area code is given without its 0 from abroad
			return "0" + strings.TrimPrefix(rest, "0")
		}
	}
	return number
}

// Short numbers within a county's own network have 3 digits; E.164 allows at most 15.
const minDigits, maxDigits = 3, 15

// FormatPhone groups the digits as people read them out. The blanks also keep a spreadsheet from taking the number for one
// and dropping its first 0.
func FormatPhone(phone string) string {
	switch {
	case len(phone) == 11 && phone[0] == '1':
		return phone[:3] + " " + phone[3:7] + " " + phone[7:]
	case len(phone) > 7 && phone[0] == '0' && phone[1] <= '2': // 010 and 02x are the area codes of big cities
		return phone[:3] + " " + phone[3:]
	case len(phone) > 7 && phone[0] == '0':
		return phone[:4] + " " + phone[4:]
	}
	return phone
}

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
