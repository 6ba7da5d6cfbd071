package sheet

import (
	"encoding/csv"
	"errors"
	"io"
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"hivemesh/alerts"
	"hivemesh/node/textfile"
)

// separatorLine is the first line by which some programs tell Excel the separator.
var separatorLine = regexp.MustCompile(`^"?(?i:sep)=(.)"?[,;\t]*\n`)

// readCSV splits a text by the separator with which it names the most columns.
func readCSV(text string, names *naming) (*grid, error) {
	separators := []rune(",;\t，|")
	if m := separatorLine.FindStringSubmatch(text); m != nil && m[1] != `"` {
		separators, text = []rune(m[1]), text[len(m[0])-1:]
	}
	best, most := separators[0], 0
	for _, separator := range separators {
		top, _ := split(text, separator, titleRows) // a mistake is reported below, if this separator wins
		if _, score := names.headerRow(top); score > most {
			best, most = separator, score
		}
	}
	rows, err := split(text, best, maxRows+1)
	return &grid{csv: true, rows: rows}, err
}

// split parses up to most rows that are not empty, and stops at the first mistake. It takes ="0316" without quotation marks
// around it, as other systems export it and Excel reads it, although that is not CSV.
func split(text string, separator rune, most int) ([]rawRow, error) {
	rows, err := parse(text, separator, most)
	if err != nil && strings.Contains(text, `="`) {
		asText := regexp.MustCompile(`(?m)(^|` + regexp.QuoteMeta(string(separator)) + `)=("[^"\n]*")`)
		return parse(asText.ReplaceAllString(text, "$1$2"), separator, most)
	}
	return rows, err
}

func parse(text string, separator rune, most int) (rows []rawRow, err error) {
	r := csv.NewReader(strings.NewReader(text))
	r.Comma, r.FieldsPerRecord = separator, -1
	r.TrimLeadingSpace = !unicode.IsSpace(separator)
	var used size
	for len(rows) < most {
		cells, err := r.Read()
		if errors.Is(err, io.EOF) {
			break
		}
		if wrong := (*csv.ParseError)(nil); errors.As(err, &wrong) {
			return rows, alerts.Mistakef("第 %d 行有一个不成对的英文引号（\"）。请删掉它，或把文件另存为 .xlsx",
				"line %d: a quotation mark stands alone; take it out, or write it twice within a cell in quotation marks", wrong.StartLine)
		}
		if err != nil {
			return rows, err
		}
		for k := range cells {
			cells[k] = strings.Clone(clean(cells[k])) // or whoever keeps a cell keeps the whole line, with its identity number
		}
		if blank(cells) {
			continue
		}
		if err := used.addRow(len(cells)); err != nil {
			return rows, err
		}
		line, _ := r.FieldPos(0)
		rows = append(rows, rawRow{line: line, cells: cells})
	}
	return rows, nil
}

// clean removes invisible characters, and the apostrophe or ="…" by which a spreadsheet was told that a cell is text.
func clean(cell string) string {
	cell = strings.Map(func(c rune) rune {
		if unicode.IsSpace(c) {
			return ' '
		}
		return c
	}, textfile.Clean(cell))
	cell = strings.TrimSpace(norm.NFC.String(cell))
	if inner, ok := strings.CutPrefix(cell, `="`); ok && strings.HasSuffix(inner, `"`) {
		return strings.TrimSpace(strings.TrimSuffix(inner, `"`))
	}
	if rest, ok := strings.CutPrefix(cell, "'"); ok && rest != "" && (strings.ContainsRune(formulaStarts, []rune(rest)[0]) || rest[0] >= '0' && rest[0] <= '9') {
		return rest
	}
	return cell
}
