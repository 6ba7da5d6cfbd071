package textfile

import (
	"bytes"
	"strings"
)

// FormatError reports a file of a kind that is not read here.
type FormatError struct {
	Is string // the kind in words: "a PDF"
}

func (e *FormatError) Error() string { return "this is " + e.Is }

// Chinese returns the error's text in Chinese.
func (e *FormatError) Chinese() string {
	if kind, ok := chineseKinds[e.Is]; ok {
		return "这是" + kind
	}
	return "不支持这种文件格式"
}

// chineseKinds translates the kinds of files.
var chineseKinds = map[string]string{
	Workbook: "表格文件（工作簿）", KML: " KML 文件", Table: "表格文件（CSV）", JSON: " JSON 文件", Page: "网页", XML: " XML 文件",
	Workbook + " or document of an old Office": "旧版 Office 的表格或文档",

	"a PDF": " PDF 文件", "a document (RTF)": "文档（RTF）", "a document (Word)": " Word 文档",
	"a photo (JPEG)": "照片（JPEG）", "a photo in HEIC, as iPhones keep them": "苹果手机的照片（HEIC）",
	"a picture (PNG)": "图片（PNG）", "a picture (GIF)": "图片（GIF）", "a picture (BMP)": "图片（BMP）",
	"a picture (TIFF)": "图片（TIFF）", "a picture (AVIF)": "图片（AVIF）", "a picture (WebP)": "图片（WebP）",
	"a recording (MP3)": "录音（MP3）", "a recording (Ogg)": "录音（Ogg）", "a recording (AMR)": "录音（AMR）", "a recording (M4A)": "录音（M4A）",
	"a recording or video (WebM)": "录音或视频（WebM）", "a video": "视频",
	"a database (SQLite, GeoPackage)": "数据库文件（SQLite、GeoPackage）", "a shapefile": " Shapefile 地图文件",
	"a shapefile in an archive": "装有 Shapefile 的压缩包", "a KML file in an archive (KMZ)": " KMZ 地图文件",
	"an archive (gzip)": "压缩包（gzip）", "an archive (RAR)": "压缩包（RAR）", "an archive (7z)": "压缩包（7z）", "an archive (zip)": "压缩包（zip）",
	"text in UTF-32; save it as UTF-8": " UTF-32 编码的文本，请另存为 UTF-8 编码",
}

// Kinds of files, as error messages name them.
const (
	Workbook = "a workbook"
	KML      = "a KML file"
	Table    = "a table (CSV)"
	JSON     = "a JSON file"
	Page     = "a web page"
	XML      = "an XML file"
)

// signatures are the first bytes of binary formats, and of text that is meant for another program.
var signatures = []struct{ begins, is string }{
	{"\xD0\xCF\x11\xE0", Workbook + " or document of an old Office"},
	{"%PDF", "a PDF"},
	{"\xFF\xD8\xFF", "a photo (JPEG)"},
	{"\x89PNG", "a picture (PNG)"},
	{"GIF8", "a picture (GIF)"},
	{"BM", "a picture (BMP)"},
	{"ID3\x03", "a recording (MP3)"},
	{"ID3\x04", "a recording (MP3)"},
	{"OggS", "a recording (Ogg)"},
	{"#!AMR", "a recording (AMR)"},
	{"\x1A\x45\xDF\xA3", "a recording or video (WebM)"},
	{"II*\x00", "a picture (TIFF)"},
	{"MM\x00*", "a picture (TIFF)"},
	{"SQLite format 3\x00", "a database (SQLite, GeoPackage)"},
	{"\x00\x00\x27\x0A", "a shapefile"},
	{"\x1F\x8B", "an archive (gzip)"},
	{"Rar!", "an archive (RAR)"},
	{"7z\xBC\xAF\x27\x1C", "an archive (7z)"},
	{"\xFF\xFE\x00\x00", "text in UTF-32; save it as UTF-8"},
	{"\x00\x00\xFE\xFF", "text in UTF-32; save it as UTF-8"},
	{`{\rtf`, "a document (RTF)"},
}

// offsetSignatures are signatures that follow a length field.
var offsetSignatures = []struct{ at, is string }{
	{"ftyphei", "a photo in HEIC, as iPhones keep them"},
	{"ftypmif1", "a photo in HEIC, as iPhones keep them"},
	{"ftypavif", "a picture (AVIF)"},
	{"ftypM4A", "a recording (M4A)"},
	{"ftyp", "a video"},
	{"WEBP", "a picture (WebP)"},
}

// Signature names the kind of a file by its first bytes; empty: it may be text.
func Signature(b []byte) string {
	if bytes.HasPrefix(b, []byte("PK\x03\x04")) {
		return zipKind(b)
	}
	for _, s := range offsetSignatures {
		if at := bytes.Index(b[:min(len(b), 16)], []byte(s.at)); at == 4 || at == 8 {
			return s.is
		}
	}
	for _, s := range signatures {
		if bytes.HasPrefix(b, []byte(s.begins)) && (s.begins != "BM" || bytes.IndexByte(b, 0) > 0) {
			return s.is
		}
	}
	return ""
}

// zipKind names the kind of a zip file by the names of its parts.
func zipKind(b []byte) string {
	for _, part := range []struct{ name, is string }{
		{"xl/", Workbook}, {"word/", "a document (Word)"}, {".shp", "a shapefile in an archive"}, {".kml", "a KML file in an archive (KMZ)"},
		{"application/vnd.oasis.opendocument.spreadsheet", Workbook},
	} {
		if bytes.Contains(b, []byte(part.name)) {
			return part.is
		}
	}
	return "an archive (zip)"
}

// Kind names the kind of a text: KML, XML, Page, JSON, Table, or empty for none of them.
func Kind(text string) string {
	text = strings.TrimSpace(text)
	head := strings.ToLower(text[:min(len(text), 1000)])
	line, _, _ := strings.Cut(text, "\n")
	switch {
	case strings.HasPrefix(head, "<") && strings.Contains(head, "<kml"):
		return KML
	case strings.HasPrefix(head, "<") && strings.Contains(head, "<html"):
		return Page
	case strings.HasPrefix(head, "<"):
		return XML
	case strings.HasPrefix(head, "{"), strings.HasPrefix(head, "["):
		return JSON
	case strings.ContainsAny(line, ",;\t，") && !strings.Contains(line, ": "):
		return Table
	}
	return ""
}
