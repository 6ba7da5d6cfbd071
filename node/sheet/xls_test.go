package sheet

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// packed encodes an int as two bytes, a string as its length, flags and UTF-16, and any other value by its type.
func packed(values ...any) (b []byte) {
	for _, value := range values {
		switch v := value.(type) {
		case int:
			b = binary.LittleEndian.AppendUint16(b, uint16(v))
		case string:
			b = append(b, packed(len(inUTF16(v, 0))/2, byte(1), inUTF16(v, 0))...)
		default:
			b, _ = binary.Append(b, binary.LittleEndian, v) // all have a fixed size
		}
	}
	return b
}

func record(kind int, values ...any) []byte {
	return packed(kind, len(packed(values...)), packed(values...))
}

func label(line, k int, text string) []byte { return record(recordLabel, line-1, k, 0, text) }

// stream returns the records of a workbook with one sheet, which begins with the headers 姓名 and 电话 and 赵春梅's name.
func stream(globals []byte, cells ...[]byte) []byte {
	start := func(at int) []byte {
		return slices.Concat(record(recordBOF, 0x600, 5), record(recordBoundSheet, uint32(at), 0, []byte{1, 0, 'A'}), globals, record(recordEOF))
	}
	return slices.Concat(start(len(start(0))), record(recordBOF, 0x600, 0x10), label(1, 0, "姓名"), label(1, 1, "电话"), label(2, 0, "赵春梅"),
		slices.Concat(cells...), record(recordEOF))
}

const sector, noEntry, lastSector = 512, uint32(0xFFFFFFFF), uint32(0xFFFFFFFE)

func directoryEntry(name string, kind byte, child, start uint32, size int) []byte {
	return packed(append(inUTF16(name, 0), make([]byte, 64-2*len(name))...), 2*len(name)+2, kind, byte(1), noEntry, noEntry, child, [36]byte{}, start, uint64(size))
}

// compound returns a compound file of these entries after the root, and of content, which begins at sector 0.
func compound(content []byte, entries ...[]byte) []byte {
	padded := func(b []byte) []byte { return append(b, make([]byte, -len(b)&(sector-1))...) }
	var table, tableSectors []uint32
	parts := [][]byte{padded(content), padded(slices.Concat(directoryEntry("Root Entry", 5, 1, lastSector, 0), slices.Concat(entries...)))}
	for _, part := range parts {
		for range len(part) / sector {
			table = append(table, uint32(len(table)+1))
		}
		table[len(table)-1] = lastSector
	}
	for k := range len(padded(packed(table))) / sector {
		tableSectors = append(tableSectors, uint32(len(table)+k))
	}
	header := packed([]byte(compoundSignature+"\xA1\xB1\x1A\xE1"), [16]byte{}, 0x3E, 3, 0xFFFE, 9, 6, [10]byte{}, uint32(len(tableSectors)),
		uint32(len(parts[0])/sector), uint32(0), uint32(4096), lastSector, uint32(0), lastSector, uint32(0), tableSectors)
	return slices.Concat(padded(header), parts[0], parts[1], padded(packed(table)))
}

// inStream returns a compound file of one stream, padded to the size from which it has sectors of its own.
func inStream(name string, content []byte) []byte {
	content = append(content, make([]byte, max(0, 4096-len(content)))...)
	return compound(content, directoryEntry(name, 2, noEntry, 0, len(content)))
}

func xls(globals []byte, cells ...[]byte) []byte {
	return inStream("Workbook", stream(globals, cells...))
}

