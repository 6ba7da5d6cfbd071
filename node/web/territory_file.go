package web

import (
	"context"
	"errors"
	"io"
	"net/http"
	"path"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/office/territoryfile"
)

const previewTerritoryDoc = "Requires an admin at a police post or centre, and changes nothing. A form (multipart/form-data) with one `file`: GeoJSON, a zipped " +
	"shapefile, KML, KMZ or an OpenStreetMap extract. The answer says what is wrong with it and what would change. " +
	"Send its `text` to POST /v1/territory/check to learn what people would lose, and to POST /v1/territory to put it in force."

// territoryFileServer says what a file of areas would make of the territory.
type territoryFileServer struct {
	county County
	homes  homes
	turn   chan struct{} // one file at a time: reading takes many times its size in memory
}

func newTerritoryFileServer(p *parts) *territoryFileServer {
	return &territoryFileServer{county: p.county, homes: p.homes, turn: make(chan struct{}, 1)}
}

func (s *territoryFileServer) routes(r *router) {
	op := post("/v1/territory/preview", "preview-territory", "Say what a file of areas would make of the territory", 200, "county")
	op.Description, op.MaxBodyBytes = previewTerritoryDoc, territoryfile.MaxFile+maxEventBody
	add(r, signedIn, op, s.preview)
	r.api.OpenAPI().Paths[op.Path].Post.RequestBody = &huma.RequestBody{ // after registration, or huma would parse the body
		Required: true,
		Content: map[string]*huma.MediaType{"multipart/form-data": {Schema: &huma.Schema{
			Type: huma.TypeObject, Required: []string{"file"}, Properties: map[string]*huma.Schema{"file": {Type: huma.TypeString, Format: "binary"}},
		}}},
	}
}

// territoryFileInput has no body field: the file is read only once it is known who sends it.
type territoryFileInput struct {
	Name   string            `query:"name" maxLength:"200" doc:"the field with each area's name. Whatever is left out is guessed"`
	Code   string            `query:"code" maxLength:"200" doc:"the field with its code; -: none"`
	Level  string            `query:"level" maxLength:"200" doc:"the field with its level; -: none"`
	Parent string            `query:"parent" maxLength:"200" doc:"the field with the name or code of the area around it; -: none"`
	Kind   alerts.AreaKind   `query:"kind" enum:"county,township,village,grid,street" doc:"the level of all areas"`
	Datum  alerts.Datum      `query:"datum" enum:"wgs84,gcj02,bd09"`
	Mode   api.TerritoryMode `query:"mode" enum:"add,replace" doc:"add keeps the areas that the file does not have"`
	Nearby string            `query:"nearby" enum:"-,any,hydrant,pond,aed" doc:"read the file for hydrants, ponds and defibrillators: any tells them apart, a kind takes all as that; -: read it for areas"`
	ctx    huma.Context
}

// Resolve implements huma.Resolver.
func (in *territoryFileInput) Resolve(ctx huma.Context) []error {
	in.ctx = ctx
	return nil
}

type territoryPreviewOutput struct{ Body *api.TerritoryPreview }

func (s *territoryFileServer) preview(ctx context.Context, c *call, in *territoryFileInput) (*territoryPreviewOutput, error) {
	if err := s.county.Rules().May(c.who.Subject, alerts.Action(alerts.KindTerritorySet), nil); err != nil {
		return nil, err
	}
	name, file, err := in.file()
	if err != nil {
		return nil, err
	}
	select {
	case s.turn <- struct{}{}:
		defer func() { <-s.turn }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	choices := api.TerritoryChoices{Name: in.Name, Code: in.Code, Level: in.Level, Parent: in.Parent, Kind: in.Kind, Datum: in.Datum, Mode: in.Mode, Nearby: in.Nearby}
	p, err := territoryfile.Preview(s.known(), name, file, choices)
	if err != nil {
		return nil, api.ProblemOf(http.StatusUnprocessableEntity, "bad_paper", err).At("body.file")
	}
	return &territoryPreviewOutput{p}, nil
}

func (s *territoryFileServer) known() territoryfile.County {
	c := territoryfile.County{Territory: s.county.Territory(), Person: func(id alerts.PersonID) bool {
		_, known := s.county.Person(id)
		return known
	}}
	for _, st := range s.homes.members.Stations() {
		if st.Format > 0 && st.Format < alerts.FormatNearby {
			c.Older = append(c.Older, st.Name)
		}
	}
	for _, st := range s.homes.all() {
		c.Stations = append(c.Stations, territoryfile.Station{Name: st.Name, Township: st.Township, Place: st.Place, Kind: st.Kind})
	}
	return c
}

// file reads the first part of the form.
func (in *territoryFileInput) file() (name string, content []byte, err error) {
	r, _ := humago.Unwrap(in.ctx)
	parts, err := r.MultipartReader()
	if err != nil {
		return "", nil, api.NewProblem(http.StatusUnsupportedMediaType, "not_a_form", "send the file as a form", "use multipart/form-data, with one file").At("header.Content-Type")
	}
	_ = in.ctx.SetReadDeadline(time.Now().Add(mapBodyTime)) // not every connection has deadlines
	part, err := parts.NextPart()
	if err == nil {
		content, err = io.ReadAll(io.LimitReader(part, territoryfile.MaxFile+1))
	}
	if long := (*http.MaxBytesError)(nil); errors.As(err, &long) || len(content) > territoryfile.MaxFile {
		return "", nil, api.ProblemOf(http.StatusRequestEntityTooLarge, "too_large", territoryfile.TooLarge())
	}
	if err != nil {
		return "", nil, api.ProblemOf(http.StatusBadRequest, "malformed", alerts.Mistakef("文件没有传完，请再试一次", "the upload was incomplete; send it again"))
	}
	return path.Base(strings.ReplaceAll(part.FileName(), `\`, "/")), content, nil
}
