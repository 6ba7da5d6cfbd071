package web

import (
	"net/http"
	"net/url"
	"strings"

	"hivemesh/node/api"
)

// origin is the origin (scheme://host[:port]) of a URL as browsers send it; empty if invalid.
func origin(raw string) string {
	u, err := url.Parse(raw)
	if err != nil || u.Host == "" || (u.Scheme != "http" && u.Scheme != "https") {
		return ""
	}
	host := strings.ToLower(u.Host)
	if usual := map[string]string{"http": ":80", "https": ":443"}[u.Scheme]; u.Port() != "" {
		host = strings.TrimSuffix(host, usual)
	}
	return u.Scheme + "://" + host
}

// addresses are the URLs of the county's stations, cached because every request needs them and a large county has two
// thousand stations.
type addresses struct {
	version        uint64 // the stationsVersion that they were made from
	own            string // this station's origin
	origins        map[string]bool
	connectSources string // what pages may connect to, as part of the Content-Security-Policy
}

func (s *Server) addresses() *addresses {
	as := s.stationsVersion.Load()
	if a := s.addressCache.Load(); a != nil && a.version == as {
		return a
	}
	a := &addresses{version: as, origins: map[string]bool{}}
	seen := map[string]bool{}
	for k, st := range s.station.Stations() {
		o := origin(st.URL)
		if k == 0 {
			a.own = o
		}
		if o == "" {
			continue
		}
		a.origins[o] = true
		if o = domainWildcard(o, st); !seen[o] {
			seen[o] = true
			a.connectSources += cspSources(o)
		}
	}
	s.addressCache.Store(a)
	return a
}

// cspSources are the sources for an origin's HTTP and websocket addresses in a Content-Security-Policy.
func cspSources(o string) string { return " " + o + " ws" + strings.TrimPrefix(o, "http") }

// domainWildcard replaces a station's origin by a wildcard if its host name is its id under the county's domain.
// Hundreds of names would make the header too long for proxies, and a cached page could not connect to stations added
// later.
func domainWildcard(o string, st api.StationInfo) string {
	if domain, ok := strings.CutPrefix(o, "https://"+strings.ToLower(string(st.ID))+"."); ok {
		return "https://*." + domain
	}
	return o
}

// url is the station's public address for links, https://name[:port]; without one, the address that it listens on.
func (s *Server) url() string { return s.addresses().own }

// hasHTTPS reports whether the station has a public https address.
func (s *Server) hasHTTPS() bool { return strings.HasPrefix(s.url(), "https:") }

// knownHost reports whether a Host header names this machine or a station of the county. Any other name could be an
// attacker's that resolves to this address.
func (s *Server) knownHost(host string) bool {
	known := s.addresses().origins
	return isLoopbackHost(host) || known[origin("http://"+host)] || known[origin("https://"+host)]
}

// allowedOrigin reports whether a request comes from a page of the county, or from a program, which sends no Origin.
// Outside the demo only https pages are allowed, and kiosk pages on 127.0.0.1, which switch to another station when
// their own is down.
func (s *Server) allowedOrigin(r *http.Request) bool {
	if r.Header.Get("Origin") == "" {
		return true
	}
	from := origin(r.Header.Get("Origin"))
	u, err := url.Parse(from)
	switch {
	case err != nil || from == "":
		return false
	case !s.demo && u.Scheme == "http":
		return isLoopbackHost(u.Host)
	case strings.EqualFold(u.Host, r.Host) && s.knownHost(r.Host):
		return true
	}
	return s.addresses().origins[from]
}

// acceptsCookie reports whether the session cookie may authenticate the request. Browsers also attach it to requests
// from other stations' pages, and such a station may be stolen: outside the demo it only counts for this station's own
// https pages. Everybody else sends a bearer token.
func (s *Server) acceptsCookie(r *http.Request) bool {
	if s.demo {
		return true
	}
	from := r.Header.Get("Origin")
	return s.hasHTTPS() && !connInfoFrom(r.Context()).kiosk && (from == "" || origin(from) == s.url())
}

// contentPolicy is the Content-Security-Policy: this station and the county's others. The requested host is named
// because 'self' does not cover websockets in older Safari.
func (s *Server) contentPolicy(r *http.Request) string {
	talk := s.addresses().connectSources
	if s.knownHost(r.Host) {
		scheme := "http://"
		if r.TLS != nil || s.hasHTTPS() && !isLoopbackHost(r.Host) { // a proxy may terminate TLS
			scheme = "https://"
		}
		if own := cspSources(origin(scheme + r.Host)); !strings.Contains(talk+" ", own+" ") {
			talk = own + talk
		}
	}
	frames := "; frame-ancestors 'none'"
	if s.demo { // the demo's start page shows other screens in frames
		frames = "; frame-src 'self'" + talk + "; frame-ancestors 'self'" + talk
	}
	return "default-src 'self'; connect-src 'self'" + talk + "; img-src 'self' data: blob:; media-src 'self' blob:; object-src 'none'; base-uri 'none'; form-action 'self'" + frames
}

// guard runs before every route: it checks origins and transport, sets security headers and limits the size of bodies.
func (s *Server) guard(mux *http.ServeMux) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		came := connInfoFrom(r.Context())
		h := w.Header()
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("Content-Security-Policy", s.contentPolicy(r))
		h.Add("Vary", "Origin")
		ok := s.allowedOrigin(r)
		if from := r.Header.Get("Origin"); from != "" && ok {
			h.Set("Access-Control-Allow-Origin", from)
			h.Set("Access-Control-Expose-Headers", "Location, Preference-Applied, Retry-After, Hive-Left-Out")
		}
		_, pattern := mux.Handler(r)
		if !came.secure {
			r.Header.Del("Authorization")
			if !s.plainHTTP[pattern] {
				s.metrics.bad("https_needed")
				s.refusePlainHTTP(w, r)
				return
			}
		}
		if !came.secure || !s.acceptsCookie(r) {
			r.Header.Del("Cookie")
		}
		if r.Method == http.MethodOptions && r.Header.Get("Access-Control-Request-Method") != "" {
			s.preflight(w, ok)
			return
		}
		if !ok && r.Method != http.MethodGet && r.Method != http.MethodHead {
			s.metrics.bad("origin")
			api.NewProblem(http.StatusForbidden, "foreign_origin",
				"this page does not belong to a station of the county", "open the page at one of the county's stations").At("header.Origin").Write(w)
			return
		}
		r.Body = http.MaxBytesReader(w, r.Body, s.bodyLimit(pattern))
		mux.ServeHTTP(w, r)
	})
}

func (s *Server) preflight(w http.ResponseWriter, ok bool) {
	if ok {
		h := w.Header()
		h.Set("Access-Control-Allow-Methods", "GET, POST, DELETE")
		h.Set("Access-Control-Allow-Headers", "Authorization, Content-Type, Prefer, Range")
		h.Set("Access-Control-Max-Age", "600")
	}
	w.WriteHeader(http.StatusNoContent)
}
