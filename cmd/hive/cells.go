package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// recordTimeout is how long a command waits for its change to be recorded before it reports that it does not know.
const recordTimeout = 10 * time.Second

type cellsCmd struct {
	List  cellsListCmd  `cmd:"" default:"withargs" help:"Show the county's cells. This is the default."`
	Form  cellsFormCmd  `cmd:"" help:"Form a new cell of townships, which leave their present cells."`
	Move  cellsMoveCmd  `cmd:"" help:"Move townships or single stations to an existing cell."`
	Merge cellsMergeCmd `cmd:"" help:"Merge a cell into another one, and seal its record."`
}

func (cellsCmd) Help() string {
	return `A cell is a group of stations that share one record: a township, several small ones, or at first the whole county. You can
change cells while the county is running. A township's open incidents migrate with it, and each ends up in one record.
Changes need an admin at a police post or centre: sign in with hive login, or use --as in a demo county.

    hive cells form caojiawu --township 曹家务乡
    hive cells move --to caojiawu --township 韩村镇
    hive cells merge caojiawu --into yongqing`
}

type cellsListCmd struct {
	endpointFlags `embed:""`
	jsonFlag
}

func (c cellsListCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, statusWait)
	defer cancel()
	at, err := c.open()
	if err != nil {
		return err
	}
	var all api.CellsResponse
	if err := at.get(ctx, "/v1/cells", &all); err != nil {
		return at.noAnswer("cells", err)
	}
	return c.print(to, all, func() { printCells(to, all.Cells) })
}

func printCells(to console, all []api.CellView) {
	rows := [][]string{headings("片区,状态,变更次数,乡镇,站点,投票站点数", "cell,state,changes,townships,stations,voters wanted")}
	for _, x := range all {
		state, voters := say("正常", "works"), say("按规模", "by size")
		switch {
		case x.Into != "":
			state = say("已并入 %s", "merged into %s", x.Into)
		case x.Home:
			state = say("正常，主片区", "works, home cell")
		}
		if x.Voters > 0 {
			voters = strconv.Itoa(x.Voters)
		}
		rows = append(rows, []string{string(x.Cell), state, formatUint(x.Epoch), joined(x.Townships), joined(x.Stations), voters})
	}
	table(to.out, rows)
}

func joined[T ~string](list []T) string {
	words := make([]string, len(list))
	for k, v := range list {
		words[k] = string(v)
	}
	return or(strings.Join(words, ","), "-")
}

type cellsFormCmd struct {
	sessionFlags `embed:""`
	Cell         string   `arg:"" help:"The new cell's name: a to z, 0 to 9, - and _."`
	Townships    []string `name:"township" help:"A township for the new cell, with its stations and open incidents; may be repeated."`
	Stations     []string `name:"station" help:"An additional station for the new cell; may be repeated."`
	Founders     []string `name:"founder" help:"The 1 or 3 stations that start the cell's record; by default police posts are chosen first."`
	Voters       int      `help:"Number of voters; by default it depends on the cell's size."`
}

func (c cellsFormCmd) Run(ctx context.Context, to console) error {
	if len(c.Townships)+len(c.Stations) == 0 {
		return alerts.Mistakef("请用 --township 或 --station 说明 %s 包括哪些站点", "%s needs a --township or --station", c.Cell)
	}
	at, err := c.open()
	if err != nil {
		return err
	}
	all, err := at.cells(ctx)
	if err != nil {
		return at.noAnswer("cells", err)
	}
	if slices.ContainsFunc(all, func(x api.CellView) bool { return string(x.Cell) == c.Cell }) {
		return alerts.Mistakef("%s 这个名称已经用过（也可能是已合并的片区），不能再用。hive cells 列出所有片区；要往现有的片区里添加，请用 hive cells move",
			"the name %s is taken, perhaps by a cell that was merged: names are not used twice. hive cells lists all; hive cells move adds to an existing one", c.Cell)
	}
	list, err := fetchStations(ctx, at.get)
	if err != nil {
		return at.noAnswer("stations", err)
	}
	stations, unknownStation := list.ids(c.Stations)
	founders, unknownFounder := list.ids(c.Founders)
	if err := errors.Join(unknownStation, unknownFounder); err != nil {
		return err
	}
	if n := c.size(all, list, stations); n < minStations {
		fmt.Fprintln(to.err, say("%s 只有 %d 个站点。少于 %d 个时，投票站点一停，记录就会中断。小乡镇最好并入相邻的片区（hive cells move）。",
			"%s has %d stations: with fewer than %d its record stops whenever a voter is off. A small township is better off in a neighbour's cell (hive cells move).", c.Cell, n, minStations))
	}
	err = c.changeDirectory(ctx, to, "/v1/cells", api.ChangeCellRequest{
		ID: uuid.NewString(), Cell: alerts.CellID(c.Cell), Townships: c.Townships, Stations: stations, Founders: founders, Voters: c.Voters,
	}, say("已建立片区 %s", "cell %s is formed", c.Cell))
	if p := (*api.Problem)(nil); errors.As(err, &p) && len(c.Founders) == 0 && (p.Code == string(alerts.NotOpen) || p.Code == "too_few_stations") {
		return alerts.Mistakef("%.0[1]s没有建立片区 %[2]s：它在线的站点不够。请用 hive stations 核对乡镇名称和设备，先装好并开启设备。在此之前，该乡镇仍由现在的片区负责",
			"%[1]v. Check the township's name and boxes with hive stations, and install and start the boxes before you form %[2]s; until then its present cell serves it", err, c.Cell)
	}
	return err
}

