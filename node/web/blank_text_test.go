package web

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
)

// Required texts cannot be blank, whatever characters the blanks are.
func TestBlanksAreNoWords(t *testing.T) {
	for _, blank := range []string{" ", "\u3000", "\t\n", "\u200B\uFEFF "} {
		d, err := parseAction([]byte(`{"kind":"resolved","code":"repaired","words":"` + map[string]string{"\t\n": `\t\n`}[blank] + map[bool]string{true: blank}[blank != "\t\n"] + `","evidence":[{"kind":"words","words":" 修好了 "}]}`))
		if err != nil {
			t.Fatal(err)
		}
		want := &alerts.Resolved{Code: "repaired", Evidence: []alerts.Evidence{{Kind: alerts.EvidenceWords, Words: " 修好了 "}}}
		if diff := cmp.Diff(alerts.Body(want), d.body); diff != "" {
			t.Errorf("%q: %s", blank, diff)
		}
	}
	answers := map[string]string{"vehicle": " ", "person": "老人"}
	blankToEmpty(&answers)
	if answers["vehicle"] != "" || answers["person"] != "老人" {
		t.Errorf("answers are %q", answers)
	}
}
