package node

import (
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/intake"
)

// A way in without HTTP, such as a telephone or a button, raises the same alert and is refused for the same people.
func TestAReportNeedsNoHTTP(t *testing.T) {
	inSmallCounty(t, postAlone, func(m *mesh) {
		n := m.nodes[post]
		said := func(in alerts.IncidentID) []alerts.Body {
			i, _ := n.Incident(in)
			bodies := []alerts.Body{&i.Raised}
			for _, l := range i.Log[1:] {
				if l.Event.Actor == i.RaisedBy {
					bodies = append(bodies, l.Event.Body)
				}
			}
			return bodies
		}
		for _, c := range []struct {
			who     alerts.PersonID
			grade   alerts.Grade
			refused bool
		}{
			{who: "disp-li"}, {who: "disp-li", grade: alerts.Grade2}, {who: "officer-wang"}, {who: "vol-lin"},
			{who: "vol-lin", grade: alerts.Grade2, refused: true}, {who: "auditor-jin", refused: true},
		} {
			id := fmt.Sprintf("grade-%d", c.grade)
			body := scene("fire", "xinzhuang", id+"-http")
			if body["note"] = "柴垛着火"; c.grade != 0 {
				body["grade"] = c.grade
			}
			status, out := m.call(post, "POST", "/v1/alerts", m.signIn(post, map[string]any{"person": c.who}), body)

			p, _ := n.Person(c.who)
			by := alerts.Subject{Person: p.ID, Roles: p.Roles, Station: n.identity.Station, Kind: n.identity.Kind}
			taken, err := n.intake.Raise(m.t.Context(), by, id, intake.Report{
				Category: "fire", Grade: c.grade, Place: &alerts.Place{Grid: "xinzhuang", Words: "村西头"}, Note: "柴垛着火", Called: api.Called110{Yes: true},
			})

			switch {
			case c.refused && status == http.StatusForbidden && isForbidden(err):
			case !c.refused && status == http.StatusAccepted && err == nil:
				time.Sleep(time.Second) // until both are shown with their details
				if diff := gocmp.Diff(said(incidentID(out["incident"].(string))), said(taken.Incident)); diff != "" {
					m.t.Errorf("%+v, over HTTP and without: %s", c, diff)
				}
			default:
				m.t.Errorf("%+v: over HTTP %d %v, without %v", c, status, out, err)
			}
		}
	})
}

func isForbidden(err error) bool {
	var denied *alerts.Denied
	var problem *api.Problem
	return errors.As(err, &denied) || errors.As(err, &problem) && problem.Status == http.StatusForbidden
}
