package web

import (
	"context"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const confirmTimeDoc = "Requires an admin, at a police post or centre. It ends a dispute about the time, which stations report as the trouble " +
	"`clock_disputed`: every station goes on from this time, deletes texts by it, and ends certificates and sessions by it, perhaps the " +
	"caller's own. After a step of more than a day, nothing is deleted by age for 30 days of running. Problems: `too_early`, `after_certificate`."

// countyClock is the time that the stations agree on, beyond what Config.Now says of it.
type countyClock interface {
	// KnownTime returns false while this station only guesses the time.
	KnownTime() (time.Time, bool)
	// ConfirmTime gives an admin's word on what time it is now. Its errors are *api.Problem.
	ConfirmTime(time.Time) error
}

// plainClock is the clock of a station that has only Config.Now.
type plainClock func() time.Time

func (now plainClock) KnownTime() (time.Time, bool) { return now(), true }

func (plainClock) ConfirmTime(time.Time) error {
	return api.NewProblem(http.StatusNotFound, "no_route", "this station confirms no time", "ask a police post or centre")
}

type clockServer struct{ clock countyClock }

func (s clockServer) routes(r *router) {
	add(r, signedIn, withDoc(post("/v1/clock", "confirm-time", "Confirm the county's time", http.StatusNoContent, "county"), confirmTimeDoc), s.confirm)
}

type confirmTimeInput struct {
	Body struct {
		Time time.Time `json:"time" doc:"what time it is now"`
	}
}

func (s clockServer) confirm(_ context.Context, c *call, in *confirmTimeInput) (*struct{}, error) {
	if err := mayChangePeople(c.who); err != nil {
		return nil, api.ProblemOf(http.StatusForbidden, problemOf(err).Code,
			alerts.Mistakef("只有管理员可以确认时间，并且要在派出所或指挥中心的站点上操作。", "only an admin may confirm the time, at a police post or centre"))
	}
	return nil, s.clock.ConfirmTime(in.Body.Time)
}
