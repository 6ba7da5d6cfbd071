package sheet

import (
	"regexp"
	"slices"
	"strings"
)

// seal matches where a list is signed or stamped, and not a name such as 李公章.
const seal = `^(?:签[字名章]|[盖公]章)处?$|(?:签[字名章]|[盖公]章)[:)]|..(?:签[字名章]|盖章)|(?:单位|盖|政府|委会)公章`

var (
	total     = regexp.MustCompile(`^(?:[合总小共累]计|汇总|总人数|(?i:total))(?:$|[:(\d共])|^共?\d+[人名]$|^共\d+`)
	signature = regexp.MustCompile(`^(?:备注|注|说明|注意|[\p{Han}]{0,8}(?:填表|填报|制表|审核|审批|负责|经办|联系|领导|单位|日期|时间|电话)[\p{Han}]{0,4}(?:\(.*\))?):|^(?:填表|填报|制表)人|` + seal + `|^第\d+页|^以下空白|^[\d_]*年[\d_]*月[\d_]*日$`)
	sentence  = regexp.MustCompile(`[:。;]|^\d+[.、)]\D.{8}|^[^\pL\pN\p{Co}?\x{FFFD}]+$`)
	title     = regexp.MustCompile(`(?:名单|名册|通讯录|(?:一览|登记|统计|汇总|信息|情况|明细)表)(?:\(.*\))?$|^(?:[一二三四五六七八九十]+、|\([一二三四五六七八九十]+\))|\(共?\d+[人名个]\)$`)
	placeName = regexp.MustCompile(`..(?:[村镇乡]|社区|街道|委会|派出所)$`)
)

// isSignature spares most names the pattern, which is slow. Each of its forms has one of these characters.
func isSignature(text string) bool {
	return strings.ContainsAny(text, ":人签章页白日") && signature.MatchString(text)
}

// squeeze returns the beginning of a cell without blanks and full-width signs.
func squeeze(cell string) string { return strings.ReplaceAll(Narrow(cut(cell, maxHeader)), " ", "") }

// isCaption reports whether a cell above the head says what the list is, or who made it.
func isCaption(cell string) bool {
	cell = squeeze(cell)
	return strings.Contains(cell, ":") || title.MatchString(cell) || isSignature(cell)
}

// isTitle reports whether a row is the title of a section. In a CSV, which has lost the merged cells, only its words can tell.
func (n *naming) isTitle(row rawRow, key int) bool {
	text := squeeze(row.only())
	return title.MatchString(text) || n.persons && row.at(key) != "" && placeName.MatchString(text)
}

// isRemark reports whether a row is a total, a signature or a remark. Only its first cell and the one that would say who it is
// about can tell: a person's own row may hold any remark further right.
func isRemark(row rawRow, key int) bool {
	at := slices.IndexFunc(row.cells, func(c string) bool { return c != "" })
	first, who := squeeze(row.at(at)), squeeze(row.at(key))
	switch {
	case total.MatchString(who), isSignature(who):
		return true
	case key >= 0 && who != "" && at > 0 && at < key || who != "" && strings.HasSuffix(first, "日"):
		return total.MatchString(first) || isSignature(first) && strings.HasSuffix(first, ":")
	case total.MatchString(first), isSignature(first):
		return true
	}
	same := 0
	for _, cell := range row.cells {
		if cell == row.at(at) {
			same++
		} else if cell != "" {
			return false
		}
	}
	return same > 2 || sentence.MatchString(first) // merged across the table, or alone in its row
}

// The marks of a template's example: a cell of its own, or one before or after the name.
const exampleWord = `(?:(?:填写|填表)?[示样范举]例|例[如子]?)\d?`

var (
	exampleCell = regexp.MustCompile(`^\(?` + exampleWord + `[):]?$|^(?:[此本]行[为是])?示例(?:行|数据)?(?:$|[,(])`)
	exampleName = regexp.MustCompile(`^` + exampleWord + `:|\(` + exampleWord + `\)`)
)

// isExample reports whether a row only shows how to fill in the list.
func isExample(row rawRow, key int) bool {
	for k, cell := range row.cells {
		if key < 0 || !strings.Contains(cell, "例") {
			continue
		}
		if text := squeeze(cell); exampleCell.MatchString(text) || k <= key && exampleName.MatchString(text) {
			return true
		}
	}
	return false
}

// leftOut are the rows of a grid that the notes name.
type leftOut struct {
	remarks                                               []rawRow
	above, examples, hidden, struck, partlyStruck, failed []int
}

func (l *leftOut) report(c *collector, g *grid) {
	var more []int
	slices.SortFunc(l.remarks, func(a, b rawRow) int { return a.line - b.line })
	for k, row := range l.remarks {
		if k >= maxNamed || len(c.Notes) > maxSheets {
			more = append(more, row.line)
			continue
		}
		text := strings.Join(strings.Fields(strings.Join(slices.Compact(slices.Clone(row.cells)), " ")), " ")
		c.note("%s不是名单内容，已跳过：%s", "%s is not an entry and was skipped: %s", g.lines(row.line), shown(text))
	}
	for _, n := range []struct {
		lines  []int
		zh, en string
	}{
		{l.above, "%s在表头上方，未读取。如果也是名单内容，请移到表头下方", "%s: above the headers, and not read; if these are entries, move them below"},
		{l.failed, "%s有公式出错或没有算出结果。请用 Excel 或 WPS 打开，改正后重新保存", "%s: a formula has an error or no result; open the file in Excel or WPS, correct it and save it again"},
		{more, "%s也不是名单内容，已跳过", "%s: not entries either, and skipped"},
		{l.examples, "%s是填表示例，已跳过", "%s: an example, and skipped"},
		{l.hidden, "%s被隐藏或筛选掉了，已跳过。如需导入，请取消隐藏和筛选", "%s: hidden or filtered out, and skipped; show them to have them read"},
		{l.struck, "%s划了删除线，已跳过", "%s: struck through, and skipped"},
		{l.partlyStruck, "%s有单元格划了删除线，仍照原样读取。不要的内容请删掉", "%s: a cell is struck through, and was read all the same; delete what no longer applies"},
	} {
		if len(n.lines) > 0 {
			slices.Sort(n.lines)
			c.note(n.zh, n.en, g.lines(slices.Compact(n.lines)...)) // a row may have several people
		}
	}
}

// noteDoubts remembers a row that is read although one of its cells is struck through, or a formula that failed.
func (l *leftOut) noteDoubts(row rawRow, h head) {
	struck, failed := false, false
	for k, heading := range h.headings {
		if heading.column.Name != "" {
			struck, failed = struck || slices.Contains(row.struck, k), failed || failedFormula(row.at(k))
		}
	}
	if struck {
		l.partlyStruck = append(l.partlyStruck, row.line)
	}
	if failed {
		l.failed = append(l.failed, row.line)
	}
}
