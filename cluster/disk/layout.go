package disk

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"os"
)

// bbolt trusts its pages: one that points at itself overflows the stack and ends the process, and a page that is in
// use but listed as free gets overwritten. So the structure of a file is checked before bbolt opens it. The stores
// check their values themselves.

// Header of a bbolt page: id (8 bytes), kind (2), number of elements (2), number of overflow pages (4).
const (
	pageHeaderSize = 16
	elementSize    = 16 // branch: pos, key size, page (8); leaf: flags, pos, key size, value size
	metaSize       = 64
	minPage        = 1 << 10
	maxPage        = 64 << 10

	kindBranch   = 0x01
	kindLeaf     = 0x02
	kindFreelist = 0x10

	bboltMagic   = 0xED0CDAED
	bboltVersion = 2
	noFreelist   = ^uint64(0)
	flagBucket   = 0x01 // flag of a leaf element whose value is a bucket: root page (8), sequence (8)
)

var native = binary.NativeEndian

// fileLayout is the structure of a file according to its newest valid meta page.
type fileLayout struct {
	r        io.ReaderAt
	size     int64 // page size
	root     uint64
	freelist uint64
	pages    uint64 // high-water mark: no page from here on is in use
	used     map[uint64]bool
	salvage  func(bucket, key, value []byte) // if set, damage is skipped and what can be read is passed here
}

// checkFile verifies the structure of a bbolt file that nobody writes to meanwhile. An empty file is valid.
func checkFile(path string) error {
	return inspect(path, nil)
}

// Salvage calls take with all keys and values of one bucket that can still be read in a damaged file.
func Salvage(path string, bucket []byte, take func(key, value []byte)) error {
	return inspect(path, func(of, key, value []byte) {
		if bytes.Equal(of, bucket) {
			take(key, value)
		}
	})
}

func inspect(path string, take func(bucket, key, value []byte)) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil || info.Size() == 0 {
		return err
	}
	s, err := readLayout(f)
	if err != nil {
		return err
	}
	s.salvage = take
	if have := info.Size(); uint64(have)/uint64(s.size) < s.pages && take == nil {
		return fmt.Errorf("the file is truncated: %d bytes for %d pages", have, s.pages)
	}
	if err := s.walkPage(s.root, keyRange{}, nil); err != nil || take != nil {
		return err
	}
	_, err = s.freePages()
	return err
}

// readLayout reads the newer valid meta page of the two: a power cut may have torn the other.
func readLayout(r io.ReaderAt) (*fileLayout, error) {
	s := &fileLayout{r: r, used: map[uint64]bool{}}
	newest, found := uint64(0), false
	take := func(at, page int64) bool {
		b := make([]byte, metaSize)
		if _, err := r.ReadAt(b, at+pageHeaderSize); err != nil {
			return false
		}
		sum := fnv.New64a()
		sum.Write(b[:metaSize-8])
		size := int64(native.Uint32(b[8:]))
		if native.Uint32(b) != bboltMagic || native.Uint32(b[4:]) != bboltVersion || native.Uint64(b[56:]) != sum.Sum64() || page != 0 && size != page {
			return false
		}
		if txid := native.Uint64(b[48:]); !found || txid > newest {
			s.size, s.root, s.freelist, s.pages = size, native.Uint64(b[16:]), native.Uint64(b[32:]), native.Uint64(b[40:])
			newest, found = txid, true
		}
		return true
	}
	if take(0, 0) {
		take(s.size, s.size)
	} else {
		for page := int64(minPage); page <= maxPage && !take(page, page); page *= 2 {
		}
	}
	if !found || s.size < minPage || s.size > maxPage {
		return nil, errors.New("no valid meta page")
	}
	return s, nil
}

// readPage reads a page with its overflow pages and marks them as used. It fails if one is already in use.
func (s *fileLayout) readPage(id uint64, what string) ([]byte, error) {
	if id < 2 || id >= s.pages {
		return nil, fmt.Errorf("%s page %d is beyond the %d pages of the file", what, id, s.pages)
	}
	head := make([]byte, pageHeaderSize)
	if _, err := s.r.ReadAt(head, int64(id)*s.size); err != nil {
		return nil, err
	}
	more := uint64(native.Uint32(head[12:]))
	if native.Uint64(head) != id || id+more >= s.pages {
		return nil, fmt.Errorf("%s page %d has id %d and %d overflow pages", what, id, native.Uint64(head), more)
	}
	for p := id; p <= id+more; p++ {
		if s.used[p] {
			return nil, fmt.Errorf("page %d is used twice", p)
		}
		s.used[p] = true
	}
	b := make([]byte, (int64(more)+1)*s.size)
	_, err := s.r.ReadAt(b, int64(id)*s.size)
	return b, err
}

