package node

import (
	"bytes"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/configs"
)

// At ten past eight the day's patrol round exists once, at every station, whoever leads.
func TestTheRoundOfTheDayIsRaisedOnce(t *testing.T) {
	old := []byte("rounds: []")
	if !bytes.Contains(configs.Rules, old) {
		t.Fatalf("the shipped rules have no %q", old)
	}
	rules := bytes.Replace(configs.Rules, old, []byte("rounds: [{id: lanes, category: inspection, grid: xinzhuang, every: 1, at: 8h10m, words: 查看消防通道, turn: [grid_worker]}]"), 1)
	inVirtualTime(t, func(t *testing.T) {
		m := newMesh(t)
		m.foundOn(LinksMixed, Tables{County: configs.County, Rules: rules})
		defer m.end()
		m.startCounty(threeVoters)
		rounds := func() (n int) {
			at := m.nodes[caojiawu]
			for _, e := range m.entries(at, at.identity.Cell) {
				if b, ok := e.Event.Body.(*alerts.Raised); ok && b.Source == alerts.FromRound && e.Verdict.Accepted() {
					n++
				}
			}
			return n
		}
		time.Sleep(8 * time.Minute) // the bubble begins at eight, county time
		if n := rounds(); n != 0 {
			t.Fatalf("%d before the hour", n)
		}
		m.eventually(4*time.Minute, "the round is on the record", func() bool { return rounds() == 1 })
		time.Sleep(4 * time.Minute)
		if n := rounds(); n != 1 {
			t.Errorf("%d rounds of one day", n)
		}
		for _, i := range m.nodes[caojiawu].view.Open() {
			if len(i.Assigned) != 1 || i.Assigned[0].Person != "grid-zhou" || i.Assigned[0].By != "" {
				t.Errorf("sent on the round: %+v", i.Assigned)
			}
		}
	})
}
