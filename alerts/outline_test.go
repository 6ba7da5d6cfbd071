package alerts

import (
	"slices"
	"testing"
)

func TestAnOutlineIsAnEncodedPolyline(t *testing.T) {
	const documented Outline = "_p~iF~ps|U_ulLnnqC_mqNvxq`@" // the example in the format's documentation
	corners := []Point{{Lon: -120.2, Lat: 38.5}, {Lon: -120.95, Lat: 40.7}, {Lon: -126.453, Lat: 43.252}}
	if got := NewOutline(corners); got != documented {
		t.Errorf("written as %s", got)
	}
	if got := documented.Corners(); !slices.Equal(got, corners) {
		t.Errorf("read as %v", got)
	}
	for _, wrong := range []Outline{documented[:len(documented)-1], documented[:5], "村西头", "~~~~~~~~~~~~~~~?", NewOutline([]Point{{Lon: 39, Lat: 116}})} {
		if got := wrong.Corners(); got != nil {
			t.Errorf("%q is read as %v", wrong, got)
		}
	}
}

func TestTheCentreOfAnOutlineIgnoresWhereItsCornersCrowd(t *testing.T) {
	at := func(east, north float64) Point { return offFrom(offFrom(scene, east, 90), north, 0) }
	o := NewOutline([]Point{at(0, 0), at(10, 0), at(20, 0), at(30, 0), at(400, 0), at(400, 200), at(0, 200)})
	if off := o.Centre().Distance(at(200, 100)); off > 2 {
		t.Errorf("the centre is %.0f m off", off)
	}
	if line := NewOutline([]Point{scene, scene, scene}); line.Centre() != scene {
		t.Errorf("an outline without area has its centre at %v", line.Centre())
	}
}

func FuzzOutline(f *testing.F) {
	f.Add("_p~iF~ps|U_ulLnnqC_mqNvxq`@")
	f.Fuzz(func(t *testing.T, text string) {
		corners := Outline(text).Corners()
		if again := NewOutline(corners).Corners(); !slices.Equal(again, corners) {
			t.Errorf("%v came back as %v", corners, again)
		}
	})
}
