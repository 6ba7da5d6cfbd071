package monitor

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"time"
)

// The station that hangs is the one that is looked into: a part that does not end must not hold up the others.
func TestDebugPartsEnd(t *testing.T) {
	stuck := make(chan struct{})
	defer close(stuck)
	p := debugPart{"status.json", time.Millisecond, func(io.Writer) error { <-stuck; return nil }}
	if _, err := p.run(); err == nil || !strings.Contains(err.Error(), "holds it up") {
		t.Error(err)
	}
}

func TestRecentLogKeepsTheLatest(t *testing.T) {
	var r recentLog
	for k := range recentLogLines + 1 {
		if _, err := r.Write([]byte{byte('a' + k%2), '\n'}); err != nil {
			t.Fatal(err)
		}
	}
	var b bytes.Buffer
	if err := r.writeTo(&b); err != nil || b.Len() != 2*recentLogLines || !strings.HasPrefix(b.String(), "b\n") || !strings.HasSuffix(b.String(), "a\n") {
		t.Errorf("%d bytes, %v", b.Len(), err)
	}
}
