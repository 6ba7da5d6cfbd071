package layout

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// calledByReflection are the methods that kong, the YAML decoder and the standard library look for without an exported interface.
var calledByReflection = []string{"Run", "Validate", "BeforeApply", "UnmarshalYAML", "Unwrap", "Is"}

var entryPoint = regexp.MustCompile(`^(main|init|(Test|Benchmark|Fuzz|Example).*)$`)

// probes are used by tests alone, but by those of another package, which cannot reach the state behind them.
var probes = []string{"attachments.Spare", "attachments.Empty", "county.ListVersion", "zhhelp.Check"}

// staticcheck takes a name for used if it is exported or a test uses it, and a field if it is written. This test does not, unless
// another module can import the name.
func TestNoCodeIsUnused(t *testing.T) {
	if testing.Short() || runtime.GOOS != "linux" {
		t.Skip("make check runs this, on Linux: other systems leave files out")
	}
	m := checkModule(t)
	product, all := usesIn(m, false), usesIn(m, true)
	found := map[string]bool{}
	for _, o := range m.info.Defs {
		if o == nil || !mustBeUsed(o) || product.has(o) {
			continue
		}
		at, name := m.fset.Position(o.Pos()), o.Pkg().Name()+"."+o.Name()
		if !all.has(o) {
			found[fmt.Sprintf("%s: nothing calls or reads %s: remove it", at, name)] = true
		} else if !m.isTest(o.Pos()) && !isHarness(o.Pkg()) && !slices.Contains(probes, name) {
			found[fmt.Sprintf("%s: only tests use %s: remove it, or move it into them", at, name)] = true
		}
	}
	for _, line := range slices.Sorted(maps.Keys(found)) {
		t.Error(line)
	}
}

func isHarness(p *types.Package) bool {
	name := strings.TrimPrefix(p.Path(), module)
	return isTestSupport(name) || within(name, "node/sim", "node/month", "cluster/memnet", "cluster/faultfs", "node/notifiers/modem/modemsim")
}

func isImportable(o types.Object) bool {
	return o.Exported() && o.Pkg().Name() != "main" && !strings.Contains(o.Pkg().Path(), "/internal/")
}

func mustBeUsed(o types.Object) bool {
	if o.Pkg() == nil || o.Name() == "_" || isImportable(o) {
		return false
	}
	switch o := o.(type) {
	case *types.Func:
		if o.Signature().Recv() != nil {
			return !slices.Contains(calledByReflection, o.Name())
		}
		return !entryPoint.MatchString(o.Name())
	case *types.Var:
		if o.IsField() {
			return !o.Embedded()
		}
	case *types.Const:
		if _, named := o.Type().(*types.Named); named && o.Val().String() == "0" {
			return false // it is the value of every variable that was not set
		}
	}
	return o.Parent() == o.Pkg().Scope()
}

// method is what a type's method and an interface's have in common. Their types would be exact, but differ with type parameters.
type method struct {
	name            string
	params, results int
}

func methodOf(f *types.Func) method {
	return method{f.Name(), f.Signature().Params().Len(), f.Signature().Results().Len()}
}

// uses holds what some files call or read.
type uses struct {
	info     *types.Info
	declared map[token.Pos]bool
	asked    map[method]bool // through an interface
}

func usesIn(m *checked, tests bool) uses {
	u := uses{&m.info, map[token.Pos]bool{}, map[method]bool{}}
	for _, f := range m.files {
		if tests || !m.isTest(f.Pos()) {
			u.note(f)
		}
	}
	for _, p := range m.libraries {
		for _, name := range p.Scope().Names() {
			u.ask(p.Scope().Lookup(name).Type())
		}
	}
	return u
}

func (u uses) has(o types.Object) bool {
	f, is := o.(*types.Func)
	return u.declared[o.Pos()] || is && f.Signature().Recv() != nil && u.asked[methodOf(f)]
}

