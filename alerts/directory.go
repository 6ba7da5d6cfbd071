package alerts

import (
	"bytes"
	"cmp"
	"slices"
)

// DirectoryID takes the place of the incident id in events that belong to the directory.
const DirectoryID IncidentID = "00000000-0000-0000-0000-000000000000"

// Directory is the county's own data: cells, stations, configuration, rosters and people. The home cell's record
// holds it; the desks of a post are in the record of the post's cell. A published Directory is never changed.
//
// All methods work on nil, the directory of a county that has recorded nothing yet.
type Directory struct {
	Cells    []CellEntry            // sorted by id; a cell that never changed is missing
	Stations map[StationID]CellID   // stations that were assigned to a cell
	Expelled map[StationID][]byte   // with the signed revocation
	Key      *KeyChanged            // nil: still the first key
	Configs  map[Kind]ConfigVersion `json:"Papers,omitempty"` // set by the county; without one, each station uses its own files
	Rosters  map[StationID][]Slot   `json:",omitempty"`       // by post, sorted by time
	Desks    map[StationID]Desk     `json:",omitempty"`       // posts whose incidents are in this record
	Latest   map[Field]Ref          // the last accepted decision on each field

	Registers map[StationID]RegisterVersion `json:",omitempty"`
	Endings   []Ending                      `json:",omitempty"` // in the order of the record
	Map       *MapVersion                   `json:",omitempty"` // nil: no base map was ever set
	Erased    map[IncidentID][]Erasure      `json:",omitempty"` // orders to erase texts, by incident
	Phrases   map[PhraseID]Recording        `json:",omitempty"` // what loudspeakers say
	Inputs    map[InputID]InputSet          `json:",omitempty"` // revoked ones too
	Rollout   *Rollout                      `json:",omitempty"` // nil: no release is offered
	Settings  map[StationID]StationSettings `json:",omitempty"` // by the first station of each place
	Written   map[StationID][]string        `json:",omitempty"` // the settings in each station's own file
	Log       []Line
}

// CellEntry is one cell of the directory.
type CellEntry struct {
	ID        CellID
	Epoch     uint64 // number of changes so far
	Townships []string
	Voters    int // number wanted; 0: depends on the number of stations
	Founders  []StationID
	Into      CellID // if set, the cell is sealed and this one succeeds it
}

// Cell returns a cell, or false if nothing was recorded about it.
func (d *Directory) Cell(id CellID) (CellEntry, bool) {
	if d == nil {
		return CellEntry{}, false
	}
	k, ok := slices.BinarySearchFunc(d.Cells, id, func(c CellEntry, id CellID) int { return cmp.Compare(c.ID, id) })
	if !ok {
		return CellEntry{}, false
	}
	return d.Cells[k], true
}

// CurrentCell follows merges and returns the cell that id is part of now.
func (d *Directory) CurrentCell(id CellID) CellID {
	for {
		c, _ := d.Cell(id)
		if c.Into == "" {
			return id
		}
		id = c.Into // possible prevents cycles
	}
}

// CellOf returns the cell of a station: the one it was assigned to, otherwise the one in its certificate if that
// exists, otherwise the home cell.
func (d *Directory) CellOf(s StationID, certificate, home CellID) CellID {
	if d != nil {
		if placed, ok := d.Stations[s]; ok {
			return d.CurrentCell(placed)
		}
	}
	if _, known := d.Cell(certificate); !known {
		return home
	}
	return d.CurrentCell(certificate)
}

// CellOfTownship returns the cell of a township, or false if none was set.
func (d *Directory) CellOfTownship(township string) (CellID, bool) {
	if d == nil || township == "" {
		return "", false
	}
	for _, c := range d.Cells {
		if c.Into == "" && slices.Contains(c.Townships, township) {
			return c.ID, true
		}
	}
	return "", false
}

// ExpulsionIndex returns the index of the entry that recorded this revocation of a station, or 0.
func (d *Directory) ExpulsionIndex(s StationID, revocation []byte) uint64 {
	return d.lastOf(func(b Body) bool {
		x, ok := b.(*StationExpelled)
		return ok && x.Station == s && bytes.Equal(x.Revocation, revocation)
	})
}

