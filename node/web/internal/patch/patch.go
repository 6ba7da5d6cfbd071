// Package patch writes the JSON Patch (RFC 6902) that turns one document into another, with the operations add, remove and
// replace. It knows nothing of what the documents mean, and never applies a patch.
//
// The rule to keep: a patch contains no value of the old document, which its reader may no longer be allowed to see.
package patch

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// lookAhead is how far from a difference two lists are searched for where they agree again. Beyond it the patch is still
// right, only longer.
const lookAhead = 100

// Patch collects operations. The zero value changes nothing.
type Patch struct {
	ops []byte // each with a comma before it
	err error
}

// MarshalJSON returns the operations, or the first error in making them.
func (p *Patch) MarshalJSON() ([]byte, error) {
	return slices.Concat([]byte("["), bytes.TrimPrefix(p.ops, []byte(",")), []byte("]")), p.err
}

func (p *Patch) op(op, path string, value []byte) {
	p.ops = append(append(append(p.ops, `,{"op":"`...), op...), `","path":`...)
	p.ops = append(p.ops, p.encode(path)...)
	if value != nil {
		p.ops = append(append(p.ops, `,"value":`...), value...)
	}
	p.ops = append(p.ops, '}')
}

func (p *Patch) encode(v any) []byte {
	b, err := json.Marshal(v)
	p.check(err)
	return b
}

func (p *Patch) check(err error) {
	if p.err == nil {
		p.err = err
	}
}

// Within adds what turns one JSON value at path into another. Objects and lists are changed in place, never replaced.
func (p *Patch) Within(path string, from, to json.RawMessage) {
	switch {
	case bytes.Equal(from, to):
	case opens(from, '{') && opens(to, '{'):
		p.object(path, from, to)
	case opens(from, '[') && opens(to, '['):
		var a, b []json.RawMessage
		p.check(json.Unmarshal(from, &a))
		p.check(json.Unmarshal(to, &b))
		items(p, path, a, b, func(x, y *json.RawMessage) bool { return bytes.Equal(*x, *y) })
	default:
		p.op("replace", path, to)
	}
}

func opens(value []byte, with byte) bool { return len(value) > 0 && value[0] == with }

func (p *Patch) object(path string, from, to []byte) {
	var a, b map[string]json.RawMessage
	p.check(json.Unmarshal(from, &a))
	p.check(json.Unmarshal(to, &b))
	member := func(key string) string {
		return path + "/" + strings.ReplaceAll(strings.ReplaceAll(key, "~", "~0"), "/", "~1")
	}
	for _, key := range slices.Sorted(maps.Keys(a)) {
		if b[key] == nil {
			p.op("remove", member(key), nil)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(b)) {
		if a[key] == nil {
			p.op("add", member(key), b[key])
		} else {
			p.Within(member(key), a[key], b[key])
		}
	}
}

// List adds what turns one list at path into another, and encodes only the items that differ. The documents leave out a
// list that is empty. same may fail to see that two items are equal, but never the reverse.
func List[T any](p *Patch, path string, from, to []T, same func(a, b *T) bool) {
	switch {
	case len(from) == 0 && len(to) > 0:
		p.op("add", path, p.encode(to))
	case len(from) > 0 && len(to) == 0:
		p.op("remove", path, nil)
	default:
		items(p, path, from, to, same)
	}
}

func items[T any](p *Patch, path string, a, b []T, same func(a, b *T) bool) {
	for len(a) > 0 && len(b) > 0 && same(&a[len(a)-1], &b[len(b)-1]) {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	at := 0
	here := func() string { return path + "/" + strconv.Itoa(at) }
	for len(a) > 0 || len(b) > 0 {
		if len(a) > 0 && len(b) > 0 && same(&a[0], &b[0]) {
			a, b, at = a[1:], b[1:], at+1
			continue
		}
		gone, come := untilAgreed(a, b, same)
		for ; gone > 0 && come > 0; gone, come = gone-1, come-1 {
			p.item(here(), p.encode(&a[0]), p.encode(&b[0]))
			a, b, at = a[1:], b[1:], at+1
		}
		for range gone {
			p.op("remove", here(), nil)
		}
		for k := range come {
			p.op("add", here(), p.encode(&b[k]))
			at++
		}
		a, b = a[gone:], b[come:]
	}
}

// untilAgreed returns how many items to pass in two lists that begin differently: some were changed, removed or added.
func untilAgreed[T any](a, b []T, same func(a, b *T) bool) (inA, inB int) {
	if len(a) == 0 || len(b) == 0 {
		return len(a), len(b)
	}
	for d := 1; d < min(lookAhead, max(len(a), len(b))); d++ {
		switch {
		case d < len(a) && d < len(b) && same(&a[d], &b[d]):
			return d, d
		case d < len(a) && same(&a[d], &b[0]):
			return d, 0
		case d < len(b) && same(&a[0], &b[d]):
			return 0, d
		}
	}
	return 1, 1
}

// item changes an item of a list in place, or replaces it if that is shorter.
func (p *Patch) item(path string, from, to []byte) {
	before := len(p.ops)
	if p.Within(path, from, to); len(p.ops)-before > len(path)+len(to) {
		p.ops = p.ops[:before]
		p.op("replace", path, to)
	}
}
