package searchgrid

import (
	"encoding/binary"
	"errors"
	"fmt"

	"hivemesh/alerts"
)

// The grid is the same in ui/src/lib/geo/ground.ts. A square is 1/4000 of a degree each way: 28 by 22 metres at 39° north.
const (
	blocksPerDegree = 500 // of 8 by 8 squares
	blocksPerRow    = 360 * blocksPerDegree
	blocksOnEarth   = blocksPerRow * 180 * blocksPerDegree
)

// errMalformed says that bytes are not a list of blocks.
var errMalformed = errors.New("not a list of blocks")

// block is 8 by 8 squares. Blocks are numbered from 180° west and 90° south, row by row, and so are the bits of its squares.
type block struct {
	number  uint64
	squares uint64
}

// corner returns the south-west corner.
func (b block) corner() alerts.Point {
	return alerts.Point{Lon: float64(b.number%blocksPerRow)/blocksPerDegree - 180, Lat: float64(b.number/blocksPerRow)/blocksPerDegree - 90}
}

// encode writes blocks that are sorted by number. Each is the difference to the number before it as a varint, then its squares in
// eight bytes, little-endian. The form cannot express the order in which ground was walked.
func encode(blocks []block) []byte {
	out, before := make([]byte, 0, 10*len(blocks)), uint64(0)
	for _, b := range blocks {
		out = binary.LittleEndian.AppendUint64(binary.AppendUvarint(out, b.number-before), b.squares)
		before = b.number
	}
	return out
}

// decode reads at most so many blocks. Errors wrap errMalformed.
func decode(data []byte, most int) (out []block, _ error) {
	for number := uint64(0); len(data) > 0; {
		step, n := binary.Uvarint(data)
		if n <= 0 || len(data) < n+8 || step >= blocksOnEarth-number {
			return nil, errMalformed
		}
		if len(out) == most {
			return nil, fmt.Errorf("%w: more than %d at once", errMalformed, most)
		}
		number += step
		out = append(out, block{number, binary.LittleEndian.Uint64(data[n:])})
		data = data[n+8:]
	}
	return out, nil
}
