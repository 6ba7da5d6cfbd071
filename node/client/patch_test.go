package client

import "testing"

func TestAPatchDropsWhatTheViewerNoLongerHas(t *testing.T) {
	const base = `{"id":"a","grade":2,"waiting":"verify","caller":{},"may":["note"],"numbers":{},"undo":[],"undoing":true,"kept_description":{}}`
	got, err := patched([]byte(base), nil, []byte(`{"id":"a","may":["rated"]}`))
	if want := `{"grade":2,"id":"a","may":["rated"]}`; err != nil || string(got) != want {
		t.Errorf("got %s, %v; want %s", got, err, want)
	}
}
