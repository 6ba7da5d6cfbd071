package sheet

import (
	"cmp"
	"context"
	"math"
	"strconv"
)

// The records that are read, by their names in [MS-XLS] 2.3.
const (
	recordBOF, recordEOF, recordContinue, recordFilePass             = 0x809, 0x00A, 0x03C, 0x02F
	recordBoundSheet, recordSST, recordDate1904                      = 0x085, 0x0FC, 0x022
	recordFont, recordFormat, recordXF                               = 0x031, 0x41E, 0x0E0
	recordRow, recordColInfo, recordMergeCells                       = 0x208, 0x07D, 0x0E5
	recordLabelSST, recordLabel, recordRString, recordBoolErr        = 0x0FD, 0x204, 0x0D6, 0x205
	recordNumber, recordRK, recordMulRK, recordFormula, recordString = 0x203, 0x27E, 0x0BD, 0x006, 0x207
)

// xlsBook is what the sheets of an xls file share.
type xlsBook struct {
	sheets   []xlsSheet
	texts    []string
	struck   []bool           // by font
	numbers  map[int]style    // by number format: those that the file defines
	styles   map[uint16]style // by cell format (XF), which follow the fonts and number formats
	from1904 bool
}

type xlsSheet struct {
	*grid
	at       uint64 // of its first record
	hasCells bool   // it is no chart or macro
}

// readXLS returns the worksheets of an xls or et file. No formula or macro is run.
func readXLS(ctx context.Context, b []byte) (grids []*grid, err error) {
	stream, err := workbookStream(b)
	if err != nil {
		return nil, err
	}
	book := &xlsBook{numbers: map[int]style{}, styles: map[uint16]style{}}
	if err := book.read(&records{rest: stream}); err != nil {
		return nil, err
	}
	used, unread := &size{}, len(stream)
	for _, s := range book.sheets {
		grids = append(grids, s.grid)
		if s.hidden || !s.hasCells {
			continue
		}
		own := stream[min(s.at, uint64(len(stream))):]
		r := xlsCells{records: &records{rest: own}, draft: newDraft(s.grid, used), book: book}
		if err := r.read(ctx); err != nil {
			return nil, err
		}
		unread -= len(own) - len(r.rest)
		if unread < 0 { // sheets overlap, and could have the file read a thousand times
			return nil, errDamaged()
		}
	}
	return grids, nil
}

// read reads the records that precede the sheets.
func (b *xlsBook) read(r *records) error {
	const biff8, globals, struckFont = 0x600, 5, 8
	if !r.next() || r.kind&0xFF != recordBOF&0xFF { // the high byte differs by version
		return errDamaged()
	}
	if r.kind != recordBOF || r.word() != biff8 || r.word() != globals {
		return errOtherFormat(" Excel 95 或更早格式的表格", "a workbook in the format of Excel 95 or earlier")
	}
	for r.next() && r.kind != recordEOF {
		switch r.kind {
		case recordFilePass:
			return errPassword()
		case recordDate1904:
			b.from1904 = r.word() == 1
		case recordFont:
			r.skip(2)
			if len(b.struck) == 4 { // no font has this number
				b.struck = append(b.struck, false)
			}
			b.struck = append(b.struck, r.word()&struckFont != 0)
		case recordFormat:
			n := r.word()
			b.numbers[n] = numberStyle(n, new(r.text(r.word())), b.from1904)
		case recordXF:
			font, n := r.word(), r.word()
			s, custom := b.numbers[n]
			if !custom {
				s = numberStyle(n, nil, b.from1904)
			}
			s.struck = font < len(b.struck) && b.struck[font]
			b.styles[uint16(len(b.styles))] = s
		case recordBoundSheet:
			if len(b.sheets) == maxSheets {
				return errTooManySheets()
			}
			at, state, kind := r.number(4), r.byte(), r.byte()
			b.sheets = append(b.sheets, xlsSheet{&grid{name: clean(r.text(r.byte())), hidden: state&3 != 0}, at, kind == 0})
		case recordSST:
			r.skip(4)
			for left := r.number(4); left > 0 && !r.broken && r.more(); left-- { // some programs count too many
				if len(b.texts) == maxCells {
					return errTooLarge()
				}
				b.texts = append(b.texts, r.text(r.word()))
			}
		}
	}
	if r.broken || len(b.sheets) == 0 {
		return errDamaged()
	}
	return nil
}

// xlsCells reads the records of one worksheet.
type xlsCells struct {
	*records
	*draft
	book         *xlsBook
	line, column int // of the last cell
	style        style
}

