package sheet

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// book builds a workbook. Its methods change the sheet that was added last.
type book struct {
	t    testing.TB
	file *excelize.File
	name string
}

func newBook(t testing.TB) *book { return &book{t: t, file: excelize.NewFile()} }

func (b *book) must(err error) *book {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
	return b
}

// sheet adds a sheet whose cells are the texts between commas.
func (b *book) sheet(name, text string) *book {
	_, err := b.file.NewSheet(name)
	b.must(err).name = name
	for r, line := range strings.Split(text, "\n") {
		for k, cell := range strings.Split(line, ",") {
			if cell != "" {
				b.must(b.file.SetCellStr(name, fmt.Sprint(column(k), r+1), cell))
			}
		}
	}
	return b
}

func (b *book) merge(ranges ...string) *book {
	for _, r := range ranges {
		from, to, _ := strings.Cut(r, ":")
		b.must(b.file.MergeCell(b.name, from, to))
	}
	return b
}

func (b *book) set(cell string, value any, style excelize.Style) *book {
	id, err := b.file.NewStyle(&style)
	return b.must(err).must(b.file.SetCellValue(b.name, cell, value)).must(b.file.SetCellStyle(b.name, cell, cell, id))
}

func (b *book) bytes(options ...excelize.Options) []byte {
	var out bytes.Buffer
	b.must(b.file.Write(&out, options...)).must(b.file.Close())
	return out.Bytes()
}

// withPart returns a workbook in which a part is replaced.
func withPart(t *testing.T, file []byte, name, content string) []byte {
	b := newBook(t)
	from, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	b.must(err)
	var out bytes.Buffer
	to := zip.NewWriter(&out)
	for _, f := range from.File {
		if f.Name != name {
			b.must(to.Copy(f))
		}
	}
	w, err := to.Create(name)
	b.must(err)
	_, err = io.WriteString(w, content)
	b.must(err).must(to.Close())
	return out.Bytes()
}

// withRows returns a workbook with the headers 姓名 and 电话, followed by the given XML.
func withRows(t *testing.T, rows, after string) []byte {
	return withPart(t, newBook(t).bytes(), "xl/worksheets/sheet1.xml", `<worksheet xmlns="`+mainSpace+`"><sheetData><row r="1">`+
		inline("姓名")+inline("电话")+`</row>`+rows+`</sheetData>`+after+`</worksheet>`)
}

const mainSpace = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"

func inline(text string) string { return `<c t="inlineStr"><is><t>` + text + `</t></is></c>` }

func TestARosterWithMergedCells(t *testing.T) {
	file := newBook(t).sheet("韩村镇", `韩村镇网格员花名册
序号,乡镇,村,范围,姓名,联系方式,,职务
,,,,,手机,座机,
1,韩村镇,辛屯村,韩村镇,赵春梅,,0316-6221234,网格员
2,,,,钱大海,138 0013 8102,,村支书
3,,张永村,,孙立军,无,,治保主任
4,,,,,,,
以上人员均已培训
合计,,,,3人`).set("F4", 13800138101, excelize.Style{}).
		merge("A1:H1", "A2:A3", "B2:B3", "C2:C3", "D2:D3", "E2:E3", "F2:G2", "H2:H3", "B4:B7", "C4:C5", "D4:D5", "A8:H8", "A9:D9").bytes()
	l := reads(t, file, []string{"赵春梅|13800138101|韩村镇|辛屯村|网格员|韩村镇", "钱大海|138 0013 8102|韩村镇|辛屯村|村支书|韩村镇", "孙立军|无|韩村镇|张永村|治保主任"},
		"工作表“韩村镇”第 7 行", "工作表“韩村镇”第 8 行不是名单内容，已跳过：以上人员均已培训", "工作表“韩村镇”第 9 行")
	if r := l.Rows[1]; r.Sheet != "韩村镇" || r.Line != 5 {
		t.Errorf("钱大海 is at %+v", r)
	}
}

func TestEverySheetIsReadOrNamed(t *testing.T) {
	b := newBook(t).sheet("说明", "请如实填写\n不要改动表头").sheet("辛屯村", "姓名,电话\n赵春梅,138 0013 8101").sheet("张永村", "名单\n职务,姓名\n村支书,钱大海").
		sheet("值班", "村,电话\n辛屯村,0316-6221234").sheet("续", "孙立军,138 0013 8103").sheet("去年", "姓名,电话\n李秀英,138 0013 8104")
	l := reads(t, b.must(b.file.SetSheetVisible("去年", false)).bytes(), []string{"赵春梅|138 0013 8101", "钱大海|村支书"},
		"工作表“说明”里找不到名单的表头", "工作表“值班”缺少“姓名”", "工作表“续”里找不到名单的表头", "工作表“去年”是隐藏的")
	if _, has := l.Rows[1].Cells["phone"]; has {
		t.Error("a sheet without numbers would take 钱大海's away")
	}
}

