package numbers

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
)

func TestWhatCountsAsANumber(t *testing.T) {
	for text, want := range map[string][]uint64{
		`13800000001`: {13800000001},
		`"138 0000 0001 138-0000-0002,+86 138 0000 0003"`:            {13800000001, 13800000002, 13800000003},
		`"电话:13800000001\n8613800000002"`:                            {13800000001, 13800000002},
		`"0316-6621234","010 66212345"`:                              {3166621234, 1066212345},
		`{"phone":"6621234"},{"phone":"661"},"+4930123456"`:          {6621234, 661, 4930123456},
		`{"free":13800000001,"lon":116.13800000001}`:                 nil,
		`"at":"2026-11-24T12:00:00+08:00","number":"13800001"`:       nil,
		`"ab13800000001","13800000001f","138000000012","1380000000"`: nil,
		`"131023199001011234"`:                                       nil,
	} {
		if got := In(nil, text); !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v", text, got, want)
		}
	}
}

// BenchmarkIn compares the search with the encoding of the same list of 5,000 people.
func BenchmarkIn(b *testing.B) {
	type person struct {
		ID, Name, Home, Phone string
		Roles                 []string
	}
	var people []person
	for k := range 5000 {
		people = append(people, person{fmt.Sprintf("p-%x", k*7919<<40), fmt.Sprint("村民", k), "xinzhuang", fmt.Sprint(13700000000 + k), []string{"volunteer"}})
	}
	text, _ := json.Marshal(people)
	b.Run("encode", func(b *testing.B) {
		for b.Loop() {
			_, _ = json.Marshal(people)
		}
	})
	b.Run("search", func(b *testing.B) {
		for b.Loop() {
			In(nil, text)
		}
	})
}
