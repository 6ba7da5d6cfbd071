package geofile

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"errors"
	"io"
	"iter"

	"google.golang.org/protobuf/encoding/protowire"

	"hivemesh/alerts"
)

// The numbers of fields are those of fileformat.proto and osmformat.proto (wiki.openstreetmap.org/wiki/PBF_Format). The usual
// reader, paulmach/osm, needs the system's zlib whenever cgo is on.

// maxBlob is the format's limit for a block, packed or not.
const maxBlob = 32 << 20

var errPBF = errors.New("a block of the PBF file is malformed")

func pbfScanner(s source) scanner {
	onlyNodes := map[int]bool{} // blocks that the second pass need not unpack
	return func(e *extract, nodes bool) error {
		return s.with(func(in io.Reader) error {
			for n, left := 0, MaxUnpacked; ; n++ {
				kind, blob, err := nextBlob(in)
				if errors.Is(err, io.EOF) {
					return nil
				} else if err != nil {
					return err
				}
				if kind != "OSMData" || onlyNodes[n] {
					continue
				}
				data, err := unpack(blob)
				if err != nil {
					return err
				}
				if left -= len(data) + 1<<10; left < 0 { // an empty block costs something, too
					return tooMuch()
				}
				b := &block{extract: e, granularity: 100}
				if b.read(data, nodes); b.err != nil {
					return b.err
				}
				onlyNodes[n] = !b.hasWays
			}
		})
	}
}

// nextBlob returns io.EOF only between blocks.
func nextBlob(in io.Reader) (kind string, blob []byte, err error) {
	var length uint32
	if err := binary.Read(in, binary.BigEndian, &length); err != nil {
		return "", nil, err
	}
	var m message
	read := func(n uint64) []byte {
		if n > maxBlob {
			m.err = errPBF
			return nil
		}
		b := make([]byte, n)
		if _, err := io.ReadFull(in, b); err != nil {
			m.err = io.ErrUnexpectedEOF
		}
		return b
	}
	var size uint64
	for number, v := range m.fields(read(uint64(length))) {
		switch number {
		case 1:
			kind = string(v.bytes)
		case 3:
			size = v.number
		}
	}
	blob = read(size)
	return kind, blob, m.err
}

func unpack(blob []byte) ([]byte, error) {
	var m message
	for number, v := range m.fields(blob) {
		switch number {
		case 1:
			return v.bytes, nil
		case 3:
			z, err := zlib.NewReader(bytes.NewReader(v.bytes))
			if err != nil {
				return nil, errPBF
			}
			data, err := io.ReadAll(io.LimitReader(z, maxBlob+1))
			if err != nil || len(data) > maxBlob {
				return nil, errPBF
			}
			return data, nil
		case 4, 6, 7:
			return nil, alerts.Mistakef("这个 PBF 用了少见的压缩方式。请先转换：osmium cat 原文件 -o 新文件.osm.pbf", "this PBF file is packed by a rare method. Convert it: osmium cat OLD -o NEW.osm.pbf")
		}
	}
	return nil, errPBF
}

// message reads protocol buffers, and keeps the first error.
type message struct{ err error }

type value struct {
	number uint64
	bytes  []byte
}

func (m *message) fields(b []byte) iter.Seq2[protowire.Number, value] {
	return func(yield func(protowire.Number, value) bool) {
		for len(b) > 0 && m.err == nil {
			number, kind, n := protowire.ConsumeField(b)
			if n < 0 {
				m.err = errPBF
				return
			}
			var v value
			if _, _, tag := protowire.ConsumeTag(b); kind == protowire.BytesType {
				v.bytes, _ = protowire.ConsumeBytes(b[tag:])
			} else if kind == protowire.VarintType {
				v.number, _ = protowire.ConsumeVarint(b[tag:])
			}
			if b = b[n:]; !yield(number, v) {
				return
			}
		}
	}
}

// next takes the first number off a packed list.
func (m *message) next(list *[]byte) uint64 {
	v, n := protowire.ConsumeVarint(*list)
	if n < 0 {
		m.err, *list = errPBF, nil
		return 0
	}
	*list = (*list)[n:]
	return v
}

