package web

import (
	"reflect"
	"strings"

	"hivemesh/node/textfile"
)

// cleanTexts applies textfile.Clean to the strings in whatever v points to. Every JSON body passes it before it is checked, so a
// required text cannot be blank.
func cleanTexts(v any) { cleanTextsIn(reflect.ValueOf(v)) }

func cleanTextsIn(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		cleanTextsIn(v.Elem())
	case reflect.Interface:
		if !v.IsNil() {
			v.Set(cleaned(v.Elem()))
		}
	case reflect.Struct:
		for k := range v.NumField() {
			f := v.Type().Field(k)
			if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); f.IsExported() && !verbatim(name) { // a time.Time has unexported strings
				cleanTextsIn(v.Field(k))
			}
		}
	case reflect.Slice:
		if kind := v.Type().Elem().Kind(); kind == reflect.Uint8 {
			return
		}
		for k := range v.Len() {
			cleanTextsIn(v.Index(k))
		}
	case reflect.Map:
		for _, k := range v.MapKeys() {
			if !verbatim(k.String()) {
				v.SetMapIndex(k, cleaned(v.MapIndex(k)))
			}
		}
	case reflect.String:
		v.SetString(textfile.Clean(v.String()))
	}
}

// cleaned is for what cannot be changed in its place.
func cleaned(v reflect.Value) reflect.Value {
	out := reflect.New(v.Type()).Elem()
	out.Set(v)
	cleanTextsIn(out)
	return out
}

// verbatim reports whether a field of that name must arrive as it was sent: a password, or the text of a whole file.
func verbatim(name string) bool { return strings.HasSuffix(name, "password") || name == "text" }
