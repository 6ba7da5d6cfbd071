package web

import (
	"context"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	blocksDoc = " A square is 1/4000 of a degree of WGS-84 each way, and a block is 8 by 8 squares. Blocks are numbered row by row from " +
		"180° west and 90° south. `blocks` lists them in that order: the difference to the previous number as an unsigned LEB128, " +
		"then one byte for each row of squares from the south, with the westernmost in the lowest bit."
	coveredDoc = "For the alarm's leader and people with full access, while the alarm is open. What was walked at other stations " +
		"arrives some seconds after the first request." + blocksDoc
	walkedDoc = "For people who have accepted a search. Send it only with the person's consent. The station keeps the squares in memory, " +
		"without person or time, until the alarm ends. Squares far from the incident are dropped." + blocksDoc
)

// CoveredStore holds the ground that the searchers of open alarms have walked.
type CoveredStore interface {
	// Add fails for malformed blocks only.
	Add(in alerts.IncidentID, blocks []byte) (keptIn string, err error)
	Read(in []alerts.IncidentID, after string) api.CoveredGround
}

// coveredServer decides who may add and read covered ground. It does not pass on who it was.
type coveredServer struct {
	store     CoveredStore // may be nil
	county    County
	incidents Incidents
}

func (s coveredServer) routes(r *router) {
	const path = "/v1/incidents/{id}/covered"
	add(r, signedIn, withDoc(get(path, "get-covered-ground", "Get the ground that a search has covered", "incidents"), coveredDoc), s.read)
	add(r, signedIn, withDoc(post(path, "add-covered-ground", "Add ground that you have walked", http.StatusOK, "incidents"), walkedDoc), s.add)
}

// alarm returns the open alarm of an incident that the caller may see: its own, or that of the incident it was merged into.
func (s coveredServer) alarm(who alerts.Subject, id alerts.IncidentID) (*alerts.Incident, error) {
	i, ok := s.incidents.Incident(id)
	if !ok || s.county.Rules().ClassOf(who, i) == "" {
		return nil, unknownIncident()
	}
	if i = mergeTarget(s.incidents, i); !i.AlarmOpen() {
		return nil, api.NewProblem(http.StatusConflict, string(alerts.Ended), "the incident has no open alarm", "delete the ground that you hold of it").At("path.id")
	}
	return i, nil
}

func noCoveredStore() error {
	return api.NewProblem(http.StatusNotFound, "no_route", "this station keeps no covered ground", "ask another station")
}

type coveredInput struct {
	ID    alerts.IncidentID `path:"id" maxLength:"64"`
	After string            `query:"after" maxLength:"80" doc:"the cursor of the previous answer; absent: from the beginning"`
}

type coveredOutput struct {
	CacheControl string `header:"Cache-Control"`
	Body         api.CoveredGround
}

func (s coveredServer) read(_ context.Context, c *call, in *coveredInput) (*coveredOutput, error) {
	who, rules := c.who.Subject, s.county.Rules()
	i, err := s.alarm(who, in.ID)
	switch {
	case err != nil:
		return nil, err
	case !rules.SeesTeam(who, i):
		return nil, &alerts.Denied{Reason: "covered ground is shown to the alarm's leader and the police only"}
	case s.store == nil:
		return nil, noCoveredStore()
	}
	ids := []alerts.IncidentID{i.ID}
	for _, m := range i.MergedIncidents {
		if !rules.CategoryOf(m).Sealed || alerts.Full(rules.ClassOf(who, m)) {
			ids = append(ids, m.ID)
		}
	}
	return &coveredOutput{"no-store", s.store.Read(ids, in.After)}, nil
}

type walkedInput struct {
	ID   alerts.IncidentID `path:"id" maxLength:"64"`
	Body api.WalkedGround
}

type walkedOutput struct{ Body api.WalkedReceipt }

// add also takes ground from somebody who has been released: his phone may have had no link for a while.
func (s coveredServer) add(_ context.Context, c *call, in *walkedInput) (*walkedOutput, error) {
	i, err := s.alarm(c.who.Subject, in.ID)
	if err != nil {
		return nil, err
	}
	if a, answered := i.Answers[c.who.Person]; !answered || a.Step == alerts.KindDeclined || s.county.Rules().ChaseOf(i) == nil {
		return nil, &alerts.Denied{Reason: "ground is added by people who have accepted a search"}
	}
	if s.store == nil {
		return nil, noCoveredStore()
	}
	keptIn, err := s.store.Add(in.ID, in.Body.Blocks)
	if err != nil {
		return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", err.Error(), "see /docs for the form of blocks").At("body.blocks")
	}
	return &walkedOutput{api.WalkedReceipt{KeptIn: keptIn}}, nil
}
