package lists

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/sheet"
)

// stationRow is a row of a list of stations.
type stationRow struct {
	*api.ListRow
	says  alerts.ListedStation // empty where the row is
	match int                  // among the stations before; -1: it is new
	id    alerts.StationID     // once it is planned
	stamp string
	// ifPlaced warns if the row gives its station another place. An export has a datum in every row, and most rows stay.
	ifPlaced []alerts.Text

	grids, streets []string
	first          *stationRow // of a village with several rows; nil in that one
}

func (row *stationRow) note(zh, en string, args ...any) {
	row.Notes = append(row.Notes, alerts.Textf(zh, en, args...))
}

func (row *stationRow) changes() bool {
	return row.Outcome == api.RowAdded || row.Outcome == api.RowChanged
}

func (row *stationRow) refuse(err error) {
	row.Outcome, row.Notes, row.Warnings, row.Losses = api.RowWrong, []alerts.Text{alerts.TextOf(err)}, nil, nil
}

func (s Stations) plan(ctx context.Context, in *Input) (*Plan, error) {
	r, err := s.revision()
	if err != nil {
		return nil, err
	}
	plan, rows, err := r.plan(ctx, in)
	if err != nil {
		return nil, err
	}
	var text []byte // nil: the list of stations stays
	var lost api.ConfigLosses
	if !slices.EqualFunc(r.before, r.next.Stations, alerts.ListedStation.Equal) {
		if text, lost, err = s.losses(in.By, r); err != nil {
			return nil, err
		}
	}
	for _, l := range lost.Losses {
		row := r.causeOf(l, rows)
		row.Losses = append(row.Losses, alerts.Textf("%s（%d 人）", "%s (people: %d)", l.What, len(l.People)))
	}
	territory, err := s.planTerritory(in.By, r, plan, rows)
	if err != nil {
		return nil, err
	}
	changing := len(among(rows, func(row stationRow) bool { return row.changes() }))
	plan.Fingerprint = slices.Concat(text, territory.text, []byte(lost.Confirm))
	plan.Apply = func(ctx context.Context, done func(Step)) error {
		recorded, err := s.record(ctx, in.By, in.Choices.ID, text, territory)
		if err != nil {
			return err
		}
		accessline.Note(ctx, accessline.Line{Kind: accessline.Settings, What: "change-station"})
		done(Step{Rows: changing, Recorded: recorded, Said: alerts.Textf("全县现有 %d 个村庄站点", "the county has %d villages and stations", len(r.next.Stations))})
		return nil
	}
	return plan, nil
}

// causeOf returns the row of the station that a loss is about, else one that leaves its township, else the first that changes anything.
func (r *revision) causeOf(l api.Loss, rows []stationRow) *stationRow {
	k := slices.IndexFunc(rows, func(row stationRow) bool { return string(row.id) == l.ID && l.ID != "" })
	if k < 0 {
		k = slices.IndexFunc(rows, func(row stationRow) bool {
			return row.Outcome == api.RowChanged && r.before[row.match].Township != row.Where
		})
	}
	if k < 0 {
		k = slices.IndexFunc(rows, func(row stationRow) bool { return row.changes() })
	}
	return &rows[k]
}

// plan puts the rows of a list into the revision. A list never removes a station.
func (r *revision) plan(ctx context.Context, in *Input) (*Plan, []stationRow, error) {
	var kinds []alerts.Coded
	for _, k := range kindWords {
		kinds = append(kinds, alerts.Coded{ID: string(k.kind), Name: k.kind.Name()})
	}
	in.Words.Offer(colKind, kinds)
	plan, rows := &Plan{Rows: make([]api.ListRow, len(in.Rows))}, make([]stationRow, len(in.Rows))
	above := &levels{byCode: map[string]string{}}
	for k, cells := range withVillages(in.Rows) {
		if err := ctx.Err(); err != nil {
			return nil, nil, err
		}
		plan.Rows[k] = api.ListRow{Sheet: cells.Sheet, Line: cells.Line}
		rows[k] = stationRow{ListRow: &plan.Rows[k], match: -1, stamp: cellOf(cells, colStamp)}
		if err := r.read(in, above, cells, &rows[k]); errors.Is(err, errNoDatum) {
			return nil, nil, err
		} else if err != nil {
			rows[k].refuse(err)
		}
	}
	groupByVillage(rows)
	r.match(rows)
	first, unplaced := map[string]*stationRow{}, 0
	for k := range rows {
		if err := ctx.Err(); err != nil {
			return nil, nil, err
		}
		if row := &rows[k]; row.Outcome == "" && !r.repeats(row, first) && r.putRow(row) && r.next.Stations[r.index[row.id]].Place == nil {
			unplaced++
		}
	}
	if unplaced > 0 {
		plan.Notes = append(plan.Notes, alerts.Textf("有 %d 个还没有位置。标上位置之前，附近出事时不会通知家在那里的人；可以导入后在地图上补标。",
			"%d have no place yet. Until they have one, alarms nearby do not call the people whose home they are", unplaced))
	}
	return plan, rows, nil
}

var (
	serialNumber  = regexp.MustCompile(`^\d{1,4}$`)
	roundedCode   = regexp.MustCompile(`^\d(?:\.\d+[eE]\+?|[eE]\+)\d+$`)
	villagesApart = regexp.MustCompile(`\p{Han}(?:村|社区)\s+\p{Han}+(?:村|社区)$`)
	townshipSheet = regexp.MustCompile(`^\p{Han}{1,8}(镇|乡|街道|苏木)$`)
)

// read fills in what a row says.
func (r *revision) read(in *Input, above *levels, cells sheet.Row, row *stationRow) (err error) {
	cell := func(column string) string { return cellOf(cells, column) }
	s := &row.says
	s.ID, s.Name, s.Township = alerts.StationID(strings.TrimSuffix(squeezed(cell(colID)), ".0")), cell(colName), r.township(cell(colTownship))
	if _, has := cells.Cells[colTownship]; !has && townshipSheet.MatchString(cells.Sheet) {
		s.Township = r.township(cells.Sheet)
	}
	row.Name, row.Where = s.Name, s.Township
	row.grids, row.streets = among(betweenAreas.Split(sheet.Narrow(cell(colGrid)), -1), func(name string) bool { return name != "" }), split(cell(colStreet))
	if roundedCode.MatchString(string(s.ID)) {
		digits, err := sheet.Digits(string(s.ID))
		if err != nil {
			return alerts.Mistakef("编号 %.40s 被表格软件改成了科学计数法，后几位已丢失。请把这一列设为“文本”格式后重新输入，或者直接导入原来的 xlsx 文件。",
				"the spreadsheet has rounded the code %.40s; format that column as text and type it again, or give the original xlsx file", s.ID)
		}
		s.ID = alerts.StationID(digits)
	}
	if r.skipLevel(above, cells, row) {
		return nil
	}
	if township := above.townshipOf(cells, string(s.ID)); township != "" {
		s.Township = township
		row.note("乡镇没有写，按上方的“%s”算。", "the township is %s, which is listed above", township)
	} else if slices.Contains(cells.Filled, colTownship) && s.Township != "" {
		row.note("乡镇没有写，按上一行算。", "the township is that of the row above")
	}
	k, known := r.index[s.ID]
	if serialNumber.MatchString(string(s.ID)) && (!known || villageStem(r.before[k].Name) != villageStem(s.Name)) {
		row.note("编号 %s 像是序号，没有采用。", "the id %s looks like a row number, and is not used", s.ID)
		s.ID, known = "", false
	}
	if name := sheet.Narrow(s.Name); !r.hasName(s.Name) && (severalNames.MatchString(name) || villagesApart.MatchString(name)) {
		return alerts.Mistakef("名称一格里有不止一个村。请改成一村一行。", "the cell has more than one name; give each village a row")
	}
	if !known || s.Name != r.before[k].Name {
		if s.Name, err = sheet.Name(s.Name); err != nil {
			return err
		}
	}
	if s.Kind, err = kindOf(cell(colKind), in.Words); err != nil {
		return err
	}
	return row.readPlace(in, cells)
}

func (row *stationRow) readPlace(in *Input, cells sheet.Row) error {
	cell := func(column string) string { return cellOf(cells, column) }
	text := cmp.Or(strings.Trim(cell(colLon)+","+cell(colLat), ","), cell(colPlace))
	if text == "" {
		return nil
	}
	if both := cell(colPlace); both != "" && squeezed(both) != squeezed(text) {
		row.note("位置按“经度”和“纬度”算，“%.40s”没有采用。", "the place is taken from longitude and latitude, so %.40q is not used", both)
	}
	if from := cell(colDatum); from != "" && sheet.Datum(from) == "" {
		return alerts.Mistakef("不认识坐标来源“%.40s”：请写高德、腾讯、百度或 GPS。", "the datum %.40q is not known: write gcj02, bd09 or wgs84", from)
	}
	if own, chosen := sheet.Datum(cell(colDatum)), sheet.Datum(in.Choices.Datum); own != "" && chosen != "" && own != chosen {
		row.ifPlaced = []alerts.Text{alerts.Textf("这一行的“坐标来源”写的是“%.40[1]s”，位置就按它算了，没有按你选的“%[2]s”。如果这个坐标来自%[2]s，请把这一格改成“%[2]s”再导入，否则会偏几百米。",
			"the place is read as %.40[1]s, as this row's datum says, and not as %[2]s, which you chose; if it is %[2]s, write that in the cell, or it will be hundreds of metres off", cell(colDatum), datumWords[chosen])}
	}
	at, swapped, err := readPlace(text, cmp.Or(cell(colDatum), in.Choices.Datum))
	row.says.Place = &at
	if swapped {
		row.note("经度和纬度写反了，已对调。", "longitude and latitude were swapped, and are read the other way round")
	}
	return err
}

