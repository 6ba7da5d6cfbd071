package sheet

import (
	"archive/zip"
	"bufio"
	"encoding/xml"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// A workbook is a zip of a few XML parts (ECMA-376, part 1). This writes the minimum that Excel, WPS and LibreOffice open
// without a warning: values only, one bold and frozen header row, columns as wide as their content. The library that reads
// workbooks is not used for it: its writer puts large sheets, and so people's data, into temporary files.

const xlsxHead = `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>` + "\n"

const (
	mainSpace = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
	relSpace  = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	pkgRels   = "http://schemas.openxmlformats.org/package/2006/relationships"
	partKind  = "application/vnd.openxmlformats-officedocument.spreadsheetml."
)

// maxCell is how many characters the format allows in a cell.
const maxCell = 32767

// Workbook writes tables as the worksheets of one workbook.
func Workbook(to io.Writer, tables ...Table) error {
	z := zip.NewWriter(to)
	types, sheets, rels := "", "", ""
	for k, t := range tables {
		n := k + 1
		types += fmt.Sprintf(`<Override PartName="/xl/worksheets/sheet%d.xml" ContentType="%sworksheet+xml"/>`, n, partKind)
		sheets += fmt.Sprintf(`<sheet name="%s" sheetId="%d" r:id="rId%d"/>`, escaped(sheetName(t.Name)), n, n)
		rels += fmt.Sprintf(`<Relationship Id="rId%d" Type="%s/worksheet" Target="worksheets/sheet%d.xml"/>`, n, relSpace, n)
	}
	rels += fmt.Sprintf(`<Relationship Id="rId%d" Type="%s/styles" Target="styles.xml"/>`, len(tables)+1, relSpace)
	for _, part := range []struct{ name, text string }{
		{"[Content_Types].xml", `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">` +
			`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/>` +
			`<Override PartName="/xl/workbook.xml" ContentType="` + partKind + `sheet.main+xml"/><Override PartName="/xl/styles.xml" ContentType="` + partKind + `styles+xml"/>` + types + `</Types>`},
		{"_rels/.rels", `<Relationships xmlns="` + pkgRels + `"><Relationship Id="rId1" Type="` + relSpace + `/officeDocument" Target="xl/workbook.xml"/></Relationships>`},
		{"xl/workbook.xml", `<workbook xmlns="` + mainSpace + `" xmlns:r="` + relSpace + `"><sheets>` + sheets + `</sheets></workbook>`},
		{"xl/_rels/workbook.xml.rels", `<Relationships xmlns="` + pkgRels + `">` + rels + `</Relationships>`},
		{"xl/styles.xml", `<styleSheet xmlns="` + mainSpace + `"><numFmts count="1"><numFmt numFmtId="164" formatCode="yyyy\-mm\-dd\ hh:mm:ss"/></numFmts><fonts count="2"><font/><font><b/></font></fonts>` +
			`<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills><borders count="1"><border/></borders>` +
			`<cellStyleXfs count="1"><xf/></cellStyleXfs><cellXfs count="3"><xf xfId="0"/><xf xfId="0" fontId="1" applyFont="1"/><xf xfId="0" numFmtId="164" applyNumberFormat="1"/></cellXfs></styleSheet>`},
	} {
		w, err := z.Create(part.name)
		if err != nil {
			return err
		}
		if _, err := io.WriteString(w, xlsxHead+part.text); err != nil {
			return err
		}
	}
	for k, t := range tables {
		w, err := z.Create(fmt.Sprintf("xl/worksheets/sheet%d.xml", k+1))
		if err != nil {
			return err
		}
		if err := writeSheet(w, t); err != nil {
			return err
		}
	}
	return z.Close()
}

func writeSheet(to io.Writer, t Table) error {
	w := bufio.NewWriter(to)
	fmt.Fprint(w, xlsxHead+`<worksheet xmlns="`+mainSpace+`"><sheetViews><sheetView workbookViewId="0">`+
		`<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews><cols>`)
	for k, width := range widths(t) {
		fmt.Fprintf(w, `<col min="%d" max="%d" width="%d" customWidth="1"/>`, k+1, k+1, width)
	}
	fmt.Fprint(w, `</cols><sheetData>`)
	heads := make([]any, len(t.Headers))
	for k, h := range t.Headers {
		heads[k] = h
	}
	writeRow(w, 1, heads, ` s="1"`)
	for k, row := range t.Rows {
		writeRow(w, k+2, row, "")
	}
	fmt.Fprint(w, `</sheetData></worksheet>`)
	return w.Flush()
}

func writeRow(w io.Writer, n int, cells []any, style string) {
	fmt.Fprintf(w, `<row r="%d">`, n)
	for k, cell := range cells {
		at := column(k) + strconv.Itoa(n)
		switch v := cell.(type) {
		case string, Code:
			if text := Text(v); text != "" {
				fmt.Fprintf(w, `<c r="%s"%s t="inlineStr"><is><t xml:space="preserve">%s</t></is></c>`, at, style, escaped(cut(text, maxCell)))
			}
		case time.Time:
			fmt.Fprintf(w, `<c r="%s" s="2"><v>%s</v></c>`, at, strconv.FormatFloat(serial(v), 'f', -1, 64))
		case int, float64:
			fmt.Fprintf(w, `<c r="%s"%s><v>%s</v></c>`, at, style, Text(v))
		}
	}
	fmt.Fprint(w, `</row>`)
}

// serial is a time as spreadsheets store it: days since the end of 1899 by the clock that is shown, to the second.
func serial(t time.Time) float64 {
	day := time.Date(t.Year(), t.Month(), t.Day(), t.Hour(), t.Minute(), t.Second(), 0, time.UTC)
	return day.Sub(time.Date(serialYear, 12, 30, 0, 0, 0, 0, time.UTC)).Seconds() / (24 * 60 * 60)
}

// Column widths, in digits. A time shows as ##### in a column that is too narrow.
const (
	minWidth, maxWidth = 8, 50
	widthRows          = 200 // rows that are measured
)

func widths(t Table) []int {
	out := make([]int, len(t.Headers))
	look := func(k int, text string) {
		n := 2
		for _, c := range text {
			if n++; c >= 0x1100 { // Chinese characters are as wide as two digits
				n++
			}
		}
		if k < len(out) {
			out[k] = min(max(out[k], n, minWidth), maxWidth)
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

// column returns the letters of a column, counted from 0.
func column(k int) string {
	if k < 26 {
		return string(rune('A' + k))
	}
	return column(k/26-1) + column(k%26)
}

// escaped is text escaped for XML; characters that XML cannot hold become U+FFFD.
func escaped(s string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(s)) // a strings.Builder never fails
	return b.String()
}

func sheetName(s string) string {
	return cut(strings.Map(func(c rune) rune {
		if strings.ContainsRune(`[]:*?/\`, c) {
			return ' '
		}
		return c
	}, s), 31)
}

func cut(s string, most int) string {
	if utf8.RuneCountInString(s) <= most {
		return s
	}
	return string([]rune(s)[:most])
}
