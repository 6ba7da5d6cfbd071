package alerts

// RegisterEdit says what one version of a register changed. The record says who made that version, and when. It holds no name
// and no number, so that erasing a person erases both.
type RegisterEdit struct {
	Version uint64       `cbor:"1,keyasint"`
	Added   int          `cbor:"2,keyasint,omitempty"`
	Changed int          `cbor:"3,keyasint,omitempty"`
	Removed int          `cbor:"4,keyasint,omitempty"`
	People  []PersonEdit `cbor:"5,keyasint,omitempty"` // the first few; admins and police come first
}

// PersonEdit is what a version changed of one person. What people set for themselves, such as passwords and quiet hours, is not
// noted.
type PersonEdit struct {
	ID      PersonID `cbor:"1,keyasint"`
	Added   bool     `cbor:"2,keyasint,omitempty"`
	Removed bool     `cbor:"3,keyasint,omitempty"` // or moved to another station
	Gained  []Role   `cbor:"4,keyasint,omitempty"`
	Lost    []Role   `cbor:"5,keyasint,omitempty"`
	Bounds  bool     `cbor:"6,keyasint,omitempty"` // the area or the days of a role that stays
	Name    bool     `cbor:"7,keyasint,omitempty"`
	Phone   bool     `cbor:"8,keyasint,omitempty"` // the number, or its lifeline
	Skills  bool     `cbor:"9,keyasint,omitempty"`
	PushBy  PersonID `cbor:"10,keyasint,omitempty"` // who made a push address for the person
}
