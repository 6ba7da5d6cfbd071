package web

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/personchange"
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

// changeProblem is the problem for a change that was not made. Errors that are not the request's fault mean that too
// few stations have stored the new register.
func changeProblem(err error) error {
	var wrong *api.RegisterError
	var older *api.OlderStationsError
	switch {
	case errors.Is(err, api.ErrPersonChanged):
		return api.NewProblem(http.StatusConflict, "person_changed", err.Error(), "get the person again, and repeat the change with the new version").At("body.version")
	case errors.As(err, &wrong):
		return api.NewProblem(http.StatusUnprocessableEntity, "invalid", wrong.Detail, "correct what is named").At("body").InChinese(wrong.Zh)
	case errors.Is(err, api.ErrLifelineTaken):
		return api.NewProblem(http.StatusUnprocessableEntity, "lifeline_taken", err.Error(), "end the other lifeline first, or give another number").At("body.lifeline")
	case errors.Is(err, api.ErrLastAdmin):
		return lastAdmin()
	case errors.As(err, &older):
		p := api.NewProblem(http.StatusConflict, "older_stations", older.Error(), "hive status lists the stations; use pass_over for those that are gone for good").At("body.pass_over")
		p.Zh = fmt.Sprintf("未更改：这些站点的程序较旧，不会执行这次更改：%s。请先请技术人员升级这些站点（已不用的则清退）", older.Names())
		for _, st := range older.Stations {
			p.Known = append(p.Known, string(st))
		}
		return p
	case problemOf(err).Status == http.StatusInternalServerError:
		return api.NewProblem(http.StatusServiceUnavailable, "not_changed", "nothing was changed: "+err.Error(), "try again with the same id when more stations are connected")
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

func lastAdmin() *api.Problem {
	return api.NewProblem(http.StatusConflict, "last_admin", api.ErrLastAdmin.Error(), "first make somebody else an admin, without an end date").At("body")
}
