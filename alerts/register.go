package alerts

import (
	"errors"
	"fmt"
	"slices"
	"time"
)

// A register defines the people of one station. It is kept beside the record as three documents, because not every
// station may hold all of them; the home cell's record has only their hashes. A salt in each prevents guessing names
// or numbers from the hash.

// Limits of a register.
const (
	// MaxPeople limits the people of one register: a county centre may start with a whole township in its own.
	MaxPeople = 5000
	maxGrants = 32 // per person
	// MaxKeys is the number of security keys a person may have.
	MaxKeys = 8
)

// Register is the part held by every station, since alarms need it everywhere.
type Register struct {
	Station StationID `cbor:"1,keyasint"`
	Version uint64    `cbor:"2,keyasint"` // the version it was written for; later versions may use the same document
	Salt    []byte    `cbor:"3,keyasint"`
	People  []Member  `cbor:"4,keyasint,omitempty"`
}

// Member is a person of a register. The id reveals nothing about them.
type Member struct {
	ID     PersonID `cbor:"1,keyasint"`
	Grants []Grant  `cbor:"2,keyasint,omitempty"`
	Skills []string `cbor:"3,keyasint,omitempty"`
}

// Contacts is the part held by police posts, centres and the station itself.
type Contacts struct {
	Station StationID `cbor:"1,keyasint"`
	Salt    []byte    `cbor:"2,keyasint"`
	People  []Contact `cbor:"3,keyasint,omitempty"`

	Edits []RegisterEdit `cbor:"4,keyasint,omitempty"` // oldest first; an older post that changes the register leaves them out
}

// Contact is a person's name and phone number.
type Contact struct {
	ID    PersonID `cbor:"1,keyasint"`
	Name  string   `cbor:"2,keyasint"`
	Phone string   `cbor:"3,keyasint,omitempty"`
	Bell  *Bell    `cbor:"4,keyasint,omitempty"` // nil: nothing is set
}

// Lifeline is Bell.Lifeline; empty without a bell.
func (c Contact) Lifeline() string {
	if c.Bell == nil {
		return ""
	}
	return c.Bell.Lifeline
}

// Secrets is the part held only by police posts and centres.
type Secrets struct {
	Station StationID `cbor:"1,keyasint"`
	Salt    []byte    `cbor:"2,keyasint"`
	People  []Secret  `cbor:"3,keyasint,omitempty"`
}

// Secret holds a person's credentials.
type Secret struct {
	ID       PersonID `cbor:"1,keyasint"`
	Login    string   `cbor:"2,keyasint,omitempty"`
	Password string   `cbor:"3,keyasint,omitempty"` // argon2id hash in PHC format
	Keys     [][]byte `cbor:"4,keyasint,omitempty"` // security keys, as encoded by the webauthn library
	Factor   string   `cbor:"5,keyasint,omitempty"` // TOTP secret in base32; since FormatRights
}

// RegisterSet activates the next version of a station's register.
type RegisterSet struct {
	Station  StationID `cbor:"1,keyasint" json:"station"`
	Version  uint64    `cbor:"2,keyasint" json:"version"`
	Register Hash      `cbor:"3,keyasint" json:"register"`
	Contacts Hash      `cbor:"4,keyasint" json:"contacts"`
	Secrets  Hash      `cbor:"5,keyasint" json:"secrets"`
	Lifts    []Hash    `cbor:"6,keyasint,omitempty" json:"lifts,omitempty"` // revocations (AccessEnded) that this version lifts
}

// Kind names the body's kind.
func (*RegisterSet) Kind() Kind { return KindRegisterSet }

func (b *RegisterSet) check(p *problems) {
	p.stations("station", []StationID{b.Station})
	p.bad(b.Version == 0, "version is 0")
	p.bad(b.Register.IsZero() || b.Contacts.IsZero() || b.Secrets.IsZero(), "a part has no hash")
	p.bad(len(b.Lifts) > maxNames, "lifts names %d revocations, at most %d are taken", len(b.Lifts), maxNames)
}

func (*RegisterSet) contents() contents { return contents{} }

func (b *RegisterSet) owner() StationID { return b.Station }

func (b *RegisterSet) change(d *Directory, _ Line, ref Ref) {
	d.Registers = cloned(d.Registers)
	d.Registers[b.Station] = RegisterVersion{*b, ref}
	if len(b.Lifts) == 0 {
		return
	}
	d.Endings = slices.Clone(d.Endings)
	for k := range d.Endings {
		if e := &d.Endings[k]; e.Lifted == 0 && slices.Contains(b.Lifts, e.Ref.Event) {
			e.Lifted = b.Version
		}
	}
}

// AccessEnded revokes a person's access immediately; without further fields, all of it. It takes effect when a
// station receives it, recorded or not, until a version of the register lifts it.
type AccessEnded struct {
	Person    PersonID `cbor:"1,keyasint" json:"person"`
	Roles     []Role   `cbor:"2,keyasint,omitempty" json:"roles,omitempty"`
	Device    string   `cbor:"3,keyasint,omitempty" json:"device,omitempty"`
	SignedOut bool     `cbor:"4,keyasint,omitempty" json:"signed_out,omitempty"` // every session and device created before
}

