package alerts

import (
	"reflect"
	"slices"
	"testing"
	"time"
)

// A field that SameLine or SameWord overlooked would change without a patch, and without a new digest.
func TestEveryShownFieldOfALineIsCompared(t *testing.T) {
	differsInEachField(t, SameLine)
	differsInEachField(t, SameWord)
}

func differsInEachField[T any](t *testing.T, same func(a, b *T) bool) {
	samples := []any{Hash{1}, uint64(1), true, Stamp(time.Unix(1, 0)), &ShownRef{}, []string{"x"}, &Note{}}
	for _, f := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		if !f.IsExported() {
			continue
		}
		var a, b T
		field := reflect.ValueOf(&b).Elem().FieldByIndex(f.Index)
		if k := slices.IndexFunc(samples, func(v any) bool { return reflect.TypeOf(v).AssignableTo(f.Type) }); k >= 0 {
			field.Set(reflect.ValueOf(samples[k]))
		} else {
			field.SetString("x")
		}
		if same(&a, &b) || !same(&b, &b) {
			t.Errorf("%T.%s is not compared", a, f.Name)
		}
	}
}

func TestEarlierSaysWhatItsPagesWouldTell(t *testing.T) {
	var lines []ShownLine
	add := func(n int, by PersonID, verdict Code, b Body) {
		for range n {
			lines = append(lines, ShownLine{Index: uint64(len(lines) + 1), Kind: b.Kind(), By: by, Verdict: verdict, Body: b})
		}
	}
	add(1, "kiosk", Accepted, &Raised{})
	add(1, "kiosk", Accepted, &Note{Words: DangerNote})
	add(1, "zhou", Accepted, &Note{Words: DangerNote})
	add(1, "zhou", Accepted, &Feedback{Done: "mended"})
	add(2, "zhou", Accepted, &Feedback{})
	add(1, "li", Accepted, &Merged{})
	add(3, "", Accepted, &Receipts{})
	add(5, "li", Stale, &Note{})
	add(50, "li", Accepted, &Clue{})
	p := InPages(Shown{ShownFull: &ShownFull{RaisedBy: "kiosk", Timeline: lines}}, nil)
	var facts []uint64
	for _, l := range p.Earlier.Facts {
		facts = append(facts, l.Index)
	}
	if e := p.Earlier; len(p.Timeline) != 25 || len(e.Timeline) != 2 || e.AfterMerge != 30 || !slices.Equal(facts, []uint64{1, 2, 4, 6, 7}) ||
		!reflect.DeepEqual(e.SaidBy, map[PersonID]int{"kiosk": 1, "zhou": 4, "li": 25}) {
		t.Errorf("%d lines, %d pages, %d after the merge, facts %v, said by %v", len(p.Timeline), len(e.Timeline), e.AfterMerge, facts, e.SaidBy)
	}
}
