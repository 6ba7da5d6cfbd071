package sheet

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/simplifiedchinese"

	"hivemesh/alerts"
)

var roster = []Column{
	{Name: "name", Headers: []string{"姓名", "名字"}, Required: true},
	{Name: "phone", Headers: []string{"电话", "手机", "联系电话", "联系方式"}},
	{Name: "township", Headers: []string{"乡镇"}, Spans: true},
	{Name: "village", Headers: []string{"村", "站点"}, Spans: true},
	{Name: "role", Headers: []string{"角色", "职务"}},
	{Name: "area", Headers: []string{"范围"}},
	{Name: "until", Headers: []string{"截止"}},
	{Name: "id", Headers: []string{"编号"}},
}

// entries formats the rows of a list: the cells that are not empty, in the order of roster, with ^ after one that was filled.
func entries(l *List) (out []string) {
	for _, r := range l.Rows {
		var cells []string
		for _, c := range roster {
			if cell := r.Cells[c.Name]; slices.Contains(r.Filled, c.Name) {
				cells = append(cells, cell+"^")
			} else if cell != "" {
				cells = append(cells, cell)
			}
		}
		out = append(out, strings.Join(cells, "|"))
	}
	return out
}

// reads checks the entries of a file, and that its notes begin as given.
func reads(t *testing.T, file []byte, want []string, notes ...string) *List {
	t.Helper()
	l, err := ReadMapped(file, roster, nil)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, entries(l)); diff != "" {
		t.Errorf("entries (-want +got):\n%s", diff)
	}
	if !slices.EqualFunc(l.Notes, notes, func(n alerts.Text, begins string) bool { return strings.HasPrefix(n.Zh, begins) && n.En != n.Zh }) {
		t.Errorf("the notes are %q, want %q", l.Notes, notes)
	}
	return l
}

// refuses checks the Chinese of the error that a file gives.
func refuses(t *testing.T, file []byte, says string) {
	t.Helper()
	if _, err := ReadMapped(file, roster, nil); err == nil || !strings.Contains(alerts.TextOf(err).Zh, says) {
		t.Errorf("%.80q: %v, want %q", file, err, says)
	}
}