func TestHiddenAndStruckRowsAreNamed(t *testing.T) {
	struck := excelize.Style{Font: &excelize.Font{Strike: true}}
	b := newBook(t).sheet("名单", "姓名,职务\n赵春梅\n钱大海\n\n李秀英").set("A4", "孙立军", struck).set("B5", "村支书", struck)
	reads(t, b.must(b.file.SetRowVisible("名单", 3, false)).bytes(), []string{"赵春梅", "李秀英|村支书"},
		"工作表“名单”第 3 行被隐藏", "工作表“名单”第 4 行划了删除线", "工作表“名单”第 5 行有单元格划了删除线")
}

func TestAVisibleColumnCountsBeforeAHiddenOne(t *testing.T) {
	b := newBook(t).sheet("名单", "姓名,电话,职务,联系电话\n赵春梅,13800138301,网格员,13800138401\n钱大海,13800138302")
	reads(t, b.must(b.file.SetColVisible("名单", "B:C", false)).bytes(), []string{"赵春梅|13800138401|网格员", "钱大海"},
		"工作表“名单”的 B 列“电话”是隐藏的，未读取", "工作表“名单”的 C 列“职务”是隐藏的，仍然读取")
}

func TestNumbersAndDatesOfAWorkbook(t *testing.T) {
	custom := func(code string) excelize.Style { return excelize.Style{CustomNumFmt: &code} }
	for _, c := range []struct {
		value    float64
		style    excelize.Style
		from1904 bool
		want     string
	}{
		{value: 13800138101, style: excelize.Style{NumFmt: 11}, want: "13800138101"}, // shown as 1.38E+10
		{value: 13800138101, style: excelize.Style{NumFmt: 2}, want: "13800138101"},
		{value: 3166221234, style: custom("00000000000"), want: "03166221234"},
		{value: 116.49876500000001, style: excelize.Style{NumFmt: 2}, want: "116.498765"},
		{value: 2021.03, want: "2021.03"},
		{value: 2021.1, style: excelize.Style{NumFmt: 2}, want: "2021.10"},
		{value: 46082.75, style: excelize.Style{NumFmt: 22}, want: "2026-03-01"},
		{value: 46082, style: excelize.Style{NumFmt: 31}, want: "2026-03-01"},
		{value: 46082, style: excelize.Style{NumFmt: 57}, want: "2026-03"},
		{value: 46082, style: custom(`[$-804]yyyy"年"m"月"d"日";@`), want: "2026-03-01"},
		{value: 46082, style: custom(`0_);[Red]\(0\)`), want: "46082"},
		{value: 46082 - 1462, style: excelize.Style{NumFmt: 14}, from1904: true, want: "2026-03-01"},
		{value: 2958465, style: excelize.Style{NumFmt: 14}, want: "9999-12-31"},
	} {
		b := newBook(t).sheet("名单", "姓名,截止\n赵春梅").set("B2", c.value, c.style)
		b.must(b.file.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: &c.from1904}))
		reads(t, b.bytes(), []string{"赵春梅|" + c.want})
	}
}

// A formula without a stored result must not read as an empty cell, which would take a person's number away.
func TestFormulasAreReadByTheirStoredResult(t *testing.T) {
	for cell, want := range map[string]string{
		`<c><v>1.3800138101E+10</v></c>`:               "|13800138101",
		`<c t="str"><f>X1</f><v>138 0013 8101</v></c>`: "|138 0013 8101",
		`<c t="str"><f>X1</f><v></v></c>`:              "",
		`<c t="str"><f>X1</f></c>`:                     "|" + unsolvedFormula,
		`<c><f>X1</f><v/></c>`:                         "|" + unsolvedFormula,
		`<c t="e"><f>X1</f><v>#N/A</v></c>`:            "|#N/A",
	} {
		var notes []string
		if strings.Contains(want, "#") {
			notes = []string{"工作表“Sheet1”第 2 行有公式出错或没有算出结果"}
		}
		reads(t, withRows(t, `<row r="2">`+inline("赵春梅")+cell+`</row>`, ""), []string{"赵春梅" + want}, notes...)
	}
}

func TestOurOwnWorkbookIsReadAgain(t *testing.T) {
	table := Table{Name: "人员", Headers: []string{"编号", "姓名", "电话"}, Rows: [][]any{{Code("p-1"), "赵<春>梅", "0316 6221234"}, {nil, "=1+1", nil}}}
	for _, write := range []func(io.Writer) error{func(w io.Writer) error { return Workbook(w, table) }, func(w io.Writer) error { return CSV(w, table) }} {
		file, err := Bytes(write)
		if err != nil {
			t.Fatal(err)
		}
		reads(t, file, []string{"赵<春>梅|0316 6221234|p-1", "=1+1"})
	}
}

