// Package yamledit changes single values in a YAML text, and keeps the rest byte for byte: comments, order and layout. The
// library's printer would lay the whole text out anew.
//
// A value that others share through an anchor is changed at its own place only: the anchor moves, with the old value, to its
// first alias.
//
// The rule not to break: Text returns nothing that the library has not read again, and found to mean what was intended.
package yamledit

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// ErrLayout says that a text is written in a way that cannot be edited safely.
var ErrLayout = errors.New("the layout of the YAML cannot be edited")

// Doc is a text that is being edited. A path consists of keys (string) and positions in lists (int). A value is a string, an
// int, a bool, []any or Pairs. After the first edit that fails, the others do nothing, and Text returns the error.
type Doc struct {
	text string
	root *node // of text; nil: not read yet
	want any   // what the text must mean
	err  error
}

// Open takes a text with line feeds that textfile.YAML has accepted: it has no limits of its own.
func Open(text string) *Doc {
	d := &Doc{text: text}
	d.attempt(func() { d.want, d.err = meaningOf(text) })
	return d
}

// attempt runs a step unless one has failed. The library panics on a few damaged documents.
func (d *Doc) attempt(step func()) {
	defer func() {
		if p := recover(); p != nil {
			d.err = fmt.Errorf("%w: %v", ErrLayout, p)
		}
	}()
	if d.err == nil {
		step()
	}
}

// Text returns the edited text. Errors wrap ErrLayout.
func (d *Doc) Text() (string, error) {
	d.attempt(func() {
		if got, err := meaningOf(d.text); err != nil || !reflect.DeepEqual(got, d.want) {
			d.err = errors.Join(ErrLayout, err)
		}
	})
	if d.err != nil {
		return "", errors.Join(ErrLayout, d.err)
	}
	return d.text, nil
}

// Value returns what stands at a path, as map[string]any, []any or string; nil: nothing. The caller must not change it.
func (d *Doc) Value(path ...any) any {
	v := d.want
	for _, step := range path {
		if k, indexed := step.(int); !indexed {
			keys, _ := v.(map[string]any)
			v = keys[fmt.Sprint(step)]
		} else if items, _ := v.([]any); k >= 0 && k < len(items) {
			v = items[k]
		} else {
			return nil
		}
	}
	return v
}

// Set gives a path a value, and adds the keys that are missing. The position after a list's last appends.
func (d *Doc) Set(value any, path ...any) {
	d.attempt(func() {
		if reflect.DeepEqual(d.Value(path...), meaning(value)) {
			return
		}
		e, holder, depth := d.own(path)
		items, isList := value.([]any)
		switch {
		case depth < len(path):
			d.add(e, holder, path[depth:], value)
		case isList && e.value.kind == list && len(items) > 0 && strings.Contains(d.text[e.head:e.value.end], "\n"):
			d.setItems(items, path)
			return
		default:
			d.replace(d.release(path), inline(value))
		}
		d.want = changed(d.want, path, meaning(value))
	})
}

// setItems changes a list of several lines item by item, so that the comments among them stay.
func (d *Doc) setItems(items, path []any) {
	old, _ := meaning(d.Value(path...)).([]any)
	left := len(old)
	for k := len(old) - 1; k >= 0 && left > len(items); k-- {
		if !slices.ContainsFunc(items, func(item any) bool { return reflect.DeepEqual(meaning(item), old[k]) }) {
			d.Remove(append(slices.Clip(path), k)...)
			left--
		}
	}
	for ; left > len(items); left-- {
		d.Remove(append(slices.Clip(path), left-1)...)
	}
	for k, item := range items {
		d.Set(item, append(slices.Clip(path), k)...)
	}
}

// Remove deletes a key or an item, if it is there.
func (d *Doc) Remove(path ...any) {
	d.attempt(func() {
		if d.Value(path...) == nil {
			return
		}
		d.release(path)
		parent, _, _ := d.own(path[:len(path)-1])
		d.cut(parent, parent.value.find(path[len(path)-1]))
		d.want = changed(d.want, path, removed{})
	})
}

// Copy adds a key to the mapping at a path, with the value of its key from.
func (d *Doc) Copy(from, key string, path ...any) {
	d.attempt(func() {
		parent, _, _ := d.own(path)
		n := parent.value
		source := n.entries[n.find(from)].value.resolved()
		written := " " + source.inline()
		if !n.flow && !source.flow && source.kind == mapping {
			written = ""
			for _, e := range source.entries {
				written += "\n" + d.indent(n) + "  " + e.inline()
			}
		}
		d.insert(n, quoteKey(key)+":"+written)
		d.want = changed(d.want, append(slices.Clip(path), key), meaning(d.Value(append(slices.Clip(path), from)...)))
	})
}

// Swap exchanges the kth item of the list at a path with the next one. A comment at the end of an item's line moves with it.
func (d *Doc) Swap(k int, path ...any) {
	d.attempt(func() {
		first, second := append(slices.Clip(path), k), append(slices.Clip(path), k+1)
		d.release(first)
		d.release(second)
		parent, _, _ := d.own(path)
		var at [2]span
		for n, e := range parent.value.entries[k : k+2] {
			if at[n] = (span{e.start, e.value.end}); !parent.value.flow {
				at[n].end = d.lineEnd(e.value.end)
			}
		}
		a, b := at[0], at[1]
		d.splice(span{a.start, b.end}, d.text[b.start:b.end]+d.text[a.end:b.start]+d.text[a.start:a.end])
		items := d.Value(path...).([]any)
		items[k], items[k+1] = items[k+1], items[k]
	})
}

