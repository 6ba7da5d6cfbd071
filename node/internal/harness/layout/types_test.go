package layout

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// checked is the module with its tests, and what each identifier refers to. A package is checked both with and without its tests,
// so a declaration has two objects: tell it by its position.
type checked struct {
	t         *testing.T
	fset      *token.FileSet
	files     map[string]*ast.File // by path
	info      types.Info
	packages  map[string]pkg            // by import path
	own       map[string]*types.Package // without their tests
	libraries map[string]*types.Package
	compiled  types.Importer
}

func checkModule(t *testing.T) *checked {
	m := &checked{
		t: t, fset: token.NewFileSet(), files: map[string]*ast.File{},
		info: types.Info{
			Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
			Types: map[ast.Expr]types.TypeAndValue{}, Instances: map[*ast.Ident]types.Instance{},
		},
		packages: map[string]pkg{}, own: map[string]*types.Package{}, libraries: map[string]*types.Package{},
	}
	var imports []string
	for _, p := range packages(t) {
		m.packages[p.ImportPath] = p
		imports = slices.Concat(imports, p.Imports, p.TestImports, p.XTestImports)
	}
	imports = slices.DeleteFunc(imports, func(path string) bool { return strings.HasPrefix(path, module) })
	slices.Sort(imports)
	built, err := listPackages(append([]string{"-export"}, slices.Compact(imports)...)...)
	if err != nil {
		t.Fatal(err)
	}
	m.compiled = importer.ForCompiler(m.fset, "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(built[slices.IndexFunc(built, func(p pkg) bool { return p.ImportPath == path })].Export)
	})
	for path, p := range m.packages {
		m.Import(path)
		if len(p.TestGoFiles) > 0 {
			m.check(path, p.Dir, slices.Concat(p.GoFiles, p.TestGoFiles))
		}
		m.check(path+"_test", p.Dir, p.XTestGoFiles)
	}
	return m
}

func (m *checked) Import(path string) (_ *types.Package, err error) {
	p, ours := m.packages[path]
	if !ours {
		if m.libraries[path] == nil {
			if m.libraries[path], err = m.compiled.Import(path); err != nil {
				m.t.Fatal(err)
			}
		}
		return m.libraries[path], nil
	}
	if m.own[path] == nil {
		m.own[path] = m.check(path, p.Dir, p.GoFiles)
	}
	return m.own[path], nil
}

// check passes over errors, which vet reports. External tests have some, since they do not see export_test.go here.
func (m *checked) check(path, dir string, names []string) *types.Package {
	var files []*ast.File
	for _, name := range names {
		name = filepath.Join(dir, name)
		if m.files[name] == nil {
			f, err := parser.ParseFile(m.fset, name, nil, parser.SkipObjectResolution)
			if err != nil {
				m.t.Fatal(err)
			}
			m.files[name] = f
		}
		files = append(files, m.files[name])
	}
	config := types.Config{Importer: m, Error: func(error) {}}
	p, _ := config.Check(path, m.fset, files, &m.info)
	return p
}

func (m *checked) isTest(at token.Pos) bool {
	return strings.HasSuffix(m.fset.File(at).Name(), "_test.go")
}
