package alerts

import (
	"fmt"
	"slices"
	"testing"
)

// When the channel was cut as one list, the confirmations of a large search pushed out the announcement that they confirmed.
func TestConfirmationsPushNoMessageOutOfTheChannel(t *testing.T) {
	var lines []*Line
	add := func(n int, b Body) {
		for k := range n {
			lines = append(lines, &Line{Entry: Entry{Event: Event{Kind: b.Kind(), Actor: PersonID(fmt.Sprint("p", k)), Body: b}}})
		}
	}
	shown := func() map[string]int {
		s, n := ShownTeam{Whole: true}, map[string]int{}
		s.addChannel(slices.Clone(lines), "leader", nil)
		for _, m := range s.Channel {
			n[m.Words]++
		}
		return n
	}
	add(1, &Announced{Words: "north"})
	add(1, &ReportedBack{Words: "a shoe"})
	add(250, &ReportedBack{Words: Understood})
	add(250, &ReportedBack{Words: Understood})
	if n := shown(); n["north"] != 1 || n["a shoe"] != 1 || n[Understood] != 250 {
		t.Errorf("after 250 people confirmed twice: %v", n)
	}
	add(1, &Announced{Words: "south"})
	add(3, &ReportedBack{Words: Understood})
	add(250, &ReportedBack{Words: "nothing"})
	if n := shown(); n["north"] != 1 || n["south"] != 1 || n[Understood] != 3 || n["nothing"] != 151 {
		t.Errorf("after a second announcement and 250 answers: %v", n)
	}
}

// A phone lists a person's own recordings. Those of the channel stand there already.
func TestRecordingsOfTheChannelAreNotListedAgain(t *testing.T) {
	var i Incident
	for _, b := range []Body{&Clue{Voice: &Hash{1}}, &ReportedBack{Voice: &Hash{2}}, &Announced{Voice: &Hash{3}}} {
		i.Log = append(i.Log, Line{Entry: Entry{Event: Event{Kind: b.Kind(), Actor: "lin", Body: b}, Verdict: Verdict{Code: Accepted}}})
	}
	if _, voices := i.mediaBy("lin"); !slices.Equal(voices, []Hash{{1}}) {
		t.Errorf("voices %v", voices)
	}
}
