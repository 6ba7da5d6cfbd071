package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Package alerts is one flat folder, and the table in its README is how a reader finds a subject there.
func TestTheMapOfAlertsNamesEachFileOnce(t *testing.T) {
	const heading = "## Files by subject"
	readme, err := os.ReadFile(filepath.Join(root, "alerts/README.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, section, found := strings.Cut(string(readme), heading)
	if !found {
		t.Fatalf("alerts/README.md has no heading %q", heading)
	}
	section, _, _ = strings.Cut(section, "\n## ")
	named := map[string]int{}
	for _, span := range code.FindAllStringSubmatch(section, -1) {
		if strings.HasSuffix(span[1], ".go") {
			named[span[1]]++
		}
	}

	files, err := os.ReadDir(filepath.Join(root, "alerts"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		name := file.Name()
		if !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			continue
		}
		if named[name] != 1 {
			t.Errorf("alerts/README.md names %s %d times under %q, want once", name, named[name], heading)
		}
		delete(named, name)
	}
	for name := range named {
		t.Errorf("alerts/README.md names %s, which is not a source file of the package", name)
	}
}
