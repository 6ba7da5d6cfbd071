package web

import (
	"cmp"
	"context"
	"hash/maphash"
	"net/http"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/accessline"
	"hivemesh/node/web/internal/session"
)

// accessLog keeps who of the staff signed in, exported or changed rights.
type accessLog interface {
	Write(accessline.Line) // never blocks
	Search(context.Context, accessline.Query) (accessline.Found, error)
	ListedAsStaff(alerts.PersonID) bool
}

// loggedOperations get a line when they succeed or are forbidden. So does every operation that returns a file,
// and watchNumbers logs any answer with many telephone numbers.
var loggedOperations = map[string]accessline.Kind{
	signOutID: accessline.SignOut, accessLogID: accessline.Log, "end-access": accessline.Rights,

	"invite-person": accessline.Invitation, "print-slips": accessline.Invitation, "void-slips": accessline.Invitation,
	"add-push-address": accessline.Invitation,

	"get-box-status": accessline.Export, "get-box-log": accessline.Export, "restart-box": accessline.Settings, "set-box-devices": accessline.Settings,

	"set-rules": accessline.Settings, "set-territory": accessline.Settings, "undo-change": accessline.Settings,
	"change-station": accessline.Settings, "pair-box": accessline.Settings, "retire-box": accessline.Settings, "add-input": accessline.Settings,
	"change-input": accessline.Settings, "order-upgrade": accessline.Settings, "erase-texts": accessline.Settings,
	"change-cell": accessline.Settings, "merge-cell": accessline.Settings, "place-station": accessline.Settings,
	"confirm-time": accessline.Settings, "change-area": accessline.Settings,
}

// loggedRefusals get a line here only when they are forbidden. What they change is noted where it is written.
var loggedRefusals = map[string]accessline.Kind{
	"add-person": accessline.Rights, "change-person": accessline.Rights, "change-people": accessline.Rights, "apply-list": accessline.Rights,
	"add-key": accessline.Credentials,
}

// accessNotes decides which requests get a line in the log of access.
type accessNotes struct {
	log      accessLog // nil: this station keeps none
	county   County
	registry PeopleRegistry
	cards    *cardIssuer
	now      func() time.Time
	seed     maphash.Seed

	mu         sync.Mutex
	signedOut  map[string]bool      // devices of the staff
	refusedOn  map[string]string    // the last day, by such a device and the problem
	exportedAt map[uint64]time.Time // by a hash of who got which numbers
}

func newAccessNotes(p *parts) *accessNotes {
	return &accessNotes{
		log: p.accessLog, county: p.county, registry: p.registry, cards: p.cards, now: p.now,
		signedOut: map[string]bool{}, refusedOn: map[string]string{}, exportedAt: map[uint64]time.Time{}, seed: maphash.MakeSeed(),
	}
}

// staff also holds for somebody whose roles have ended: his attempts matter most.
func (a *accessNotes) staff(id alerts.PersonID) bool {
	p, known := a.county.Person(id)
	return known && (!alerts.PublicSide(p.Roles) || len(p.Roles) == 0 && a.log.ListedAsStaff(id))
}

// during returns the context for a handler, in which accessline.Note works.
func (a *accessNotes) during(ctx context.Context, c *call, in any) context.Context {
	if a.log == nil {
		return ctx
	}
	return accessline.With(ctx, func(l accessline.Line) {
		switch in.(type) {
		case *enrolInput, *signInInput: // the browser may still have somebody else's session
			l.Who = cmp.Or(l.Who, l.Whom)
		default:
			if c.who == nil || alerts.PublicSide(c.who.Roles) {
				return
			}
			l.Who = c.who.Person
		}
		l.From = c.from
		a.write(l)
	})
}

// invited writes l as an invitation of whom. It names the public side too: who invites can act in that person's name.
func (a *accessNotes) invited(l accessline.Line, whom alerts.PersonID) {
	if a.log == nil {
		return
	}
	p, _ := a.county.Person(whom)
	kiosk, _ := kioskStation(whom)
	l.Kind, l.Whom, l.Homes = accessline.Invitation, whom, []alerts.StationID{cmp.Or(kiosk, p.Home)}
	a.write(l)
}

// invitedBy returns whom a request that succeeded has invited.
func invitedBy(who *session.Principal, in any) []alerts.PersonID {
	switch in := in.(type) {
	case *inviteInput:
		return []alerts.PersonID{in.Person}
	case *pushAddressInput:
		if in.Person != who.Person {
			return []alerts.PersonID{in.Person}
		}
	case *printSlipsInput:
		return slices.Compact(slices.Sorted(slices.Values(in.Body.People)))
	}
	return nil
}

// write leaves out the address of somebody of the public side.
func (a *accessNotes) write(l accessline.Line) {
	if _, known := a.county.Person(l.Who); known && !a.staff(l.Who) {
		l.From = ""
	}
	l.Result = cmp.Or(l.Result, accessline.OK)
	if p, known := a.county.Person(l.Who); known && !slices.Contains(l.Homes, p.Home) {
		l.Homes = append(slices.Clone(l.Homes), p.Home)
	}
	a.log.Write(l)
}

