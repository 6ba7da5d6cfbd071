package web

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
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

func (w *registerWriter) change(ctx context.Context, by alerts.Subject, prefer, id string, home alerts.StationID, change api.PersonChange, passOver []alerts.StationID) (*personChangeOutput, error) {
	taken, err := w.registry.ChangePeople(ctx, by, id, home, []api.PersonChange{change}, passOver...)
	if err != nil {
		return nil, changeProblem(err)
	}
	return w.changed(ctx, prefer, taken, change.ID)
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
func (w *registerWriter) changed(ctx context.Context, prefer string, t api.Submitted, who alerts.PersonID) (*personChangeOutput, error) {
	kept, err := w.respondPeople(ctx, prefer, t)
	if err != nil {
		return nil, err
	}
	out := &personChangeOutput{Applied: kept.Applied}
	out.Body.Submitted, out.Body.Person = kept.Body, who
	return out, nil
}

// respondPeople is respond for changes of people: once a client is told that the change is recorded, its next request
// sees it.
func (w *registerWriter) respondPeople(ctx context.Context, prefer string, t api.Submitted) (*submittedOutput, error) {
	out, err := respond(ctx, w.tracker, prefer, t)
	if out != nil && out.Body.Kept.Recorded {
		w.registry.UsePeople()
	}
	return out, err
}

// moveToStation moves a person between registers. It adds the person to the new one first, so that access is never
// lost.
func (w *registerWriter) moveToStation(ctx context.Context, by alerts.Subject, prefer, id string, p alerts.Person, to alerts.StationID, change api.PersonChange, passOver []alerts.StationID) (*personChangeOutput, error) {
	if err := w.homes.check(to); err != nil {
		return nil, err
	}
	contact, _ := w.registry.Contact(p.ID)
	secret, _ := w.registry.CredentialsOf(p.ID)
	grants := w.registry.Grants(p.ID)
	keepUnlessSet(&change.Name, contact.Name)
	keepUnlessSet(&change.Phone, contact.Phone)
	keepUnlessSet(&change.Grants, grants)
	keepUnlessSet(&change.Skills, p.Skills)
	keepUnlessSet(&change.Login, secret.Login)
	keepUnlessSet(&change.Password, secret.Password)
	keepUnlessSet(&change.Keys, secret.Keys)
	if b := contact.Bell; b != nil {
		keepUnlessSet(&change.Rest, b.Rest)
		keepUnlessSet(&change.Lifeline, b.Lifeline)
		keepUnlessSet(&change.AddPush, b.Push)
	}
	out, err := w.change(ctx, by, prefer, id, to, change, passOver)
	if err != nil {
		return nil, err
	}
	_, err = w.change(ctx, by, prefer, id+".from", p.Home, api.PersonChange{ID: p.ID, Remove: true}, passOver)
	return out, err
}

// keepUnlessSet sets a field of a change to the current value, unless it is changed.
func keepUnlessSet[T any](field **T, was T) {
	if *field == nil {
		*field = &was
	}
}

func lastAdmin() *api.Problem {
	return api.NewProblem(http.StatusConflict, "last_admin", api.ErrLastAdmin.Error(), "first make somebody else an admin, without an end date").At("body")
}
