package sheet

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
)

// pageWith returns a table with the headers 姓名 and 电话, followed by the given rows.
func pageWith(rows string) []byte {
	return []byte("<table><tr><th>姓名</th><th>电话</th></tr>" + rows + "</table>")
}

const exportedPage = `<html xmlns:x="urn:schemas-microsoft-com:office:excel"><head><title>导出</title>
<meta http-equiv=Content-Type content="text/html; charset=gb2312">
<!--[if gte mso 9]><xml><x:ExcelWorkbook><x:Name>名单</x:Name></x:ExcelWorkbook></xml><![endif]-->
<style><!-- .xl65 {color:red; text-decoration: underline line-through;} span.gone {DISPLAY: none} .menu .row {display:none}
@media print { .a {color:red} .row {display:none} } --></style>
<script>document.write("<table><tr><td>脚本")</script></head><body><h2>韩村镇网格员花名册</h2>
<table>
<thead><tr><th rowspan=2>村<th rowspan=2>姓名<th rowspan="2">职务<th colspan=2>联系方式<tr><th>手机<th>座机</thead>
<tr class=row><td rowspan=4>辛屯村</td><td>赵&#x6625;<b>梅</b></td><td>网格员<br>
   妇联&amp;调解</td><td>&nbsp;138 0013 8101</td><td/></tr>
<tr style="display:none"><td>孙立军</td></tr>
<tr><td class="a xl65">李秀英</td></tr>
<tr><td style="display:none">辛屯村<td><font>钱大海<span class=gone>17</span><td><s>会计</s><td><del>138</del>
<tr><td rowspan=9>张永村<td><strike>周建国</strike>
<tr><td><s>老</s>吴桂兰
</table><table><tbody hidden><tr><td>韩庄村<td>王有福</tbody><tr><td>韩庄村<td>郑小军</table></body></html>`

func TestAWebPageAsOfficeSystemsExportIt(t *testing.T) {
	gbk, err := simplifiedchinese.GBK.NewEncoder().String(exportedPage)
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{exportedPage, byteOrderMark + exportedPage, gbk, "\xFF\xFE" + string(inUTF16(exportedPage, 0))} {
		l := reads(t, []byte(file), []string{"赵春梅|138 0013 8101|辛屯村|网格员 妇联&调解", "钱大海|138|辛屯村|会计", "老吴桂兰|张永村", "郑小军|韩庄村"},
			"第 5、17 行被隐藏", "第 6、8 行划了删除线", "第 7 行有单元格划了删除线")
		if r := l.Rows[0]; r.Line != 4 || !slices.Equal(r.Titles, []string{"韩村镇网格员花名册"}) {
			t.Errorf("赵春梅 is at %+v", r)
		}
	}
}

func TestCellsOfAWebPage(t *testing.T) {
	for cells, want := range map[string]string{
		`<td>赵春梅<td x:num="13800138101">1.38E+10`:                     "|13800138101",
		`<td>赵春梅<td sdval="116.498765">116.50`:                        "|116.498765",
		`<td>赵春梅<td x:num="3166221234">03166221234`:                   "|03166221234",
		`<td>赵春梅<td x:num="46082">2026/3/1`:                           "|2026/3/1",
		`<td>赵春梅<td>="0316"<input hidden><select><option>删除</select>`: "|0316",
		`<td>赵春梅<td><p>110</p><p>119</p>`:                             "|110 119",
		`<td>赵春梅</td>,<font><td>1</font>10`:                           "|110",
		`<td colspan=2 style='mso-ignore:colspan'>赵春梅`:                "",
		`<td rowspan=-1 colspan=x>赵春梅<td colspan=1e9>110`:             "|110",
	} {
		reads(t, pageWith("<tr>"+cells), []string{"赵春梅" + want})
	}
}

func TestOtherPagesAreRefusedByName(t *testing.T) {
	big5, err := traditionalchinese.Big5.NewEncoder().String(`<meta charset="big5"><table><tr><td>姓名<tr><td>林曉</table>`)
	if err != nil {
		t.Fatal(err)
	}
	for file, says := range map[string]string{
		big5: "big5 编码的网页",
		`<?xml version="1.0"?><Workbook><Worksheet><Table><Row><Cell>姓名`:  "XML 电子表格 2003",
		"MIME-Version: 1.0\n\n" + string(pageWith("")):                    "MHT",
		`<html><frameset><frame src="a.files/sheet001.htm"></frameset>`:   "表格在另外的文件里",
		"<html><body>请先登录</body></html>":                                  "里面没有表格",
		exportedPage[:strings.Index(exportedPage, "8101")]:                "没有传完",
		string(pageWith("<tr><td>赵春梅<td><table><tr><td>110</table>")):     "又套着表格",
		"<table " + strings.Repeat("a ", maxText) + ">":                   "内嵌了图片",
		"<table>" + strings.Repeat("<tr><td>1</tr>", maxRows+1):           "超过 200000 行",
		string(pageWith(strings.Repeat("<tr><td colspan=999>1", 20_000))): "个单元格",
	} {
		refuses(t, []byte(file), says)
	}
}

func FuzzPage(f *testing.F) {
	fuzzFiles(f, []byte(exportedPage), pageWith(`<td x:num=1.5 rowspan=2>2<tr hidden>`))
}
