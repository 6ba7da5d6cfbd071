package notify

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"
)

// choice is one of the two answers that every question has.
type choice int

const (
	unsaid choice = iota
	yes
	no
)

// reply is what a text says, whatever its writer was asked.
type reply struct {
	code   int    // of an alarm; 0: none
	digit  choice // 1 or 2
	goes   choice // 我去 or 去不了, which answer an alarm
	here   choice // 收到 or 不在, which answer a warning
	agrees bool   // it begins with 好的, 马上落实 or the like
	more   bool   // it has other words too, or none at all
}

// The words that tell a desk nothing. One other character makes a clause news: 不好了 and 我不行了 are calls for help.
const (
	agreeing = `(?:我?(?:好|行|ok|知道|明白|了解|可以|没问题|(?:马上|立即|立刻|这就)去?(?:落实|安排|通知|传达|组织|转移|执行|办))[的了啦啊呀吧]?)`
	polite   = `(?:，|` + agreeing + `|我?(?:嗯|哦|谢谢[你您]?|多谢|辛苦|(?:马上|这就)[到去来]|在路上|到了|来了)[的了啦啊呀吧]?)*`
)

var (
	// answerClauses matches the whole clauses with which a text begins, as far as they are an answer or polite.
	answerClauses = regexp.MustCompile(`^，*回?(?:(?P<code>\d{0,2})(?P<digit>[12]))?(?P<agrees>` + agreeing + `)?` + polite +
		`(?P<here>(?:(?:我|[我本]村)?已?收到[了啦]?，?)+)?` + polite +
		`(?:(?:(?P<goes>我?去)|(?P<stays>我?(?:去不了|不去))|(?P<away>[我人]?不在(?:村[里子上]?|家)?))[的了啦啊呀吧]?)?` + polite + `(?:，|$)`)
	// awayLater matches a writer who says further on that he is not there.
	awayLater = regexp.MustCompile(`(?:我|本人|但是?|可是|不过)(?:现在|今天|今晚|人){0,2}不在(?:村|家|，|$)`)
	// endsClause matches the answers that stand even if their writer goes on without a comma.
	endsClause = regexp.MustCompile(`收到[了啦]?|不在村[里子上]?`)
)

// readReply reads a text. names are those with which its writer may sign: his own and his villages'.
func readReply(text string, names ...string) reply {
	for _, name := range names {
		text = strings.ReplaceAll(text, name, "")
	}
	asks := strings.ContainsAny(text, "?？")
	text = endsClause.ReplaceAllString(strings.Map(plainRune, text), "$0，")
	found := answerClauses.FindStringSubmatch(text)
	if found == nil || strings.Trim(found[0], "，回") == "" {
		return reply{more: true}
	}
	part := func(name string) string { return found[answerClauses.SubexpIndex(name)] }
	either := func(yesPart, noPart string) choice {
		switch {
		case part(noPart) != "":
			return no
		case part(yesPart) != "":
			return yes
		}
		return unsaid
	}
	r := reply{
		digit: map[string]choice{"1": yes, "2": no}[part("digit")], goes: either("goes", "stays"), here: either("here", "away"),
		agrees: part("agrees") != "", more: found[0] != text || asks,
	}
	if awayLater.MatchString(text) {
		r.here = no
	}
	r.code, _ = strconv.Atoi(part("code")) // 0 without one
	if r.digit != unsaid && r.goes != unsaid && r.digit != r.goes {
		return reply{more: true}
	}
	return r
}

// plainRune gives digits, letters and the ends of clauses one form, and drops blanks and other punctuation. A point or 、 ends
// no clause: 1.5米 and 1、河堤 are no answers.
func plainRune(r rune) rune {
	switch {
	case r >= '０' && r <= '９':
		return r - '０' + '0'
	case strings.ContainsRune("，,。！!；;~～\n", r):
		return '，'
	case unicode.IsSpace(r), unicode.IsPunct(r), strings.ContainsRune("👌👍🙏🤝✅\ufe0f", r):
		return -1
	}
	return unicode.ToLower(r)
}

// onlyPolite reports whether a text acknowledges a message and says nothing else.
func (r reply) onlyPolite() bool {
	return !r.more && max(r.digit, r.goes) == unsaid && r.here != no
}
