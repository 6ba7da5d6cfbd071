package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"hivemesh/cmd/hive/internal/zhhelp"
)

// shownCommands returns the program and all its commands that are not hidden.
func shownCommands() []*kong.Node {
	all := []*kong.Node{kong.Must(&commands{}, kong.Name("hive"), kong.Description(about)).Model.Node}
	for k := 0; k < len(all); k++ {
		for _, c := range all[k].Children {
			if !c.Hidden {
				all = append(all, c)
			}
		}
	}
	return all
}

func TestAllHelpHasChinese(t *testing.T) {
	var texts []string
	for _, c := range shownCommands() {
		texts = append(texts, c.Help, c.Detail)
		for _, a := range c.Positional {
			texts = append(texts, a.Help)
		}
		for _, f := range c.Flags {
			if !f.Hidden {
				texts = append(texts, f.Help)
			}
		}
	}
	words := zhhelp.Load()
	missing, unused := words.Check(texts)
	for _, en := range missing {
		t.Errorf("add this with its Chinese to a text file of internal/zhhelp:\n> %s", strings.ReplaceAll(en, "\n", "\n> "))
	}
	for _, en := range unused {
		t.Errorf("no help says this any more; update or delete its entry in internal/zhhelp:\n> %s", en)
	}
	flag := regexp.MustCompile(`--[a-z-]+`)
	for en, zh := range words {
		for _, name := range flag.FindAllString(en, -1) {
			if !strings.Contains(zh, name) {
				t.Errorf("the translation leaves out %s: %s", name, zh)
			}
		}
	}
}

func TestChineseHelpFitsATerminal(t *testing.T) {
	t.Setenv("LC_ALL", "zh_CN.UTF-8")
	example := regexp.MustCompile(`^(用法：| {2,4}hive | {6}--)`)
	badBreak := regexp.MustCompile(`^ *[，。；、：）”]|[（“]$`)
	for _, c := range shownCommands() {
		out, err := hive(t, append(strings.Fields(c.Path()), "--help")...)
		if err != nil || !strings.HasPrefix(out, "用法："+c.FullPath()) || strings.Contains(out, c.Help) {
			t.Errorf("%s: %v\n%s", c.FullPath(), err, out)
		}
		for _, f := range c.Flags {
			if !f.Hidden && !strings.Contains(out, "\n  "+f.String()) {
				t.Errorf("%s does not list %s", c.FullPath(), f)
			}
		}
		for line := range strings.SplitSeq(out, "\n") {
			if columns(line) > topWidth && !example.MatchString(line) || badBreak.MatchString(line) {
				t.Errorf("%s is badly wrapped: %s", c.FullPath(), line)
			}
		}
	}
}

func TestTheOverviewExplainsTheTechniciansCommandsAndNamesAllOthers(t *testing.T) {
	app := shownCommands()[0]
	for _, g := range slices.Concat(tasks, otherCommands) {
		for _, path := range g.commands {
			commandAt(app, path) // panics if it is gone
		}
	}
	for locale, says := range map[string][2]string{"C": {"Restore a lost station", "Play a scenario"}, "zh_CN.UTF-8": {"用备份恢复", "演示一个场景"}} {
		t.Setenv("LC_ALL", locale)
		out, err := hive(t, "--help")
		if err != nil || !strings.Contains(out, says[0]) || strings.Contains(out, says[1]) {
			t.Errorf("%v:\n%s", err, out)
		}
		for _, c := range app.Children {
			if named := regexp.MustCompile(`(?m)(^  |, )` + c.Name + `(,|  |$)`).MatchString(out); named == c.Hidden {
				t.Errorf("%s: %s is named: %v; each command belongs to one group of help_overview.go", locale, c.Name, named)
			}
		}
	}
}
