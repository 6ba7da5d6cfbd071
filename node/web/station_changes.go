package web

import (
	"context"
	"errors"
	"io"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

const changeStationDoc = "Requires an admin at a police post or centre. It waits a few seconds for the record. A change that takes " +
	"something away is refused with 409 `takes_away`, which lists the `losses`; send it again with that answer's `confirm` to accept them."

// StationList changes and exports the county's villages and stations.
type StationList interface {
	// ChangeStation returns an alerts.Mistake for what the clerk can mend, and *api.UnconfirmedError.
	ChangeStation(ctx context.Context, by alerts.Subject, c api.ChangeStationRequest) (api.StationChanged, error)
	StationTable() sheet.Table
}

type stationListServer struct{ list StationList } // list may be nil

func (s stationListServer) routes(r *router) {
	add(r, signedIn, withDoc(post("/v1/stations", "change-station", "Add, correct or remove a village or station", 200, "county"), changeStationDoc), s.change)
	workbook := func(w io.Writer, t sheet.Table) error { return sheet.Workbook(w, t) }
	add(r, signedIn, get("/v1/lists/stations.csv", "export-stations-csv", "Export villages and stations as CSV", "county"), s.export("stations.csv", csvType, sheet.CSV))
	add(r, signedIn, get("/v1/lists/stations.xlsx", "export-stations-xlsx", "Export villages and stations as a workbook", "county"), s.export("stations.xlsx", xlsxType, workbook))
}

type changeStationInput struct{ Body api.ChangeStationRequest }

type changeStationOutput struct{ Body api.StationChanged }

func (s stationListServer) change(ctx context.Context, c *call, in *changeStationInput) (*changeStationOutput, error) {
	if err := mayChangePeople(c.who); err != nil {
		return nil, api.ProblemOf(http.StatusForbidden, problemOf(err).Code,
			alerts.Mistakef("只有管理员可以更改村庄站点，并且要在派出所或指挥中心的站点上操作。", "only an admin may change villages and stations, at a police post or centre"))
	}
	if s.list == nil {
		return nil, listProblem(api.ErrNoSuchList)
	}
	changed, err := s.list.ChangeStation(ctx, c.who.Subject, in.Body)
	var unconfirmed *api.UnconfirmedError
	var mistake *alerts.Mistake
	switch {
	case errors.As(err, &unconfirmed):
		return nil, lossesProblem(unconfirmed.ConfigLosses).At("body.confirm")
	case errors.Is(err, api.ErrStationChanged):
		return nil, api.ProblemOf(http.StatusConflict, "list_changed", err).At("body.was")
	case errors.As(err, &mistake) && !errors.Is(err, api.ErrEarlierPending):
		return nil, api.ProblemOf(http.StatusUnprocessableEntity, "invalid", err).At("body")
	}
	return &changeStationOutput{changed}, err
}

func (s stationListServer) export(name, of string, write func(io.Writer, sheet.Table) error) func(context.Context, *call, *struct{}) (*fileOutput, error) {
	return func(context.Context, *call, *struct{}) (*fileOutput, error) {
		if s.list == nil {
			return nil, listProblem(api.ErrNoSuchList)
		}
		return newFile(name, of, func(w io.Writer) error { return write(w, s.list.StationTable()) })
	}
}
