package node

import (
	"context"
	"errors"

	"go.uber.org/zap"

	"hivemesh/alerts"
)

// maxRepetitions bounds how often a station repeats one event. A box that may not hold the texts lacks them at every attempt.
const maxRepetitions = 2

// restoreTexts is called when somebody sends b again, which the event first has said already. If that event's texts are not
// here, they may have been lost with the station that took them: b is then made as a repetition, which has them.
func (n *Node) restoreTexts(ctx context.Context, in alerts.IncidentID, first alerts.Hash, b alerts.Body) {
	i, known := n.latestIncident(in)
	if !known || !n.attachments.mayBeLost(i, first) || n.repetitionsOf(i, first) >= maxRepetitions {
		return
	}
	was := i.Line(first).Event
	e := alerts.Event{Cell: i.Cell, Incident: in, Saw: was.Saw, Actor: was.Actor, Client: was.Client, Kind: was.Kind, Body: b}
	if e.Kind != alerts.KindRaised {
		e.Prev = newestHeads(i.Heads)
	}
	made, err := n.makeRepetition(e, first)
	if err == nil {
		made.event = was // its maker waits for that one
		_, err = n.await(ctx, made)
	}
	if err != nil {
		n.log.Warn("could not keep the texts of an event that was sent again", zap.String("event", first.Short()), zap.Error(err))
	}
}

// mayBeLost reports whether texts of an accepted event are not here, although they were neither erased nor have expired.
func (a *attachments) mayBeLost(i *alerts.Incident, event alerts.Hash) bool {
	l := i.Line(event)
	return l != nil && l.Verdict.Accepted() && i.Status != alerts.StatusArchived && !a.n.peer.Directory().HasErased(i.ID) &&
		a.recall(i.ID) && alerts.LacksTexts(l.Event.Body, i.OrRepeated(a.find))
}

// repetitionsOf counts how often this station has repeated an event.
func (n *Node) repetitionsOf(i *alerts.Incident, event alerts.Hash) (count int) {
	for _, l := range i.Log {
		if v := l.Verdict; v.Code == alerts.Same && v.Lost != nil && v.Lost.Event == event && l.Event.Station == n.identity.Station {
			count++
		}
	}
	return count
}

// makeRepetition is makeLocked for an event that the rules call the same as an earlier one. Nobody is told that it is refused:
// its maker is answered with the earlier one.
func (n *Node) makeRepetition(e alerts.Event, first alerts.Hash) (madeEvent, error) {
	n.eventMu.LockForAlarm()
	defer n.eventMu.UnlockForAlarm()
	e, texts, err := n.signLocked(e)
	if err != nil {
		return madeEvent{}, err
	}
	i, r := n.wouldRefuse(e)
	if r == nil || r.Code != alerts.Same {
		n.attachments.discard(texts)
		return madeEvent{}, errors.New("it would not count as a repetition")
	}
	n.durability.trackRestored(first, texts, n.eventKept)
	n.attachments.countFor(first, texts)
	return n.putLocked(i, e, texts), nil
}
