//go:build linux

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const manualDir = "ui/manual" // in the source tree

// block is a shell example of the manual.
type block struct {
	page string // the file's name
	line int    // of its first command
	text string // without the indentation that it has in a list
}

func (b block) String() string { return fmt.Sprintf("%s/%s:%d", manualDir, b.page, b.line) }

// readBlocks returns the shell examples of the English pages. A test of cmd/hive holds the Chinese pages to the same commands.
func readBlocks(source string) (blocks []block, err error) {
	pages, _ := filepath.Glob(filepath.Join(source, manualDir, "*.md")) // the pattern is well formed
	for _, path := range pages {
		if strings.HasSuffix(path, ".zh.md") {
			continue
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		blocks = append(blocks, blocksOf(filepath.Base(path), string(text))...)
	}
	return blocks, nil
}

func blocksOf(page, text string) (blocks []block) {
	var indent string
	var inside bool
	for k, line := range strings.Split(text, "\n") {
		switch bare := strings.TrimSpace(line); {
		case slices.Contains([]string{"```sh", "```bash", "```shell"}, bare):
			indent, _, _ = strings.Cut(line, "`")
			inside, blocks = true, append(blocks, block{page: page, line: k + 2})
		case bare == "```":
			inside = false
		case inside:
			blocks[len(blocks)-1].text += strings.TrimPrefix(line, indent) + "\n"
		}
	}
	return blocks
}

// quote names a block by words from it, so that it is still found when its page is edited.
type quote struct {
	page  string // without .md
	words string
}

// find returns the block that consists of the words, or else the only one that contains them.
func (q quote) find(blocks []block) (block, error) {
	var found []block
	for _, b := range blocks {
		if b.page == q.page+".md" && strings.Contains(b.text, q.words) {
			found = append(found, b)
		}
	}
	if whole := func(b block) bool { return b.text == q.words+"\n" }; slices.ContainsFunc(found, whole) {
		found = slices.DeleteFunc(found, func(b block) bool { return !whole(b) })
	}
	if len(found) == 0 {
		return block{}, fmt.Errorf("%s/%s.md has no example with %q any more", manualDir, q.page, q.words)
	}
	if len(found) > 1 {
		return block{}, fmt.Errorf("%q is in several examples: %v", q.words, found)
	}
	return found[0], nil
}

// notRun returns the examples that no test runs as they are written, each with the reason.
func notRun() map[quote]string {
	return map[quote]string{
		{page: "backup", words: "/etc/fstab"}: "It needs a disk of its own.",
		{page: "bell", words: "test-modem"}:   "It needs a modem and a person with a telephone.",
		{page: "boxes", words: "clevis-tpm2"}: "It needs a TPM, an encrypted disk and a kernel of its own.",
	}
}
