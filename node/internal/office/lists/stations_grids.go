package lists

import (
	"cmp"
	"maps"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// An office's table of grids (网格划分表) is a list of stations in which a village has a row for each grid or street.

// withVillages gives such a row what only the row above it says, because merged cells were lost or never made.
func withVillages(all []sheet.Row) []sheet.Row {
	rows := make([]sheet.Row, len(all))
	for k, row := range all {
		rows[k] = row
		if k == 0 || row.Sheet != all[k-1].Sheet || row.Cells[colName] != "" || cellOf(row, colGrid)+cellOf(row, colStreet) == "" {
			continue
		}
		if above, township := rows[k-1].Cells, row.Cells[colTownship]; township == "" || township == above[colTownship] {
			rows[k].Cells = maps.Clone(row.Cells)
			for _, column := range []string{colTownship, colName, colID, colGrid} {
				if text := cmp.Or(row.Cells[column], above[column]); text != "" {
					rows[k].Cells[column] = text
				}
			}
		}
	}
	return rows
}

// groupByVillage leaves a village's own entry to the first of its rows.
func groupByVillage(rows []stationRow) {
	firsts := map[[3]string]*stationRow{}
	for k := range rows {
		row := &rows[k]
		key := [3]string{string(row.says.ID), row.says.Township, squeezed(row.says.Name)}
		switch first := firsts[key]; {
		case first == nil:
			firsts[key] = row
		case row.Outcome == "" && len(row.grids)+len(row.streets) > 0:
			row.first, row.Outcome, row.Notes = first, api.RowSame, nil
			if at := row.says.Place; at != nil && (first.says.Place == nil || *at != *first.says.Place) {
				row.note("村的位置只看它的第一行（第 %d 行）。", "the village's place is taken from its first row only, line %d", first.Line)
			}
		}
	}
}

// planTerritory returns the territory with the rows' new names, grids and streets.
func (s Stations) planTerritory(by alerts.Subject, r *revision, plan *Plan, rows []stationRow) (document, error) {
	tree, renamed := r.renameAreas(s.County.Territory())
	n := newNaming(tree.WithStations(s.County.WithFirsts(r.next.Stations)), s.County.MayName)
	var drafts []*alerts.Area
	for k := range rows {
		row := &rows[k]
		switch id := cmp.Or(row.first, row).id; {
		case id == "" && row.first != nil:
			row.refuse(alerts.Mistakef("这个村的第一行（第 %d 行）不能导入，请先改正。", "the village's first row, line %d, is not imported; correct that", row.first.Line))
		case id != "" && r.next.Stations[r.index[id]].Kind == alerts.Village:
			drafts = append(drafts, row.draftAreas(n, n.tree.VillageAround(n.tree.AreaOfStation(id, nil)))...)
		case id != "" && len(row.grids)+len(row.streets) > 0:
			row.note("它不是村，网格和街巷没有采用。", "it is no village, so grids and streets are not used")
		}
	}
	if len(drafts)+len(renamed) == 0 {
		return document{}, nil
	}
	territory, err := nextTerritory(s.Office, s.Registry, by, withDrafts(n.tree, drafts))
	switch {
	case err != nil && len(drafts) > 0:
		return territory, errAreas(err)
	case err != nil:
		plan.Notes, renamed = append(plan.Notes, keepsNames(err)), nil
	}
	for _, row := range rows {
		if said, ok := renamed[row.id]; ok {
			row.Changes = append(row.Changes, said)
		}
	}
	return territory, nil
}

// draftAreas returns the grids and streets of a row that neither its village nor an earlier row has.
func (row *stationRow) draftAreas(n *naming, village *alerts.Area) (drafts []*alerts.Area) {
	area := func(in *alerts.Area, kind alerts.AreaKind, name string, word alerts.Text) *alerts.Area {
		if found := n.find(in, kind, name); len(found) > 0 {
			return found[0]
		}
		had := len(n.drafts)
		a, err := n.draft(in, kind, name)
		if err != nil {
			row.Warnings = append(row.Warnings, alerts.Textf("不添加%s“%.40s”：%s", "the %s %.40q is not added: %s", word, name, err))
		} else if len(n.drafts) > had {
			drafts, row.Changes = append(drafts, a), append(row.Changes, alerts.Textf("添加%s“%s”", "new %s %q", word, a.Name))
		}
		return a
	}
	in := village
	for _, name := range row.grids {
		if grid := area(village, alerts.AreaGrid, gridName(name), alerts.Text{Zh: "网格", En: "grid"}); len(row.grids) == 1 {
			in = cmp.Or(grid, village)
		}
	}
	for _, name := range row.streets {
		area(in, alerts.AreaStreet, name, alerts.Text{Zh: "街巷", En: "street"})
	}
	if row.Outcome == api.RowSame && len(drafts) > 0 {
		row.Outcome = api.RowAdded
	}
	return drafts
}
