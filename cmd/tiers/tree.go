package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const module = "hivemesh/"

// tree is the module's packages, by their folders.
type tree map[string]pkg

// pkg is one package. Its imports are folders of the tree.
type pkg struct {
	imports, testImports []string
	testFiles            map[string]string // the text of each, by its path
}

// loadTree reads the packages of the module in the folder root.
func loadTree(root string) (tree, error) {
	list := exec.Command("go", "list", "-e", "-json=ImportPath,Imports,TestImports,XTestImports,TestGoFiles,XTestGoFiles", "./...")
	list.Dir, list.Stderr = root, os.Stderr
	listed, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	t := tree{}
	for d := json.NewDecoder(bytes.NewReader(listed)); d.More(); {
		var p struct {
			ImportPath                                                    string
			Imports, TestImports, XTestImports, TestGoFiles, XTestGoFiles []string
		}
		if err := d.Decode(&p); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		dir, files := strings.TrimPrefix(p.ImportPath, module), map[string]string{}
		for _, name := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
			text, err := os.ReadFile(filepath.Join(root, dir, name))
			if err != nil {
				return nil, err
			}
			files[path.Join(dir, name)] = string(text)
		}
		t[dir] = pkg{folders(p.Imports), folders(slices.Concat(p.TestImports, p.XTestImports)), files}
	}
	return t, nil
}

// folders returns the folders of those imports that are in the module.
func folders(imports []string) (dirs []string) {
	for _, name := range imports {
		if dir, ours := strings.CutPrefix(name, module); ours {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

func (t tree) dirs() []string { return slices.Sorted(maps.Keys(t)) }

// owner returns the nearest package above a file, which may embed it or have it as test data; "": there is none.
func (t tree) owner(file string) string {
	for dir := path.Dir(file); dir != "." && dir != "/"; dir = path.Dir(dir) {
		if _, ok := t[dir]; ok {
			return dir
		}
	}
	return ""
}

// testsLink reports whether the test program of dir contains the package other.
func (t tree) testsLink(dir, other string) bool {
	seen := map[string]bool{}
	for next := append([]string{dir}, t[dir].testImports...); len(next) > 0; next = next[1:] {
		if !seen[next[0]] {
			seen[next[0]] = true
			next = append(next, t[next[0]].imports...)
		}
	}
	return seen[other]
}

// functions returns the names of a file's functions that begin with prefix.
func functions(text, prefix string) (names []string) {
	for _, m := range regexp.MustCompile(`(?m)^func (`+prefix+`\w*)\(\w+ \*testing\.[TF]\)`).FindAllStringSubmatch(text, -1) {
		names = append(names, m[1])
	}
	return names
}

// within reports whether a path begins with one of the prefixes.
func within(file string, prefixes ...string) bool {
	return slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(file, p) })
}
