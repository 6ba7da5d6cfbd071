package push

import (
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/notify/warning"
	"hivemesh/node/notifiers/ntfy"
)

// ofWarning begins the summons of a token that answers a warning; its version follows.
const ofWarning = "w"

// pushWarnings offers every connected app what is current. Its stream and the app itself drop the ids that they have had.
func (p *Pusher) pushWarnings() {
	keys := p.server.Keys()
	if len(keys) == 0 {
		return
	}
	notices := p.warnings.Notices()
	for _, k := range keys {
		if id, _, ok := p.bell.People.ByPushAddress(k); ok {
			p.server.Deliver(k, p.warningMessages(k, id, notices(id))...)
		}
	}
}

func (p *Pusher) warningMessages(k ntfy.Key, who alerts.PersonID, notices []warning.Notice) (out []ntfy.Message) {
	for _, n := range notices {
		m := ntfy.Message{ID: messageID(who, n.Warning, n.Key), Time: p.bell.Now(), Title: n.Title, Text: n.Text, Priority: silent}
		button := func(label string, here bool) ntfy.Action {
			t := token{who, alerts.IncidentID(n.Warning), fmt.Sprint(ofWarning, n.Version), here}
			return ntfy.Action{Label: label, Path: answerPath, Body: p.signer.sign(t, k)}
		}
		switch {
		case n.Asks:
			m.Priority = []int{sounds, popsUp, ringsOn, ringsOn}[n.Level]
			m.Actions = []ntfy.Action{button("收到", true), button("我不在村里", false)}
		case n.News:
			m.Priority = popsUp
		}
		if n.LacksWords {
			m.Actions = []ntfy.Action{button("收到", true)}
		}
		if n.Link != "" {
			m.Actions = append(m.Actions, ntfy.Action{Label: "查看", Path: n.Link, View: true})
		}
		out = append(out, m)
	}
	return out
}

func (p *Pusher) serveWarningAnswer(w http.ResponseWriter, r *http.Request, t token) {
	version, _ := strconv.ParseUint(strings.TrimPrefix(t.summons, ofWarning), 10, 64) // this station has signed it
	var refused *api.Problem
	switch err := p.warnings.AnswerByPhone(r.Context(), t.person, string(t.incident), version, t.going, api.ByPush); {
	case err == nil:
		w.WriteHeader(http.StatusNoContent)
	case errors.As(err, &refused):
		refused.Write(w)
	default:
		api.NewProblem(http.StatusServiceUnavailable, "not_kept", "the answer was not taken", "press the button again").Write(w)
	}
}
