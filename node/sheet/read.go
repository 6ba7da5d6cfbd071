package sheet

import (
	"context"
	"errors"
	"slices"
	"strings"

	"hivemesh/alerts"
)

// Column describes a column that a list may have. The first required column says who or what a row is about.
type Column struct {
	Name     string   // key in Row.Cells
	Headers  []string // accepted headers, the preferred ones first; the first is used in error messages
	Required bool
	// Spans says that offices merge its cells over rows (township, village). In a CSV, where the merge is lost, and in
	// any list of people, an empty cell takes the value above, and Row.Filled says so. Such columns are given from the widest
	// to the narrowest.
	Spans bool
}

// header returns the preferred header.
func (c Column) header() string { return append(slices.Clip(c.Headers), c.Name)[0] }

// List is the content of a list that somebody filled in.
type List struct {
	Rows    []Row
	Ignored []string      // headers of non-empty columns that are not among those asked for
	Headers []Header      // every header, once, in order
	Notes   []alerts.Text // sheets and lines that were skipped, and what was assumed
	Unread  []alerts.Text // those of Notes that name a sheet which was skipped because of its headers
}

// Header is a header of the file.
type Header struct {
	Text   string
	Column string // Column.Name; empty: ignored
	Sample string // its first value; never an identity number
}

// Row is one row of a list: its trimmed cells by Column.Name. Cells has a key exactly for the columns that its sheet has.
type Row struct {
	Line   int // in the file or sheet, counted from 1
	Cells  map[string]string
	Sheet  string   // empty in a CSV
	Filled []string // Column.Names of the cells that were empty and took the value above
	Job    string   // where a line has several people, each is a Row, and this is the job title above the name

	Numbers map[string]string // by header, where several columns could be the person's telephone number; Cells has the preferred one

	Titles   []string // what stands above the headers of its sheet
	Sections []string // the headings that it stands under, the nearest last: 一、韩村镇 and （二）辛屯村
}

// Limits of a list, over all its sheets.
const (
	maxRows    = 200_000
	maxColumns = 256 // later ones are not read
	maxCells   = 4_000_000
	maxSheets  = 1000
)

// size counts what a file holds against the limits.
type size struct{ rows, cells, text int }

func errTooManyRows() error {
	return alerts.Mistakef("表格超过 %d 行。请分成几个文件", "the list has more than %d rows; split it into several files", maxRows)
}

func (s *size) addRow(cells int) error {
	if s.rows++; s.rows > maxRows {
		return errTooManyRows()
	}
	return s.addCells(cells)
}

func (s *size) addCells(cells int) error {
	if s.cells += cells; s.cells > maxCells {
		return alerts.Mistakef("表格超过 %d 个单元格。请删掉用不到的列，或分成几个文件", "the list has more than %d cells; delete the columns that are not needed, or split it into several files", maxCells)
	}
	return nil
}

// grid is a worksheet, a web page or a CSV file, before columns are assigned.
type grid struct {
	name   string
	csv    bool
	hidden bool
	rows   []rawRow // without the empty ones
	head   head

	hiddenColumns hiddenColumns

	titles, sections []string // as in Row; sections are those of the row that was read last
}

// rawRow is a row of a grid. Every cell of a merged range has the range's value.
type rawRow struct {
	line   int
	cells  []string
	hidden bool
	struck []int // indexes of the cells that are struck through
	titled bool  // the first row under the title of a section

	sections []string
}

// at returns a cell; those outside the row are empty.
func (r rawRow) at(k int) string {
	if k < 0 || k >= len(r.cells) {
		return ""
	}
	return r.cells[k]
}

func blank(cells []string) bool {
	return !slices.ContainsFunc(cells, func(c string) bool { return c != "" })
}

// Read is ReadMapped with the accepted headers alone; a missing required column is an error.
func Read(b []byte, columns []Column) (*List, error) {
	ctx, names := context.Background(), newNaming(columns, nil)
	grids, best, err := open(ctx, b, names)
	if err != nil {
		return nil, err
	}
	switch missing := best.head.missing(columns); {
	case len(missing) == 0:
		return collect(ctx, grids, best, names)
	case best.head.known() == 0:
		return nil, alerts.Mistakef("找不到表头。名单上方应有一行写着：%s", "no row names the columns; above the people there must be one with %s", enumerate(missing))
	default:
		return nil, alerts.Mistakef("%s是表头，但缺少：%s", "%s names the columns, and lacks %s", best.lines(best.rows[best.head.first].line), enumerate(missing))
	}
}

