package lists

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/sheet"
)

// views returns everybody as an admin is told.
func (o *office) views() (all []api.PersonView) {
	for _, p := range o.People.People() {
		contact, _ := o.People.Contact(p.ID)
		grants := o.People.Grants(p.ID)
		info := api.PersonInfo{ID: p.ID, Name: p.Name, Roles: p.Roles, Home: p.Home, Skills: p.Skills}
		all = append(all, api.PersonView{PersonInfo: info, Phone: contact.Phone, Grants: grants, Version: api.PersonVersion(p, contact, grants)})
	}
	return all
}

func (o *office) export(workbook bool) string {
	return o.written(o.staff.PeopleTable(o.views()), workbook)
}

func (o *office) written(t sheet.Table, workbook bool) string {
	o.t.Helper()
	b, err := sheet.Bytes(func(w io.Writer) error {
		if workbook {
			return sheet.Workbook(w, t)
		}
		return sheet.CSV(w, t)
	})
	if err != nil {
		o.t.Fatal(err)
	}
	return string(b)
}

func TestAnExportImportsAgainUnchanged(t *testing.T) {
	inOffice(t, func(o *office) {
		noon := time.Date(2027, 3, 1, 12, 30, 0, 0, alerts.ChinaTime)
		for _, p := range []struct {
			name, phone string
			grants      []alerts.Grant
		}{
			{"赵春梅", "0316-6612345", []alerts.Grant{{Role: alerts.Officer, Area: "韩村镇", Until: noon}, {Role: alerts.Officer, Area: "曹家务乡"}, {Role: alerts.Admin}}},
			{"赵春梅", "1380013810", []alerts.Grant{{Role: "power", From: noon}, {Role: "power", Until: noon.AddDate(-1, 0, 0)}}},
			{"=1+1", "+44 20 7946 0000", []alerts.Grant{{Role: alerts.GridWorker, Area: "an area that is gone"}}},
			{"买买提 · 艾力", "6101", []alerts.Grant{{Role: alerts.Volunteer, Until: noon.AddDate(-30, 0, 0)}}},
			{"刘?", "", []alerts.Grant{{Role: alerts.Reporter}}},
			{"孙立军", "13800138103", []alerts.Grant{{Role: alerts.Guard}}},
		} {
			o.change(roomtest.Box, api.PersonChange{ID: api.NewPersonID(), Name: &p.name, Phone: &p.phone, Grants: &p.grants, Skills: &[]string{"boat", "dog"}})
		}
		o.end("孙立军")
		for _, workbook := range []bool{false, true} {
			p := o.preview(o.export(workbook))
			if o.counts(p, api.ListCounts{Same: len(o.People.People())}); len(p.Notes) > 0 {
				o.t.Error(p.Notes)
			}
			o.says(p, "赵春梅 same #第 ") // her further rows, without the sheet's English name
		}
		if csv := o.export(false); !strings.Contains(csv, ",赵春梅,0316 6612345,辛屯村站,民警,韩村镇,,2027-03-01,驾船涉水、搜救犬,韩村镇") {
			o.t.Errorf("an export has names, not ids:\n%s", csv)
		}
	})
}

func TestTheTemplatesExampleIsNobody(t *testing.T) {
	inOffice(t, func(o *office) {
		table := o.staff.PeopleTemplate()
		row := append([]any{"", "赵春梅"}, table.Rows[0][2:]...)
		table.Rows = append(table.Rows, row)
		o.counts(o.bring(o.written(table, true)), api.ListCounts{Added: 1})
		o.has("赵春梅", "xinzhuang 13800138000 volunteer first_aid")
	})
}

// A village can be removed once its people have left, or by a post that has not heard of them. They stay in the register.
func TestSomebodyOfARemovedVillageIsExportedWithoutItsID(t *testing.T) {
	inOffice(t, func(o *office) {
		list := func(version uint64, more ...alerts.ListedStation) {
			text, _ := (&alerts.StationList{Version: version, Stations: append(o.cluster.File.Listed(), more...)}).JSON()
			o.settle(o.Door.PutConfig(o.t.Context(), o.clerk, fmt.Sprint("list-", version), alerts.KindStationsSet, version, text))
			o.County.CatchUp()
		}
		list(1, alerts.ListedStation{ID: "v0a1b2c3d", Name: "小营", Kind: alerts.Village})
		o.bring("姓名,电话,村,角色\n王东,13800000009,小营,志愿者\n韩梅,13800000008,小营,志愿者\n")
		o.end("王东")
		list(2)

		file := o.export(false)
		p := o.preview(file)
		if said := file + fmt.Sprint(p.Rows); strings.Contains(said, "v0a1b2c3d") || !strings.Contains(file, "王东") || p.Counts.Added+p.Counts.Changed+p.Counts.Wrong > 0 {
			o.t.Errorf("%+v: %s", p.Counts, said)
		}
		o.counts(o.bring(strings.Replace(file, "138 0000 0008", "138 0000 0007", 1)), api.ListCounts{Changed: 1, Warned: 1, Same: len(p.Rows) - 1})
		o.has("韩梅", "v0a1b2c3d 13800000007 volunteer")
	})
}

func TestARoleWithTwoNamesIsExportedByThem(t *testing.T) {
	inOffice(t, func(o *office) {
		o.bring("姓名,村,职务\n赵春梅,辛屯,志愿者、帮大姐\n")
		o.has("赵春梅", "xinzhuang volunteer helper")
		file := o.export(false)
		if !strings.Contains(file, ",志愿者、帮大哥、帮大姐,") {
			o.t.Error(file)
		}
		for _, file := range []string{file, strings.ReplaceAll(file, "帮大哥、帮大姐", "helper")} {
			o.counts(o.preview(file), api.ListCounts{Same: len(o.People.People())})
		}
	})
}

func TestAnOldExportKeepsAColleaguesLaterChange(t *testing.T) {
	inOffice(t, func(o *office) {
		o.bring("姓名,村,职务,电话,范围,截止,技能\n赵春梅,辛屯,网格员、志愿者,13900138101,辛屯村、张永村,2027-06-30,急救\n钱大海,辛屯,网格员,13900138102,,,\n")
		old := strings.Replace(o.export(false), "139 0013 8102", "139 0013 8202", 1)
		o.change(roomtest.Box, api.PersonChange{ID: o.id("赵春梅"), Phone: new("13900138901"), Grants: &[]alerts.Grant{{Role: alerts.Guard}}})

		p := o.bring(old)
		o.says(p, "赵春梅 skipped !这份表导出之后", "钱大海 changed !电话")
		o.has("赵春梅", "xinzhuang 13900138901 guard first_aid")
		o.has("钱大海", "xinzhuang 13900138202 grid_worker")

		o.change(roomtest.Box, api.PersonChange{ID: o.id("钱大海"), Phone: new("13900138902")}) // both have changed him
		p = o.preview(old)
		o.says(p, "钱大海 changed -这份表导出之后")
		o.refuses(old, api.ListChoices{Confirm: p.Confirm}, api.ErrListLosses)

		o.says(o.preview(old, api.ListChoices{Columns: map[string]string{stampHeader: ""}}), "赵春梅 changed", "看不出导出之后是否有人改过")
	})
}
