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
	columns  []Column
	mapped   map[string]string // HeaderKey → Column.Name
	key      string            // the column that says who or what a row is about: the first required one
	persons  bool              // the key is a person's name
	accepted []acceptedHeader
}

// acceptedHeader is one of Column.Headers, or Column.Name, split by splitScripts.
type acceptedHeader struct {
	column     *Column
	rank       int
	han, other string
}

func newNaming(columns []Column, mapped map[string]string) *naming {
	n := &naming{columns: columns, mapped: map[string]string{}}
	for header, name := range mapped {
		if name == "" || slices.ContainsFunc(columns, func(c Column) bool { return c.Name == name }) {
			n.mapped[HeaderKey(header)] = name
		}
	}
	if k := slices.IndexFunc(columns, func(c Column) bool { return c.Required }); k >= 0 {
		n.key, n.persons = columns[k].Name, slices.Contains(columns[k].Headers, "姓名")
	}
	for k, c := range columns {
		for rank, header := range append([]string{c.Name}, c.Headers...) {
			if han, other := splitScripts(header); han+other != "" {
				n.accepted = append(n.accepted, acceptedHeader{&columns[k], rank, han, other})
			}
		}
	}
	return n
}

// heading is what stands above one column of a sheet.
type heading struct {
	text   string
	column Column // zero: ignored
	rank   int    // of two headings for one column, the lower rank is preferred
	chosen bool   // by the user

	person int    // of several in a row, counted from 1; 0: it is about the whole row
	job    string // of that person, in the heading of the name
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
	if h.column, h.rank = n.columnOf(text); ofOthers.MatchString(text) {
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
func (n *naming) columnOf(head string) (Column, int) {
	short, _, _ := strings.Cut(Narrow(head), "(")
	for _, text := range slices.Compact([]string{head, short}) {
		han, other := splitScripts(text)
		for _, a := range n.accepted {
			if a.han == han && (a.other == other || a.other == "" && n.names(other, a.column)) || a.han == "" && a.other == other && n.names(han, a.column) {
				return *a.column, a.rank
			}
		}
	}
	return Column{}, 0
}

// names reports whether one half of a bilingual header names the column.
func (n *naming) names(half string, c *Column) bool {
	return slices.ContainsFunc(n.accepted, func(a acceptedHeader) bool { return a.column == c && (a.han == half || a.other == half) })
}

// splitScripts returns the Chinese and the other letters of a header, in lower case and without separators.
func splitScripts(head string) (han, other string) {
	var chinese, rest strings.Builder
	for _, c := range strings.ToLower(Narrow(head)) {
		switch {
		case unicode.Is(unicode.Han, c):
			chinese.WriteRune(c)
		case unicode.IsLetter(c), unicode.IsDigit(c):
			rest.WriteRune(c)
		}
	}
	return chinese.String(), rest.String()
}
