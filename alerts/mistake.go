package alerts

import (
	"fmt"
	"slices"
	"strings"
)

// Textf formats a text in both languages. Both formats take the same arguments; one that is a Text or an error appears in the
// format's language.
func Textf(zh, en string, args ...any) Text {
	zhArgs, enArgs := slices.Clone(args), slices.Clone(args)
	for k, a := range args {
		if err, ok := a.(error); ok {
			a = TextOf(err)
		}
		if t, ok := a.(Text); ok {
			zhArgs[k], enArgs[k] = t.Zh, t.En
		}
	}
	return Text{Zh: fmt.Sprintf(zh, zhArgs...), En: fmt.Sprintf(en, enArgs...)}
}

// Mistake is an error in what somebody typed or uploaded. It says in both languages what is wrong, where, and what to do.
type Mistake struct {
	Text   Text
	causes []error
}

// Mistakef returns a *Mistake formatted as by Textf. It wraps the errors among the arguments.
func Mistakef(zh, en string, args ...any) error {
	m := &Mistake{Text: Textf(zh, en, args...)}
	for _, a := range args {
		if err, ok := a.(error); ok {
			m.causes = append(m.causes, err)
		}
	}
	return m
}

func (m *Mistake) Error() string { return m.Text.En }

// Chinese returns the error's text in Chinese.
func (m *Mistake) Chinese() string { return m.Text.Zh }

func (m *Mistake) Unwrap() []error { return m.causes }

// TextOf returns an error in both languages. In the Chinese text, every error within it that has a method Chinese is replaced by
// that; the rest stays English.
func TextOf(err error) Text { return Text{Zh: chineseOf(err), En: err.Error()} }

func chineseOf(err error) string {
	var within []error
	switch e := err.(type) {
	case interface{ Chinese() string }:
		return e.Chinese()
	case interface{ Unwrap() []error }:
		within = e.Unwrap()
	case interface{ Unwrap() error }:
		within = []error{e.Unwrap()}
	}
	var zh strings.Builder
	rest := err.Error()
	for _, inner := range within {
		if inner == nil {
			continue
		}
		if before, after, found := strings.Cut(rest, inner.Error()); found {
			zh.WriteString(before + chineseOf(inner))
			rest = after
		}
	}
	return zh.String() + rest
}
