package live

import (
	"testing"
	"time"

	"hivemesh/alerts"
)

// A phone left at the post wavered by four metres, counted as moving, and pulled its walking owner back there.
func TestADeviceMovesOnlyBeyondItsAccuracy(t *testing.T) {
	var m movement
	for k, c := range []struct {
		north         float64 // metres
		accuracy      int
		byHand, moved bool
	}{
		{0, 30, false, true},
		{4, 30, false, false},
		{900, 2000, false, false},
		{0, 8, false, false},
		{9, 8, false, false},
		{18, 8, false, true}, // small steps add up
		{20, 0, true, true},
		{20, 0, true, false},
	} {
		at := time.Unix(int64(k), 0)
		m.note(fix{alerts.Point{Lon: 116.5, Lat: 39.3 + c.north/111_200}, at, c.accuracy, c.byHand})
		if m.at.Equal(at) != c.moved {
			t.Errorf("fix %d: want %+v", k, c)
		}
	}
}
