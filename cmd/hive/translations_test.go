package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// outline is what a page of the manual has in common with its translation.
type outline struct {
	Parts    []string // in order: the levels of headings, blocks without their comments, and pictures
	Rows     int      // of all tables
	Commands []string // in sentences; sorted, each once
}

var (
	outlinePart = regexp.MustCompile("(?ms)^ *```.*?^ *```|^#+ |!\\[[^]]*\\]\\([^)]+\\)")
	comment     = regexp.MustCompile(`(?m)(^ *| +)# .*$`)
)

func (p page) outline() (o outline) {
	for _, part := range outlinePart.FindAllString(p.text, -1) {
		if _, file, is := strings.Cut(part, "]("); is && part[0] == '!' {
			part = file
		} else if part[0] != '#' {
			part = comment.ReplaceAllString(part, "")
		}
		o.Parts = append(o.Parts, part)
	}
	prose := outlinePart.ReplaceAllString(p.text, "")
	o.Rows = len(regexp.MustCompile(`(?m)^ *\|`).FindAllString(prose, -1))
	for _, span := range code.FindAllStringSubmatch(prose, -1) {
		if strings.HasPrefix(span[1], "hive ") {
			o.Commands = append(o.Commands, span[1])
		}
	}
	slices.Sort(o.Commands)
	o.Commands = slices.Compact(o.Commands)
	return o
}

// A change to a page must be made in both languages.
func TestTheManualIsTheSameInChinese(t *testing.T) {
	manual := map[string]page{}
	for _, p := range documents(t) {
		if p.isManual() {
			manual[p.path] = p
		}
	}
	for path, p := range manual {
		name, chinese := strings.CutSuffix(strings.TrimSuffix(path, ".md"), ".zh")
		en, zh := manual[name+".md"], manual[name+".zh.md"]
		if en.text == "" || zh.text == "" {
			t.Errorf("%s has no translation", path)
		} else if diff := cmp.Diff(en.outline(), zh.outline()); chinese && diff != "" {
			t.Errorf("%s (-) and %s (+) differ:\n%s", en.path, zh.path, diff)
		}
		for _, link := range regexp.MustCompile(`\]\(([\w-]+)(\.zh)?\.md`).FindAllStringSubmatch(p.text, -1) {
			if (link[2] != "") != chinese {
				t.Errorf("%s links %s in the other language", path, link[1])
			}
		}
	}
}

// The Chinese table has the figures that TestTheManualsLimitsAreThoseOfTheCode checks in the English one.
func TestTheLimitsAreTheSameInChinese(t *testing.T) {
	figures := map[string][][]string{}
	for _, p := range documents(t) {
		for _, row := range regexp.MustCompile(`(?m)^\|[^|]+\|([^|]+)\|[^|]+\|$`).FindAllStringSubmatch(p.text, -1) {
			numbers := regexp.MustCompile(`\d+`).FindAllString(strings.ReplaceAll(row[1], ",", ""), -1)
			slices.Sort(numbers)
			figures[p.path] = append(figures[p.path], numbers)
		}
	}
	en, zh := figures["ui/manual/limits.md"], figures["ui/manual/limits.zh.md"]
	if diff := cmp.Diff(en, zh); diff != "" || len(en) < len(limitSources) {
		t.Errorf("of %d rows in English (-) and %d in Chinese (+):\n%s", len(en), len(zh), diff)
	}
}
