package main

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
)

const (
	// knownSeeds are the simulation's first seeds, which all pass. A few of the later ones fail.
	knownSeeds = 300
	// seedDays and fuzzDays are the days in which all seeds, and all fuzz targets, are played.
	seedDays = 3
	fuzzDays = 4
	// armDays is how often make arm runs: from a cold cache, its build takes minutes.
	armDays = 4
)

// simulated is the code whose faults mostly the simulation finds. A change there plays twice as many seeds.
var simulated = []string{"go.mod", "node/sim/", "cluster/record/", "cluster/pending/", "cluster/gossip/", "cluster/internal/"}

// onMachines are make's targets that need machines with systemd, each with the files that it tests. They take turns.
var onMachines = []struct {
	target string
	tests  []string
}{
	{"boxes", []string{"configs/package/", "cmd/chaos/", "cmd/hive-install/", "node/release/", "node/internal/fleet/rollout/",
		"node/internal/fleet/pairing/", "node/internal/fleet/unpaired/", "node/internal/fleet/backup/",
		"node/internal/fleet/retirement/", "node/internal/fleet/retired/", "node/internal/fleet/wipe/", "node/internal/fleet/maintenance/"}},
	{"examples", []string{"configs/package/", "cmd/chaos/", "cmd/hive/", "ui/manual/"}},
}

// onARM is the code that may behave differently on arm64.
var onARM = []string{"go.mod", "alerts/trigonometry.go", "alerts/geo.go", "alerts/datum.go", "alerts/territory.go",
	"alerts/check_territory.go", "cluster/disk/", "cmd/hive/arm_test.go"}

// searches is a part of the long searches.
type searches struct {
	firstSeed, seeds int
	fuzzed           []string // packages
	machines         []string // targets of make
}

// String returns shell variables.
func (s searches) String() string {
	return fmt.Sprintf("first_seed=%d\nseeds=%d\nfuzzed='%s'\nmachines='%s'\n", s.firstSeed, s.seeds, strings.Join(s.fuzzed, " "), strings.Join(s.machines, " "))
}

func (t tree) allSearches() searches {
	s := searches{firstSeed: 1, seeds: knownSeeds, fuzzed: t.fuzzed()}
	for _, m := range onMachines {
		s.machines = append(s.machines, m.target)
	}
	s.machines = append(s.machines, "arm")
	return s
}

// searchesFor returns the day's part, and what the changed files touch. Fuzz targets go by their package, since each
// package is one more program to build.
func (t tree) searchesFor(day int, changed []string) searches {
	touched := func(prefixes []string) bool {
		return slices.ContainsFunc(changed, func(file string) bool { return within(file, prefixes...) && path.Base(file) != "README.md" })
	}
	const share = knownSeeds / seedDays
	s := searches{firstSeed: 1 + day%seedDays*share, seeds: share}
	if touched(simulated) {
		s.seeds += share
		s.firstSeed = min(s.firstSeed, 1+knownSeeds-s.seeds)
	}
	for k, dir := range t.fuzzed() {
		codeChanged := slices.ContainsFunc(changed, func(file string) bool { return t.owner(file) == dir && strings.HasSuffix(file, ".go") })
		if k%fuzzDays == day%fuzzDays || codeChanged {
			s.fuzzed = append(s.fuzzed, dir)
		}
	}
	for k, m := range onMachines {
		if k == day%len(onMachines) || touched(m.tests) {
			s.machines = append(s.machines, m.target)
		}
	}
	if day%armDays == 0 || touched(onARM) {
		s.machines = append(s.machines, "arm")
	}
	return s
}

// fuzzed returns the packages that have fuzz targets.
func (t tree) fuzzed() []string {
	return slices.DeleteFunc(t.dirs(), func(dir string) bool {
		return len(functions(strings.Join(slices.Collect(maps.Values(t[dir].testFiles)), "\n"), "Fuzz")) == 0
	})
}
