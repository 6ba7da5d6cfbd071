package yamledit

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"
)

// Pairs is a mapping whose keys keep their order.
type Pairs []Pair

// Pair is a key and its value.
type Pair struct {
	Key   string
	Value any
}

var (
	// plain matches text that needs no quotation marks, in brackets or outside; lengths of time are such text.
	plain = regexp.MustCompile(`^(\pL([\pL\pN_ 、，。；！？（）“”-]*[\pL\pN_。！？）”])?|(\d+[hms])+)$`)
	// reserved are words that some version of YAML does not read as text.
	reserved = []string{"null", "true", "false", "yes", "no", "on", "off", "y"}
	bareKey  = regexp.MustCompile(`^(<<|on|[1-9]\d{0,8})$`)
)

func quote(s string) string {
	switch {
	case plain.MatchString(s) && !slices.Contains(reserved, strings.ToLower(s)):
		return s
	case strings.ContainsFunc(s, func(r rune) bool { return !strconv.IsPrint(r) }):
		return strconv.Quote(s)
	}
	return "'" + strings.ReplaceAll(s, "'", "''") + "'"
}

func quoteKey(key string) string {
	if bareKey.MatchString(key) {
		return key
	}
	return quote(key)
}

// inline writes a value in flow style.
func inline(value any) string {
	var parts []string
	switch v := value.(type) {
	case string:
		return quote(v)
	case []any:
		for _, item := range v {
			parts = append(parts, inline(item))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case Pairs:
		for _, p := range v {
			parts = append(parts, quoteKey(p.Key)+": "+inline(p.Value))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	return fmt.Sprint(value)
}

// meaning returns a copy of a value that shares nothing, and consists of map[string]any, []any, string and nil.
func meaning(value any) any {
	switch v := value.(type) {
	case nil:
		return nil
	case []any:
		out := make([]any, len(v))
		for k, item := range v {
			out[k] = meaning(item)
		}
		return out
	case map[string]any:
		out := map[string]any{}
		for key, item := range v {
			out[key] = meaning(item)
		}
		return out
	case Pairs:
		out := map[string]any{}
		for _, p := range v {
			out[p.Key] = meaning(p.Value)
		}
		return out
	}
	return fmt.Sprint(value)
}

func meaningOf(text string) (any, error) {
	var v any
	err := yaml.Unmarshal([]byte(text), &v)
	return meaning(v), err
}

// removed is the value with which changed deletes.
type removed struct{}

// changed returns a meaning with another value at a path. It reuses in.
func changed(in any, path []any, value any) any {
	if len(path) == 0 {
		return value
	}
	gone := len(path) == 1 && value == any(removed{})
	if k, indexed := path[0].(int); indexed {
		items, _ := in.([]any)
		switch {
		case gone:
			return slices.Delete(items, k, k+1)
		case k >= len(items):
			return append(items, changed(nil, path[1:], value))
		}
		items[k] = changed(items[k], path[1:], value)
		return items
	}
	key := fmt.Sprint(path[0])
	keys, _ := in.(map[string]any)
	if keys == nil {
		keys = map[string]any{}
	}
	if keys[key] = changed(keys[key], path[1:], value); gone {
		delete(keys, key)
	}
	return keys
}
