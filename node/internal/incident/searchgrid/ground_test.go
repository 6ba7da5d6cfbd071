package searchgrid

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"math"
	"math/bits"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
)

var village = alerts.Point{Lon: 116.5, Lat: 39.32}

// squares is what a phone or a reader holds.
type squares map[uint64]uint64

func (s squares) mark(p alerts.Point) squares {
	x, y := uint64((p.Lon+180)*8*blocksPerDegree), uint64((p.Lat+90)*8*blocksPerDegree)
	s[y/8*blocksPerRow+x/8] |= 1 << (y%8*8 + x%8)
	return s
}

func (s squares) blocks() (out []block) {
	for _, number := range slices.Sorted(maps.Keys(s)) {
		out = append(out, block{number, s[number]})
	}
	return out
}

func (s squares) count() (n int) {
	for _, b := range s {
		n += bits.OnesCount64(b)
	}
	return n
}

// field returns one square in each of n blocks north-east of the village, from the first on.
func field(first, n int) squares {
	s := squares{}
	for k := first; k < first+n; k++ {
		s.mark(alerts.Point{Lon: village.Lon + (float64(k%200)+0.3)/blocksPerDegree, Lat: village.Lat + (float64(k/200)+0.3)/blocksPerDegree})
	}
	return s
}

type reader struct {
	has    squares
	cursor string
	bytes  int // of answers as JSON
	anew   int
}

// page reads once, and reports whether there is more.
func (r *reader) page(t *testing.T, grounds ...*ground) bool {
	t.Helper()
	page := read(r.cursor, grounds...)
	blocks, err := decode(page.Blocks, maxPage)
	if err != nil {
		t.Fatal(err)
	}
	if page.Anew {
		r.has = squares{}
		r.anew++
	}
	for _, b := range blocks {
		r.has[b.number] |= b.squares
	}
	text, _ := json.Marshal(page)
	r.cursor, r.bytes = page.Cursor, r.bytes+len(text)
	return page.More
}

func (r *reader) all(t *testing.T, grounds ...*ground) {
	t.Helper()
	for r.page(t, grounds...) {
	}
}

// ui/src/lib/geo/ground.test.ts has the same vector.
func TestTheFormOfBlocks(t *testing.T) {
	s := squares{}.mark(alerts.Point{Lon: 116.5021, Lat: 39.3201}).mark(alerts.Point{Lon: 116.5001, Lat: 39.3201}).mark(alerts.Point{Lon: 116.5019, Lat: 39.3204})
	if got, want := base64.StdEncoding.EncodeToString(encode(s.blocks())), "moPxrSsBgAAAAAAAAAEBAAAAAAAAAA=="; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestMalformedBlocksAreRefused(t *testing.T) {
	good := encode(field(0, 3).blocks())
	for name, data := range map[string][]byte{
		"cut short":        good[:len(good)-1],
		"an endless count": slices.Repeat([]byte{0xff}, 30),
		"beyond the pole":  encode([]block{{5, 1}, {blocksOnEarth, 1}}),
		"backwards":        encode([]block{{5, 1}, {4, 1}}),
		"too many":         encode(field(0, 4).blocks()),
	} {
		if _, err := decode(data, 3); !errors.Is(err, errMalformed) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestGroundIsBounded(t *testing.T) {
	g := newGround(1)
	g.add(squares{}.mark(alerts.Point{Lon: 118, Lat: 39.32}).blocks(), &village, 2)
	if len(g.blocks) > 0 {
		t.Error("ground 130 km away is kept")
	}
	g.add(field(0, maxBlocks+10).blocks(), &village, 3)
	first := field(0, 1).blocks()[0].number
	g.add([]block{{first, math.MaxUint64}}, &village, 4)
	if len(g.blocks) != maxBlocks || !read("", g).Full || g.blocks[first].squares != math.MaxUint64 {
		t.Errorf("%d blocks, full: %v, the first has %x", len(g.blocks), read("", g).Full, g.blocks[first].squares)
	}
}

func TestWhatChangesBetweenPagesIsNotMissed(t *testing.T) {
	g, want, r := newGround(1), field(1, 2*maxPage+5), &reader{}
	g.add(want.blocks(), &village, 2)
	if !r.page(t, g) {
		t.Fatal("one page has everything")
	}
	g.add(field(0, 1).blocks(), &village, 3)
	maps.Copy(want, field(0, 1))
	r.all(t, g)
	r.all(t, g)
	if diff := cmp.Diff(want, r.has); diff != "" || r.anew != 1 {
		t.Errorf("began %d times: %s", r.anew, diff)
	}
	if page := read(r.cursor, g); len(page.Blocks) > 0 {
		t.Error("ground is sent twice")
	}
}

// Revisions would let a reader replay a lone searcher's way by asking with one cursor after another.
func TestTheOrderOfBlocksIsForgotten(t *testing.T) {
	g, late := newGround(1), &reader{}
	g.add(field(0, 1).blocks(), &village, 2)
	late.all(t, g)
	g.add(field(1, 1).blocks(), &village, 3)
	g.forgetOrder()
	g.forgetOrder()
	for _, b := range g.blocks {
		if b.revision != 0 {
			t.Errorf("a block remembers revision %d", b.revision)
		}
	}
	if late.all(t, g); late.has.count() != 2 {
		t.Errorf("who stayed away has %d squares", late.has.count())
	}
}

// The searchers walk at 1.3 m/s without a rest, and the leader's phone asks every 15 s.
func TestAnHourOf200SearchersFitsTheLeadersPhone(t *testing.T) {
	const budget, headers = 1_500_000, 1_200 // of request and answer together
	rng, g, leader, want := rand.New(rand.NewPCG(1, 2)), newGround(1), &reader{}, squares{}
	at, heading := make([]alerts.Point, 200), make([]float64, 200)
	for k := range at {
		at[k], heading[k] = alerts.Point{Lon: village.Lon + rng.Float64()/10, Lat: village.Lat + rng.Float64()/10}, 7*rng.Float64()
	}
	for second := 5; second <= 3600; second += 5 {
		walked := squares{}
		for k := range at {
			heading[k] += rng.NormFloat64() / 5
			at[k].Lon, at[k].Lat = at[k].Lon+6.5*math.Cos(heading[k])/86_000, at[k].Lat+6.5*math.Sin(heading[k])/111_000
			walked.mark(at[k])
			want.mark(at[k])
		}
		g.add(walked.blocks(), &village, uint64(second))
		if second%forgetOrderEvery == 0 {
			g.forgetOrder()
		}
		if second%15 == 0 {
			leader.all(t, g)
			leader.bytes += headers
		}
	}
	t.Logf("%d squares in %d blocks, %d bytes", want.count(), len(want), leader.bytes)
	if !maps.Equal(want, leader.has) || leader.bytes > budget {
		t.Errorf("the leader has %d of %d squares for %d bytes", leader.has.count(), want.count(), leader.bytes)
	}
}