// ReadMapped reads a list as offices keep it: a workbook (xlsx, xls, et) with any number of sheets, or a web page or CSV in any
// encoding that textfile knows; with titles above the headers, merged cells, and totals and signatures below.
//
// mapped gives the Column.Name for a header, compared by HeaderKey, or "" to ignore it; it overrides Column.Headers. A missing
// required column is no error, so that the user can map it; a list without any headers is one. Errors are in both languages.
func ReadMapped(b []byte, columns []Column, mapped map[string]string) (*List, error) {
	return ReadMappedContext(context.Background(), b, columns, mapped)
}

// ReadMappedContext is ReadMapped, and stops with the error of ctx when that ends.
func ReadMappedContext(ctx context.Context, b []byte, columns []Column, mapped map[string]string) (*List, error) {
	names := newNaming(columns, mapped)
	grids, best, err := open(ctx, b, names)
	if err != nil {
		return nil, err
	}
	if len(best.rows) == 0 {
		return nil, alerts.Mistakef("文件里没有内容，或有内容的工作表都被隐藏了。请检查是否选对了文件", "the file is empty, or its sheets are hidden; check that it is the right one")
	}
	if names.headless(best) {
		return nil, alerts.Mistakef("找不到表头：%s像是名单内容。请在名单上方加一行，写明每一列是什么，如：%s",
			"no row names the columns: %s looks like an entry; add a row above the list with headers such as %s", best.lines(best.rows[best.head.first].line), enumerate(exampleHeaders(columns)))
	}
	return collect(ctx, grids, best, names)
}

// exampleHeaders returns the preferred headers of the first columns.
func exampleHeaders(columns []Column) (out []string) {
	for _, c := range columns[:min(len(columns), 4)] {
		out = append(out, c.header())
	}
	return out
}

// open returns the grids of a file with their heads, and the one that looks most like the list.
func open(ctx context.Context, b []byte, names *naming) (grids []*grid, best *grid, err error) {
	grids, err = readGrids(ctx, b, names)
	if err != nil {
		return nil, nil, err
	}
	best, most := &grid{}, 0
	for _, g := range grids {
		if len(g.rows) == 0 {
			continue
		}
		at, score := names.headerRow(g.rows)
		g.head = names.firstHead(g.rows, names.headAt(g.rows, at))
		if len(g.head.missing(names.columns)) == 0 {
			score += maxColumns * maxColumns
		}
		if score > most {
			best, most = g, score
		}
	}
	return grids, best, nil
}

// collect reads the grids that are lists, and names the others.
func collect(ctx context.Context, grids []*grid, best *grid, names *naming) (*List, error) {
	c := &collector{naming: names, headers: map[string]int{}, ignored: map[string]bool{}}
	complete := len(best.head.missing(names.columns)) == 0
	var errs []error
	for _, g := range grids {
		missing := g.head.missing(names.columns)
		switch known := g.head.known(); {
		case g.hidden:
			c.note("工作表“%s”是隐藏的，未读取", "sheet %q is hidden and was not read", shown(g.name))
		case len(g.rows) == 0:
		case g != best && (known < min(2, max(1, best.head.known())) || names.headless(g)):
			c.skip("工作表“%s”里找不到名单的表头，未读取", "sheet %q has no headers of a list and was not read", shown(g.name))
		case complete && len(missing) > 0:
			c.skip("工作表“%s”缺少“%s”一列，未读取", "sheet %q lacks the column %s and was not read", shown(g.name), enumerate(missing))
			c.addHeaders(g.head, g.rows[g.head.last+1:])
		default:
			errs = append(errs, c.addGrid(ctx, g))
		}
	}
	if err := errors.Join(errs...); err != nil {
		return nil, err
	}
	return &c.List, nil
}

func enumerate(words []string) alerts.Text {
	return alerts.Text{Zh: strings.Join(words, "、"), En: strings.Join(words, ", ")}
}
