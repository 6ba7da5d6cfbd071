package client

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Answer is a station's answer to a new event. Its Response is set for a refusal, too.
type Answer struct {
	api.Submitted
	Response
}

// Action is an event to add to an incident.
type Action struct {
	// ID makes it safe to send the action again; empty: each request adds an event.
	ID string
	// Saw is, for a decision, the latest decision on the same field that the person has seen; the zero hash: none.
	// If it is nil, the station's own view counts.
	Saw *alerts.Hash
	// Body gives the event its kind and fields.
	Body alerts.Body
}

// MarshalJSON writes kind, id and saw beside the fields of the body, in one object.
func (a Action) MarshalJSON() ([]byte, error) {
	if a.Body == nil {
		return nil, errors.New("the action has no body")
	}
	head, err := json.Marshal(struct {
		Kind alerts.Kind  `json:"kind"`
		ID   string       `json:"id,omitempty"`
		Saw  *alerts.Hash `json:"saw,omitempty"`
	}{a.Body.Kind(), a.ID, a.Saw})
	if err != nil {
		return nil, err
	}
	fields, err := json.Marshal(a.Body)
	if err != nil || string(fields) == "{}" {
		return head, err
	}
	head[len(head)-1] = ','
	return append(head, fields[1:]...), nil
}

// Raise raises an alert.
func (c *Client) Raise(ctx context.Context, alert api.RaiseRequest) (Answer, error) {
	return c.Submit(ctx, AlertsPath, alert)
}

// Do adds an event to an incident.
func (c *Client) Do(ctx context.Context, in alerts.IncidentID, a Action) (Answer, error) {
	return c.Submit(ctx, EventsPath(in), a)
}

// AlertsPath is where Raise posts.
const AlertsPath = "/v1/alerts"

// EventsPath returns where Do posts.
func EventsPath(in alerts.IncidentID) string { return IncidentPath(in) + "/events" }

// IncidentPath returns where Incident reads.
func IncidentPath(in alerts.IncidentID) string { return "/v1/incidents/" + url.PathEscape(string(in)) }

// Submit posts to any path that makes an event: a change of the county, or an alert or action whose fields come from a
// script.
func (c *Client) Submit(ctx context.Context, path string, body any) (a Answer, err error) {
	a.Response, err = c.Call(ctx, http.MethodPost, path, body, &a.Submitted)
	return a, err
}

// Kept returns how an event is stored now.
func (c *Client) Kept(ctx context.Context, event alerts.Hash) (api.Kept, error) {
	var e api.EventResponse
	err := c.Get(ctx, "/v1/events/"+event.String(), &e)
	return e.Kept, err
}

// UploadMedia stores a photo or voice message, and returns the hash by which events name it.
func (c *Client) UploadMedia(ctx context.Context, contentType string, file []byte) (alerts.Hash, error) {
	var stored api.PhotoResponse
	err := c.Post(ctx, "/v1/media", Upload{contentType, bytes.NewReader(file)}, &stored)
	return stored.SHA256, err
}

// Media returns a photo or voice message that an event names.
func (c *Client) Media(ctx context.Context, hash alerts.Hash) (file []byte, err error) {
	err = c.Get(ctx, "/v1/media/"+hash.String(), &file)
	return file, err
}
