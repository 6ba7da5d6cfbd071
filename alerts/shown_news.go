package alerts

import "strings"

// maxNews is how many of the latest additions are shown apart. The history has all.
const maxNews = 5

// shownNews returns the words that reporters without an account have added to an open alarm, or to one merged into it, the oldest
// first. They cannot tell the desk in any other way. A text to a station's number counts too, although it has no alarm.
func (i *Incident) shownNews() (out []ShownWord) {
	texted := strings.HasPrefix(string(i.RaisedBy), missedPrefix) && !i.Status.Closed()
	if !i.AlarmOpen() && !texted {
		return nil
	}
	out = i.addedByReporter()
	for _, m := range i.MergedIncidents {
		out = interleave(out, m.addedByReporter(), func(w ShownWord) (Stamp, bool) { return w.At, w.Provisional })
	}
	return out[max(0, len(out)-maxNews):]
}

func (i *Incident) addedByReporter() (out []ShownWord) {
	if by := i.RaisedBy; !by.Resident() && !by.isKiosk() && !strings.HasPrefix(string(by), inputPrefix) {
		return nil
	}
	for k := range i.Log {
		l := &i.Log[k]
		if b, ok := l.Event.Body.(*Note); ok && b.Words != "" && l.Event.Actor == i.RaisedBy && l.Verdict.Accepted() {
			out = append(out, ShownWord{Event: l.Event.ID, Kind: KindNote, At: Stamp(l.At), Provisional: l.Provisional, Body: b})
		}
	}
	return out
}
