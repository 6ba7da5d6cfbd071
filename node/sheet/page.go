package sheet

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"hivemesh/alerts"
)

var (
	classRule = regexp.MustCompile(`^(?:\s|<!--)*\w*\.([\w-]+)\s*\{`)
	strikeOut = regexp.MustCompile(`text-decoration(-line)?:[^;]*line-through`)
	blanks    = regexp.MustCompile(`\s+`)
)

// look is what a style means for a text. Excel gives a colspan to one that spills over empty neighbours, though none is merged.
type look struct{ hidden, struck, spills bool }

func (l look) with(css string) look {
	css = strings.ToLower(strings.Join(strings.Fields(css), ""))
	l.hidden = l.hidden || strings.Contains(css, "display:none")
	l.struck = l.struck || strikeOut.MatchString(css)
	l.spills = l.spills || strings.Contains(css, "mso-ignore:colspan")
	return l
}

// page is a web page that is being read. It is one sheet, as in Excel: its tables stand one below the other, and a text between
// them is a row. It is read tag by tag, since a tree of it has no bound in size. Nothing that it refers to is loaded.
type page struct {
	*draft
	classes          map[string]look
	inTable          bool
	groupHidden      bool   // the open thead, tbody or tfoot
	in               string // "td", "tr", "tbody" between rows, or empty
	opened, marker   string // the tag just before this text; the open one that has the look marked
	row, own, marked look   // of the row, the cell, and an element within it

	line, column, next int             // of the last cell; next is the column after it
	covered            [maxColumns]int // the last line that a cell from above reaches
	text               []byte          // of the open cell, or outside the rows
	plain              bool            // some of it is not struck through
	stored             string          // the number behind it, which the text may round
}

func readPage(ctx context.Context, text string) (*grid, error) {
	p := &page{draft: newDraft(&grid{}, &size{}), classes: map[string]look{}}
	z := html.NewTokenizer(strings.NewReader(text))
	z.SetMaxBuf(maxText)
	for z.Next() != html.ErrorToken {
		if err := cmp.Or(p.take(z.Token()), ctx.Err()); err != nil {
			return nil, err
		}
	}
	switch {
	case errors.Is(z.Err(), html.ErrBufferExceeded):
		return nil, errOtherFormat("内嵌了图片或大段脚本的网页", "a web page with a picture or a long script within it")
	case p.inTable:
		return nil, errDamaged()
	case p.covered[0] == 0:
		return nil, alerts.Mistakef("这个文件其实是网页或 XML，里面没有表格，可能是导出没有成功。请重新导出", "this is a web page or XML without a table; the export may have failed, so export it again")
	}
	return p.grid, cmp.Or(p.leave(""), p.finish())
}

// take reads a token. Cells and rows end where the next begins, since their end tags may be left out.
func (p *page) take(t html.Token) error {
	switch t.Type {
	case html.TextToken:
		p.write(t.Data)
	case html.StartTagToken, html.SelfClosingTagToken:
		p.opened = t.Data
		return p.start(t)
	case html.EndTagToken:
		p.opened = ""
		switch t.Data {
		case "td", "th":
			return p.leave("tr")
		case "tr":
			return p.leave("tbody")
		case "thead", "tbody", "tfoot":
			p.groupHidden = false
		case "table": // no merged range reaches into the next one
			err := p.leave("")
			p.inTable, p.line = false, max(p.line, slices.Max(p.covered[:]))
			return err
		case p.marker:
			p.marker, p.marked = "", look{}
		}
	}
	return nil
}