func kindOf(word string, words *Words) (alerts.StationKind, error) {
	if word == "" {
		return "", nil
	}
	for _, k := range kindWords {
		if word == string(k.kind) || slices.Contains(k.words, squeezed(word)) {
			return k.kind, nil
		}
	}
	switch means := words.Meaning(Question{Column: colKind, Word: word}); means {
	case "":
		return "", alerts.Mistakef("不认识类型“%.40s”，请选择它指的是什么。", "the kind %.40q is not known; say what it stands for", word)
	case api.NoMeaning:
		return "", nil
	default:
		return alerts.StationKind(means), nil
	}
}

// match finds the stations that rows mean: by id or by the very name, and then among the rest by the name as people write it.
// So 虹光村 and 虹光社区 stay two.
func (r *revision) match(rows []stationRow) {
	byStem, taken := map[string][]int{}, map[int]bool{}
	for k, s := range r.before {
		byStem[villageStem(s.Name)] = append(byStem[villageStem(s.Name)], k)
	}
	for _, exact := range []bool{true, false} {
		for n := range rows {
			row := &rows[n]
			if row.Outcome != "" || row.match >= 0 {
				continue
			}
			found := slices.DeleteFunc(slices.Clone(byStem[villageStem(row.says.Name)]), func(k int) bool {
				s, township := r.before[k], row.says.Township
				return township != "" && s.Township != "" && s.Township != township || exact && squeezed(s.Name) != squeezed(row.says.Name) || taken[k] && (!exact || s.Township == "")
			})
			if k, known := r.index[row.says.ID]; known {
				found = []int{k}
			}
			if len(found) > 1 {
				row.refuse(alerts.Mistakef("全县有 %d 个叫这个名字的，请写上乡镇或编号。", "the county has %d of this name; add the township or the id", len(found)))
			} else if len(found) == 1 {
				row.match, taken[found[0]] = found[0], true
			}
		}
	}
}

// repeats reports whether an earlier row means the same station, and then gives this one its outcome.
func (r *revision) repeats(row *stationRow, first map[string]*stationRow) bool {
	key := cmp.Or(string(row.says.ID), row.says.Township+" "+squeezed(row.says.Name))
	if row.match >= 0 {
		key = string(r.before[row.match].ID)
	}
	other := first[key]
	switch {
	case other == nil:
		first[key] = row
	case other.says.Equal(row.says):
		row.Outcome = api.RowSkipped
		row.Warnings = append(row.Warnings, alerts.Textf("与第 %d 行重复。如果是同名的两个村，请写上各自的乡镇。", "it repeats line %d; if they are two villages, give each its township", other.Line))
	default:
		row.refuse(alerts.Mistakef("与第 %d 行的名称或编号相同，内容却不一样。请只留一行；如果是两个村，请写上各自的乡镇和编号。",
			"line %d has the same name or id, and says something else; keep one, or give each its own township and id", other.Line))
	}
	return other != nil
}

// putRow puts a row's station into the revision, and reports whether that worked.
func (r *revision) putRow(row *stationRow) bool {
	s, was := row.says, alerts.ListedStation{}
	if row.match >= 0 {
		was = r.before[row.match]
		row.checkStamp(was)
		if row.Outcome == api.RowSkipped {
			return false
		}
		if s.ID != was.ID && s.Name != was.Name {
			row.note("就是已有的“%s”，名称不改。", "it is %s, which keeps its name", was.Name)
			s.Name = was.Name
		}
		if s.ID != was.ID && s.ID != "" {
			row.note("沿用原有的编号 %s。", "it keeps its id, %s", was.ID)
		}
		s.ID, s.Cell, s.Kind, s.Township, s.Place = was.ID, was.Cell, cmp.Or(s.Kind, was.Kind), cmp.Or(s.Township, was.Township), cmp.Or(s.Place, was.Place)
	}
	s, warnings, err := r.put(s)
	if err != nil {
		row.refuse(err)
		return false
	}
	row.id, row.Name, row.Where, row.Warnings = s.ID, s.Name, s.Township, warnings
	if s.Place != was.Place {
		row.Warnings = append(row.Warnings, row.ifPlaced...)
	}
	switch {
	case row.match < 0 && s.Place == nil:
		row.Outcome, row.Changes = api.RowAdded, []alerts.Text{alerts.Textf("%s，还没有位置", "%s, without a place", s.Kind.Name())}
		row.Warnings = append(row.Warnings, alerts.Textf("没有位置，报警时找不到这里的人。", "without a place, alarms cannot find its people"))
	case row.match < 0:
		row.Outcome, row.Changes = api.RowAdded, []alerts.Text{alerts.Textf("%s，位置 %.5f, %.5f", "%s at %.5f, %.5f", s.Kind.Name(), s.Place.Lon, s.Place.Lat)}
		row.Warnings = append(row.Warnings, r.maybeRenamed(s)...)
	case was.Equal(s):
		row.Outcome, row.Losses = api.RowSame, nil
	default:
		row.Outcome, row.Changes = api.RowChanged, was.ChangesTo(s)
		if villageStem(was.Name) != villageStem(s.Name) {
			row.Warnings = append(row.Warnings, alerts.Textf("这个编号原来是“%s”的，请核对是不是同一个地方。", "this id was that of %s; check that it is the same place", was.Name))
		}
	}
	return true
}
