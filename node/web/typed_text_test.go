package web

import (
	"encoding/json"
	"errors"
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
	cleanTexts(&answers)
	if answers["vehicle"] != "" || answers["person"] != "老人" {
		t.Errorf("answers are %q", answers)
	}
}

// Huma reads a body twice: into maps, which it checks, and into the route's type.
func TestEveryBodyIsCleanedExceptPasswordsAndFiles(t *testing.T) {
	const sent = `{"people":[{"name":"\u202e林\u001b晓"}],"reason":"\u200b","current_password":" \u200b","text":"\ufeffa:\r\n"}`
	const want = `{"people":[{"name":"林晓"}],"reason":"","current_password":" \u200b","text":"\ufeffa:\r\n"}`
	type body struct {
		People  []struct{ Name *string }
		Reason  string
		Current string `json:"current_password,omitempty"`
		File    string `json:"text"`
	}
	for _, pair := range [][2]any{{new(any), new(any)}, {&body{}, &body{}}} {
		if err := errors.Join(json.Unmarshal([]byte(want), pair[0]), jsonFormat().Unmarshal([]byte(sent), pair[1])); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(pair[0], pair[1]); diff != "" {
			t.Error(diff)
		}
	}
}
