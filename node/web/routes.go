package web

import (
	"context"
	"encoding/json"
	"net/http"
	"reflect"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// authLevel says who may use a route at all. What they see is up to alerts.Redact.
type authLevel int

const (
	// anyone: what pages need before sign-in. Nothing personal.
	anyone authLevel = iota
	// localOrSignedIn: the state of the mesh, also for clients on this machine.
	localOrSignedIn
	// signedIn: everything about incidents and people.
	signedIn
)

// call is the context of a request: who asks, and how the request arrived.
type call struct {
	who *session.Principal // nil: nobody is signed in
	connInfo
	from    string // address for rate limits
	token   string // as sent, valid or not
	cookies string
	arrived time.Time // when its header was read
}

type callKey struct{}

// raiseID is the operation that raises an alert. It works in expired sessions and has a rate limit of its own.
const raiseID = "raise"

// signOutID is the operation that ends a session. It works in expired sessions.
const signOutID = "sign-out"

// add registers an operation with its authorization.
func add[I, O any](s *Server, need authLevel, op huma.Operation, h func(context.Context, *call, *I) (*O, error)) {
	op.Middlewares = huma.Middlewares{s.authenticate(need, op.OperationID)}
	op.Responses = map[string]*huma.Response{"default": {
		Description: "A problem document (RFC 9457)",
		Content: map[string]*huma.MediaType{"application/problem+json": {
			Schema: s.api.OpenAPI().Components.Schemas.Schema(reflect.TypeFor[api.Problem](), true, "Problem"),
		}},
	}}
	if need != anyone {
		op.Security = []map[string][]string{{"bearer": {}}, {"cookie": {}}}
	}
	if need == anyone && op.Method == http.MethodGet {
		s.plainHTTP[op.Method+" "+op.Path] = true
	}
	s.limitBody(&op)
	huma.Register(s.api, op, func(ctx context.Context, in *I) (*O, error) {
		c, _ := ctx.Value(callKey{}).(*call)
		out, err := h(ctx, c, in)
		if err != nil {
			p := problemOf(err)
			s.recordProblem(p, err)
			return nil, p
		}
		return out, nil
	})
}

// routes registers the API, the pages and monitoring.
func (s *Server) routes(mux *http.ServeMux) {
	get := func(path, id, summary string, tags ...string) huma.Operation {
		return huma.Operation{Method: http.MethodGet, Path: path, OperationID: id, Summary: summary, Tags: tags}
	}
	post := func(path, id, summary string, status int, tags ...string) huma.Operation {
		return huma.Operation{Method: http.MethodPost, Path: path, OperationID: id, Summary: summary, DefaultStatus: status, Tags: tags}
	}

	s.sessionRoutes(get, post)
	s.enrolRoutes(post)
	s.peopleRoutes(get, post)
	s.readRoutes(get, post)

	add(s, anyone, get("/v1/rules", "get-rules", "Get the rules in force", "county"), s.rules)
	setRules := post("/v1/rules", "set-rules", "Replace the rules", 202, "county")
	setRules.Description, setRules.MaxBodyBytes = setRulesDoc, maxConfigBody
	add(s, signedIn, setRules, s.setRules)
	checkRules := post("/v1/rules/check", "check-rules", "Say what new rules would take away", 200, "county")
	checkRules.Description, checkRules.MaxBodyBytes = checkConfigDoc, maxConfigBody
	add(s, signedIn, checkRules, s.checkRules)
	add(s, anyone, get("/v1/rules/text", "get-rules-text", "Get the rules as YAML", "county"), s.rulesText)
	add(s, localOrSignedIn, get("/v1/mediators", mediatorsID, "List the mediators whom a reporter may choose here", "county"), s.mediators)
	add(s, anyone, get("/v1/grids", "list-grids", "Get the territory as maps draw it", "county"), s.grids)
	setTerritory := post("/v1/territory", "set-territory", "Replace the territory", 202, "county")
	setTerritory.Description, setTerritory.MaxBodyBytes = setTerritoryDoc, maxConfigBody
	add(s, signedIn, setTerritory, s.setTerritory)
	checkTerritory := post("/v1/territory/check", "check-territory", "Say what a new territory would take away", 200, "county")
	checkTerritory.Description, checkTerritory.MaxBodyBytes = checkConfigDoc, maxConfigBody
	add(s, signedIn, checkTerritory, s.checkTerritory)
	add(s, localOrSignedIn, get("/v1/territory", "get-territory", "Get the territory as GeoJSON", "county"), s.territoryText)
	s.mapRoutes(get, post)
	add(s, anyone, get("/v1/stations", "list-stations", "List all known stations", "county"), s.stations)
	forPhones := get("/v1/stations/{station}/phones", "list-phone-stations", "List the stations that a station's report codes name", "county")
	forPhones.Description = phoneStationsDoc
	add(s, anyone, forPhones, s.listPhoneStations)
	add(s, localOrSignedIn, get("/v1/mesh", "get-mesh", "Get the state of the mesh as this station sees it", "county"), s.mesh)
	add(s, anyone, get("/v1/cells", "list-cells", "List cells", "county"), s.cells)
	form := post("/v1/cells", "change-cell", "Create a cell, or add townships and stations to it", 202, "county")
	form.Description = cellsDoc
	add(s, signedIn, form, s.changeCell)
	merge := post("/v1/cells/{cell}/merge", "merge-cell", "Merge a cell into another", 202, "county")
	merge.Description = mergeDoc
	add(s, signedIn, merge, s.mergeCell)
	add(s, signedIn, post("/v1/stations/{station}/cell", "place-station", "Assign a station to a cell", 202, "county"), s.placeStation)

	raise := post("/v1/alerts", raiseID, "Raise an alert", 202, "incidents")
	raise.Description = raiseDoc
	add(s, signedIn, raise, s.raise)
	add(s, signedIn, actionOperation(), s.act)
	s.describeActions()
	add(s, signedIn, get("/v1/incidents", "list-incidents", "List incidents", "incidents"), s.incidents)
	add(s, signedIn, get("/v1/incidents/{id}", "get-incident", "Get an incident", "incidents"), s.incident)
	add(s, signedIn, get("/v1/forecast", "get-forecast", "Estimate how many people an alarm would reach, and how many would come", "incidents"), s.forecast)
	add(s, signedIn, get("/v1/incidents/{id}/roll", "get-roll", "Get who was called, and how far the alarm got with each", "incidents"), s.delivery)
	candidates := get("/v1/incidents/{id}/candidates", "list-candidates", "List people who could be assigned", "incidents")
	candidates.Description = candidatesDoc
	add(s, signedIn, candidates, s.candidates)
	test := get("/v1/incidents/{id}/test", "get-test", "Get the result of a communication test", "incidents")
	test.Description = testDoc
	add(s, signedIn, test, s.testSheet)
	addFile(s, "/v1/incidents/{id}/test.csv", "test-csv", "Export the result of a communication test as CSV", csvType, s.testTable)
	way := get("/v1/way", "get-way", "Get a route by road and its travel time", "county")
	way.Description = routeDoc
	add(s, signedIn, way, s.route)
	due := get("/v1/due", "list-due", "List tasks that are due", "incidents")
	due.Description = dueDoc
	add(s, signedIn, due, s.due)
	similar := get("/v1/incidents/{id}/similar", "similar-incidents", "List possible duplicates of an incident, and what was merged into it", "incidents")
	similar.Description = similarDoc
	add(s, signedIn, similar, s.similar)
	add(s, signedIn, get("/v1/similar", "all-similar", "List possible duplicates among all open incidents", "incidents"), s.allSimilar)
	photo, shown := photoOperations()
	add(s, signedIn, photo, s.addPhoto)
	add(s, signedIn, shown, s.showPhoto)
	chase := get("/v1/incidents/{id}/chase", "get-chase", "Get where the person searched for may be by now", "incidents")
	chase.Description = chaseDoc
	add(s, signedIn, chase, s.chase)
	add(s, signedIn, get("/v1/events/{hash}", "get-event", "Get how an event is stored", "incidents"), s.event)
	s.erasureRoutes(get, post)
	s.historyRoutes()

	s.dutyRoutes(get, post)

	mux.HandleFunc("GET /v1/live", s.serveLive)
	for pattern, h := range map[string]http.Handler{ // for monitoring, and for clients that do not trust this station yet
		"GET /healthz": http.HandlerFunc(s.healthz), "GET /readyz": http.HandlerFunc(s.readyz), "GET /metrics": s.metrics.handler(),
		"GET /ca.crt": s.rootFile(asDER), "GET /ca.pem": s.rootFile(asPEM),
	} {
		mux.Handle(pattern, h)
		s.plainHTTP[pattern] = true
	}
	mux.HandleFunc("/v1/", noRoute(mux))
	s.documents(mux)
	s.pages(mux)
}

// newAPI configures huma: strict JSON, our problem documents, and no built-in documentation, which loads scripts from a
// CDN.
func newAPI(mux *http.ServeMux, version string) huma.API {
	config := huma.DefaultConfig("HiveMesh", version)
	config.Info.Description = "The API of one station of a county's alert network. The websocket is described at /asyncapi.json."
	config.OpenAPIPath, config.DocsPath, config.SchemasPath = "", "", ""
	config.CreateHooks = nil
	config.RejectUnknownQueryParameters = true
	config.Formats = map[string]huma.Format{"application/json": jsonFormat(), "json": jsonFormat()}
	config.Transformers = []huma.Transformer{func(ctx huma.Context, _ string, v any) (any, error) {
		if m, ok := v.(*huma.ErrorModel); ok {
			return nameLimit(fromHuma(m), ctx.Operation()), nil
		}
		return v, nil
	}}
	config.Components.SecuritySchemes = map[string]*huma.SecurityScheme{
		"bearer": {Type: "http", Scheme: "bearer", Description: "the token returned by POST /v1/session"},
		"cookie": {Type: "apiKey", In: "cookie", Name: "hive_{station id}", Description: "set by POST /v1/session"},
	}
	config.Components.Schemas = huma.NewMapRegistry("#/components/schemas/", schemaName)
	registerAliases(config.Components.Schemas)
	return humago.New(mux, config)
}

// answer writes a problem from a middleware.
func (s *Server) answer(ctx huma.Context, p *api.Problem) {
	ctx.SetHeader("Content-Type", p.ContentType(""))
	for name, values := range p.Header {
		ctx.SetHeader(name, values[0])
	}
	if p.Status == http.StatusUnauthorized {
		ctx.SetHeader("WWW-Authenticate", "Bearer")
	}
	ctx.SetStatus(p.Status)
	_ = json.NewEncoder(ctx.BodyWriter()).Encode(p)
}

// noRoute answers requests that match no route, with the methods that the path allows.
func noRoute(mux *http.ServeMux) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var allow []string
		for _, m := range []string{http.MethodGet, http.MethodPost, http.MethodDelete} {
			try := r.Clone(r.Context())
			try.Method = m
			if _, pattern := mux.Handler(try); strings.HasPrefix(pattern, m+" ") {
				allow = append(allow, m)
			}
		}
		if len(allow) > 0 {
			w.Header().Set("Allow", strings.Join(allow, ", "))
			p := api.NewProblem(http.StatusMethodNotAllowed, "wrong_method", "this path does not take "+r.Method, "use one of the allowed methods")
			p.Known = allow
			p.Write(w)
			return
		}
		api.NewProblem(http.StatusNotFound, "no_route", "the API has no such path", "see /docs").At("path").Write(w)
	}
}