// Whole reports whether all access of the person is revoked.
func (b *AccessEnded) Whole() bool { return len(b.Roles) == 0 && b.Device == "" && !b.SignedOut }

// Kind names the body's kind.
func (*AccessEnded) Kind() Kind { return KindAccessEnded }

func (b *AccessEnded) check(p *problems) {
	p.bad(b.Person == "", "person is empty")
	p.text("person", string(b.Person), maxID)
	p.text("device", b.Device, maxID)
	p.bad(len(b.Roles) > maxGrants, "roles has %d, at most %d are taken", len(b.Roles), maxGrants)
	for _, r := range b.Roles {
		p.bad(!r.WellFormed(), "%.40q is no role", r)
	}
}

func (*AccessEnded) contents() contents { return contents{} }

func (*AccessEnded) owner() StationID { return "" }

func (b *AccessEnded) change(d *Directory, l Line, ref Ref) {
	d.Endings = append(slices.Clip(d.Endings), Ending{AccessEnded: *b, Ref: ref, At: l.Event.At})
}

// RegisterVersion is the active register of a station in the directory.
type RegisterVersion struct {
	RegisterSet
	Ref Ref
}

// Ending is a revocation, with the version of the register that lifted it.
type Ending struct {
	AccessEnded
	Ref    Ref
	At     time.Time // by the maker's clock: sessions created before are revoked
	Lifted uint64    `json:",omitempty"` // 0: still in force
}

// Stands reports whether the revocation applies at a station that uses this version of the register that lifted it:
// the station may not have the later version yet.
func (e Ending) Stands(version uint64) bool { return e.Lifted == 0 || version < e.Lifted }

// deniedPeople decides who may change people's access. The rule is fixed, because somebody who edits Rules.Moves
// could otherwise grant themselves access. Without an actor, a police post or centre acts after the person has proved
// their identity there.
func deniedPeople(k Kind, actor PersonID, by ActorContext) *Denied {
	switch {
	case !by.Kind.Trusted():
		return &Denied{Reason: string(k) + " is signed at police posts and centres"}
	case actor == "" || hasAnyRole(by.Roles, []Role{Admin}):
		return nil
	}
	return &Denied{Reason: string(k) + " is for admin, at police posts and centres", Requirements: []string{"roles: admin"}}
}

// ownEnding reports whether somebody revokes one of their own devices, or their own sessions.
func ownEnding(e Event, by ActorContext) bool {
	b, ok := e.Body.(*AccessEnded)
	return ok && by.Kind.Trusted() && e.Actor == b.Person && len(b.Roles) == 0 && !b.Whole()
}

// judgeRegister accepts only the next version.
func (d *Directory) judgeRegister(body Body) Verdict {
	b, ok := body.(*RegisterSet)
	if !ok {
		return Verdict{Code: Accepted}
	}
	if now := d.Registers[b.Station]; b.Version != now.Version+1 {
		return Verdict{Code: Stale, Lost: &now.Ref}
	}
	return Verdict{Code: Accepted}
}

// Check refuses an invalid register. Errors name a person by their position in the list.
func (r *Register) Check() error {
	var p problems
	p.stations("station", []StationID{r.Station})
	p.mistake(len(r.People) > MaxPeople, fmt.Sprintf("一个村或站点最多登记 %d 人，这样就有 %d 人了。请把一部分人登记到别处", MaxPeople, len(r.People)),
		"a register takes %d people, this one has %d: give some another home", MaxPeople, len(r.People))
	seen := map[PersonID]bool{}
	for k, m := range r.People {
		p.bad(m.ID == "" || seen[m.ID], "people.%d: the id is empty or given twice", k)
		seen[m.ID] = true
		p.text("id", string(m.ID), maxID)
		p.mistake(len(m.Grants) > maxGrants, fmt.Sprintf("一个人最多只能有 %d 个角色", maxGrants),
			"people.%d has %d roles, at most %d are taken", k, len(m.Grants), maxGrants)
		for _, g := range m.Grants {
			p.grant(k, g)
		}
		for _, s := range m.Skills {
			p.required("skills", s, maxID)
		}
	}
	if len(p) > 0 {
		return errors.Join(p...)
	}
	return nil
}

func (p *problems) grant(person int, g Grant) {
	p.bad(!g.Role.WellFormed() || g.Role == KioskRole, "people.%d: there is no role %.40q for persons", person, g.Role)
	p.mistake(g.Role == Admin && g.Area != "", "管理员管全县，请去掉范围",
		"people.%d: an admin is the whole county's; leave the area out", person)
	p.text("area", g.Area, maxID)
	p.year("from", g.From)
	p.year("until", g.Until)
	p.mistake(!g.Until.IsZero() && !g.Until.After(g.From), "角色的截止日期早于开始日期",
		"people.%d: %s ends before it begins", person, g.Role)
}
