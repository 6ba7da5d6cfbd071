package sheet

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
)

// maxNamed is how many lines or rows one message names.
const maxNamed = 20

// collector gathers the tables of a file into one list.
type collector struct {
	List
	*naming
	headers map[string]int  // HeaderKey → index in Headers
	ignored map[string]bool // what Ignored holds
}

func (c *collector) note(zh, en string, args ...any) {
	if text := alerts.Textf(zh, en, args...); !slices.Contains(c.Notes, text) {
		c.Notes = append(c.Notes, text)
	}
}

// skip notes a sheet that is not read because of its headers.
func (c *collector) skip(zh, en string, args ...any) {
	c.note(zh, en, args...)
	c.Unread = append(c.Unread, alerts.Textf(zh, en, args...))
}

// lines names lines of the grid.
func (g *grid) lines(lines ...int) alerts.Text {
	var numbers []string
	for _, line := range lines[:min(len(lines), maxNamed)] {
		numbers = append(numbers, strconv.Itoa(line))
	}
	text := alerts.Textf("第 %s 行", "line %s", enumerate(numbers))
	if len(lines) > maxNamed {
		text = alerts.Textf("第 %s 等 %d 行", "line %s and more, %d in all", enumerate(numbers), len(lines))
	}
	if g.name != "" {
		return alerts.Textf("工作表“%s”%s", "sheet %q, %s", shown(g.name), text)
	}
	return text
}

// addGrid adds the table under the grid's head, and any further ones that have other heads.
func (c *collector) addGrid(ctx context.Context, g *grid) error {
	furniture := map[string]bool{} // titles and heads, which are repeated on each printed page
	var left leftOut
	for _, row := range g.rows[:g.head.first] {
		if len(distinct(row.cells)) > 1 && !slices.ContainsFunc(row.cells, isCaption) {
			left.above = append(left.above, row.line)
		} else {
			furniture[row.text()] = true
			g.addTitle(row)
		}
	}
	for h, tables := g.head, 1; ; tables++ {
		for _, row := range g.rows[h.first : h.last+1] {
			furniture[row.text()] = true
		}
		body, next := c.body(ctx, g, h, furniture, &left)
		if err := c.addTable(ctx, g, h, body, &left); err != nil {
			return err
		}
		if next < 0 {
			break
		}
		if tables == maxNamed {
			return alerts.Mistakef("%s又是一个不同的表头。请让各段使用相同的表头", "%s is yet another head; give all parts the same headers", g.lines(g.rows[next].line))
		}
		h = c.headAt(g.rows[next:], 0)
		h.first, h.last = h.first+next, h.last+next
		clear(furniture)
	}
	left.report(c, g)
	return nil
}

func (r rawRow) text() string { return strings.TrimRight(strings.Join(r.cells, "\t"), "\t") }

// body returns the rows under a head without titles and totals, and the index of the next head, or -1.
func (c *collector) body(ctx context.Context, g *grid, h head, furniture map[string]bool, left *leftOut) (body []rawRow, next int) {
	key, titled := h.index(c.key), false
	for k := h.last + 1; k < len(g.rows) && ctx.Err() == nil; k++ {
		switch row := g.rows[k]; {
		case furniture[row.text()]:
		case key >= 0 && c.beginsTable(row, h.headings[key].text, h):
			return body, k
		case isExample(row, key):
			left.examples = append(left.examples, row.line)
		case c.isTitle(row, key) || c.mayBeTitle(row, h, key):
			left.remarks, titled = append(left.remarks, row), true
			g.beginSection(row.only())
		case isRemark(row, key):
			left.remarks = append(left.remarks, row)
		default:
			row.titled, row.sections, titled = titled, g.sections, false
			body = append(body, row)
		}
	}
	return body, -1
}

