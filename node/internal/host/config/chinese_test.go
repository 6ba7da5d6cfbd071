package config

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// inChinese matches a mistake whose place, if it has one, is followed by Chinese. english matches what must not be left in it.
var inChinese, english = regexp.MustCompile(`^([^：]*：)?[^：]*\p{Han}`), regexp.MustCompile(`[a-z]{2,} [a-z]{2,}|%!`)

// spoil gives each value within v one wrong value after another, and calls try with each. Of the values that stand at the same place
// in different rows it takes only the first few.
func spoil(v reflect.Value, place string, tried map[string]int, try func()) {
	if tried[place]++; v.Kind() != reflect.Struct && tried[place] > 6 {
		return
	}
	was := reflect.New(v.Type()).Elem()
	was.Set(v)
	for _, wrong := range wrongValues(was) {
		v.Set(wrong)
		try()
	}
	v.Set(was)
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			spoil(v.Elem(), place+"*", tried, try)
		}
	case reflect.Struct:
		for f, value := range v.Fields() {
			if f.IsExported() {
				spoil(value, place+"."+f.Name, tried, try)
			}
		}
	case reflect.Slice:
		for k := range v.Len() {
			spoil(v.Index(k), place+"[]", tried, try)
		}
	case reflect.Map:
		for _, key := range sortedKeys(v) {
			value := reflect.New(v.Type().Elem()).Elem()
			value.Set(v.MapIndex(key))
			spoil(value, place+"{}", tried, func() { v.SetMapIndex(key, value); try() })
			v.SetMapIndex(key, value)
		}
	}
}

func sortedKeys(m reflect.Value) []reflect.Value {
	keys := m.MapKeys()
	slices.SortFunc(keys, func(a, b reflect.Value) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
	return keys
}

// wrongValues returns what might be written instead of v. Lists and tables are emptied, or get more rows.
func wrongValues(v reflect.Value) []reflect.Value {
	t := v.Type()
	out := []reflect.Value{reflect.Zero(t)}
	add := func(values ...any) {
		for _, x := range values {
			out = append(out, reflect.ValueOf(x).Convert(t))
		}
	}
	switch {
	case t.Kind() == reflect.Bool:
		add(true)
	case t.Kind() == reflect.String:
		add("Nothing", "admin", "village", "corrected", strings.Repeat("长", 2001))
	case v.CanInt(), v.CanFloat():
		add(-1, 1, 99, int64(400*24*time.Hour))
	case t.Kind() == reflect.Slice:
		for _, row := range wrongValues(reflect.Zero(t.Elem())) {
			out = append(out, reflect.Append(v.Slice3(0, v.Len(), v.Len()), row))
		}
		if many := v.Slice3(0, v.Len(), v.Len()); v.Len() > 0 {
			for many.Len() <= max(v.Len(), 30) {
				many = reflect.Append(many, v.Index(0))
			}
			out = append(out, many)
		}
	case t.Kind() == reflect.Map:
		for _, key := range wrongValues(reflect.Zero(t.Key())) {
			more := reflect.MakeMap(t)
			more.SetMapIndex(key, reflect.Zero(t.Elem()))
			for k, row := range v.Seq2() {
				more.SetMapIndex(k, row)
			}
			out = append(out, more)
		}
	}
	return out
}

// wantChinese spoils what v points to, and wants every mistake that check finds in Chinese.
func wantChinese(t *testing.T, v any, least int, check func() error) {
	t.Helper()
	if err := check(); err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	spoil(reflect.ValueOf(v).Elem(), "", map[string]int{}, func() {
		err := check()
		if err == nil {
			return
		}
		for line := range strings.SplitSeq(alerts.TextOf(err).Zh, "\n") {
			if !seen[line] && (!inChinese.MatchString(line) || english.MatchString(line)) {
				t.Errorf("not in Chinese: %.200s", line)
			}
			seen[line] = true
		}
	})
	if len(seen) < least {
		t.Errorf("only %d mistakes were provoked", len(seen))
	}
}

func TestEveryMistakeInTheRulesIsSaidInChinese(t *testing.T) {
	r, err := ParseRules([]byte(strings.Replace(string(configs.Rules), "\nrounds: []", `
controller: {name: {zh: 县公安局, en: County police}, contact: "110"}
rounds:
  - {id: daily, category: inspection, grid: dongcun, words: 巡河, every: 1, at: 8h, roster: post}
  - {id: weekly, category: inspection, grid: dongcun, words: 巡街, on: [mon], at: 8h, turn: [grid_worker]}`, 1)), false)
	if err != nil {
		t.Fatal(err)
	}
	// These few have everything that a category can have, and are checked sooner than all.
	maps.DeleteFunc(r.Categories, func(id string, _ alerts.Category) bool {
		return !slices.Contains([]string{"abduction", "dispute", "domestic_violence", "inspection", "test", "violence"}, id)
	})
	r.Alike, r.Tallies = [][]string{{"dispute", "domestic_violence"}}, r.Tallies[:3]
	wantChinese(t, r, 500, func() error { return errors.Join(r.Check(), r.CheckPlausible()) })
}

func TestEveryMistakeInTheCountyFileIsSaidInChinese(t *testing.T) {
	c, err := LoadCounty("")
	if err != nil {
		t.Fatal(err)
	}
	rules, err := LoadRules("")
	if err != nil {
		t.Fatal(err)
	}
	wantChinese(t, c, 50, func() error { return errors.Join(c.Check(), c.CheckPlaces(), c.CheckRoles(rules)) })
}
