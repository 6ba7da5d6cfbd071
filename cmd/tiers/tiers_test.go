package main

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestAChangeChoosesTheTestsThatItCanAffect(t *testing.T) {
	small := tree{
		"alerts":                     {},
		"ui":                         {testImports: []string{"ui"}},
		"node/internal/inputs":       {imports: []string{"alerts"}},
		"node/internal/unnamed":      {},
		"node/internal/fleet/health": {testImports: []string{"node/internal/inputs"}},
		"node/internal/unrelated":    {},
		"node": {imports: []string{"node/internal/inputs", "node/internal/unnamed", "ui"}, testFiles: map[string]string{
			"node/mqtt_test.go":  "func TestASensor(t *testing.T) { m.addInput() }",
			"node/split_test.go": "func TestASplit(t *testing.T) {}",
			"node/mesh_test.go":  "func (m *mesh) addInput() {}",
		}},
		"cmd/hive": {imports: []string{"node"}, testFiles: map[string]string{
			"cmd/hive/inputs_test.go": "func TestTheList(t *testing.T) {}",
			"cmd/hive/docs_test.go":   "// The manual\nfunc TestLinks(t *testing.T) {}",
		}},
	}
	for file, want := range map[string][]string{
		"node/internal/inputs/alert.go": {"./node/internal/fleet/health ./node/internal/inputs", "-run ^(TestASensor|TestTheList)$ ./cmd/hive ./node"},
		"node/internal/unnamed/a.go":    {"./cmd/hive ./node ./node/internal/unnamed"},
		"alerts/judge.go":               {"./alerts ./cmd/hive ./node ./node/internal/fleet/health ./node/internal/inputs"},
		"alerts/judge_test.go":          {"./alerts"},
		"node/split_test.go":            {"-run ^(TestASplit)$ ./node"},
		"node/mesh_test.go":             {"./node"},
		"node/testdata/a/county.tar.gz": {"./node"},
		"ui/manual/desk.md":             {"./ui", "-run ^(TestLinks)$ ./cmd/hive"},
		"ui/src/pages/Desk.svelte":      nil,
		".gitignore":                    nil,
	} {
		if diff := cmp.Diff(want, small.testsFor([]string{file}).commands()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", file, diff)
		}
	}
}

func TestTheDaysTogetherPlayEverySearch(t *testing.T) {
	whole, err := loadTree("../..")
	if err != nil {
		t.Fatal(err)
	}
	all := whole.allSearches()
	if !slices.Contains(all.fuzzed, "cluster/wire") || slices.Contains(all.fuzzed, "cmd/tiers") {
		t.Fatalf("packages with fuzz targets: %v", all.fuzzed)
	}
	seeds, played := map[int]bool{}, []string{}
	for day := 20000; day < 20000+max(seedDays, fuzzDays, armDays, len(onMachines)); day++ {
		part := whole.searchesFor(day, nil)
		if part.seeds >= all.seeds || len(part.fuzzed) >= len(all.fuzzed) || len(part.machines) >= len(all.machines) {
			t.Errorf("day %d plays all of a search:\n%v", day, part)
		}
		for k := range part.seeds {
			seeds[part.firstSeed+k] = true
		}
		played = slices.Concat(played, part.fuzzed, part.machines)

		touched := whole.searchesFor(day, []string{"cluster/record/fsm.go", "configs/package/postinst", "alerts/geo.go"})
		if touched.seeds != 2*part.seeds || touched.firstSeed+touched.seeds-1 > knownSeeds {
			t.Errorf("day %d plays %d seeds from %d on for a change of the record", day, touched.seeds, touched.firstSeed)
		}
		if !slices.Contains(touched.fuzzed, "cluster/record") || !slices.Equal(touched.machines, all.machines) {
			t.Errorf("day %d leaves out what a change touches:\n%v", day, touched)
		}
	}
	if len(seeds) != knownSeeds || !seeds[1] || !seeds[knownSeeds] {
		t.Errorf("%d seeds are played", len(seeds))
	}
	for _, name := range slices.Concat(all.fuzzed, all.machines) {
		if !slices.Contains(played, name) {
			t.Errorf("%s is never played", name)
		}
	}
}

func TestTheFilesThatSearchesWatchExist(t *testing.T) {
	watched := slices.Concat(simulated, onARM)
	for _, m := range onMachines {
		watched = append(watched, m.tests...)
	}
	for _, name := range watched {
		if _, err := os.Stat(filepath.Join("../..", name)); err != nil {
			t.Error(err)
		}
	}
}
