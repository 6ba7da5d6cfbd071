package web

import (
	"context"
	"net/http"
	"slices"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

type cellsOutput struct{ Body api.CellsResponse }

func (s *Server) cells(context.Context, *call, *struct{}) (*cellsOutput, error) {
	out := &cellsOutput{}
	out.Body.Cells = s.station.CellViews()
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

func (s *Server) changeCell(ctx context.Context, c *call, in *changeCellInput) (*submittedOutput, error) {
	b := in.Body
	return s.govern(ctx, c, in.Prefer, b.ID, &alerts.CellChanged{
		Cell: b.Cell, Townships: b.Townships, Stations: b.Stations, Founders: b.Founders, Voters: b.Voters,
	})
}

type mergeCellInput struct {
	Cell   alerts.CellID `path:"cell" maxLength:"63"`
	Prefer string        `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   api.MergeCellRequest
}

func (s *Server) mergeCell(ctx context.Context, c *call, in *mergeCellInput) (*submittedOutput, error) {
	if err := s.knownCell(in.Cell); err != nil {
		return nil, err.At("path.cell")
	}
	if err := s.knownCell(in.Body.Into); err != nil {
		return nil, err.At("body.into")
	}
	return s.govern(ctx, c, in.Prefer, in.Body.ID, &alerts.CellChanged{Cell: in.Cell, Into: in.Body.Into})
}

type placeStationInput struct {
	Station alerts.StationID `path:"station" maxLength:"64"`
	Prefer  string           `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body    struct {
		ID   string        `json:"id,omitempty" maxLength:"64" doc:"client-generated id; a retry with the same id makes no second change"`
		Cell alerts.CellID `json:"cell" maxLength:"63"`
	}
}

func (s *Server) placeStation(ctx context.Context, c *call, in *placeStationInput) (*submittedOutput, error) {
	if err := s.knownCell(in.Body.Cell); err != nil {
		return nil, err.At("body.cell")
	}
	return s.govern(ctx, c, in.Prefer, in.Body.ID, &alerts.StationPlaced{Station: in.Station, Cell: in.Body.Cell})
}

// govern submits a decision about the county itself: cells, rosters, desks.
func (s *Server) govern(ctx context.Context, c *call, prefer, id string, b alerts.Body) (*submittedOutput, error) {
	if err := s.station.Rules().May(c.who.Subject, alerts.Action(b.Kind()), nil); err != nil {
		return nil, err
	}
	if id == "" {
		id = uuid.NewString()
	}
	t, err := s.station.Govern(ctx, c.who.Subject, id, b)
	if err != nil {
		return nil, err
	}
	s.hub.TrackEvent(t, c.who.Person)
	out, err := s.respond(ctx, prefer, t)
	if out != nil {
		switch b.(type) {
		case *alerts.RosterPlanned:
			out.Location = "/v1/roster"
		case *alerts.DeskAsked, *alerts.DeskTaken:
			out.Location = "/v1/desks"
		default:
			out.Location = "/v1/cells"
		}
	}
	return out, err
}

// knownCell refuses a cell that does not exist or was merged into another.
func (s *Server) knownCell(id alerts.CellID) *api.Problem {
	var known []string
	for _, c := range s.station.CellViews() {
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