// keyRange limits the keys of a page. The first key must equal the one in the page above (nil: there is none), or
// bbolt would list the page twice when it writes; all keys are less than below, if that is set.
type keyRange struct{ first, below []byte }

// walkPage checks a page of a bucket, and all pages below it. bucket is nil for the root, which holds the buckets.
func (s *fileLayout) walkPage(id uint64, within keyRange, bucket []byte) error {
	b, err := s.readPage(id, "tree")
	if err != nil {
		return err
	}
	if err := s.walkElements(b, within, bucket); err != nil {
		return fmt.Errorf("page %d: %w", id, err)
	}
	return nil
}

// element is an element of a branch (page) or of a leaf (flags and value).
type element struct {
	key, value []byte
	flags      uint32
	page       uint64
}

// walkElements checks the elements of a branch or leaf page.
func (s *fileLayout) walkElements(b []byte, within keyRange, bucket []byte) error {
	kind, list, err := readElements(b, within)
	for k, e := range list {
		if err != nil && s.salvage == nil {
			return err
		}
		var bad error
		switch {
		case kind == kindBranch:
			below := keyRange{e.key, within.below}
			if k+1 < len(list) {
				below.below = list[k+1].key
			}
			bad = s.walkPage(e.page, below, bucket)
		case e.flags&flagBucket != 0:
			bad = s.walkBucket(e.value, e.key)
		case bucket == nil: // bbolt would hand out a nil bucket
			bad = fmt.Errorf("element %d is not a bucket", k)
		case s.salvage != nil:
			s.salvage(bucket, e.key, e.value)
		}
		err = cmp.Or(err, bad)
	}
	return err
}

// readElements reads the elements of a page and checks that their keys ascend.
func readElements(b []byte, within keyRange) (kind uint16, list []element, err error) {
	kind, count := native.Uint16(b[8:]), int(native.Uint16(b[10:]))
	if kind != kindBranch && kind != kindLeaf || kind == kindBranch && count == 0 || pageHeaderSize+count*elementSize > len(b) {
		return kind, nil, fmt.Errorf("kind %#x with %d elements", kind, count)
	}
	var last []byte
	for k := range count {
		e := b[pageHeaderSize+k*elementSize:]
		x := element{page: native.Uint64(e[8:])}
		pos, size, value := uint64(native.Uint32(e)), uint64(native.Uint32(e[4:])), uint64(0)
		if kind == kindLeaf {
			x.flags = native.Uint32(e)
			pos, size, value = uint64(native.Uint32(e[4:])), uint64(native.Uint32(e[8:])), uint64(native.Uint32(e[12:]))
		}
		if size == 0 || pos+size+value > uint64(len(e)) {
			return kind, list, fmt.Errorf("element %d exceeds the page or has no key", k)
		}
		x.key, x.value = e[pos:pos+size], e[pos+size:pos+size+value]
		if k == 0 && within.first != nil && !bytes.Equal(x.key, within.first) || k > 0 && bytes.Compare(last, x.key) >= 0 ||
			within.below != nil && bytes.Compare(x.key, within.below) >= 0 {
			return kind, list, fmt.Errorf("element %d is out of order", k)
		}
		last = x.key
		list = append(list, x)
	}
	return kind, list, nil
}

// walkBucket checks a nested bucket: its pages, or its inline page.
func (s *fileLayout) walkBucket(v, name []byte) error {
	if len(v) < 16 {
		return fmt.Errorf("bucket value of %d bytes", len(v))
	}
	if root := native.Uint64(v); root != 0 {
		return s.walkPage(root, keyRange{}, name)
	}
	if len(v) < 16+pageHeaderSize || native.Uint64(v[16:]) != 0 || native.Uint16(v[16+8:]) != kindLeaf {
		return errors.New("inline bucket without a page")
	}
	return s.walkElements(v[16:], keyRange{}, name)
}

// freePages reads the free list. It fails if that has a page which was found in use before, since it would be overwritten.
func (s *fileLayout) freePages() (free []uint64, err error) {
	if s.freelist == noFreelist {
		return nil, nil
	}
	b, err := s.readPage(s.freelist, "free list")
	if err != nil {
		return nil, err
	}
	count, ids := uint64(native.Uint16(b[10:])), b[pageHeaderSize:]
	if count == 0xFFFF { // the count does not fit and is stored as the first id
		count, ids = native.Uint64(ids), ids[8:]
	}
	if native.Uint16(b[8:]) != kindFreelist || count > uint64(len(ids)/8) {
		return nil, fmt.Errorf("free list with %d pages of kind %#x", count, native.Uint16(b[8:]))
	}
	for ; count > 0; count, ids = count-1, ids[8:] {
		id := native.Uint64(ids)
		if id < 2 || id >= s.pages || s.used[id] {
			return nil, fmt.Errorf("page %d is wrongly listed as free", id)
		}
		s.used[id] = true
		free = append(free, id)
	}
	return free, nil
}
