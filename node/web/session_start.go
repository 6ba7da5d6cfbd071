package web

import (
	"cmp"
	"net/http"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/session"
)

// sessionStarter opens a session for somebody who has proved who he is.
type sessionStarter struct {
	members  Members
	sockets  sessionSockets
	sessions *session.Store
	site     *site
	now      func() time.Time
}

func newSessionStarter(p *parts) *sessionStarter {
	return &sessionStarter{members: p.members, sockets: p.sockets, sessions: p.sessions, site: p.site, now: p.now}
}

// startSession opens a session. If the request has the token of an earlier one, even expired, that one's websockets
// continue in the new session.
func (s *sessionStarter) startSession(c *call, say session.Claims) (*sessionOutput, error) {
	now := s.now()
	old, refused := s.sessions.Identify(c.token, now)
	if refused == nil && say.Kiosk != "" && say.Since == 0 && old.Person == api.KioskPerson(say.Kiosk) {
		say.Since = old.ProvenAt.UnixMilli() // the page was reloaded, and its receipt goes on
	}
	if (say.Method != "" || say.Kiosk != "") && say.Since == 0 {
		say.Since = now.UnixMilli()
	}
	if say.Kiosk != "" {
		say.SetVisit(visitOf(say.Kiosk, c.visit, old))
	}
	token, err := s.sessions.Open(say, now)
	if err != nil {
		return nil, err
	}
	w, p := s.sessions.Identify(token, now)
	if p != nil {
		return nil, p
	}
	s.sessions.NoteProof(w)
	if refused == nil && say.Method != "" && old.Person == w.Person {
		s.sockets.ContinueSession(old.Key, w)
	}
	out := &sessionOutput{SetCookie: []http.Cookie{s.site.cookie(token, session.Life)}, Body: s.sessionInfo(w)}
	out.Body.Token = token
	return out, nil
}

// startCardSession opens a session for a card that the station by issued.
func (s *sessionStarter) startCardSession(c *call, card access.Card, by alerts.StationID) (*sessionOutput, error) {
	say := session.Claims{Person: card.Person, Kiosk: card.Kiosk, Method: api.AuthCard, Device: card.Device, Since: card.LetIn().UnixMilli(), Card: by}
	say.ShutOut = s.sessions.IsShutOut(card.Person, card.Device, card.LetIn())
	return s.startSession(c, say)
}

func (s *sessionStarter) sessionInfo(w *session.Principal) api.SessionBody {
	b := api.SessionBody{Person: w.Info(), Station: s.members.Self().ID, Kiosk: w.Kiosk, Expires: alerts.Stamp(w.Expires), Method: w.Method}
	b.ShutOut = w.ShutOut
	if w.Method.AtDesk() {
		own := s.sessions.IdleRule()
		b.Idle, b.IdleLocks = int(cmp.Or(own, session.IdleLimit).Seconds()), own > 0
	}
	return b
}
