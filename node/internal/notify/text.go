package notify

import (
	"fmt"
	"regexp"
	"strings"
	"time"
	"unicode/utf8"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/bell"
)

const (
	openPage = "请打开巡防页面答复。"
	pressKey = "能去请按1，去不了请按2。"
	// callReturned is said to whoever returns the station's call. It names no incident: caller ID proves nothing.
	callReturned = "刚才的电话是蜂巢站点的报警通知。请看短信，或问派出所。有急事请拨幺幺零。"
	// maxAdvice keeps a county's own long clue card from pushing the reply and the link out of a text.
	maxAdvice = 100
)

// spoken takes out the marks that a modem would read aloud or stumble over.
var spoken = strings.NewReplacer("。（", "，", "【", "", "】", "。", "（", "，", "）", "", "：", "，", "#", "编号")

var (
	numbers    = regexp.MustCompile(`\d{4,}|110`)
	digitWords = strings.NewReplacer("0", "零", "1", "幺", "2", "二", "3", "三", "4", "四", "5", "五", "6", "六", "7", "七", "8", "八", "9", "九")
)

// dictated is spoken for a text with numbers to write down, which a modem would read as amounts.
func dictated(text string) string {
	return numbers.ReplaceAllStringFunc(spoken.Replace(text), digitWords.Replace)
}

// clock writes a time so that a modem can also say it.
func clock(at time.Time) string { return at.In(alerts.ChinaTime).Format("15点04分") }

// summonsTextLocked returns what a way tells a person.
func (n *Notifier) summonsTextLocked(way string, i *alerts.Incident, l *ladder, s summoned) string {
	notice := n.bell.NoticeOf(i).For(s.Summons)
	head := notice.Title() + "。"
	switch way {
	case api.ByCall:
		return spoken.Replace(head) + pressKey
	case api.ByWebhook:
		return head + notice.Advice + openPage + n.bell.Link(s.who.Subject, i.ID)
	}
	if utf8.RuneCountInString(notice.Advice) <= maxAdvice {
		head += notice.Advice
	}
	how := "回1我去，回2去不了。"
	if n.giveCodeLocked(l); len(n.openFor(n.numberOf(l.Person), l)) > 1 {
		how = howToAnswer(l.Code, i)
	}
	return head + how + n.bell.Link(s.who.Subject, i.ID)
}

// howToAnswer is for somebody who has several alarms. Their titles may be the same, so it adds the time and the number.
func howToAnswer(code int, i *alerts.Incident) string {
	return fmt.Sprintf("回%d1我去，回%d2去不了，%s报的%s。", code, code, clock(i.ShownRaisedAt()), bell.Numbered(i))
}
