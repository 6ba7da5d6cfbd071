package web

import (
	"context"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/rights"
)

// rightSources is a Station that knows what invitations, push addresses and cards depend on.
type rightSources interface {
	Rights() rights.County
	UnrungBy(alerts.Person, api.UnrungRequest) []api.Unrung
	UnrungSoon() []api.Unrung
	RetiredAt(alerts.StationID) (time.Time, bool)
	ListCard(access.Card)
	CardCounts(c access.Card, by alerts.StationID) bool
}

func rightSourcesOf(st Station) rightSources {
	if sources, ok := st.(rightSources); ok {
		return sources
	}
	return presentRights{county: st, members: st}
}

// presentRights stands in for a Station that is no rightSources: it knows today's roles, but neither the past nor the future.
type presentRights struct {
	county  County
	members Members
}

func (p presentRights) Rights() rights.County {
	return rights.County{
		Territory: p.county.Territory(), PlaceOf: p.members.PlaceOf, Person: p.county.Person,
		Endings: func(alerts.PersonID) []alerts.Ending { return nil },
		Expelled: func(s alerts.StationID) bool {
			_, member := p.members.Issuer(s)
			return !member
		},
	}
}

func (presentRights) UnrungBy(alerts.Person, api.UnrungRequest) []api.Unrung { return nil }
func (presentRights) UnrungSoon() []api.Unrung                               { return nil }
func (presentRights) RetiredAt(alerts.StationID) (time.Time, bool)           { return time.Time{}, false }
func (presentRights) ListCard(access.Card)                                   {}
func (presentRights) CardCounts(access.Card, alerts.StationID) bool          { return true }

const unrungDoc = "For admins at a police post or centre. A push address that its person has not confirmed ends with its maker's right to invite her."

type unrungInput struct {
	Person alerts.PersonID `path:"person" maxLength:"64"`
	Body   api.UnrungRequest
}

type unrungOutput struct{ Body api.UnrungResponse }

func (s *bellServer) unrungBy(_ context.Context, c *call, in *unrungInput) (*unrungOutput, error) {
	if err := mayChangePeople(c.who); err != nil {
		return nil, err
	}
	p, ok := s.county.Person(in.Person)
	if !ok {
		return nil, personNotFound()
	}
	return &unrungOutput{api.UnrungResponse{People: emptyIfNil(s.sources.UnrungBy(p, in.Body))}}, nil
}

func (s *bellServer) unrungSoon(_ context.Context, c *call, _ *struct{}) (*unrungOutput, error) {
	if err := mayChangePeople(c.who); err != nil {
		return nil, err
	}
	return &unrungOutput{api.UnrungResponse{People: emptyIfNil(s.sources.UnrungSoon())}}, nil
}

func outsideArea() *api.Problem {
	return api.NewProblem(http.StatusForbidden, "forbidden", "this person's home or grid is outside your area", "ask that area's desk, or an admin").
		InChinese("此人所属的村或网格不在您的范围内。请找那里的调度员，或找管理员")
}
