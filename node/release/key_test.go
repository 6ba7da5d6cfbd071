package release

import (
	"crypto/rand"
	"testing"

	"aead.dev/minisign"
)

func TestAPastedKeyIsRead(t *testing.T) {
	public, _, err := minisign.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	pasted := " untrusted comment: the county's \r\n  \n  " + public.String() + " \u00a0\r\n"
	if key, err := ParseKey([]byte(pasted)); err != nil || key.String() != public.String() {
		t.Errorf("got %v: %v", key, err)
	}
	if _, err := ParseKey([]byte(pasted + pasted)); err == nil {
		t.Error("one of two keys was taken")
	}
}