// officeLists are laid out as offices keep them. Each reads the same as CSV and as a workbook.
var officeLists = []struct {
	name, text  string
	want, notes []string
}{
	{"titles", "韩村镇网格员花名册,,\n填报单位：韩村镇人民政府,,2026年3月1日\n序号,姓名,联系电话\n1,赵春梅,138 0013 8101", []string{"赵春梅|138 0013 8101"}, nil},
	{"a head of two lines", "序号,姓名,联系方式,,站点,角色\n,,手机,座机,,\n1,赵春梅,138 0013 8101,,辛屯村站,网格员", []string{"赵春梅|138 0013 8101|辛屯村站|网格员"}, nil},
	{"columns named only in the upper line", "序号,范围,截止,人员信息,,,\n,,,姓名,电话,站点,角色\n1,曹家务乡,2027-06-30,赵春梅,138 0013 8101,曹家务乡派出所,民警",
		[]string{"赵春梅|138 0013 8101|曹家务乡派出所|民警|曹家务乡|2027-06-30"}, nil},
	{"a total and a signature", "序号,姓名,电话\n1,赵春梅,138 0013 8101\n2,钱大海,138 0013 8102\n合计,2人,\n,填表人：孙立军,",
		[]string{"赵春梅|138 0013 8101", "钱大海|138 0013 8102"}, []string{"第 4 行不是名单内容，已跳过：合计 2人", "第 5 行不是名单内容"}},
	{"seals, and a name like one", "姓名,电话\n李公章,138 0013 8101\n欧阳公章,\n（单位公章）,\n负责人签字,\n盖章,", []string{"李公章|138 0013 8101", "欧阳公章"}, []string{"第 4 行", "第 5 行", "第 6 行"}},
	{"title and head on every page", "网格员名单,\n姓名,电话\n赵春梅,138 0013 8101\n网格员名单,\n姓名,电话\n钱大海,138 0013 8102", []string{"赵春梅|138 0013 8101", "钱大海|138 0013 8102"}, nil},
	{"a second table with more columns", "姓名,电话,\n赵春梅,138 0013 8101,\n\n姓名,职务,电话\n钱大海,村支书,138 0013 8102", []string{"赵春梅|138 0013 8101", "钱大海|138 0013 8102|村支书"}, nil},
	{"a second table with other words", "姓名,电话\n赵春梅,138 0013 8101\n手机,名字\n138 0013 8102,钱大海", []string{"赵春梅|138 0013 8101", "钱大海|138 0013 8102"}, nil},
	{"a person above the head", "赵春梅,138 0013 8101\n姓名,电话\n钱大海,138 0013 8102", []string{"钱大海|138 0013 8102"}, []string{"第 1 行在表头上方，未读取"}},
	{"titles of sections", "姓名,电话\n一、韩村片,\n赵春梅,\n张永村网格员名单,\n钱大海,138 0013 8102\n辛屯村,\n王建村,138 0013 8103",
		[]string{"赵春梅", "钱大海|138 0013 8102", "王建村|138 0013 8103"}, []string{"第 2 行", "第 4 行不是名单内容，已跳过：张永村网格员名单", "第 6 行"}},
	{"a title under the townships", "乡镇,村,姓名\n韩村镇,辛屯村,赵春梅\n张永村网格员名单,,\n,,钱大海", []string{"赵春梅|韩村镇|辛屯村", "钱大海"}, []string{"第 3 行"}},
	{"the same as above", "姓名,村,职务\n赵春梅,辛屯村,网格员\n钱大海,同上,同上\n孙立军,〃,村支书", []string{"赵春梅|辛屯村|网格员", "钱大海|辛屯村|网格员", "孙立军|辛屯村|村支书"}, nil},
	{"a column without a header", ",姓名,,村\n1,赵春梅,,辛屯村\n2,钱大海,138 0013 8102,辛屯村", []string{"赵春梅|辛屯村", "钱大海|辛屯村"}, []string{"C 列有内容（见第 3 行）但没有表头"}},
	{"row numbers are no ids", "编号,姓名\n1,赵春梅\n2,钱大海\n3,", []string{"赵春梅", "钱大海"}, nil},
	{"ids", "编号,姓名\np-1,赵春梅", []string{"赵春梅|p-1"}, nil},
	{"a landline and a mobile", "姓名,电话,手机\n赵春梅,0316-6221234,138 0013 8101\n钱大海,0316-6225678,无", []string{"赵春梅|138 0013 8101", "钱大海|0316-6225678"}, []string{"“电话”和“手机”都是电话"}},
	{"the number of a relative", "姓名,电话（家属）\n赵春梅,138 0013 8101", []string{"赵春梅"}, nil},
	{"the dots of a template", "姓名,电话\n赵春梅,\n……,", []string{"赵春梅"}, []string{"第 3 行不是名单内容"}},
	{"a formula that failed", "姓名,村\n赵春梅,#N/A", []string{"赵春梅|#N/A"}, []string{"第 2 行有公式出错"}},
}

func TestListsAsOfficesKeepThem(t *testing.T) {
	for _, c := range officeLists {
		t.Run(c.name, func(t *testing.T) {
			gbk, err := simplifiedchinese.GBK.NewEncoder().String(strings.ReplaceAll(c.text, "\n", "\r\n"))
			if err != nil {
				t.Fatal(err)
			}
			unicodeText := "\xFF\xFE" + string(inUTF16(strings.ReplaceAll(c.text, ",", "\t"), 0))
			for _, file := range []string{c.text, byteOrderMark + strings.ReplaceAll(c.text, ",", ";"), gbk, unicodeText} {
				reads(t, []byte(file), c.want, c.notes...)
			}
			var notes []string
			for _, note := range c.notes {
				notes = append(notes, strings.Replace(note, "第", "工作表“名单”第", 1))
			}
			reads(t, newBook(t).sheet("名单", c.text).bytes(), c.want, notes...)
		})
	}
}