func (p *page) start(t html.Token) error {
	attributes := map[string]string{}
	for _, a := range t.Attr {
		attributes[a.Key] = a.Val
	}
	_, hidden := attributes["hidden"]
	own := look{hidden: hidden || t.Data == "select", struck: t.Data == "s" || t.Data == "strike" || t.Data == "del"}.with(attributes["style"])
	for class := range strings.FieldsSeq(attributes["class"]) {
		own.hidden, own.struck = own.hidden || p.classes[class].hidden, own.struck || p.classes[class].struck
	}
	switch t.Data {
	case "frameset":
		return errOtherFormat("一个网页的框架，表格在另外的文件里", "the frame of a web page whose sheets are in other files")
	case "workbook", "ss:workbook":
		return errOtherFormat("“XML 电子表格 2003”格式的表格", "a workbook in the format XML Spreadsheet 2003")
	case "table":
		if p.inTable {
			return errOtherFormat("表格里又套着表格的网页", "a web page with a table within a table")
		}
		p.inTable, p.groupHidden = true, false
		return p.leave("")
	case "thead", "tbody", "tfoot":
		p.groupHidden = own.hidden
	case "tr":
		return p.startRow(own)
	case "td", "th":
		return p.startCell(attributes, own)
	case "br", "p", "div", "li":
		p.text = append(p.text, ' ')
	}
	if endless := slices.Contains([]string{"br", "img", "input"}, t.Data); !endless && p.marker == "" && own != (look{}) {
		p.marker, p.marked = t.Data, own
	}
	return nil
}

func (p *page) startRow(own look) error {
	err := p.leave("tr")
	p.line, p.next, p.row = p.line+1, 0, own
	if own.hidden || p.groupHidden {
		p.hiddenLines[p.line] = true
	}
	return err
}

func (p *page) startCell(attributes map[string]string, own look) (err error) {
	if p.in != "tr" && p.in != "td" {
		err = p.startRow(look{})
	}
	err = cmp.Or(err, p.leave("td"))
	p.own, p.stored = own, cmp.Or(attributes["x:num"], attributes["sdval"])
	if own.hidden { // it takes no place in its row
		return err
	}
	for p.next < maxColumns && p.covered[p.next] >= p.line {
		p.next++
	}
	span := func(name string) int { return min(max(atoi(strings.TrimSpace(attributes[name])), 1), maxRows) }
	p.column, p.next = p.next, min(p.next+span("colspan"), maxColumns)
	r := cellRange{p.line, p.line + span("rowspan") - 1, p.column, p.next - 1}
	for k := r.left; k <= r.right; k++ {
		p.covered[k] = r.bottom
	}
	if own.spills || r.top == r.bottom && r.left == r.right {
		return err
	}
	return cmp.Or(err, p.merge(r))
}

func (p *page) write(text string) {
	switch {
	case p.opened == "style": // only rules that depend on nothing but a class count, and none for printing
		text, _, _ = strings.Cut(text, "@media")
		for rule := range strings.SplitSeq(text, "}") {
			if m := classRule.FindStringSubmatch(rule); m != nil {
				p.classes[m[1]] = p.classes[m[1]].with(rule)
			}
		}
	case p.opened == "script", p.opened == "title", p.marked.hidden, p.own.hidden:
	case p.in == "td", p.in == "":
		p.text = append(p.text, text...)
		struck := p.row.struck || p.own.struck || p.marked.struck
		p.plain = p.plain || !struck && strings.TrimSpace(text) != ""
	}
}

// leave puts the text into the open cell, or else into a row of its own, and notes what the page is in from here on.
func (p *page) leave(in string) error {
	text, struck := strings.TrimSpace(blanks.ReplaceAllString(string(p.text), " ")), !p.plain
	shows, err1 := strconv.ParseFloat(text, 64)
	exact, err2 := strconv.ParseFloat(p.stored, 64)
	if err1 == nil && err2 == nil && (shows != exact || strings.Contains(text, "E")) {
		text = style{}.format(p.stored)
	}
	if text != "" && p.in == "" {
		p.line, p.column, struck = p.line+1, 0, false
	}
	p.in, p.text, p.plain, p.stored = in, p.text[:0], false, ""
	p.marker, p.marked, p.own = "", look{}, look{}
	return p.set(p.line, p.column, text, struck)
}
