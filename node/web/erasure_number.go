package web

import (
	"context"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// An admin erases by number what he may not read. No route looks the number up for him first: he learns that it exists by an
// order, which is recorded, or by the reason why there is none.

// raisedLayouts are the ways to say when an incident was raised, the coarsest first.
var raisedLayouts = []string{time.DateOnly, "2006-01-02 15:04", time.DateTime, time.DateTime + ".000"}

var incidentNumber = regexp.MustCompile(`^\d{8}$`)

// toErase returns the incident that a request names by its id or its number.
func (s *auditServer) toErase(ctx context.Context, r api.EraseRequest) (alerts.IncidentID, error) {
	number := strings.Join(strings.Fields(sheet.Narrow(string(r.Incident))), "")
	if !incidentNumber.MatchString(number) || s.numbered == nil {
		return r.Incident, nil
	}
	found, err := s.numbered(ctx, number)
	if err != nil {
		return "", err
	}
	if r.Raised != "" {
		k := slices.IndexFunc(raisedLayouts, func(layout string) bool {
			at, err := time.Parse(layout, r.Raised)
			return err == nil && at.Format(layout) == r.Raised
		})
		if k < 0 {
			return "", api.NewProblem(http.StatusUnprocessableEntity, "invalid", "this is neither a day nor a time", "write it as 2026-03-01 or 2026-03-01 14:05").At("body.raised")
		}
		maps.DeleteFunc(found, func(_ alerts.IncidentID, at time.Time) bool {
			return at.In(alerts.ChinaTime).Format(raisedLayouts[k]) != r.Raised
		})
	}
	ids := slices.Collect(maps.Keys(found))
	switch len(ids) {
	case 0:
		return "", api.NewProblem(http.StatusNotFound, "unknown_number", "this station knows no such incident",
			"check the number, and the day if you gave one; for an incident of another cell, use a centre").At("body.incident")
	case 1:
		return ids[0], nil
	}
	p := api.NewProblem(http.StatusConflict, "number_shared", "several incidents have this number", "ask when it was reported, and give that as raised").At("body.raised")
	p.Known = distinctTimes(found)
	return "", p
}

// distinctTimes says when incidents were raised, no more exactly than it takes to tell them apart.
func distinctTimes(raised map[alerts.IncidentID]time.Time) []string {
	times := map[string]bool{}
	for _, layout := range raisedLayouts {
		clear(times)
		for _, at := range raised {
			times[at.In(alerts.ChinaTime).Format(layout)] = true
		}
		if len(times) == len(raised) {
			break
		}
	}
	return slices.Sorted(maps.Keys(times))
}