// beginsTable reports whether a row under the head h, whose key has the given header, is another head.
func (n *naming) beginsTable(row rawRow, keyHeader string, h head) bool {
	cells := row.cells[:min(len(row.cells), maxColumns)]
	if slices.Contains(cells, keyHeader) {
		return n.named(cells) >= min(2, h.known())
	}
	return n.namesKey(row) && n.named(cells) >= 2
}

// addTable assigns the rows under a head to their columns.
func (c *collector) addTable(ctx context.Context, g *grid, h head, body []rawRow, left *leftOut) error {
	ignoreRowNumbers(h, body)
	c.preferVisible(g, h, body)
	c.addHeaders(h, body)
	first := len(c.Rows)
	for _, own := range h.byPerson() {
		numbers := c.rivalNumbers(own, body)
		if err := cmp.Or(ctx.Err(), c.check(g, own, body)); err != nil {
			return err
		}
		c.addRows(g, own, body, numbers, left)
		if len(c.Rows) > maxRows {
			return errTooManyRows()
		}
	}
	slices.SortStableFunc(c.Rows[first:], func(a, b Row) int { return a.Line - b.Line })
	c.noteUnheaded(g, h, body)
	return nil
}

// addRows adds the entries under a head that has one in each row.
func (c *collector) addRows(g *grid, h head, body []rawRow, numbers map[int]string, left *leftOut) {
	sources := map[string][]int{}
	for _, column := range c.columns {
		if all := h.indexes(column.Name); len(all) > 0 {
			sources[column.Name] = all
			c.noteTwice(h, all, body)
		}
	}
	key, above := h.index(c.key), map[string]string{}
	var previous map[string]string
	for _, row := range body {
		if row.titled {
			clear(above)
			previous = nil
		}
		r, content := c.assign(row, h, sources, previous)
		r.Sheet, r.Titles, r.Sections, previous = g.name, g.titles, row.sections, r.Cells
		if g.csv || c.persons {
			r.fillDown(c.columns, above)
		}
		switch {
		case h.vacant(row):
		case !content && key >= 0:
			if slices.ContainsFunc(row.cells, func(cell string) bool { return !Empty(cell) && !rowNumber.MatchString(cell) }) {
				left.remarks = append(left.remarks, row)
			}
		case row.hidden:
			left.hidden = append(left.hidden, row.line)
		case slices.Contains(row.struck, key):
			left.struck = append(left.struck, row.line)
		default:
			left.noteDoubts(row, h)
			for k, header := range numbers {
				r.Numbers[header] = withoutIdentityNumbers(row.at(k))
			}
			c.Rows = append(c.Rows, r)
		}
	}
}

// assign returns a row's cells by column; 同上 is the cell of the previous row. content reports whether the row has more than
// what merged cells and row numbers put into an unused one.
func (c *collector) assign(row rawRow, h head, sources map[string][]int, previous map[string]string) (r Row, content bool) {
	r = Row{Line: row.line, Job: h.job, Cells: make(map[string]string, len(sources)), Numbers: map[string]string{}}
	for name, all := range sources {
		cell := pick(row, all)
		if previous != nil && isDitto(cell) {
			cell = previous[name]
		}
		r.Cells[name] = cell
		content = content || !Empty(cell) && (name == c.key || !h.headings[all[0]].column.Spans)
	}
	return r, content
}

// noteUnheaded names the columns that have no header, and more in them than row numbers.
func (c *collector) noteUnheaded(g *grid, h head, body []rawRow) {
	var letters []string
	var found [maxColumns]bool
	line := 0
	for _, row := range body {
		for k, cell := range row.cells[:min(len(row.cells), maxColumns)] {
			if !found[k] && (k >= len(h.headings) || h.headings[k].text == "") && !Empty(cell) && !(k == 0 && rowNumber.MatchString(cell)) {
				found[k], letters, line = true, append(letters, column(k)), cmp.Or(line, row.line)
			}
		}
	}
	if len(letters) > 0 {
		c.note("%s 列有内容（见%s）但没有表头，未读取。如需导入，请给它写上表头", "column %s has values (see %s) but no header, and was not read; give it one to have it read",
			enumerate(letters[:min(len(letters), maxNamed)]), g.lines(line))
	}
}

