package node

import (
	"testing"

	"hivemesh/node/api"
)

// A station with an empty record has a cursor, too: it is behind every client that was elsewhere.
func TestAnEmptyRecordHasACursor(t *testing.T) {
	inSmallCounty(t, postAndBox, func(m *mesh) {
		if got, want := m.nodes[xinzhuang].Cursor("yongqing"), (api.Cursor{Epoch: 1}); got != want {
			t.Errorf("it stands at %+v, want %+v", got, want)
		}
	})
}
