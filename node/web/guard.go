package web

import (
	"bufio"
	"context"
	"errors"
	"net"
	"net/http"
	"strings"
	"time"

	"go.uber.org/zap"

	"hivemesh/node/api"
	"hivemesh/node/notifiers/ntfy"
)

// guard runs before every route: it checks origins and transport, sets security headers and limits the size of bodies.
func (rt *router) guard() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		came := connInfoFrom(r.Context())
		h := w.Header()
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("Content-Security-Policy", rt.site.contentPolicy(r))
		h.Add("Vary", "Origin")
		ok := rt.site.allowedOrigin(r)
		if from := r.Header.Get("Origin"); from != "" && ok {
			h.Set("Access-Control-Allow-Origin", from)
			h.Set("Access-Control-Expose-Headers", "Location, Preference-Applied, Retry-After, Hive-Left-Out")
		}
		_, pattern := rt.mux.Handler(r)
		if !came.secure {
			r.Header.Del("Authorization")
			if !rt.plainHTTP[pattern] {
				rt.metrics.bad("https_needed")
				rt.refusePlainHTTP(w, r)
				return
			}
		}
		if !came.secure || !rt.site.acceptsCookie(r) {
			r.Header.Del("Cookie")
		}
		if r.Method == http.MethodOptions && r.Header.Get("Access-Control-Request-Method") != "" {
			preflight(w, ok)
			return
		}
		if !ok && r.Method != http.MethodGet && r.Method != http.MethodHead {
			rt.metrics.bad("origin")
			api.NewProblem(http.StatusForbidden, "foreign_origin",
				"this page does not belong to a station of the county", "open the page at one of the county's stations").At("header.Origin").Write(w)
			return
		}
		r.Body = http.MaxBytesReader(w, r.Body, rt.bodyLimit(pattern))
		if rt.push != nil && strings.HasPrefix(r.URL.Path, "/"+ntfy.Prefix) {
			r.Pattern = "/" + ntfy.Prefix // for the request metrics: the path is a secret
			rt.push.ServeHTTP(w, r)
			return
		}
		if rt.compressed[pattern] {
			rt.files.serveJSON(w, r, rt.mux)
			return
		}
		rt.mux.ServeHTTP(w, r)
	})
}

func preflight(w http.ResponseWriter, ok bool) {
	if ok {
		h := w.Header()
		h.Set("Access-Control-Allow-Methods", "GET, POST, DELETE")
		h.Set("Access-Control-Allow-Headers", "Authorization, Content-Type, Prefer, Range")
		h.Set("Access-Control-Max-Age", "600")
	}
	w.WriteHeader(http.StatusNoContent)
}

// instrumented measures requests, and turns panics into problems.
func (rt *router) instrumented(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		began := time.Now()
		// A copy of r, because guard replaces the body: net/http closes the connection after an unread body only if the
		// request still has the original one. Otherwise it would read the rest of the body as the next request.
		r = r.WithContext(context.WithValue(r.Context(), connInfoKey{}, rt.site.connInfoOf(r)))
		sw := &statusWriter{ResponseWriter: w}
		defer func() {
			if v := recover(); v != nil {
				if err, ok := v.(error); ok && errors.Is(err, http.ErrAbortHandler) {
					panic(v)
				}
				rt.log.Error("handler panicked", zap.Any("panic", v), zap.Stack("stack"))
				if sw.status == 0 {
					problemOf(errors.New("panic")).Write(sw)
				}
			}
			rt.metrics.request(r.Pattern, sw.status, time.Since(began))
		}()
		next.ServeHTTP(sw, r)
	})
}

// statusWriter remembers the status, and still supports websockets.
type statusWriter struct {
	http.ResponseWriter
	status int
}

// WriteHeader ignores a second status: an aborted response has sent one.
func (w *statusWriter) WriteHeader(status int) {
	if w.status == 0 {
		w.status = status
		w.ResponseWriter.WriteHeader(status)
	}
}

func (w *statusWriter) Write(b []byte) (int, error) {
	if w.status == 0 {
		w.status = http.StatusOK
	}
	return w.ResponseWriter.Write(b)
}

// Hijack implements http.Hijacker.
func (w *statusWriter) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	w.status = http.StatusSwitchingProtocols
	return http.NewResponseController(w.ResponseWriter).Hijack()
}

// Unwrap supports http.ResponseController.
func (w *statusWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }
