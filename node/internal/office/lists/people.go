package lists

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/county/personchange"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/sheet"
)

// The columns of a list of people. The county's glossary has these names.
const (
	colID       = "id"
	colName     = "name"
	colPhone    = "phone"
	colTownship = "township"
	colHome     = "station"
	colRoles    = "roles"
	colTitle    = "title"
	colStanding = "standing"
	colGrid     = "grid"
	colStreet   = "street"
	colArea     = "area"
	colSince    = "from"
	colUntil    = "until"
	colSkills   = "skills"
	colRemark   = "remark"
	colStatus   = "status"
	colLeft     = "left"
)

func peopleColumns() []Column {
	column := func(name, zh, en, headers string) Column {
		c := sheet.Column{Name: name, Headers: strings.Fields(headers), Required: name == colName, Spans: name == colTownship || name == colHome}
		return Column{c, alerts.Text{Zh: zh, En: en}}
	}
	return []Column{
		column(colName, "姓名", "name", "姓名 名字 人员姓名 网格员姓名 志愿者姓名 信息员姓名"),
		column(colPhone, "电话", "telephone", "电话 手机 手机号 手机号码 联系电话 联系方式 电话号码 移动电话 联系手机 本人电话 telephone mobile"),
		column(colTownship, "乡镇", "township", "乡镇 乡镇名称 所属乡镇 所在乡镇 乡镇街道 乡镇(街道) 乡(镇) 镇街 街道"),
		column(colHome, "村或站点", "village or station",
			"站点 所属站点 所在站点 村 村名 村庄 村街 行政村 所在村 所属村 村社区 村(社区) 村(居) 村居 社区 所在村(社区) 所属村(社区) home village"),
		column(colRoles, "角色", "roles", "角色 role"),
		column(colTitle, "职务", "job title", "职务 现任职务 担任职务 岗位 职位"),
		column(colStanding, "身份", "standing", "身份 人员类别"),
		column(colGrid, "所属网格", "grid", "所属网格 网格 网格名称 所在网格 负责网格"),
		column(colStreet, "街巷", "street", "街巷 所属街巷 所在街巷 负责街巷 街巷名称 胡同"),
		column(colArea, "范围", "area", "范围 负责区域 区域 负责范围 负责村 负责村庄 负责村街 包村 所包村 分包村 联系村"),
		column(colSince, "开始日期", "first day", "开始 开始日期 since"),
		column(colUntil, "截止日期", "last day", "截止 截止日期 有效期至 到期"),
		column(colSkills, "技能", "skills", "技能 特长 skill"),
		column(colStatus, "是否在岗（只核对，不保存）", "still serving (checked, not stored)",
			"是否在岗 是否在职 是否在任 在岗状态 在职状态 任职状态 在岗情况 在职情况 人员状态 工作状态 当前状态 状态"),
		column(colLeft, "离职日期（只核对，不保存）", "day of leaving (checked, not stored)",
			"离职日期 离职时间 离任日期 离任时间 离岗日期 离岗时间 退出日期 退出时间 辞职日期 辞职时间 调离日期 调离时间 解聘日期 解聘时间 是否离职 是否离任"),
		column(colRemark, "备注（只核对，不保存）", "remark (checked, not stored)", "备注"),
		column(colID, "系统编号", "id", "编号 人员编号"),
		stampColumn(),
	}
}

// homesAtOnce is how many registers are written side by side. The next ones wait until these are recorded, so that an alarm never
// queues behind more than these few small events.
const homesAtOnce = 16

// People is the county's people as a kind of list.
type People struct {
	County   *county.County
	Registry *people.Registry
	Office   Office
	Door     *submit.Door
	Now      func() time.Time
}

// Kind returns the kind to register.
func (p People) Kind() Kind { return Kind{Columns: peopleColumns(), Plan: p.plan} }

func (p People) vocabulary() *vocabulary {
	var homes []place
	for _, s := range p.County.Listed() {
		if p.County.CurrentHome(s.ID) == s.ID { // otherwise its successor is listed too
			homes = append(homes, place{string(s.ID), s.Name, s.Township})
		}
	}
	return newVocabulary(p.County.Rules(), newNaming(p.County.Territory(), p.County.MayName), homes)
}

func (p People) plan(ctx context.Context, in *Input) (*Plan, error) {
	p.Registry.UsePeople()
	var all []*known
	for _, one := range p.Registry.People() {
		contact, _ := p.Registry.Contact(one.ID)
		all = append(all, &known{
			Person: one, contact: contact, grants: p.Registry.Grants(one.ID),
			ended: func(role alerts.Role) bool { return p.Registry.Ended(one.ID, role) },
		})
	}
	pl := newPlanner(in, p.vocabulary(), all, p.Now())
	pl.ownRolesFixed = p.Registry.RolesFixed(in.By, in.By.Person)
	pl.unrung = p.Registry.Unrung
	plan, changes, err := pl.plan(ctx)
	if err != nil {
		return nil, err
	}
	var territory document
	if pl.addAreas && len(pl.newAreas) > 0 {
		if territory, err = nextTerritory(p.Office, p.Registry, in.By, withDrafts(pl.names.tree, pl.newAreas)); err != nil {
			return nil, errAreas(err)
		}
	}
	plan.Fingerprint, err = json.Marshal(changes)
	plan.Fingerprint = append(plan.Fingerprint, territory.text...)
	plan.Apply = func(ctx context.Context, done func(Step)) error {
		if err := p.Registry.CheckProven(in.By, slices.Concat(slices.Collect(maps.Values(changes))...)); err != nil {
			return err // before any village is imported
		}
		if _, err := record(ctx, p.Office, p.Door, in.By, territory); err != nil {
			return errAreas(err)
		}
		return p.apply(ctx, in, pl.homes, changes, done)
	}
	return plan, err
}

func errAreas(err error) error {
	if isStale(err) {
		return api.ErrListChanged
	}
	return alerts.Mistakef("不能添加网格或街巷：%s", "the grids or streets cannot be added: %s", err)
}

// apply writes the registers. Each changes as a whole, and the same list again finds only the others left to do.
func (p People) apply(ctx context.Context, in *Input, homes *places, changes map[alerts.StationID][]api.PersonChange, done func(Step)) (failed error) {
	patience, giveUp := context.WithCancel(ctx) // without a record, one wait is enough
	defer giveUp()
	for some := range slices.Chunk(slices.Sorted(maps.Keys(changes)), homesAtOnce) {
		batch := make([]people.HomeChange, len(some))
		for k, home := range some {
			batch[k] = people.HomeChange{Home: home, Changes: withIDs(changes[home]), ClientID: uuid.NewString(), FromList: true}
		}
		p.Registry.ChangeHomes(ctx, p.Door, in.By, batch, in.Choices.PassOver...)
		for _, h := range batch {
			name := alerts.Text{Zh: homes.label(string(h.Home)), En: string(h.Home)}
			if h.Err == nil {
				h.Taken.Kept, h.Err = p.Door.AwaitInForce(patience, h.Taken, recordWait)
			}
			if h.Err != nil {
				failed = alerts.Mistakef("%s的人员没有导入：%s", "the people of %s: %s", name, whyNot(h.Err, homes))
				continue
			}
			step := Step{Rows: len(h.Changes), Recorded: h.Taken.Kept.Recorded}
			if !step.Recorded {
				giveUp()
			}
			step.Said = alerts.Textf("%s：%d 人", "%s: %d people", name, step.Rows)
			done(step)
		}
		if failed != nil {
			return failed
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return nil
}

// withIDs gives new people their ids. A plan has none, so that planning again gives the same plan.
func withIDs(changes []api.PersonChange) []api.PersonChange {
	for k := range changes {
		if changes[k].ID == "" {
			changes[k].ID = api.NewPersonID()
		}
	}
	return changes
}

// whyNot says why a register was not written. Stations are called by the names that the clerk knows.
func whyNot(err error, homes *places) alerts.Text {
	var older *api.OlderStationsError
	var r *api.Refusal
	p := cmp.Or(personchange.Problem(err), personchange.NotStored(err))
	switch {
	case errors.Is(err, api.ErrEarlierPending):
		return alerts.TextOf(err)
	case errors.As(err, &r):
		p = api.NewProblem(0, string(r.Code), r.Reason, "")
	case errors.As(err, &older):
		named := &api.OlderStationsError{}
		for _, id := range older.Stations {
			named.Stations = append(named.Stations, alerts.StationID(homes.name(string(id))))
		}
		p = personchange.Problem(named)
	}
	return alerts.Text{Zh: p.Chinese(), En: err.Error()}
}
