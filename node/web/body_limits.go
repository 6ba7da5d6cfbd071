package web

import (
	"fmt"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// maxEventBody is the size limit of a request whose route names no other: an event may itself have 16 KiB.
	maxEventBody = 16 << 10
	// maxConfigBody is the size limit of requests with the text of rules or territory or a list of people, from signed-in
	// people.
	maxConfigBody = configEscaping * alerts.MaxConfig
	// bodyTime is how long a client may take to send a body, and largeBodyTime one that may be larger than an event.
	bodyTime, largeBodyTime = 5 * time.Second, 2 * time.Minute
)

// limitBody completes the limits of an operation. Its MaxBodyBytes is the only place that says how much a route takes.
func (rt *router) limitBody(op *huma.Operation) {
	op.BodyReadTimeout = largeBodyTime
	if op.MaxBodyBytes == 0 {
		op.MaxBodyBytes, op.BodyReadTimeout = maxEventBody, bodyTime
	}
	rt.bodyLimits[op.Method+" "+op.Path] = op.MaxBodyBytes
}

// bodyLimit is how much of a request's body may be read, also by a route that huma does not read for.
func (rt *router) bodyLimit(pattern string) int64 { return max(rt.bodyLimits[pattern], maxEventBody) }

// nameLimit makes huma's refusal of a body say the limit of its route.
func nameLimit(p *api.Problem, op *huma.Operation) *api.Problem {
	switch p.Status {
	case http.StatusRequestEntityTooLarge:
		limit := byteSize(op.MaxBodyBytes)
		p.Detail, p.Do = "the request is larger than "+limit, "send less: this route takes at most "+limit
		p.Zh = "内容太多，一次最多只能传 " + limit
	case http.StatusRequestTimeout:
		p.Do = fmt.Sprintf("send the body within %.0f seconds", op.BodyReadTimeout.Seconds())
	}
	return p
}

func byteSize(n int64) string {
	if n%(1<<20) == 0 {
		return fmt.Sprintf("%d MiB", n>>20)
	}
	return fmt.Sprintf("%d KiB", n>>10)
}
