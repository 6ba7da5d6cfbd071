package lists

import (
	"regexp"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

// What offices write under 姓名 that is not the name of one person.
var (
	severalNames = regexp.MustCompile(`\p{Han}\s*[、,;/]\s*\p{Han}`)
	numberInName = regexp.MustCompile(`(?:\d[ -]?){7}`)
	maskedName   = regexp.MustCompile(`[*×○●□]`)
	namesApart   = regexp.MustCompile(`\p{Han}{2}\s+\p{Han}{2}`)                               // or 欧阳 文静
	notOnlyName  = regexp.MustCompile(`^\p{Han}$|\p{Han}\s*[(\[某A-Za-z]|^(?:张三|李四|王五|[Xx]+)$`) // 男, of a row that has slipped; 王强（已故）; 王某
)

// checkNewName checks a name that the register does not have yet. A name is shown to many who may not see telephone numbers.
func (e *entry) checkNewName() error {
	switch text := sheet.Narrow(e.cell(colName)); {
	case severalNames.MatchString(text):
		return alerts.Mistakef("姓名一格里有不止一个人。请改成一人一行。", "the cell has more than one name; give each person a row")
	case numberInName.MatchString(text):
		return alerts.Mistakef("姓名一格里有电话号码。请把号码写到“电话”一列，并检查这一行是否错位。", "the name holds a telephone number; move it to its column")
	case maskedName.MatchString(text):
		return alerts.Mistakef("“%s”里有字被遮住了，像是公示用的名单。请写全名。", "%q is masked, as on a public notice; write the whole name", text)
	case namesApart.MatchString(text):
		e.warn("“%s”按一个人算。如果是几个人，请改成一人一行。", "%q is taken for one person; if these are several, give each a row", text)
	case notOnlyName.MatchString(text):
		e.warn("“%s”将原样登记为姓名，请核对。", "%q will be the person's name as it stands", e.name)
	}
	return nil
}
