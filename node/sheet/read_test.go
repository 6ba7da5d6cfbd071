package sheet

import (
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"golang.org/x/text/encoding/simplifiedchinese"
)

var asked = []Column{
	{Name: "name", Headers: []string{"姓名"}, Required: true},
	{Name: "phone", Headers: []string{"电话", "手机", "手机号码"}},
	{Name: "home", Headers: []string{"站点", "station"}, Required: true},
}

// flat formats a list for comparison.
func flat(l *List) (out []string) {
	for _, r := range l.Rows {
		out = append(out, strings.Join([]string{r.Cells["name"], r.Cells["phone"], r.Cells["home"]}, "|"))
	}
	return out
}

func inUTF16(text string, low int) []byte {
	var b []byte
	for _, u := range utf16.Encode([]rune(text)) {
		pair := [2]byte{}
		pair[low], pair[1-low] = byte(u), byte(u>>8)
		b = append(b, pair[:]...)
	}
	return b
}

// A list reads the same in every format in which people save it.
func TestAListAsPeopleSaveIt(t *testing.T) {
	plain := "姓名,电话,站点\n林晓,138 0013 8000,xinzhuang\n徐芳,,zhangyong\n"
	gbk, err := simplifiedchinese.GB18030.NewEncoder().String(plain)
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"林晓|138 0013 8000|xinzhuang", "徐芳||zhangyong"}
	for name, file := range map[string]string{
		"UTF-8":            plain,
		"byte order mark":  byteOrderMark + plain,
		"UTF-16":           "\xFF\xFE" + string(inUTF16(plain, 0)),
		"UTF-16, big end":  "\xFE\xFF" + string(inUTF16(plain, 1)),
		"GB18030":          gbk,
		"Windows":          strings.ReplaceAll(plain, "\n", "\r\n"),
		"old Mac":          strings.ReplaceAll(plain, "\n", "\r"),
		"semicolons":       strings.ReplaceAll(plain, ",", ";"),
		"tabs":             strings.ReplaceAll(plain, ",", "\t"),
		"title":            "永清县志愿者名单,,\n制表：办公室,2026-3-1,\n\n" + plain,
		"empty rows":       strings.ReplaceAll(plain, "\n", "\n,,\n\n"),
		"heads again":      plain[:strings.Index(plain, "徐")] + "姓名,电话,站点\n" + plain[strings.Index(plain, "徐"):],
		"two languages":    strings.Replace(plain, "姓名,电话,站点", "姓名 Name*,手机 Phone,Station（必填）", 1),
		"English":          strings.Replace(plain, "姓名,电话,站点", "NAME,Phone ,station", 1),
		"other order":      "序号,站点,姓名,手机号码\n1,xinzhuang,林晓,138 0013 8000\n2,zhangyong,徐芳,\n",
		"quotation marks":  "\"姓名\",\"电话\",\"站点\"\n\"林晓\",\"138 0013 8000\",\" xinzhuang　\"\n\"徐芳\",\"\",\"zhangyong\"\n",
		"kept as text":     "姓名,电话,站点\n林晓,\"=\"\"138 0013 8000\"\"\",xinzhuang\n徐芳,,zhangyong\n",
		"invisible things": "姓名,电话,站点\n\u200B林晓\u00A0,138 0013 8000,xinzhuang\n徐芳,,zhangyong",
	} {
		l, err := Read([]byte(file), asked)
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if got := flat(l); !slices.Equal(got, want) {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestAListThatCannotBeReadNamesTheLine(t *testing.T) {
	for file, says := range map[string]string{
		"":                    "no row names the columns; above the people there must be one with 姓名, 站点",
		"林晓,138,xinzhuang\n":  "no row names",
		"名单\n姓名,电话\n林晓,138\n": "line 2 names the columns, and lacks 站点",
		"姓名,站点\n林晓,x\n\n徐芳,x,,y\n":    "line 4 has more cells",
		"姓名,站点\n林晓,x\n\"徐芳,x\n郭平,x\n": "line 3: a quotation mark",
		"PK\x03\x04...xl/":        "save it as CSV",
		"姓名,站点\n\xFF\xFF,x\n":     "line 2 is damaged",
		"姓名,站点\n林晓,x\n徐\xFF芳,x\n": "line 3 is damaged",
		"姓名,站点\nx\x00y\n":         "line 2 has a zero byte",
	} {
		if l, err := Read([]byte(file), asked); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%q: %v %v, want %q", file, l, err, says)
		}
	}
	l, err := Read([]byte("姓名,站点,身份证号\n林晓,x,\n徐芳,x,1310\n"), asked)
	if err != nil || !slices.Equal(l.Ignored, []string{"身份证号"}) || l.Rows[1].Line != 3 {
		t.Errorf("%+v %v", l, err)
	}
}

func TestDaysAsPeopleTypeThem(t *testing.T) {
	zone := time.FixedZone("UTC+8", 8*3600)
	for _, s := range []string{"2026-03-01", "2026/3/1", "2026.3.1", "2026年3月1日", "２０２６年３月１日", "20260301", "46082", "2026-03-01 00:00:00", " 2026 / 3 / 1 "} {
		if got, err := Day(s, zone); err != nil || !got.Equal(time.Date(2026, 3, 1, 0, 0, 0, 0, zone)) {
			t.Errorf("%q: %v %v", s, got, err)
		}
	}
	for s, says := range map[string]string{"01/02/2026": "in two ways", "3月1日": "not a date", "2026-02-30": "there is no day", "soon": "not a date", "": "not a date", "26-3-1": "in two ways"} {
		if got, err := Day(s, zone); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%q: %v %v, want %q", s, got, err, says)
		}
	}
}

