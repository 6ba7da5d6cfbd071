package phrases

import (
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
)

// The words of warnings, besides one for each hazard and level.
const (
	WarningKeys   Word = "warning_keys"   // what 1 and 2 mean
	WarningMove   Word = "warning_move"   // people must move
	WarningSilent Word = "warning_silent" // to a township
	WarningNoted  Word = "warning_noted"  // after a key
)

// WarningWord returns the word for a hazard or level of alerts.WarningTerms.
func WarningWord(id string) Word { return Word("warning_" + id) }

type namedWord struct {
	word Word
	name alerts.Text
}

// warningWords are in the order of the admin's page. Changing a Chinese name makes every county record that word again.
var warningWords = []namedWord{
	{WarningKeys, alerts.Text{Zh: "预警按键提示", En: "Keys of a warning"}},
	{"warning_red", alerts.Text{Zh: "红色预警", En: "Red warning"}},
	{"warning_orange", alerts.Text{Zh: "橙色预警", En: "Orange warning"}},
	{"warning_yellow", alerts.Text{Zh: "黄色预警", En: "Yellow warning"}},
	{"warning_blue", alerts.Text{Zh: "蓝色预警", En: "Blue warning"}},
	{WarningMove, alerts.Text{Zh: "组织转移", En: "Move people"}},
	{WarningSilent, alerts.Text{Zh: "有村没叫应", En: "Villages are silent"}},
	{WarningNoted, alerts.Text{Zh: "预警答复已记下", En: "Answer noted"}},
	{"warning_flood", alerts.Text{Zh: "洪水", En: "Flood"}},
	{"warning_flash_flood", alerts.Text{Zh: "山洪", En: "Flash flood"}},
	{"warning_rainstorm", alerts.Text{Zh: "暴雨", En: "Rainstorm"}},
	{"warning_landslide", alerts.Text{Zh: "地质灾害", En: "Landslide"}},
	{"warning_typhoon", alerts.Text{Zh: "台风", En: "Typhoon"}},
	{"warning_gale", alerts.Text{Zh: "大风", En: "Gale"}},
	{"warning_snow", alerts.Text{Zh: "暴雪", En: "Snowstorm"}},
	{"warning_cold", alerts.Text{Zh: "寒潮", En: "Cold wave"}},
	{"warning_heat", alerts.Text{Zh: "高温", En: "Heat"}},
	{"warning_forest_fire", alerts.Text{Zh: "森林火险", En: "Forest fire"}},
	{"warning_other", alerts.Text{Zh: "灾害", En: "Other hazard"}},
}

// neededForWarnings are the first of warningWords: the keys and the levels.
const neededForWarnings = 5

func (w Word) warningIndex() int {
	return slices.IndexFunc(warningWords, func(n namedWord) bool { return n.word == w })
}

// Name returns what the admin's page calls a word.
func (w Word) Name() alerts.Text {
	if k := w.warningIndex(); k >= 0 {
		return warningWords[k].name
	}
	return wordNames[w]
}

// onLoudspeaker reports whether loudspeakers say a word: they say only red warnings.
func (w Word) onLoudspeaker() bool {
	return w == WarningWord("red") || w == WarningMove || w.warningIndex() > WarningNoted.warningIndex()
}

// LacksForWarning names the words that the line needs for a warning and this station lacks, or returns nil.
func (l *Library) LacksForWarning(t alerts.WarningTerms) error {
	needed := []Word{WarningWord(t.Level), WarningKeys}
	if t.Drill {
		needed = append(needed, Drill)
	}
	var zh, en []string
	for _, w := range needed {
		if l.lacks(w) {
			zh, en = append(zh, w.Name().Zh), append(en, w.Name().En)
		}
	}
	if len(zh) == 0 {
		return nil
	}
	return alerts.Mistakef("电话线路还缺录音：%s。请管理员在管理页面的“喇叭和电话”里录音", "the line lacks these recordings: %s; an admin records them in /admin under Recordings",
		alerts.Text{Zh: strings.Join(zh, "、"), En: strings.Join(en, ", ")})
}

// SayWarning returns what a call says of a warning, at 8,000 samples a second; nil if a needed word is lacking.
func (l *Library) SayWarning(t alerts.WarningTerms, toTownship bool) (out []int16) {
	if l.LacksForWarning(t) != nil {
		return nil
	}
	words := sayingsOf(t)
	if toTownship {
		words = append(words, WarningSilent)
	}
	for _, w := range append(words, WarningKeys) {
		if sound := l.SayWord(w); sound != nil {
			out = slices.Concat(out, sound, make([]int16, callPause))
		}
	}
	return out
}

func sayingsOf(t alerts.WarningTerms) (words []Word) {
	if t.Drill {
		words = append(words, Drill)
	}
	words = append(words, WarningWord(t.Hazard), WarningWord(t.Level))
	if t.Move {
		words = append(words, WarningMove)
	}
	return words
}

// ForWarning is For, of a warning. Without the level's recording it returns nil.
func (l *Library) ForWarning(t alerts.WarningTerms) [][]byte {
	return withinTimeout(func() (out [][]byte) {
		for _, w := range sayingsOf(t) {
			var wav []byte
			if r, recorded := w.phrase().recording(l.cfg.Peer.Directory()); recorded {
				wav, _ = l.read(r)
			}
			if wav != nil {
				out = append(out, wav)
			} else if w == WarningWord(t.Level) {
				return nil
			}
		}
		return out
	})
}

// withinTimeout returns what read does, or nil if the disk hangs.
func withinTimeout(read func() [][]byte) [][]byte {
	done := make(chan [][]byte, 1)
	go func() { done <- read() }() // ends when the disk answers
	select {
	case phrases := <-done:
		return phrases
	case <-time.After(readTimeout):
		return nil
	}
}
