package web

import (
	"reflect"
	"strings"
	"unicode"
)

// blankToEmpty replaces strings of white space by "" in whatever v points to, so that required texts cannot be blank.
func blankToEmpty(v any) { blankToEmptyIn(reflect.ValueOf(v)) }

func blankToEmptyIn(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		if !v.IsNil() {
			blankToEmptyIn(v.Elem())
		}
	case reflect.Struct:
		for k := range v.NumField() {
			if v.Type().Field(k).IsExported() { // a time.Time has unexported strings
				blankToEmptyIn(v.Field(k))
			}
		}
	case reflect.Slice:
		if kind := v.Type().Elem().Kind(); kind == reflect.Uint8 {
			return
		}
		for k := range v.Len() {
			blankToEmptyIn(v.Index(k))
		}
	case reflect.Map:
		for _, k := range v.MapKeys() {
			if at := v.MapIndex(k); at.Kind() == reflect.String && isBlank(at.String()) {
				v.SetMapIndex(k, reflect.Zero(at.Type()))
			}
		}
	case reflect.String:
		if v.CanSet() && v.Len() > 0 && isBlank(v.String()) {
			v.SetString("")
		}
	}
}

// isBlank reports whether s has no visible characters. Copied text often contains zero-width ones.
func isBlank(s string) bool {
	return strings.TrimFunc(s, func(c rune) bool { return unicode.IsSpace(c) || unicode.In(c, unicode.Cc, unicode.Cf) }) == ""
}
