package sheet

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"encoding/xml"
	"path"
	"strings"

	"github.com/xuri/excelize/v2"

	"hivemesh/alerts"
)

// Limits of a workbook's parts. The library holds all parts in memory, and all but the worksheets as trees.
const (
	maxUnpacked = 128 << 20 // bytes; 50,000 rows of 15 columns take 30 to 60 MB
	maxTreeTags = 4_000_000 // XML tags outside the worksheets; a text of its own in a cell has four
	maxText     = 256 << 10 // bytes of XML for one shared text; the format allows 32,767 characters
)

func errDamaged() error {
	return alerts.Mistakef("这个表格文件已损坏或没有传完。%s", "this spreadsheet is damaged or incomplete; %s", saveAsXLSX)
}

func errTooManySheets() error {
	return alerts.Mistakef("工作簿里的工作表超过 %d 个。请分成几个文件", "the workbook has more than %d sheets; split it into several files", maxSheets)
}

func errTooLarge() error {
	return alerts.Mistakef("这个工作簿解压后太大。请把名单复制到一个新的工作簿，或分成几个文件", "this workbook is too large when unpacked; copy the list into a new workbook, or split it into several files")
}

// workbook is an xlsx file that is being read.
type workbook struct {
	file       *excelize.File
	styles     map[int]style
	used, kept size // by the tags of the sheets; by the cells that are read
}

// readWorkbook returns the worksheets of an xlsx file. Nothing is written to disk, and no formula is run.
func readWorkbook(ctx context.Context, b []byte) (grids []*grid, err error) {
	defer func() {
		if recover() != nil { // the library indexes by numbers that it takes from the file
			grids, err = nil, errDamaged()
		}
	}()
	if err := checkArchive(b); err != nil {
		return nil, err
	}
	file, err := excelize.OpenReader(bytes.NewReader(b), excelize.Options{RawCellValue: true, UnzipSizeLimit: maxUnpacked, UnzipXMLSizeLimit: maxUnpacked})
	if err != nil {
		return nil, errDamaged()
	}
	defer file.Close()
	w := &workbook{file: file, styles: map[int]style{}}
	parts := w.sheetParts()
	if len(file.GetSheetList()) == 0 {
		return nil, errDamaged()
	}
	if len(file.WorkBook.Sheets.Sheet) > maxSheets {
		return nil, errTooManySheets()
	}
	for _, s := range file.WorkBook.Sheets.Sheet {
		g := &grid{name: clean(s.Name), hidden: s.State != "" && s.State != "visible"}
		if part := parts[s.ID]; !g.hidden && !strings.Contains(part, "chartsheets/") {
			delete(parts, s.ID)
			l, err := w.scan(ctx, w.part(part))
			if err != nil {
				return nil, err
			}
			g.hiddenColumns = l.hiddenColumns
			if err := w.readSheet(ctx, s.Name, l, newDraft(g, &w.kept)); err != nil {
				return nil, err
			}
			file.Pkg.Delete(part) // no part is read twice
		}
		grids = append(grids, g)
	}
	return grids, nil
}

// otherFormats are the other spreadsheets that are zip files, by their main part.
var otherFormats = map[string]string{"content.xml": ".ods", "xl/workbook.bin": ".xlsb"}

// checkArchive refuses a workbook that would take too much memory, before the library sees it. archive/zip never unpacks more
// than a part declares.
func checkArchive(b []byte) error {
	z, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		return errDamaged()
	}
	var unpacked uint64
	for _, f := range z.File {
		if format := otherFormats[f.Name]; format != "" {
			return errOtherFormat(" "+format+" 格式的表格", "a workbook in the format "+format)
		}
		if unpacked += min(f.UncompressedSize64, maxUnpacked+1); unpacked > maxUnpacked {
			return errTooLarge()
		}
	}
	tags := 0
	for _, f := range z.File {
		name := strings.ToLower(f.Name)
		if strings.Contains(name, "worksheets/sheet") || strings.Contains(name, "/media/") {
			continue
		}
		r, err := f.Open()
		if err != nil {
			return errDamaged()
		}
		var part bytes.Buffer
		if _, err := part.ReadFrom(r); err != nil {
			return errDamaged()
		}
		if tags += bytes.Count(part.Bytes(), []byte("<")); tags > maxTreeTags {
			return errTooLarge()
		}
		for text := range bytes.SplitSeq(part.Bytes(), []byte("si>")) {
			if len(text) > maxText && strings.HasSuffix(name, "sharedstrings.xml") {
				return errTooLarge()
			}
		}
	}
	return nil
}

func (w *workbook) part(name string) []byte {
	content, _ := w.file.Pkg.Load(name)
	b, _ := content.([]byte)
	return b
}

// sheetParts returns the names of the workbook's parts by the id of their relationship.
func (w *workbook) sheetParts() map[string]string {
	var rels struct {
		Relationship []struct {
			ID     string `xml:"Id,attr"`
			Target string `xml:",attr"`
		}
	}
	_ = xml.Unmarshal(w.part("xl/_rels/workbook.xml.rels"), &rels) // a sheet without its part is reported as damaged
	out := map[string]string{}
	for _, r := range rels.Relationship {
		target := strings.ReplaceAll(r.Target, `\`, "/")
		if !path.IsAbs(target) {
			target = path.Join("/xl", target)
		}
		out[r.ID] = target[1:]
	}
	return out
}

// readSheet puts the cells of a worksheet into d.
func (w *workbook) readSheet(ctx context.Context, name string, l layout, d *draft) error {
	stream, err := w.file.Rows(name)
	if err != nil {
		return errDamaged()
	}
	defer stream.Close()
	for line := 1; len(l.rows) > 0 && stream.Next(); line++ {
		if line != l.rows[0].line {
			continue
		}
		cells, err := stream.Columns()
		if err != nil {
			return errDamaged()
		}
		if err := cmp.Or(ctx.Err(), l.rows[0].apply(cells[:min(len(cells), maxColumns)], d)); err != nil {
			return err
		}
		l.rows = l.rows[1:]
	}
	if len(l.rows) > 0 {
		return errDamaged()
	}
	d.merged = l.merged
	return d.finish()
}
