package web

import (
	"context"
	"errors"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"os"
	"path"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/basemap"
)

const (
	mapPath = "/v1/map"
	// mapFileID is the operation that serves the map file. Screens request dozens of tiles at once, so it has no rate
	// limit.
	mapFileID = "get-map-file"
	// maxMapBody is the size limit of an uploaded map, with the form around it.
	maxMapBody = alerts.MaxMap + 1<<20
	// maxMapField is the size limit of a text field in that form.
	maxMapField = 4 << 10
	// mapBodyTime is how long the upload may take: 512 MB at 4 Mbit/s.
	mapBodyTime = 20 * time.Minute
	// maxMapReads bounds concurrent reads of the map file: enough for a dozen screens that open together, and few
	// enough that copying the file does not delay alarms.
	maxMapReads = 128
)

// Maps manages the county's base map.
type Maps interface {
	// BaseMap is the map in force; nil: none is.
	BaseMap() *api.MapView
	// OpenMap opens a map file that is complete at this station; otherwise the error wraps fs.ErrNotExist.
	OpenMap(alerts.Hash) (*os.File, error)
	// NewMap starts an upload of files with a total size, or -1 if unknown. Errors: *MapError, ErrMapBusy.
	NewMap(size int64) (api.MapUpload, error)
}

// MapPreviews shows a base map to an admin before it is in force.
type MapPreviews interface {
	// CheckMap is Maps.NewMap for a preview.
	CheckMap(size int64) (api.MapCheck, error)
	// ConfirmMap puts the admin's preview in force. It fails with an *api.Problem if that is stale, or like Governor.Govern.
	ConfirmMap(ctx context.Context, by alerts.Subject, confirm string) (api.Submitted, error)
}

// mapServer serves and replaces the base map.
type mapServer struct {
	governor Governor
	maps     Maps
	previews MapPreviews // nil: this station makes none
	tracker  eventTracker

	mapReads mapReads
}

func newMapServer(p *parts) *mapServer {
	return &mapServer{governor: p.governor, maps: p.maps, previews: p.mapPreviews, tracker: p.tracker, mapReads: make(mapReads, maxMapReads)}
}

func (s *mapServer) routes(r *router) {
	show := get(mapPath, "get-map", "Get the county's base map", "county")
	show.Description = mapDoc
	add(r, anyone, show, s.baseMap)
	one := r.api.OpenAPI().Components.Schemas.Map()["MapInForce"].Properties // huma does not generate nullable references
	one["map"] = &huma.Schema{AnyOf: []*huma.Schema{one["map"], {Type: "null"}}, Description: "null: none is in force"}
	file := get(mapPath+"/{id}", mapFileID, "Download the base map file", "county")
	file.Description = mapFileDoc
	add(r, anyone, file, s.mapFile)
	r.api.OpenAPI().Paths[file.Path].Get.Responses["200"].Content = map[string]*huma.MediaType{
		mapType: {Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}}}
	set := post(mapPath, "set-map", "Replace the base map", 202, "county")
	set.Description, set.MaxBodyBytes = setMapDoc, maxMapBody
	add(r, signedIn, set, s.setMap)
	r.api.OpenAPI().Paths[mapPath].Post.RequestBody = mapForm() // set after registration, or huma would read and parse the body
	end := post(mapPath, "remove-map", "Remove the base map", 202, "county")
	end.Method, end.Description = http.MethodDelete, "Requires an admin at a police post or centre. Stations keep the file until the next change."
	add(r, signedIn, end, s.removeMap)
	s.previewRoutes(r)
}

type mapOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         api.MapInForce
}

const mapDoc = "One PMTiles file, stored at every station. null: none is in force, and screens only draw the county's outlines."

const mapFileDoc = "The PMTiles file. Supports range requests (RFC 9110) and never changes. 404 until this station has downloaded it."

const setMapDoc = "Requires an admin at a police post or centre. A form (multipart/form-data) with one PMTiles file, or with files that are converted to one: " +
	"GeoJSON, zipped shapefiles, KML, KMZ and extracts of OpenStreetMap. Layers come from their properties, or from file names such as roads.geojson or " +
	"水系.zip. Every station downloads the result. `credit` may be omitted if the files name their owner. A map of somewhere else, with garbled names, or " +
	"without a layer that screens draw is refused."

const mapType = "application/vnd.pmtiles"

