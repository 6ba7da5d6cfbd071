//go:build linux

package main

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"time"

	"hivemesh/node/api"
)

// refused is a station's error response.
type refused struct{ api.Problem }

func (r *refused) Error() string { return r.Problem.Error() }

// endpoint is an address of a station's API, as a client on some host reaches it.
type endpoint struct {
	url  string
	dial func(ctx context.Context, network, addr string) (net.Conn, error)
	tls  *tls.Config
	http *http.Client
}

// newEndpoint returns the endpoint for a client on host from, where url's host and port lead to addr.
func newEndpoint(from *netns, url, addr string, trust *tls.Config) *endpoint {
	dial := func(ctx context.Context, network, _ string) (net.Conn, error) { return from.dial(ctx, network, addr) }
	return &endpoint{url, dial, trust, &http.Client{Transport: &http.Transport{
		DialContext: dial, TLSClientConfig: trust,
		MaxIdleConnsPerHost: 16, // the kiosk, and phones in the station's own wireless network
	}}}
}

// photo is a body that is sent or received as it is, not as JSON.
type photo []byte

// ask sends one request. Error responses are *refused.
func (s *endpoint) ask(ctx context.Context, method, path, token string, form, into any) (http.Header, error) {
	return s.send(ctx, askWait, 0, method, path, token, form, into)
}

// send is ask with a timeout, and a time that the station may wait until the event is recorded.
func (s *endpoint) send(ctx context.Context, within, wait time.Duration, method, path, token string, form, into any) (http.Header, error) {
	ctx, cancel := context.WithTimeout(ctx, within+wait)
	defer cancel()
	var body io.Reader
	kind := "application/json"
	if p, ok := form.(photo); ok {
		body, kind = bytes.NewReader(p), "image/jpeg"
	} else if form != nil {
		b, err := json.Marshal(form)
		if err != nil {
			return nil, err
		}
		body = bytes.NewReader(b)
	}
	req, err := http.NewRequestWithContext(ctx, method, s.url+path, body)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", kind)
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	if wait > 0 {
		req.Header.Set("Prefer", "wait="+strconv.Itoa(int(wait.Seconds())))
	}
	res, err := s.http.Do(req)
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	if res.StatusCode >= http.StatusBadRequest {
		no := &refused{}
		if err := json.NewDecoder(res.Body).Decode(&no.Problem); err != nil {
			return nil, fmt.Errorf("%s %s: %s, and no problem document: %w", method, path, res.Status, err)
		}
		return nil, no
	}
	if p, ok := into.(*photo); ok {
		*p, err = io.ReadAll(res.Body)
		return res.Header, err
	}
	return res.Header, json.NewDecoder(res.Body).Decode(into)
}

// codeOf returns the code of an error response; empty for any other error.
func codeOf(err error) string {
	if no, ok := errors.AsType[*refused](err); ok {
		return no.Code
	}
	return ""
}

// signIn returns a token; in a demo county every station accepts it.
func (s *endpoint) signIn(ctx context.Context, form map[string]any) (string, error) {
	var session struct{ Token string }
	if _, err := s.ask(ctx, "POST", "/v1/session", "", form, &session); err != nil {
		return "", fmt.Errorf("sign in at %s: %w", s.url, err)
	}
	return session.Token, nil
}
