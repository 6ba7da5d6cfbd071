package notify

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"hivemesh/alerts"
	"hivemesh/node/api"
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
	code := ""
	if n.giveCodeLocked(l); len(n.openFor(n.numberOf(l.Person), l)) > 1 {
		code = fmt.Sprint(l.Code)
	}
	return fmt.Sprintf("%s回%s1我去，回%s2去不了。%s", head, code, code, n.bell.Link(s.who.Subject, i.ID))
}