// after notes how a request ended. p is nil if it succeeded.
func (a *accessNotes) after(ctx context.Context, c *call, operation string, in, out any, p *api.Problem) {
	asksForCode := p != nil && (p.Code == "otp_needed" || p.Code == "otp_setup")
	_, enrols := in.(*enrolInput) // no password is checked there
	asksForProof := p != nil && p.Code == "proof_needed"
	if a.log == nil || asksForCode && enrols || asksForProof {
		return
	}
	l := accessline.Line{Kind: loggedOperations[operation], What: operation, Result: accessline.OK, From: c.from}
	if p != nil {
		l.Kind, l.Result = cmp.Or(l.Kind, loggedRefusals[operation]), p.Code
	}
	if asksForCode {
		l.Result = accessline.CodeAsked
	}
	if _, file := out.(*fileOutput); file {
		l.Kind = accessline.Export
	}
	c.exported = l.Kind == accessline.Export
	if invited := invitedBy(c.who, in); p == nil && invited != nil {
		l.Who = c.who.Person
		for _, whom := range invited {
			a.invited(l, whom)
		}
		return
	}
	switch in := in.(type) {
	case *signInInput:
		a.signedIn(c, l, &in.Body)
	case *enrolInput:
		a.enrolled(l, &in.Body, out)
	case *invitationCodeInput:
		a.wrongCode(l)
	case *endAccessInput:
		if p == nil && alerts.PublicSide(c.who.Roles) { // the phone that shuts another out may be an impostor's
			l.Who, l.What = c.who.Person, endingOf(in.Body)
			a.write(l)
		}
	}
	forbidden := p != nil && slices.Contains([]int{http.StatusUnauthorized, http.StatusForbidden, http.StatusTooManyRequests}, p.Status)
	if l.Kind == "" || p != nil && !forbidden {
		return
	}
	if operation == signOutID && c.who.Method == api.AuthCard && a.staff(c.who.Person) {
		a.mu.Lock()
		a.signedOut[c.who.Device] = true
		a.mu.Unlock()
	}
	accessline.Note(ctx, a.detailed(l, in, out))
}

// detailed adds whom a request concerns.
func (a *accessNotes) detailed(l accessline.Line, in, out any) accessline.Line {
	var whom alerts.PersonID
	switch in := in.(type) {
	case *personPath:
		whom = in.Person
	case *inviteInput:
		whom = in.Person
	case *pushAddressInput:
		whom = in.Person
	case *changePersonInput:
		whom = in.Person
		if in.Body.Current != "" {
			l.Kind, l.What = accessline.Credentials, "new-password"
		}
	case *endAccessInput:
		whom, l.What = in.Person, endingOf(in.Body)
		if !l.Failed() { // only then are they checked
			l.Lost = in.Body.Roles
		}
	case *retireInput:
		if in.Body.How == "expel" {
			l.What = "expel-box"
		}
	case *printSlipsInput:
		l.Public = len(in.Body.People)
	case *exportListInput:
		if in.Template {
			l.What = "export-template"
		}
	}
	if voided, _ := out.(*voidSlipsOutput); voided != nil {
		l.Public = voided.Body.Voided
	}
	if p, known := a.county.Person(whom); known {
		l.Homes, l.Public = []alerts.StationID{p.Home}, 1
		if a.log.ListedAsStaff(whom) {
			l.Whom, l.Public = whom, 0
		}
	}
	return l
}

func endingOf(e api.EndAccessRequest) string {
	switch {
	case e.Device != "":
		return "end-device"
	case e.SignOut:
		return "end-sessions"
	case len(e.Roles) > 0:
		return "end-roles"
	}
	return "end-access"
}

// signedIn never writes a login: one that matches nobody is often a password.
func (a *accessNotes) signedIn(c *call, l accessline.Line, f *api.SignInForm) {
	l.Kind = accessline.SignIn
	switch {
	case f.Kiosk, f.Resident != "":
		return
	case f.Person != "":
		l.Who, l.What = f.Person, "demo"
	case f.Card != "":
		if l.Result == "too_many_tries" || l.Result == "wrong_challenge" {
			return // the limit spares the check of a signature, and a late answer is a slow link
		}
		card, _, _ := a.cards.readCard(f.Card)
		if !a.staff(card.Person) || !a.cardIsNews(c, card.Device, l.Result) {
			return
		}
		l.Who, l.What = card.Person, string(api.AuthCard)
	default:
		secret, _ := a.registry.Credentials(f.Login)
		l.Who, l.What = secret.ID, string(api.AuthPassword)
		if f.Assertion != nil && f.Password == "" {
			l.What = string(api.AuthKey)
		}
	}
	if l.Who == "" || a.staff(l.Who) {
		a.write(l)
	}
}

// cardIsNews tells a sign-in from a reconnection. A phone shows its card unasked whenever it needs a session, and a line for
// each time would measure when its owner is online. It signs in when it is new here or had signed out. A refused phone keeps
// trying, which is noted once a day.
func (a *accessNotes) cardIsNews(c *call, device, result string) bool {
	day := a.now().In(alerts.ChinaTime).Format(time.DateOnly)
	a.mu.Lock()
	defer a.mu.Unlock()
	if result == accessline.OK {
		defer delete(a.signedOut, device)
		return c.newDevice || a.signedOut[device]
	}
	first := a.refusedOn[device+result] != day
	a.refusedOn[device+result] = day
	return first
}

func (a *accessNotes) enrolled(l accessline.Line, f *api.EnrolRequest, out any) {
	l.Kind, l.What = accessline.Enrolment, string(api.AuthCard)
	if f.Login != "" {
		l.What = string(api.AuthPassword)
	}
	done, _ := out.(*enrolOutput)
	switch {
	case done == nil && f.Login == "":
		a.wrongCode(l)
	case done == nil:
		a.write(l)
	default:
		l.Who = done.Body.Session.Person.ID
		a.write(l)
	}
}

// wrongCode notes a guess at an invitation without the address, which may be that of a resident's phone.
func (a *accessNotes) wrongCode(l accessline.Line) {
	if l.Result == "no_invitation" || l.Result == "too_many_tries" {
		a.write(accessline.Line{Kind: accessline.Enrolment, What: "invitation-code", Result: l.Result})
	}
}
