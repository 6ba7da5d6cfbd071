package yamledit

import (
	"errors"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
)

// span is a range of bytes of the text.
type span struct{ start, end int }

type kind int

const (
	scalar kind = iota
	mapping
	list
	alias
)

// node is a value with its place in the text. Its span leaves out its anchor.
type node struct {
	span
	kind    kind
	flow    bool   // written in brackets
	written string // a scalar or alias as it can stand in brackets
	entries []entry

	anchor  string
	mark    span    // of the anchor
	aliases []*node // that stand for this node, in order
	target  *node   // of an alias
}

// entry is a key with its value, or an item of a list.
type entry struct {
	key   string // empty in a list
	start int    // of the key or dash; in a flow list, of the value
	head  int    // where the colon or dash ends
	value *node
}

const mergeKey = "<<"

func (n *node) resolved() *node {
	if n.kind == alias {
		return n.target
	}
	return n
}

// find returns the position of a key or index among the entries, or -1.
func (n *node) find(step any) int {
	if k, ok := step.(int); ok && n.kind == list && k < len(n.entries) {
		return k
	}
	return slices.IndexFunc(n.entries, func(e entry) bool { return n.kind == mapping && e.key == step })
}

// reader builds nodes from the library's tree.
type reader struct {
	spans   map[*token.Token]span
	anchors map[string]*node
	err     error
}

func read(text string) (*node, error) {
	tokens := lexer.Tokenize(text)
	r := reader{anchors: map[string]*node{}}
	if r.spans = locate(text, tokens); r.spans == nil {
		return nil, ErrLayout
	}
	file, err := parser.Parse(tokens, 0)
	if err != nil {
		return nil, errors.Join(ErrLayout, err)
	}
	for _, d := range file.Docs {
		if m, ok := d.Body.(*ast.MappingNode); ok {
			root := r.node(m, 0)
			return root, r.err
		}
	}
	return nil, ErrLayout
}

// locate finds each token in the text; nil: one is not there. The library's own offsets are off after comments and escapes.
func locate(text string, tokens token.Tokens) map[*token.Token]span {
	spans, at := make(map[*token.Token]span, len(tokens)), 0
	for _, tk := range tokens {
		written := strings.Trim(tk.Origin, " \t\n")
		quoted := tk.Type == token.DoubleQuoteType
		if quoted {
			written = `"`
		}
		k := strings.Index(text[at:], written)
		if k < 0 {
			return nil
		}
		s := span{at + k, at + k + len(written)}
		for ; quoted && s.end < len(text); s.end++ {
			if quoted = text[s.end] != '"'; text[s.end] == '\\' {
				s.end++
			}
		}
		spans[tk], at = s, min(s.end, len(text))
	}
	return spans
}

// node converts n. A value that was left out stands at head.
func (r *reader) node(n ast.Node, head int) *node {
	switch n := n.(type) {
	case *ast.AnchorNode:
		mark := span{r.spans[n.Start].start, r.spans[n.Name.GetToken()].end}
		out := r.node(n.Value, mark.end)
		out.anchor, out.mark = n.Name.GetToken().Value, mark
		r.anchors[out.anchor] = out
		return out
	case *ast.AliasNode:
		name := n.Value.GetToken()
		out := &node{kind: alias, span: span{r.spans[n.Start].start, r.spans[name].end}, written: "*" + name.Value, target: r.anchors[name.Value]}
		if out.target == nil {
			r.err = ErrLayout
			return &node{}
		}
		out.target.aliases = append(out.target.aliases, out)
		return out
	case *ast.TagNode:
		out := r.node(n.Value, r.spans[n.Start].end)
		out.start = r.spans[n.Start].start
		return out
	case *ast.MappingNode:
		out := &node{kind: mapping, flow: n.IsFlowStyle}
		for _, pair := range n.Values {
			key, colon := pair.Key.GetToken(), r.spans[pair.Start].end
			out.entries = append(out.entries, entry{key.Value, r.spans[key].start, colon, r.node(pair.Value, colon)})
		}
		return r.enclose(out, n.Start, n.End)
	case *ast.SequenceNode:
		return r.list(n)
	case *ast.LiteralNode:
		return &node{span: span{r.spans[n.Start].start, r.spans[n.Value.GetToken()].end}, written: quote(n.Value.Value)}
	case *ast.StringNode:
		return &node{span: r.spans[n.Token], written: quote(n.Value)}
	}
	if s, written := r.spans[n.GetToken()]; written {
		return &node{span: s, written: n.GetToken().Value}
	}
	return &node{span: span{head, head}, written: "null"}
}

func (r *reader) list(n *ast.SequenceNode) *node {
	out := &node{kind: list, flow: n.IsFlowStyle}
	for k, item := range n.Values {
		var dash span
		if !out.flow {
			dash = r.spans[n.Entries[k].Start]
		}
		value := r.node(item, dash.end)
		if out.flow {
			if dash.start = value.start; value.anchor != "" {
				dash.start = value.mark.start
			}
			dash.end = dash.start
		}
		out.entries = append(out.entries, entry{"", dash.start, dash.end, value})
	}
	return r.enclose(out, n.Start, n.End)
}

// enclose gives a mapping or list its span.
func (r *reader) enclose(n *node, open, shut *token.Token) *node {
	if n.flow {
		n.span = span{r.spans[open].start, r.spans[shut].end}
	} else if len(n.entries) > 0 {
		n.span = span{n.entries[0].start, n.entries[len(n.entries)-1].value.end}
	}
	return n
}

// inline writes a node in flow style, without its anchors.
func (n *node) inline() string {
	parts := make([]string, len(n.entries))
	for k, e := range n.entries {
		parts[k] = e.inline()
	}
	switch n.kind {
	case mapping:
		return "{" + strings.Join(parts, ", ") + "}"
	case list:
		return "[" + strings.Join(parts, ", ") + "]"
	}
	return n.written
}

func (e entry) inline() string {
	if e.key == "" {
		return e.value.inline()
	}
	return quoteKey(e.key) + ": " + e.value.inline()
}

// inherited returns the entries that a mapping has only through its merge key.
func (n *node) inherited() (out []entry) {
	k := n.find(mergeKey)
	if k < 0 {
		return nil
	}
	bases := []entry{n.entries[k]}
	if several := n.entries[k].value.resolved(); several.kind == list {
		bases = several.entries
	}
	for _, b := range bases {
		base := b.value.resolved()
		for _, e := range slices.Concat(base.entries, base.inherited()) {
			if n.find(e.key) < 0 && !slices.ContainsFunc(out, func(o entry) bool { return o.key == e.key }) {
				out = append(out, e)
			}
		}
	}
	return out
}

// shared returns a node within n, or n itself, for which an alias stands.
func (n *node) shared() *node {
	if len(n.aliases) > 0 {
		return n
	}
	for _, e := range n.entries {
		if s := e.value.shared(); s != nil {
			return s
		}
	}
	return nil
}
