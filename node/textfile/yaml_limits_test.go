package textfile

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
)

func numbered(n int, line func(k int) string) string {
	var b strings.Builder
	for k := range n {
		b.WriteString(line(k))
	}
	return b.String()
}

// Each of these took the library minutes or gigabytes, in a file of some hundred kilobytes.
func TestYAMLBeyondALimitIsRefusedWithItsLine(t *testing.T) {
	times := strings.Repeat
	doubling := func(format string) string {
		return "a0: &a0 {k: 1}\n" + numbered(60, func(k int) string { return fmt.Sprintf(format, k+1, k) })
	}
	for name, c := range map[string]struct{ text, want string }{
		"size":              {"#" + times("x", maxYAML), "at most 4 MiB"},
		"signs":             {"a:\n  [" + times("1,", maxSigns) + "]", "line 2: more than 500000 lines and signs"},
		"brackets":          {"a: 1\nb: " + times("[", 50_000) + times("]", 50_000), "line 2: nested more than 32"},
		"braces":            {times("{a: ", 50_000), "line 1: nested more than 32"},
		"dashes":            {times("- ", 50_000) + "a", "line 1: nested more than 32"},
		"indentation":       {numbered(100, func(k int) string { return times(" ", k) + "a:\n" }), "line 33: nested more than 32"},
		"in one column":     {times("-\na:\n", 20_000), "line 33: nested more than 32"},
		"behind tags":       {times("a: !!map\n", 20_000), "line 33: nested more than 32"},
		"behind anchors":    {times("&x ? 'q' ", 20_000), "line 1: nested more than 32"},
		"a long key":        {"a:\n  " + times("k", maxKeyPath) + ": [1]", "line 2: the keys that lead here have more than 500 bytes"},
		"keys":              {numbered(maxKeys+1, func(k int) string { return fmt.Sprintf("k%d: 1\n", k) }), "line 10001: more than 10000 keys in blocks of more than 1000"},
		"many large blocks": {times("-\n"+numbered(2000, func(k int) string { return fmt.Sprintf(" k%d: 1\n", k) }), 6), "more than 10000 keys"},
		"a run":             {"a: 1\nb: " + times("<", 100_000), "line 2: more than 1000 blanks or < in a row"},
		"tabs in quotes":    {`a: "x` + times("\t ", 100_000) + `y"`, "line 1: more than 1000 blanks"},
		"empty items":       {times("-\n", 2*maxEmpty), "line 10002: more than 10000 keys and list items without a value"},
		"keys alone":        {"[" + times("{a},", 2*maxEmpty) + "]", "line 1: more than 10000 keys and list items without a value"},
		"aliases":           {doubling("a%[1]d: &a%[1]d [*a%[2]d, *a%[2]d]\n"), "line 17: the aliases (*name) up to here stand for more than 1 MiB"},
		"merges":            {doubling("a%[1]d: &a%[1]d {<<: [*a%[2]d, *a%[2]d]}\n"), "more than 1 MiB"},
		"one alias, often":  {"a: &a " + times("x", 100_000) + "\nb: [" + times("*a, ", 11) + "]", "line 2: the aliases"},
		"a circle":          {"a: &x {k: 1}\nb: &y {<<: *x}\nc: &x {<<: *y}", "line 2: the aliases"},
	} {
		for reader, read := range map[string]func([]byte, any) error{"YAML": YAML, "PlainYAML": PlainYAML} {
			var v any
			if err := read([]byte(c.text), &v); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%s of %s: %.200v, want %q", reader, name, err, c.want)
			}
		}
	}
}

func TestYAMLWithinTheLimitsIsRead(t *testing.T) {
	times := strings.Repeat
	for name, text := range map[string]string{
		"brackets":         times("[", maxNesting) + times("]", maxNesting),
		"braces":           times("{a: ", maxNesting) + "1" + times("}", maxNesting),
		"indentation":      numbered(maxNesting, func(k int) string { return times(" ", k) + "a:\n" }),
		"brackets in text": "a: '" + times("[", 100) + "'\nb: |\n  " + times("- {", 100) + "\n# " + times("[", 100),
		"lists not set in": numbered(100, func(k int) string {
			return fmt.Sprintf("k%d: &k%[1]d\n- a: !!str 1\n  b:\n  - &x c: *x\n-\n- 1\n", k+1)
		}),
		"values below keys": numbered(100, func(k int) string { return fmt.Sprintf("k%d:\n  text\ne%[1]d: &e\n", k) }) + "z: 1",
		"many blocks":       times("- place:\n    lon: 1\n", maxEmpty+2),
	} {
		var v any
		if err := YAML([]byte(text), &v); err != nil {
			t.Errorf("%s: %.200v", name, err)
		}
	}
}

// The library takes quadratic time to print a line, so a mistake near a long one is named without it.
func TestAMistakeInALongLineIsNamedWithoutTheLine(t *testing.T) {
	for _, text := range []string{"id: 1\nlist: [" + strings.Repeat("1, ", 5000) + "}", "id: 1\non: [" + strings.Repeat("1, ", 5000) + "]"} {
		if err := YAML([]byte(text), &example{}); err == nil || !strings.HasPrefix(err.Error(), "[2:") || len(err.Error()) > 200 {
			t.Errorf("%.300v", err)
		}
	}
}

func TestAMistakeDoesNotQuoteTheWholeFile(t *testing.T) {
	err := YAML([]byte("unknown: 东\n"+strings.Repeat(" 村\n", 10_000)), &example{})
	if err == nil || !strings.Contains(err.Error(), "unknown field") || len(err.Error()) > 2*maxQuoted {
		t.Errorf("%.300v", err)
	}
}

// nesting finds the depth of the deepest node.
type nesting struct {
	depth   int
	deepest *int
}

func (d nesting) Visit(n ast.Node) ast.Visitor {
	if n != nil && (n.Type() == ast.MappingType || n.Type() == ast.SequenceType) {
		d.depth++
		*d.deepest = max(*d.deepest, d.depth)
	}
	return d
}

// checkShape guesses what the parser will do, and the parser nests some texts that are no YAML. No short pattern, repeated,
// may pass the check and nest deeply.
func TestNoRepeatedPatternNestsPastTheCheck(t *testing.T) {
	pieces := []string{"- ", "-\n", "a: ", "a:\n", "\n", " ", "? ", "?\n", ": ", "&x ", "&x\n", "!t ", "!t\n", "!!map\n", "!!seq ", "[", "{", "]", "}", ", ", "*x ", "b", "# c\n", "<<: ", "'q'", "|\n"}
	random, parsed := rand.New(rand.NewPCG(1, 2)), 0
	for range 3000 {
		unit := numbered(1+random.IntN(7), func(int) string { return pieces[random.IntN(len(pieces))] })
		tokens := lexer.Tokenize(strings.Repeat(unit, 3*maxNesting) + "z")
		if checkShape(tokens) != nil {
			continue
		}
		func() {
			defer func() { _ = recover() }() // as in YAML
			file, err := parser.Parse(tokens, 0)
			if err != nil {
				return
			}
			parsed++
			deepest := 0
			if ast.Walk(nesting{deepest: &deepest}, file.Docs[0]); deepest > maxNesting+1 {
				t.Errorf("%q nests %d deep", unit, deepest)
			}
		}()
	}
	if parsed < 100 {
		t.Errorf("only %d patterns were parsed", parsed)
	}
}
