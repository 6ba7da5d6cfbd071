package lifeline

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
)

// Categories for each kind of call: the first that the county's rules have.
var (
	helpCategories   = []string{"emergency", "panic", "help"}
	askedCategories  = []string{"help", "emergency"}
	missedCategories = []string{"other", "service"}
)

// What the desk reads.
const (
	helpNote     = "一键电话求助：%s。请立即回拨，来电号码不能证明身份。地图上的位置是大概的，请按住址找。"
	returnedNote = "站点刚给这个号码打过报警电话，也可能只是回电。"
	againNote    = "又打来了电话，当时还没有人去。请立即回拨。"
	missedNote   = "未接来电：有人拨了站点电话，请回拨。"
	hiddenNote   = "未接来电：有人拨了站点电话，号码未显示。"
	textedNote   = "有人给站点电话发了短信，需要时请回拨。"
	atStation    = "地图上标的是站点，不是对方的位置。"
	atHome       = "地图上标的是名册里的所在地，不一定是对方现在的位置。"
	severalNote  = "名册里有 %d 个人对得上这个号码，请问清是谁。"

	helpText     = "短信求助：“%.1500s”"
	otherText    = "短信：“%.1500s”"
	summonedText = " 发信人刚收到过通知"
	sealedText   = "短信内容记在发信人刚收到通知的那件事里%s，是发信人的第 %d 条" // without the count, the next text would be folded as a repeat

	// unknownPlace stands for the words of a missed call's place, which would else be the station's name.
	unknownPlace = "地点不明"
)

func (l *Line) callForHelp(c alerts.Contact, m Message) intake.Report {
	r := intake.Report{
		Category: l.category(helpCategories, true), Place: &alerts.Place{Words: c.Bell.Lifeline},
		Note: fmt.Sprintf(helpNote, c.Bell.Lifeline) + m.doubts(), Caller: &alerts.CallerGiven{Name: m.names(), Number: c.Phone},
	}
	home := l.bell.Listener(c.ID).Home
	for _, s := range l.bell.County.Stations() {
		if s.ID == home {
			r.Scanned = &s
			return r
		}
	}
	// Her village's station was removed. She has not moved to the station that she rang.
	if at, known := intake.StationPlace(l.bell.County.Territory(), api.StationInfo{Place: l.bell.County.PlaceOf(home)}); known {
		at.Words, r.Place = r.Place.Words, &at
	}
	return r
}

// missedCall names the caller if the register has the number. It has his village's place, but stays this station's incident.
func (l *Line) missedCall(m Message) intake.Report {
	r := intake.Report{Category: l.category(missedCategories, false), Place: &alerts.Place{Words: unknownPlace}, Note: hiddenNote}
	if m.Number == "" {
		return r
	}
	what, where := missedNote, atStation
	if m.Way == api.BySMS {
		what = textedNote
	}
	if at, known := intake.StationPlace(l.bell.County.Territory(), m.Home); known {
		r.Place, where = &at, atHome
	}
	r.Note, r.Caller = what+where+m.doubts(), &alerts.CallerGiven{Name: m.names(), Number: m.Number}
	return r
}

// names returns those of all whom the number fits, cut to the length of a caller's name.
func (m Message) names() string {
	var all []string
	for _, c := range m.People {
		all = append(all, c.Name)
	}
	return fmt.Sprintf("%.96s", strings.Join(all, "、"))
}

// doubts returns what the desk should ask when it rings back.
func (m Message) doubts() (note string) {
	if len(m.People) > 1 {
		note = fmt.Sprintf(severalNote, len(m.People))
	}
	if m.Way == api.ByCall && m.About != "" {
		note += returnedNote
	}
	return note
}

// category returns the first of wanted that has an alarm, or has none; else any such of the county's rules that is not sealed.
// A wanted one that the county has sealed still calls the police.
func (l *Line) category(wanted []string, alarm bool) string {
	all := l.bell.County.Rules().Categories
	for _, id := range slices.Concat(wanted, slices.Sorted(maps.Keys(all))) {
		if c, ok := all[id]; ok && len(c.Rings) > 0 == alarm && (!c.Sealed || slices.Contains(wanted, id)) && !c.Test {
			return id
		}
	}
	return wanted[0]
}