func (r *xlsCells) read(ctx context.Context) error {
	if !r.next() || r.kind != recordBOF {
		return errDamaged()
	}
	for depth := 1; r.next(); {
		switch {
		case r.kind == 0: // zeros where a part of the file was lost
			return errDamaged()
		case r.kind == recordBOF: // a chart on the sheet, with copies of cells in the same records
			depth++
		case r.kind == recordEOF && depth == 1:
			return r.finish()
		case r.kind == recordEOF:
			depth--
		case depth == 1:
			if err := cmp.Or(r.record(), ctx.Err()); err != nil {
				return err
			}
		}
	}
	return errDamaged()
}

func (r *xlsCells) record() (err error) {
	const hiddenRow, hiddenColumn = 0x20, 1
	switch r.kind {
	case recordRow:
		line := r.word() + 1
		r.skip(10)
		r.hiddenLines[line] = r.byte()&hiddenRow != 0
	case recordColInfo:
		first, last, width := r.word(), r.word(), r.word()
		r.skip(2)
		hidden := r.byte()&hiddenColumn != 0 || width == 0
		for k := first; hidden && k <= min(last, maxColumns-1); k++ {
			r.hiddenColumns[k] = true
		}
	case recordMergeCells:
		for left := r.word(); left > 0 && !r.broken && err == nil; left-- {
			err = r.merge(cellRange{top: r.word() + 1, bottom: r.word() + 1, left: r.word(), right: r.word()})
		}
	case recordString: // the result of the formula before it
		if r.byLine[r.line].at(r.column) == unsolvedFormula {
			r.byLine[r.line].cells[r.column] = clean(r.text(r.word()))
		}
	case recordLabelSST, recordLabel, recordRString, recordNumber, recordRK, recordMulRK, recordBoolErr, recordFormula:
		return r.cells()
	}
	return err
}

// cells reads a record of one cell, or of several numbers side by side.
func (r *xlsCells) cells() error {
	const oneMore = 6 // bytes of a format and a number
	r.line, r.column = r.word()+1, r.word()
	for ; ; r.column++ {
		r.style = r.book.styles[uint16(r.word())]
		err := r.set(r.line, r.column, r.value(), r.style.struck)
		if err != nil || r.kind != recordMulRK || len(r.data) < oneMore {
			return err
		}
	}
}

// value reads the value of a cell, as the same cell of an xlsx file gives it.
func (r *xlsCells) value() string {
	switch r.kind {
	case recordLabelSST:
		if k := r.number(4); k < uint64(len(r.book.texts)) {
			return r.book.texts[k]
		}
		r.broken = true
		return ""
	case recordLabel, recordRString:
		return r.text(r.word())
	case recordNumber:
		return r.formatted(math.Float64frombits(r.number(8)))
	case recordRK, recordMulRK:
		return r.formatted(rkNumber(uint32(r.number(4))))
	case recordBoolErr:
		return truthOrError(r.byte(), r.byte() != 0)
	}
	const noNumber, isTruth, isError, isEmpty = 0xFFFF, 1, 2, 3 // FormulaValue
	result := r.number(8)
	switch kind := result & 0xFF; {
	case result>>48 != noNumber:
		return r.formatted(math.Float64frombits(result))
	case kind == isTruth, kind == isError:
		return truthOrError(int(result>>16&0xFF), kind == isError)
	case kind == isEmpty:
		return ""
	}
	return unsolvedFormula // until its text follows
}

func (r *xlsCells) formatted(n float64) string {
	return r.style.format(strconv.FormatFloat(n, 'G', -1, 64))
}

// rkNumber unpacks 30 bits that are an integer or the beginning of a float64, and may count hundredths.
func rkNumber(rk uint32) float64 {
	const hundredths, integer = 1, 2
	n := math.Float64frombits(uint64(rk&^3) << 32)
	if rk&integer != 0 {
		n = float64(int32(rk) >> 2)
	}
	if rk&hundredths != 0 {
		return n / 100
	}
	return n
}

var xlsErrors = map[int]string{0x00: "#NULL!", 0x07: "#DIV/0!", 0x0F: "#VALUE!", 0x17: "#REF!", 0x1D: "#NAME?", 0x24: "#NUM!", 0x2A: "#N/A"}

func truthOrError(value int, failed bool) string {
	if failed {
		return cmp.Or(xlsErrors[value], unsolvedFormula)
	}
	return strconv.Itoa(value)
}
