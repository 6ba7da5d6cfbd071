package web

import (
	"context"
	"errors"
	"fmt"
	"time"

	"hivemesh/alerts"
)

// PeopleRegistry reads and changes the registers of the county's people.
type PeopleRegistry interface {
	// Contact is a person's name and phone; false if this station does not have them.
	Contact(alerts.PersonID) (alerts.Contact, bool)
	// Grants are a person's roles in the register, including those not valid now.
	Grants(alerts.PersonID) []alerts.Grant
	// Credentials finds a person by login, phone number or unique name, CredentialsOf by id. Only posts and centres
	// have credentials.
	Credentials(login string) (alerts.Secret, bool)
	CredentialsOf(alerts.PersonID) (alerts.Secret, bool)
	// ChangePeople puts the next version of a station's register in force. It blocks until enough other stations have
	// stored it. A by without a person means that this station verified the person concerned. passOver are stations
	// with an older version that are gone for good. Errors are those of Do, *OlderStationsError, *RegisterError, and
	// errors of distribution.
	ChangePeople(ctx context.Context, by alerts.Subject, clientID string, home alerts.StationID, changes []PersonChange, passOver ...alerts.StationID) (Submitted, error)
	// EndAccess ends access at once. Errors are those of Do, and *OlderStationsError.
	EndAccess(ctx context.Context, by alerts.Subject, clientID string, e alerts.AccessEnded, passOver ...alerts.StationID) (Submitted, error)
	// UsePeople returns once this station applies the recorded changes of people.
	UsePeople()
	// Admits reports whether a device, or a session that began at issued, may still act for a person.
	Admits(who alerts.PersonID, device string, issued time.Time) bool
}

// PersonChange changes one person of a register. Fields that are nil stay as they are.
type PersonChange struct {
	ID       alerts.PersonID // NewPersonID for a new person
	Version  string          // if given, the change is refused with ErrPersonChanged unless this still is the PersonVersion
	Remove   bool
	Name     *string
	Phone    *string
	Grants   *[]alerts.Grant
	Skills   *[]string
	Login    *string
	Password *string // argon2id hash in PHC format
	Keys     *[][]byte
}

// ErrPersonChanged says that a person was changed after the form was opened on which a change was made.
var ErrPersonChanged = errors.New("somebody has changed this person since the form was opened; nothing was saved")

// RegisterError says what is wrong with a change of people.
type RegisterError struct{ Detail string }

func (e *RegisterError) Error() string { return e.Detail }

// OlderStationsError says that some stations run a version that does not support the change.
type OlderStationsError struct{ Stations []alerts.StationID }

func (e *OlderStationsError) Error() string {
	return fmt.Sprintf("stations %v run an older version and would not apply the change: upgrade them first, or pass over those that are gone for good", e.Stations)
}