func (s *Server) healthz(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	answer := map[string]any{"alive": true, "at": alerts.Stamp(time.Now())}
	if s.draining.Load() {
		answer["draining"] = true // pages that moved to another station wait with their return
	}
	_ = json.NewEncoder(w).Encode(answer)
}

// readyz says whether this station is fully in service, or why not. Alarms may work even if it is not.
func (s *Server) readyz(w http.ResponseWriter, _ *http.Request) {
	if err := s.station.Ready(); err != nil {
		api.NewProblem(http.StatusServiceUnavailable, "not_ready", err.Error(), "alerts can still be raised; see /v1/mesh").Write(w)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	said := map[string]any{"ready": true, "disk": s.station.Mesh().Disk.Level}
	if warnings := s.station.Warnings(); len(warnings) > 0 {
		said["warnings"] = warnings
	}
	_ = json.NewEncoder(w).Encode(said)
}

// serveLive upgrades a request to a websocket.
func (s *Server) serveLive(w http.ResponseWriter, r *http.Request) {
	if !s.allowedOrigin(r) {
		s.metrics.bad("origin")
		api.NewProblem(http.StatusForbidden, "foreign_origin", "this page does not belong to a station of the county",
			"open the page at one of the county's stations").At("header.Origin").Write(w)
		return
	}
	s.hub.Upgrade(w, r, s.bearer(r.Header.Get("Authorization"), r.Header.Get("Cookie")))
}