func saved(t testing.TB, name string) []byte {
	b, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// LibreOffice saved one workbook in both formats. Its 400 volunteers fill several Continue records.
func TestAnXLSFileReadsLikeTheSameWorkbookAsXLSX(t *testing.T) {
	var lists []*List
	for _, name := range []string{"roster.xlsx", "roster.xls"} {
		l, err := ReadMapped(saved(t, name), roster, nil)
		if err != nil {
			t.Fatal(err)
		}
		lists = append(lists, l)
	}
	if diff := cmp.Diff(lists[0], lists[1]); diff != "" {
		t.Errorf("(-xlsx +xls):\n%s", diff)
	}
	want := []string{"赵春梅|13800138101|韩村镇|辛屯村|网格员|2026-03-01", "钱大海|03166221234|韩村镇|辛屯村|村支书|2026-03", "𠮷秀英|13800138105|韩村镇|张永村|#N/A"}
	if got := entries(lists[1]); len(got) != 403 || !slices.Equal(got[:3], want) || len(lists[1].Notes) != 5 {
		t.Errorf("%d entries: %q, notes %q", len(got), got[:3], lists[1].Notes)
	}
}

func TestEveryKindOfXLSCell(t *testing.T) {
	formula := func(result ...any) []byte { return record(recordFormula, 1, 1, 0, packed(result...), [8]byte{}) }
	text := formula(0, 0, 0, 0xFFFF)
	for _, c := range []struct {
		want  string
		cells []byte
	}{
		{"|13800138101", record(recordNumber, 1, 1, 0, 13800138101.0)},
		{"|-7", record(recordRK, 1, 1, 0, int32(-7<<2|2))},
		{"|116.49", record(recordRK, 1, 1, 0, int32(11649<<2|3))},
		{"|0.015", record(recordRK, 1, 1, 0, uint32(math.Float64bits(1.5)>>32|1))},
		{"|110|119", slices.Concat(label(1, 2, "范围"), record(recordMulRK, 1, 1, 0, int32(110<<2|2), 0, int32(119<<2|2), 2))},
		{"|1", record(recordBoolErr, 1, 1, 0, []byte{1, 0})},
		{"|#REF!", record(recordBoolErr, 1, 1, 0, []byte{0x17, 1})},
		{"|110", record(recordRString, 1, 1, 0, "110", 1, 0, 0)},
		{"|13800138101", formula(13800138101.0)},
		{"|110", slices.Concat(text, record(0x4BC, [10]byte{}), record(recordString, "110"))}, // after a shared formula
		{"", slices.Concat(text, record(recordString, 0))},
		{"|" + unsolvedFormula, slices.Concat(text, label(1, 2, "编号"), record(recordString, "电话"))},
		{"|#N/A", formula(2, 0x2A, 0, 0xFFFF)},
		{"", formula(3, 0, 0, 0xFFFF)},
		{"|119", slices.Concat(label(2, 1, "110"), label(2, 1, "119"), label(2, maxColumns, "120"))},
		{"|110", slices.Concat(record(recordBOF, 0x600, 0x20), label(2, 0, "图表"), record(recordEOF), label(2, 1, "110"))},
	} {
		var notes []string
		if strings.Contains(c.want, "#") {
			notes = []string{"工作表“A”第 2 行有公式出错"}
		}
		reads(t, xls(nil, c.cells), []string{"赵春梅" + c.want}, notes...)
	}
	from1904 := slices.Concat(record(recordDate1904, 1), record(recordXF, 0, 14))
	reads(t, xls(from1904, record(recordNumber, 1, 1, 0, 46082.0-1462)), []string{"赵春梅|2026-03-01"})
}

// A shared text may break after its header, between its characters, in a pair of surrogates, and in what follows them. Only
// where characters go on does the next record begin with flags.
func TestSharedTextsAcrossRecords(t *testing.T) {
	const wideRichPhonetic = byte(1 | 8 | 4)
	rare := inUTF16("𠮷", 0)
	texts := slices.Concat(
		record(recordSST, uint32(9), uint32(9), 4, byte(0), []byte("Li")),
		record(recordContinue, byte(1), rare[:2]),
		record(recordContinue, byte(1), rare[2:], 2, wideRichPhonetic, 2, uint32(3), inUTF16("钱海", 0), [4]byte{}),
		record(recordContinue, [4 + 3]byte{}),
		record(recordContinue, 3, byte(1)),
		record(recordContinue, byte(0), []byte("Zo\xEB")))
	name := func(k int) []byte { return record(recordLabelSST, 2+k, 0, 0, uint32(k)) }
	reads(t, xls(texts, name(2), name(0), name(1)), []string{"赵春梅", "Li𠮷", "钱海", "Zoë"})
	refuses(t, xls(texts, name(3)), "已损坏")
}

func TestWhatIsNoWholeXLSFileIsRefusedByName(t *testing.T) {
	excel95 := slices.Concat(record(recordBOF, 0x500, 5), record(recordEOF))
	refuses(t, inStream("Book", excel95), "Excel 95 或更早格式的表格，不能直接读取。请用 Excel 或 WPS 打开，另存为 .xlsx")
	refuses(t, inStream("Workbook", excel95), "Excel 95")
	refuses(t, record(0x009, 2, 0x10), "Excel 95")
	refuses(t, inStream("WordDocument", nil), "不是表格")
	refuses(t, xls(record(recordFilePass, 1)), "去掉密码")
	refuses(t, xls(nil, record(recordNumber, 1, 1, 0, uint32(0))), "已损坏")
	refuses(t, xls(nil, make([]byte, sector), label(9, 0, "钱大海")), "已损坏")
	whole := stream(record(recordSST, uint32(1), uint32(1), "110"), record(recordLabelSST, 1, 1, 0, uint32(0)))
	reads(t, whole, []string{"赵春梅|110"})
	for end := 4; end < len(whole); end++ {
		refuses(t, whole[:end], "没有传完")
	}
	file := saved(t, "roster.xls")
	for end := 8; end < len(file)-sector; end += 499 {
		refuses(t, file[:end], "没有传完")
	}
}

func TestXLSFilesPastTheLimitsAreRefused(t *testing.T) {
	var wide, long, nested [][]byte
	for k := range maxCells/maxColumns + 1 {
		wide = append(wide, label(3+k, maxColumns-1, "1"))
	}
	refuses(t, xls(nil, wide...), "个单元格")
	const length = 30_000
	for k := range maxUnpacked/length + 1 {
		long = append(long, record(recordLabelSST, 2+k, maxColumns, 0, uint32(0)))
	}
	refuses(t, xls(record(recordSST, uint32(1), uint32(1), strings.Repeat("a", length)), long...), "太大")
	refuses(t, xls(bytes.Repeat(record(recordBoundSheet, uint32(0), 0, 0), maxSheets)), "工作表超过 1000 个")
	refuses(t, stream(bytes.Repeat(record(recordBoundSheet, uint32(0), 0, 0), 9)), "已损坏") // sheets that overlap
	refuses(t, compound(make([]byte, sector), directoryEntry("Workbook", 2, noEntry, 0, math.MaxUint32)), "已损坏")
	for k := range uint32(maxDirectory / 128) {
		nested = append(nested, directoryEntry("folder", 1, k+2, 0, 0))
	}
	refuses(t, compound(make([]byte, sector), append(nested, directoryEntry("last", 1, noEntry, 0, 0))...), "已损坏")
}

func TestReadingEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for _, file := range [][]byte{xls(nil), []byte("<table><tr><td>姓名</table>")} {
		if _, err := readGrids(ctx, file, nil); !errors.Is(err, context.Canceled) {
			t.Errorf("%.8q: %v", file, err)
		}
	}
}

