package alerts

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
)

// Event kinds about cells and stations.

const (
	// maxNames limits the townships or stations in one event, so that it fits an envelope.
	maxNames = 400
	// maxRevocation limits a signed revocation, in bytes; real ones have a few hundred.
	maxRevocation = 12 << 10
	// maxVoters is more than any cell needs: every further voter makes commits wait for more disks.
	maxVoters = 7
)

// cellText is the format of a cell's name, which is used in certificates and as a folder name.
var cellText = regexp.MustCompile(`^[a-z0-9][a-z0-9_-]{0,62}$`)

func (p *problems) cell(field string, id CellID) {
	p.bad(!cellText.MatchString(string(id)), "%s %.40q: want 1 to 63 of a-z 0-9 - _, the first a letter or digit", field, id)
}

// CellChanged creates or changes a cell. The named townships and stations move to it from wherever they were; others
// stay.
type CellChanged struct {
	Cell      CellID      `cbor:"1,keyasint" json:"cell"`
	Townships []string    `cbor:"2,keyasint,omitempty" json:"townships,omitempty"`
	Stations  []StationID `cbor:"3,keyasint,omitempty" json:"stations,omitempty"`
	Voters    int         `cbor:"4,keyasint,omitempty" json:"voters,omitempty"`      // number wanted; 0: depends on the number of stations
	Founders  []StationID `cbor:"5,keyasint,omitempty" json:"founders,omitempty"`    // a new cell only: the stations that start its record
	Into      CellID      `cbor:"6,keyasint,omitempty" json:"merged_into,omitempty"` // if set, the cell ends and everything in it moves to this one
}

// Kind names the body's kind.
func (*CellChanged) Kind() Kind { return KindCellChanged }

func (b *CellChanged) check(p *problems) {
	p.cell("cell", b.Cell)
	if b.Into != "" {
		p.cell("merged_into", b.Into)
	}
	p.bad(len(b.Townships) > maxNames, "townships: %d are named, at most %d are taken", len(b.Townships), maxNames)
	p.bad(len(b.Stations) > maxNames, "stations: %d are named, at most %d are taken", len(b.Stations), maxNames)
	p.bad(len(b.Founders) > maxVoters, "founders: %d are named, at most %d are taken", len(b.Founders), maxVoters)
	p.bad(b.Voters < 0 || b.Voters > maxVoters, "voters %d is not within 0 to %d", b.Voters, maxVoters)
	for _, t := range b.Townships {
		p.required("townships", t, maxID)
	}
	p.stations("stations", b.Stations)
	p.stations("founders", b.Founders)
}

func (*CellChanged) contents() contents { return contents{} }

func (*CellChanged) owner() StationID { return "" }

func (b *CellChanged) change(d *Directory, _ Line, _ Ref) {
	cells := make([]CellEntry, 0, len(d.Cells)+1)
	c := CellEntry{ID: b.Cell}
	for _, other := range d.Cells {
		if other.ID == b.Cell {
			c = other
			continue
		}
		// A township belongs to one cell at a time.
		if kept := without(other.Townships, b.Townships); len(kept) != len(other.Townships) {
			other.Townships, other.Epoch = kept, other.Epoch+1
		}
		cells = append(cells, other)
	}
	c.Epoch++
	c.Townships = slices.Sorted(maps.Keys(setOf(c.Townships, b.Townships)))
	c.Voters = cmp.Or(b.Voters, c.Voters)
	c.Founders = append(slices.Clip(c.Founders), b.Founders...)
	c.Into = b.Into
	if b.Into != "" {
		for k := range cells {
			if cells[k].ID == b.Into {
				cells[k].Townships = slices.Sorted(maps.Keys(setOf(cells[k].Townships, c.Townships)))
				cells[k].Epoch++
			}
		}
		c.Townships = nil
	}
	d.Cells = append(cells, c)
	slices.SortFunc(d.Cells, func(a, b CellEntry) int { return cmp.Compare(a.ID, b.ID) })
	if len(b.Stations) > 0 {
		d.Stations = cloned(d.Stations)
		for _, s := range b.Stations {
			d.Stations[s] = b.Cell
		}
	}
}

// StationPlaced assigns a station to a cell.
type StationPlaced struct {
	Station StationID `cbor:"1,keyasint" json:"station"`
	Cell    CellID    `cbor:"2,keyasint" json:"cell"`
}