// A CSV has lost the merged cells. A new township must not inherit the village of the one before, and an area is never guessed.
func TestACSVIsFilledDownWhereOfficesMerge(t *testing.T) {
	reads(t, []byte("乡镇,村,范围,姓名\n韩村镇,辛屯村,韩村镇,赵春梅\n,,,钱大海\n,张永村委会,,孙立军\n曹家务乡,,,李秀英\n"),
		[]string{"赵春梅|韩村镇|辛屯村|韩村镇", "钱大海|韩村镇^|辛屯村^", "孙立军|韩村镇^|张永村委会", "李秀英|曹家务乡"})
	reads(t, []byte("姓名,村,乡镇\n赵春梅,辛屯村,韩村镇\n孙立军,张永村,\n李秀英,,曹家务乡\n"),
		[]string{"赵春梅|韩村镇|辛屯村", "孙立军|韩村镇^|张永村", "李秀英|曹家务乡"})
}

func TestAVillageAloneInItsRowIsAnEntryOfAListOfVillages(t *testing.T) {
	l, err := Read([]byte("村名,经度\n辛屯村,116.5\n张永村,\n"), []Column{{Name: "name", Headers: []string{"村名"}, Required: true}})
	if err != nil || !slices.Equal(entries(l), []string{"辛屯村", "张永村"}) {
		t.Errorf("%+v %v", l, err)
	}
}

func TestCellsMarkedAsTextByOtherSystems(t *testing.T) {
	reads(t, []byte("编号,电话,姓名\n=\"0312-a\",=\"13800138101\",\"赵,春梅\"\n=\"\",'13800138102,钱大海\n"), []string{"赵,春梅|13800138101|0312-a", "钱大海|13800138102"})
	refuses(t, []byte("姓名,电话\n赵春梅,=\"13800138101\"\n钱\"大海,\n"), "第 3 行有一个不成对的英文引号")
}

// The first person must not be offered as headers: she would be lost, and her name and number remembered as a mapping.
func TestAListWithoutHeadersIsRefused(t *testing.T) {
	for _, text := range []string{
		"赵春梅,138 0013 8101\n钱大海,138 0013 8102",
		"赵春梅,无\n钱大海,138 0013 8102",
		"赵春梅,辛屯村\n钱大海,张永村",
		"网格员名单\n1,赵春梅\n2,钱大海",
		"赵春梅,村,13800138101",
		"赵春梅",
	} {
		refuses(t, []byte(text), "请在名单上方加一行")
	}
	if l, err := ReadMapped([]byte("赵春梅,13800138101\n钱大海,13800138102"), roster, map[string]string{"赵春梅": "name"}); err == nil {
		t.Errorf("with a mapping: %+v", l)
	}
}

func TestTheClerkMapsUnknownHeaders(t *testing.T) {
	file := []byte("成员,号码,证件,其他\n赵春梅,138 0013 8101,13102319800101123X,131023198001011234\n")
	l, err := ReadMapped(file, roster, nil)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]Header{{"成员", "", "赵春梅"}, {"号码", "", "138 0013 8101"}, {"证件", "", ""}, {"其他", "", ""}}, l.Headers); diff != "" {
		t.Errorf("headers (-want +got):\n%s", diff)
	}
	l, err = ReadMapped(file, roster, map[string]string{"成 员": "name", "号码": "phone"})
	if err != nil || !slices.Equal(entries(l), []string{"赵春梅|138 0013 8101"}) || !slices.Equal(l.Ignored, []string{"证件", "其他"}) {
		t.Errorf("%+v %v", l, err)
	}
	l, err = ReadMapped([]byte("姓名,电话,村\n赵春梅,110,\n"), roster, map[string]string{"电话": ""})
	if err != nil || !cmp.Equal(l.Rows[0].Cells, map[string]string{"name": "赵春梅", "village": ""}) {
		t.Errorf("a row has keys for exactly the columns that are read: %+v %v", l, err)
	}
}

