package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

type stationsCmd struct {
	List    stationsListCmd    `cmd:"" default:"withargs" help:"List the county's villages and stations, with or without a box."`
	Add     stationsAddCmd     `cmd:"" help:"Add a village or station; its box can come later."`
	Correct stationsCorrectCmd `cmd:"" help:"Correct the name, township, kind or place of a village or station."`
	Remove  stationsRemoveCmd  `cmd:"" help:"Remove a village or station that has no box."`
	Pair    stationsPairCmd    `cmd:"" help:"Pair the box that shows a code with a village or station that has no box."`
	Import  stationsImportCmd  `cmd:"" help:"Add and correct villages and stations from a spreadsheet."`
	Export  stationsExportCmd  `cmd:"" help:"Export all villages and stations to a spreadsheet that can be imported again."`

	TestModem stationsTestModemCmd `cmd:"" help:"Test a station's modem step by step, with the phone in your hand."`
}

type stationsListCmd struct {
	sessionFlags `embed:""`
	jsonFlag
}

func (c stationsListCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	var all api.StationsResponse
	if err := at.get(ctx, "/v1/stations", &all); err != nil {
		return err
	}
	rows := [][]string{{say("编号", "id"), say("名称", "name"), say("乡镇", "township"), say("类型", "kind"), say("位置", "place"), say("设备", "box")}}
	for k, s := range slices.Concat(all.Stations, all.Planned) {
		place, box := "-", say("未安装", "none")
		if s.Place != nil {
			place = fmt.Sprintf("%.5f,%.5f", s.Place.Lon, s.Place.Lat)
		}
		if s.Alive {
			box = say("在线", "alive")
		} else if k < len(all.Stations) {
			box = say("失联", "down")
		}
		rows = append(rows, []string{string(s.ID), s.Name, s.Township, inLanguage(s.Kind.Name()), place, box})
	}
	return c.print(to, all, func() { table(to.out, rows) })
}

type datumFlag struct {
	Datum string `help:"The datum of the coordinates: gcj02 or 高德, bd09 or 百度, wgs84 or gps. Required with coordinates." placeholder:"DATUM"`
}

// listedFlags describe a village or station.
type listedFlags struct {
	datumFlag `embed:""`
	Township  *string `help:"Its township, such as 韩村镇."`
	Kind      string  `help:"Its kind: village, enterprise, school, hospital, checkpoint, market, police_post, township_centre, county_centre or mobile; for a new one, by default what its name suggests."`
	Place     string  `help:"Its longitude and latitude, such as 116.52323,39.32811." placeholder:"LON,LAT"`
}

func (f listedFlags) request(do, station, name string) api.ChangeStationRequest {
	return api.ChangeStationRequest{
		Do: do, Station: alerts.StationID(station), Name: name, Kind: alerts.StationKind(f.Kind), Township: f.Township, Place: f.Place, Datum: alerts.Datum(f.Datum),
	}
}

type stationsAddCmd struct {
	sessionFlags `embed:""`
	listedFlags  `embed:""`
	Name         string `arg:"" help:"Its name, such as 南石村."`
	ID           string `help:"Its id, such as its official code; by default one is generated."`
}

func (c stationsAddCmd) Run(ctx context.Context, to console) error {
	return c.changeStation(ctx, to, lossFlags{}, c.request(api.AddStation, c.ID, c.Name))
}

// stationArg names the station that a command changes.
type stationArg struct {
	Station string `arg:"" help:"Its id, its name, or township and name, such as 韩村镇南石村."`
	Yes     bool   `help:"Accept what the change removes. Without this flag, the command asks at a terminal and fails in a script."`
}

type stationsCorrectCmd struct {
	sessionFlags `embed:""`
	stationArg   `embed:""`
	listedFlags  `embed:""`
	Name         string `help:"Its new name."`
}

func (c stationsCorrectCmd) Run(ctx context.Context, to console) error {
	return c.changeStation(ctx, to, lossFlags{Yes: c.Yes}, c.request(api.CorrectStation, c.Station, c.Name))
}

type stationsRemoveCmd struct {
	sessionFlags `embed:""`
	stationArg   `embed:""`
}

func (c stationsRemoveCmd) Run(ctx context.Context, to console) error {
	return c.changeStation(ctx, to, lossFlags{Yes: c.Yes}, api.ChangeStationRequest{Do: api.RemoveStation, Station: alerts.StationID(c.Station)})
}

func (b sessionFlags) changeStation(ctx context.Context, to console, losses lossFlags, change api.ChangeStationRequest) error {
	var at *remote
	var err error
	if change.Do == api.AddStation {
		at, err = b.signIn(ctx)
	} else {
		at, change.Station, err = b.signInFor(ctx, string(change.Station))
	}
	if err != nil {
		return err
	}
	var done api.StationChanged
	send := func() error {
		ctx, cancel := context.WithTimeout(ctx, peopleTimeout)
		defer cancel()
		return at.post(ctx, "/v1/stations", change, &done)
	}
	change.ID = uuid.NewString()
	at.announceChange(ctx, to)
	err = send()
	if p := (*api.Problem)(nil); errors.As(err, &p) && p.Code == api.CodeTakesAway {
		if err := losses.accept(to, p.Losses); err != nil {
			return err
		}
		change.Confirm = p.Confirm
		err = send()
	}
	if err != nil {
		return at.explainList(err)
	}
	did := map[string]string{api.AddStation: say("已添加", "added"), api.CorrectStation: say("已更正", "corrected"), api.RemoveStation: say("已删除", "removed")}[change.Do]
	if !done.Recorded {
		did = whenInForce(false)
	}
	_, err = fmt.Fprintln(to.out, asLine(say("%s（%s）：%s", "%s (%s): %s", done.Station.Name, done.Station.ID, did)))
	for _, w := range done.Warnings {
		if err == nil {
			_, err = fmt.Fprintln(to.out, asLine(say("请留意：%s", "note: %s", inLanguage(w))))
		}
	}
	return err
}

type stationsImportCmd struct {
	sessionFlags `embed:""`
	listFlags    `embed:""`
	datumFlag    `embed:""`
	File         string `arg:"" type:"existingfile" help:"The list: a workbook (xlsx, xls, et) or a CSV file."`
}

func (stationsImportCmd) Help() string {
	return `The list needs a column of names, and may have townships, kinds, ids and coordinates. A row corrects the station with its id,
or with its name and township; any other row adds one. A missing row, column or cell changes nothing.`
}

func (c stationsImportCmd) Run(ctx context.Context, to console) error {
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	return c.importList(ctx, to, at, listJob{
		kind: "stations", rows: alerts.Text{Zh: "行", En: "rows"}, path: c.File, choices: api.ListChoices{Datum: c.Datum},
	})
}

type stationsExportCmd struct {
	sessionFlags `embed:""`
	Out          string `help:"Write to this file instead of standard output; a workbook if its name ends in .xlsx." placeholder:"FILE"`
}

func (c stationsExportCmd) Run(ctx context.Context, to console) error {
	ctx, cancel := context.WithTimeout(ctx, peopleTimeout)
	defer cancel()
	at, err := c.signIn(ctx)
	if err != nil {
		return err
	}
	path, file := "/v1/lists/stations.csv", []byte(nil)
	if strings.EqualFold(filepath.Ext(c.Out), ".xlsx") {
		path = "/v1/lists/stations.xlsx"
	}
	if err := at.client().Get(ctx, path, &file); err != nil {
		return at.explainList(err)
	}
	if c.Out != "" {
		return os.WriteFile(c.Out, file, fileMode)
	}
	_, err = to.file().Write(file)
	return err
}
