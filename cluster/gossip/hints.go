package gossip

import (
	"fmt"
	"math"

	"hivemesh/alerts"
	"hivemesh/cluster/wire"
)

// MaxHints is the maximum length of encoded Hints in bytes: every message about a member contains them.
const MaxHints = 200

// Hints are what a station announces about itself. They are for display and for finding the station, and must not be
// trusted.
type Hints struct {
	Name           string
	Township       string
	Cell           alerts.CellID
	Kind           alerts.StationKind
	Mesh           string        // host:port of the mesh port
	HTTP           string        // of its pages, e.g. http://127.0.0.1:8081
	Point          *alerts.Point // rounded to a millionth of a degree, 0.1 m
	PID            int
	WantsPositions bool   // a dispatcher there is looking at the map
	Wired          bool   // its link is not a mobile one
	Battery        bool   // it continues during a power failure
	Trust          uint64 // digest of the revocations and gossip key it knows: stations that differ should exchange them
	KeyGen         uint64 // generation of its latest gossip key
	Format         uint64 // latest data format that its program supports; programs before format 2 do not set it
	Map            uint32 // first bytes of the hash of its complete base map; 0: none
	Voter          Candidacy
	Reach          Reach // whether it can be dialled
	Admits         bool  // it holds the county's authority, and admits new stations
	Modem          bool  // it has a modem or a telephone line, and takes calls
}

// Reach is what a station has found out about whether others can dial it.
type Reach uint8

// The values of Reach.
const (
	ReachUntold  Reach = iota // its program is from before relays: it neither checks, nor links, nor answers a roll call
	ReachUnknown              // no other station has tried yet
	ReachDirect               // it can be dialled at Mesh
	ReachRelayed              // it cannot be dialled, and keeps links to relays
)

// Relayed reports whether the station cannot be dialled, and is reached through relays.
func (h Hints) Relayed() bool { return h.Reach == ReachRelayed }

// Candidacy is what a station says about becoming a voter. Older programs announce none, which is zero.
type Candidacy uint8

// The candidacies.
const (
	VoterAuto   Candidacy = 1 + iota // a post or centre may vote, any other station if an admin has named it
	VoterStayed                      // a station of format 14 or 15 has run for a day, after which it may vote
	VoterPrefer
	VoterNever
)

type hintsForm struct {
	Version        int    `cbor:"0,keyasint"`
	Name           string `cbor:"1,keyasint,omitempty"`
	Township       string `cbor:"2,keyasint,omitempty"`
	Cell           string `cbor:"3,keyasint,omitempty"`
	Kind           string `cbor:"4,keyasint,omitempty"`
	Mesh           string `cbor:"5,keyasint,omitempty"`
	HTTP           string `cbor:"6,keyasint,omitempty"`
	Point          []int  `cbor:"7,keyasint,omitempty"` // lon, lat in millionths of a degree
	PID            int    `cbor:"8,keyasint,omitempty"`
	WantsPositions bool   `cbor:"9,keyasint,omitempty"`
	Trust          uint64 `cbor:"10,keyasint,omitempty"`
	KeyGen         uint64 `cbor:"11,keyasint,omitempty"`
	Battery        bool   `cbor:"12,keyasint,omitempty"`
	Wired          bool   `cbor:"13,keyasint,omitempty"`
	Format         uint64 `cbor:"14,keyasint,omitempty"`
	Map            uint32 `cbor:"15,keyasint,omitempty"`
	Voter          uint8  `cbor:"16,keyasint,omitempty"`
	Reach          Reach  `cbor:"17,keyasint,omitempty"`
	Admits         bool   `cbor:"18,keyasint,omitempty"`
	Modem          bool   `cbor:"19,keyasint,omitempty"`
}

const (
	hintsVersion = 1
	micro        = 1e6
)

// encode returns an error that says by how much the hints are too long.
func (h Hints) encode() ([]byte, error) {
	f := hintsForm{
		Version: hintsVersion, Name: h.Name, Township: h.Township, Cell: string(h.Cell), Kind: string(h.Kind),
		Mesh: h.Mesh, HTTP: h.HTTP, PID: h.PID, WantsPositions: h.WantsPositions, Wired: h.Wired, Battery: h.Battery, Trust: h.Trust, KeyGen: h.KeyGen, Format: h.Format, Map: h.Map,
		Reach: h.Reach, Admits: h.Admits, Modem: h.Modem, Voter: uint8(h.Voter),
	}
	if h.Point != nil {
		if err := h.Point.Check(); err != nil {
			return nil, fmt.Errorf("hints of a station: %w", err)
		}
		f.Point = []int{int(math.Round(h.Point.Lon * micro)), int(math.Round(h.Point.Lat * micro))}
	}
	b, err := wire.Canonical.Marshal(f)
	if err == nil && len(b) > MaxHints {
		f.PID = 0 // nobody needs it, and a name that used to fit must go on fitting
		b, err = wire.Canonical.Marshal(f)
	}
	if err != nil {
		return nil, err
	}
	if len(b) > MaxHints {
		return nil, fmt.Errorf("hints of a station take %d bytes, at most %d fit: shorten the name (%d bytes), township (%d) or addresses (%d)",
			len(b), MaxHints, len(h.Name), len(h.Township), len(h.Mesh)+len(h.HTTP))
	}
	return b, nil
}

// minNameRunes is how many characters of a station's name are always kept.
const minNameRunes = 4

// shorten makes the hints fit, whatever values the changing fields take later: it shortens the name, then drops the
// address of the pages and the township. They are only displayed, and must not keep a station out of the pool.
func (h Hints) shorten() (Hints, error) {
	for {
		most := h
		most.WantsPositions, most.Trust, most.KeyGen, most.Map = true, math.MaxUint64, math.MaxUint32, math.MaxUint32
		most.Voter = VoterNever
		_, err := most.encode()
		name := []rune(h.Name)
		switch {
		case err == nil:
			return h, nil
		case len(name) > minNameRunes:
			h.Name = string(name[:len(name)-1])
		case h.HTTP != "":
			h.HTTP = ""
		case h.Township != "":
			h.Township = ""
		default:
			return h, err
		}
	}
}

// decodeHints returns errors that wrap wire.ErrMalformed.
func decodeHints(b []byte) (Hints, error) {
	if len(b) > MaxHints {
		return Hints{}, fmt.Errorf("%w: hints of %d bytes", wire.ErrMalformed, len(b))
	}
	var f hintsForm
	if err := wire.Tolerant.Unmarshal(b, &f); err != nil {
		return Hints{}, fmt.Errorf("%w: hints: %w", wire.ErrMalformed, err)
	}
	h := Hints{
		Name: f.Name, Township: f.Township, Cell: alerts.CellID(f.Cell), Kind: alerts.StationKind(f.Kind),
		Mesh: f.Mesh, HTTP: f.HTTP, PID: f.PID, WantsPositions: f.WantsPositions, Wired: f.Wired, Battery: f.Battery, Trust: f.Trust, KeyGen: f.KeyGen, Format: f.Format, Map: f.Map,
		Reach: f.Reach, Admits: f.Admits, Modem: f.Modem, Voter: Candidacy(f.Voter),
	}
	if len(f.Point) == 2 {
		p := alerts.Point{Lon: float64(f.Point[0]) / micro, Lat: float64(f.Point[1]) / micro}
		if err := p.Check(); err != nil {
			return Hints{}, fmt.Errorf("%w: hints: %w", wire.ErrMalformed, err)
		}
		h.Point = &p
	}
	return h, nil
}
