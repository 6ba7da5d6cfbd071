package layout

import (
	"go/ast"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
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
	for _, span := range regexp.MustCompile("`([^`\n]+\\.go)`").FindAllStringSubmatch(section, -1) {
		named[span[1]]++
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

// impurePackages are packages of the standard library with effects outside the process, or with state for all of it.
var impurePackages = []string{"context", "database", "embed", "expvar", "io/fs", "log", "math/rand", "net", "os", "plugin",
	"runtime", "sync", "syscall", "testing", "unsafe"}

// Production, simulation and an auditor's replay judge alike only as long as the rules depend on nothing outside
// their arguments.
func TestRulesArePure(t *testing.T) {
	p := packageNamed(t, "alerts")
	for _, path := range p.Imports {
		if !isStandard(path) || within(path, impurePackages...) {
			t.Errorf("alerts is pure, and imports %s", path)
		}
	}
	for _, path := range slices.Concat(p.TestImports, p.XTestImports) {
		if !isStandard(path) && path != module+"alerts" && !within(path, "github.com/google/go-cmp", "github.com/goccy/go-yaml") {
			t.Errorf("a test of alerts imports %s", path)
		}
	}
	for _, f := range parse(t, p.Dir, p.GoFiles) {
		for _, name := range clockReads(f) {
			t.Errorf("alerts asks the clock: time.%s", name)
		}
	}
}

// clockReads returns the functions of package time in f that read the clock or start timers.
func clockReads(f *ast.File) (names []string) {
	ast.Inspect(f, func(n ast.Node) bool {
		s, ok := n.(*ast.SelectorExpr)
		if !ok {
			return true
		}
		x, ok := s.X.(*ast.Ident)
		if ok && x.Name == "time" && slices.Contains([]string{"Now", "Since", "Until", "After", "AfterFunc", "NewTimer", "NewTicker", "Tick", "Sleep", "Local"}, s.Sel.Name) {
			names = append(names, s.Sel.Name)
		}
		return true
	})
	return names
}

// Whatever is a method of these two can reach all rules, and can never leave the package once it is exported.
func TestRulesAndIncidentGainNoMethods(t *testing.T) {
	p, methods := packageNamed(t, "alerts"), map[string]int{}
	for _, f := range parse(t, p.Dir, p.GoFiles) {
		for _, d := range f.Decls {
			if fn, is := d.(*ast.FuncDecl); is && fn.Recv != nil {
				methods[strings.TrimPrefix(types.ExprString(fn.Recv.List[0].Type), "*")]++
			}
		}
	}
	for name, ceiling := range map[string]int{"Rules": 352, "Incident": 297} {
		if n := methods[name]; n == 0 || n > ceiling {
			t.Errorf("alerts.%s has %d methods, want at most %d: write a function, in the package that uses it if the judge and the fold do not", name, n, ceiling)
		}
	}
}
