//go:build linux

package main

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/client"
)

// newEndpoint returns a client on host from, where url's host and port lead to addr.
func newEndpoint(from *netns, url, addr string, trust *tls.Config) *client.Client {
	transport := &http.Transport{
		DialContext:         func(ctx context.Context, network, _ string) (net.Conn, error) { return from.dial(ctx, network, addr) },
		TLSClientConfig:     trust,
		MaxIdleConnsPerHost: 16, // the kiosk, and phones in the station's own wireless network
	}
	return client.New(url, client.Options{HTTP: &http.Client{Transport: transport}}).WithTimeout(askWait)
}

// loopback returns a client on the same host as a listener.
func loopback(ns *netns, addr string) *client.Client {
	return newEndpoint(ns, "http://"+addr, addr, nil)
}

// isRefusal reports whether err is a station's answer.
func isRefusal(err error) bool {
	_, is := errors.AsType[*api.Problem](err)
	return is
}

// readIncident returns an incident as a station shows it.
func readIncident(ctx context.Context, c *client.Client, in alerts.IncidentID) (i shownIncident, err error) {
	err = c.Get(ctx, client.IncidentPath(in), &i)
	return i, err
}
