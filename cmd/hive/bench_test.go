package main

import (
	"os"
	"regexp"
	"runtime"
	"testing"
)

// The figures depend on the machine, so only their presence is checked. The test's own program stands in for an earlier
// release.
func TestBenchMeasuresAnotherProgramAndIdleBoxes(t *testing.T) {
	t.Parallel()
	if testing.Short() || runtime.GOOS != "linux" {
		t.Skip("the bench takes half a minute, and reads /proc")
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	out, err := hive(t, "bench", "--quick", "--only", "latency,idle", "--beside", self)
	if err != nil {
		t.Fatal(err, "\n", out)
	}
	for _, row := range []string{
		`ms +bare relay that signs [\d.]+ ms +[\d.]+x +≤ 1.5x`,
		`ms +without a note [\d.]+ ms +[\d.]+x`,
		`ms +hive\.test [\d.]+ ms +[\d.]+x`,
		`an idle box: share of a core +[\d.]+ %`,
		`behind a relay: resident memory, with mapped files +[1-9]\d+ MB`,
		`behind a relay: written to disk a day +\S`,
	} {
		if !regexp.MustCompile(row).MatchString(out) {
			t.Errorf("no row like %q in\n%s", row, out)
		}
	}
}
