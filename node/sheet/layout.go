package sheet

import (
	"bytes"
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"io"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"
)

// The library streams a worksheet's values, but gives styles and merged ranges only from a tree of the whole sheet, whose size
// follows the ranges that the file claims. It also ends a damaged sheet without an error. So a worksheet is scanned once here,
// before the library reads its values.

// layout is what a worksheet says besides its values.
type layout struct {
	rows   []rowLayout // those with a value
	merged []cellRange

	hiddenColumns hiddenColumns
}

// cellRange has lines counted from 1, and columns from 0.
type cellRange struct{ top, bottom, left, right int }

type rowLayout struct {
	line, width int
	hidden      bool
	cells       []cellLayout // those that are numbers, struck through, or formulas without a result
}

type cellLayout struct {
	index            int
	style            style
	number, unsolved bool
}

// scanner reads a layout from the tags of a worksheet.
type scanner struct {
	layout
	*workbook
	row             rowLayout
	cell            cellLayout
	valued, formula bool // of cell
	textResult      bool // cell is a formula whose result is a text, which may be empty
	inValue         bool
}

func (w *workbook) scan(ctx context.Context, part []byte) (layout, error) {
	s, depth := scanner{workbook: w}, 0
	d := xml.NewDecoder(bytes.NewReader(part))
	for {
		token, err := d.RawToken()
		if errors.Is(err, io.EOF) && depth == 0 && len(part) > 0 {
			return s.layout, nil
		}
		if err != nil {
			return layout{}, errDamaged()
		}
		switch t := token.(type) {
		case xml.StartElement:
			depth++
			err = s.start(t)
		case xml.CharData:
			s.valued = s.valued || s.inValue
		case xml.EndElement:
			depth--
			err = cmp.Or(s.end(t.Name.Local), ctx.Err())
		}
		if err != nil {
			return layout{}, err
		}
	}
}

