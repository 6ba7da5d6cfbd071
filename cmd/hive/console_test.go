package main

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// A report without an account once cleared the dispatcher's terminal and set its title.
func TestWhatPeopleWroteStaysText(t *testing.T) {
	const (
		id      = "0b0e3c52-6f0c-5c0a-9d55-0123456789ab"
		wrote   = "村\x1b[2J\x1b]0;x\a\u009b1m\u202e\u2066\x7f\b\r西\nforged"
		escaped = `村\u001b[2J\u001b]0;x\u0007\u009b1m\u202e\u2066\u007f\u0008`
		obeyed  = "\x1b\a\u009b\u202e\u2066\x7f\b\r"
	)
	incident := map[string]any{"id": id, "category": wrote, "note": wrote, "place": map[string]string{"words": wrote}}
	station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		answer, known := map[string]any{
			"/v1/incidents": map[string]any{"incidents": []any{incident}}, "/v1/incidents/" + id: incident, "/v1/rules/text": map[string]string{"text": wrote},
		}[r.URL.Path]
		if !known {
			w.WriteHeader(http.StatusConflict)
			answer = map[string]string{"code": "refused", "detail": wrote}
		}
		_ = json.NewEncoder(w).Encode(answer)
	}))
	defer station.Close()
	ask := func(command string) (string, error) {
		return hive(t, append(strings.Fields(command), "--url", station.URL)...)
	}
	for _, command := range []string{"matters --token x", "matters show " + id + " --token x"} {
		if out, err := ask(command); err != nil || strings.ContainsAny(out, obeyed) || !strings.Contains(out, escaped) || strings.Contains(out, "\nforged") {
			t.Errorf("%s: %q %v", command, out, err)
		}
	}

	var said strings.Builder
	_, err := ask("cells")
	if printError(&said, errors.Join(err, errors.New("\x9b"))); strings.ContainsAny(said.String(), obeyed) || !strings.Contains(said.String(), escaped) || !strings.HasSuffix(said.String(), "\n\ufffd\n") {
		t.Errorf("an error: %q", said.String())
	}

	var read struct{ Note string }
	out, err := ask("matters show " + id + " --token x --json")
	if err != nil || strings.ContainsAny(out, obeyed) || json.Unmarshal([]byte(out), &read) != nil || read.Note != wrote {
		t.Errorf("JSON must keep its value: %q %v", out, err)
	}
	if out, err := ask("rules show"); err != nil || !strings.HasPrefix(out, wrote) {
		t.Errorf("a document that goes to a file must stay as it is: %q %v", out, err)
	}
}
