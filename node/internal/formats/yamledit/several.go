package yamledit

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
)

// Ordered reads a text into values that Set takes, with the keys in their order and the aliases written out.
func Ordered(text string) (Pairs, error) {
	var v any
	if err := yaml.UnmarshalWithOptions([]byte(text), &v, yaml.UseOrderedMap()); err != nil {
		return nil, err
	}
	pairs, _ := ordered(v).(Pairs)
	return pairs, nil
}

func ordered(value any) any {
	switch v := value.(type) {
	case yaml.MapSlice:
		out := Pairs{}
		for _, item := range v {
			out = append(out, Pair{fmt.Sprint(item.Key), ordered(item.Value)})
		}
		return out
	case []any:
		out := make([]any, len(v))
		for k, item := range v {
			out[k] = ordered(item)
		}
		return out
	}
	return value
}

// At returns what stands at a path; nil: nothing.
func (p Pairs) At(path ...any) any {
	var v any = p
	for _, step := range path {
		pairs, _ := v.(Pairs)
		items, _ := v.([]any)
		if k, indexed := step.(int); indexed && k >= 0 && k < len(items) {
			v = items[k]
		} else if k = slices.IndexFunc(pairs, func(pair Pair) bool { return pair.Key == step }); k >= 0 {
			v = pairs[k].Value
		} else {
			return nil
		}
	}
	return v
}

// SetLines is Set, but gives each pair of a new key a line of its own, where the layout allows that.
func (d *Doc) SetLines(value Pairs, path ...any) {
	d.attempt(func() {
		e, _, depth := d.own(path)
		n := e.value
		if depth != len(path)-1 || n.kind != mapping || n.flow || len(value) == 0 {
			d.Set(value, path...)
			return
		}
		written := quoteKey(fmt.Sprint(path[depth])) + ":"
		for _, p := range value {
			written += "\n" + d.indent(n) + "  " + quoteKey(p.Key) + ": " + inline(p.Value)
		}
		d.insert(n, written)
		d.want = changed(d.want, path, meaning(value))
	})
}

// ChangeLists replaces each list of words at the paths by what to makes of a copy of it. Unlike Set it lets lists go on sharing
// an anchor, if all that share it are among the paths.
func (d *Doc) ChangeLists(to func([]any) []any, paths ...[]any) {
	d.attempt(func() {
		values, want := make([][]any, len(paths)), meaning(d.want)
		for k, path := range paths {
			old, _ := meaning(d.Value(path...)).([]any)
			values[k] = to(old)
			want = changed(want, path, meaning(values[k]))
		}
		text := d.withLists(values, paths)
		if got, err := meaningOf(text); err == nil && reflect.DeepEqual(got, want) {
			d.text, d.root, d.want = text, nil, want
			return
		}
		for k, path := range paths {
			d.Set(values[k], path...)
		}
	})
}

// withLists returns the text with new values for those of the lists that are written on one line. Aliases are left as they are.
func (d *Doc) withLists(values, paths [][]any) string {
	root, err := read(d.text)
	if err != nil {
		return d.text
	}
	type splice struct {
		span
		with string
	}
	var all []splice
	for k, path := range paths {
		if n := root.at(path); n != nil && n.kind == list && n.flow && !strings.Contains(d.text[n.start:n.end], "\n") {
			all = append(all, splice{n.span, inline(values[k])})
		}
	}
	slices.SortFunc(all, func(a, b splice) int { return cmp.Compare(b.start, a.start) })
	text := d.text
	for _, s := range slices.Compact(all) {
		text = text[:s.start] + s.with + text[s.end:]
	}
	return text
}

// at returns the node that is written at a path; nil: there is none, or only through an alias.
func (n *node) at(path []any) *node {
	for _, step := range path {
		k := n.find(step)
		if k < 0 {
			return nil
		}
		n = n.entries[k].value
	}
	return n
}