func attribute(t xml.StartElement, name string) string {
	for _, a := range t.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

func isHidden(t xml.StartElement) bool {
	hidden := attribute(t, "hidden")
	return hidden == "1" || hidden == "true"
}

func (s *scanner) start(t xml.StartElement) error {
	switch t.Name.Local {
	case "col":
		if isHidden(t) || attribute(t, "width") == "0" {
			first, last := max(atoi(attribute(t, "min")), 1), min(atoi(attribute(t, "max")), maxColumns)
			for k := first; k <= last; k++ {
				s.hiddenColumns[k-1] = true
			}
		}
	case "row":
		s.row = rowLayout{line: max(atoi(attribute(t, "r")), s.row.line+1), hidden: isHidden(t)}
		s.cell.index = -1
	case "c":
		kind := attribute(t, "t")
		s.cell = cellLayout{index: s.cell.index + 1, number: kind == "" || kind == "n", style: s.style(atoi(attribute(t, "s")))}
		s.valued, s.formula, s.textResult = false, false, kind == "str"
		if ref := attribute(t, "r"); ref != "" {
			column, _, err := excelize.CellNameToCoordinates(ref)
			if err != nil {
				return errDamaged()
			}
			s.cell.index = column - 1
		}
	case "v", "t":
		s.inValue, s.valued = true, s.valued || s.textResult
	case "f":
		s.formula = true
	case "mergeCell":
		from, to, _ := strings.Cut(attribute(t, "ref"), ":")
		left, top, err1 := excelize.CellNameToCoordinates(from)
		right, bottom, err2 := excelize.CellNameToCoordinates(to)
		if err1 == nil && err2 == nil {
			s.merged = append(s.merged, cellRange{top, bottom, left - 1, right - 1})
		}
		return s.used.addCells(1)
	}
	return nil
}

func (s *scanner) end(name string) error {
	s.inValue = false
	switch {
	case name == "c" && (s.valued || s.formula):
		s.row.width = max(s.row.width+1, s.cell.index+1)
		if s.cell.unsolved = !s.valued; s.cell.number || s.cell.unsolved || s.cell.style.struck {
			s.row.cells = append(s.row.cells, s.cell)
		}
		if s.row.width > excelize.MaxColumns {
			return errDamaged()
		}
	case name == "row" && s.row.width > 0:
		s.rows = append(s.rows, s.row)
		return s.used.addRow(s.row.width)
	}
	return nil
}

// unsolvedFormula stands for a formula whose result the file does not hold. It is not empty, so that it takes nothing away.
const unsolvedFormula = "#公式未计算"

// apply puts the cells of the row into d, with its numbers as text.
func (l rowLayout) apply(cells []string, d *draft) (err error) {
	var struck [maxColumns]bool
	for _, c := range l.cells {
		switch {
		case c.index >= len(cells):
			continue
		case c.unsolved:
			cells[c.index] = unsolvedFormula
		case c.number:
			cells[c.index] = c.style.format(clean(cells[c.index]))
		}
		struck[c.index] = c.style.struck
	}
	d.hiddenLines[l.line] = l.hidden
	for k := 0; k < len(cells) && err == nil; k++ {
		err = d.set(l.line, k, cells[k], struck[k])
	}
	return err
}

// style is what a cell's style means for its value.
type style struct {
	struck           bool
	epoch            time.Time // of a date; zero for other numbers
	month            bool      // a date that is shown without its day
	digits, decimals int       // the least that are shown
}

var (
	formatLiteral = regexp.MustCompile(`"[^"]*"|\[[^\]]*\]|[\\_*].|general|g/通用格式|;.*`)
	zerosFormat   = regexp.MustCompile(`^(0+)(?:\.(0+))?$`)
)

func (w *workbook) style(id int) style {
	s, known := w.styles[id]
	if known {
		return s
	}
	of, err := w.file.GetStyle(id)
	if err != nil {
		return s
	}
	properties := w.file.WorkBook.WorkbookPr
	s = numberStyle(of.NumFmt, of.CustomNumFmt, properties != nil && properties.Date1904)
	s.struck = of.Font != nil && of.Font.Strike
	w.styles[id] = s
	return s
}

// numberStyle returns what a number format means: the custom one, or else the built-in format n.
func numberStyle(n int, custom *string, from1904 bool) (s style) {
	code := ""
	switch { // built-in formats: ECMA-376, part 1, 18.8.30, with those for zh-CN
	case custom != nil:
		code = strings.TrimSpace(formatLiteral.ReplaceAllString(strings.ToLower(*custom), ""))
	case n == 2:
		code = "0.00"
	case n == 17, n == 27, n == 36, n == 50, n == 52, n == 57:
		code = "ym"
	case n >= 14 && n <= 16, n == 22, n >= 28 && n <= 31, n == 51, n == 53, n == 54, n == 58:
		code = "ymd"
	}
	if m := zerosFormat.FindStringSubmatch(code); m != nil {
		s.digits, s.decimals = min(len(m[1]), maxDigits), min(len(m[2]), maxDigits)
	} else if strings.ContainsAny(code, "yd") {
		s.epoch, s.month = time.Date(serialYear, 12, 30, 0, 0, 0, 0, time.UTC), !strings.Contains(code, "d")
		if from1904 {
			s.epoch = time.Date(1904, 1, 1, 0, 0, 0, 0, time.UTC)
		}
	}
	return s
}

// format returns a stored number as text: a date as 2026-03-01, and any other with the zeros that its format adds. It never
// rounds as the format does, which would cost a telephone number its last digits and move a station by a kilometre.
func (s style) format(stored string) string {
	const shownDigits, largest = 15, 1e21 // spreadsheets show 15 digits; further ones are noise of binary fractions
	const afterLastDay = 2958466          // 9999-12-31, which personnel systems write for "no end"
	n, err := strconv.ParseFloat(stored, 64)
	if err != nil || !(n > -largest && n < largest) {
		return stored
	}
	if !s.epoch.IsZero() && n >= 1 && n < afterLastDay {
		day := s.epoch.AddDate(0, 0, int(n))
		if s.month && day.Day() == 1 {
			return day.Format("2006-01")
		}
		return day.Format(time.DateOnly)
	}
	n, _ = strconv.ParseFloat(strconv.FormatFloat(n, 'g', shownDigits, 64), 64) // just formatted
	whole, fraction, _ := strings.Cut(strconv.FormatFloat(n, 'f', -1, 64), ".")
	if n >= 0 {
		whole = strings.Repeat("0", max(0, s.digits-len(whole))) + whole
	}
	if fraction == "" {
		return whole
	}
	return whole + "." + fraction + strings.Repeat("0", max(0, s.decimals-len(fraction)))
}