// fillDown gives empty cells the value above where the column spans rows. A new township ends the village.
func (r *Row) fillDown(columns []Column, above map[string]string) {
	changed := false
	for _, c := range columns {
		_, has := r.Cells[c.Name]
		switch name := c.Name; {
		case !c.Spans || !has:
		case r.Cells[name] != "" || changed:
			changed = changed || r.Cells[name] != above[name]
			above[name] = r.Cells[name]
		case above[name] != "":
			r.Cells[name], r.Filled = above[name], append(r.Filled, name)
		}
	}
}

// pick returns one of the cells that stand for one column: the first with a mobile number, or else the first with a value.
func pick(row rawRow, indexes []int) string {
	out := row.at(indexes[0])
	for _, k := range indexes[1:] {
		if cell := row.at(k); !Empty(cell) && (Empty(out) || hasMobile(cell) && !hasMobile(out)) {
			out = cell
		}
	}
	return out
}

// rivalNumbers returns the headers, by index, of the columns that could be a person's own telephone number, if there are several.
// Only the preferred one stays in the head, so that an empty cell is never filled with a relative's number. A landline and a
// mobile number under two known headers are one person's, unless the head mentions somebody else.
func (c *collector) rivalNumbers(h head, body []rawRow) map[int]string {
	at := slices.IndexFunc(h.headings, heading.isPhone)
	if !c.persons || at < 0 {
		return nil
	}
	at = h.index(h.headings[at].column.Name)
	own, headers := h.headings[at], map[int]string{}
	mentionsOthers := len(h.indexes(c.key)) > 1 || slices.ContainsFunc(h.headings, func(x heading) bool { return ofOthers.MatchString(x.text) })
	for k, other := range h.headings {
		unknown := other.column.Name == "" && other.text != "" && !other.chosen && !ofOthers.MatchString(other.text)
		rivals := func(r rawRow) bool {
			return r.at(k) != r.at(at) && hasMobile(r.at(k)) && (unknown || mentionsOthers || hasMobile(r.at(at)))
		}
		if (unknown || other.isPhone()) && other.person == own.person && slices.ContainsFunc(body, rivals) {
			headers[at], headers[k], h.headings[k].column = own.text, other.text, Column{}
			c.Headers[c.headers[HeaderKey(other.text)]].Column = own.column.Name
		}
	}
	for k, text := range headers {
		if slices.ContainsFunc(h.headings[:k], func(x heading) bool { return x.text == text }) {
			headers[k] = text + "(" + column(k) + ")"
		}
	}
	return headers
}

func hasMobile(cell string) bool {
	if len(cell) < mobileDigits || !longDigits.MatchString(Narrow(cell)) { // most cells, and PhoneIn is slow
		return false
	}
	phone, _, _ := PhoneIn(cell) // empty after an error
	return isMobile(withinChina(phone))
}

// noteTwice says which of several headers for one column counts, if a row has different values under them.
func (c *collector) noteTwice(h head, indexes []int, body []rawRow) {
	for _, k := range indexes[1:] {
		at := slices.IndexFunc(body, func(r rawRow) bool { return !Empty(r.at(k)) && !Empty(r.at(indexes[0])) && r.at(k) != r.at(indexes[0]) })
		switch first, second := h.headings[indexes[0]].text, h.headings[k].text; {
		case at < 0:
		case hasMobile(pick(body[at], indexes)):
			c.note("“%s”和“%s”都是电话。两列都有号码时，取手机号", "%q and %q are both telephone numbers; where a row has both, the mobile one is taken", first, second)
		default:
			c.note("“%s”和“%s”对应同一项。两列都有内容时，以“%[1]s”为准", "%q and %q are the same column; where a row has both, %[1]q is taken", first, second)
		}
	}
}