// mapForm documents the form that setMap reads as a stream.
func mapForm() *huma.RequestBody {
	text := func(doc string, of ...any) *huma.Schema {
		return &huma.Schema{Type: huma.TypeString, Description: doc, Enum: of}
	}
	return &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{"multipart/form-data": {Schema: &huma.Schema{
		Type: huma.TypeObject, Required: []string{"file"},
		Properties: map[string]*huma.Schema{
			"title":  text("name of the map"),
			"credit": text("attribution, such as © OpenStreetMap contributors"),
			"datum":  text("coordinate system; default: what a file gives away, or else wgs84. PMTiles files: wgs84 or gcj02", "wgs84", "gcj02", "bd09"),
			"id":     text("client-generated id; a retry with the same id makes no second change"),
			"file":   {Type: huma.TypeArray, Items: &huma.Schema{Type: huma.TypeString, Format: "binary"}},
		},
	}}}}
}

func (s *mapServer) baseMap(context.Context, *call, *struct{}) (*mapOutput, error) {
	out := &mapOutput{CacheControl: "no-store"}
	out.Body.Map = s.maps.BaseMap()
	return out, nil
}

type mapFileInput struct {
	ID string `path:"id" pattern:"^[0-9a-f]{64}$"`
}

// mapReads is a semaphore for reads of the map file.
type mapReads chan struct{}

func (s *mapServer) mapFile(_ context.Context, _ *call, in *mapFileInput) (*huma.StreamResponse, error) {
	var id alerts.Hash
	if err := id.UnmarshalText([]byte(in.ID)); err != nil {
		return nil, mapNotHere()
	}
	f, err := s.maps.OpenMap(id)
	if errors.Is(err, os.ErrNotExist) {
		return nil, mapNotHere()
	}
	if err != nil {
		return nil, err
	}
	select {
	case s.mapReads <- struct{}{}:
	default:
		f.Close()
		p := api.NewProblem(http.StatusServiceUnavailable, "busy", "too many screens are loading the map", "retry in a moment").InChinese("正在加载地图的屏幕太多，请稍等再试")
		p.Header = http.Header{"Retry-After": {"1"}}
		return nil, p
	}
	return &huma.StreamResponse{Body: func(ctx huma.Context) {
		defer func() { <-s.mapReads }()
		defer f.Close()
		r, w := humago.Unwrap(ctx)
		w.Header().Set("Content-Type", mapType)
		w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
		w.Header().Set("ETag", `"`+in.ID+`"`)
		http.ServeContent(w, r, "", time.Time{}, f)
	}}, nil
}

func mapNotHere() *api.Problem {
	return api.NewProblem(http.StatusNotFound, "map_not_here", "this station does not have that map, or not yet",
		"see GET /v1/map for the map in force and whether it is here").At("path.id")
}

// setMapInput has no body field: huma would read the whole upload into memory.
type setMapInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	ctx    huma.Context
}

// Resolve implements huma.Resolver.
func (in *setMapInput) Resolve(ctx huma.Context) []error {
	in.ctx = ctx
	return nil
}

type setMapOutput struct {
	Applied  string `header:"Preference-Applied"`
	Location string `header:"Location"`
	Body     struct {
		api.Submitted
		Imported *basemap.Imported `json:"imported,omitempty" doc:"how the files were converted"`
	}
}

func (s *mapServer) setMap(ctx context.Context, c *call, in *setMapInput) (*setMapOutput, error) {
	r, err := admitMap(c, in.ctx)
	if err != nil {
		return nil, err
	}
	up, err := s.maps.NewMap(r.ContentLength)
	if err != nil {
		return nil, mapProblem(err)
	}
	defer up.Close()
	wish, id, err := readMapForm(r, up.Add)
	if err != nil {
		return nil, mapProblem(err)
	}
	t, imported, err := up.Set(ctx, c.who.Subject, id, wish)
	if err != nil {
		return nil, mapProblem(err)
	}
	kept, err := s.tracker.respondAt(ctx, c, in.Prefer, mapPath, t)
	if err != nil {
		return nil, err
	}
	out := &setMapOutput{Applied: kept.Applied, Location: kept.Location}
	out.Body.Submitted, out.Body.Imported = kept.Body, imported
	return out, nil
}

