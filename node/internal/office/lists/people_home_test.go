package lists

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// workbook returns a workbook of sheets, each given as its name and its lines. A line that begins with = is merged over three cells.
func (o *office) workbook(sheets ...string) string {
	o.t.Helper()
	must := func(err error) {
		if err != nil {
			o.t.Fatal(err)
		}
	}
	f := excelize.NewFile()
	for _, text := range sheets {
		lines := strings.Split(text, "\n")
		_, err := f.NewSheet(lines[0])
		must(err)
		for k, line := range lines[1:] {
			line, merged := strings.CutPrefix(line, "=")
			must(f.SetSheetRow(lines[0], fmt.Sprint("A", k+1), new(strings.Split(line, ","))))
			if merged {
				must(f.MergeCell(lines[0], fmt.Sprint("A", k+1), fmt.Sprint("C", k+1)))
			}
		}
	}
	b, err := f.WriteToBuffer()
	must(err)
	must(f.Close())
	return b.String()
}

// Headings were once skipped, and the people under them went to the village that the sheet was named after.
func TestTheVillageOfARowThatHasNone(t *testing.T) {
	const head, zhao, qian = "姓名,职务,电话\n", "赵春梅,志愿者\n", "钱大海,志愿者\n"
	both := []string{"赵春梅 辛屯村站", "钱大海 张永村站"}
	for name, c := range map[string]struct {
		sheet, says string
		choices     api.ListChoices
		want        []string
	}{
		"numbered headings":       {sheet: "辛屯村\n" + head + "=一、辛屯村（1人）\n" + zhao + "=二、张永（1人）\n" + qian, says: "#没有填村名，按“张永”算", want: both},
		"merged names":            {sheet: "辛屯村\n" + head + "=辛屯\n" + zhao + "=张永\n" + qian, want: both},
		"names that are unmerged": {sheet: "辛屯村\n" + head + zhao + "张永\n" + qian, says: "“张永”单独占一行", want: both},
		"a name under 序号":         {sheet: "辛屯村\n序号," + head + "1," + zhao + "张永\n1," + qian, want: both},
		"a title and head each":   {sheet: "名单\n2026年辛屯村网格员名单\n" + head + zhao + "张永村志愿者花名册\n" + head + qian, want: both},
		"a head under each":       {sheet: "张永村\n一、辛屯村\n" + head + zhao + "二、张永村\n" + head + qian, want: both},
		"a subtotal":              {sheet: "名单\n" + head + "=张永村\n" + zhao + "=小计：1人\n" + qian, want: []string{"赵春梅 张永村站", "钱大海 张永村站"}},
		"a village for the rest":  {sheet: "名单\n" + head + "=一、机动人员\n" + zhao + "=二、张永村\n" + qian, choices: forAll(colHome, "xinzhuang"), want: both},
		"a village that is not listed": {
			sheet: "辛屯村\n" + head + zhao + "=小营\n" + qian, says: "钱大海 wrong #没有填村，上方的小标题“小营”", want: []string{"钱大海 ", "赵春梅 辛屯村站"},
		},
		"a sheet that was copied": {sheet: "张永村\n辛屯村网格员名单\n" + head + zhao, says: "“张永村”和“辛屯村”两个村", want: []string{"赵春梅 "}},
		"a township's title":      {sheet: "名单\n韩村镇网格员名单\n" + head + zhao, says: "wrong #没有填村或站点", want: []string{"赵春梅 "}},
		"written once for its group": {
			sheet: "张永村\n村," + head + "辛屯," + zhao + "," + qian, says: "#村名空着，按上一行算作辛屯", want: []string{"赵春梅 辛屯村站", "钱大海 辛屯村站"},
		},
		"a grid of another village": {sheet: "名单\n村,网格," + head + "辛屯,," + zhao + ",张永村第一网格," + qian, want: []string{both[1], both[0]}},
		"two villages of one name": {
			sheet: "名单\n" + head + "=一、韩村镇\n=（一）韩村\n孙立军,志愿者\n=（二）王庄\n" + zhao + "=二、王庄（曹家务乡）\n" + qian,
			want:  []string{"孙立军 韩村", "赵春梅 王庄（韩村镇）", "钱大海 王庄（曹家务乡）"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			inOffice(t, func(o *office) {
				o.listVillages(
					alerts.ListedStation{ID: "han", Name: "韩村", Kind: alerts.Village, Township: "韩村镇"},
					alerts.ListedStation{ID: "wang-west", Name: "王庄", Kind: alerts.Village, Township: "韩村镇"},
					alerts.ListedStation{ID: "wang-east", Name: "王庄", Kind: alerts.Village, Township: "曹家务乡"},
				)
				p := o.preview(o.workbook(c.sheet), c.choices)
				var got []string
				for _, r := range p.Rows {
					got = append(got, r.Name+" "+r.Where)
				}
				if o.says(p, c.says); !slices.Equal(got, c.want) {
					o.t.Errorf("%q, want %q\n%s", got, c.want, told(p))
				}
			})
		})
	}
}

// The screen promises no more than this.
func TestTheRoleForAllIsForRowsWithoutOne(t *testing.T) {
	inOffice(t, func(o *office) {
		o.bring("姓名,村,职务\n赵春梅,辛屯,网格员\n钱大海,辛屯,\n", forAll(colRoles, "志愿者"))
		o.has("赵春梅", "xinzhuang grid_worker")
		o.has("钱大海", "xinzhuang volunteer")
	})
}
