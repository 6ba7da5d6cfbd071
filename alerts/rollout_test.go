package alerts

import "testing"

// Two posts that both believe that they coordinate, and an admin who decides meanwhile, meet in the record.
func TestTheRecordKeepsWavesApart(t *testing.T) {
	offered := &ReleaseSet{Version: "2.0", Manifest: []byte("m"), Signature: []byte("s"), Pieces: []Hash{{1}}}
	a, b := []StationID{"a"}, []StationID{"b"}
	ended := func(s StationID, r UpgradeResult) []UpgradeOutcome { return []UpgradeOutcome{{Station: s, Result: r}} }
	d, index := &Directory{}, uint64(0)
	for _, c := range []struct {
		what string
		body Body
		want Code
	}{
		{"a start without a release", &RolloutOrdered{Order: RolloutStart, First: a}, NotOpen},
		{"1: the upload", offered, Accepted},
		{"a wave before the start", &RolloutStepped{After: 1, Wave: a}, NotOpen},
		{"2: the start", &RolloutOrdered{Order: RolloutStart, After: 1, First: []StationID{"a", "b"}}, Accepted},
		{"one that is not first", &RolloutStepped{After: 2, Wave: []StationID{"c"}}, NotOpen},
		{"3: a wave", &RolloutStepped{After: 2, Wave: a}, Accepted},
		{"the other post's wave", &RolloutStepped{After: 2, Wave: b}, Stale},
		{"a wave during a wave", &RolloutStepped{After: 3, Wave: b}, NotOpen},
		{"a withdrawal during a wave", &ReleaseSet{}, NotOpen},
		{"a wave after a failure", &RolloutStepped{After: 3, Outcomes: ended("a", UpgradeWentBack), Wave: b}, NotOpen},
		{"4: the failure", &RolloutStepped{After: 3, Outcomes: ended("a", UpgradeWentBack)}, Accepted},
		{"an order that has not seen it", &RolloutOrdered{Order: RolloutRest, After: 3}, Stale},
		{"5: go on", &RolloutOrdered{Order: RolloutResume, After: 4}, Accepted},
		{"6: a stop from a post that lags", &RolloutOrdered{Order: RolloutStop, After: 2}, Accepted},
		{"a wave that has not seen it", &RolloutStepped{After: 5, Wave: b}, Stale},
		{"a wave that has", &RolloutStepped{After: 6, Wave: b}, NotOpen},
	} {
		got := d.judgeRollout(c.body)
		if got != c.want {
			t.Fatalf("%s: %v, want %v", c.what, got, c.want)
		}
		if got == Accepted {
			index++
			d = d.advance(Line{Entry: Entry{Index: index, Event: Event{Kind: c.body.Kind(), Body: c.body}, Verdict: Verdict{Code: got}}})
		}
	}
}