// admitMap lets an admin upload a map, with the time that it takes.
func admitMap(c *call, ctx huma.Context) (*http.Request, error) {
	if err := mayChangePeople(c.who); err != nil {
		return nil, aboutMaps(err)
	}
	if err := ctx.SetReadDeadline(time.Now().Add(mapBodyTime)); err != nil && !errors.Is(err, http.ErrNotSupported) {
		return nil, err
	}
	r, _ := humago.Unwrap(ctx)
	return r, nil
}

// readMapForm reads the form as a stream. Text fields may come before, between or after files.
func readMapForm(r *http.Request, addFile func(name string, from io.Reader) error) (wish api.MapSettings, id string, err error) {
	of, params, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if err != nil || of != "multipart/form-data" || params["boundary"] == "" {
		return wish, id, api.NewProblem(http.StatusUnsupportedMediaType, "not_a_form", "send the map's files as a form", "use multipart/form-data, with the files as file").At("header.Content-Type")
	}
	id = uuid.NewString()
	for parts := multipart.NewReader(r.Body, params["boundary"]); ; {
		p, err := parts.NextPart()
		if errors.Is(err, io.EOF) {
			return wish, id, nil
		}
		if err != nil {
			return wish, id, err
		}
		if p.FileName() != "" {
			if err := addFile(path.Base(strings.ReplaceAll(p.FileName(), `\`, "/")), p); err != nil {
				return wish, id, err
			}
			continue
		}
		b, err := io.ReadAll(io.LimitReader(p, maxMapField+1))
		if err != nil {
			return wish, id, err
		}
		if len(b) > maxMapField {
			return wish, id, api.NewProblem(http.StatusRequestEntityTooLarge, "too_large", "a text field is larger than "+byteSize(maxMapField), "shorten it; send a file with its file name").At("body")
		}
		switch text := strings.TrimSpace(string(b)); p.FormName() {
		case "title":
			wish.Title = text
		case "credit":
			wish.Credit = text
		case "datum":
			wish.Datum = alerts.Datum(text)
		case "id":
			id = text
		default:
			return wish, id, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "unknown form field", "known are title, credit, datum, id and file").At("body")
		}
	}
}

type removeMapInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
}

func (s *mapServer) removeMap(ctx context.Context, c *call, in *removeMapInput) (*submittedOutput, error) {
	if err := mayChangePeople(c.who); err != nil {
		return nil, aboutMaps(err)
	}
	if s.maps.BaseMap() == nil {
		return nil, api.NewProblem(http.StatusNotFound, "no_map", "no base map is in force", "there is nothing to remove")
	}
	t, err := s.governor.Govern(ctx, c.who.Subject, uuid.NewString(), &alerts.MapSet{})
	if err != nil {
		return nil, err
	}
	return s.tracker.respondAt(ctx, c, in.Prefer, mapPath, t)
}

// aboutMaps rewords an error of mayChangePeople: the same people may change maps.
func aboutMaps(err error) error {
	if p := (*api.Problem)(nil); errors.As(err, &p) {
		said := *p
		said.Detail, said.Zh = "only an admin may replace the base map, at a police post or centre", "只有管理员在派出所或中心才能更换底图"
		return &said
	}
	return err
}

// mapProblem is the problem for a map that was not put in force.
func mapProblem(err error) error {
	var bad *api.MapError
	var older *api.OlderStationsError
	var long *http.MaxBytesError
	switch {
	case errors.As(err, &bad):
		status := http.StatusUnprocessableEntity
		if bad.Code == "no_room" {
			status = http.StatusInsufficientStorage
		}
		return api.NewProblem(status, bad.Code, bad.Detail, bad.Do).At("body").InChinese(bad.Zh)
	case errors.As(err, &long):
		return api.NewProblem(http.StatusRequestEntityTooLarge, "too_large", "the files are larger than "+byteSize(alerts.MaxMap), "crop the map to the county, or drop zoom levels").At("body").
			InChinese("文件合起来超过 " + byteSize(alerts.MaxMap) + "。请先裁剪到本县范围")
	case errors.Is(err, api.ErrMapBusy):
		return api.NewProblem(http.StatusConflict, "map_busy", err.Error(), "try again when it is finished")
	case errors.As(err, &older):
		return upgradeFirst("some stations run an older version, which does not support base maps", older)
	case errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, os.ErrDeadlineExceeded):
		return api.NewProblem(http.StatusBadRequest, "malformed", "the upload was incomplete", "upload them again").InChinese("文件没有传完。请再传一次")
	}
	return err
}
