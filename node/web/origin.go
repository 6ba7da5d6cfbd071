package web

import (
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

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

// site is the addresses of this station and the others, and what follows from them for origins and cookies.
type site struct {
	members Members
	demo    bool

	stationsVersion atomic.Uint64 // incremented when the list of stations changes
	addressCache    atomic.Pointer[addresses]
}

func newSite(p *parts) *site {
	return &site{members: p.members, demo: p.demo}
}

// onChange is a callback of Incidents.Watch.
func (s *site) onChange(c api.Change) {
	if c.Stations {
		s.stationsVersion.Add(1)
	}
}

func (s *site) addresses() *addresses {
	as := s.stationsVersion.Load()
	if a := s.addressCache.Load(); a != nil && a.version == as {
		return a
	}
	a := &addresses{version: as, origins: map[string]bool{}}
	seen := map[string]bool{}
	for k, st := range s.members.Stations() {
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
func (s *site) url() string { return s.addresses().own }

// hasHTTPS reports whether the station has a public https address.
func (s *site) hasHTTPS() bool { return strings.HasPrefix(s.url(), "https:") }

// knownHost reports whether a Host header names this machine or a station of the county. Any other name could be an
// attacker's that resolves to this address.
func (s *site) knownHost(host string) bool {
	known := s.addresses().origins
	return isLoopbackHost(host) || known[origin("http://"+host)] || known[origin("https://"+host)]
}

// allowedOrigin reports whether a request comes from a page of the county, or from a program, which sends no Origin.
// Outside the demo only https pages are allowed, and kiosk pages on 127.0.0.1, which switch to another station when
// their own is down.
func (s *site) allowedOrigin(r *http.Request) bool {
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
func (s *site) acceptsCookie(r *http.Request) bool {
	if s.demo {
		return true
	}
	from := r.Header.Get("Origin")
	return s.hasHTTPS() && !connInfoFrom(r.Context()).kiosk && (from == "" || origin(from) == s.url())
}

// contentPolicy is the Content-Security-Policy: this station and the county's others. The requested host is named
// because 'self' does not cover websockets in older Safari.
func (s *site) contentPolicy(r *http.Request) string {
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

// bearer returns the token of the Authorization header, otherwise of this station's cookie.
func (s *site) bearer(header, cookies string) string {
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
func (s *site) cookieName() string { return "hive_" + string(s.members.Self().ID) }

func (s *site) cookie(token string, age time.Duration) http.Cookie {
	return http.Cookie{
		Name: s.cookieName(), Value: token, Path: "/", MaxAge: int(age.Seconds()),
		HttpOnly: true, Secure: s.hasHTTPS(), SameSite: http.SameSiteStrictMode,
	}
}
