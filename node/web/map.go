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
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
	"github.com/google/uuid"

	"hivemesh/alerts"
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
	BaseMap() *MapView
	// OpenMap opens a map file that is complete at this station; otherwise the error wraps fs.ErrNotExist.
	OpenMap(alerts.Hash) (*os.File, error)
	// NewMap starts an upload of files with a total size, or -1 if unknown. Errors: *MapError, ErrMapBusy.
	NewMap(size int64) (MapUpload, error)
}

// MapUpload converts uploaded files to the county's base map.
type MapUpload interface {
	// Add reads one PMTiles or GeoJSON file; its name may say which layer it is. Errors: *MapError, those of the reader
	// and the disk.
	Add(name string, from io.Reader) error
	// Set builds the map and puts it in force. Errors are those of Do, *MapError and *OlderStationsError. imported is
	// nil for a PMTiles file, which is used as it is.
	Set(ctx context.Context, by alerts.Subject, clientID string, as MapSettings) (t Submitted, imported *basemap.Imported, err error)
	// Close deletes temporary files.
	Close()
}

// MapSettings are the text fields of an uploaded map.
type MapSettings struct {
	Title  string
	Credit string       // empty: from the file
	Datum  alerts.Datum // empty: WGS84
}

// MapError says what is wrong with a map, and what to do.
type MapError struct {
	Code   string // problem code: bad_map, credit_needed, no_room
	Detail string
	Do     string
}

func (e *MapError) Error() string { return e.Detail }

// ErrMapBusy says that another map is being imported.
var ErrMapBusy = errors.New("another map is being imported at this station")

// MapView is a base map as GET /v1/map returns it.
type MapView struct {
	ID      alerts.Hash     `json:"id" doc:"SHA-256 of the file"`
	Title   string          `json:"title"`
	Credit  string          `json:"credit" doc:"attribution that every screen with the map must show"`
	Datum   alerts.Datum    `json:"datum" enum:"wgs84,gcj02" doc:"coordinate system of the tiles; everything else in this API is WGS-84"`
	Type    alerts.MapType  `json:"type" enum:"vector,raster"`
	MinZoom int             `json:"min_zoom"`
	MaxZoom int             `json:"max_zoom"`
	Bounds  [4]float64      `json:"bounds" doc:"west, south, east, north in degrees"`
	Bytes   int64           `json:"bytes"`
	Here    bool            `json:"here" doc:"false: this station is still downloading it"`
	By      alerts.PersonID `json:"by"`
	At      alerts.Stamp    `json:"at"`
	Version uint64          `json:"version" doc:"map version of the papers frame"`

	Stations int      `json:"stations" doc:"number of stations that have the complete file"`
	Before   *MapView `json:"before,omitempty" doc:"the previous map, to show until this one has been downloaded"`
}

// MapInForce is the response of GET /v1/map.
type MapInForce struct {
	Map *MapView `json:"map"`
}

type mapOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         MapInForce
}

const mapDoc = "One PMTiles file, stored at every station. null: none is in force, and screens only draw the county's outlines."

const mapFileDoc = "The PMTiles file. Supports range requests (RFC 9110) and never changes. 404 until this station has downloaded it."

const setMapDoc = "Requires an admin at a police post or centre. A form (multipart/form-data) with one PMTiles file, or with GeoJSON files that are converted to one: " +
	"layers come from their properties, or from file names such as roads.geojson or 水系.geojson. Every station downloads the result. `credit` may be omitted " +
	"if the PMTiles file has its own attribution."

func (s *Server) mapRoutes(get func(path, id, summary string, tags ...string) huma.Operation, post func(path, id, summary string, status int, tags ...string) huma.Operation) {
	show := get(mapPath, "get-map", "Get the county's base map", "county")
	show.Description = mapDoc
	add(s, anyone, show, s.baseMap)
	one := s.api.OpenAPI().Components.Schemas.Map()["MapInForce"].Properties // huma does not generate nullable references
	one["map"] = &huma.Schema{AnyOf: []*huma.Schema{one["map"], {Type: "null"}}, Description: "null: none is in force"}
	file := get(mapPath+"/{id}", mapFileID, "Download the base map file", "county")
	file.Description = mapFileDoc
	add(s, anyone, file, s.mapFile)
	s.api.OpenAPI().Paths[file.Path].Get.Responses["200"].Content = map[string]*huma.MediaType{
		mapType: {Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}}}
	set := post(mapPath, "set-map", "Replace the base map", 202, "county")
	set.Description, set.MaxBodyBytes = setMapDoc, maxMapBody
	add(s, signedIn, set, s.setMap)
	s.api.OpenAPI().Paths[mapPath].Post.RequestBody = mapForm() // set after registration, or huma would read and parse the body
	end := post(mapPath, "remove-map", "Remove the base map", 202, "county")
	end.Method, end.Description = http.MethodDelete, "Requires an admin at a police post or centre. Every station deletes the file."
	add(s, signedIn, end, s.removeMap)
}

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
			"datum":  text("coordinate system; default wgs84. PMTiles files: wgs84 or gcj02", "wgs84", "gcj02", "bd09"),
			"id":     text("client-generated id; a retry with the same id makes no second change"),
			"file":   {Type: huma.TypeArray, Items: &huma.Schema{Type: huma.TypeString, Format: "binary"}},
		},
	}}}}
}

func (s *Server) baseMap(context.Context, *call, *struct{}) (*mapOutput, error) {
	out := &mapOutput{CacheControl: "no-store"}
	out.Body.Map = s.station.BaseMap()
	return out, nil
}

type mapFileInput struct {
	ID string `path:"id" pattern:"^[0-9a-f]{64}$"`
}

