//go:build linux

package main

import (
	"slices"
	"testing"
)

func TestEveryExampleOfTheManualIsRunOrHasAReason(t *testing.T) {
	blocks, err := readBlocks("../..")
	if err != nil {
		t.Fatal(err)
	}
	listed := map[block]string{}
	list := func(q quote, as string) {
		b, err := q.find(blocks)
		if err != nil {
			t.Error(err)
		} else if listed[b] != "" && listed[b] != as {
			t.Errorf("%s is run: remove it from notRun", b)
		}
		listed[b] = as
	}
	for _, a := range story() {
		if a.page != "" {
			list(a.quote, "run")
		}
	}
	for q := range notRun() {
		list(q, "not run")
	}
	for _, b := range blocks {
		if listed[b] == "" {
			t.Errorf("%s is not run: add it to examples_story.go, or to notRun with the reason\n%s", b, b.text)
		}
	}
}

func TestExamplesAreFoundInListsToo(t *testing.T) {
	got := blocksOf("a.md", "```yaml\na: 1\n```\n1. Run:\n\n   ```sh\n   one \\\n       two\n   ```\n```sh\nthree\n```\n")
	if want := []block{{"a.md", 7, "one \\\n    two\n"}, {"a.md", 11, "three\n"}}; !slices.Equal(got, want) {
		t.Errorf("got %#v, want %#v", got, want)
	}
}