func fuzzFiles(f *testing.F, seeds ...[]byte) {
	for _, seed := range seeds {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		if l, err := ReadMapped(b, roster, nil); (l == nil) == (err == nil) {
			t.Errorf("%+v, %v", l, err)
		}
	})
}

func FuzzCompoundFile(f *testing.F) { fuzzFiles(f, xls(nil)) }

func FuzzXLSRecords(f *testing.F) {
	globals := slices.Concat(record(recordFont, 0, 8), record(recordFormat, 164, "yyyy-mm"), record(recordXF, 1, 0), record(recordXF, 0, 164),
		record(recordSST, uint32(2), uint32(2), 2, byte(12), 1, uint32(1), byte('1')), record(recordContinue, byte(1), 0x32, [5]byte{}, "钱"))
	fuzzFiles(f, stream(globals, record(recordRow, 2, [10]byte{}, 0x20), record(recordColInfo, 1, 1, 0, 0, 1), record(recordLabelSST, 2, 0, 1, uint32(1)),
		record(recordMulRK, 1, 1, 1, int32(46082<<2|2), 0, int32(7), 2), record(recordFormula, 3, 0, 0, 0, 0, 0, 0xFFFF), record(recordString, "孙"),
		record(recordBoolErr, 3, 1, 0, 0x12A), record(recordMergeCells, 1, 1, 3, 1, 2)))
}
