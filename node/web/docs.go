package web

import (
	"embed"
	"encoding/json"
	"net/http"
	"reflect"
	"sync"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/node/api"
	"hivemesh/node/web/internal/live"
)

//go:embed docs
var docsFiles embed.FS

// frameDoc documents one type of frame.
type frameDoc struct {
	name, summary string
	payload       any
}

func clientFrames() []frameDoc {
	return []frameDoc{
		{"hello", "Opens the session; must arrive within 5 seconds. Carries the token, the device, the alarms it has heard, and the cursors to resume from.", api.HelloFrame{}},
		{"position", "The person's position; every 5 seconds is often enough. It may bring them within range of an alarm. Dispatchers see it only while the person is on duty or on the way.", api.PositionFrame{}},
		{"duty", "Whether the person is on duty or willing to be called. Off duty, no alarm sounds.", api.DutyFrame{}},
		{"receipt", "What happened to an alarm on this device. Each state counts once per device and wave.", api.ReceiptFrame{}},
		{"ping", "Asks for a pong, for scripts that cannot see the protocol's own pings.", api.PingFrame{}},
	}
}

func serverFrames() []frameDoc {
	return []frameDoc{
		{"welcome", "Answers hello. Alarms, stand-downs and then history follow.", api.WelcomeFrame{}},
		{"alarm", "Sound an alarm now. Sent once per device and wave, before the incident itself.", api.AlarmFrame{}},
		{"stood_down", "Stop the alarm: the incident ended for this person. After the receipt `released` the device may forget the wave.", api.StoodDownFrame{}},
		{"incident", "An incident as this person may see it. It replaces the previous state. After a new alarm it waits up to 100 ms for the record. " +
			"Its `source` is `kiosk`, `patrol`, `phone`, `counter`, `resident`, `round`, `silence`, `input` (a button, sensor or program) or `input_fault` (a device needs attention). " +
			"From 20 answers on, `due` in `responders` is updated once a minute, and when that person answers.", api.IncidentFrame{}},
		{"patch", "From hive.v3 on, instead of an incident frame: what has changed since the last incident or patch frame of that incident on this connection. " +
			"Any part may change, also by an erased text or a lost right. Apply it only to what this connection sent, never to an HTTP response. " +
			"A whole incident frame comes first on each connection, and may come again at any time.", api.PatchFrame{}},
		{"withdrawn", "This person may no longer see the incident: remove all that is held of it. For pages that were sent it, or named it in hello.", api.WithdrawnFrame{}},
		{"kept", "How an event that you added is stored now: at this station, at n others, recorded.", api.KeptFrame{}},
		{"receipts", "How many devices a wave reached, over all stations. For those who work the incident, and whoever raised it.", api.ReceiptsFrame{}},
		{"roll", "Who was called to an incident and how far the alarm got with each; at most once a second. For its dispatchers, until it is archived.", api.DeliveryFrame{}},
		{"refused", "An event was refused: why, and in favour of which one. For whoever added it, and dispatchers.", api.RefusedFrame{}},
		{"positions", "Positions that changed, at most once a second. Dispatchers get all of their areas. Police on duty get each other's, police and the leader of an alarm those of its people, and whoever accepted it the leader's; " +
			"police who accepted it also get each other's. Keep a position until an entry with `gone` names its person, and discard all at `welcome`. " +
			"Frames with `lag` never have the receiver's own position, and bring moves every 5 to 60 seconds, more slowly the more people are shown: " +
			"add `lag` to the age at which you show a position as out of date.", api.PositionsFrame{}},
		{"board", "The whole unit board, when it changed, at most once a second. For dispatchers.", api.BoardFrame{}},
		{"papers", "Rules, territory or base map changed: load them again.", api.ConfigFrame{}},
		{"warnings", "A warning was sent, changed, ended or has expired: ask GET /v1/warnings. Answers and numbers cause no frame, so poll the roll.", api.WarningsFrame{}},
		{"stations", "The list of stations changed: where to connect if this one fails. Read GET /v1/stations after `welcome`; this frame replaces that list.", api.StationsFrame{}},
		{"stations_patch", "With hive.v4, instead of a stations frame: what has changed since the last stations or stations_patch frame on this connection. " +
			"The first change comes as a stations frame: keep that for the patches, which never apply to the HTTP response.", api.StationsPatchFrame{}},
		{"new_device", "Another device was let in as this person within 30 days, and has signed in at this station. For the person's earlier devices; repeated after every hello.", api.NewDeviceFrame{}},
		{"error", "A frame was invalid, or history is incomplete. The connection stays open.", api.ErrorFrame{}},
		{"pong", "Answers ping.", api.PongFrame{}},
	}
}

const liveDoc = "Websocket at /v1/live, subprotocol hive.v1. Every frame is one JSON object with `type`. " +
	"With subprotocol hive.v2 an alarm may contain the frame of its incident, as `state`; all else is the same. " +
	"Subprotocol hive.v3 adds two things. An incident that the connection has sent may change by patch frames; keep it for them, " +
	"and connect again if one does not fit. And a long `timeline` or `thread` has only its newest 20 to 39 lines: " +
	"`earlier` stands for the others, which GET /v1/incidents/{id}/earlier returns. " +
	"With subprotocol hive.v4 the list of stations may change by stations_patch frames in the same way. Offer all subprotocols that you speak; older stations choose an older one. " +
	"The client sends hello first; the token is part of it, or of the upgrade request as bearer token or cookie. " +
	"The server pings every 10 seconds and drops a connection that was silent for 25. " +
	"Store the cursor of the last incident frame of each cell and the alarms that the device has heard, and send both in the next hello, " +
	"at any station: the server sends what was missed, and no alarm sounds twice. " +
	"A client that is too slow is closed with 4000 and resumes the same way. " +
	"Ignore frames of unknown type; the server answers unknown frames with error. " +
	"After every close except 4001 and 4002, reconnect with exponential back-off from 0.5 to 15 seconds and full jitter, without giving up. " +
	"The Go package `hivemesh/node/client` does all this: set `FeedOptions.Patched`, and call `Client.Whole` for a whole timeline."

