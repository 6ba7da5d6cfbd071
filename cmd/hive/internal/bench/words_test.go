package bench

import (
	"testing"
	"unicode/utf8"
)

func TestEveryNoteIsNewAndOfFullLength(t *testing.T) {
	seen := map[string]bool{}
	for range 1000 {
		note := newNote()
		if len(note) != noteSize || !utf8.ValidString(note) || seen[note] {
			t.Fatalf("%d bytes, seen before %t: %q", len(note), seen[note], note)
		}
		seen[note] = true
	}
}
