package web

import (
	"fmt"
	"math"
	"net/http"
	"strconv"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// authenticate is the middleware that identifies the asker, and enforces authorization and rate limits.
func (rt *router) authenticate(need authLevel, operation string) func(huma.Context, func(huma.Context)) {
	return func(ctx huma.Context, next func(huma.Context)) {
		r, _ := humago.Unwrap(ctx)
		c := &call{arrived: time.Now(), connInfo: connInfoFrom(ctx.Context()), from: clientAddress(r, rt.proxies), cookies: ctx.Header("Cookie")}
		c.token = rt.site.bearer(ctx.Header("Authorization"), c.cookies)
		if from := origin(ctx.Header("Origin")); rt.site.addresses().origins[from] {
			c.page = from
		}
		now := rt.now()
		w, p := rt.sessions.Identify(c.token, now)
		if w != nil && w.Resident && !residentOperations[operation] {
			w, p = nil, residentRefused()
		}
		if w != nil && w.ShutOut && !shutOutOperations[operation] {
			w, p = nil, shutOutRefused()
		}
		if w != nil {
			if p = rt.tooOld(ctx, c, w, now); p != nil {
				w = nil
			}
		}
		c.who = w
		if w != nil && rt.showsActivity(ctx, operation) {
			rt.sessions.Touch(w, now)
		}
		if p != nil && (need == signedIn || need == localOrSignedIn && !c.loopback) {
			rt.metrics.bad(p.Code)
			writeProblem(ctx, p)
			return
		}
		if w != nil && operation != mapFileID {
			use := rt.rateLimits.Request
			switch operation {
			case raiseID:
				use = rt.rateLimits.Alert
			case photoID:
				use = rt.rateLimits.Photo
			}
			if wait := use(w.Key, time.Now()); wait > 0 {
				rt.metrics.bad("too_many")
				writeProblem(ctx, tooMany(wait, operation))
				return
			}
		}
		next(huma.WithValue(ctx, callKey{}, c))
	}
}

// showsActivity reports whether a request restarts its session's idle time. Pages also post by themselves, so under a county's
// own rule only their report of the person's activity counts. Browsers are known by Origin, which they send with every write.
func (rt *router) showsActivity(ctx huma.Context, operation string) bool {
	if ctx.Method() == http.MethodGet {
		return false
	}
	return operation == activeID || ctx.Header("Origin") == "" || rt.sessions.IdleRule() == 0
}

// tooMany is the problem for a session that exceeds a rate limit.
func tooMany(wait time.Duration, operation string) *api.Problem {
	seconds := int(math.Ceil(wait.Seconds()))
	again := fmt.Sprintf("wait %d s and send it again", seconds)
	p := api.NewProblem(http.StatusTooManyRequests, "too_many",
		fmt.Sprintf("this session sends more than %.0f requests a second", session.RequestRate.PerSecond), again)
	switch operation {
	case photoID:
		p.Detail = fmt.Sprintf("this session uploads more than %d photos at once, or %.1f a second", session.PhotoRate.Burst, session.PhotoRate.PerSecond)
	case raiseID:
		p.Detail = fmt.Sprintf("this session raises more than %.0f alerts a second; its other requests are not affected", session.AlertRate.PerSecond)
		p.Do = "call 110 if somebody is in danger; " + again + ", with the same id"
	}
	p.Header = http.Header{"Retry-After": {strconv.Itoa(seconds)}}
	return p
}
