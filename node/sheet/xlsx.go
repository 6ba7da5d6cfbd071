package sheet

import (
	"cmp"
	"io"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"
)

// Workbook writes tables as the worksheets of one workbook: values only, one bold and frozen header row, and columns as wide as
// their content. Nothing is written to disk.
func Workbook(to io.Writer, tables ...Table) error {
	// The library moves a large sheet, and so people's data, into a temporary file, unless it cannot create one.
	file := excelize.NewFile(excelize.Options{TmpDir: os.DevNull})
	defer file.Close()
	for k, t := range tables {
		name, err := addSheet(file, k, t.Name)
		if err != nil {
			return err
		}
		if err := writeSheet(file, name, t); err != nil {
			return err
		}
	}
	return file.Write(to)
}

// addSheet adds the worksheet at index k, and returns the name that it got.
func addSheet(file *excelize.File, k int, name string) (string, error) {
	name = cmp.Or(sheetName(name), "Sheet"+strconv.Itoa(k+1))
	if k == 0 { // a new file has one sheet
		return name, file.SetSheetName(file.GetSheetName(0), name)
	}
	_, err := file.NewSheet(name)
	return name, err
}

func writeSheet(file *excelize.File, name string, t Table) error {
	bold, err := file.NewStyle(&excelize.Style{Font: &excelize.Font{Bold: true}})
	if err != nil {
		return err
	}
	timeStyle, err := file.NewStyle(&excelize.Style{CustomNumFmt: new(`yyyy\-mm\-dd\ hh:mm:ss`)})
	if err != nil {
		return err
	}
	w, err := file.NewStreamWriter(name)
	if err != nil {
		return err
	}
	if err := w.SetPanes(&excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}); err != nil {
		return err
	}
	headers := make([]any, len(t.Headers))
	for k, width := range widths(t) {
		headers[k] = excelize.Cell{StyleID: bold, Value: t.Headers[k]}
		if err := w.SetColWidth(k+1, k+1, float64(width)); err != nil {
			return err
		}
	}
	if err := w.SetRow("A1", headers); err != nil {
		return err
	}
	for k, row := range t.Rows {
		if err := w.SetRow("A"+strconv.Itoa(k+2), cellValues(row, timeStyle)); err != nil {
			return err
		}
	}
	return w.Flush()
}

// cellValues converts a row for the library, which stores a string as text even if it looks like a formula.
func cellValues(row []any, timeStyle int) []any {
	values := make([]any, len(row))
	for k, cell := range row {
		switch v := cell.(type) {
		case string, Code:
			if text := Text(v); text != "" {
				values[k] = text
			}
		case time.Time:
			values[k] = excelize.Cell{StyleID: timeStyle, Value: v.Truncate(time.Second)}
		case int, float64:
			values[k] = v
		}
	}
	return values
}

// Column widths, in digits. A time shows as ##### in a column that is too narrow.
const (
	minWidth, maxWidth = 8, 50
	widthRows          = 200 // rows that are measured
)

func widths(t Table) []int {
	out := make([]int, len(t.Headers))
	look := func(k int, text string) {
		if k < len(out) {
			out[k] = min(max(out[k], textWidth(text)+2, minWidth), maxWidth)
		}
	}
	for k, h := range t.Headers {
		look(k, h)
	}
	for _, row := range t.Rows[:min(len(t.Rows), widthRows)] {
		for k, cell := range row {
			look(k, Text(cell))
		}
	}
	return out
}

func textWidth(text string) (digits int) {
	for _, c := range text {
		digits++
		if c >= 0x1100 { // Chinese characters are as wide as two digits
			digits++
		}
	}
	return digits
}

// sheetName makes a name fit for a worksheet.
func sheetName(s string) string {
	s = strings.Map(func(c rune) rune {
		if strings.ContainsRune(`[]:*?/\`, c) {
			return ' '
		}
		return c
	}, s)
	return strings.Trim(cut(s, excelize.MaxSheetNameLength), "'")
}