// docServer serves the description of the API.
type docServer struct {
	site  *site
	files *staticFiles
}

func newDocServer(p *parts) *docServer {
	return &docServer{site: p.site, files: p.files}
}

func (s *docServer) routes(r *router) {
	s.documents(r.mux, r.api.OpenAPI())
}

// documents serves the API description: OpenAPI for the routes, AsyncAPI for the websocket, and a page that shows both.
// They are made from the Go types and load nothing from other hosts.
func (s *docServer) documents(mux *http.ServeMux, doc *huma.OpenAPI) {
	socket := sync.OnceValue(func() map[string]any { return asyncAPI(doc.Info.Version) })
	serve := func(path, kind string, body func() []byte) {
		mux.HandleFunc("GET "+path, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", kind)
			s.files.serveBytes(w, r, path, body())
		})
	}
	serve("/openapi.json", "application/openapi+json", s.openAPI(doc, socket))
	serve("/asyncapi.json", "application/asyncapi+json", sync.OnceValue(func() []byte { return document(socket()) }))
	for path, file := range map[string]string{"/docs": "docs/index.html", "/docs/page.js": "docs/page.js", "/docs/page.css": "docs/page.css"} {
		mux.HandleFunc("GET "+path, func(w http.ResponseWriter, r *http.Request) {
			body, err := docsFiles.ReadFile(file)
			if err != nil {
				pageNotFound(w)
				return
			}
			s.files.serveBytes(w, r, file, body)
		})
	}
}

// openAPI returns the OpenAPI 3.1 document, with the websocket under x-websocket. It changes the schemas at once, not
// when first asked: huma validates requests by the same schemas.
func (s *docServer) openAPI(doc *huma.OpenAPI, socket func() map[string]any) func() []byte {
	listsNeverNull(doc.Components.Schemas)
	for _, ours := range []string{"ErrorModel", "ErrorDetail"} { // huma's own errors; responses are Problems
		delete(doc.Components.Schemas.Map(), ours)
	}
	var (
		mu      sync.Mutex
		at      string
		written []byte
	)
	return func() []byte { // built on first use, since small stations start without it, and again when the address changes
		mu.Lock()
		defer mu.Unlock()
		if now := s.site.url(); written == nil || now != at {
			doc.Extensions = map[string]any{"x-websocket": map[string]any{
				"path": "/v1/live", "subprotocol": live.Subprotocol, "description": liveDoc, "asyncapi": "/asyncapi.json", "document": socket(),
			}}
			doc.Servers = []*huma.Server{{URL: now}}
			at, written = now, document(doc)
		}
		return written
	}
}

// document encodes a description of the API.
func document(doc any) []byte {
	b, err := json.Marshal(doc)
	if err != nil {
		panic("API description: " + err.Error()) // made of our own types, and covered by a test
	}
	return b
}

// asyncAPI is the AsyncAPI 3.0 document of the websocket.
func asyncAPI(version string) map[string]any {
	registry := huma.NewMapRegistry("#/components/schemas/", schemaName)
	registerAliases(registry)
	messages, channel := map[string]any{}, map[string]any{}
	list := func(frames []frameDoc) (refs []any) {
		for _, f := range frames {
			messages[f.name] = map[string]any{
				"name": f.name, "title": f.name, "summary": f.summary, "contentType": "application/json",
				"payload": registry.Schema(reflect.TypeOf(f.payload), true, f.name),
			}
			channel[f.name] = ref("#/components/messages/" + f.name)
			refs = append(refs, ref("#/channels/live/messages/"+f.name))
		}
		return refs
	}
	fromClient, fromServer := list(clientFrames()), list(serverFrames())
	listsNeverNull(registry)
	var codes []any
	for _, c := range live.CloseCodes() {
		codes = append(codes, map[string]any{"code": c.Code, "reason": c.Reason})
	}
	return map[string]any{
		"asyncapi": "3.0.0",
		"info":     map[string]any{"title": "HiveMesh websocket", "version": version, "description": liveDoc},
		"channels": map[string]any{"live": map[string]any{
			"address": "/v1/live", "description": liveDoc, "messages": channel,
			"bindings":      map[string]any{"ws": map[string]any{"method": "GET"}},
			"x-subprotocol": live.Subprotocol, "x-close-codes": codes,
		}},
		"operations": map[string]any{
			"fromClient": map[string]any{"action": "receive", "channel": ref("#/channels/live"), "messages": fromClient},
			"fromServer": map[string]any{"action": "send", "channel": ref("#/channels/live"), "messages": fromServer},
		},
		"components": map[string]any{"messages": messages, "schemas": registry.Map()},
	}
}

func ref(to string) map[string]any { return map[string]any{"$ref": to} }
