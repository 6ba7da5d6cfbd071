package sheet

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/xuri/excelize/v2"
)

// Form is a table that is printed on A4 and handed on. Each row has a cell for each header. A float64 shows one decimal.
type Form struct {
	Table
	Title     string
	Subtitle  string // whose it is, and of which period
	Widths    []int  // of the columns, in digits; the last one also counts for those after it
	Total     []any  // a bold first row; may be nil
	Notes     []string
	Landscape bool
}

// FormsCSV writes forms one below the other, with an empty line between them.
func FormsCSV(to io.Writer, forms ...Form) error {
	var rows [][]string
	for k, f := range forms {
		if k > 0 {
			rows = append(rows, nil)
		}
		for _, l := range f.lines() {
			rows = append(rows, fields(l.cells))
		}
	}
	if _, err := io.WriteString(to, byteOrderMark); err != nil {
		return err
	}
	w := csv.NewWriter(to)
	w.UseCRLF = true
	return w.WriteAll(rows)
}

// FormsWorkbook writes forms as worksheets that are one page wide, and repeat title and headers on every page.
func FormsWorkbook(to io.Writer, forms ...Form) error {
	file := excelize.NewFile(excelize.Options{TmpDir: os.DevNull})
	defer file.Close()
	for k, f := range forms {
		name, err := addSheet(file, k, f.Name)
		if err != nil {
			return err
		}
		w := formWriter{file, name, f, map[cellLook]int{}}
		if err := w.write(); err != nil {
			return err
		}
	}
	return file.Write(to)
}

// cellLook is how a cell of a form is printed.
type cellLook struct {
	points                int
	bold, centred, shaded bool
	across                bool // the only cell of its line, without a border
	decimal               bool
}

type formLine struct {
	cells []any
	look  cellLook
}

const (
	formHeadLines = 3  // title, subtitle and headers
	formPoints    = 11 // the size of the digits in which widths are given
	paperA4       = 9
)

func (f Form) lines() []formLine {
	headers := make([]any, len(f.Headers))
	for k, h := range f.Headers {
		headers[k] = h
	}
	out := []formLine{
		{[]any{f.Title}, cellLook{points: 18, bold: true, centred: true, across: true}},
		{[]any{f.Subtitle}, cellLook{points: formPoints, centred: true, across: true}},
		{headers, cellLook{points: formPoints, bold: true, centred: true, shaded: true}},
	}
	if f.Total != nil {
		out = append(out, formLine{f.Total, cellLook{points: formPoints, bold: true, centred: true}})
	}
	for _, row := range f.Rows {
		out = append(out, formLine{row, cellLook{points: formPoints, centred: true}})
	}
	for _, note := range f.Notes {
		out = append(out, formLine{[]any{note}, cellLook{points: 10, across: true}})
	}
	return out
}

// width returns that of the columns from first to last, counted from 0.
func (f Form) width(first, last int) (digits int) {
	if len(f.Widths) == 0 {
		f.Widths = []int{minWidth}
	}
	for k := first; k <= last; k++ {
		digits += f.Widths[min(k, len(f.Widths)-1)]
	}
	return digits
}

type formWriter struct {
	file   *excelize.File
	sheet  string
	form   Form
	styles map[cellLook]int
}

func (w formWriter) write() error {
	for k := range w.form.Headers {
		if err := w.file.SetColWidth(w.sheet, columnLetters(k), columnLetters(k), float64(w.form.width(k, k))); err != nil {
			return err
		}
	}
	for k, l := range w.form.lines() {
		if err := w.writeLine(k+1, l); err != nil {
			return err
		}
	}
	orientation, margin := "portrait", 0.5 // inches
	if w.form.Landscape {
		orientation = "landscape"
	}
	head := fmt.Sprintf("'%s'!$1:$%d", strings.ReplaceAll(w.sheet, "'", "''"), formHeadLines)
	return errors.Join(
		w.file.SetSheetProps(w.sheet, &excelize.SheetPropsOptions{FitToPage: new(true)}),
		w.file.SetPageLayout(w.sheet, &excelize.PageLayoutOptions{Size: new(paperA4), Orientation: &orientation, FitToWidth: new(1), FitToHeight: new(0)}),
		w.file.SetPageMargins(w.sheet, &excelize.PageLayoutMarginsOptions{Left: &margin, Right: &margin, Top: &margin, Bottom: new(0.7), Footer: new(0.3), Horizontally: new(true)}),
		w.file.SetHeaderFooter(w.sheet, &excelize.HeaderFooterOptions{OddFooter: "&C&P / &N"}),
		w.file.SetDefinedName(&excelize.DefinedName{Name: "_xlnm.Print_Titles", RefersTo: head, Scope: w.sheet}),
		w.file.SetPanes(w.sheet, &excelize.Panes{Freeze: true, YSplit: formHeadLines, TopLeftCell: fmt.Sprint("A", formHeadLines+1), ActivePane: "bottomLeft"}),
	)
}

// writeLine also sets the row's height: spreadsheets do not fit it to the text of merged cells.
func (w formWriter) writeLine(row int, l formLine) error {
	lines := 1
	for k, cell := range l.cells {
		at, last := fmt.Sprint(columnLetters(k), row), k
		if l.look.across {
			last = len(w.form.Headers) - 1
			if err := w.file.MergeCell(w.sheet, at, fmt.Sprint(columnLetters(last), row)); err != nil {
				return err
			}
		}
		if err := w.writeCell(at, cell, l.look); err != nil {
			return err
		}
		room := max(2, (w.form.width(k, last)-1)*formPoints/l.look.points)
		lines = max(lines, (textWidth(Text(cell))+room-1)/room)
	}
	return w.file.SetRowHeight(w.sheet, row, min(1.4*float64(lines*l.look.points)+4, excelize.MaxRowHeight))
}

func (w formWriter) writeCell(at string, cell any, look cellLook) error {
	switch cell.(type) {
	case float64:
		look.decimal = true
	case int, nil:
	default:
		cell = Text(cell)
	}
	if _, made := w.styles[look]; !made {
		id, err := w.file.NewStyle(look.style())
		if err != nil {
			return err
		}
		w.styles[look] = id
	}
	return errors.Join(w.file.SetCellValue(w.sheet, at, cell), w.file.SetCellStyle(w.sheet, at, at, w.styles[look]))
}

func (l cellLook) style() *excelize.Style {
	s := &excelize.Style{
		Font:      &excelize.Font{Family: "宋体", Size: float64(l.points), Bold: l.bold},
		Alignment: &excelize.Alignment{Vertical: "center", WrapText: true},
	}
	if l.centred {
		s.Alignment.Horizontal = "center"
	}
	if l.shaded {
		s.Fill = excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{"EEEEEE"}}
	}
	if l.decimal {
		s.CustomNumFmt = new("0.0")
	}
	if !l.across {
		for _, side := range []string{"left", "top", "right", "bottom"} {
			s.Border = append(s.Border, excelize.Border{Type: side, Color: "000000", Style: 1})
		}
	}
	return s
}

// columnLetters names a column, counted from 0. One that no sheet has gets no name, which the library then refuses.
func columnLetters(k int) string {
	name, _ := excelize.ColumnNumberToName(k + 1)
	return name
}
