package layout

import (
	"go/ast"
	"go/types"
	"maps"
	"slices"
	"strings"
	"testing"
)

// isPart reports whether a package is in a wing that stations link.
func isPart(p pkg) bool { return wingOf(p.name()) >= 0 && !within(p.name(), "node/internal/harness") }

// The wings cannot import node. This keeps node's own structs from holding the whole station, and the wings from holding the whole
// cluster: each names in an interface what it needs of that.
func TestNoPartHoldsTheWholeStation(t *testing.T) {
	for _, p := range packages(t) {
		whole := "cluster.Peer"
		if p.name() == "node" {
			whole = "Node"
		} else if !isPart(p) {
			continue
		}
		for _, f := range parse(t, p.Dir, p.GoFiles) {
			for name := range structsNaming(f, whole) {
				t.Errorf("%s: struct %s holds a %s", p.name(), name, whole)
			}
		}
	}
}

// structsNaming returns the structs in which a type occurs, by the declaration that they are part of.
func structsNaming(f *ast.File, typ string) map[string]bool {
	found, declared := map[string]bool{}, ""
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.TypeSpec:
			declared = n.Name.Name
		case *ast.FuncDecl:
			declared = "in " + n.Name.Name
		case *ast.StructType:
			ast.Inspect(n, func(in ast.Node) bool {
				if e, ok := in.(ast.Expr); ok && types.ExprString(e) == typ {
					found[declared] = true
				}
				return true
			})
		}
		return true
	})
	return found
}

// An event needs the station's signature, and reaches others through the cluster's Put. Package tokens signs other things.
func TestSubmitIsTheOnlyDoorForEvents(t *testing.T) {
	doors := map[string]bool{}
	for _, p := range packages(t) {
		if p.name() != "node" && !isPart(p) {
			continue
		}
		for _, f := range parse(t, p.Dir, p.GoFiles) {
			ast.Inspect(f, func(n ast.Node) bool {
				if signsOrPuts(n) {
					doors[p.name()] = true
				}
				return true
			})
			if len(structsNaming(f, "trust.Identity")) > 0 && p.name() != "node" && p.name() != "node/internal/county/tokens" {
				doors[p.name()] = true
			}
		}
	}
	if len(doors) != 1 || !doors["node/internal/incident/submit"] {
		t.Errorf("events can be made in %v, want node/internal/incident/submit alone", slices.Sorted(maps.Keys(doors)))
	}
}

// signsOrPuts reports whether n calls Identity.Sign or Peer.Put, or names the latter in an interface. Of a Sign it looks at
// the arguments, not at the receiver, which may have any name.
func signsOrPuts(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.CallExpr:
		name := types.ExprString(n.Fun)
		return strings.HasSuffix(name, ".Sign") && len(n.Args) == 1 || strings.HasSuffix(name, "peer.Put")
	case *ast.Field:
		return len(n.Names) == 1 && n.Names[0].Name == "Put" && strings.Contains(types.ExprString(n.Type), "alerts.Event")
	}
	return false
}
