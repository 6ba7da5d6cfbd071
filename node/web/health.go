package web

import (
	"context"
	"encoding/json"
	"net/http"
	"sync/atomic"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// healthServer serves monitoring, and clients that do not trust this station yet.
type healthServer struct {
	health  Health
	webRoot func() []byte
	metrics *metrics

	draining atomic.Bool // see Server.SetDraining
}

func newHealthServer(p *parts) *healthServer {
	return &healthServer{health: p.health, webRoot: p.webRoot, metrics: p.metrics}
}

func (s *healthServer) routes(r *router) {
	add(r, localOrSignedIn, get("/v1/mesh", "get-mesh", "Get the state of the mesh as this station sees it", "county"), s.mesh)
	r.public("GET /healthz", http.HandlerFunc(s.healthz))
	r.public("GET /readyz", http.HandlerFunc(s.readyz))
	r.public("GET /metrics", s.metrics.handler())
	r.public("GET /ca.crt", s.rootFile(asDER))
	r.public("GET /ca.pem", s.rootFile(asPEM))
}

type meshInput struct {
	Fold bool `query:"fold" doc:"include the hash of each record's folded state: equal hashes at equal indexes mean equal state. Expensive"`
}

type meshOutput struct{ Body api.MeshInfo }

func (s *healthServer) mesh(_ context.Context, _ *call, in *meshInput) (*meshOutput, error) {
	out := &meshOutput{Body: s.health.Mesh()}
	if !in.Fold {
		return out, nil
	}
	for k := range out.Body.Cells {
		c := &out.Body.Cells[k]
		// The record advances meanwhile, so that index and chain have to match the hash.
		if still := s.health.CellState(c.Cell); still != nil {
			if err := alerts.Try(func() { c.Fold = still.Hash().String() }); err != nil {
				return nil, api.NewProblem(503, "unreadable", "the disk does not give all of the record: "+err.Error(), "look at /readyz, and try again later")
			}
			c.Index, c.Chain = still.Index, still.Chain.String()
		}
	}
	return out, nil
}

func (s *healthServer) healthz(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	answer := map[string]any{"alive": true, "at": alerts.Stamp(time.Now())}
	if s.draining.Load() {
		answer["draining"] = true // pages that moved to another station wait with their return
	}
	_ = json.NewEncoder(w).Encode(answer)
}

// readyz says whether this station is fully in service, or why not. Alarms may work even if it is not.
func (s *healthServer) readyz(w http.ResponseWriter, _ *http.Request) {
	if err := s.health.Ready(); err != nil {
		api.NewProblem(http.StatusServiceUnavailable, "not_ready", err.Error(), "alerts can still be raised; see /v1/mesh").Write(w)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	said := map[string]any{"ready": true, "disk": s.health.Mesh().Disk.Level}
	if warnings := s.health.Warnings(); len(warnings) > 0 {
		said["warnings"] = warnings
	}
	_ = json.NewEncoder(w).Encode(said)
}
