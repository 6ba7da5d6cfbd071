package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
)

var told = Table{
	Name:    "历史 History/1",
	Headers: []string{"类别 Category", "件数 N", "秒 s", "内容 Said"},
	Rows: [][]any{
		{"矛盾纠纷", 3, 12.5, "东邻\"漏水\", 已修"},
		{"其他", 0, nil, "=HYPERLINK(\"http://x\")"},
		{"其他", -1, nil, "＝1+1"},
		{"其他", 1, nil, "两行\n<b>&\x00"},
	},
}

// What people type never becomes a formula, numbers stay numbers, and Chinese is readable.
func TestCSVIsWhatASpreadsheetOpens(t *testing.T) {
	var b bytes.Buffer
	if err := CSV(&b, told); err != nil {
		t.Fatal(err)
	}
	want := "\uFEFF类别 Category,件数 N,秒 s,内容 Said\r\n" +
		"矛盾纠纷,3,12.5,\"东邻\"\"漏水\"\", 已修\"\r\n" +
		"其他,0,,\"'=HYPERLINK(\"\"http://x\"\")\"\r\n" +
		"其他,-1,,'＝1+1\r\n" +
		"其他,1,,\"两行\r\n<b>&\x00\"\r\n"
	if b.String() != want {
		t.Errorf("got\n%q\nwant\n%q", b.String(), want)
	}
}

// An id that consists of digits survives a spreadsheet.
func TestCodesStayText(t *testing.T) {
	for code, want := range map[Code]string{"131023104208": `="131023104208"`, "0312": `="0312"`, "3-2": `="3-2"`, "hancun": "hancun", "=1+1": "'=1+1", "": "", "2026年": "2026年"} {
		got := field(code)
		if got != want || clean(got) != string(code) {
			t.Errorf("%s is written %s and read as %s, want %s", code, got, clean(got), want)
		}
	}
}

// Text is marked only where a spreadsheet would change it.
func TestTypedTextStaysText(t *testing.T) {
	for _, text := range []string{"3-2", "01234567", "0312", "131023104208", "1e5", "12:30", "3/2", "3月2日", "3.10", "May 1", "1-Mar", "2026/3/1", "5%", "(12)", "￥500", "$1,200.50", "1,200", "TRUE", "false"} {
		if got := field(text); got != `="`+text+`"` || clean(got) != text {
			t.Errorf("%s is written %s and read as %s", text, got, clean(got))
		}
	}
	for _, text := range []string{"12", "12.5", "0.05", "2026-03-01", "2026-03-01 08:00:00", "0463 4586", "138 0013 8000", "3栋2单元", "村西头", "5 people", "(东)12", "500元", "1,2", "true story", ""} {
		if got := field(text); got != text {
			t.Errorf("%s is written %s", text, got)
		}
	}
}

// Times in a workbook are numbers that can be calculated with, in columns wide enough to show them.
func TestTimesCanBeReckonedWith(t *testing.T) {
	at := time.Date(2026, 3, 1, 18, 0, 0, 0, time.FixedZone("UTC+8", 8*3600))
	parts := workbookParts(t, Table{Headers: []string{"上报"}, Rows: [][]any{{at}}})
	written := parts["xl/worksheets/sheet1.xml"] + parts["xl/styles.xml"]
	for _, want := range []string{`<c r="A2" s="2"><v>46082.75</v></c>`, `width="21"`, `yyyy\-mm\-dd\ hh:mm:ss`, `state="frozen"`} {
		if !strings.Contains(written, want) {
			t.Errorf("no %s in\n%s", want, written)
		}
	}
	if got := field(at); got != "2026-03-01 18:00:00" {
		t.Errorf("in CSV it is %s", got)
	}
}

// Every part is well-formed XML, every sheet is in the workbook, and reading it gives the same cells.
func TestAWorkbookHoldsWhatWasPutIn(t *testing.T) {
	parts := workbookParts(t, told, Table{Name: "空", Headers: []string{"一"}})
	for part, want := range map[string][]string{
		"xl/workbook.xml":          {`name="历史 History 1"`, `name="空"`},
		"xl/worksheets/sheet1.xml": {`<c r="A1" s="1" t="inlineStr">`, "矛盾纠纷", `<c r="B2"><v>3</v></c>`, `<c r="C2"><v>12.5</v></c>`, "=HYPERLINK(", "&lt;b&gt;&amp;\uFFFD"},
		"xl/worksheets/sheet2.xml": {"一"},
		"[Content_Types].xml":      {"/xl/worksheets/sheet2.xml"},
	} {
		for _, w := range want {
			if !strings.Contains(parts[part], w) {
				t.Errorf("%s lacks %q:\n%s", part, w, parts[part])
			}
		}
	}
	if strings.Contains(parts["xl/worksheets/sheet1.xml"], "<f>") {
		t.Error("a formula is in it")
	}
}

// A sheet of this size is one that the library would move into a temporary file.
func TestALargeWorkbookIsNotWrittenToDisk(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	long := []any{strings.Repeat("x", excelize.TotalCellChars)}
	large := Table{Headers: []string{"内容"}, Rows: slices.Repeat([][]any{long}, excelize.StreamChunkSize/excelize.TotalCellChars+1)}
	w := &dirWatcher{dir: dir}
	if err := Workbook(w, large); err != nil || len(w.files) > 0 {
		t.Errorf("temporary files %v, error %v", w.files, err)
	}
}

// dirWatcher notes the files that are in dir while it is written to.
type dirWatcher struct {
	dir   string
	files []os.DirEntry
}

func (w *dirWatcher) Write(b []byte) (int, error) {
	files, err := os.ReadDir(w.dir)
	w.files = append(w.files, files...)
	return len(b), err
}

// workbookParts writes a workbook and returns its parts, each checked to be well-formed XML.
func workbookParts(t *testing.T, tables ...Table) map[string]string {
	t.Helper()
	var b bytes.Buffer
	if err := Workbook(&b, tables...); err != nil {
		t.Fatal(err)
	}
	z, err := zip.NewReader(bytes.NewReader(b.Bytes()), int64(b.Len()))
	if err != nil {
		t.Fatal(err)
	}
	parts := map[string]string{}
	for _, f := range z.File {
		r, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		parts[f.Name] = string(text)
		for d := xml.NewDecoder(bytes.NewReader(text)); ; {
			if _, err := d.Token(); err == io.EOF {
				break
			} else if err != nil {
				t.Fatalf("%s: %v", f.Name, err)
			}
		}
	}
	return parts
}

func TestColumnsHaveLetters(t *testing.T) {
	for k, want := range map[int]string{0: "A", 25: "Z", 26: "AA", 51: "AZ", 52: "BA", 701: "ZZ", 702: "AAA"} {
		if got := column(k); got != want {
			t.Errorf("column %d is %s, want %s", k, got, want)
		}
	}
}
