package basemap

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"

	"hivemesh/alerts"
	"hivemesh/node/textfile"
)

const (
	// pieceBytes is how much of a file is decoded at a time.
	pieceBytes = 1 << 20
	// maxWide bounds files in UTF-16, which are decoded at once: hardly any tool writes such GeoJSON.
	maxWide = 64 << 20
)

// utf8Reader converts a text file to UTF-8 piece by piece. Pieces end after a comma or a line feed, which are never part of
// a character in the supported encodings.
type utf8Reader struct {
	from  *bufio.Reader
	begun bool
	read  int64  // of the file so far
	rest  []byte // read, not decoded
	piece string // decoded, not returned
}

func newUTF8Reader(r io.Reader) *utf8Reader { return &utf8Reader{from: bufio.NewReaderSize(r, 1<<16)} }

func (t *utf8Reader) Read(p []byte) (int, error) {
	for t.piece == "" {
		if err := t.next(); err != nil {
			return 0, err
		}
	}
	n := copy(p, t.piece)
	t.piece = t.piece[n:]
	return n, nil
}

// next decodes the next piece. It returns io.EOF at the end of the file.
func (t *utf8Reader) next() error {
	size := int64(pieceBytes)
	if !t.begun {
		t.begun = true
		if head, _ := t.from.Peek(64); bytes.IndexByte(head, 0) >= 0 || bytes.HasPrefix(head, []byte{0xFF, 0xFE}) || bytes.HasPrefix(head, []byte{0xFE, 0xFF}) {
			size = maxWide
		}
	}
	b := bytes.NewBuffer(t.rest)
	n, err := io.CopyN(b, t.from, size)
	t.read += n
	whole := errors.Is(err, io.EOF)
	switch {
	case err != nil && !whole:
		return err
	case whole && b.Len() == 0:
		return io.EOF
	case !whole && size == maxWide:
		return alerts.Mistakef("文件是 UTF-16 编码，又超过 %d MB。请另存为 UTF-8", "it is in UTF-16 and longer than %d MB: save it as UTF-8", maxWide>>20)
	}
	now := b.Bytes()
	if cut := max(bytes.LastIndexByte(now, ','), bytes.LastIndexByte(now, '\n')) + 1; !whole && cut > 0 {
		t.rest, now = bytes.Clone(now[cut:]), now[:cut]
	} else if whole {
		t.rest = nil
	} else {
		return errNotGeoJSON
	}
	if t.piece, err = textfile.Decode(now); err != nil {
		return &alerts.Mistake{Text: alerts.Text{Zh: "文件里的文字读不出来。请重新导出，编码选 UTF-8",
			En: fmt.Sprintf("before byte %d: %v. Export it again in UTF-8, or convert it: ogr2ogr -t_srs EPSG:4326 NEW.geojson OLD", t.read, err)}}
	}
	return nil
}
