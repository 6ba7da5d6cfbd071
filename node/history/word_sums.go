package history

import (
	"hash/maphash"
	"strings"
)

// wordSum stands for the indexed words of an incident. The index keeps no text and lists its tokens by the alphabet, so each
// token is hashed with its position, and the hashes are added.
type wordSum struct {
	count int
	sum   uint64
}

// placedToken is a token at its position in one part.
type placedToken struct {
	text         string
	part, offset int
}

func (s *wordSum) add(seed maphash.Seed, t placedToken) {
	s.count++
	s.sum += maphash.Comparable(seed, t)
}

func sumOf(seed maphash.Seed, parts []part) (s wordSum) {
	for _, p := range parts {
		for offset, text := range strings.Fields(p.tokens) {
			s.add(seed, placedToken{text, p.number, offset})
		}
	}
	return s
}

// wordSums reads the whole index, and returns the sums by row of the table matter.
func (c query) wordSums(seed maphash.Seed) (map[int64]wordSum, error) {
	if _, err := c.tx.ExecContext(c.ctx, "CREATE VIRTUAL TABLE temp.tokens USING fts5vocab (main, words, instance)"); err != nil {
		return nil, err
	}
	sums := map[int64]wordSum{}
	err := c.each("SELECT iif(doc >> 32, doc >> 32, doc), iif(doc >> 32, doc & 0xffffffff, 0), term, offset FROM temp.tokens", func(scan func(...any) error) error {
		var matter int64
		var t placedToken
		err := scan(&matter, &t.part, &t.text, &t.offset)
		s := sums[matter]
		s.add(seed, t)
		sums[matter] = s
		return err
	})
	return sums, err
}
