package web

import (
	"context"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rounds"
	"hivemesh/node/internal/incident/intake"
	"hivemesh/node/internal/office/territoryfile"
)

// Territory is the county's territory as maps draw it.
type Territory struct {
	Version   uint64     `json:"version" doc:"0: from the station's own file"`
	Grids     []Grid     `json:"grids"`
	Landmarks []Landmark `json:"landmarks" doc:"named places; hydrants, defibrillators and ponds without a name of their own are only counted"`
	Outlines  []Outline  `json:"outlines" doc:"of all areas that have one, largest first"`
	Note      string     `json:"note"` // says that positions are schematic

	Nearby map[alerts.NearbyKind]int `json:"nearby,omitempty" doc:"how many hydrants (hydrant), ponds (pond) and defibrillators (aed) there are"`

	Streets []Street `json:"streets,omitempty"`

	Townships []alerts.Coded `json:"townships,omitempty" doc:"with or without an outline"`

	Named []alerts.Coded `json:"named,omitempty" doc:"the other areas that a place can name: villages that are divided or have no position, and grids without a border"`

	Unplaced []unplacedVillage `json:"unplaced,omitempty" doc:"those of named that are villages without a position"`

	Former []alerts.Coded `json:"former,omitempty" doc:"areas that only earlier versions had; incidents from then still name them"`
}

// Grid is a grid (网格) with a border, or a village that has none such: its centre, and the radius in metres that covers it.
type Grid struct {
	ID       string       `json:"id"`
	Name     string       `json:"name"`
	Township string       `json:"township"`
	Village  string       `json:"village,omitempty"`
	Place    alerts.Point `json:"place"`
	Radius   float64      `json:"radius"`

	Borderless bool `json:"borderless,omitempty" doc:"a village of which only the position is known; its radius is a guess"`
}

type unplacedVillage struct {
	ID       string `json:"id"`
	Township string `json:"township"`
}

// Street is a street of a village.
type Street struct {
	ID      string   `json:"id"`
	Name    string   `json:"name" doc:"without that of its village"`
	Village string   `json:"village" doc:"its name"`
	Grids   []string `json:"grids" doc:"ids of all grids of its village"`
}

func streetsView(t *alerts.Territory) (out []Street) {
	grids := map[*alerts.Area][]string{}
	for k := range t.Areas {
		if g := &t.Areas[k]; g.Kind == alerts.AreaGrid || t.Undivided(g) {
			grids[t.VillageAround(g)] = append(grids[t.VillageAround(g)], g.ID)
		}
	}
	for k := range t.Areas {
		if a := &t.Areas[k]; a.Kind == alerts.AreaStreet && t.VillageAround(a) != nil {
			out = append(out, Street{a.ID, t.StreetName(a), t.VillageAround(a).Name, emptyIfNil(grids[t.VillageAround(a)])})
		}
	}
	return out
}

// Landmark is a named place that people use to describe where something is.
type Landmark struct {
	Name  string       `json:"name"`
	Kind  string       `json:"kind,omitempty"` // school, road, bridge …
	Place alerts.Point `json:"place"`
}

// Outline is the boundary of an area.
type Outline struct {
	ID    string          `json:"id"`
	Name  string          `json:"name"`
	Kind  alerts.AreaKind `json:"kind" enum:"county,township,village,grid,street"`
	Rings [][][2]float64  `json:"rings" doc:"rings of all polygons, including holes; longitude and latitude in WGS-84"`
}

// territoryView converts the territory for maps.
func territoryView(t *alerts.Territory) Territory {
	out := Territory{Version: t.Version, Grids: []Grid{}, Landmarks: []Landmark{}, Outlines: []Outline{}, Note: t.Note}
	for k := range t.Areas {
		a := &t.Areas[k]
		switch village := t.VillageAround(a); {
		case t.Undivided(a) && a.Centre != nil:
			g := Grid{ID: a.ID, Name: a.Name, Township: t.TownshipOf(a), Place: *a.Centre, Radius: t.Circle(a).Radius, Borderless: !a.Bordered()}
			if village != a {
				g.Village = village.Name
			}
			out.Grids = append(out.Grids, g)
		case village != nil && a.Kind != alerts.AreaStreet:
			name := rounds.NameOf(t, a)
			out.Named = append(out.Named, alerts.Coded{ID: a.ID, Name: alerts.Text{Zh: name, En: name}})
			if a == village && t.Undivided(a) {
				out.Unplaced = append(out.Unplaced, unplacedVillage{a.ID, t.TownshipOf(a)})
			}
		}
		if a.Kind == alerts.AreaTownship {
			out.Townships = append(out.Townships, alerts.Coded{ID: a.ID, Name: alerts.Text{Zh: a.Name, En: a.Name}})
		}
		if o := (Outline{ID: a.ID, Name: a.Name, Kind: a.Kind, Rings: ringsOf(a)}); len(o.Rings) > 0 {
			out.Outlines = append(out.Outlines, o)
		}
	}
	out.Streets, out.Nearby = streetsView(t), map[alerts.NearbyKind]int{}
	for _, m := range t.Landmarks {
		if kind := m.NearbyKind(); kind != "" {
			out.Nearby[kind]++
		}
	}
	for _, m := range t.NamedPlaces() {
		out.Landmarks = append(out.Landmarks, Landmark{Name: m.Name, Kind: m.Kind, Place: m.Point})
	}
	return out
}

