package web

import (
	"fmt"
	"net/http"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// checkMessage refuses a message that nobody would read. A reporter can always take back his consent to be rung.
func (s *actionServer) checkMessage(who alerts.Subject, b *alerts.Messaged, i *alerts.Incident) error {
	if mergeTarget(s.incidents, i).Status.Closed() {
		return api.NewProblem(http.StatusConflict, string(alerts.Ended), "the work on the incident has ended", "a reporter can say it with his verdict").At("body.kind")
	}
	m, err := s.county.Rules().ConversationFor(who, b, i)
	if err != nil {
		return err
	}
	if withdraws := b.MayRing != nil && !*b.MayRing && m.MayRing(); m.ConversationFull() && !withdraws {
		return api.NewProblem(http.StatusConflict, "conversation_full", fmt.Sprintf("the conversation has %d messages, which is the limit", alerts.MaxMessages), "ring or visit").At("body.kind")
	}
	return nil
}
