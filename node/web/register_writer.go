package web

import (
	"context"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/personchange"
)

// registerWriter changes the registers of people, and answers how the change is stored.
type registerWriter struct {
	homes    homes
	registry PeopleRegistry
	tracker  eventTracker
}

func newRegisterWriter(p *parts) *registerWriter {
	return &registerWriter{homes: p.homes, registry: p.registry, tracker: p.tracker}
}

// submit writes the next version of a register. Its error is a problem.
func (w *registerWriter) submit(ctx context.Context, by alerts.Subject, id string, home alerts.StationID, passOver []alerts.StationID, changes ...api.PersonChange) (api.Submitted, error) {
	taken, err := w.registry.ChangePeople(ctx, by, id, home, changes, passOver...)
	if err != nil {
		return taken, changeProblem(err)
	}
	return taken, nil
}

// change changes one person, and responds.
func (w *registerWriter) change(ctx context.Context, c *call, by alerts.Subject, prefer, id string, home alerts.StationID, change api.PersonChange, passOver []alerts.StationID) (*personChangeOutput, error) {
	taken, err := w.submit(ctx, by, id, home, passOver, change)
	if err != nil {
		return nil, err
	}
	return w.changed(ctx, c, prefer, taken, change.ID)
}

// changeProblem is the problem for a change that was not made.
func changeProblem(err error) error {
	if p := personchange.Problem(err); p != nil {
		return p
	}
	if problemOf(err).Status == http.StatusInternalServerError {
		return personchange.NotStored(err)
	}
	return err
}

// changed responds to a change of one person.
func (w *registerWriter) changed(ctx context.Context, c *call, prefer string, t api.Submitted, who alerts.PersonID) (*personChangeOutput, error) {
	kept, err := w.tracker.respond(ctx, c, prefer, t)
	if err != nil {
		return nil, err
	}
	out := &personChangeOutput{Applied: kept.Applied}
	out.Body.Submitted, out.Body.Person = kept.Body, who
	return out, nil
}

// moveToStation moves a person between registers.
func (w *registerWriter) moveToStation(ctx context.Context, c *call, prefer, id string, p alerts.Person, to alerts.StationID, change api.PersonChange, passOver []alerts.StationID) (*personChangeOutput, error) {
	if err := w.homes.check(to); err != nil {
		return nil, err
	}
	arrive, leave := personchange.Move(w.registry, p, change)
	out, err := w.change(ctx, c, c.who.Subject, prefer, id, to, arrive, passOver)
	if err != nil {
		return nil, err
	}
	_, err = w.change(ctx, c, c.who.Subject, prefer, id+".from", p.Home, leave, passOver)
	return out, err
}
