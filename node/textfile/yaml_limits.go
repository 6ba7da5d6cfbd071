package textfile

import (
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"

	"hivemesh/alerts"
)

// The YAML library has no limits of its own, and several of its costs grow with the square of the input. Each limit is
// checked before the stage that it protects: size before the lexer, shape before the parser, aliases before the decoder.
const (
	// maxYAML is the size of a text in bytes, as UTF-8: as much as the county's record takes of rules.
	maxYAML = 4 << 20
	// maxSigns bounds the line ends and punctuation, and so the tokens, of which each takes some hundred bytes. A county
	// file of 2,000 stations, 5,000 grids and 20,000 people stays below it.
	maxSigns = 500_000
	// maxRun bounds the blanks and < in a row: from each tab or <, the lexer reads to the end of the run.
	maxRun = 1000
	// maxNesting bounds the levels of lists and mappings. The shipped rules have fewer than ten.
	maxNesting = 32
	// maxKeyPath bounds the bytes of the keys that lead to a value: the parser copies them into every node.
	maxKeyPath = 500
	// maxKeys bounds the keys of all block mappings with more than largeBlock: for each key, the parser copies all that
	// follow in its block.
	maxKeys, largeBlock = 10_000, 1000
	// maxEmpty bounds the values that are left out: for each, the parser moves all tokens that follow.
	maxEmpty = 10_000
	// maxAliased bounds the bytes that all aliases together stand for.
	maxAliased = 1 << 20
)

// parse parses a text that is within the limits. Beyond one, the error names it, and the line.
func parse(text string) (*ast.File, error) {
	if err := checkSize(text); err != nil {
		return nil, err
	}
	tokens := lexer.Tokenize(text)
	if err := checkShape(tokens); err != nil {
		return nil, err
	}
	file, err := parser.Parse(tokens, 0)
	if err != nil {
		return nil, explain(text, err)
	}
	return file, checkAliases(first(file))
}

func checkSize(text string) error {
	if len(text) > maxYAML {
		return alerts.Mistakef("文件有 %d 字节，最多只能有 %d MiB（%d 字节）。请删减内容",
			"the text has %d bytes, and at most %d MiB (%d bytes) are taken: shorten it", len(text), maxYAML>>20, maxYAML)
	}
	line, signs, run := 1, 0, 0
	for _, c := range []byte(text) {
		if strings.IndexByte("\n\t,:-?[]{}&*!%@`<'\"", c) >= 0 {
			if signs++; signs > maxSigns {
				return alerts.Mistakef("到第 %d 行为止，行数和标点合计已超过 %d 个。请删减内容",
					"line %d: more than %d lines and signs such as , : - [ up to here: shorten the text", line, maxSigns)
			}
		}
		if run++; c != ' ' && c != '\t' && c != '<' {
			run = 0
		} else if run > maxRun {
			return alerts.Mistakef("第 %d 行有连续 %d 个以上的空格或“<”。请删掉它们",
				"line %d: more than %d blanks or < in a row: remove them", line, maxRun)
		}
		if c == '\n' {
			line++
		}
	}
	return nil
}

// level is a list or mapping that has begun and not ended.
type level struct {
	opener token.Type // a bracket, the dash of a block list, or the colon of a block mapping
	column int        // of the dashes or keys
	depth  int
	path   int // bytes of the keys that lead to its present value
	keys   int
}

func (l level) bracket() bool {
	return l.opener == token.SequenceStartType || l.opener == token.MappingStartType
}

// shape follows the nesting of tokens as the parser will, also where the parser takes more than YAML allows.
type shape struct {
	open  []level      // the first is the document
	last  *token.Token // the token before, comments apart
	begin *token.Token // the first token of what may turn out to be a key
	// awaited says that the last dash or key had no value before begin. adopted says that a tag or anchor stood for
	// it, which takes whatever follows as its value, in any column.
	awaited, adopted bool
	tags             int // tags and anchors in a row
	entryLine        int // of the last dash or key
	keys             int // of large blocks
	empty            int
}

func checkShape(tokens token.Tokens) error {
	s := shape{open: []level{{}}, last: &token.Token{Position: &token.Position{}}}
	for _, tk := range tokens {
		if tk.Type == token.CommentType {
			continue
		}
		s.next(tk)
		switch at, line := s.top(), tk.Position.Line; {
		case at.depth > maxNesting || s.tags > maxNesting:
			return alerts.Mistakef("第 %d 行的嵌套超过 %d 层。请检查括号和缩进",
				"line %d: nested more than %d levels deep: check the brackets and the indentation", line, maxNesting)
		case at.path > maxKeyPath:
			return alerts.Mistakef("第 %d 行的各级项目名合计超过 %d 字节。请改短一些",
				"line %d: the keys that lead here have more than %d bytes together: shorten them", line, maxKeyPath)
		case s.keys > maxKeys:
			return alerts.Mistakef("到第 %[1]d 行为止，超过 %[3]d 项的段落合计已超过 %[2]d 项。请删掉一些",
				"line %d: more than %d keys in blocks of more than %d: leave some out", line, maxKeys, largeBlock)
		case s.empty > maxEmpty:
			return alerts.Mistakef("到第 %d 行为止，没有填值的项目已超过 %d 个。请删掉它们",
				"line %d: more than %d keys and list items without a value: leave them out", line, maxEmpty)
		}
	}
	return nil
}

func (s *shape) top() *level { return &s.open[len(s.open)-1] }

