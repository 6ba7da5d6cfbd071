package web

import (
	"net/http"
	"slices"
	"time"

	"go.uber.org/zap"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

// cardIssuer issues and checks the cards of devices.
type cardIssuer struct {
	members Members
	county  County
	signer  Signer
	sources rightSources
	sockets sessionSockets
	access  *access.Service
	now     func() time.Time
	log     *zap.Logger
}

func newCardIssuer(p *parts) *cardIssuer {
	return &cardIssuer{
		members: p.members, county: p.county, signer: p.signer, sources: p.sources, sockets: p.sockets, access: p.access, now: p.now, log: p.log,
	}
}

// readCard checks a card's signature and its signer. Its age does not count: a phone that was locked for a year is still rung.
func (ci *cardIssuer) readCard(text string) (access.Card, alerts.StationID, *api.Problem) {
	refuse := func(detail string) *api.Problem {
		return api.NewProblem(http.StatusUnauthorized, "bad_card", detail, recoveryRemedy).At("body.card")
	}
	said, by, err := ci.signer.Verify(text)
	if err != nil {
		return access.Card{}, "", refuse("the card was not issued by a station of this county")
	}
	card, err := access.ReadCard(said)
	if err != nil {
		return card, by, refuse(err.Error())
	}
	if !ci.sources.CardCounts(card, by) {
		return card, by, refuse("the station that issued the card has been replaced, and had not reported this card before")
	}
	return card, by, nil
}

// renewCard issues a new card in place of one that older programs would soon refuse, if this station may.
func (ci *cardIssuer) renewCard(old access.Card) (string, error) {
	now := ci.now()
	if !old.NeedsRenewal(now) || !ci.mayIssueCard(old.Person, old.Kiosk) {
		return "", nil
	}
	ci.sources.ListCard(old)
	return ci.signCard(old.Renewed(now))
}

// mayIssueCard reports whether other stations accept a card from this station for the person or kiosk.
func (ci *cardIssuer) mayIssueCard(person alerts.PersonID, kiosk alerts.StationID) bool {
	self, _ := ci.members.Issuer(ci.members.Self().ID)
	if _, retired := ci.sources.RetiredAt(ci.members.Self().ID); retired {
		return false
	}
	if kiosk != "" {
		return self.MayIssueKioskCard(kiosk)
	}
	p, ok := ci.county.Person(person)
	return ok && self.MayIssueCard(p)
}

func (ci *cardIssuer) newCard(person alerts.PersonID, kiosk alerts.StationID, key []byte, now time.Time) (access.Card, string, error) {
	card, err := access.NewCard(person, kiosk, key, now)
	if err != nil {
		return card, "", badKey(err)
	}
	text, err := ci.signCard(card)
	return card, text, err
}

func (ci *cardIssuer) signCard(card access.Card) (string, error) {
	said, err := card.SignedBytes()
	if err != nil {
		return "", err
	}
	return ci.signer.Sign(said)
}

func badKey(err error) *api.Problem {
	return api.NewProblem(http.StatusUnprocessableEntity, "bad_key", err.Error(), "make the key with WebCrypto: ECDSA, namedCurve P-256").At("body.key")
}

// noteDevice adds a device to the list that its owner sees, and tells the owner's other devices if it was not there yet.
func (ci *cardIssuer) noteDevice(card access.Card, name, page string) {
	owner := card.Person
	if card.Kiosk != "" {
		owner = api.KioskPerson(card.Kiosk)
	}
	same := func(d access.Device) bool { return d.ID == card.Device }
	known := slices.ContainsFunc(ci.access.Devices.Of(owner), same)
	logNotSaved(ci.log, ci.access.Devices.MarkSeenFrom(page, owner, card, name, ci.now()))
	if !known {
		ci.sockets.TellOfNewDevices(owner, ci.access.Devices.Of(owner))
	}
}
