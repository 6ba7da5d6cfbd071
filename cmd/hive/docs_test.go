package main

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
)

// page is one page of documentation: its path from the repository's root, and its text.
type page struct{ path, text string }

const root = "../.."

// documents returns the README, the packages' READMEs and the manual.
func documents(t *testing.T) (all []page) {
	t.Helper()
	err := filepath.WalkDir(root, func(path string, d os.DirEntry, err error) error {
		if err != nil {
			return err
		}
		rel, _ := filepath.Rel(root, path)
		generated := rel == "bin" || rel == "county" || d.Name() == "node_modules" || d.Name() == "dist"
		if d.IsDir() && (generated || path != root && strings.HasPrefix(d.Name(), ".")) {
			return filepath.SkipDir
		}
		if filepath.Ext(path) != ".md" {
			return nil
		}
		text, err := os.ReadFile(path)
		all = append(all, page{rel, string(text)})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(all) < 10 {
		t.Fatalf("only %d pages found", len(all))
	}
	return all
}

// isManual reports whether stations serve the page. The files that such a page names are its reader's.
func (p page) isManual() bool { return strings.HasPrefix(p.path, "ui/manual/") }

// shell returns the commands of a page. The first whole ones are lines of its blocks and so complete; the rest is code in
// sentences, which may be a part of a command.
func (p page) shell() (lines []string, whole int) {
	p.text = strings.ReplaceAll(p.text, "\\\n", " ")
	fenced := regexp.MustCompile("(?ms)^```sh\n(.*?)^```")
	for _, block := range fenced.FindAllStringSubmatch(p.text, -1) {
		lines = append(lines, strings.Split(block[1], "\n")...)
	}
	rest := regexp.MustCompile("(?ms)^```.*?^```").ReplaceAllString(p.text, "")
	for _, line := range regexp.MustCompile("(?m)^    (.+)$").FindAllStringSubmatch(rest, -1) {
		lines = append(lines, line[1])
	}
	whole = len(lines)
	for _, span := range code.FindAllStringSubmatch(rest, -1) {
		lines = append(lines, span[1])
	}
	for k, line := range lines {
		line, _, _ = strings.Cut(line, " #")
		lines[k] = strings.TrimSpace(line)
	}
	return lines, whole
}

var code = regexp.MustCompile("`([^`\n]+)`")

// The manual may link only itself: a station serves nothing else of the repository.
func TestDocumentLinksExist(t *testing.T) {
	for _, p := range documents(t) {
		for _, link := range regexp.MustCompile(`\]\(([^)\s]+)\)`).FindAllStringSubmatch(p.text, -1) {
			to, anchor, _ := strings.Cut(link[1], "#")
			if strings.Contains(to, "://") {
				t.Errorf("%s links %s: nobody in a village can open it", p.path, to)
				continue
			}
			at := filepath.Join(filepath.Dir(p.path), to)
			if to == "" {
				at = p.path
			}
			text, err := os.ReadFile(filepath.Join(root, at))
			if err != nil {
				t.Errorf("%s links %s, which is not there", p.path, link[1])
				continue
			}
			if p.isManual() && filepath.Dir(at) != "ui/manual" {
				t.Errorf("%s links %s, which no station serves", p.path, to)
			}
			if anchor != "" && !slices.Contains(anchors(string(text)), anchor) {
				t.Errorf("%s links %s, and there is no such heading", p.path, link[1])
			}
		}
	}
}

// anchors returns the anchors of a page's headings, as code hosts and /manual make them.
func anchors(text string) (out []string) {
	for _, h := range regexp.MustCompile(`(?m)^#+ (.+)$`).FindAllStringSubmatch(text, -1) {
		name := strings.ToLower(strings.ReplaceAll(h[1], " ", "-"))
		out = append(out, regexp.MustCompile(`[^\p{L}\p{N}_-]`).ReplaceAllString(name, ""))
	}
	return out
}

// Checked are files, folders, packages, make's targets and variables, hive's commands and flags.
func TestNamesInDocumentsExist(t *testing.T) {
	makefile, err := os.ReadFile(filepath.Join(root, "Makefile"))
	if err != nil {
		t.Fatal(err)
	}
	parser, err := kong.New(&commands{}, kong.Name("hive"), kong.Writers(io.Discard, io.Discard))
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]int{}
	parsed := map[string]bool{} // a page and its translation have the same commands, and each needs a new parser
	for _, p := range append(documents(t), helpTexts(parser.Model.Node)...) {
		lines, whole := p.shell()
		for k, line := range lines {
			words := strings.Fields(regexp.MustCompile(`"[^"]*"`).ReplaceAllString(line, "TEXT"))
			for len(words) > 0 && regexp.MustCompile(`^[A-Z_]+=`).MatchString(words[0]) {
				words = words[1:]
			}
			if len(words) == 0 {
				continue
			}
			bad, kind := "", words[0]
			switch kind {
			case "make":
				bad = unknownToMake(string(makefile), words[1:])
			case "hive", "bin/hive":
				kind, bad = "hive", unknownToHive(parser.Model.Node, words[1:])
				complete := k < whole && !strings.Contains(line, "…")
				if bad == "" && complete && !parsed[line] {
					parsed[line], bad = true, refused(line)
				}
			case "go":
				bad = missingFolder(words[1:])
			default:
				if p.isManual() || !regexp.MustCompile(`^[\w*-][\w.*-]*(/[\w.*-]+)+$|^[\w-]+\.(go|ts|svelte)$`).MatchString(line) {
					continue
				}
				if kind = "file"; !exists(p, line) {
					bad = "file"
				}
			}
			seen[kind]++
			if bad != "" {
				t.Errorf("%s says %q: there is no such %s", p.path, line, bad)
			}
		}
	}
	for _, kind := range []string{"make", "hive", "go", "file"} {
		if seen[kind] < 5 {
			t.Errorf("only %d of %s were looked at", seen[kind], kind)
		}
	}
}

// helpTexts returns the long help of every command.
func helpTexts(at *kong.Node) (all []page) {
	if at.Detail != "" {
		all = append(all, page{"help of " + at.Path(), at.Detail})
	}
	for _, c := range at.Children {
		all = append(all, helpTexts(c)...)
	}
	return all
}

var word = regexp.MustCompile(`"[^"]*"|'[^']*'|[^ ]+`)

// refused returns the error of the command line parser for a complete command, unless it is only that a file of the
// reader's does not exist here.
func refused(line string) string {
	line, _, _ = strings.Cut(line, " > ")
	line, _, _ = strings.Cut(line, " && ")
	args := word.FindAllString(line, -1)[1:]
	for k := range args {
		args[k] = strings.Trim(args[k], `"'`)
	}
	parser, err := kong.New(&commands{}, kong.Name("hive"), kong.Exit(func(int) {}), kong.Writers(io.Discard, io.Discard),
		kong.BindTo(context.Background(), (*context.Context)(nil)), kong.Bind(console{}))
	if err == nil {
		_, err = parser.Parse(args)
	}
	if err == nil || strings.Contains(err.Error(), "no such file") {
		return ""
	}
	return "use: " + err.Error()
}

func unknownToMake(makefile string, words []string) string {
	for _, w := range words {
		if name, _, is := strings.Cut(w, "="); is {
			if !strings.Contains(makefile, "$("+name) {
				return "variable " + name
			}
		} else if !regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(w) + `:`).MatchString(makefile) {
			return "target " + w
		}
	}
	return ""
}

