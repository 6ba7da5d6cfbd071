package main

import (
	"strings"
	"testing"
)

// The first three scenarios expect that a station resolves the matter, without anybody at a desk. The proposal ends in a public answer.
func TestReplayWhatAVillageSettles(t *testing.T) {
	t.Parallel()
	url, _, _ := runDemo(t)
	for _, name := range []string{"leak", "mediation", "lamp"} {
		if out, err := hive(t, "replay", name, "--url", url, "--speed", "1500"); err != nil {
			t.Errorf("%s: %v\n%s", name, err, out)
		}
	}
	if out, err := hive(t, "replay", "proposal", "--url", url, "--speed", "5000"); err != nil || !strings.Contains(out, "in public") {
		t.Errorf("proposal: %v\n%s", err, out)
	}
}
