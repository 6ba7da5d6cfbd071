package textfile

import (
	"strings"
	"unicode"
)

// Clean returns what a person typed or pasted without the characters that a terminal, a modem or a screen would obey or hide:
// control characters, marks of direction and zero-width spaces. Every line end becomes \n, and tabs stay. So do joiners, which
// emoji, Mongolian and Uyghur need. A text in which nothing can be seen becomes "".
func Clean(s string) string {
	if !strings.ContainsFunc(s, visible) {
		return ""
	}
	return strings.Map(func(c rune) rune {
		switch {
		case c == '\t':
		case strings.ContainsRune("\n\r\v\f\u0085\u2028\u2029", c):
			return '\n'
		case unicode.In(c, unicode.Cc, unicode.Bidi_Control), strings.ContainsRune("\u200B\u2060\uFEFF", c):
			return -1
		}
		return c
	}, strings.ReplaceAll(s, "\r\n", "\n"))
}

func visible(c rune) bool {
	const blankBraille = '\u2800'
	return c != blankBraille &&
		!unicode.In(c, unicode.White_Space, unicode.Cc, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point)
}