func TestNotesRepeatNoIdentityNumber(t *testing.T) {
	l := reads(t, []byte("姓名,电话\n赵春梅,\n填表人：孙立军,13102319800101123X\n"), []string{"赵春梅"}, "第 3 行")
	if text := fmt.Sprint(l); strings.Contains(text, "19800101") {
		t.Error(text)
	}
}

func TestListsSideBySideAreRefused(t *testing.T) {
	refuses(t, []byte("姓名,电话,姓名,电话\n赵春梅,138 0013 8101,钱大海,138 0013 8102\n"), "左右并排")
}

// With a row for each village, the grid worker who had no number was given the grid leader's.
func TestNobodyGetsTheNumberOfAnotherPersonInTheRow(t *testing.T) {
	for _, text := range []string{
		"村,电话,村支书,电话,治保主任\n辛屯村,138 0013 8101,赵春梅,138 0013 8102,钱大海",
		"姓名,联系电话,紧急联系人,联系电话\n赵春梅,,钱大海,138 0013 8102",
		"网格长,电话,网格员,电话,家属,电话\n赵春梅,,钱大海,,孙立军,138 0013 8102",
		"姓名,电话,名字,手机\n赵春梅,0316-6221234,钱大海,138 0013 8102",
	} {
		for _, file := range [][]byte{[]byte(text), newBook(t).sheet("名单", text).bytes()} {
			l, err := ReadMapped(file, roster, nil)
			if err != nil {
				t.Fatal(err)
			}
			if r := l.Rows[len(l.Rows)-1]; len(r.Numbers) != 2 || strings.HasSuffix(r.Cells["phone"], "8102") {
				t.Errorf("%q: %+v", text, r)
			}
		}
	}
	refuses(t, []byte("姓名,电话,担保人,电话\n赵春梅,,钱大海,138 0013 8102"), "两列“电话”")
	refuses(t, []byte("姓名,职务,配偶,职务\n赵春梅,,钱大海,民警"), "两列“职务”")
	for _, text := range []string{
		"姓名,电话,电话\n赵春梅,,138 0013 8101",
		"姓名,电话,性别,手机\n赵春梅,,女,138 0013 8101",
		"姓名,电话,紧急联系人,电话\n赵春梅,138 0013 8101,,",
	} {
		reads(t, []byte(text), []string{"赵春梅|138 0013 8101"})
	}
}

func TestPeopleSideBySideHaveTheirOwnNumbersAndJobs(t *testing.T) {
	for _, text := range []string{
		"村,网格长,电话,网格员,电话\n辛屯村,赵春梅,,钱大海,138 0013 8102\n张永村,,,/,",
		"村,网格长,,网格员,\n,姓名,电话,姓名,电话\n辛屯村,赵春梅,,钱大海,138 0013 8102",
		"网格长,网格员1,网格长电话,网格员1电话,村\n赵春梅,钱大海,,138 0013 8102,辛屯村",
		"村,网格长姓名,是否党员,手机,网格员姓名,是否党员,手机\n辛屯村,赵春梅,是,,钱大海,否,138 0013 8102",
	} {
		for _, file := range [][]byte{[]byte(text), newBook(t).sheet("名单", text).bytes()} {
			l := reads(t, file, []string{"赵春梅|辛屯村", "钱大海|138 0013 8102|辛屯村"})
			if len(l.Rows) != 2 || l.Rows[0].Job != "网格长" || l.Rows[1].Job != "网格员" {
				t.Errorf("%q: %+v", text, l.Rows)
			}
		}
	}
}