func (d *Doc) splice(s span, with string) {
	d.text, d.root = d.text[:s.start]+with+d.text[s.end:], nil
}

// own follows a path as far as it exists, and makes every mapping and list on the way the path's own: no alias, not shared, and
// without a merge key. It returns the last entry, the node that holds it, and the steps taken.
func (d *Doc) own(path []any) (e entry, holder *node, depth int) {
	for {
		if d.root == nil {
			var err error
			if d.root, err = read(d.text); err != nil {
				panic(err)
			}
		}
		e, holder = entry{value: d.root}, nil
		for depth = 0; !d.unshare(e, depth == len(path)); depth++ {
			if depth == len(path) || e.value.find(path[depth]) < 0 {
				return e, holder, depth
			}
			e, holder = e.value.entries[e.value.find(path[depth])], e.value
		}
	}
}

// unshare makes one change towards a value that is its entry's own, and reports whether one was needed.
func (d *Doc) unshare(e entry, last bool) bool {
	switch n := e.value; {
	case n.kind == alias && (!last || n.target.kind == mapping):
		d.splice(n.span, n.target.inline())
	case len(n.aliases) > 0:
		d.moveAnchor(n)
	case n.find(mergeKey) >= 0:
		d.unmerge(e)
	default:
		return false
	}
	return true
}

// release returns the entry at a path that exists, once no alias depends on anything within it.
func (d *Doc) release(path []any) entry {
	for {
		e, _, _ := d.own(path)
		shared := e.value.shared()
		if shared == nil {
			return e
		}
		d.moveAnchor(shared)
	}
}

func (d *Doc) moveAnchor(n *node) {
	d.splice(n.aliases[0].span, "&"+n.anchor+" "+n.inline())
	d.splice(span{len(strings.TrimRight(d.text[:n.mark.start], " ")), n.mark.end}, "")
}

// unmerge writes out what a mapping inherits.
func (d *Doc) unmerge(of entry) {
	n := of.value
	k := n.find(mergeKey)
	if shared := n.entries[k].value.shared(); shared != nil {
		d.moveAnchor(shared)
		return
	}
	var written []string
	for _, e := range n.inherited() {
		written = append(written, e.inline())
	}
	if len(written) == 0 {
		d.cut(of, k)
		return
	}
	d.splice(span{n.entries[k].start, n.entries[k].value.end}, strings.Join(written, d.separator(n)))
}

// indent returns the blanks before the entries of a block.
func (d *Doc) indent(n *node) string {
	first := n.entries[0].start
	return strings.Repeat(" ", first-d.lineStart(first))
}

func (d *Doc) separator(n *node) string {
	if n.flow {
		return ", "
	}
	return "\n" + d.indent(n)
}

func (d *Doc) lineStart(at int) int { return strings.LastIndexByte(d.text[:at], '\n') + 1 }

func (d *Doc) lineEnd(at int) int {
	if k := strings.IndexByte(d.text[at:], '\n'); k >= 0 {
		return at + k
	}
	return len(d.text)
}

func (d *Doc) replace(e entry, written string) {
	n := e.value
	if n.start > e.head && !strings.Contains(d.text[e.head:n.start], "\n") || e.start == e.head {
		d.splice(n.span, written)
		return
	}
	end := d.lineEnd(e.head)
	if _, comment, has := strings.Cut(d.text[e.head:end], "#"); has && n.start > end {
		written += " #" + comment
	}
	d.splice(span{e.head, n.end}, " "+written)
}

// add puts a value into the entry's mapping or list, under the steps that it does not have yet.
func (d *Doc) add(e entry, holder *node, steps []any, value any) {
	for _, step := range slices.Backward(steps) {
		if key, ok := step.(string); ok {
			value = Pairs{{key, value}}
		} else {
			value = []any{value}
		}
	}
	written := inline(value)
	inner := written[1 : len(written)-1]
	switch n := e.value; {
	case len(n.entries) > 0 && n.kind == list && !n.flow:
		d.insert(n, "- "+inner)
	case len(n.entries) > 0:
		d.insert(n, inner)
	case written[0] == '[' && holder != nil && holder.kind == mapping && !holder.flow: // a list that will grow gets a line for each item
		end := d.lineEnd(n.end)
		d.splice(span{end, end}, d.separator(holder)+"  - "+inner)
		d.splice(span{e.head, n.end}, "")
	default:
		d.replace(e, written)
	}
}

// insert adds an entry after the last one.
func (d *Doc) insert(n *node, written string) {
	at := n.entries[len(n.entries)-1].value.end
	if !n.flow {
		at = d.lineEnd(at)
	}
	d.splice(span{at, at}, d.separator(n)+written)
}

// cut removes the kth entry of a mapping or list.
func (d *Doc) cut(of entry, k int) {
	n := of.value
	e := n.entries[k]
	line := d.lineStart(e.start)
	switch {
	case len(n.entries) == 1:
		d.replace(of, (&node{kind: n.kind}).inline())
	case !n.flow && strings.TrimSpace(d.text[line:e.start]) == "":
		d.splice(span{line, min(d.lineEnd(e.value.end)+1, len(d.text))}, "")
	case k+1 < len(n.entries):
		d.splice(span{e.start, n.entries[k+1].start}, "")
	default:
		d.splice(span{n.entries[k-1].value.end, e.value.end}, "")
	}
}
