// Package sheet writes tables for people who work with spreadsheets, as CSV and xlsx, and reads the lists that they fill in.
// It knows nothing of their content. The rule not to break: a cell is only ever text, a number or a time, so that nothing
// that somebody typed at a kiosk is run as a formula on the desk of whoever opens the file.
package sheet

import (
	"bytes"
	"encoding/csv"
	"io"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Table is one table. Cells are strings, Codes, ints, float64s, times in the zone in which they are shown, or nil (empty).
type Table struct {
	Name    string // of the worksheet, at most 31 characters
	Headers []string
	Rows    [][]any
	Cut     bool // rows were left out
}

// Code is text that may look like a number, such as an id: it is marked as text even if it has digits only.
type Code string

// byteOrderMark tells spreadsheets that a CSV file is UTF-8; without it they show Chinese as garbage.
const byteOrderMark = "\uFEFF"

// CSV writes the table with its headers, a byte order mark and the line ends of RFC 4180.
func CSV(to io.Writer, t Table) error {
	if _, err := io.WriteString(to, byteOrderMark); err != nil {
		return err
	}
	w := csv.NewWriter(to)
	w.UseCRLF = true
	if err := w.Write(t.Headers); err != nil {
		return err
	}
	for _, row := range t.Rows {
		if err := w.Write(fields(row)); err != nil {
			return err
		}
	}
	w.Flush()
	return w.Error()
}

func fields(row []any) []string {
	out := make([]string, len(row))
	for k, cell := range row {
		out[k] = field(cell)
	}
	return out
}

// formulaStarts are the characters, also in full width, that make a spreadsheet run a cell as a formula (OWASP, CSV
// injection).
const formulaStarts = "=+-@\t\r\n＝＋－＠"

// field formats a cell for CSV. Text that would be run as a formula gets an apostrophe before it; our own numbers do not.
func field(cell any) string {
	text := Text(cell)
	if _, code := cell.(Code); code && numberLike.MatchString(text) || isText(cell) && misread(text) {
		return `="` + text + `"` // CSV has no other way to say that digits are text; the pattern excludes quotes
	}
	if isText(cell) && text != "" && strings.ContainsRune(formulaStarts, []rune(text)[0]) {
		return "'" + text
	}
	return text
}

// isText reports whether a cell is text rather than one of our own numbers or times.
func isText(cell any) bool {
	switch cell.(type) {
	case string, Code:
		return true
	}
	return false
}

// numberLike matches text that a spreadsheet may take for a number or a date.
var numberLike = regexp.MustCompile(`^\d[\d./:eE-]*$`)

// What spreadsheets change when they open a CSV file: 0312 loses its 0, 131023104208 is rounded, 1e5 is calculated, and
// house number 3-2 becomes a date, and 5%, (12), ￥500, 1,200 and TRUE become values. A full date such as 2026-03-01 is left as it is.
var (
	wholeDay     = regexp.MustCompile(`^\d{4}-\d{2}-\d{2}( \d{2}:\d{2}(:\d{2})?)?$`)
	misreadForms = regexp.MustCompile(`^(0\d+|\d{12,}|\d+\.\d*0|\d[\d.]*[eE][+-]?\d+|\d{1,4}([-/:.]\d{1,4})+|(\d{4}年)?\d{1,2}月(\d{1,2}日)?|\d{1,2}[时点]\d{1,2}分?|(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[ -]?\d{1,4}|\d{1,2}[ -]?(?i:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*|` + valueForms + `)$`)
	decimal      = regexp.MustCompile(`^\d{1,10}\.\d{0,9}[1-9]$`)
)

// valueForms are percentages, negative numbers of accountants, sums of money, numbers with separators, and truth values.
const valueForms = `\d[\d,.]* ?[%％]|[(（][¥￥$€£]?\d[\d,.]*[)）]|[¥￥$€£] ?\d[\d,.]*|\d{1,3}(,\d{3})+(\.\d*)?|(?i:true|false)`

func misread(text string) bool {
	return misreadForms.MatchString(text) && !wholeDay.MatchString(text) && !decimal.MatchString(text)
}

// Text formats a cell as text.
func Text(cell any) string {
	switch v := cell.(type) {
	case Code:
		return string(v)
	case string:
		return v
	case int:
		return strconv.Itoa(v)
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	case time.Time:
		return v.Format(time.DateTime)
	}
	return ""
}

// Bytes collects what write writes.
func Bytes(write func(io.Writer) error) ([]byte, error) {
	var b bytes.Buffer
	err := write(&b)
	return b.Bytes(), err
}
