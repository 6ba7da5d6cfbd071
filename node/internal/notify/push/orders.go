package push

import (
	"cmp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/internal/notify/bell"
	"hivemesh/node/notifiers/ntfy"
)

// maxOrders is of how many orders of one alarm a phone is told at once, as when it reconnects. Each says only that there is one.
const maxOrders = 3

// ordersOf returns what the leader or the desk has announced in the channel of an open alarm, the oldest first.
func (p *Pusher) ordersOf(i *alerts.Incident) []*alerts.Line {
	team := p.bell.County.Rules().TeamOf(i)
	if team == nil || !i.RingsPhones() {
		return nil
	}
	return slices.DeleteFunc(team.Channel, func(l *alerts.Line) bool { return l.Event.Kind != alerts.KindAnnounced || i.Held[l.Event.ID] })
}

// orderMessagesLocked returns a message for each order that a subscriber has not been sent, or for all if again is true. He has
// accepted the alarm, so his quiet hours do not count.
func (p *Pusher) orderMessagesLocked(i *alerts.Incident, one *incident, s *subscriber, orders []*alerts.Line, again bool) (out []ntfy.Message) {
	if len(orders) == 0 || !p.takesOrders(i, s) {
		return nil
	}
	var ids []string
	for _, l := range ordersFor(s.who.Person, i, orders) {
		// An order that was sent through two stations is two events with one client id.
		id := messageID(s.who.Person, l.Event.Incident, "order", l.Event.Actor, cmp.Or(l.Event.Client, l.Event.ID.String()))
		ids = append(ids, id)
		if again || !slices.Contains(one.orders[s.key], id) {
			out = append(out, ntfy.Message{
				ID: id, Time: p.bell.Now(), Title: p.bell.NoticeOf(i).Title(), Text: "有新的指令，请马上打开巡防页面查看。" + bell.Numbered(i),
				Priority: popsUp, Actions: p.viewAction(i, s),
			})
		}
	}
	if one.orders == nil {
		one.orders = map[ntfy.Key][]string{}
	}
	one.orders[s.key] = ids
	return out
}

// takesOrders reports whether a subscriber is on his way to an alarm or there, and may read its channel. The phone of somebody who
// raised it under coercion stays silent.
func (p *Pusher) takesOrders(i *alerts.Incident, s *subscriber) bool {
	if !i.Answers[s.who.Person].Coming() || len(s.who.Roles) == 0 {
		return false
	}
	coerced := func(in *alerts.Incident) bool { return in.Raised.Silent && in.RaisedBy == s.who.Person }
	if coerced(i) || slices.ContainsFunc(i.MergedIncidents, coerced) {
		return false
	}
	return p.bell.County.Rules().ClassOf(s.who.Subject, i) != "" && source{p}.Admits(s.key)
}

// ordersFor returns the orders of others since a person's latest answer, and in any case the last one: somebody who accepts on a
// locked phone has not seen the channel.
func ordersFor(who alerts.PersonID, i *alerts.Incident, orders []*alerts.Line) (out []*alerts.Line) {
	for _, l := range slices.Backward(orders) {
		if len(out) == maxOrders || len(out) > 0 && l.At.Before(i.Answers[who].At) {
			break
		}
		if l.Event.Actor != who {
			out = append(out, l)
		}
	}
	slices.Reverse(out)
	return out
}
