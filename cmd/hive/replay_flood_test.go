package main

import (
	"strings"
	"testing"
)

// The second run finds the telephones entered, and the first run's warning still kept.
func TestReplayTheFloodTwice(t *testing.T) {
	t.Parallel()
	url, _, _ := runDemo(t)
	for range 2 {
		out, err := hive(t, "replay", "flood", "--url", url, "--speed", "5000")
		if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		for _, want := range []string{"2 people in 3 villages, by call", url + "/dispatch", "南石村 answered by desk, 190 of 190 moved"} {
			if !strings.Contains(out, want) {
				t.Errorf("the output lacks %q:\n%s", want, out)
			}
		}
	}
}
