package searchgrid

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// maxBlocks bounds the ground of one alarm: some 750 square kilometres, and a megabyte of memory.
	maxBlocks = 20_000
	// maxAdded is how many blocks a phone may send at once; they fit a request of the usual size.
	maxAdded = 800
	// maxPage is how many blocks are read at once; they fit one message between stations.
	maxPage = 2_000
	// maxDistance is how far from the incident's place ground is kept, in metres.
	maxDistance = 100_000
	// forgetOrderEvery is how often, in ticks, the revisions from before the last time are erased. They would tell in which order
	// the blocks were walked. A reader who has stayed away for longer may have to read everything again.
	forgetOrderEvery = 180
)

// ground is what was covered in one alarm.
type ground struct {
	id     uint64 // random: it differs after a restart, and at every station
	blocks map[uint64]heldBlock

	revision  uint64 // of the latest change
	forgotten uint64 // no block remembers a revision up to this one
	toForget  uint64 // the next value of forgotten

	exchange
}

type heldBlock struct {
	squares  uint64
	revision uint64 // of its latest change; 0: long ago
}

func newGround(revision uint64) *ground {
	return &ground{id: rand.Uint64(), blocks: map[uint64]heldBlock{}, revision: revision, exchange: newExchange()}
}

// add unites g with the blocks that lie near the incident's place and have room.
func (g *ground) add(blocks []block, place *alerts.Point, revision uint64) {
	for _, b := range blocks {
		have, known := g.blocks[b.number]
		if b.squares&^have.squares == 0 || !known && (g.full() || place == nil || place.Distance(b.corner()) > maxDistance) {
			continue
		}
		g.blocks[b.number], g.revision = heldBlock{have.squares | b.squares, revision}, revision
	}
}

func (g *ground) full() bool { return len(g.blocks) >= maxBlocks }

func (g *ground) forgetOrder() {
	g.forgotten, g.toForget = g.toForget, g.revision
	for number, b := range g.blocks {
		if b.revision <= g.forgotten {
			g.blocks[number] = heldBlock{squares: b.squares}
		}
	}
}

// cursor is how far a reader has got. Readers hold it as text, so that a station keeps nothing for them.
type cursor struct {
	of    uint64 // the sum of the ids of the grounds
	after uint64 // the reader has all changes up to this revision

	// Between the pages of one reading:
	upTo  uint64 // the revision at which it began
	block uint64 // the number of its next block
}

const cursorForm = "%x.%x.%x.%x"

func (c cursor) String() string { return fmt.Sprintf(cursorForm, c.of, c.after, c.upTo, c.block) }

// parseCursor returns the zero cursor for text that is none.
func parseCursor(text string) (c cursor) {
	if _, err := fmt.Sscanf(text, cursorForm, &c.of, &c.after, &c.upTo, &c.block); err != nil {
		return cursor{}
	}
	return c
}

// head returns the cursor of a reader who has everything.
func head(grounds ...*ground) (c cursor) {
	for _, g := range grounds {
		c.of, c.after = c.of+g.id, max(c.after, g.revision)
	}
	return c
}

// read returns the next page of the union of grounds.
func read(after string, grounds ...*ground) (page api.CoveredGround) {
	now, c := head(grounds...), parseCursor(after)
	if c.of != now.of || slices.ContainsFunc(grounds, func(g *ground) bool { return c.after > 0 && c.after < g.forgotten }) {
		c, page.Anew = cursor{of: now.of}, true
	}
	if c.block == 0 {
		c.upTo = now.after
	}
	changed := map[uint64]uint64{}
	for _, g := range grounds {
		page.Full = page.Full || g.full()
		for number, b := range g.blocks {
			if number >= c.block && (c.after == 0 || b.revision > c.after) {
				changed[number] |= b.squares
			}
		}
	}
	var blocks []block
	next := cursor{of: c.of, after: c.upTo}
	for _, number := range slices.Sorted(maps.Keys(changed)) {
		if len(blocks) == maxPage {
			next, page.More = cursor{c.of, c.after, c.upTo, number}, true
			break
		}
		blocks = append(blocks, block{number, changed[number]})
	}
	page.Blocks, page.Cursor = encode(blocks), next.String()
	return page
}
