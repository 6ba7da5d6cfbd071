package web

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

func (s *fakeStation) Raise(ctx context.Context, by alerts.Subject, clientID string, r alerts.Raised) (api.Submitted, error) {
	if s.backlog > 0 {
		time.Sleep(s.backlog)
		select {
		case <-ctx.Done():
		case <-time.After(api.KeepWait):
		}
	}
	id := incidentID(by.Person, clientID)
	if by.Person.Resident() && by.Home != "" {
		clientID = alerts.ClientForHome(by.Home)
	}
	return s.make(alerts.Event{Station: s.info.ID, Incident: id, Actor: by.Person, Client: clientID, Body: &r})
}

func incidentID(by alerts.PersonID, clientID string) alerts.IncidentID {
	return alerts.IncidentID(uuid.NewSHA1(uuid.NameSpaceOID, []byte(string(by)+"|"+clientID)).String())
}

func (s *fakeStation) HasRaised(by alerts.PersonID, clientID string) bool {
	_, there := s.Incident(incidentID(by, clientID))
	return there
}

func (s *fakeStation) Do(_ context.Context, by alerts.Subject, in alerts.IncidentID, clientID string, saw *alerts.Hash, b alerts.Body) (api.Submitted, error) {
	if a := alerts.AttachmentOf(in, b); a != nil {
		said, err := json.Marshal(a)
		if err = errors.Join(err, a.Check()); err != nil {
			return api.Submitted{}, err
		}
		h := alerts.Hash(sha256.Sum256(said))
		s.county.mu.Lock()
		s.county.words[h] = a
		s.county.mu.Unlock()
		b = &alerts.Attached{AttachedKind: b.Kind(), SHA256: h}
	}
	e := alerts.Event{Station: s.info.ID, Incident: in, Actor: by.Person, Client: clientID, Body: b}
	if saw != nil {
		e.Saw = *saw
	}
	return s.make(e)
}

func (s *fakeStation) make(e alerts.Event) (api.Submitted, error) {
	c := s.county
	c.mu.Lock()
	defer c.mu.Unlock()
	i, known := c.views[e.Incident]
	if s.hung {
		return api.Submitted{}, api.ErrNotKept
	}
	if !known && e.Body.Kind() != alerts.KindRaised {
		return api.Submitted{}, api.ErrUnknownIncident
	}
	if w, ok := e.Body.(*alerts.WaveCalled); ok && w.Number == 0 {
		w.Number = i.NextWave()
	}
	if known {
		for _, l := range i.Log {
			if l.Event.Client != e.Client || l.Event.Actor != e.Actor {
				continue
			}
			was, _ := json.Marshal(l.Event.Body)
			is, _ := json.Marshal(e.Body)
			if string(was) != string(is) {
				return api.Submitted{}, &api.Refusal{Event: l.Event.ID, Incident: e.Incident, Code: alerts.Conflict, Reason: "this id was used for something else"}
			}
			return api.Submitted{Incident: e.Incident, Event: l.Event.ID, Kept: api.Kept{Here: true}, Again: true}, nil
		}
		if v := c.judge(e); !v.Accepted() && v.Code != alerts.Parked {
			return api.Submitted{}, &api.Refusal{Incident: e.Incident, Code: v.Code, Lost: v.Lost, Reason: "another decision came first"}
		}
	}
	e = c.putLocked(e)
	return api.Submitted{Incident: e.Incident, Event: e.ID, Kept: api.Kept{Here: true}, Sent: len(c.stations) - 1}, nil
}

func (s *fakeStation) Kept(event alerts.Hash) (api.Kept, bool) {
	s.county.mu.Lock()
	defer s.county.mu.Unlock()
	for _, e := range s.county.pending {
		if e.ID == event {
			return api.Kept{Here: true}, true
		}
	}
	for _, e := range s.county.entries {
		if e.Event.ID == event {
			k := api.Kept{Here: true, Recorded: true, Index: e.Index}
			if !e.Verdict.Accepted() {
				k.Refused = e.Verdict.Code
			}
			return k, true
		}
	}
	return api.Kept{}, false
}
