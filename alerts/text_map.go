package alerts

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
)

// textFunc says what stands in the place of s, a text of that field and with those holders.
type textFunc func(field string, held Holders, s string) string

// mapTexts is v with f applied to each of its texts, in a fixed order. What is not changed is shared with v.
func mapTexts[T any](v T, f textFunc) T {
	if out, changed := (textMapper{f: f}).value(reflect.ValueOf(&v).Elem(), "", ""); changed {
		return out.Interface().(T)
	}
	return v
}

// textMapper applies f to the texts of a value.
type textMapper struct {
	f textFunc
	// refs: only references are looked for. f is told no field, and events without any are passed over.
	refs bool
}

// textField is a field of a struct that texts may be in.
type textField struct {
	index int
	name  string  // in JSON; empty: that of what contains it
	held  Holders // by its tag
}

// textFields are those fields of all structs that incidents and events are made of. They are read once, since a station looks through
// an incident with each change of it.
var textFields = planTextFields()

var (
	stringType   = reflect.TypeFor[string]()
	placeType    = reflect.TypeFor[Place]()
	placeGrid, _ = placeType.FieldByName("Grid")
	eventType    = reflect.TypeFor[Event]()
	eventRaw, _  = eventType.FieldByName("Raw")
)

func planTextFields() map[reflect.Type][]textField {
	plan := map[reflect.Type][]textField{}
	planStructs(plan, reflect.TypeFor[Incident]())
	for _, row := range kindTable {
		planStructs(plan, reflect.TypeOf(row.body()))
	}
	return plan
}

func planStructs(plan map[reflect.Type][]textField, t reflect.Type) {
	t = contentType(t)
	if t.Kind() != reflect.Struct || plan[t] != nil {
		return
	}
	plan[t] = textFieldsOf(t)
	for _, f := range plan[t] {
		planStructs(plan, t.Field(f.index).Type)
	}
}

// contentType is what a type points to, or has many of.
func contentType(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice || t.Kind() == reflect.Map {
		t = t.Elem()
	}
	return t
}

func textFieldsOf(t reflect.Type) []textField {
	out := []textField{}
	for k := range t.NumField() {
		f := t.Field(k)
		if f.IsExported() && mayHaveText(f.Type, nil) {
			out = append(out, textField{k, fieldName("", f), Holders(f.Tag.Get("held"))})
		}
	}
	return out
}

// mayHaveText reports whether a value of type t can contain a text. A text is a plain string: ids, kinds and the like have
// types of their own. within are the structs that contain t.
func mayHaveText(t reflect.Type, within []reflect.Type) bool {
	t = contentType(t)
	if t.Kind() != reflect.Struct {
		return t == stringType || t.Kind() == reflect.Interface
	}
	if slices.Contains(within, t) {
		return false
	}
	for f := range t.Fields() {
		if f.IsExported() && mayHaveText(f.Type, append(within, t)) {
			return true
		}
	}
	return false
}

func (m textMapper) value(v reflect.Value, field string, held Holders) (_ reflect.Value, changed bool) {
	switch v.Kind() {
	case reflect.String:
		if held == "" || v.Len() == 0 {
			return v, false
		}
		s := m.f(field, held, v.String())
		if s == v.String() {
			return v, false
		}
		out := reflect.New(v.Type()).Elem()
		out.SetString(s)
		return out, true
	case reflect.Pointer, reflect.Interface:
		if v.IsNil() {
			return v, false
		}
		to, changed := m.value(v.Elem(), field, held)
		if !changed || v.Kind() == reflect.Interface {
			return to, changed
		}
		if to.CanAddr() { // it is a copy already
			return to.Addr(), true
		}
		out := reflect.New(v.Type().Elem())
		out.Elem().Set(to)
		return out, true
	case reflect.Struct:
		return m.structure(v, field, held)
	case reflect.Slice:
		return m.slice(v, field, held)
	case reflect.Map:
		return m.mapping(v, field, held)
	}
	return v, false
}

// fieldName names a field as its JSON does, with the names of what contains it.
func fieldName(in string, f reflect.StructField) string {
	name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	if f.Anonymous {
		name = ""
	}
	return joinNames(in, name)
}

func joinNames(in, name string) string {
	switch {
	case name == "":
		return in
	case in == "":
		return name
	}
	return in + "." + name
}

func (m textMapper) structure(v reflect.Value, field string, held Holders) (_ reflect.Value, changed bool) {
	t := v.Type()
	if m.refs && t == eventType && !hasTextRef(v.FieldByIndex(eventRaw.Index).Bytes()) {
		return v, false
	}
	if t == placeType && strings.Contains(v.FieldByIndex(placeGrid.Index).String(), exactMark) {
		return reflect.ValueOf(m.coarsePlace(v.Interface().(Place), field, held)), true
	}
	fields, planned := textFields[t]
	if !planned {
		fields = textFieldsOf(t)
	}
	out := v
	for _, f := range fields {
		of, name, by := v.Field(f.index), "", held
		if f.held != "" && (held == "" || held == anyText) {
			by = f.held
		}
		if of.Kind() == reflect.String && (by == "" || of.Len() == 0) { // as most are: no name is made for it
			continue
		}
		if !m.refs {
			name = joinNames(field, f.name)
		}
		to, is := m.value(of, name, by)
		if !is {
			continue
		}
		if !changed {
			out, changed = reflect.New(t).Elem(), true
			out.Set(v)
		}
		out.Field(f.index).Set(to)
	}
	return out, changed
}

// hasTextRef reports whether an event may have references to texts. One without bytes has not been signed yet.
func hasTextRef(raw []byte) bool { return len(raw) == 0 || bytes.Contains(raw, []byte(textRefPrefix)) }

func (m textMapper) slice(v reflect.Value, field string, held Holders) (_ reflect.Value, changed bool) {
	if v.Type().Elem().Kind() == reflect.Uint8 {
		return v, false
	}
	out := v
	for k := range v.Len() {
		to, is := m.value(v.Index(k), field, held)
		if !is {
			continue
		}
		if !changed {
			out, changed = reflect.MakeSlice(v.Type(), v.Len(), v.Len()), true
			reflect.Copy(out, v)
		}
		out.Index(k).Set(to)
	}
	return out, changed
}

func (m textMapper) mapping(v reflect.Value, field string, held Holders) (_ reflect.Value, changed bool) {
	if v.Len() == 0 || contentType(v.Type().Elem()).Kind() < reflect.Array { // numbers
		return v, false
	}
	out := v
	keys := v.MapKeys()
	if v.Type().Key().Kind() == reflect.String {
		slices.SortFunc(keys, func(a, b reflect.Value) int { return strings.Compare(a.String(), b.String()) })
	}
	for _, key := range keys {
		name := field
		if key.Kind() == reflect.String && !m.refs {
			name += "." + key.String()
		}
		to, is := m.value(v.MapIndex(key), name, held)
		if !is {
			continue
		}
		if !changed {
			out, changed = reflect.MakeMapWithSize(v.Type(), v.Len()), true
			for _, k := range keys {
				out.SetMapIndex(k, v.MapIndex(k))
			}
		}
		out.SetMapIndex(key, to)
	}
	return out, changed
}
