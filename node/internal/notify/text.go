package notify

import "hivemesh/alerts"

// Texts of notifications. The first words mark a real alarm or a drill.
const (
	alarmMark     = "【蜂巢告警】"
	drillMark     = "【演练】"
	answerRequest = "请打开巡防页面答复。"
	endedText     = "：告警已解除，请返回。"
)

func markOf(i *alerts.Incident) string {
	if i.Raised.Drill {
		return drillMark
	}
	return alarmMark
}

// text is the public clue card and the name of the village or grid. It contains nothing else about the incident: a
// text stays on the phone for ever.
func (n *Notifier) text(i *alerts.Incident) string {
	text := markOf(i) + n.incidentName(i) + "。"
	for _, line := range []string{i.Card.Do, i.Card.Dont} {
		if line != "" {
			text += line + "。"
		}
	}
	return text + answerRequest
}

func (n *Notifier) incidentName(i *alerts.Incident) string {
	if a := n.county.Territory().AreaOf(i.Raised.Place); a != nil {
		return i.Card.What + "（" + a.Name + "）"
	}
	return i.Card.What
}
