package main

import (
	"maps"
	"path"
	"slices"
	"strings"
)

// station is the package that assembles a station. Test programs that contain it play whole counties.
const station = "node"

// choice is the tests to run: all of some packages, and of others those that are named.
type choice struct {
	whole map[string]bool
	named map[string][]string
}

// testsFor chooses the Go tests that changed files can affect: those of every package that contains a changed one.
// Every county contains every room, so for a room only counties in files that name it are chosen.
func (t tree) testsFor(changed []string) choice {
	c := choice{map[string]bool{}, map[string][]string{}}
	for _, file := range changed {
		owner := t.owner(file)
		switch {
		case file == "go.mod" || file == "go.sum":
			for dir := range t {
				c.whole[dir] = true
			}
		case file == "Makefile" || path.Ext(file) == ".md" || within(file, "ui/manual/"):
			c.addDocuments(t)
		case owner == "" || owner == "ui" && path.Ext(file) != ".go": // the screens have tests of their own
		case strings.HasSuffix(file, "_test.go") || strings.Contains(file, "/testdata/"):
			tests := functions(t[owner].testFiles[file], "(?:Test|Fuzz)")
			if len(tests) > 0 && t.testsLink(owner, station) {
				c.named[owner] = append(c.named[owner], tests...)
			} else {
				c.whole[owner] = true
			}
		default:
			c.addPackage(t, owner)
		}
	}
	return c
}

// addDocuments adds the tests that read the manual or the READMEs.
func (c choice) addDocuments(t tree) {
	for dir, p := range t {
		if slices.Contains(p.testImports, "ui") {
			c.whole[dir] = true
		}
	}
	c.addNaming(t, "manual")
}

// addPackage adds the tests that a change of a package's code can affect.
func (c choice) addPackage(t tree, changed string) {
	narrowed := within(changed, "node/internal/", "node/notifiers/") && c.addNaming(t, subject(changed))
	for dir := range t {
		if t.testsLink(dir, changed) && !(narrowed && t.testsLink(dir, station)) {
			c.whole[dir] = true
		}
	}
}

// subject returns the word by which tests name a room or a notifier: "input" for node/internal/inputs/mqtt.
func subject(dir string) string { return strings.TrimSuffix(strings.Split(dir, "/")[2], "s") }

// addNaming adds the tests of whole counties whose files have a word in their name or text. It reports whether the
// station's own tests are among them.
func (c choice) addNaming(t tree, word string) (found bool) {
	for dir, p := range t {
		if !t.testsLink(dir, station) {
			continue
		}
		for file, text := range p.testFiles {
			tests := functions(text, "Test")
			if len(tests) > 0 && strings.Contains(strings.ToLower(path.Base(file)+text), word) {
				c.named[dir] = append(c.named[dir], tests...)
				found = found || dir == station
			}
		}
	}
	return found
}

// commands returns the arguments of go test: one line for the whole packages, and one for the named tests.
func (c choice) commands() (lines []string) {
	var whole, partly, tests []string
	for _, dir := range slices.Sorted(maps.Keys(c.whole)) {
		whole = append(whole, "./"+dir)
	}
	for _, dir := range slices.Sorted(maps.Keys(c.named)) {
		if !c.whole[dir] {
			partly, tests = append(partly, "./"+dir), append(tests, c.named[dir]...)
		}
	}
	if len(whole) > 0 {
		lines = append(lines, strings.Join(whole, " "))
	}
	if len(partly) > 0 {
		slices.Sort(tests)
		lines = append(lines, "-run ^("+strings.Join(slices.Compact(tests), "|")+")$ "+strings.Join(partly, " "))
	}
	return lines
}
