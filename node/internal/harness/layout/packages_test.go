package layout

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

const (
	module = "hivemesh/"
	root   = "../../../.."
)

// pkg is a package as go list prints it.
type pkg struct {
	ImportPath, Dir                    string
	Imports, TestImports, XTestImports []string
	Deps                               []string // imported directly or not
	GoFiles, IgnoredGoFiles            []string
	TestGoFiles, XTestGoFiles          []string
	Export                             string // the compiled package, with the flag -export
}

func (p pkg) name() string { return strings.TrimPrefix(p.ImportPath, module) }

// ourPackages asks go list once for all tests.
var ourPackages = sync.OnceValues(func() ([]pkg, error) {
	// Go's cache of results watches the folders that a test opens, but not those that go list does.
	for _, dir := range []string{"alerts", "cluster", "cmd", "node"} {
		if err := filepath.WalkDir(filepath.Join(root, dir), func(_ string, _ fs.DirEntry, err error) error { return err }); err != nil {
			return nil, err
		}
	}
	return listPackages(module + "...")
})

func packages(t *testing.T) []pkg {
	t.Helper()
	all, err := ourPackages()
	if err != nil {
		t.Fatal(err)
	}
	return slices.Clone(all)
}

func listPackages(args ...string) ([]pkg, error) {
	const fields = "ImportPath,Dir,Deps,Imports,TestImports,XTestImports,GoFiles,IgnoredGoFiles,TestGoFiles,XTestGoFiles,Export"
	b, err := exec.Command("go", append([]string{"list", "-json=" + fields}, args...)...).Output()
	if err != nil {
		return nil, err
	}
	var all []pkg
	for d := json.NewDecoder(strings.NewReader(string(b))); d.More(); {
		var p pkg
		if err := d.Decode(&p); err != nil {
			return nil, err
		}
		all = append(all, p)
	}
	return all, nil
}

func packageNamed(t *testing.T, name string) pkg {
	t.Helper()
	all := packages(t)
	k := slices.IndexFunc(all, func(p pkg) bool { return p.name() == name })
	if k < 0 {
		t.Fatalf("package %s was not found", name)
	}
	return all[k]
}

// ours returns the names of those import paths that are in this module.
func ours(paths []string) (names []string) {
	for _, path := range paths {
		if name, is := strings.CutPrefix(path, module); is {
			names = append(names, name)
		}
	}
	return names
}

// within reports whether path is one of the roots or lies under one.
func within(path string, roots ...string) bool {
	return slices.ContainsFunc(roots, func(r string) bool { return path == r || strings.HasPrefix(path, r+"/") })
}

func isStandard(path string) bool {
	first, _, _ := strings.Cut(path, "/")
	return !strings.Contains(first, ".") && !strings.HasPrefix(path, module)
}

func parse(t *testing.T, dir string, names []string) []*ast.File {
	t.Helper()
	files := make([]*ast.File, len(names))
	for k, name := range names {
		f, err := parser.ParseFile(token.NewFileSet(), filepath.Join(dir, name), nil, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		files[k] = f
	}
	return files
}

func TestEachPackageHasOneComment(t *testing.T) {
	for _, p := range packages(t) {
		docs := 0
		for _, f := range parse(t, p.Dir, slices.Concat(p.GoFiles, p.IgnoredGoFiles)) {
			if f.Doc != nil {
				docs++
			}
		}
		if docs != 1 {
			t.Errorf("%s has %d package comments, want one", p.name(), docs)
		}
	}
}
