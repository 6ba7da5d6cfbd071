package geofile

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
	"strconv"
	"strings"
)

// dbfBlock is the size of a dBASE file's header, and of each field's description after it.
const dbfBlock = 32

// table reads the rows of a shapefile's dBASE file one by one.
type table struct {
	from    io.Reader
	rows    int
	fields  []field
	row     []byte
	decoder decoder
}

type field struct {
	name     string
	numeric  bool
	from, to int // within a row
}

func openTable(from io.Reader, saidUTF8 bool) (*table, error) {
	malformed := errors.New("its .dbf file is malformed")
	head := make([]byte, dbfBlock)
	if _, err := io.ReadFull(from, head); err != nil {
		return nil, malformed
	}
	t := &table{from: from, rows: int(binary.LittleEndian.Uint32(head[4:])), row: make([]byte, binary.LittleEndian.Uint16(head[10:])), decoder: decoder{utf8: saidUTF8}}
	rest := make([]byte, max(int(binary.LittleEndian.Uint16(head[8:]))-dbfBlock, 0))
	if _, err := io.ReadFull(from, rest); err != nil {
		return nil, malformed
	}
	at := 1 // after the mark of a deleted row
	for ; len(rest) >= dbfBlock && rest[0] != '\r'; rest = rest[dbfBlock:] {
		name, _, _ := bytes.Cut(rest[:11], []byte{0})
		f := field{name: t.decoder.text(name, len(name) >= 10), numeric: rest[11] == 'N' || rest[11] == 'F', from: at, to: at + int(rest[16])}
		t.fields, at = append(t.fields, f), f.to
	}
	if at > len(t.row) {
		return nil, malformed
	}
	return t, nil
}

func (t *table) next() (deleted bool, err error) {
	_, err = io.ReadFull(t.from, t.row)
	return t.row[0] == '*', err
}

// properties returns the cells of the current row that are not empty.
func (t *table) properties() map[string]any {
	p := map[string]any{}
	for _, f := range t.fields {
		cell := bytes.TrimRight(t.row[f.from:f.to], " \x00")
		text := strings.TrimSpace(t.decoder.text(cell, len(cell) == f.to-f.from))
		if !f.numeric && text != "" {
			p[f.name] = text
		} else if v, err := strconv.ParseFloat(text, 64); err == nil && v-v == 0 { // neither infinite nor NaN
			p[f.name] = json.Number(strconv.FormatFloat(v, 'f', -1, 64))
			if whole, err := strconv.ParseInt(text, 10, 64); err == nil { // a code of 18 digits does not fit a float
				p[f.name] = whole
			}
		}
	}
	return p
}