// Kind names the body's kind.
func (*StationPlaced) Kind() Kind { return KindStationPlaced }

func (b *StationPlaced) check(p *problems) {
	p.stations("station", []StationID{b.Station})
	p.cell("cell", b.Cell)
}

func (*StationPlaced) contents() contents { return contents{} }

func (*StationPlaced) owner() StationID { return "" }

func (b *StationPlaced) change(d *Directory, _ Line, _ Ref) {
	d.Stations = cloned(d.Stations)
	d.Stations[b.Station] = b.Cell
}

// StationExpelled records that a station is no longer trusted. Revocation is signed by the county authority and takes
// effect by itself, recorded or not.
type StationExpelled struct {
	Station    StationID `cbor:"1,keyasint" json:"station"`
	Revocation []byte    `cbor:"2,keyasint" json:"revocation"`
}

// Kind names the body's kind.
func (*StationExpelled) Kind() Kind { return KindStationExpelled }

func (b *StationExpelled) check(p *problems) {
	p.stations("station", []StationID{b.Station})
	p.bad(len(b.Revocation) > maxRevocation, "revocation has %d bytes, at most %d are taken", len(b.Revocation), maxRevocation)
}

func (*StationExpelled) contents() contents { return contents{} }

func (*StationExpelled) owner() StationID { return "" }

func (b *StationExpelled) change(d *Directory, _ Line, _ Ref) {
	d.Expelled = cloned(d.Expelled)
	d.Expelled[b.Station] = b.Revocation
}

// KeyChanged records a new generation of the gossip key. The key itself is never recorded.
type KeyChanged struct {
	Generation uint64 `cbor:"1,keyasint" json:"generation"`
}

// Kind names the body's kind.
func (*KeyChanged) Kind() Kind { return KindKeyChanged }

func (b *KeyChanged) check(p *problems) { p.bad(b.Generation == 0, "generation is 0") }

func (*KeyChanged) contents() contents { return contents{} }

func (*KeyChanged) owner() StationID { return "" }

func (b *KeyChanged) change(d *Directory, _ Line, _ Ref) { d.Key = b }

// MaxCardsSigned is how many cards one CardsSigned lists.
const MaxCardsSigned = 200

// CardsSigned lists device cards that the event's station has signed. Once that station is replaced, its other cards are
// refused. An empty list says that it has signed none so far.
type CardsSigned struct {
	Cards []Hash `cbor:"1,keyasint,omitempty" json:"cards,omitempty"` // each of a person and a device; it reveals neither
}

// Kind names the body's kind.
func (*CardsSigned) Kind() Kind { return KindCardsSigned }

func (b *CardsSigned) check(p *problems) {
	p.bad(len(b.Cards) > MaxCardsSigned, "cards has %d, at most %d are taken", len(b.Cards), MaxCardsSigned)
}

func (*CardsSigned) contents() contents { return contents{} }

func (*CardsSigned) owner() StationID { return "" }

func (*CardsSigned) change(*Directory, Line, Ref) {} // it is read from the log

func (p *problems) stations(field string, list []StationID) {
	seen := map[StationID]bool{}
	for _, s := range list {
		p.bad(s == "" || seen[s], "%s: a name is empty or given twice", field)
		p.text(field, string(s), maxID)
		seen[s] = true
	}
}

// migrated checks that the contained event belongs to the same incident and is valid itself.
func (p *problems) migrated(e Event, c *Migrated) {
	p.cell("from", c.From)
	p.bad(c.From == e.Cell, "from is the cell itself")
	p.bad(c.Index > 0 && c.Prior >= c.Index, "prior %d is not before index %d", c.Prior, c.Index)
	p.bad(c.Event.Incident != e.Incident, "it contains an event of another incident")
	p.bad(c.Event.Kind == KindMigrated || InDirectory(c.Event.Kind), "an event of kind %.40q cannot migrate", c.Event.Kind)
	p.year("at", c.At)
	if err := c.Event.Check(); err != nil {
		*p = append(*p, err)
	}
}

func without(list, gone []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(s string) bool { return slices.Contains(gone, s) })
}

func setOf(lists ...[]string) map[string]bool {
	set := map[string]bool{}
	for _, l := range lists {
		for _, s := range l {
			set[s] = true
		}
	}
	return set
}