// check refuses a table whose cells cannot be assigned with certainty.
func (c *collector) check(g *grid, h head, body []rawRow) error {
	for _, column := range c.columns {
		all := slices.Sorted(slices.Values(h.indexes(column.Name)))
		for k := 1; k < len(all); k++ {
			left, right := all[k-1], all[k]
			twoEntries := column.Name == c.key || c.persons && !column.Spans && right > left+1
			if twoEntries && h.headings[left].text == h.headings[right].text && adds(body, right, left) {
				return alerts.Mistakef("%s有两列“%s”。如果是左右并排的两份名单，请把右边的移到左边的下方；否则请给其中一列改名",
					"%s has %q twice; if these are two lists side by side, move one below the other, or else rename one column", g.lines(g.rows[h.last].line), h.headings[left].text)
			}
		}
	}
	var errs []error
	for _, row := range body {
		if width := len(h.headings); g.csv && width < maxColumns && len(row.cells) > width && !blank(row.cells[width:]) && h.known() > 0 && len(errs) < maxNamed {
			errs = append(errs, alerts.Mistakef("%s的单元格比表头多。请去掉多出的逗号，或把文件另存为 .xlsx",
				"%s has more cells than there are columns; put a cell that holds a separator in quotation marks", g.lines(row.line)))
		}
	}
	return errors.Join(errs...)
}

// adds reports whether some row has a value at index k that it does not have at index to.
func adds(body []rawRow, k, to int) bool {
	return slices.ContainsFunc(body, func(r rawRow) bool { return !Empty(r.at(k)) && r.at(k) != r.at(to) })
}

var rowNumber = regexp.MustCompile(`^\d{1,5}\.?$`)

// ignoreRowNumbers ignores a column 编号 that only counts the rows: its numbers are nobody's id.
func ignoreRowNumbers(h head, body []rawRow) {
	for k, heading := range h.headings {
		if heading.chosen || !slices.Contains([]string{"编号", "序号"}, HeaderKey(heading.text)) {
			continue
		}
		numbered := func(r rawRow) bool { return rowNumber.MatchString(r.at(k)) }
		other := func(r rawRow) bool { return r.at(k) != "" && !numbered(r) && len(distinct(r.cells)) > 1 }
		if slices.ContainsFunc(body, numbered) && !slices.ContainsFunc(body, other) {
			h.headings[k].column = Column{}
		}
	}
}

// identityHeader marks a column of which no value is shown, whatever it looks like.
var identityHeader = regexp.MustCompile(`身份证|证件|身份号|卡号|账号`)

// addHeaders adds the headers that the list does not have yet, each with its first value.
func (c *collector) addHeaders(h head, body []rawRow) {
	for k, heading := range h.headings {
		if heading.text == "" {
			continue
		}
		at, seen := c.headers[HeaderKey(heading.text)]
		if !seen {
			at = len(c.Headers)
			c.headers[HeaderKey(heading.text)] = at
			c.Headers = append(c.Headers, Header{Text: heading.text, Column: heading.column.Name})
		}
		first := slices.IndexFunc(body, func(r rawRow) bool { return r.at(k) != "" })
		if first < 0 {
			continue
		}
		if cell := body[first].at(k); c.Headers[at].Sample == "" && !IsIdentityNumber(cell) && !identityHeader.MatchString(heading.text) {
			c.Headers[at].Sample = shown(cell)
		}
		if heading.column.Name == "" && !c.ignored[heading.text] {
			c.Ignored, c.ignored[heading.text] = append(c.Ignored, heading.text), true
		}
	}
}

// column returns the letters of a column, counted from 0.
func column(k int) string {
	if k < 26 {
		return string(rune('A' + k))
	}
	return column(k/26-1) + column(k%26)
}
