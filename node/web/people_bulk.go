package web

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const changePeopleDoc = "Requires an admin at a police post or centre. All changes apply together, as one version of the station's register. People " +
	"with an id are changed in the given fields; people without one are new and need name and grants."

type changePeopleInput struct {
	Prefer  string           `header:"Prefer" maxLength:"100" doc:"wait=N waits up to N seconds (20 at most) until the event is recorded"`
	Station alerts.StationID `path:"station" maxLength:"64"`
	Body    api.ChangePeopleRequest
}

// changeStationPeople changes many people of one station at once, for example from a village's list.
func (s *registerServer) changeStationPeople(ctx context.Context, c *call, in *changePeopleInput) (*submittedOutput, error) {
	if err := mayChangePeople(c.who); err != nil {
		return nil, err
	}
	if p := (*api.Problem)(nil); errors.As(s.registers.homes.check(in.Station), &p) {
		return nil, p.At("path.station")
	}
	b := &in.Body
	if b.ID == "" {
		b.ID = uuid.NewString()
	}
	changes := make([]api.PersonChange, len(b.People))
	seen := map[alerts.PersonID]bool{}
	for k, f := range b.People {
		at := fmt.Sprintf("body.people[%d]", k)
		switch p, known := s.county.Person(f.Person); {
		case f.Person == "" && (f.Name == nil || f.Grants == nil || len(*f.Grants) == 0):
			return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", "a new person needs a name and a role", "give name and grants").At(at)
		case f.Person == "": // derived from the request, so that a retry adds the same person
			f.Person = alerts.PersonID(uuid.NewSHA1(uuid.NameSpaceOID, fmt.Appendf(nil, "%s\x00%s\x00%d", c.who.Person, b.ID, k)).String())
		case !known || p.Home != in.Station:
			return nil, api.NewProblem(http.StatusUnprocessableEntity, "unknown_person", "nobody of this station has the id "+string(f.Person), "see GET /v1/people; omit person for somebody new").At(at)
		case seen[f.Person]:
			return nil, api.NewProblem(http.StatusUnprocessableEntity, "invalid", string(f.Person)+" appears twice", "combine the changes of one person").At(at)
		}
		seen[f.Person] = true
		changes[k] = api.PersonChange{ID: f.Person, Name: f.Name, Phone: f.Phone, Grants: f.Grants, Skills: f.Skills}
	}
	t, err := s.registers.submit(ctx, c.who.Subject, b.ID, in.Station, b.PassOver, changes...)
	if err != nil {
		return nil, err
	}
	out, err := s.registers.tracker.respond(ctx, c, in.Prefer, t)
	if out != nil {
		out.Location = "/v1/people"
	}
	return out, err
}