// unknownToHive returns the first command or flag that hive does not have.
func unknownToHive(at *kong.Node, words []string) string {
	for _, w := range words {
		if name, is := strings.CutPrefix(w, "--"); is {
			name, _, _ = strings.Cut(name, "=")
			flags := slices.Concat(at.AllFlags(false)...)
			if at.DefaultCmd != nil { // what the command alone does
				flags = append(flags, at.DefaultCmd.Flags...)
			}
			if !slices.ContainsFunc(flags, func(f *kong.Flag) bool { return f.Name == name }) {
				return "flag --" + name
			}
			continue
		}
		k := slices.IndexFunc(at.Children, func(c *kong.Node) bool { return c.Name == w })
		if k >= 0 {
			at = at.Children[k]
		} else if at.Type == kong.ApplicationNode && w != "COMMAND" {
			return "command " + w
		}
	}
	return ""
}

// missingFolder returns the first package of a go command that has no folder.
func missingFolder(words []string) string {
	for _, w := range words {
		if dir, is := strings.CutPrefix(w, "./"); is {
			if info, err := os.Stat(filepath.Join(root, strings.TrimSuffix(dir, "..."))); err != nil || !info.IsDir() {
				return "package " + w
			}
		}
	}
	return ""
}

// exists looks for a file as its page names it: from the root, beside the page, or one folder below it.
func exists(p page, name string) bool {
	for _, from := range []string{"", filepath.Dir(p.path), filepath.Join(filepath.Dir(p.path), "*")} {
		if found, _ := filepath.Glob(filepath.Join(root, from, name)); len(found) > 0 {
			return true
		}
	}
	return false
}
