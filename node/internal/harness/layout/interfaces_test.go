package layout

import (
	"go/ast"
	"go/types"
	"path"
	"slices"
	"strconv"
	"testing"
)

// maxMethods bounds what one part of a station may ask of another.
const maxMethods = 12

// web.Station is exempt: it was released whole, and web.New takes it apart.
func TestInterfacesUnderNodeAreSmall(t *testing.T) {
	s := typeSources{t, map[string]pkg{}, map[string][]*ast.File{}}
	for _, p := range packages(t) {
		s.packages[p.ImportPath] = p
	}
	for at, p := range s.packages {
		if !within(p.name(), "node") {
			continue
		}
		for _, f := range s.files(at) {
			name := ""
			ast.Inspect(f, func(n ast.Node) bool {
				switch n := n.(type) {
				case *ast.TypeSpec:
					name = p.name() + "." + n.Name.Name
					return name != "node/web.Station"
				case *ast.FuncDecl:
					name = p.name() + "." + n.Name.Name
				case *ast.InterfaceType:
					if all := slices.Compact(slices.Sorted(slices.Values(s.methods(at, f, n)))); len(all) > maxMethods {
						t.Errorf("%s: an interface has %d methods, at most %d may be: %v", name, len(all), maxMethods, all)
					}
				}
				return true
			})
		}
	}
}

// A handler that held a Config, or the parts that it is built from, could reach as much as one that held the Station.
func TestNoHandlerHoldsTheStation(t *testing.T) {
	web := packageNamed(t, "node/web")
	for _, f := range parse(t, web.Dir, web.GoFiles) {
		ast.Inspect(f, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.TypeSpec:
				return n.Name.Name != "Config"
			case *ast.StructType:
				for _, field := range n.Fields.List {
					if of := types.ExprString(field.Type); slices.Contains([]string{"Station", "Config", "*Config", "parts", "*parts", "*Server"}, of) {
						t.Errorf("a struct of node/web holds a %s, as %v: give it the parts that it uses", of, field.Names)
					}
				}
			}
			return true
		})
	}
}

// typeSources finds the methods of interfaces in the source, which is quicker than compiling it.
type typeSources struct {
	t        *testing.T
	packages map[string]pkg // by import path
	parsed   map[string][]*ast.File
}

func (s typeSources) files(at string) []*ast.File {
	if s.parsed[at] == nil {
		p, ours := s.packages[at]
		if !ours {
			found, err := listPackages(at)
			if err != nil {
				s.t.Fatal(err)
			}
			p = found[0]
		}
		s.parsed[at] = parse(s.t, p.Dir, p.GoFiles)
	}
	return s.parsed[at]
}

// methods returns the methods of the type e in file f of package at, with those of embedded interfaces.
func (s typeSources) methods(at string, f *ast.File, e ast.Expr) (names []string) {
	switch e := e.(type) {
	case *ast.InterfaceType:
		for _, m := range e.Methods.List {
			if m.Names == nil {
				names = append(names, s.methods(at, f, m.Type)...)
			} else {
				names = append(names, m.Names[0].Name)
			}
		}
	case *ast.IndexExpr:
		return s.methods(at, f, e.X)
	case *ast.Ident:
		return s.methodsOfNamed(at, e.Name)
	case *ast.SelectorExpr:
		for _, spec := range f.Imports {
			from, _ := strconv.Unquote(spec.Path.Value)
			if as := types.ExprString(e.X); spec.Name == nil && path.Base(from) == as || spec.Name != nil && spec.Name.Name == as {
				return s.methodsOfNamed(from, e.Sel.Name)
			}
		}
		s.t.Fatalf("%s: cannot find %s", at, types.ExprString(e))
	}
	return names
}

func (s typeSources) methodsOfNamed(at, name string) (names []string) {
	for _, f := range s.files(at) {
		for n := range ast.Preorder(f) {
			if spec, is := n.(*ast.TypeSpec); is && spec.Name.Name == name {
				return s.methods(at, f, spec.Type)
			}
		}
	}
	if o := types.Universe.Lookup(name); o != nil {
		for m := range types.NewMethodSet(o.Type()).Methods() {
			names = append(names, m.Obj().Name())
		}
	}
	return names
}