func (s *shape) next(tk *token.Token) {
	afterIndicator := s.last.Type == token.SequenceEntryType || s.last.Type == token.MappingValueType
	continuesKey := tk.Type == token.MappingValueType || s.last.Type == token.MappingKeyType
	if s.begin == nil || tk.Position.Line != s.last.Position.Line && !continuesKey {
		ownAnchor := s.tags == 1 && s.last.Type != token.TagType && s.last.Position.Line == s.entryLine // "key: &name" may stay empty
		s.awaited, s.adopted, s.begin = afterIndicator || s.tags > 0, s.tags > 0 && !ownAnchor, tk
	}
	switch tk.Type {
	case token.TagType, token.AnchorType:
		s.tags++
	case token.SequenceStartType, token.MappingStartType:
		s.push(tk.Type, 0)
		s.begin, s.tags = nil, 0
	case token.SequenceEndType, token.MappingEndType, token.CollectEntryType:
		s.endItem(tk.Type != token.CollectEntryType)
		s.begin, s.tags = nil, 0
	case token.SequenceEntryType:
		s.entry(tk.Type, 0)
		s.begin, s.tags = nil, 0
	case token.MappingValueType:
		s.entry(tk.Type, len(s.last.Value))
		s.begin, s.tags = nil, 0
	case token.MappingKeyType: // "? key", which needs no colon
		s.adopted = s.adopted || s.begin != tk // behind something on its line, it begins a mapping within that
		if s.empty++; tk.Next != nil {
			s.entry(token.MappingValueType, len(tk.Next.Value))
		}
		s.awaited, s.adopted, s.tags = false, false, 0
	case token.DocumentHeaderType, token.DocumentEndType:
		s.open, s.begin, s.tags = s.open[:1], nil, 0
		s.empty++ // a document costs the parser as much
	default:
		if s.last.Type != token.AnchorType { // else this is the anchor's name
			s.tags = 0
		}
	}
	s.last = tk
}

func (s *shape) push(opener token.Type, column int) {
	outer := s.top()
	l := level{opener: opener, column: column, depth: outer.depth + 1, path: outer.path}
	if outer.opener == token.MappingStartType && opener == token.MappingValueType {
		l.depth-- // the brace and its keys are one mapping
	}
	s.open = append(s.open, l)
}

// entry notes a dash or a key, which stands at begin.
func (s *shape) entry(opener token.Type, key int) {
	column, at := s.begin.Position.Column, s.top()
	s.entryLine = s.begin.Position.Line
	if inner := s.adopted || s.awaited && (column > at.column || column == at.column && opener != at.opener); inner {
		s.push(opener, column)
	} else {
		if s.awaited {
			s.empty++
		}
		for ; at.column > column || at.column == column && at.opener == token.SequenceEntryType && opener != at.opener; at = s.top() {
			if len(s.open) == 1 || at.bracket() {
				break
			}
			s.open = s.open[:len(s.open)-1]
		}
		if at.column != column || at.opener != opener {
			s.push(opener, column)
		}
	}
	if at = s.top(); opener == token.MappingValueType {
		if at.keys++; at.keys == largeBlock+1 {
			s.keys += at.keys
		} else if at.keys > largeBlock {
			s.keys++
		}
		at.path = s.open[len(s.open)-2].path + key
	}
}

// endItem notes a comma or a closing bracket.
func (s *shape) endItem(closing bool) {
	keyAlone := s.top().opener == token.MappingStartType && s.last.Type != token.MappingStartType && s.last.Type != token.CollectEntryType
	if keyAlone || s.last.Type == token.MappingValueType {
		s.empty++
	}
	for len(s.open) > 1 && !s.top().bracket() {
		s.open = s.open[:len(s.open)-1]
	}
	if closing && len(s.open) > 1 {
		s.open = s.open[:len(s.open)-1]
	}
}

// checkAliases adds up what the aliases of a document stand for, without expanding them.
func checkAliases(body ast.Node) error {
	if body == nil {
		return nil
	}
	e := expansion{anchors: map[string][]ast.Node{}, sizes: map[string]int{}}
	for _, n := range ast.Filter(ast.AnchorType, body) {
		a := n.(*ast.AnchorNode)
		name := a.Name.GetToken().Value
		e.anchors[name] = append(e.anchors[name], a.Value)
	}
	total := 0
	for _, n := range ast.Filter(ast.AliasType, body) {
		if total += e.size(n.(*ast.AliasNode)); total > maxAliased {
			return alerts.Mistakef("到第 %d 行为止，引用（*名称）展开后超过 %d MiB，或引用了自身。请少用引用",
				"line %d: the aliases (*name) up to here stand for more than %d MiB, or for themselves: use fewer", n.GetToken().Position.Line, maxAliased>>20)
		}
	}
	return nil
}

// expansion measures aliases. A name with several anchors counts as the largest: the decoder may take any of them.
type expansion struct {
	anchors map[string][]ast.Node
	sizes   map[string]int
}

// size returns the bytes that an alias stands for, or just over maxAliased.
func (e *expansion) size(alias *ast.AliasNode) int {
	name := alias.Value.GetToken().Value
	if size, known := e.sizes[name]; known {
		return size
	}
	e.sizes[name] = maxAliased + 1 // what an alias within its own anchor finds
	largest := 0
	for _, value := range e.anchors[name] {
		m := measure{expansion: e}
		ast.Walk(&m, value)
		largest = max(largest, m.bytes)
	}
	e.sizes[name] = largest
	return largest
}

// measure adds up the bytes of a node, with its aliases expanded.
type measure struct {
	*expansion
	bytes int
}

// Visit implements ast.Visitor.
func (m *measure) Visit(n ast.Node) ast.Visitor {
	if alias, is := n.(*ast.AliasNode); is {
		m.bytes += m.size(alias)
	} else if n != nil && n.GetToken() != nil {
		m.bytes += len(n.GetToken().Value) + 1
	}
	m.bytes = min(m.bytes, maxAliased+1)
	return m
}
