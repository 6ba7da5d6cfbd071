package sheet

import (
	"bytes"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

func TestAFormIsOnePageWideAndKeepsTextAsText(t *testing.T) {
	form := Form{
		Table: Table{Name: "各村", Headers: []string{"村", "%"}, Rows: [][]any{{"=1+1", 50.0}}},
		Title: "=月报", Widths: []int{10}, Notes: []string{strings.Repeat("注", 30)},
	}
	var b bytes.Buffer
	if err := FormsCSV(&b, form); err != nil || !strings.Contains(b.String(), "'=月报\r\n\r\n村,%\r\n'=1+1,50\r\n") {
		t.Errorf("%q, %v", b.String(), err)
	}
	b.Reset()
	if err := FormsWorkbook(&b, form); err != nil {
		t.Fatal(err)
	}
	file, err := excelize.OpenReader(&b)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if rows, _ := file.GetRows("各村"); strings.Join(rows[3], " ") != "=1+1 50.0" {
		t.Errorf("%q", rows)
	}
	if page, _ := file.GetPageLayout("各村"); *page.Size != paperA4 || *page.FitToWidth != 1 || *page.FitToHeight != 0 {
		t.Error("it is not as wide as A4, and as long as it takes")
	}
	if names := file.GetDefinedName(); len(names) != 1 || names[0].RefersTo != "'各村'!$1:$3" {
		t.Errorf("repeated rows: %v", names)
	}
	if height, _ := file.GetRowHeight("各村", 5); height < 40 {
		t.Errorf("a note of three lines has %v points", height)
	}
}