func (u uses) note(f *ast.File) {
	unread := map[ast.Node]bool{}
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.TypeSpec:
			if o := u.info.Defs[n.Name]; n.Assign.IsValid() && o != nil && isImportable(o) {
				u.publish(o.Type())
			}
		case *ast.FuncDecl:
			unread[n.Recv] = true
		case *ast.AssignStmt:
			for _, e := range n.Lhs {
				if sel, is := e.(*ast.SelectorExpr); is {
					unread[sel.Sel] = isPrivateField(u.info.Uses[sel.Sel])
				}
			}
		case *ast.IncDecStmt:
			if sel, is := n.X.(*ast.SelectorExpr); is {
				unread[sel.Sel] = isPrivateField(u.info.Uses[sel.Sel])
			}
		case *ast.KeyValueExpr:
			if id, is := n.Key.(*ast.Ident); is {
				unread[id] = isPrivateField(u.info.Uses[id])
			}
		case *ast.CompositeLit:
			if len(n.Elts) > 0 && !isKeyed(n.Elts[0]) { // such values are often keys behind an interface
				u.compare(u.info.TypeOf(n))
			}
		case *ast.Field:
			for _, id := range n.Names {
				u.declared[id.Pos()] = u.declared[id.Pos()] || n.Tag != nil
			}
		case *ast.ValueSpec:
			if literal, is := n.Type.(*ast.StructType); is { // a decoder fills it
				for _, field := range fieldsOf(u.info.TypeOf(literal)) {
					u.declared[field.Pos()] = u.declared[field.Pos()] || field.Exported()
				}
			}
		case *ast.MapType:
			u.compare(u.info.TypeOf(n.Key))
		case *ast.BinaryExpr:
			u.compare(u.info.TypeOf(n.X))
		case *ast.TypeAssertExpr:
			if literal, is := n.Type.(*ast.InterfaceType); is {
				u.ask(u.info.TypeOf(literal))
			}
		case *ast.Ident:
			if !unread[n] {
				u.read(n)
			}
		}
		return !unread[n]
	})
}

// An exported field that is written may be read by an encoder or a template.
func isPrivateField(o types.Object) bool {
	v, is := o.(*types.Var)
	return is && v.IsField() && !v.Exported()
}

func (u uses) read(id *ast.Ident) {
	o := u.info.Uses[id]
	if o == nil {
		return
	}
	u.declared[o.Pos()] = true
	if f, is := o.(*types.Func); is && f.Signature().Recv() != nil && types.IsInterface(f.Signature().Recv().Type()) {
		u.asked[methodOf(f)] = true
	}
	if generic, is := o.Type().(interface{ TypeParams() *types.TypeParamList }); is {
		for k := range u.info.Instances[id].TypeArgs.Len() {
			if generic.TypeParams().At(k).Underlying().(*types.Interface).IsComparable() {
				u.compare(u.info.Instances[id].TypeArgs.At(k))
			}
		}
	}
}

// publish notes that other modules can use an internal type's exported methods and fields, through an alias.
func (u uses) publish(of types.Type) {
	for m := range types.NewMethodSet(types.NewPointer(of)).Methods() {
		u.declared[m.Obj().Pos()] = u.declared[m.Obj().Pos()] || m.Obj().Exported()
	}
	for _, field := range fieldsOf(of) {
		u.declared[field.Pos()] = u.declared[field.Pos()] || field.Exported()
	}
}

// compare notes that values of a type are compared, which reads all their fields.
func (u uses) compare(of types.Type) {
	for _, field := range fieldsOf(of) {
		u.declared[field.Pos()] = true
		u.compare(field.Type())
	}
}

func (u uses) ask(of types.Type) {
	if i, is := of.Underlying().(*types.Interface); is {
		for m := range i.Methods() {
			u.asked[methodOf(m)] = true
		}
	}
}

func fieldsOf(of types.Type) []*types.Var {
	if of == nil {
		return nil
	}
	if s, is := of.Underlying().(*types.Struct); is {
		return slices.Collect(s.Fields())
	}
	return nil
}

func isKeyed(e ast.Expr) bool {
	_, is := e.(*ast.KeyValueExpr)
	return is
}
