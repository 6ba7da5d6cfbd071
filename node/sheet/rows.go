package sheet

import (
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
	headers map[string]int // HeaderKey → index in Headers
}

func (c *collector) note(zh, en string, args ...any) {
	if text := alerts.Textf(zh, en, args...); !slices.Contains(c.Notes, text) {
		c.Notes = append(c.Notes, text)
	}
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
func (c *collector) addGrid(g *grid) error {
	furniture := map[string]bool{} // titles and heads, which are repeated on each printed page
	var left leftOut
	for h, tables := g.head, 1; ; tables++ {
		for _, row := range g.rows[:h.last+1][max(0, h.first-titleRows):] {
			if tables == 1 || row.line >= g.rows[h.first].line {
				furniture[row.text()] = true
			}
		}
		body, next := c.body(g, h, furniture, &left)
		if err := c.addTable(g, h, body, &left); err != nil {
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
func (c *collector) body(g *grid, h head, furniture map[string]bool, left *leftOut) (body []rawRow, next int) {
	key := h.index(c.key)
	for k := h.last + 1; k < len(g.rows); k++ {
		switch row := g.rows[k]; {
		case furniture[row.text()]:
		case key >= 0 && slices.Contains(row.cells, h.headings[key].text) && c.named(row.cells[:min(len(row.cells), maxColumns)]) >= min(2, h.known()):
			return body, k
		case isRemark(row, key):
			left.remarks = append(left.remarks, row)
		default:
			body = append(body, row)
		}
	}
	return body, -1
}

var (
	total     = regexp.MustCompile(`^(?:[合总小共累]计|汇总|总人数|(?i:total))(?:$|[:(\d共])|^共?\d+[人名]$|^共\d+`)
	signature = regexp.MustCompile(`^(?:备注|注|说明|注意|[\p{Han}]{0,8}(?:填表|填报|制表|审核|审批|负责|经办|联系|领导|单位|日期|时间|电话)[\p{Han}]{0,4}(?:\(.*\))?):|^(?:填表|填报|制表)人|签[字名章]|[盖公]章|^第\d+页|^以下空白|^[\d_]*年[\d_]*月[\d_]*日$`)
	sentence  = regexp.MustCompile(`[:。;]|^\d+[.、)]\D.{8}`)
)

// isRemark reports whether a row is a total, a signature or a remark. Only its first cell and the one that would say who it is
// about can tell: a person's own row may hold any remark further right.
func isRemark(row rawRow, key int) bool {
	squeeze := func(cell string) string { return strings.ReplaceAll(Narrow(cut(cell, maxHeader)), " ", "") }
	at := slices.IndexFunc(row.cells, func(c string) bool { return c != "" })
	first, who := squeeze(row.at(at)), squeeze(row.at(key))
	switch {
	case total.MatchString(who), signature.MatchString(who):
		return true
	case key >= 0 && who != "" && at > 0 && at < key || who != "" && strings.HasSuffix(first, "日"):
		return total.MatchString(first) || signature.MatchString(first) && strings.HasSuffix(first, ":")
	case total.MatchString(first), signature.MatchString(first):
		return true
	}
	same := 0
	for _, cell := range row.cells {
		if cell == row.at(at) {
			same++
		} else if cell != "" {
			return false
		}
	}
	return same > 2 || sentence.MatchString(first) // merged across the table, or alone in its row
}

// leftOut are the rows of a grid that the notes name.
type leftOut struct {
	remarks                      []rawRow
	hidden, struck, partlyStruck []int
}

func (l *leftOut) report(c *collector, g *grid) {
	var more []int
	slices.SortFunc(l.remarks, func(a, b rawRow) int { return a.line - b.line })
	for k, row := range l.remarks {
		if k >= maxNamed || len(c.Notes) > maxSheets {
			more = append(more, row.line)
			continue
		}
		text := strings.Join(strings.Fields(strings.Join(slices.Compact(slices.Clone(row.cells)), " ")), " ")
		c.note("%s不是名单内容，已跳过：%s", "%s is not an entry and was skipped: %s", g.lines(row.line), shown(text))
	}
	for _, n := range []struct {
		lines  []int
		zh, en string
	}{
		{more, "%s也不是名单内容，已跳过", "%s: not entries either, and skipped"},
		{l.hidden, "%s被隐藏或筛选掉了，已跳过。如需导入，请取消隐藏和筛选", "%s: hidden or filtered out, and skipped; show them to have them read"},
		{l.struck, "%s划了删除线，已跳过", "%s: struck through, and skipped"},
		{l.partlyStruck, "%s有单元格划了删除线，仍照原样读取。不要的内容请删掉", "%s: a cell is struck through, and was read all the same; delete what no longer applies"},
	} {
		if len(n.lines) > 0 {
			c.note(n.zh, n.en, g.lines(n.lines...))
		}
	}
}

// addTable assigns the rows under a head to their columns.
func (c *collector) addTable(g *grid, h head, body []rawRow, left *leftOut) error {
	ignoreRowNumbers(h, body)
	if err := c.check(g, h, body); err != nil {
		return err
	}
	c.addHeaders(h, body)
	sources := map[string][]int{}
	for _, column := range c.columns {
		if all := h.indexes(column.Name); len(all) > 0 {
			sources[column.Name] = all
			c.noteTwice(h, all, body)
		}
	}
	key, above := h.index(c.key), map[string]string{}
	for _, row := range body {
		r := Row{Line: row.line, Sheet: g.name, Cells: make(map[string]string, len(sources))}
		content := false // besides what merged cells and row numbers put into an unused row
		for name, all := range sources {
			r.Cells[name] = pick(row, all)
			content = content || !Empty(r.Cells[name]) && (name == c.key || !h.headings[all[0]].column.Spans)
		}
		if g.csv {
			r.fillDown(h, above)
		}
		switch {
		case !content && key >= 0:
			if slices.ContainsFunc(row.cells, func(cell string) bool { return !Empty(cell) && !rowNumber.MatchString(cell) }) {
				left.remarks = append(left.remarks, row)
			}
		case row.hidden:
			left.hidden = append(left.hidden, row.line)
		case slices.Contains(row.struck, key):
			left.struck = append(left.struck, row.line)
		default:
			if slices.ContainsFunc(row.struck, func(k int) bool { return k < len(h.headings) && h.headings[k].column.Name != "" }) {
				left.partlyStruck = append(left.partlyStruck, row.line)
			}
			c.Rows = append(c.Rows, r)
		}
	}
	return nil
}

// fillDown gives empty cells the value above where the column spans rows. A new township ends the village to its right.
func (r *Row) fillDown(h head, above map[string]string) {
	changed := false
	for _, heading := range h.headings {
		switch name := heading.column.Name; {
		case !heading.column.Spans:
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

func hasMobile(cell string) bool {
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
	keys := h.indexes(c.key)
	for _, k := range keys[min(1, len(keys)):] {
		differ := func(r rawRow) bool { return r.at(k) != "" && r.at(k) != r.at(keys[0]) }
		if h.headings[k].text == h.headings[keys[0]].text && slices.ContainsFunc(body, differ) {
			return alerts.Mistakef("%s有两列“%s”。如果是左右并排的两份名单，请把右边的移到左边的下方；否则请给其中一列改名",
				"%s has %q twice; if these are two lists side by side, move one below the other, or else rename one column", g.lines(g.rows[h.last].line), h.headings[k].text)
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
		if heading.column.Name == "" && !slices.Contains(c.Ignored, heading.text) {
			c.Ignored = append(c.Ignored, heading.text)
		}
	}
}
