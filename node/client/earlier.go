package client

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// ErrChanged says that the pages at the station are not those that an incident names: wait for its next frame, or read it
// with Incident.
var ErrChanged = errors.New("the incident has changed")

// Whole returns an incident of a Feed with the pages that its Earlier stands for. One without Earlier is whole already.
func (c *Client) Whole(ctx context.Context, i alerts.Shown) (alerts.Shown, error) {
	if i.Earlier == nil {
		return i, nil
	}
	timeline, err := c.earlier(ctx, i.ID, "timeline", i.Earlier.Timeline)
	if err != nil {
		return alerts.Shown{}, err
	}
	thread, err := c.earlier(ctx, i.ID, "thread", i.Earlier.Thread)
	if err != nil {
		return alerts.Shown{}, err
	}
	if i.ShownFull != nil {
		i.ShownFull = new(*i.ShownFull)
		i.Timeline = append(timeline.Timeline, i.Timeline...)
	}
	i.Thread, i.Earlier = append(thread.Thread, i.Thread...), nil
	return i, nil
}

// earlier returns the pages with these digests as one.
func (c *Client) earlier(ctx context.Context, in alerts.IncidentID, list string, digests []string) (all alerts.ShownPage, _ error) {
	from := 0
	for want := range slices.Chunk(digests, api.MaxPages) {
		var got api.PagesResponse
		if err := c.Get(ctx, fmt.Sprintf("%s/earlier?list=%s&from=%d&pages=%d", IncidentPath(in), list, from, len(want)), &got); err != nil {
			return all, err
		}
		if !slices.EqualFunc(got.Pages, want, func(p alerts.ShownPage, digest string) bool { return p.Digest == digest }) {
			return all, ErrChanged
		}
		for _, p := range got.Pages {
			all.Timeline, all.Thread = append(all.Timeline, p.Timeline...), append(all.Thread, p.Thread...)
		}
		from += len(want)
	}
	return all, nil
}
