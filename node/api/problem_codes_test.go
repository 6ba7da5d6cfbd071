package api

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
)

var han = regexp.MustCompile(`\p{Han}`)

func TestEveryProblemCodeHasChinese(t *testing.T) {
	used := problemCodes(t)
	for code, where := range used {
		if !han.MatchString(NewProblem(400, code, "", "").Zh) {
			t.Errorf("%s: %s has no text in codesInChinese", where, code)
		}
	}
	for code := range codesInChinese {
		if used[code] == "" {
			t.Errorf("codesInChinese has %s, which no problem has", code)
		}
	}
	for _, code := range codesWithParticulars {
		if used[code] == "" {
			t.Errorf("codesWithParticulars has %s, which no problem has", code)
		}
	}
}

func TestTheChineseOfAProblemKeepsItsParticulars(t *testing.T) {
	general := codesInChinese["invalid"]
	for name, c := range map[string]struct {
		problem     *Problem
		zh, printed string
	}{
		"a general text":        {NewProblem(403, "not_here", "only at posts", "go there"), codesInChinese["not_here"], codesInChinese["not_here"]},
		"a field in the detail": {NewProblem(422, "invalid", "lon is missing", "give it"), general, general + "\n  lon is missing\n  give it"},
		"an empty text":         {NewProblem(422, "invalid", "lon is missing", "").InChinese(""), general, general + "\n  lon is missing"},
		"a text of its own":     {ProblemOf(422, "invalid", alerts.Mistakef("第 3 行有错", "row 3 is wrong")), "第 3 行有错", "第 3 行有错"},
		"an English error":      {ProblemOf(422, "invalid", errors.New("row 3")), general + "（row 3）", general + "（row 3）"},
		"an older station":      {&Problem{Code: "not_here"}, "", codesInChinese["not_here"]},
		"an unknown code":       {&Problem{Code: "new", Detail: "no"}, "", "new: no"},
	} {
		if p := c.problem; p.Zh != c.zh || p.Chinese() != c.printed {
			t.Errorf("%s: sent as %q and printed as %q, want %q and %q", name, p.Zh, p.Chinese(), c.zh, c.printed)
		}
	}
}

// passedOn are the ways in which a maker of problems may be given a code that is written elsewhere, where problemCodes finds it.
var passedOn = regexp.MustCompile(`^([\w()]+\.Code|string\((r\.Code|alerts\.\w+)\)|api\.Code\w+)$`)

// problemCodes reads from the source every code that a problem can have, and one place where it is written.
func problemCodes(t *testing.T) map[string]string {
	positions := token.NewFileSet()
	files := sourceFiles(t, positions, "..", "../../alerts")
	makers := problemMakers(files)
	codes := map[string]string{}
	for _, f := range files {
		inMaker := false
		for n := range ast.Preorder(f) {
			if fn, is := n.(*ast.FuncDecl); is {
				inMaker = fn.Recv == nil && codeParameter(fn) >= 0
			}
			for _, e := range codesIn(n, f.Name.Name, makers) {
				where, text := positions.Position(e.Pos()).String(), types.ExprString(e)
				switch {
				case strings.HasPrefix(text, `"`):
					codes[strings.Trim(text, `"`)] = where
				case inMaker && text == "code", passedOn.MatchString(text):
				default:
					t.Errorf("%s: write the code itself instead of %s, so that this test finds it", where, text)
				}
			}
		}
	}
	for _, noRefusal := range []alerts.Code{alerts.Accepted, alerts.Duplicate, alerts.Parked} {
		delete(codes, string(noRefusal))
	}
	return codes
}

// codesIn returns the codes that one node of package pkg gives: to a maker, to an error's field, or to a constant.
func codesIn(n ast.Node, pkg string, makers map[string]int) []ast.Expr {
	switch n := n.(type) {
	case *ast.CallExpr:
		name := types.ExprString(n.Fun)
		for _, qualified := range []string{name, pkg + "." + name} {
			if k, is := makers[qualified]; is && k < len(n.Args) {
				return n.Args[k : k+1]
			}
		}
	case *ast.CompositeLit:
		if n.Type == nil || !slices.Contains([]string{"api.Problem", "api.MapError"}, types.ExprString(n.Type)) {
			return nil
		}
		for _, e := range n.Elts {
			if field, is := e.(*ast.KeyValueExpr); is && types.ExprString(field.Key) == "Code" {
				return []ast.Expr{field.Value}
			}
		}
	case *ast.ValueSpec:
		verdict := pkg == "alerts" && n.Type != nil && types.ExprString(n.Type) == "Code"
		if verdict || pkg == "api" && strings.HasPrefix(n.Names[0].Name, "Code") {
			return n.Values
		}
	}
	return nil
}

// problemMakers returns the functions, as package.name, that make a problem from a parameter named code, and its position.
func problemMakers(files []*ast.File) map[string]int {
	makers := map[string]int{"api.NewProblem": 1}
	for found := 0; found < len(makers); {
		found = len(makers)
		for _, f := range files {
			for _, d := range f.Decls {
				fn, is := d.(*ast.FuncDecl)
				if is && codeParameter(fn) >= 0 && passesCodeOn(fn, f.Name.Name, makers) {
					makers[f.Name.Name+"."+fn.Name.Name] = codeParameter(fn)
				}
			}
		}
	}
	return makers
}

func codeParameter(fn *ast.FuncDecl) int {
	var names []string
	for _, field := range fn.Type.Params.List {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	return slices.Index(names, "code")
}

func passesCodeOn(fn *ast.FuncDecl, pkg string, makers map[string]int) bool {
	for n := range ast.Preorder(fn) {
		if given := codesIn(n, pkg, makers); len(given) == 1 && types.ExprString(given[0]) == "code" {
			return true
		}
	}
	return false
}

func sourceFiles(t *testing.T, positions *token.FileSet, dirs ...string) (files []*ast.File) {
	for _, dir := range dirs {
		err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			f, err := parser.ParseFile(positions, path, nil, parser.SkipObjectResolution)
			files = append(files, f)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return files
}
