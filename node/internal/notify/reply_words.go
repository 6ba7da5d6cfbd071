package notify

import (
	"regexp"
	"strings"
	"unicode"
)

// plainReply matches a text that only acknowledges or answers, such as 好的谢谢 or 1马上到. One other character makes it news:
// 不好了 and 我不行了 are calls for help.
var plainReply = regexp.MustCompile(`^回?(\d?[12])?(我?(好|行|嗯|哦|ok|收到|知道|明白|了解|可以|没问题|谢谢[你您]?|多谢|辛苦|去不了|不去|去|(马上|这就)[到去来]|在路上|到了|来了)[的了啦啊呀吧]?)+$`)

func isPlainReply(text string) bool { return plainReply.MatchString(strings.ToLower(bare(text))) }

// bare returns a text without blanks and punctuation, and with plain digits.
func bare(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r >= '０' && r <= '９':
			return r - '０' + '0'
		case unicode.IsSpace(r), unicode.IsPunct(r):
			return -1
		}
		return r
	}, text)
}

// readReply returns the code, 0 if there is none, and whether the writer is going.
func readReply(text string) (code int, going, ok bool) {
	text = strings.TrimPrefix(bare(text), "回")
	words := strings.TrimLeft(text, "0123456789")
	digits := strings.TrimSuffix(text, words)
	said, known := map[string]byte{"我去": '1', "去": '1', "去不了": '2', "我去不了": '2', "不去": '2'}[words]
	if digits == "" {
		return 0, said == '1', known
	}
	last := digits[len(digits)-1]
	if len(digits) > 3 || last != '1' && last != '2' || words != "" && said != last {
		return 0, false, false
	}
	for _, d := range digits[:len(digits)-1] {
		code = code*10 + int(d-'0')
	}
	return code, last == '1', true
}
