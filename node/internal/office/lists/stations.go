package lists

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/incident/submit"
	"hivemesh/node/sheet"
)

// The columns that a list of stations has beside id, name and township.
const (
	colKind  = "kind"
	colLon   = "longitude"
	colLat   = "latitude"
	colPlace = "place"
	colDatum = "datum"
)

func stationColumns() []Column {
	column := func(name, zh, en, headers string) Column {
		c := sheet.Column{Name: name, Headers: strings.Fields(headers), Required: name == colName, Spans: name == colTownship}
		return Column{c, alerts.Text{Zh: zh, En: en}}
	}
	return []Column{
		column(colName, "名称", "name", "名称 村名 村 村庄 村庄名称 村名称 村街 村街名称 行政村 行政村名称 村(社区) 村(社区)名称 村(居) 村(居)名称 村居 社区 站点 站点名称 village"),
		column(colTownship, "乡镇", "township", "乡镇 乡镇名称 所属乡镇 所在乡镇 乡镇街道 乡镇(街道) 乡(镇) 镇街 街道"),
		column(colKind, "类型", "kind", "类型 站点类型 类别"),
		column(colLon, "经度", "longitude", "经度 东经 中心经度 lon lng"),
		column(colLat, "纬度", "latitude", "纬度 北纬 中心纬度 lat"),
		column(colPlace, "经纬度", "longitude and latitude", "经纬度 坐标 经纬度坐标 位置坐标"),
		column(colDatum, "坐标来源", "datum", "坐标来源 坐标系"),
		column(colID, "编号", "id", "编号 站点编号 代码 村代码 区划代码 行政区划代码 统计用区划代码"),
		column(colGrid, "网格", "grid", "网格 网格名称 所辖网格 所属网格 网格划分"),
		column(colStreet, "街巷", "street", "街巷 街巷名称 所辖街巷 胡同"),
		stampColumn(),
	}
}

// Stations is the county's villages and stations as a kind of list, which can also be changed one by one.
type Stations struct {
	County   *county.County
	Registry *people.Registry
	Office   Office
	Door     *submit.Door
}

// Kind returns the kind to register.
func (s Stations) Kind() Kind { return Kind{Columns: stationColumns(), Plan: s.plan} }

// StationTable returns all villages and stations as a list that changes nothing when it is imported.
func (s Stations) StationTable() sheet.Table { return stationTable(s.County.Listed()) }

func stationTable(all []alerts.ListedStation) sheet.Table {
	t := sheet.Table{Name: "村庄站点 Stations", Headers: []string{"编号 id", "乡镇 township", "名称 name", "类型 kind", "经度 longitude", "纬度 latitude", "坐标来源 datum", stampHeader}}
	for _, s := range all {
		t.Rows = append(t.Rows, append(stationCells(s), stationStamp(s)))
	}
	return t
}

func stationCells(s alerts.ListedStation) []any {
	row := []any{sheet.Code(s.ID), cmp.Or(s.Township, "无"), s.Name, s.Kind.Name().Zh, "", "", ""} // an empty township would be filled down
	if s.Place != nil {
		row[4], row[5], row[6] = strconv.FormatFloat(s.Place.Lon, 'f', 6, 64), strconv.FormatFloat(s.Place.Lat, 'f', 6, 64), datumWords[alerts.WGS84].Zh
	}
	return row
}

// revision starts the next version of the list in force.
func (s Stations) revision() (*revision, error) {
	text, _ := s.County.ConfigText(alerts.KindStationsSet)
	list, err := alerts.ParseStations(text)
	if err != nil {
		return nil, err
	}
	boxes := map[alerts.StationID]bool{}
	for _, box := range s.County.Stations() {
		boxes[box.ID] = true
	}
	return newRevision(list, boxes, s.County.Territory()), nil
}

// ChangeStation adds, corrects or removes one village or station. Errors: alerts.Mistakes and *api.UnconfirmedError.
func (s Stations) ChangeStation(ctx context.Context, by alerts.Subject, c api.ChangeStationRequest) (out api.StationChanged, _ error) {
	r, err := s.revision()
	if err != nil {
		return out, err
	}
	if out.Station, out.Warnings, err = r.change(c); err != nil {
		return out, err
	}
	if k, known := r.index[out.Station.ID]; c.Do == api.CorrectStation && known && r.before[k].Equal(out.Station) {
		out.Recorded = true
		return out, nil
	}
	text, lost, err := s.losses(by, r)
	if err != nil {
		return out, err
	}
	if len(lost.Losses) > 0 && c.Confirm != lost.Confirm {
		return out, &api.UnconfirmedError{ConfigLosses: lost}
	}
	var territory document
	if tree, renamed := r.renameAreas(s.County.Territory()); len(renamed) > 0 {
		if territory, err = nextTerritory(s.Office, s.Registry, by, tree); err != nil {
			out.Warnings = append(out.Warnings, keepsNames(err))
		}
	}
	out.Recorded, err = s.record(ctx, by, c.ID, text, territory)
	return out, err
}

func (s Stations) losses(by alerts.Subject, r *revision) (text []byte, lost api.ConfigLosses, err error) {
	if text, err = r.next.JSON(); err == nil {
		lost, err = s.Office.ConfigLosses(by, alerts.KindStationsSet, text)
	}
	return text, lost, asMistake(err)
}

// change makes the change of a form, and returns the station that it concerns.
func (r *revision) change(c api.ChangeStationRequest) (s alerts.ListedStation, warnings []alerts.Text, _ error) {
	k, known := r.index[c.Station]
	switch {
	case c.Do == api.AddStation && known:
		return s, nil, alerts.Mistakef("编号 %s 已经是%s的了。", "the id %s is that of %s", c.Station, r.before[k].Name)
	case c.Do == api.AddStation:
		s.ID = c.Station
	case !known:
		return s, nil, alerts.Mistakef("没有这个村庄站点，它可能刚被别人删除了。", "there is no such village or station; it may just have been removed")
	default:
		s = r.before[k]
	}
	if was := c.Was; was != nil {
		if was.Cell = s.Cell; !was.Equal(s) {
			return s, nil, api.ErrStationChanged
		}
	}
	if c.Do == api.RemoveStation {
		if r.boxes[s.ID] {
			return s, nil, alerts.Mistakef("%s已经装了设备，不能在这里删除。设备不再使用的，请先请技术人员清退它。", "%s has a box; take that out of the county first (hive expel)", s.Name)
		}
		r.next.Stations = slices.Delete(r.next.Stations, k, k+1)
		return s, nil, nil
	}
	s.Name, s.Kind = cmp.Or(strings.TrimSpace(c.Name), s.Name), cmp.Or(c.Kind, s.Kind)
	if c.Township != nil {
		s.Township = r.township(*c.Township)
	}
	if c.Place != "" {
		at, _, err := readPlace(c.Place, string(c.Datum))
		if err != nil {
			return s, nil, err
		}
		s.Place = &at
	}
	return r.put(s)
}
