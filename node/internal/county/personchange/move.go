// Package personchange says what moving a person takes, and why a change of people failed, for the API and for lists alike. It
// never writes a register: package people does.
//
// The rule not to break: somebody who moves to another register loses nothing.
package personchange

import (
	"cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Registers hold the entries of people.
type Registers interface {
	Contact(alerts.PersonID) (alerts.Contact, bool)
	Grants(alerts.PersonID) []alerts.Grant
	CredentialsOf(alerts.PersonID) (alerts.Secret, bool)
}

// Move returns the two changes that move p to another register, with the change c on top. in is for the new register and goes
// first, so that access is never lost; out is for the old one.
func Move(from Registers, p alerts.Person, c api.PersonChange) (in, out api.PersonChange) {
	contact, _ := from.Contact(p.ID)
	secret, _ := from.CredentialsOf(p.ID)
	c.Name, c.Phone = cmp.Or(c.Name, &contact.Name), cmp.Or(c.Phone, &contact.Phone)
	c.Grants, c.Skills = cmp.Or(c.Grants, new(from.Grants(p.ID))), cmp.Or(c.Skills, &p.Skills)
	c.Login, c.Password, c.Keys = cmp.Or(c.Login, &secret.Login), cmp.Or(c.Password, &secret.Password), cmp.Or(c.Keys, &secret.Keys)
	c.Factor = cmp.Or(c.Factor, &secret.Factor)
	if b := contact.Bell; b != nil {
		c.Rest, c.Lifeline, c.AddPush = cmp.Or(c.Rest, &b.Rest), cmp.Or(c.Lifeline, &b.Lifeline), cmp.Or(c.AddPush, &b.Push)
	}
	return c, api.PersonChange{ID: p.ID, Remove: true}
}
