package web

import (
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// sessionSockets are the websockets of sessions.
type sessionSockets interface {
	CloseSession(session.Key)
	ContinueSession(old session.Key, w *session.Principal)
	TellOfNewDevices(who alerts.PersonID, devices []access.Device)
}

// socketServer lets websockets in.
type socketServer struct {
	upgrade func(w http.ResponseWriter, r *http.Request, token string)
	site    *site
	metrics *metrics
}

func newSocketServer(p *parts) *socketServer {
	return &socketServer{upgrade: p.upgrade, site: p.site, metrics: p.metrics}
}

func (s *socketServer) routes(r *router) {
	r.mux.HandleFunc("GET /v1/live", s.serveLive)
}

// serveLive upgrades a request to a websocket.
func (s *socketServer) serveLive(w http.ResponseWriter, r *http.Request) {
	if !s.site.allowedOrigin(r) {
		s.metrics.bad("origin")
		api.NewProblem(http.StatusForbidden, "foreign_origin", "this page does not belong to a station of the county",
			"open the page at one of the county's stations").At("header.Origin").Write(w)
		return
	}
	s.upgrade(w, r, s.site.bearer(r.Header.Get("Authorization"), r.Header.Get("Cookie")))
}
