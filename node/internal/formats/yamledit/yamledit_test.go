package yamledit

import (
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/google/go-cmp/cmp"

	"hivemesh/configs"
)

func TestAnEditChangesNothingElse(t *testing.T) {
	plusTwo := func(list []any) []any { return append(list, 2) }
	for _, c := range []struct {
		name, text string
		edit       func(*Doc)
		want       string
	}{
		{"a value with a comment", "# 规则\na:   1  # one\nb: \"\\u706b\\\"\"\nc: 2\n", func(d *Doc) { d.Set(5, "a"); d.Set("火, 水", "c") },
			"# 规则\na:   5  # one\nb: \"\\u706b\\\"\"\nc: '火, 水'\n"},
		{"the same value", "a: [ 1,2 ]\n", func(d *Doc) { d.Set([]any{1, 2}, "a") }, "a: [ 1,2 ]\n"},
		{"an alias", "a: &x [1, 2]\nb: *x\nc: *x\n", func(d *Doc) { d.Set([]any{1}, "b") }, "a: &x [1, 2]\nb: [1]\nc: *x\n"},
		{"an anchor", "a: &x [1, 2]\nb: *x\nc: *x\n", func(d *Doc) { d.Set([]any{1}, "a") }, "a: [1]\nb: &x [1, 2]\nc: *x\n"},
		{"within an anchor", "a: &x\n  k: p, q\n  l: 2\nb: *x\n", func(d *Doc) { d.Set(3, "a", "l") }, "a:\n  k: p, q\n  l: 3\nb: &x {k: 'p, q', l: 2}\n"},
		{"what holds an anchor", "a:\n  k: &x [1]\nb: *x\n", func(d *Doc) { d.Remove("a") }, "b: &x [1]\n"},
		{"an inherited key", "a: &x {k: 1, l: 2}\nb:\n  <<: *x\n  m: 3\n", func(d *Doc) { d.Set(5, "b", "k") }, "a: &x {k: 1, l: 2}\nb:\n  k: 5\n  l: 2\n  m: 3\n"},
		{"a list of lines", "a: # m\n- 1 # near\n- 2 # middle\n- 3 # far\n", func(d *Doc) { d.Set([]any{1, 3}, "a") }, "a: # m\n- 1 # near\n- 3 # far\n"},
		{"a first item", "a: [] # none\n# - example\nb: 1", func(d *Doc) { d.Set(Pairs{{"id", "x"}}, "a", 0); d.Set(2, "a", 1) },
			"a: # none\n  - {id: x}\n  - 2\n# - example\nb: 1"},
		{"new keys", "a:\n    k: 1 # one\nb: {k: 1}\n", func(d *Doc) { d.Set("no", "a", "l", "m"); d.Set("0316", "b", "l") },
			"a:\n    k: 1 # one\n    l: {m: 'no'}\nb: {k: 1, l: '0316'}\n"},
		{"two items of lines", "a:\n- 1 # one\n- k: 2\n  l: 3\nb: 1\n", func(d *Doc) { d.Swap(0, "a") }, "a:\n- k: 2\n  l: 3\n- 1 # one\nb: 1\n"},
		{"two items of a shared list", "a: &x [1, 2, 3]\nb: *x\n", func(d *Doc) { d.Swap(1, "a") }, "a: [1, 3, 2]\nb: &x [1, 2, 3]\n"},
		{"an item and its alias", "a:\n- k: &x [1]\n- l: *x\nb: *x\n", func(d *Doc) { d.Swap(0, "a") }, "a:\n- l: [1]\n- k: [1]\nb: &x [1]\n"},
		{"all that share a list", "a: &x [p] # one\nb: *x\nc: [q]\n", func(d *Doc) { d.ChangeLists(plusTwo, []any{"a"}, []any{"b"}, []any{"c"}) },
			"a: &x [p, 2] # one\nb: *x\nc: [q, 2]\n"},
		{"some that share a list", "a: &x [p]\nb: *x\nc: *x\n", func(d *Doc) { d.ChangeLists(plusTwo, []any{"a"}, []any{"b"}) }, "a: [p, 2]\nb: [p, 2]\nc: &x [p]\n"},
		{"a key with lines", "a:\n  k: 1 # one\nb: 1\n", func(d *Doc) { d.SetLines(Pairs{{"m", 2}, {"n", []any{3}}}, "a", "l") }, "a:\n  k: 1 # one\n  l:\n    m: 2\n    n: [3]\nb: 1\n"},
		{"a block of text", "a: |\n  one\n  two\nb: 1\n", func(d *Doc) { d.Set("x", "a") }, "a: x\nb: 1\n"},
	} {
		d := Open(c.text)
		c.edit(d)
		got, err := d.Text()
		if diff := cmp.Diff(c.want, got); diff != "" || err != nil {
			t.Errorf("%s: %v (-want +got)\n%s", c.name, err, diff)
		}
	}
}

// Moving the anchor x puts an alias of y behind the second y.
func TestAnEditThatWouldChangeAnotherValueIsRefused(t *testing.T) {
	d := Open("p: &y 1\na: &x [*y]\nq: &y 2\nb: *x\n")
	d.Set([]any{3}, "a")
	if text, err := d.Text(); !errors.Is(err, ErrLayout) {
		t.Errorf("got %q, %v", text, err)
	}
}

// Text compares with the intended meaning, so every edit that it accepts is right. This is about accepting them.
func TestAnyValueOfTheRulesCanBeEditedInAnyLayout(t *testing.T) {
	var rules any
	if err := yaml.Unmarshal(configs.Rules, &rules); err != nil {
		t.Fatal(err)
	}
	block, _ := yaml.MarshalWithOptions(rules, yaml.Indent(4))
	json, _ := yaml.MarshalWithOptions(rules, yaml.JSON())
	values := []any{7, "90s", "", "yes", "1e3", "- a: b # c", `'甲"，乙\`, "*x", "一\u2028二", "火情，en: Fire", []any{"a", 1}, Pairs{{"on", "null"}}}
	for name, text := range map[string]string{
		"shipped": string(configs.Rules), "blocks": string(block), "JSON": string(json),
		"blanks at the ends": strings.ReplaceAll(string(configs.Rules), "\n", "  \n"),
	} {
		rnd, d := rand.New(rand.NewPCG(1, 2)), Open(text)
		for range 25 {
			path, value := somePath(rnd, d), values[rnd.IntN(len(values))]
			if rnd.IntN(3) == 0 {
				d.Remove(path...)
			} else {
				d.Set(value, path...)
			}
			if _, err := d.Text(); err != nil {
				t.Errorf("%s: %v to %v: %v", name, path, value, err)
				break
			}
		}
	}
}

func somePath(rnd *rand.Rand, d *Doc) []any {
	path := []any{[]string{"categories", "categories", "categories", "moves", "tallies"}[rnd.IntN(5)]}
	for len(path) < 2 || rnd.IntN(6) > 0 {
		if keys, _ := d.Value(path...).(map[string]any); len(keys) > 0 {
			path = append(path, slices.Sorted(maps.Keys(keys))[rnd.IntN(len(keys))])
		} else if items, _ := d.Value(path...).([]any); len(items) > 0 {
			path = append(path, rnd.IntN(len(items)))
		} else {
			break
		}
	}
	return path
}
