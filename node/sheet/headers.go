package sheet

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

const (
	titleRows = 20  // how far down the header row may be: above it people write what the list is, who made it and when
	maxHeader = 200 // bytes; a longer cell is a sentence
)

// HeaderKey returns what two spellings of one header have in common: its letters and digits, in lower case.
func HeaderKey(header string) string {
	han, other := splitScripts(header)
	return cmp.Or(han+other, strings.TrimSpace(header))
}

// naming tells which column a header stands for.
type naming struct {
	columns []Column
	mapped  map[string]string // HeaderKey → Column.Name
	key     string            // the column that says who or what a row is about: the first required one
}

func newNaming(columns []Column, mapped map[string]string) *naming {
	n := &naming{columns: columns, mapped: map[string]string{}}
	for header, name := range mapped {
		if name == "" || slices.ContainsFunc(columns, func(c Column) bool { return c.Name == name }) {
			n.mapped[HeaderKey(header)] = name
		}
	}
	if k := slices.IndexFunc(columns, func(c Column) bool { return c.Required }); k >= 0 {
		n.key = columns[k].Name
	}
	return n
}

// heading is what stands above one column of a sheet.
type heading struct {
	text   string
	column Column // zero: ignored
	rank   int    // of two headings for one column, the lower rank is preferred
	chosen bool   // by the user
}

// ofOthers marks the name or number of somebody other than the person of the row.
var ofOthers = regexp.MustCompile(`家属|亲属|配偶|家长|监护|紧急联系|子女`)

// heading returns the heading with a text. If the text names no column, its parts are tried.
func (n *naming) heading(text string, parts ...string) heading {
	h := heading{text: withoutIdentityNumbers(text)}
	if text == "" || len(text) > maxHeader {
		return h
	}
	if name, ok := n.mapped[HeaderKey(h.text)]; ok {
		if k := slices.IndexFunc(n.columns, func(c Column) bool { return c.Name == name }); k >= 0 {
			h.column = n.columns[k]
		}
		h.rank, h.chosen = -1, true
		return h
	}
	if h.column, h.rank = columnOf(text, n.columns); ofOthers.MatchString(text) {
		h.column = Column{}
		return h
	}
	for _, part := range parts {
		if h.column.Name == "" {
			p := n.heading(part)
			h.column, h.rank = p.column, p.rank
		}
	}
	return h
}

// columnOf returns the column that a header names, as in "姓名", "Name *", "姓名 Name" or "姓名（必填）", and which of its
// accepted headers that is.
func columnOf(head string, columns []Column) (Column, int) {
	short, _, _ := strings.Cut(Narrow(head), "(")
	for _, text := range []string{head, short} {
		han, other := splitScripts(text)
		for _, c := range columns {
			for rank, h := range append([]string{c.Name}, c.Headers...) {
				h1, h2 := splitScripts(h)
				if whole := h1 + h2; whole != "" && (whole == han+other || h2 == "" && h1 == han && sameColumn(other, c) || h1 == "" && h2 == other && sameColumn(han, c)) {
					return c, rank
				}
			}
		}
	}
	return Column{}, 0
}

// sameColumn reports whether the other half of a bilingual header names the same column, or is empty.
func sameColumn(half string, c Column) bool {
	return half == "" || slices.ContainsFunc(append([]string{c.Name}, c.Headers...), func(h string) bool {
		h1, h2 := splitScripts(h)
		return h1 == half || h2 == half
	})
}

// splitScripts returns the Chinese and the other letters of a header, in lower case and without separators.
func splitScripts(head string) (han, other string) {
	for _, c := range strings.ToLower(Narrow(head)) {
		switch {
		case unicode.Is(unicode.Han, c):
			han += string(c)
		case unicode.IsLetter(c), unicode.IsDigit(c):
			other += string(c)
		}
	}
	return han, other
}

// headerRow returns the index of the row that names the most columns, and a score to compare. If no row names any, it is the
// first with the most different cells.
func (n *naming) headerRow(rows []rawRow) (at, score int) {
	for k, row := range rows[:min(len(rows), titleRows)] {
		cells := row.cells[:min(len(row.cells), maxColumns)]
		s := n.named(cells) * (maxColumns + 1)
		if s == 0 {
			s = len(distinct(cells))
		}
		if s > score {
			at, score = k, s
		}
	}
	return at, score
}

// named counts the columns that the cells name.
func (n *naming) named(cells []string) int {
	var names []string
	for _, cell := range cells {
		names = append(names, n.heading(cell).column.Name)
	}
	return len(distinct(names))
}

// head is the header of a table: one row, or several in which the upper ones group the lower.
type head struct {
	first, last int // indexes of its rows
	headings    []heading
}

