package strict

import (
	"strings"
	"testing"
)

func TestOnlyUnambiguousJSONIsRead(t *testing.T) {
	nested := func(n int) string { return `{"a":` + strings.Repeat("[", n-1) + strings.Repeat("]", n-1) + "}" }
	for text, want := range map[string]string{
		`{"a":1}`: "", nested(maxDepth): "", nested(maxDepth + 1): "nests deeper", `{"a":1,"a":2}`: "twice", `{"a":1}{}`: "something follows",
		"{\"a\":\"\xff\"}": "not UTF-8", `{"a":`: "not complete", `{"b":1}`: "unknown field",
	} {
		var v struct{ A any }
		if err := Decode([]byte(text), &v); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}
