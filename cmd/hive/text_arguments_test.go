package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// go vet checks only one format of a call. A Chinese text that took fewer arguments than the English one ended in %!(EXTRA …).
func TestBothLanguagesTakeTheSameArguments(t *testing.T) {
	files, byDir, checked := token.NewFileSet(), map[string][]*ast.File{}, 0
	for _, dir := range []string{"alerts", "cluster", "cmd", "node"} {
		err := filepath.WalkDir(filepath.Join("..", "..", dir), func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			f, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
			byDir[filepath.Dir(path)] = append(byDir[filepath.Dir(path)], f)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, pkg := range byDir {
		for _, call := range bilingualCalls(pkg) {
			args := make([]any, len(call)-2)
			for k := range args {
				args[k] = new(anyArgument)
			}
			if got := fmt.Sprintf(literalText(call[0]), args...) + " / " + fmt.Sprintf(literalText(call[1]), args...); strings.Contains(got, "%!") {
				t.Errorf("%s: %s", files.Position(call[0].Pos()), got)
			}
			checked++
		}
	}
	if checked < 100 {
		t.Errorf("only %d texts were found", checked)
	}
}

// bilingualCalls returns the two formats and their arguments for each call of Textf, Mistakef and the package's functions like them.
func bilingualCalls(pkg []*ast.File) (out [][]ast.Expr) {
	formatAt := map[string]int{"Textf": 0, "Mistakef": 0}
	declare := func(name string, f *ast.FuncType) {
		if text := types.ExprString(f); strings.Contains(text, "zh, en string") && strings.Contains(text, "...any") {
			formatAt[name] = f.Params.NumFields() - 3
		}
	}
	var calls []*ast.CallExpr
	for _, f := range pkg {
		for n := range ast.Preorder(f) {
			switch n := n.(type) {
			case *ast.FuncDecl:
				declare(n.Name.Name, n.Type)
			case *ast.AssignStmt:
				if lit, ok := n.Rhs[0].(*ast.FuncLit); ok {
					declare(types.ExprString(n.Lhs[0]), lit.Type)
				}
			case *ast.CallExpr:
				calls = append(calls, n)
			}
		}
	}
	for _, call := range calls {
		name := types.ExprString(call.Fun)
		at, ok := formatAt[name[strings.LastIndex(name, ".")+1:]]
		if !ok || call.Ellipsis.IsValid() || len(call.Args) < at+2 {
			continue
		}
		if literalText(call.Args[at]) != "" && literalText(call.Args[at+1]) != "" {
			out = append(out, call.Args[at:])
		}
	}
	return out
}

// literalText returns the string literals of a sum.
func literalText(e ast.Expr) (text string) {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, _ = strconv.Unquote(e.Value) // a number has no text
	case *ast.BinaryExpr:
		text = literalText(e.X) + literalText(e.Y)
	}
	return text
}

// anyArgument takes any verb, but cannot be both a number and a text.
type anyArgument struct{ number, text bool }

func (a *anyArgument) Format(f fmt.State, verb rune) {
	a.number, a.text = a.number || strings.ContainsRune("dfg", verb), a.text || strings.ContainsRune("sq", verb)
	if a.number && a.text {
		fmt.Fprint(f, "%!(number and text)")
	}
}
