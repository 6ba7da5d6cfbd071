package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"io"
	"strings"
	"testing"
	"time"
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
	var b strings.Builder
	w := Table{Headers: []string{"上报"}, Rows: [][]any{{at}}}
	if err := writeSheet(&b, w); err != nil || !strings.Contains(b.String(), `<c r="A2" s="2"><v>46082.75</v></c>`) || !strings.Contains(b.String(), `width="21"`) {
		t.Errorf("%v\n%s", err, b.String())
	}
	if got := field(at); got != "2026-03-01 18:00:00" {
		t.Errorf("in CSV it is %s", got)
	}
}

// Every part is well-formed XML, every sheet is in the workbook, and reading it gives the same cells.
func TestAWorkbookHoldsWhatWasPutIn(t *testing.T) {
	var b bytes.Buffer
	if err := Workbook(&b, told, Table{Name: "空", Headers: []string{"一"}}); err != nil {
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

func TestColumnsHaveLetters(t *testing.T) {
	for k, want := range map[int]string{0: "A", 25: "Z", 26: "AA", 51: "AZ", 52: "BA", 701: "ZZ", 702: "AAA"} {
		if got := column(k); got != want {
			t.Errorf("column %d is %s, want %s", k, got, want)
		}
	}
}