// minStations is the least number of stations at which a cell still has a majority when one of them is off.
const minStations = 3

// size counts the new cell's stations, as far as the asked station knows them.
func (c cellsFormCmd) size(all []api.CellView, list stationList, named []alerts.StationID) (n int) {
	townships := map[alerts.StationID]string{}
	for _, s := range list.all {
		townships[s.ID] = s.Township
	}
	for _, x := range all {
		for _, s := range x.Stations {
			if slices.Contains(named, s) || slices.Contains(c.Townships, townships[s]) {
				n++
			}
		}
	}
	return n
}

type cellsMoveCmd struct {
	sessionFlags `embed:""`
	To           string   `required:"" help:"The cell to move them to."`
	Townships    []string `name:"township" help:"A township, with its stations and open incidents; may be repeated."`
	Stations     []string `name:"station" help:"A single station; may be repeated."`
}

func (c cellsMoveCmd) Run(ctx context.Context, to console) error {
	if len(c.Townships)+len(c.Stations) == 0 {
		return alerts.Mistakef("没有说要把什么划入 %s，请用 --township 或 --station", "nothing to move to %s: use --township or --station", c.To)
	}
	at, err := c.open()
	if err != nil {
		return err
	}
	all, err := at.cells(ctx)
	if err != nil {
		return at.noAnswer("cells", err)
	}
	var known []alerts.CellID
	for _, x := range all {
		if x.Into == "" {
			known = append(known, x.Cell)
		}
	}
	if !slices.Contains(known, alerts.CellID(c.To)) {
		return alerts.Mistakef("没有片区 %s，现有：%s（hive cells form 可以新建）", "there is no cell %s; there are %s (hive cells form adds one)", c.To, joined(known))
	}
	change := api.ChangeCellRequest{ID: uuid.NewString(), Cell: alerts.CellID(c.To), Townships: c.Townships}
	if change.Stations, err = at.stationIDs(ctx, c.Stations); err != nil {
		return err
	}
	return c.changeDirectory(ctx, to, "/v1/cells", change, say("%s 已划入 %s", "%s moved to %s", joined(slices.Concat(c.Townships, c.Stations)), c.To))
}

type cellsMergeCmd struct {
	sessionFlags `embed:""`
	Cell         string `arg:"" help:"The cell to merge. It no longer exists afterwards."`
	Into         string `required:"" help:"The cell that gets its townships, stations and open incidents."`
}

func (c cellsMergeCmd) Run(ctx context.Context, to console) error {
	merge := api.MergeCellRequest{ID: uuid.NewString(), Into: alerts.CellID(c.Into)}
	return c.changeDirectory(ctx, to, "/v1/cells/"+c.Cell+"/merge", merge, say("片区 %s 已并入 %s", "cell %s is merged into %s", c.Cell, c.Into))
}

// cells fetches the county's cells.
func (c *remote) cells(ctx context.Context) ([]api.CellView, error) {
	var all api.CellsResponse
	err := c.get(ctx, "/v1/cells", &all)
	return all.Cells, err
}

// changeDirectory posts one change of the county's cells and waits until it is recorded.
func (b sessionFlags) changeDirectory(ctx context.Context, to console, path string, form any, done string) error {
	ctx, cancel := context.WithTimeout(ctx, recordTimeout+statusWait)
	defer cancel()
	c, err := b.signInForChange(ctx, to)
	if err != nil {
		return err
	}
	var t api.Submitted
	if err := c.post(ctx, path, form, &t); err != nil {
		return err
	}
	if !t.Kept.Recorded {
		return alerts.Mistakef("%s 内没有写入记录，可能是连不上主片区的主站点。更改已保存，写入记录后就生效，届时可用 hive cells 查看",
			"not recorded within %s: the home cell may have no reachable leader. The change is kept and takes effect once it is recorded; hive cells shows it then", recordTimeout)
	}
	fmt.Fprintln(to.out, say("%s：已写入记录，第 %d 条。各站几秒内跟上，未结束的警情随之转移；可用 hive status 查看。",
		"%s: on the record as entry %d. Stations follow within seconds, and open incidents migrate; hive status shows it.", done, t.Kept.Index))
	return nil
}
