package api

import (
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
	"time"

	"hivemesh/alerts"
)

// AuthMethod is how a person or kiosk signed in.
type AuthMethod string

// AtDesk reports whether a person at a shared desk signed in, not a personal device.
func (w AuthMethod) AtDesk() bool { return w == AuthPassword || w == AuthKey }

// The methods outside the demo.
const (
	AuthCard     AuthMethod = "card"
	AuthPassword AuthMethod = "password"
	AuthKey      AuthMethod = "key"
	AuthKiosk    AuthMethod = "kiosk" // through the kiosk's own listener
)

// PersonInfo is a person as sign-in returns one.
type PersonInfo struct {
	ID    alerts.PersonID  `json:"id"`
	Name  string           `json:"name"`
	Roles []alerts.Role    `json:"roles"`
	Home  alerts.StationID `json:"home"`
	Grids []string         `json:"grids,omitempty" doc:"ids of the person's own grids"`

	Skills []string `json:"skills,omitempty"`
}

// KioskPerson is the person as whom a station's kiosk acts.
func KioskPerson(st alerts.StationID) alerts.PersonID { return alerts.PersonID("kiosk:" + st) }

// NewPersonID is a random id for a new person.
func NewPersonID() alerts.PersonID {
	return alerts.PersonID("p-" + strings.ToLower(rand.Text()[:20]))
}

// PersonView is a person as GET /v1/people returns one.
type PersonView struct {
	PersonInfo
	Phone  string         `json:"phone,omitempty"`
	Grants []alerts.Grant `json:"grants,omitempty" doc:"for admins: roles with area and period"`
	Ended  bool           `json:"ended,omitempty" doc:"for admins: has no role at present"`

	Lifeline string `json:"lifeline,omitempty" doc:"for admins: the home address, if a call from the person's number is a call for help"`

	OutsideArea bool `json:"outside_area,omitempty" doc:"for cadres and grid leaders: of their station, but their area does not let them invite this person"`

	Version string `json:"version,omitempty" doc:"for admins: changes with the person; a change may name it"`
}

// FormerPerson is somebody who has left, and was not removed from the register.
type FormerPerson struct {
	ID   alerts.PersonID  `json:"id"`
	Name string           `json:"name"`
	Home alerts.StationID `json:"home,omitempty"`
}

// DeviceView is a person's device that this station knows.
type DeviceView struct {
	Device  string           `json:"device"`
	Name    string           `json:"name,omitempty"`
	Issued  alerts.Stamp     `json:"issued" doc:"when its first card was issued"`
	SeenAt  alerts.Stamp     `json:"seen_at" doc:"last sign-in at this station, to the hour"`
	Station alerts.StationID `json:"station" doc:"the station that lists it: each lists its own"`
	This    bool             `json:"this,omitempty" doc:"the device that sent this request"`
	ShutOut bool             `json:"shut_out,omitempty" doc:"for admins: another device of the person has ended it, and it only reports"`
}

// PersonChange changes one person of a register. Fields that are nil stay as they are.
type PersonChange struct {
	ID       alerts.PersonID // NewPersonID for a new person
	Version  string          // if given, the change is refused with ErrPersonChanged unless this still is the PersonVersion
	Remove   bool
	ForGood  bool // with Remove: from every register, not as the second half of a move
	Name     *string
	Phone    *string
	Grants   *[]alerts.Grant
	Skills   *[]string
	Login    *string
	Password *string // argon2id hash in PHC format
	Keys     *[][]byte
	Factor   *string // TOTP secret in base32; empty removes it

	Rest     *alerts.Rest
	Lifeline *string               // the home address; empty ends the lifeline
	AddPush  *[]alerts.PushAddress // each replaces its device's earlier address; an address is removed by ending its device
}

// PersonVersion identifies what an admin's form shows of a person. It changes with any of that, also when a role is ended.
func PersonVersion(p alerts.Person, contact alerts.Contact, grants []alerts.Grant) string {
	text := fmt.Appendf(nil, "%q %q %q %q %q", p.ID, p.Home, contact.Name, contact.Phone, p.Skills)
	for _, g := range grants {
		text = fmt.Appendf(text, " %q %q %d %d", g.Role, g.Area, g.From.Unix(), g.Until.Unix())
	}
	if home := contact.Lifeline(); home != "" { // of the bell, the form shows only this
		text = fmt.Appendf(text, " lifeline %q", home)
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:8])
}

// ErrPersonChanged says that a person was changed after the form was opened on which a change was made.
var ErrPersonChanged = errors.New("somebody has changed this person since the form was opened; nothing was saved")

// ErrLastAdmin refuses a change of people after which the county would have no admin, now or from some day on.
var ErrLastAdmin = errors.New("this would leave the county without an admin, and nobody could change people any more")

// ErrLifelineTaken refuses a second lifeline for one telephone number: help would be sent to one of two homes.
var ErrLifelineTaken = errors.New("one lifeline serves a household")

// RegisterError says what is wrong with a change of people.
type RegisterError struct {
	Detail string
	Zh     string // Detail in Chinese, if there is a translation
}

// NewRegisterError returns the RegisterError that says err in both languages.
func NewRegisterError(err error) *RegisterError {
	text := alerts.TextOf(err)
	return &RegisterError{Detail: text.En, Zh: text.Zh}
}

// Chinese returns Zh, or the English text of an error without it.
func (e *RegisterError) Chinese() string { return cmp.Or(e.Zh, e.Detail) }

func (e *RegisterError) Error() string { return e.Detail }

// HeldIncident is a person's part in one incident.
type HeldIncident struct {
	ID       alerts.IncidentID
	Category string    // empty: unknown at this station
	At       time.Time // of the person's first event in it
	Silent   bool
	Sealed   bool // by its own events, whatever the rules say of its category today
	Raised   bool
	Sent     bool
	Reviewed bool // he asked to reopen it, as a member of a review group
	Wrote    []HeldText

	Marks []alerts.DeviceMark // of his report, and of those merged into it on which he has given a verdict
}

// HeldText is what a person wrote in one event.
type HeldText struct {
	Event alerts.Hash  `json:"event"`
	Kind  alerts.Kind  `json:"kind"`
	At    alerts.Stamp `json:"at"`
	Texts []string     `json:"texts"`
}
