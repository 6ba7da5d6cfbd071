package phrases

import (
	"slices"
	"strings"

	"hivemesh/alerts"
)

// Word is a phrase of telephone calls or of warnings.
type Word string

// No call is made without the first three.
const (
	Police    Word = "police" // 警情, in place of a category
	Keys      Word = "keys"   // what 1 and 2 mean
	End       Word = "end"    // stood down, cancelled, or enough are coming
	Drill     Word = "drill"
	Support   Word = "support"    // a colleague needs help
	SaidFine  Word = "said_fine"  // that colleague has reported being safe
	Noted     Word = "noted"      // after key 1
	HelpHeard Word = "help_heard" // to a lifeline
)

var (
	neededWords = []Word{Police, Keys, End}
	callWords   = slices.Concat(neededWords, []Word{Drill, Support, SaidFine, Noted, HelpHeard})
)

func allWords() []Word {
	all := slices.Clone(callWords)
	for _, w := range warningWords {
		all = append(all, w.word)
	}
	return all
}

// wordNames are the names on the admin's page. Changing a Chinese one makes every county record that word again.
var wordNames = map[Word]alerts.Text{
	Police:    {Zh: "警情", En: "Police matter"},
	Keys:      {Zh: "按键提示", En: "Keys"},
	End:       {Zh: "不用去了", En: "No need to go"},
	Drill:     {Zh: "演练", En: "Drill"},
	Support:   {Zh: "请求支援", En: "Support"},
	SaidFine:  {Zh: "已报平安", En: "Reported safe"},
	Noted:     {Zh: "已记下", En: "Noted"},
	HelpHeard: {Zh: "求助已收到", En: "Call for help received"},
}

// ID returns the id under which a word is recorded. Stations of format 14 refuse new forms of id, so it is a category's,
// padded beyond the 96 characters that a real category's id may have. They keep such a recording and never say it.
func (w Word) ID() alerts.PhraseID {
	return alerts.CategoryPhrase("call-" + string(w) + strings.Repeat("_", 96))
}

func (w Word) phrase() phrase {
	return phrase{id: w.ID(), name: "电话用语：" + w.Name().Zh, word: w, callsOnly: !w.onLoudspeaker()}
}

// loadedWord is a word's recording, ready for a call.
type loadedWord struct {
	hash  alerts.Hash
	sound []int16
}

// loadWords brings the words in memory up to date. A replaced word is said until its new file is here, so that
// recording it again does not stop the line.
func (l *Library) loadWords() {
	if !l.cfg.Trusted {
		return
	}
	was, now := *l.words.Load(), map[Word]loadedWord{}
	for _, w := range allWords() {
		r, recorded := w.phrase().recording(l.cfg.Peer.Directory())
		if !recorded {
			continue
		}
		now[w] = was[w]
		if was[w].hash == r.SHA256 {
			continue
		}
		if wav, here := l.cfg.Peer.Phrases().Photo(r.SHA256); here {
			now[w] = loadedWord{r.SHA256, forTelephone(wav)}
		}
	}
	l.words.Store(&now)
}

// SayWord returns a word from memory, at 8,000 samples a second; nil if it is not here. The caller must not change it.
func (l *Library) SayWord(w Word) []int16 { return (*l.words.Load())[w].sound }

func (l *Library) lacks(w Word) bool { return l.SayWord(w) == nil }

// LacksForCalls names the needed words that this station lacks, and says what to do. It never touches the disk.
func (l *Library) LacksForCalls() error {
	var zh, en []string
	allRecorded := true
	for _, w := range neededWords {
		if l.lacks(w) {
			zh, en = append(zh, wordNames[w].Zh), append(en, wordNames[w].En)
			_, recorded := w.phrase().recording(l.cfg.Peer.Directory())
			allRecorded = allRecorded && recorded
		}
	}
	names := alerts.Text{Zh: strings.Join(zh, "、"), En: strings.Join(en, ", ")}
	switch {
	case len(zh) == 0:
		return nil
	case allRecorded:
		return alerts.Mistakef("本站还没有取到这些录音：%s。一直取不到，请在管理页面的“喇叭和电话”里选“电话线路”重录",
			"this station has not fetched these recordings yet: %s; if that lasts, record them again in /admin under Recordings, Telephone line", names)
	}
	return alerts.Mistakef("还缺录音：%s。请在管理页面的“喇叭和电话”里选“电话线路”录音",
		"it lacks these recordings: %s; record them in /admin under Recordings, Telephone line", names)
}