// maxHeadRows is how many rows a head can have.
const maxHeadRows = 3

// headAt returns the head to which the row with the given index belongs.
func (n *naming) headAt(rows []rawRow, at int) head {
	h := head{first: at, last: at}
	for h.last-h.first+1 < maxHeadRows && h.first > 0 && groups(rows[h.first-1], rows[h.first]) {
		h.first--
	}
	h.headings = n.headings(rows[h.first : h.last+1])
	for h.last-h.first+1 < maxHeadRows && h.last+1 < len(rows) && n.divides(h, rows[h.last], rows[h.last+1]) {
		h.last++
		h.headings = n.headings(rows[h.first : h.last+1])
	}
	return h
}

// notHeader matches what titles and data have, and headers do not: a colon, or a number.
var notHeader = regexp.MustCompile(`[:：]|\d{3}|^\d+$`)

// groups reports whether upper is part of the head rather than a title: it names a column that lower leaves empty, or shares a
// merged cell with it.
func groups(upper, lower rawRow) bool {
	if len(distinct(upper.cells)) < 2 || slices.ContainsFunc(upper.cells, notHeader.MatchString) {
		return false
	}
	for k, cell := range upper.cells {
		if cell != "" && (lower.at(k) == "" || lower.at(k) == cell) {
			return true
		}
	}
	return false
}

// divides reports whether lower is part of the head rather than data: it is about nobody, and divides a cell of upper.
func (n *naming) divides(h head, upper, lower rawRow) bool {
	key := h.index(n.key)
	if slices.ContainsFunc(lower.cells, notHeader.MatchString) || key < 0 && n.named(lower.cells) == 0 {
		return false
	}
	if cell := lower.at(key); cell != "" && n.heading(cell).column.Name != n.key {
		return false
	}
	for k := 1; k < len(lower.cells); k++ {
		if left := lower.at(k - 1); left != "" && lower.at(k) != "" && lower.at(k) != left && (upper.at(k) == "" || upper.at(k) == upper.at(k-1)) {
			return true
		}
	}
	return false
}

// headings joins the rows of a head: 联系方式 over 手机 is "联系方式 手机", and stands for what 手机 stands for.
func (n *naming) headings(rows []rawRow) []heading {
	width := 0
	for _, row := range rows {
		width = max(width, min(len(row.cells), maxColumns))
	}
	stacks := make([][]string, width)
	for r, row := range rows {
		group := ""
		for k := range stacks {
			below := r+1 < len(rows) && rows[r+1].at(k) != ""
			if row.at(k) != "" || !below { // else a CSV has lost the merge, and the group to the left goes on
				group = row.at(k)
			}
			if group != "" && !slices.Contains(stacks[k], group) {
				stacks[k] = append(stacks[k], group)
			}
			if !below {
				group = ""
			}
		}
	}
	out := make([]heading, width)
	for k, stack := range stacks {
		if len(stack) > 0 {
			out[k] = n.heading(strings.Join(stack, " "), stack[len(stack)-1])
		}
		// Of the columns under 联系方式 that name nothing known, the first is taken for it.
		if len(stack) > 1 && out[k].column.Name == "" && (k == 0 || !slices.Contains(stacks[k-1], stack[0])) {
			out[k] = n.heading(strings.Join(stack, " "), stack[0])
			out[k].rank += maxColumns
		}
	}
	return out
}

// index returns where the preferred heading of a column is, or -1.
func (h head) index(name string) int {
	if all := h.indexes(name); len(all) > 0 {
		return all[0]
	}
	return -1
}

// indexes returns where the headings of a column are, the preferred one first.
func (h head) indexes(name string) (out []int) {
	for k, heading := range h.headings {
		if name != "" && heading.column.Name == name {
			out = append(out, k)
		}
	}
	slices.SortStableFunc(out, func(a, b int) int { return h.headings[a].rank - h.headings[b].rank })
	return out
}

// missing returns the first accepted header of each required column that the head lacks.
func (h head) missing(columns []Column) (out []string) {
	for _, c := range columns {
		if c.Required && h.index(c.Name) < 0 {
			out = append(out, append(slices.Clip(c.Headers), c.Name)[0])
		}
	}
	return out
}

// known counts the columns that the head names.
func (h head) known() int {
	var names []string
	for _, heading := range h.headings {
		names = append(names, heading.column.Name)
	}
	return len(distinct(names))
}

// distinct returns the different texts that are not empty, sorted.
func distinct(texts []string) []string {
	out := slices.DeleteFunc(slices.Clone(texts), func(s string) bool { return s == "" })
	slices.Sort(out)
	return slices.Compact(out)
}
