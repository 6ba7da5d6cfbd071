package client

import (
	"context"
	"encoding/json"
	"errors"
	"iter"
	"net/url"
	"strconv"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// IncidentQuery selects incidents; the zero value selects the latest of all that the session may see.
type IncidentQuery struct {
	Open     bool // only open ones
	Category string
	Number   string            // the number on a receipt
	Limit    int               // of one page, 500 at most; 0: the station's default
	Before   alerts.IncidentID // the last one of the previous page
}

// Path returns where Incidents reads.
func (q IncidentQuery) Path() string {
	v := url.Values{"open": {strconv.FormatBool(q.Open)}}
	for name, value := range map[string]string{"category": q.Category, "number": q.Number, "before": string(q.Before)} {
		if value != "" {
			v.Set(name, value)
		}
	}
	if q.Limit > 0 {
		v.Set("limit", strconv.Itoa(q.Limit))
	}
	return "/v1/incidents?" + v.Encode()
}

// Incident returns one incident as the session may see it.
func (c *Client) Incident(ctx context.Context, in alerts.IncidentID) (detail api.IncidentDetail, err error) {
	err = c.Get(ctx, IncidentPath(in), &detail)
	return detail, err
}

// Incidents returns one page of incidents, the latest first. The page may be Incomplete; Pages deals with that.
func (c *Client) Incidents(ctx context.Context, q IncidentQuery) (page api.IncidentsResponse, err error) {
	err = c.Get(ctx, q.Path(), &page)
	return page, err
}

// ErrIncomplete says that a station kept answering with pages that lack incidents.
var ErrIncomplete = errors.New("the disk does not give all closed incidents in time")

const (
	maxIncomplete   = 50 // incomplete pages until the disk counts as broken
	incompletePause = 200 * time.Millisecond
)

// Pages yields all pages of a query, the latest first, with each incident decoded as a T: alerts.Shown, or a type of the
// caller's. It asks again for a page that is incomplete. An error ends the sequence.
func Pages[T any](ctx context.Context, c *Client, query IncidentQuery) iter.Seq2[[]T, error] {
	return func(yield func([]T, error) bool) {
		for q, more := query, true; more; {
			raw, err := c.completePage(ctx, q)
			var page []T
			if err == nil {
				page, q.Before, err = decodePage[T](raw.Incidents)
			}
			if !yield(page, err) {
				return
			}
			more = err == nil && raw.More && len(page) > 0
		}
	}
}

// rawPage is an api.IncidentsResponse whose incidents are not decoded yet.
type rawPage struct {
	Incidents        []json.RawMessage
	More, Incomplete bool
}

func (c *Client) completePage(ctx context.Context, q IncidentQuery) (rawPage, error) {
	for range maxIncomplete {
		var page rawPage
		if err := c.Get(ctx, q.Path(), &page); err != nil || !page.Incomplete {
			return page, err
		}
		if err := pause(ctx, incompletePause); err != nil {
			return rawPage{}, err
		}
	}
	return rawPage{}, ErrIncomplete
}

// decodePage returns the incidents of a page, and the id of the last.
func decodePage[T any](raw []json.RawMessage) ([]T, alerts.IncidentID, error) {
	page := make([]T, len(raw))
	for k, text := range raw {
		if err := json.Unmarshal(text, &page[k]); err != nil {
			return nil, "", err
		}
	}
	if len(raw) == 0 {
		return page, "", nil
	}
	var last struct{ ID alerts.IncidentID }
	err := json.Unmarshal(raw[len(raw)-1], &last)
	return page, last.ID, err
}

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}
