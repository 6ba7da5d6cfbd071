package alerts

import (
	"strings"
	"unicode"
)

// nameDots are what keyboards and encodings give for the · between the parts of a name.
const nameDots = "•‧・･∙⋅●.．"

// NameKey returns a person's name without blanks, and with one kind of dot. People with the same key are namesakes: lists pad 王强 to
// 王　强, and write 阿某·买某 as 阿某•买某.
func NameKey(name string) string {
	return strings.Map(func(c rune) rune {
		switch {
		case c >= '一' && c <= '鿿': // nearly all, and a search reads every name
			return c
		case unicode.IsSpace(c):
			return -1
		case strings.ContainsRune(nameDots, c):
			return '·'
		}
		return c
	}, name)
}
