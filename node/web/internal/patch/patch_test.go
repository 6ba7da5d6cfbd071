package patch

import (
	"encoding/json"
	"testing"
)

func TestAPatchNamesWhatChanged(t *testing.T) {
	for _, c := range []struct{ name, from, to, want string }{
		{"nothing", `{"a":[1]}`, `{"a":[1]}`, `[]`},
		{"members", `{"a":1,"b":{"c":"secret"}}`, `{"b":{"c":null},"x/~":2}`,
			`[{"op":"remove","path":"/a"},{"op":"replace","path":"/b/c","value":null},{"op":"add","path":"/x~1~0","value":2}]`},
		{"a window moves on", `[1,2,3,4]`, `[3,4,5]`, `[{"op":"remove","path":"/0"},{"op":"remove","path":"/0"},{"op":"add","path":"/2","value":5}]`},
		{"the last comes first", `[1,2,3,4]`, `[4,1,2,3]`, `[{"op":"add","path":"/0","value":4},{"op":"remove","path":"/4"}]`},
		{"one item in place", `[0,{"words":"a long text that stays as it is, and is not sent again","n":1},2]`, `[0,{"words":"a long text that stays as it is, and is not sent again","n":2},2]`,
			`[{"op":"replace","path":"/1/n","value":2}]`},
		{"another item", `[{"a":1,"b":2}]`, `[{"c":3}]`, `[{"op":"replace","path":"/0","value":{"c":3}}]`},
	} {
		var p Patch
		p.Within("", []byte(c.from), []byte(c.to))
		if got, err := json.Marshal(&p); err != nil || string(got) != c.want {
			t.Errorf("%s: %s, %v", c.name, got, err)
		}
	}
}

func TestAnEmptyListIsAbsent(t *testing.T) {
	var p Patch
	same := func(a, b *int) bool { return *a == *b }
	List(&p, "/a", nil, []int{1}, same)
	List(&p, "/b", []int{1}, nil, same)
	List(&p, "/c", nil, nil, same)
	if got, err := json.Marshal(&p); err != nil || string(got) != `[{"op":"add","path":"/a","value":[1]},{"op":"remove","path":"/b"}]` {
		t.Errorf("%s, %v", got, err)
	}
}