func (m *message) delta(list *[]byte) int64 { return protowire.DecodeZigZag(m.next(list)) }

// block is a PrimitiveBlock.
type block struct {
	message
	extract                           *extract
	strings                           [][]byte
	granularity, latOffset, lonOffset int64 // in nanodegrees
	hasWays                           bool
}

// maxListed bounds the strings of a block, and the members of an element. Writers put 8,000 elements into a block, and
// OpenStreetMap allows 32,000 members.
const maxListed = 1 << 20

func (b *block) read(data []byte, nodes bool) {
	for number, v := range b.fields(data) {
		switch number {
		case 1:
			for _, s := range b.fields(v.bytes) {
				if b.strings = append(b.strings, s.bytes); len(b.strings) > maxListed {
					b.err = errPBF
				}
			}
		case 17:
			b.granularity = int64(v.number)
		case 19:
			b.latOffset = int64(v.number)
		case 20:
			b.lonOffset = int64(v.number)
		}
	}
	for number, group := range b.fields(data) {
		if number != 2 {
			continue
		}
		for kind, v := range b.fields(group.bytes) {
			isNode := kind <= 2
			if b.hasWays = b.hasWays || !isNode; isNode == nodes {
				b.element(kind, v.bytes)
			}
		}
	}
}

// element reads a Node (1), DenseNodes (2), a Way (3) or a Relation (4).
func (b *block) element(kind protowire.Number, data []byte) {
	var f [11]value
	for number, v := range b.fields(data) {
		if int(number) < len(f) {
			f[number] = v
		}
	}
	if kind == 2 {
		b.dense(f[1].bytes, f[8].bytes, f[9].bytes, f[10].bytes)
		return
	}
	if len(f[8].bytes) > maxListed {
		b.err = errPBF
		return
	}
	var t tags
	for len(f[2].bytes) > 0 {
		t = t.with(b.text(b.next(&f[2].bytes)), b.text(b.next(&f[3].bytes)))
	}
	var id int64
	switch kind {
	case 1:
		b.fail(b.extract.node(protowire.DecodeZigZag(f[1].number), b.spot(protowire.DecodeZigZag(f[9].number), protowire.DecodeZigZag(f[8].number)), t))
	case 3:
		w := way{id: int64(f[1].number), tags: t}
		for len(f[8].bytes) > 0 {
			id += b.delta(&f[8].bytes)
			w.nodes = append(w.nodes, id)
		}
		b.fail(b.extract.way(w))
	case 4:
		r := relation{tags: t}
		for len(f[8].bytes) > 0 {
			id += b.delta(&f[9].bytes)
			if role := b.text(b.next(&f[8].bytes)); b.next(&f[10].bytes) == 1 { // a way
				r.members = append(r.members, member{way: way{id: id}, inner: role == "inner"})
			}
		}
		b.fail(b.extract.relation(r))
	}
}

func (b *block) dense(ids, lats, lons, pairs []byte) {
	var id, lat, lon int64
	for len(ids) > 0 && b.err == nil {
		id, lat, lon = id+b.delta(&ids), lat+b.delta(&lats), lon+b.delta(&lons)
		var t tags
		for len(pairs) > 0 {
			key := b.next(&pairs)
			if key == 0 {
				break
			}
			t = t.with(b.text(key), b.text(b.next(&pairs)))
		}
		b.fail(b.extract.node(id, b.spot(lon, lat), t))
	}
}

func (b *block) fail(err error) {
	if b.err == nil {
		b.err = err
	}
}

// maxTag is OpenStreetMap's limit for a key or value: 255 characters.
const maxTag = 4 * 255

func (b *block) text(index uint64) string {
	if index >= uint64(len(b.strings)) || len(b.strings[index]) > maxTag {
		b.fail(errPBF)
		return ""
	}
	return string(b.strings[index])
}

func (b *block) spot(lon, lat int64) spot {
	return spotAt(float64(b.lonOffset+b.granularity*lon)/1e9, float64(b.latOffset+b.granularity*lat)/1e9)
}
