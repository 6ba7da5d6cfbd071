package territoryfile

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
)

// No station reads a ring of more than 1,000 points, and simplifying a jagged border by enough would move it too far.
func TestALongBorderIsKeptWhole(t *testing.T) {
	border := round(xintun, 1400, func(k int) float64 { return 0.2 + 0.004*float64(k%2) })
	county := saved(t, previewOf(t, yongqing(t), fileOf(shape(properties{"name": "永清县"}, border)), guessed)).Area("yongqing")
	if drawn := Border(county); len(drawn) != 1 || len(drawn[0]) != len(border) {
		t.Errorf("it is drawn as %d rings", len(drawn))
	}
	rng := rand.New(rand.NewPCG(1, 1))
	for range 2000 {
		at := point{Lon: xintun.Lon + 0.42*(rng.Float64()-0.5), Lat: xintun.Lat + 0.42*(rng.Float64()-0.5)}
		if county.Contains(at) != inside(polygon{border}, at) {
			t.Fatalf("%v has changed sides", at)
		}
	}
}

// survey returns so many villages in 16 townships. Their borders wind like field edges, with a point every few metres.
func survey(villages, points int) (file []byte, c County, borders []ring) {
	rng := rand.New(rand.NewPCG(2, 2))
	var features []any
	for k := range villages {
		middle := point{Lon: 116.3 + 0.02*float64(k%20), Lat: 39.1 + 0.02*float64(k/20)}
		drift, slope := 0.0, 0.0
		r := round(middle, points, func(n int) float64 {
			if n%4 == 0 {
				slope = 0.00004*rng.NormFloat64() - drift/50
			}
			drift += slope
			return 0.008 + drift*math.Sin(math.Pi*float64(n)/float64(points))
		})
		name, township := fmt.Sprintf("第%d村", k+1), fmt.Sprintf("第%d镇", k%20/5+k/100*4+1)
		features, borders = append(features, shape(properties{"ZLDWMC": name, "ZLDWDM": fmt.Sprint(131023101001 + k), "乡镇": township}, r)), append(borders, r)
		c.Stations = append(c.Stations, Station{Name: name + "站", Township: township, Place: &middle})
	}
	return fileOf(features...), c, borders
}

func TestTheSurveyOfACountyFitsTheRecord(t *testing.T) {
	file, c, borders := survey(400, 600)
	p := previewOf(t, c, file, guessed)
	next := saved(t, p)
	notes(t, p, "已经简化")
	if len(next.Grids()) != 400 || len(p.Warnings) > 0 {
		t.Errorf("%d villages, %v", len(next.Grids()), p.Warnings)
	}
	lies(t, next, *c.Stations[399].Place, "全县 第16镇 第400村")
	kept := Border(next.Grids()[0])[0]
	for _, at := range borders[0] {
		if off := fromRing(at, kept); off > maxTolerance {
			t.Fatalf("the border has moved by %.0f m at %v", off, at)
		}
	}
}

// fromRing returns the distance to a ring in metres, on a plane.
func fromRing(at point, r ring) float64 {
	nearest, east := math.Inf(1), math.Cos(at.Lat*math.Pi/180)
	for k := 1; k < len(r); k++ {
		x, y := (r[k].Lon-at.Lon)*east, r[k].Lat-at.Lat
		dx, dy := (r[k-1].Lon-r[k].Lon)*east, r[k-1].Lat-r[k].Lat
		share := max(0, min(1, -(x*dx+y*dy)/(dx*dx+dy*dy)))
		nearest = min(nearest, math.Hypot(x+share*dx, y+share*dy))
	}
	return nearest * metresPerDegree
}

func BenchmarkPreviewOfASurvey(b *testing.B) {
	file, c, _ := survey(400, 2000)
	b.SetBytes(int64(len(file)))
	for b.Loop() {
		saved(b, previewOf(b, c, file, guessed))
	}
}
