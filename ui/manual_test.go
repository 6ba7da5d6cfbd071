package ui_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// wordBudgets has the English words of each page of the manual. A translation has the same outline, and so needs no budget.
// Whoever adds a paragraph chooses one to remove; whoever shortens a page lowers its budget.
var wordBudgets = map[string]int{
	"assessment":     1000,
	"backup":         1200,
	"begin":          754,
	"bell":           2600,
	"boxes":          2400,
	"course":         1300,
	"desk":           1500,
	"first-township": 2100,
	"glossary":       775,
	"history":        700,
	"https":          1300,
	"index":          375,
	"inputs":         1400,
	"kiosk":          1500,
	"networks":       1500,
	"office":         1500,
	"people":         2000,
	"phone":          1700,
	"privacy":        1600,
	"promises":       1700,
	"repair":         1700,
	"rules":          1250,
	"search":         1200,
	"sheet-desk":     200,
	"sheet-kiosk":    200,
	"sheet-phone":    200,
	"territory":      1250,
	"upgrade":        1700,
	"village":        1300,
	"warnings":       1100,
	"watching":       1000,
}

// limitsPage is for looking up, and has a row for each limit of the code.
const limitsPage = "limits"

func TestEachPageOfTheManualKeepsToItsBudget(t *testing.T) {
	files, err := filepath.Glob("manual/*.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		page := strings.TrimSuffix(filepath.Base(file), ".md")
		if wordBudgets[page] == 0 && page != limitsPage && !strings.HasSuffix(page, ".zh") {
			t.Errorf("%s has no budget of words: give it one in wordBudgets", file)
		}
	}
	for page, budget := range wordBudgets {
		text, err := os.ReadFile("manual/" + page + ".md")
		words, spare := len(strings.Fields(string(text))), budget/10
		switch {
		case err != nil:
			t.Errorf("%v: remove the budget of a page that is gone", err)
		case words > budget+spare:
			t.Errorf("%s.md has %d words, and a budget of %d: remove what the reader would not act on", page, words, budget)
		case words < budget-spare:
			t.Errorf("%s.md has %d words, and a budget of %d: lower the budget", page, words, budget)
		}
	}
}