func TestOtherFormatsAreNamedWithTheWayToConvertThem(t *testing.T) {
	list := func() *book { return newBook(t).sheet("名单", "姓名,电话\n赵春梅,138 0013 8101") }
	whole := list().bytes()
	refuses(t, []byte("\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1"+strings.Repeat("\x00", 504)), "已损坏或没有传完。请用 Excel 或 WPS 打开，另存为 .xlsx")
	refuses(t, list().bytes(excelize.Options{Password: "123456"}), "去掉密码")
	refuses(t, []byte("%PDF-1.7\n"), "名单应为 Excel 工作簿")
	refuses(t, withPart(t, whole, "content.xml", ""), "这是 .ods 格式")
	refuses(t, withPart(t, whole, "xl/workbook.bin", ""), "这是 .xlsb 格式")
	refuses(t, whole[:len(whole)/2], "没有传完")
	refuses(t, withRows(t, `<row r="2">`+inline("赵春梅"), ""), "已损坏")
	refuses(t, newBook(t).bytes(), "文件里没有内容")
}

func TestFilesPastTheLimitsAreRefused(t *testing.T) {
	empty := newBook(t).bytes()
	refuses(t, withPart(t, empty, "xl/worksheets/sheet1.xml", strings.Repeat(" ", maxUnpacked)), "解压后太大")
	refuses(t, withPart(t, empty, "xl/styles.xml", strings.Repeat("<a/>", maxTreeTags)), "解压后太大")
	refuses(t, withPart(t, empty, "xl/sharedStrings.xml", "<sst><si><t>"+strings.Repeat("长", maxText)+"</t></si></sst>"), "解压后太大")
	refuses(t, withPart(t, empty, "xl/workbook.xml", `<workbook xmlns="`+mainSpace+`"><sheets>`+strings.Repeat(`<sheet name="村"/>`, maxSheets+1)+`</sheets></workbook>`), "工作表超过 1000 个")
	refuses(t, withRows(t, strings.Repeat(`<row><c r="XFD2"><v>1</v></c></row>`, maxCells/excelize.MaxColumns+1), ""), "个单元格")
	refuses(t, []byte("姓名\n"+strings.Repeat("王\n", maxRows)), "超过 200000 行")
}

// A merged range is a few bytes, and can claim every cell of the sheet.
func TestAHugeMergedRangeCostsOnlyTheRowsThatExist(t *testing.T) {
	reads(t, withRows(t, `<row r="2">`+inline("赵春梅")+inline("110")+`</row><row r="1048576">`+inline("钱大海")+`</row>`,
		`<mergeCells><mergeCell ref="B2:B1048576"/><mergeCell ref="C2:XFD1048576"/></mergeCells>`), []string{"赵春梅|110", "钱大海|110"})
}

func FuzzWorksheet(f *testing.F) {
	f.Add(`<row r="2"><c t="s"><v>7</v></c><c s="9"><v>1e400</v></c></row>`, `<mergeCells><mergeCell ref="B2:A1"/></mergeCells>`)
	f.Add(`<row><c r="C1" t="str"><f>A1</f></c><c r="A1"><v>1</v></c></row>`, `<mergeCells><mergeCell ref="A1:B2"/></mergeCells>`)
	f.Fuzz(func(t *testing.T, rows, after string) {
		if l, err := ReadMapped(withRows(t, rows, after), roster, nil); (l == nil) == (err == nil) {
			t.Errorf("%+v, %v", l, err)
		}
	})
}

func BenchmarkFiftyThousandRows(b *testing.B) {
	const rows, villages = 50_000, 400
	list := func(from, to int) string {
		var text strings.Builder
		text.WriteString("网格员花名册\n序号,乡镇,村,姓名,性别,职务,联系电话,身份证号")
		for k := from; k < to; k++ {
			fmt.Fprintf(&text, "\n%d,韩村镇,第%d村,赵%c%c,女,网格员,138%08d,13102319800101%04d", k+1, k*villages/rows, 0x4E00+k/250, 0x5E00+k%250, k, k%10_000)
		}
		return text.String()
	}
	each := newBook(b)
	for k := range villages {
		each.sheet(fmt.Sprint("村", k), list(k*rows/villages, (k+1)*rows/villages))
	}
	for name, file := range map[string][]byte{"CSV": []byte(list(0, rows)), "one sheet": newBook(b).sheet("名单", list(0, rows)).bytes(), "a sheet for each village": each.bytes()} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if l, err := ReadMapped(file, roster, nil); err != nil || len(l.Rows) != rows {
					b.Fatal(err)
				}
			}
		})
	}
}
