package web

import (
	"context"
	"net/http"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// cellServer shows and changes cells.
type cellServer struct {
	county    County
	decisions *decisions
}

func newCellServer(p *parts) *cellServer {
	return &cellServer{county: p.county, decisions: p.decisions}
}

func (s *cellServer) routes(r *router) {
	add(r, anyone, get("/v1/cells", "list-cells", "List cells", "county"), s.cells)
	form := post("/v1/cells", "change-cell", "Create a cell, or add townships and stations to it", 202, "county")
	form.Description = cellsDoc
	add(r, signedIn, form, s.changeCell)
	merge := post("/v1/cells/{cell}/merge", "merge-cell", "Merge a cell into another", 202, "county")
	merge.Description = mergeDoc
	add(r, signedIn, merge, s.mergeCell)
	add(r, signedIn, post("/v1/stations/{station}/cell", "place-station", "Assign a station to a cell", 202, "county"), s.placeStation)
}

type cellsOutput struct{ Body api.CellsResponse }

func (s *cellServer) cells(context.Context, *call, *struct{}) (*cellsOutput, error) {
	out := &cellsOutput{}
	out.Body.Cells = s.county.CellViews()
	return out, nil
}

const (
	cellsDoc = "Requires an admin at a police post or centre. An unknown name creates a cell. The townships and stations listed are moved to it, " +
		"with their open incidents; stations in those townships move too, other stations stay. The change applies " +
		"to the directory as this station has it: `saw` is not needed. If another change was recorded " +
		"first, the answer is 409."
	mergeDoc = "Requires an admin at a police post or centre. Townships, stations and open incidents move to the other cell; then the " +
		"record is sealed and kept as history. The home cell cannot be merged into another."
)

type changeCellInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   api.ChangeCellRequest
}

func (s *cellServer) changeCell(ctx context.Context, c *call, in *changeCellInput) (*submittedOutput, error) {
	b := in.Body
	return s.decisions.govern(ctx, c, in.Prefer, b.ID, &alerts.CellChanged{
		Cell: b.Cell, Townships: b.Townships, Stations: b.Stations, Founders: b.Founders, Voters: b.Voters,
	})
}

type mergeCellInput struct {
	Cell   alerts.CellID `path:"cell" maxLength:"63"`
	Prefer string        `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   api.MergeCellRequest
}

func (s *cellServer) mergeCell(ctx context.Context, c *call, in *mergeCellInput) (*submittedOutput, error) {
	if err := knownCell(s.county, in.Cell); err != nil {
		return nil, err.At("path.cell")
	}
	if err := knownCell(s.county, in.Body.Into); err != nil {
		return nil, err.At("body.into")
	}
	return s.decisions.govern(ctx, c, in.Prefer, in.Body.ID, &alerts.CellChanged{Cell: in.Cell, Into: in.Body.Into})
}

type placeStationInput struct {
	Station alerts.StationID `path:"station" maxLength:"64"`
	Prefer  string           `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body    struct {
		ID   string        `json:"id,omitempty" maxLength:"64" doc:"client-generated id; a retry with the same id makes no second change"`
		Cell alerts.CellID `json:"cell" maxLength:"63"`
	}
}

func (s *cellServer) placeStation(ctx context.Context, c *call, in *placeStationInput) (*submittedOutput, error) {
	if err := knownCell(s.county, in.Body.Cell); err != nil {
		return nil, err.At("body.cell")
	}
	return s.decisions.govern(ctx, c, in.Prefer, in.Body.ID, &alerts.StationPlaced{Station: in.Station, Cell: in.Body.Cell})
}

// knownCell refuses a cell that does not exist or was merged into another.
func knownCell(county County, id alerts.CellID) *api.Problem {
	var known []string
	for _, c := range county.CellViews() {
		if c.Into == "" {
			known = append(known, string(c.Cell))
		}
	}
	if slices.Contains(known, string(id)) {
		return nil
	}
	p := api.NewProblem(http.StatusUnprocessableEntity, "unknown_cell", "the county has no such cell", "use one of the known cells")
	p.Known = known
	return p
}
