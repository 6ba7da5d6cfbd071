package web

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/web/internal/joined"
)

// A slip lies about for days, and nobody sees who picks it up. It therefore lets in only the first device of somebody of the public
// side. That is checked when it is printed, and again when it is used.

// joinCheckTimeout is how long a phone that uses a slip waits for other stations to say whether its person has joined there. The
// post that passes the slip on waits 7 s.
const joinCheckTimeout = 3 * time.Second

// slipSuits reports whether the register allows a slip for p: roles of the public side, no other that is still to begin, and
// neither a push address nor a password.
func (inv *invitations) slipSuits(p alerts.Person) bool {
	if len(p.Roles) == 0 || !alerts.PublicSide(p.Roles) {
		return false
	}
	rules, now := inv.county.Rules(), inv.now()
	staffLater := func(g alerts.Grant) bool {
		shipped, _ := rules.ShippedRole(g.Role)
		return now.Before(g.From) && !alerts.PublicSide([]alerts.Role{shipped})
	}
	contact, _ := inv.registry.Contact(p.ID)
	secret, _ := inv.registry.CredentialsOf(p.ID)
	return !slices.ContainsFunc(inv.registry.Grants(p.ID), staffLater) && len(bellOf(contact).Push) == 0 && secret.Password == "" && len(secret.Keys) == 0
}

// slipStands reports whether a slip may be used, by what this station knows. The device that has just used it may repeat its request.
func (inv *invitations) slipStands(i access.Invitation) bool {
	p, _ := inv.county.Person(i.Person)
	return inv.slipSuits(p) && (i.Redeemed != nil || len(inv.joined.Answer(joined.Question{Person: p.ID}).People) == 0)
}

// joinedElsewhere reports whether another station has let in a device of an unused slip's person. One that does not answer keeps
// nobody out: a village could not join while any post of the county is down.
func (inv *invitations) joinedElsewhere(ctx context.Context, i access.Invitation) bool {
	if !i.IsSlip() || i.Redeemed != nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, joinCheckTimeout)
	defer cancel()
	p, _ := inv.county.Person(i.Person)
	has, _ := inv.joined.Among(ctx, []alerts.Person{p})
	return has[p.ID]
}

// newJoinedFinder returns a finder that asks other stations the way that invitations are passed on.
func newJoinedFinder(p *parts) joined.Finder {
	phones := p.phones
	ask := func(ctx context.Context, s alerts.StationID, q joined.Question) (joined.Answer, error) {
		if phones == nil {
			return joined.Answer{}, errors.New("this station has no link to others")
		}
		request, _ := json.Marshal(inviterRequest{Joined: &q}) // strings
		b, err := phones.AskInviter(ctx, s, request)
		var a inviterAnswer
		if err != nil || json.Unmarshal(b, &a) != nil || a.Joined == nil {
			return joined.Answer{}, errors.Join(err, errors.New("the station did not say who has joined"))
		}
		return *a.Joined, nil
	}
	return joined.Finder{Stations: p.members, Devices: p.access.Devices, Admits: p.registry.Admits, Ask: ask, Now: p.now}
}
