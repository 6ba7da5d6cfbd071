package web

import (
	"fmt"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// bearer returns the token of the Authorization header, otherwise of this station's cookie.
func (s *Server) bearer(header, cookies string) string {
	if scheme, token, ok := strings.Cut(header, " "); ok && strings.EqualFold(scheme, "Bearer") {
		return strings.TrimSpace(token)
	}
	if header != "" {
		return ""
	}
	list, err := http.ParseCookie(cookies)
	if err != nil {
		return ""
	}
	for _, c := range list {
		if c.Name == s.cookieName() {
			return c.Value
		}
	}
	return ""
}

// cookieName includes the station, because cookies are shared between ports and the demo runs several stations on
// 127.0.0.1.
func (s *Server) cookieName() string { return "hive_" + string(s.station.Self().ID) }

func (s *Server) cookie(token string, age time.Duration) http.Cookie {
	return http.Cookie{
		Name: s.cookieName(), Value: token, Path: "/", MaxAge: int(age.Seconds()),
		HttpOnly: true, Secure: s.hasHTTPS(), SameSite: http.SameSiteStrictMode,
	}
}

// authenticate is the middleware that identifies the asker, and enforces authorization and rate limits.
func (s *Server) authenticate(need authLevel, operation string) func(huma.Context, func(huma.Context)) {
	return func(ctx huma.Context, next func(huma.Context)) {
		r, _ := humago.Unwrap(ctx)
		c := &call{arrived: time.Now(), connInfo: connInfoFrom(ctx.Context()), from: clientAddress(r), cookies: ctx.Header("Cookie")}
		c.token = s.bearer(ctx.Header("Authorization"), c.cookies)
		now, identify := s.now(), s.sessions.Identify
		if operation == raiseID || operation == signOutID {
			identify = s.sessions.IdentifyForAlarms // no password is needed to call for help, nor to sign out
		}
		w, p := identify(c.token, now)
		if w != nil && w.Resident && !residentOperations[operation] {
			w, p = nil, residentRefused()
		}
		if c.who = w; w != nil && ctx.Method() != http.MethodGet {
			s.sessions.Touch(w, now)
		}
		if p != nil && (need == signedIn || need == localOrSignedIn && !c.loopback) {
			s.metrics.bad(p.Code)
			s.answer(ctx, p)
			return
		}
		if w != nil && operation != mapFileID {
			use := s.rateLimits.Request
			switch operation {
			case raiseID:
				use = s.rateLimits.Alert
			case photoID:
				use = s.rateLimits.Photo
			}
			if wait := use(w.Key, time.Now()); wait > 0 {
				s.metrics.bad("too_many")
				s.answer(ctx, tooMany(wait, operation))
				return
			}
		}
		next(huma.WithValue(ctx, callKey{}, c))
	}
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
