package sheet

import (
	"regexp"
	"slices"
	"strings"
)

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
	job         string // see byPerson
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

// firstHead returns the head of a table above the one with the given head, or else that head.
func (n *naming) firstHead(rows []rawRow, best head) head {
	for k, row := range rows[:best.first] {
		if n.namesKey(row) {
			if h := n.headAt(rows, k); h.last+1 < best.first && len(h.missing(n.columns)) == 0 {
				return h
			}
		}
	}
	return best
}

// namesKey reports whether a row consists of what may be headers, and has one for the key.
func (n *naming) namesKey(row rawRow) bool {
	cells := row.cells[:min(len(row.cells), maxColumns)]
	return n.key != "" && !slices.ContainsFunc(cells, notHeader.MatchString) &&
		slices.ContainsFunc(cells, func(cell string) bool { return n.heading(cell).column.Name == n.key })
}

// longDigits matches a telephone number or a coordinate.
var longDigits = regexp.MustCompile(`(?:\d[ .-]?){7}`)

// headless reports whether what was taken for the grid's head may be its first entry. That entry would be lost, and a
// header that the user maps is remembered, so a name or number would be stored with it.
func (n *naming) headless(g *grid) bool {
	has := func(form *regexp.Regexp) bool {
		return slices.ContainsFunc(g.head.headings, func(h heading) bool { return form.MatchString(h.text) })
	}
	if key := g.head.index(n.key); key >= 0 && !g.head.headings[key].chosen {
		return false
	}
	if g.head.known() > 0 || has(notHeader) {
		return has(longDigits) || g.head.known() == 0
	}
	// Unknown words are headers only if they differ in kind from what follows: one of them stands above numbers.
	below := g.rows[g.head.last+1:]
	for _, row := range below[:min(len(below), titleRows)] {
		for k, h := range g.head.headings {
			if !Empty(h.text) && notHeader.MatchString(row.at(k)) {
				return false
			}
		}
	}
	return true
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
	return n.sideBySide(out)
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
			out = append(out, c.header())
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
