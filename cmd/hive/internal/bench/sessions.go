package bench

import (
	"context"
	"sync/atomic"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const (
	// raisingSessions is the number of kiosk sessions that raise alerts: a station limits the rate of each session.
	raisingSessions = 160
	// socketsPerSession is the number of sockets that share a session: a station limits that too.
	socketsPerSession = 25
)

// sessions are several sessions of one person or kiosk, used in turn.
type sessions struct {
	tokens []string
	turn   atomic.Int64
}

func (s *sessions) next() string {
	return s.forClient(int(s.turn.Add(1)))
}

// forClient returns the token for the k-th client; empty for a server without sign-in.
func (s *sessions) forClient(k int) string {
	if s == nil {
		return ""
	}
	return s.tokens[k%len(s.tokens)]
}

// signInMany opens n sessions of a person, or of the kiosk if person is empty.
func (t *county) signInMany(ctx context.Context, station int, person alerts.PersonID, n int) (*sessions, error) {
	s := &sessions{}
	for range n {
		session, err := t.clients[station].SignIn(ctx, api.SignInForm{Person: person, Kiosk: person == ""})
		if err != nil {
			return nil, t.failedAt(station, err)
		}
		s.tokens = append(s.tokens, session.Token)
	}
	return s, nil
}