// KeyChangeIndex returns the index of the entry that recorded a generation of the gossip key, or 0.
func (d *Directory) KeyChangeIndex(generation uint64) uint64 {
	return d.lastOf(func(b Body) bool { x, ok := b.(*KeyChanged); return ok && x.Generation == generation })
}

func (d *Directory) lastOf(is func(Body) bool) uint64 {
	if d == nil {
		return 0
	}
	for _, l := range slices.Backward(d.Log) {
		if l.Verdict.Accepted() && is(l.Event.Body) {
			return l.Index
		}
	}
	return 0
}

// LastDecision returns the decision that the next event on the field must name in Saw.
func (d *Directory) LastDecision(f Field) Hash {
	if d == nil {
		return Hash{}
	}
	return d.Latest[f].Event
}

// judgeDirectory judges events of the directory. As in an incident, of two concurrent decisions on one field only the
// first counts.
func (r *Rules) judgeDirectory(s *State, e Event, by ActorContext) Verdict {
	d := s.directory
	if d == nil {
		d = &Directory{}
	}
	if first := sameAction(d.Log, e); first != nil {
		return Verdict{Code: Same, Lost: first}
	}
	if r.denied(e.Kind, e.Actor, by, nil) != nil && !ownEnding(e, by) || divertsDuty(e.Body, by) {
		return Verdict{Code: Forbidden}
	}
	if field := FieldIn(e.Body); field != "" {
		if last, ok := d.Latest[field]; decisionOf(e.Saw, lineOf(d.Log, e.Saw)) != last.Event {
			if ok {
				return Verdict{Code: Stale, Lost: &last}
			}
			return Verdict{Code: Stale}
		}
	}
	if v := d.judgeConfig(e.Body); !v.Accepted() {
		return v
	}
	if v := d.judgeDesk(s, e, by); !v.Accepted() {
		return v
	}
	if v := d.judgeRegister(e.Body); !v.Accepted() {
		return v
	}
	if v := d.judgeWarning(e, by); !v.Accepted() {
		return v
	}
	if code := d.judgeRollout(e.Body); code != Accepted {
		return Verdict{Code: code}
	}
	if code := d.judgeInput(e.Body); code != Accepted {
		return Verdict{Code: code}
	}
	return Verdict{Code: d.possible(e.Body, s.Cell)}
}

// possible refuses changes that contradict the current directory. The home cell always exists and can never be
// merged, because every station follows it.
func (d *Directory) possible(body Body, home CellID) Code {
	lives := func(id CellID) bool {
		c, known := d.Cell(id)
		return id == home || known && c.Into == ""
	}
	switch b := body.(type) {
	case *CellChanged:
		old, known := d.Cell(b.Cell)
		switch {
		case old.Into != "":
			return Ended
		case b.Into != "" && (b.Cell == home || b.Cell == b.Into || !known || !lives(b.Into)):
			return NotOpen
		case !known && b.Cell != home && len(b.Founders) == 0, (known || b.Cell == home) && len(b.Founders) > 0:
			return NotOpen // founders are only for new cells
		}
	case *StationPlaced:
		if !lives(b.Cell) {
			return NotOpen
		}
	case *StationExpelled:
		if revocation, noted := d.Expelled[b.Station]; noted && bytes.Equal(revocation, b.Revocation) {
			return Same
		}
	case *KeyChanged:
		switch {
		case d.Key != nil && b.Generation == d.Key.Generation:
			return Same // recorded by two stations
		case d.Key != nil && b.Generation < d.Key.Generation:
			return NotOpen
		}
	}
	return Accepted
}

// branch returns d for a second history, whose lines must not land in the spare room of d's log.
func (d *Directory) branch() *Directory {
	if d == nil {
		return nil
	}
	n := *d
	n.Log = slices.Clip(n.Log)
	return &n
}

// advance returns the directory after one more line; d is not changed. Only one history may continue d: see branch.
func (d *Directory) advance(l Line) *Directory {
	var n Directory
	if d != nil {
		n = *d
	}
	n.Log = append(n.Log, l)
	if !l.Verdict.Accepted() {
		return &n
	}
	if f := FieldIn(l.Event.Body); f != "" {
		n.Latest = cloned(n.Latest)
		n.Latest[f] = refOf(l)
	}
	if b, ok := l.Event.Body.(directoryBody); ok {
		b.change(&n, l, refOf(l))
	}
	return &n
}
