package web

import (
	"context"
	"encoding/json"
	"net/http"
	"net/netip"
	"reflect"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
	"go.uber.org/zap"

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
	from    string // address for rate limits and the log of access
	token   string // as sent, valid or not
	visit   string // the secret that a kiosk's sign-in names
	cookies string
	page    string    // the Origin, if it is a station's
	arrived time.Time // when its header was read

	newDevice bool // it has signed in with a card that this station had not seen
	exported  bool // the log of access has it as an export already
}

type callKey struct{}

// raiseID is the operation that raises an alert. It has a rate limit of its own.
const raiseID = "raise"

// signOutID is the operation that ends a session.
const signOutID = "sign-out"

// router registers routes, and does what comes before every handler: it checks origins, sessions and limits.
type router struct {
	members    Members
	sessions   *session.Store
	rateLimits *session.Limits
	site       *site
	problems   *problemLog
	files      *staticFiles
	notes      *accessNotes
	warnings   warnings // may be nil
	proxies    []netip.Prefix
	webRoot    func() []byte
	now        func() time.Time
	metrics    *metrics
	log        *zap.Logger

	mux        *http.ServeMux
	api        huma.API
	handler    http.Handler     // mux behind the checks
	push       http.Handler     // for paths that begin with ntfy.Prefix, which no pattern can name; may be nil
	plainHTTP  map[string]bool  // patterns of routes available over plain HTTP from other machines
	compressed map[string]bool  // patterns of routes whose answers are compressed
	bodyLimits map[string]int64 // by pattern of the route
}

func newRouter(p *parts) *router {
	rt := &router{
		members: p.members, sessions: p.sessions, rateLimits: p.rateLimits, site: p.site, problems: p.problems, webRoot: p.webRoot,
		now: p.now, metrics: p.metrics, log: p.log, mux: http.NewServeMux(), plainHTTP: map[string]bool{},
		bodyLimits: map[string]int64{}, notes: p.notes, files: p.files, compressed: map[string]bool{}, warnings: p.warnings,
	}
	rt.api, rt.handler = newAPI(rt.mux, p.health.Mesh().Version), rt.instrumented(rt.guard())
	rt.mux.HandleFunc("/v1/", noRoute(rt.mux))
	return rt
}

// add registers an operation with its authorization.
func add[I, O any](rt *router, need authLevel, op huma.Operation, h func(context.Context, *call, *I) (*O, error)) {
	op.Middlewares = huma.Middlewares{rt.authenticate(need, op.OperationID), rt.notes.watchNumbers}
	op.Responses = map[string]*huma.Response{"default": {
		Description: "A problem document (RFC 9457)",
		Content: map[string]*huma.MediaType{"application/problem+json": {
			Schema: rt.api.OpenAPI().Components.Schemas.Schema(reflect.TypeFor[api.Problem](), true, "Problem"),
		}},
	}}
	if need != anyone {
		op.Security = []map[string][]string{{"bearer": {}}, {"cookie": {}}}
	}
	if need == anyone && op.Method == http.MethodGet {
		rt.plainHTTP[op.Method+" "+op.Path] = true
	}
	rt.limitBody(&op)
	huma.Register(rt.api, op, func(ctx context.Context, in *I) (*O, error) {
		c, _ := ctx.Value(callKey{}).(*call)
		ctx = rt.notes.during(ctx, c, in)
		out, err := h(ctx, c, in)
		if err != nil {
			p := problemOf(err)
			rt.problems.record(p, err)
			rt.notes.after(ctx, c, op.OperationID, in, out, p)
			return nil, p
		}
		rt.notes.after(ctx, c, op.OperationID, in, out, nil)
		return out, nil
	})
}

// public registers a route outside the API that is also served over plain HTTP.
func (rt *router) public(pattern string, h http.Handler) {
	rt.mux.Handle(pattern, h)
	rt.plainHTTP[pattern] = true
}

func get(path, id, summary string, tags ...string) huma.Operation {
	return huma.Operation{Method: http.MethodGet, Path: path, OperationID: id, Summary: summary, Tags: tags}
}

func post(path, id, summary string, status int, tags ...string) huma.Operation {
	return huma.Operation{Method: http.MethodPost, Path: path, OperationID: id, Summary: summary, DefaultStatus: status, Tags: tags}
}

func withDoc(op huma.Operation, doc string) huma.Operation {
	op.Description = doc
	return op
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

// writeProblem writes a problem from a middleware.
func writeProblem(ctx huma.Context, p *api.Problem) {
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
