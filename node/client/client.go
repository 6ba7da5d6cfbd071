package client

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"hivemesh/node/api"
)

// maxResponse limits how much of a response is read: 50,000 people with roles and numbers are about ten megabytes.
const maxResponse = 64 << 20

// Options of a Client; the zero value is valid.
type Options struct {
	// Token is the session to use; empty: none.
	Token string
	// HTTP sends the requests. If its transport is an *http.Transport, the live feed uses the same dialer, proxy and TLS
	// configuration. Nil: the default transport, and no redirect is followed.
	HTTP *http.Client
}

// Client sends requests to one station. It never changes, so goroutines can share it; the With methods return cheap
// copies that use the same connections.
type Client struct {
	url     string
	token   string
	http    *http.Client
	wait    time.Duration
	timeout time.Duration
}

// New returns a client for the station at url, such as https://hancun-post.example. It does not connect yet.
func New(url string, o Options) *Client {
	if o.HTTP == nil {
		o.HTTP = &http.Client{CheckRedirect: NoRedirects}
	}
	return &Client{url: strings.TrimRight(url, "/"), token: o.Token, http: o.HTTP}
}

// NoRedirects is a CheckRedirect for an http.Client. A redirect must not carry a password or token to another host.
func NoRedirects(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }

// URL returns the station's address, without a slash at its end.
func (c *Client) URL() string { return c.url }

// WithToken returns a client that uses another session.
func (c *Client) WithToken(token string) *Client {
	d := *c
	d.token = token
	return &d
}

// WithWait returns a client whose changes are answered once they are recorded, or else after wait. Stations count whole
// seconds, 20 at most. With 0 they answer as soon as the change is stored.
func (c *Client) WithWait(wait time.Duration) *Client {
	d := *c
	d.wait = wait
	return &d
}

// WithTimeout returns a client that gives up each request after timeout, to which the time of WithWait is added.
func (c *Client) WithTimeout(timeout time.Duration) *Client {
	d := *c
	d.timeout = timeout
	return &d
}

// Upload is a request body that is sent as it is. Content of unknown length is streamed, once the station has agreed to
// take it.
type Upload struct {
	ContentType string
	Content     io.Reader
}

// Response is what a station's answer has besides its body.
type Response struct {
	Status int // 0: no answer came
	Header http.Header
}

// Call sends any request of the API; path begins with a slash and may have a query. The body is nil, an Upload, or a value
// to encode as JSON. The answer is decoded as JSON into into, unless that is nil or a *[]byte, which gets the bytes.
func (c *Client) Call(ctx context.Context, method, path string, body, into any) (Response, error) {
	if c.timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, c.timeout+c.wait)
		defer cancel()
	}
	req, err := c.newRequest(ctx, method, path, body)
	if err != nil {
		return Response{}, err
	}
	res, err := c.http.Do(req)
	if err != nil {
		return Response{}, err
	}
	defer res.Body.Close()
	text, err := io.ReadAll(io.LimitReader(res.Body, maxResponse))
	if err != nil {
		return Response{}, err
	}
	return Response{res.StatusCode, res.Header}, decode(req, res, text, into)
}

// Get is Call for a GET request.
func (c *Client) Get(ctx context.Context, path string, into any) error {
	_, err := c.Call(ctx, http.MethodGet, path, nil, into)
	return err
}

// Post is Call for a POST request.
func (c *Client) Post(ctx context.Context, path string, body, into any) error {
	_, err := c.Call(ctx, http.MethodPost, path, body, into)
	return err
}

func (c *Client) newRequest(ctx context.Context, method, path string, body any) (*http.Request, error) {
	upload, raw := body.(Upload)
	if !raw && body != nil {
		text, err := json.Marshal(body)
		if err != nil {
			return nil, err
		}
		upload = Upload{"application/json", bytes.NewReader(text)}
	}
	req, err := http.NewRequestWithContext(ctx, method, c.url+path, upload.Content)
	if err != nil {
		return nil, err
	}
	if c.token != "" {
		req.Header.Set("Authorization", "Bearer "+c.token)
	}
	if c.wait > 0 && method != http.MethodGet {
		req.Header.Set("Prefer", "wait="+strconv.Itoa(int(c.wait.Seconds())))
	}
	if body == nil {
		return req, nil
	}
	req.Header.Set("Content-Type", upload.ContentType)
	if req.GetBody == nil { // a stream
		req.Header.Set("Expect", "100-continue")
	}
	return req, nil
}

// decode turns an answer into a value or an error.
func decode(req *http.Request, res *http.Response, text []byte, into any) error {
	if res.StatusCode >= http.StatusMultipleChoices {
		return refusal(req, res, text)
	}
	switch into := into.(type) {
	case nil:
	case *[]byte:
		*into = text
	default:
		if err := json.Unmarshal(text, into); err != nil {
			return fmt.Errorf("%s %s: %w", req.Method, req.URL, err)
		}
	}
	return nil
}

// refusal returns the error of an answer that is no success: its problem document, if it is one.
func refusal(req *http.Request, res *http.Response, text []byte) error {
	if to, err := res.Location(); err == nil && res.StatusCode < http.StatusBadRequest {
		return fmt.Errorf("%s redirects to %s://%s; use that address", req.URL.Host, to.Scheme, to.Host)
	}
	p := &api.Problem{Header: res.Header}
	if json.Unmarshal(text, p) == nil && p.Code != "" {
		return p
	}
	return fmt.Errorf("%s %s: %s", req.Method, req.URL, res.Status)
}
