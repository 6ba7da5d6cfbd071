package web

import (
	"context"
	"net"
	"net/http"
	"net/netip"
	"strings"
)

// connInfo is how a request reached this station, from the connection and its listener only: headers could be forged.
type connInfo struct {
	loopback bool // sent on this machine to one of its own names, without a proxy
	kiosk    bool // through the listener for the station's own kiosk; in the demo, any loopback request
	secure   bool // over TLS, or from a proxy on this machine that does not report plain HTTP: credentials are accepted
}

type (
	connInfoKey struct{}
	kioskKey    struct{}
)

// ViaKioskListener marks requests of the kiosk's own listener. Use it in that server's BaseContext.
func ViaKioskListener(ctx context.Context) context.Context {
	return context.WithValue(ctx, kioskKey{}, true)
}

// connInfoFrom returns what the middleware found out about a request.
func connInfoFrom(ctx context.Context) connInfo {
	a, _ := ctx.Value(connInfoKey{}).(connInfo)
	return a
}

// connInfoOf finds out how r reached this station. Behind a reverse proxy every request comes from 127.0.0.1, so that a
// station with an https address trusts only its kiosk listener to be local.
func (s *site) connInfoOf(r *http.Request) connInfo {
	here := fromLoopback(r.RemoteAddr)
	direct := here && !isProxied(r)
	a := connInfo{secure: r.TLS != nil || here && !forwardedOverHTTP(r)}
	if over, _ := r.Context().Value(kioskKey{}).(bool); over {
		a.kiosk = direct && isLoopbackHost(r.Host)
		a.loopback = a.kiosk
		return a
	}
	a.loopback = direct && s.knownHost(r.Host) && (s.demo || !s.hasHTTPS())
	a.kiosk = s.demo && a.loopback
	return a
}

func fromLoopback(remote string) bool {
	at, err := netip.ParseAddrPort(remote)
	return err == nil && at.Addr().Unmap().IsLoopback()
}

// isLoopbackHost reports whether a Host header names this machine by a loopback name or address.
func isLoopbackHost(host string) bool {
	name, _, err := net.SplitHostPort(host)
	if err != nil {
		name = host
	}
	if strings.EqualFold(name, "localhost") {
		return true
	}
	ip, err := netip.ParseAddr(strings.Trim(name, "[]"))
	return err == nil && ip.IsLoopback()
}

// isProxied reports whether a proxy forwarded the request, so that the client may be on another machine. nginx uses
// HTTP/1.0 upstream by default.
func isProxied(r *http.Request) bool {
	if !r.ProtoAtLeast(1, 1) {
		return true
	}
	for name := range r.Header { // canonical header names
		switch {
		case strings.HasPrefix(name, "X-Forwarded"), strings.HasPrefix(name, "X-Original-"), strings.HasPrefix(name, "Cf-"):
			return true
		}
		switch name {
		case "Forwarded", "Via", "X-Real-Ip", "X-Client-Ip", "X-Cluster-Client-Ip", "True-Client-Ip", "X-Proxyuser-Ip":
			return true
		}
	}
	return false
}

// forwardedOverHTTP reports whether a proxy says that the client used plain HTTP. The header may be forged, but it can
// only take rights away.
func forwardedOverHTTP(r *http.Request) bool {
	return strings.EqualFold(r.Header.Get("X-Forwarded-Proto"), "http") ||
		strings.Contains(strings.ToLower(r.Header.Get("Forwarded")), "proto=http;") ||
		strings.HasSuffix(strings.ToLower(r.Header.Get("Forwarded")), "proto=http")
}