func TestTelephoneNumbersAsPeopleTypeThem(t *testing.T) {
	for isText, want := range map[string]string{
		"": "", "13800138000": "13800138000", "138-0013-8000": "13800138000", "１３８ ００１３ ８０００": "13800138000",
		"13800138000.0": "13800138000", "+86 138 0013 8000": "+8613800138000", "(0316) 123 4567": "03161234567",
	} {
		got, err := Phone(isText)
		if err != nil || got != want {
			t.Errorf("%q: %q %v", isText, got, err)
		}
		if back, err := Phone(FormatPhone(got)); err != nil || back != want {
			t.Errorf("%q is written %q and read back as %q, %v", want, FormatPhone(got), back, err)
		}
	}
	for _, bad := range []string{"1.38E+10", "13800138000 13900139000", "王强", "12", "138000/0000000000"} {
		if got, err := Phone(bad); err == nil {
			t.Errorf("%q is taken as %s", bad, got)
		}
	}
}

func TestOneNumberHasOneSpelling(t *testing.T) {
	for want, typed := range map[string][]string{
		"13800138000":  {"１３８００１３８０００", "＋８６\u3000１３８－００１３－８０００", "0086 138–0013–8000", "8613800138000", "\u202d+86 138\u00a00013 8000\u202c"},
		"13900000003":  {"013900000003", "+86013900000003", "0086013900000003", "86013900000003"},
		"03166600009":  {"3166600009", "863166600009", "8603166600009", "+8603166600009", "00863166600009", "008603166600009"},
		"075586001234": {"75586001234", "8675586001234", "0086075586001234"},
		"01065001234":  {"010-6500 1234", "+86 10 6500 1234", "861065001234", "+8601065001234"},
		"02000001234":  {"2000001234", "+862000001234"},
		"09516001234":  {"+86 951 6001234"},
		"4008123123":   {"400-812-3123", "+86 400 812 3123", "864008123123"},
		"95588":        {"+8695588", "008695588"},
		"10086":        {"+8610086"},
		"106575258192": {"+86106575258192"},
		"1065752581":   nil, "9558812345": nil, "95013123456": nil, "8008101234": nil, "6600004": nil, "110": nil, "661234": nil, "00138000": nil,
		"03161234567": {"（0316）123 4567", "+86 316 1234567", "+86 (0)316 1234567"},
		"86123456":    {"8612 3456"},
		"+4930123456": {"+49 30 123456", "0049 30 123456"},
		"li-2":        {"li-2"},
	} {
		for _, text := range append(typed, want) {
			if got := PlainPhone(text); got != want {
				t.Errorf("%q is %q, want %q", text, got, want)
			}
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add([]byte("姓名,站点\n林晓,x\n"))
	f.Add([]byte("\xFF\xFEa\x00"))
	f.Fuzz(func(t *testing.T, b []byte) {
		l, err := Read(b, asked)
		if (l == nil || len(l.Rows) > 0 && l.Rows[0].Line < 1) && err == nil {
			t.Errorf("%q: %+v", b, l)
		}
	})
}
