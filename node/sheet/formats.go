package sheet

import (
	"bytes"
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"hivemesh/alerts"
	"hivemesh/node/textfile"
)

// saveAsXLSX is what to do with a spreadsheet in another format.
var saveAsXLSX = alerts.Text{Zh: "请用 Excel 或 WPS 打开，另存为 .xlsx 后再导入", En: "open it in Excel or WPS and save it as .xlsx, or save it as CSV"}

func errOtherFormat(zh, en string) error {
	return alerts.Mistakef("这是%s，不能直接读取。%s", "this is %s, which cannot be read; %s", alerts.Text{Zh: zh, En: en}, saveAsXLSX)
}

// otherCharset matches the declaration of an encoding that could pass for GB18030, with wrong characters.
var otherCharset = regexp.MustCompile(`(?i)<meta[^>]*charset\W*(big5|shift.jis|euc-[jk]\w|windows-12\d\d|iso-8859-\d+)`)

// readGrids tells the format of a file by its content, because systems export anything under the name .xls.
func readGrids(ctx context.Context, b []byte, names *naming) ([]*grid, error) {
	text, err := textfile.Decode(b)
	charset := otherCharset.FindSubmatch(b[:min(len(b), 4096)])
	var g *grid
	switch is, kind := textfile.Signature(b), textfile.Kind(text); {
	case is == textfile.Workbook:
		return readWorkbook(ctx, b)
	case bytes.HasPrefix(b, []byte(compoundSignature)), bareRecords.Match(b):
		return readXLS(ctx, b)
	case is != "":
		return nil, alerts.Mistakef("%s。名单应为 Excel 工作簿（.xlsx、.xls）、WPS 表格（.et）或 CSV 文件", "%s; a list is a workbook (.xlsx, .xls, .et) or a CSV file", err)
	case charset != nil && !utf8.Valid(b):
		return nil, errOtherFormat(" "+string(charset[1])+" 编码的网页", "a web page in the encoding "+string(charset[1]))
	case err != nil:
		return nil, err
	case strings.HasPrefix(text, "MIME-Version:"):
		return nil, errOtherFormat("单个文件网页（MHT）", "a web archive (MHT)")
	case kind == textfile.Page, kind == textfile.XML:
		g, err = readPage(ctx, text)
	default:
		g, err = readCSV(text, names)
	}
	return []*grid{g}, err
}

// draft is a grid whose cells are still coming, in any order. Lines are counted from 1, and columns from 0.
type draft struct {
	*grid
	used        *size
	byLine      map[int]rawRow
	hiddenLines map[int]bool
	merged      []cellRange
}

func newDraft(g *grid, used *size) *draft {
	return &draft{grid: g, used: used, byLine: map[int]rawRow{}, hiddenLines: map[int]bool{}}
}

// set puts a text into a cell. If the file has two for a cell, the later one counts, as in Excel.
func (d *draft) set(line, k int, text string, struck bool) error {
	d.used.text += len(text) // a workbook stores a text once, however many cells show it
	if d.used.text > maxUnpacked {
		return errTooLarge()
	}
	if k >= maxColumns || text == "" {
		return nil
	}
	row, count := d.byLine[line], d.used.addCells
	if row.line == 0 {
		row.line, count = line, d.used.addRow
	}
	more := max(0, k+1-len(row.cells))
	row.cells = append(row.cells, make([]string, more)...)
	row.cells[k] = clean(text)
	if struck && row.cells[k] != "" && !slices.Contains(row.struck, k) {
		row.struck = append(row.struck, k)
	}
	d.byLine[line] = row
	return count(max(more, 1))
}

func (d *draft) merge(r cellRange) error {
	d.merged = append(d.merged, r)
	return d.used.addCells(1)
}

// finish gives the grid its rows that are not empty, and every cell of a merged range the value that the range shows.
func (d *draft) finish() error {
	for _, line := range slices.Sorted(maps.Keys(d.byLine)) {
		if row := d.byLine[line]; !blank(row.cells) {
			row.hidden = d.hiddenLines[line]
			d.rows = append(d.rows, row)
		}
	}
	for _, m := range d.merged {
		first, ok := slices.BinarySearchFunc(d.rows, m.top, func(r rawRow, line int) int { return r.line - line })
		if !ok || m.left >= maxColumns || m.right < m.left {
			continue
		}
		value, right := d.rows[first].at(m.left), min(m.right, maxColumns-1)
		struck := slices.Contains(d.rows[first].struck, m.left)
		for k := first; k < len(d.rows) && d.rows[k].line <= m.bottom; k++ {
			row := &d.rows[k]
			more := max(0, right+1-len(row.cells))
			if err := d.used.addCells(max(more, right+1-m.left)); err != nil {
				return err
			}
			row.cells = append(row.cells, make([]string, more)...)
			for n := m.left; n <= right; n++ {
				row.cells[n] = value
			}
			if struck && !slices.Contains(row.struck, m.left) {
				row.struck = append(row.struck, m.left)
			}
		}
	}
	return nil
}
