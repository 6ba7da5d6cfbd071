package sheet

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf16"

	"github.com/richardlehane/mscfb"

	"hivemesh/alerts"
)

// An xls or et file is a compound file ([MS-CFB]) whose stream Workbook is a sequence of records ([MS-XLS], BIFF8).
const compoundSignature = "\xD0\xCF\x11\xE0"

// bareRecords matches records that are in no compound file, as Excel wrote them up to version 4 and some systems still do.
var bareRecords = regexp.MustCompile(`^\x09[\x00\x02\x04\x08][\x04\x06\x08\x10]\x00`)

// maxDirectory is how many bytes the library may read to open a compound file: about 2,000 entries, where a workbook has five.
// Its memory grows with the square of their number.
const maxDirectory = 256 << 10

// rationed is a file that ends after so many bytes have been read from it.
type rationed struct {
	io.ReaderAt
	left int
}

func (r *rationed) ReadAt(b []byte, at int64) (int, error) {
	if len(b) > r.left {
		return 0, io.ErrUnexpectedEOF
	}
	r.left -= len(b)
	return r.ReaderAt.ReadAt(b, at)
}

func errPassword() error {
	return alerts.Mistakef("这个工作簿设了密码。请用 Excel 或 WPS 打开，去掉密码和工作簿保护后另存一份再导入",
		"this workbook has a password; open it in Excel or WPS, and save a copy without a password or workbook protection")
}

// workbookStream returns the records of a file.
func workbookStream(b []byte) ([]byte, error) {
	if bareRecords.Match(b) {
		return b, nil
	}
	source := &rationed{bytes.NewReader(b), maxDirectory}
	compound, err := mscfb.New(source)
	if err != nil {
		return nil, errDamaged()
	}
	streams := map[string]*mscfb.File{}
	for _, f := range compound.File {
		if len(f.Path) == 0 { // the others belong to embedded documents
			streams[strings.ToLower(f.Name)] = f
		}
	}
	f := cmp.Or(streams["workbook"], streams["book"])
	switch {
	case streams["encryptedpackage"] != nil: // xlsx, by [MS-OFFCRYPTO]
		return nil, errPassword()
	case f == nil:
		return nil, alerts.Mistakef("这是 Word 或其他程序的文档，不是表格。请检查是否选对了文件", "this is a document of Word or another program, not a spreadsheet; check that it is the right file")
	case f.Size > int64(len(b)):
		return nil, errDamaged()
	}
	stream := make([]byte, f.Size)
	for part := range slices.Chunk(stream, 4096) { // the time of one read grows with the square of its length
		source.left = maxDirectory
		if _, err := io.ReadFull(f, part); err != nil {
			return nil, errDamaged()
		}
	}
	return stream, nil
}

// records reads the fields of records. Past the end of one it returns zeros and is broken, which the caller checks once.
type records struct {
	kind       int
	data, rest []byte // what is left of this record, and of the stream after it
	broken     bool
}

// next moves to the next record.
func (r *records) next() bool {
	const header = 4 // kind and length
	end := header
	if len(r.rest) >= header {
		end += int(binary.LittleEndian.Uint16(r.rest[2:]))
	}
	if r.broken || end > len(r.rest) {
		r.broken = true
		return false
	}
	r.kind, r.data, r.rest = int(binary.LittleEndian.Uint16(r.rest)), r.rest[header:end], r.rest[end:]
	return true
}

// more reports whether the record has more bytes, and moves on to its Continue record if they are there.
func (r *records) more() bool {
	for len(r.data) == 0 {
		if !bytes.HasPrefix(r.rest, []byte{recordContinue, 0}) || !r.next() {
			return false
		}
	}
	return true
}

// number reads an unsigned number of so many bytes, at most 8.
func (r *records) number(size int) (n uint64) {
	if !r.more() || len(r.data) < size {
		r.broken = true
		return 0
	}
	for k, c := range r.data[:size] {
		n |= uint64(c) << (8 * k)
	}
	r.data = r.data[size:]
	return n
}

func (r *records) byte() int { return int(r.number(1)) }
func (r *records) word() int { return int(r.number(2)) }

func (r *records) skip(size uint64) {
	for size > 0 && r.more() {
		n := min(size, uint64(len(r.data)))
		r.data, size = r.data[n:], size-n
	}
	r.broken = r.broken || size > 0
}

// text reads a string of so many characters, from its flags on (XLUnicodeRichExtendedString and its plainer forms). Where the
// characters go on in a Continue record, that begins by saying anew whether they have one byte or two.
func (r *records) text(length int) string {
	const wide, phonetic, rich, runSize = 1, 4, 8, 4
	if length == 0 && len(r.data) == 0 { // some programs leave out the flags of an empty string
		return ""
	}
	flags, after := r.byte(), uint64(0)
	if flags&rich != 0 {
		after += runSize * r.number(2)
	}
	if flags&phonetic != 0 {
		after += r.number(4)
	}
	var units []uint16
	for len(units) < length && !r.broken {
		if len(r.data) == 0 {
			flags = r.byte()
			continue
		}
		units = append(units, uint16(r.number(1+flags&wide)))
	}
	r.skip(after)
	return string(utf16.Decode(units))
}
