package sheet

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// The numbers of a section and of a section within it.
var (
	outerNumber = regexp.MustCompile(`^[一二三四五六七八九十]+、`)
	innerNumber = regexp.MustCompile(`^(?:\([一二三四五六七八九十]+\)|\d+[.、])`)
)

// only returns the text of a row that has just one, merged or not, or else "".
func (r rawRow) only() (text string) {
	for _, cell := range r.cells {
		if text != "" && cell != "" && cell != text {
			return ""
		}
		text = cmp.Or(text, cell)
	}
	return text
}

// mayBeTitle reports whether a row in a list of people has the place of a title, whatever its words: 李家务 merged across the
// table, or alone under 序号.
func (n *naming) mayBeTitle(row rawRow, h head, key int) bool {
	text := row.only()
	if words := squeeze(text); !n.persons || key < 0 || Empty(text) || !strings.ContainsFunc(text, unicode.IsLetter) ||
		total.MatchString(words) || isSignature(words) {
		return false
	}
	at := slices.Index(row.cells, text)
	return isRemark(row, key) || row.at(key) != "" && row.at(at+1) == text || at < key && h.headings[at].column.Name == ""
}

// addTitle notes a row above the head. A numbered one begins the first section of a list that repeats its head in each.
func (g *grid) addTitle(row rawRow) {
	text := row.only()
	switch words := squeeze(text); {
	case outerNumber.MatchString(words), innerNumber.MatchString(words) && len(g.sections) > 0:
		g.beginSection(text)
	case text != "" && !isSignature(words):
		g.titles = append(g.titles, shown(text))
	}
}

// beginSection ends the section before. One numbered 一、 goes on over those within it.
func (g *grid) beginSection(text string) {
	if len(g.sections) > 0 && outerNumber.MatchString(squeeze(g.sections[0])) && !outerNumber.MatchString(squeeze(text)) {
		g.sections = []string{g.sections[0], shown(text)}
	} else {
		g.sections = []string{shown(text)}
	}
}