func ringsOf(a *alerts.Area) (out [][][2]float64) {
	for _, ring := range territoryfile.Border(a) {
		line := make([][2]float64, len(ring))
		for k, p := range ring {
			line[k] = [2]float64{p.Lon, p.Lat}
		}
		out = append(out, line)
	}
	return out
}

const setTerritoryDoc = "Requires an admin at a police post or centre. The territory as GeoJSON: areas (county, township, village, grid, " +
	"street) as polygons or as points with a radius, and landmarks. It replaces the whole territory. `version` " +
	"is the version that it was edited from; if another one is in force, the answer is 409." + lossesDoc

func (s *configServer) setTerritory(ctx context.Context, c *call, in *setConfigInput) (*submittedOutput, error) {
	return s.setConfig(ctx, c, in, alerts.KindTerritorySet, "/v1/territory")
}

func (s *configServer) territoryText(context.Context, *call, *struct{}) (*configOutput, error) {
	return s.configText(alerts.KindTerritorySet), nil
}

type gridsOutput struct{ Body Territory }

func (s *configServer) grids(context.Context, *call, *struct{}) (*gridsOutput, error) {
	out := &gridsOutput{Body: territoryView(s.county.Territory())}
	out.Body.Former = s.changes.FormerNames(alerts.KindTerritorySet)
	return out, nil
}

// namedArea is one name of the county's tree.
type namedArea struct {
	ID       string             `json:"id"`
	Name     string             `json:"name" doc:"a street's is without that of its village"`
	Kind     alerts.AreaKind    `json:"kind" enum:"county,township,village,grid,street" doc:"village also for one that the territory keeps as a grid"`
	Parent   string             `json:"parent,omitempty"`
	Border   bool               `json:"border,omitempty" doc:"it has an outline, or a centre and a radius"`
	Place    *alerts.Point      `json:"place,omitempty" doc:"of a village; without one, alarms cannot find its people"`
	Stations []alerts.StationID `json:"stations,omitempty" doc:"a village's entries in the list of stations, with or without a box"`
}

type areasOutput struct {
	Body struct {
		Version uint64      `json:"version" doc:"of the territory"`
		Areas   []namedArea `json:"areas"`
		Own     []string    `json:"own,omitempty" doc:"the villages in which the caller works; her small matters belong to the first"`
	}
}

func (s *configServer) areas(_ context.Context, c *call, _ *struct{}) (*areasOutput, error) {
	t, out := s.county.Territory(), &areasOutput{}
	out.Body.Version, out.Body.Areas = t.Version, make([]namedArea, len(t.Areas))
	for k := range t.Areas {
		a := &t.Areas[k]
		n := namedArea{ID: a.ID, Name: a.Name, Kind: a.Kind, Parent: a.Parent, Border: a.Bordered() && !a.OnlyNamed()}
		if t.IsVillage(a) {
			n.Kind, n.Place, n.Stations = alerts.AreaVillage, a.Centre, t.StationsOf(a)
		} else if a.Kind == alerts.AreaStreet {
			n.Name = t.StreetName(a)
		}
		out.Body.Areas[k] = n
	}
	for _, village := range intake.OwnVillages(t, c.who.Subject) {
		out.Body.Own = append(out.Body.Own, village.ID)
	}
	return out, nil
}

// areaChanger is a StationList that also changes grids and streets. Another program's need not.
type areaChanger interface {
	// ChangeArea returns the text of t with the change, or an alerts.Mistake.
	ChangeArea(t *alerts.Territory, c api.ChangeAreaRequest) ([]byte, error)
}

type changeAreaInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Body   api.ChangeAreaRequest
}

func (s *configServer) changeArea(ctx context.Context, c *call, in *changeAreaInput) (*submittedOutput, error) {
	if err := s.county.Rules().May(c.who.Subject, alerts.Action(alerts.KindTerritorySet), nil); err != nil {
		return nil, err
	}
	t := s.county.Territory()
	if in.Body.Version != t.Version {
		return nil, &api.Refusal{Incident: alerts.DirectoryID, Code: alerts.Stale, Reason: "the territory has changed; read it again"}
	}
	list, ok := s.list.(areaChanger)
	if !ok {
		return nil, listProblem(api.ErrNoSuchList)
	}
	text, err := list.ChangeArea(t, in.Body)
	if err != nil {
		return nil, api.ProblemOf(http.StatusUnprocessableEntity, "invalid", err).At("body")
	}
	set := &setConfigInput{in.Prefer, api.SetConfigRequest{ID: in.Body.ID, Text: string(text)}}
	if in.Body.Accept {
		lost, _ := s.configLosses(c, alerts.KindTerritorySet, set.Body.Text) // setTerritory meets the same error
		set.Body.Confirm = lost.Confirm
	}
	return s.setTerritory(ctx, c, set)
}
