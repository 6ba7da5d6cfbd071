package alerts

import (
	"iter"
	"slices"
)

// The county's base map is one large file, used as the background of every map on a screen. The record holds only its
// hash; stations copy the file from each other.

// MaxMap limits the size of a base map in bytes: every station stores it, including those with an 8 GB card.
const MaxMap = 512 << 20

// MapType is the kind of tiles in a base map.
type MapType string

// The types of base maps.
const (
	VectorMap MapType = "vector"
	RasterMap MapType = "raster"
)

// MapSet activates a base map. Without a hash it removes the current one.
type MapSet struct {
	SHA256  Hash       `cbor:"1,keyasint" json:"sha256"` // of the file; zero removes the current map
	Pieces  Hash       `cbor:"2,keyasint" json:"pieces"` // hash of the list of piece hashes, so that each piece is verified when it arrives
	Bytes   int64      `cbor:"3,keyasint,omitempty" json:"bytes,omitempty"`
	Title   string     `cbor:"4,keyasint,omitempty" json:"title,omitempty"`
	Credit  string     `cbor:"5,keyasint,omitempty" json:"credit,omitempty"` // attribution shown on every map
	Datum   Datum      `cbor:"6,keyasint,omitempty" json:"datum,omitempty"`
	Type    MapType    `cbor:"7,keyasint,omitempty" json:"type,omitempty"`
	MinZoom int        `cbor:"8,keyasint,omitempty" json:"min_zoom,omitempty"`
	MaxZoom int        `cbor:"9,keyasint,omitempty" json:"max_zoom,omitempty"`
	Bounds  [4]float64 `cbor:"10,keyasint" json:"bounds"` // west, south, east, north, in degrees
}

// Kind names the body's kind.
func (*MapSet) Kind() Kind { return KindMapSet }

// MapVersion is the base map in the directory. Without a hash there is no active map.
type MapVersion struct {
	MapSet
	Version uint64 // number of changes so far
	Ref     Ref
}

// BaseMap returns the active map, or false if there is none.
func (d *Directory) BaseMap() (MapVersion, bool) {
	if d == nil || d.Map == nil {
		return MapVersion{}, false
	}
	return *d.Map, !d.Map.SHA256.IsZero()
}

// MapsBefore yields the previously active maps, latest first.
func (d *Directory) MapsBefore() iter.Seq[MapVersion] {
	return func(yield func(MapVersion) bool) {
		if d == nil || d.Map == nil {
			return
		}
		version := d.Map.Version
		for _, l := range slices.Backward(d.Log) {
			b, ok := l.Event.Body.(*MapSet)
			if !ok || !l.Verdict.Accepted() {
				continue
			}
			if version != d.Map.Version && !b.SHA256.IsZero() && !yield(MapVersion{MapSet: *b, Version: version, Ref: refOf(l)}) {
				return
			}
			version--
		}
	}
}

func (b *MapSet) change(d *Directory, _ Line, ref Ref) {
	next := &MapVersion{MapSet: *b, Version: 1, Ref: ref}
	if d.Map != nil {
		next.Version = d.Map.Version + 1
	}
	d.Map = next
}

const (
	// maxMapText limits title and attribution, in characters: the names of several offices and a licence.
	maxMapText = 300
	// maxMapZoom is the deepest zoom level allowed; a tile is then about two metres wide.
	maxMapZoom = 24
)

func (*MapSet) contents() contents { return contents{} }

func (*MapSet) owner() StationID { return "" }

func (b *MapSet) check(p *problems) {
	if b.SHA256.IsZero() {
		p.bad(*b != MapSet{}, "without sha256 the current map is removed; leave all other fields out")
		return
	}
	p.bad(b.Pieces.IsZero(), "pieces is missing")
	p.bad(b.Bytes <= 0 || b.Bytes > MaxMap, "bytes %d is not within 1 to %d", b.Bytes, MaxMap)
	p.text("title", b.Title, maxMapText)
	p.text("credit", b.Credit, maxMapText)
	p.bad(b.Datum != WGS84 && b.Datum != GCJ02, "datum %.40q is not wgs84 or gcj02", b.Datum)
	p.bad(b.Type != VectorMap && b.Type != RasterMap, "type %.40q is not vector or raster", b.Type)
	p.bad(b.MinZoom < 0 || b.MinZoom > b.MaxZoom || b.MaxZoom > maxMapZoom, "zooms are %d to %d", b.MinZoom, b.MaxZoom)
	at := b.Bounds
	p.bad(Point{Lon: at[0], Lat: at[1]}.Check() != nil || Point{Lon: at[2], Lat: at[3]}.Check() != nil || at[0] > at[2] || at[1] > at[3],
		"bounds are %v: west, south, east, north in degrees are expected", at)
}