// mapReads is a semaphore for reads of the map file.
type mapReads chan struct{}

func (s *Server) mapFile(_ context.Context, _ *call, in *mapFileInput) (*huma.StreamResponse, error) {
	var id alerts.Hash
	if err := id.UnmarshalText([]byte(in.ID)); err != nil {
		return nil, mapNotHere()
	}
	f, err := s.station.OpenMap(id)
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
		p := problem(http.StatusServiceUnavailable, "busy", "too many screens are loading the map", "retry in a moment")
		p.header = http.Header{"Retry-After": {"1"}}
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

func mapNotHere() *Problem {
	return problem(http.StatusNotFound, "map_not_here", "this station does not have that map, or not yet",
		"see GET /v1/map for the map in force and whether it is here").at("path.id")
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
		Submitted
		Imported *basemap.Imported `json:"imported,omitempty" doc:"how GeoJSON files were converted"`
	}
}

func (s *Server) setMap(ctx context.Context, c *call, in *setMapInput) (*setMapOutput, error) {
	if err := s.mayChangePeople(c.who); err != nil {
		return nil, aboutMaps(err)
	}
	r, _ := humago.Unwrap(in.ctx)
	if err := in.ctx.SetReadDeadline(time.Now().Add(mapBodyTime)); err != nil && !errors.Is(err, http.ErrNotSupported) {
		return nil, err
	}
	up, err := s.station.NewMap(r.ContentLength)
	if err != nil {
		return nil, mapProblem(err)
	}
	defer up.Close()
	wish, id, err := readMapForm(r, up)
	if err != nil {
		return nil, mapProblem(err)
	}
	t, imported, err := up.Set(ctx, c.who.Subject, id, wish)
	if err != nil {
		return nil, mapProblem(err)
	}
	s.hub.trackEvent(t, c.who.Person)
	kept, err := s.respond(ctx, in.Prefer, t)
	if err != nil {
		return nil, err
	}
	out := &setMapOutput{Applied: kept.Applied, Location: mapPath}
	out.Body.Submitted, out.Body.Imported = kept.Body, imported
	return out, nil
}

// readMapForm reads the form as a stream. Text fields may come before, between or after files.
func readMapForm(r *http.Request, up MapUpload) (wish MapSettings, id string, err error) {
	of, params, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if err != nil || of != "multipart/form-data" || params["boundary"] == "" {
		return wish, id, problem(http.StatusUnsupportedMediaType, "not_a_form", "send the map's files as a form", "use multipart/form-data, with the files as file").at("header.Content-Type")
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
			if err := up.Add(path.Base(strings.ReplaceAll(p.FileName(), `\`, "/")), p); err != nil {
				return wish, id, err
			}
			continue
		}
		b, err := io.ReadAll(io.LimitReader(p, maxMapField+1))
		if err != nil {
			return wish, id, err
		}
		if len(b) > maxMapField {
			return wish, id, problem(http.StatusRequestEntityTooLarge, "too_large", "a text field is larger than "+byteSize(maxMapField), "shorten it; send a file with its file name").at("body")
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
			return wish, id, problem(http.StatusUnprocessableEntity, "invalid", "unknown form field", "known are title, credit, datum, id and file").at("body")
		}
	}
}

type removeMapInput struct {
	Prefer string `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
}

func (s *Server) removeMap(ctx context.Context, c *call, in *removeMapInput) (*submittedOutput, error) {
	if err := s.mayChangePeople(c.who); err != nil {
		return nil, aboutMaps(err)
	}
	if s.station.BaseMap() == nil {
		return nil, problem(http.StatusNotFound, "no_map", "no base map is in force", "there is nothing to remove")
	}
	t, err := s.station.Govern(ctx, c.who.Subject, uuid.NewString(), &alerts.MapSet{})
	if err != nil {
		return nil, err
	}
	s.hub.trackEvent(t, c.who.Person)
	out, err := s.respond(ctx, in.Prefer, t)
	if out != nil {
		out.Location = mapPath
	}
	return out, err
}

// aboutMaps rewords an error of mayChangePeople: the same people may change maps.
func aboutMaps(err error) error {
	if p := (*Problem)(nil); errors.As(err, &p) {
		said := *p
		said.Detail = "only an admin may replace the base map, at a police post or centre"
		return &said
	}
	return err
}

// mapProblem is the problem for a map that was not put in force.
func mapProblem(err error) error {
	var bad *MapError
	var older *OlderStationsError
	var long *http.MaxBytesError
	switch {
	case errors.As(err, &bad):
		status := http.StatusUnprocessableEntity
		if bad.Code == "no_room" {
			status = http.StatusInsufficientStorage
		}
		return problem(status, bad.Code, bad.Detail, bad.Do).at("body")
	case errors.As(err, &long):
		return problem(http.StatusRequestEntityTooLarge, "too_large", "the files are larger than "+byteSize(alerts.MaxMap), "crop the map to the county, or drop zoom levels").at("body")
	case errors.Is(err, ErrMapBusy):
		return problem(http.StatusConflict, "map_busy", err.Error(), "try again when it is finished")
	case errors.As(err, &older):
		p := problem(http.StatusConflict, "older_stations", "some stations run an older version, which does not support base maps: "+older.names(), "upgrade them first; hive status lists the stations")
		for _, st := range older.Stations {
			p.Known = append(p.Known, string(st))
		}
		return p
	case errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, os.ErrDeadlineExceeded):
		return problem(http.StatusBadRequest, "malformed", "the upload was incomplete", "upload them again")
	}
	return err
}

func (e *OlderStationsError) names() string {
	names := make([]string, len(e.Stations))
	for k, s := range e.Stations {
		names[k] = string(s)
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}
