package textfile

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"

	"hivemesh/alerts"
)

// coercer walks a document together with the type that it is decoded into, and turns scalars into what the type needs.
type coercer struct {
	err error // of the first value that cannot be converted
}

var durationType = reflect.TypeFor[time.Duration]()

// coerce returns n as it has to be decoded into a t.
func (m *coercer) coerce(n ast.Node, t reflect.Type, clock bool) ast.Node {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if m.err != nil || readsItself(t) {
		return n
	}
	switch n := n.(type) {
	case *ast.AnchorNode:
		n.Value = m.coerce(n.Value, t, clock)
	case *ast.MappingNode:
		for _, pair := range n.Values {
			m.pair(pair, t)
		}
	case *ast.MappingValueNode:
		m.pair(n, t)
	case *ast.SequenceNode:
		if t.Kind() == reflect.Slice || t.Kind() == reflect.Array {
			t = t.Elem()
		}
		for k, value := range n.Values {
			n.Values[k] = m.coerce(value, t, clock)
		}
	case ast.ScalarNode:
		return m.scalar(n, t, clock)
	}
	return n
}

// readsItself reports whether a type has its own unmarshaler.
func readsItself(t reflect.Type) bool {
	p := reflect.PointerTo(t)
	return slices.ContainsFunc([]reflect.Type{
		reflect.TypeFor[yaml.NodeUnmarshaler](), reflect.TypeFor[yaml.InterfaceUnmarshaler](), reflect.TypeFor[yaml.BytesUnmarshaler](),
	}, p.Implements)
}

// pair converts a key and its value, in a struct or a map.
func (m *coercer) pair(n *ast.MappingValueNode, t reflect.Type) {
	if n.Key.IsMergeKey() {
		n.Value = m.coerce(n.Value, t, false)
		return
	}
	switch t.Kind() {
	case reflect.Struct:
		if f, ok := fieldOf(t, n.Key.GetToken().Value); ok {
			n.Value = m.coerce(n.Value, f.Type, slices.Contains(options(f), "clock"))
		}
	case reflect.Map:
		if key, ok := n.Key.(ast.ScalarNode); ok {
			if key, ok := m.scalar(key, t.Key(), false).(ast.MapKeyNode); ok {
				n.Key = key
			}
		}
		n.Value = m.coerce(n.Value, t.Elem(), false)
	case reflect.Interface:
		n.Value = m.coerce(n.Value, t, false)
	}
}

func options(f reflect.StructField) []string {
	tag, ok := f.Tag.Lookup("yaml")
	if !ok {
		tag = f.Tag.Get("json")
	}
	return strings.Split(tag, ",")
}

// fieldOf finds the struct field that the library decodes a key into.
func fieldOf(t reflect.Type, key string) (reflect.StructField, bool) {
	for f := range t.Fields() {
		parts := options(f)
		if slices.Contains(parts[1:], "inline") {
			if inner, ok := fieldOf(f.Type, key); ok {
				return inner, true
			}
			continue
		}
		if parts[0] == key || parts[0] == "" && strings.ToLower(f.Name) == key {
			return f, true
		}
	}
	return reflect.StructField{}, false
}

var (
	zeroFirst = regexp.MustCompile(`^[+-]?0\d+$`)
	plusFirst = regexp.MustCompile(`^\+\d+$`)
)

// scalar converts one value. Quoted ones are text already.
func (m *coercer) scalar(n ast.ScalarNode, t reflect.Type, clock bool) ast.Node {
	tk := n.GetToken()
	switch {
	case n.Type() == ast.NullType:
		return n
	case t == durationType:
		return m.duration(n, clock)
	case n.Type() == ast.StringType || n.Type() == ast.LiteralType:
		return n
	case t.Kind() == reflect.String:
		return ast.String(tk)
	case t.Kind() == reflect.Interface && (zeroFirst.MatchString(tk.Value) || plusFirst.MatchString(tk.Value)):
		return ast.String(tk) // numbers are not written like this: it is an id or a telephone number
	case t.Kind() >= reflect.Int && t.Kind() <= reflect.Float64 && zeroFirst.MatchString(tk.Value):
		return ast.String(tk) // 010 means ten; the library would read it as octal
	}
	return n
}

func (m *coercer) duration(n ast.ScalarNode, clock bool) ast.Node {
	d, err := Duration(n.GetToken().Value, clock)
	if err != nil {
		m.err = &valueError{&yaml.SyntaxError{Message: err.Error(), Token: n.GetToken()}, alerts.TextOf(err).Zh}
		return n
	}
	read := ast.String(n.GetToken())
	read.Value = d.String()
	return read
}
