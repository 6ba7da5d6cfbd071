package bell

import (
	"cmp"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/internal/incident/outage"
)

// The first words of a message tell a real alarm from a drill.
const (
	alarmMark = "【蜂巢报警】"
	taskMark  = "【蜂巢任务】"
	drillMark = "【演练】"
	// policeMatter is all that is said of a discreet incident.
	policeMatter = "警情"
	keepAway     = "现场还有危险，先别靠近。"
)

// Going confirms that somebody's acceptance is kept. No message has the exact place.
const Going = "已记下您前往，注意安全。具体地点请看巡防页面，或问派出所。"

// Notice is what a telephone, a group or a duty number is told of an incident.
type Notice struct {
	Mark   string
	What   string // and where
	Danger string // the sentence with which Advice begins where it is dangerous
	Advice string // what to do and what not, in whole sentences; may be empty

	restart int // the latest wave that sounded the alarm again after an end; 0: none
}

// Title is how later messages name the incident.
func (n Notice) Title() string { return n.Mark + n.What }

// NoticeOf uses the category's card, not the incident's: the desk may have written a description of somebody into that.
func (b *Bell) NoticeOf(i *alerts.Incident) Notice {
	rules, n := b.County.Rules(), Notice{Mark: alarmMark, What: policeMatter}
	switch {
	case i.Raised.Drill:
		n.Mark = drillMark
	case len(i.Waves)+len(i.Support) == 0:
		n.Mark = taskMark
	}
	for _, w := range i.Waves {
		if w.Continues && i.AlarmOpen() {
			n.restart = w.Number
		}
	}
	if i.IsTrouble() {
		card := outage.CardOf(i)
		n.What, n.Advice = card.What+"（"+b.County.Entry(i.Home()).Name+"）", card.Do+"。"
		return n
	}
	if rules.Discreet(i) {
		return n
	}
	card := rules.CategoryOf(i).Card
	n.What = card.What
	if a := b.County.Territory().AreaOf(i.Raised.Place); a != nil {
		n.What += "（" + a.Name + "）"
	}
	for _, line := range []string{card.Do, card.Dont} {
		if line != "" {
			n.Advice += strings.TrimSuffix(line, "。") + "。"
		}
	}
	if alerts.ShowsInjury(i) {
		n.Advice = "有人受伤。" + n.Advice
	}
	if alerts.Dangerous(i) {
		n.Danger, n.Advice = keepAway, keepAway+n.Advice
	}
	if i.Unconfirmed() {
		n.Advice = "待核实。" + n.Advice
	}
	return n
}

// Numbered names an incident by the last digits of its number, as screens do.
func Numbered(i *alerts.Incident) string { return "（#" + alerts.Number(i.ID)[4:] + "）" }

// For returns the notice for one summons: its mark tells a person that he himself is meant. After an end it says that the alarm
// is not over: the same words again would be taken for a late copy.
func (n Notice) For(s alerts.Summons) Notice {
	if n.restart > 0 && s.Wave >= n.restart && !s.Support {
		n.Mark += string(GoesOn)
	}
	switch {
	case s.Missed:
		n.Mark, n.Advice = n.Mark+"同事到点没报平安，请支援：", ""
	case s.Support:
		n.Mark, n.Advice = n.Mark+"同事请求支援：", "" // the card's advice is for the matter, not for a colleague in danger
	case !s.Event.IsZero():
		n.Mark += "派你前往："
	case s.ByName:
		n.Mark += "点名请你："
	}
	return n
}

// Asking is the title of a message to somebody who is asked, and not summoned.
func (n Notice) Asking(why Reason) string {
	words := [...]string{Turn: "请您来办：", Mediation: "请您调解：", Referral: "转给您单位：", Reopening: "要重办：", Trouble: "站点故障："}
	if n.Mark == alarmMark {
		n.Mark = taskMark
	}
	return n.Mark + words[why] + n.What
}

// Correction is the title of a message about a corrected category or place, or about danger.
func (n Notice) Correction() string {
	return n.Mark + cmp.Or(n.Danger, "事由或地点已更正：") + n.What
}
