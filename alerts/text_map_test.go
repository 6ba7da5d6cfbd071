package alerts

import (
	"reflect"
	"strings"
	"testing"
)

// Fields of types like PersonID are passed over when texts are looked for. One that is to hold a text would stay in the record.
func TestEveryTextIsAPlainString(t *testing.T) {
	var walk func(of reflect.Type, path string, held bool)
	walk = func(of reflect.Type, path string, held bool) {
		of = contentType(of)
		if held && of.Kind() == reflect.String && of != stringType {
			t.Errorf("%s is held as a text, but is a %s", path, of)
		}
		if of.Kind() != reflect.Struct {
			return
		}
		for f := range of.Fields() {
			if f.IsExported() {
				walk(f.Type, path+"."+f.Name, held || f.Tag.Get("held") != "")
			}
		}
	}
	for _, row := range kindTable {
		walk(reflect.TypeOf(row.body()), string(row.kind), false)
	}
}

func TestTextRefHasOneSpelling(t *testing.T) {
	ref := TextRef{Hash{1, 2, 3}, 12}
	right := ref.String()
	if got, ok := parseTextRef(right); !ok || got != ref {
		t.Fatalf("%s is read as %v, %t", right, got, ok)
	}
	for _, change := range [][2]string{{":12", ":012"}, {":12", ":+12"}, {":12", ":-1"}, {":12", ""}, {"A:", "B:"}, {"A:", "\n:"}, {"A:", "A\n:"}, {"A:", "AA:"}} {
		wrong := strings.Replace(right, change[0], change[1], 1)
		if _, ok := parseTextRef(wrong); ok {
			t.Errorf("%q is read as a reference", wrong)
		}
	}
}
