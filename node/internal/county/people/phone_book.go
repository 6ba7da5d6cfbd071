package people

import (
	"time"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

// phoneBook has the numbers and bells of those who have a role, as far as this station holds them. It also has the push
// addresses that have ended: an expulsion ends some without a new snapshot.
type phoneBook struct {
	of       map[alerts.PersonID]alerts.Contact // with plain numbers
	byNumber map[string]alerts.PersonID         // of several with one number, one who may ring for help
	byPush   map[alerts.Hash]pushOwner
}

type pushOwner struct {
	person  alerts.PersonID
	address alerts.PushAddress
}

func (p *snapshot) newPhoneBook() *phoneBook {
	b := &phoneBook{of: map[alerts.PersonID]alerts.Contact{}, byNumber: map[string]alerts.PersonID{}, byPush: map[alerts.Hash]pushOwner{}}
	for _, who := range p.all {
		c := p.registers[who.Home].contact(who.ID)
		if len(who.Roles) == 0 || c.Phone == "" && c.Bell == nil {
			continue
		}
		c.Phone = sheet.PlainPhone(c.Phone)
		b.of[c.ID] = c
		if _, taken := b.byNumber[c.Phone]; c.Phone != "" && (!taken || c.Bell != nil && c.Bell.Lifeline != "") {
			b.byNumber[c.Phone] = c.ID
		}
		if c.Bell != nil {
			for _, a := range c.Bell.Push {
				b.byPush[a.Hash] = pushOwner{c.ID, a}
			}
		}
	}
	return b
}

// Number returns the telephone number of a person who has a role, or "".
func (r *Registry) Number(id alerts.PersonID) string { return r.current.Load().phones().of[id].Phone }

// ByNumber returns who has a telephone number, in any spelling.
func (r *Registry) ByNumber(number string) (alerts.Contact, bool) {
	b := r.current.Load().phones()
	id, ok := b.byNumber[sheet.PlainPhone(number)]
	c := b.of[id]
	c.Bell = r.checkOf(r.current.Load()).live(id, c.Bell)
	return c, ok
}

// ByPushAddress returns whose address has a hash. It has ended with its device, its source, or the person's last role.
func (r *Registry) ByPushAddress(hash alerts.Hash) (alerts.PersonID, alerts.PushAddress, bool) {
	now := r.current.Load()
	o, ok := now.phones().byPush[hash]
	check := r.checkIn(now, r.county.Territory()) // unlike checkOf it is inlined, and allocates nothing
	return o.person, o.address, ok && check.counts(o.person, o.address)
}

// Resting returns a function that says why a person's telephone is not to be rung at a time, or "". A shift on a roster
// overrides quiet hours and days off.
func (r *Registry) Resting(at time.Time) func(alerts.PersonID) string {
	b := r.current.Load().phones()
	var onShift map[alerts.PersonID]bool // found when somebody rests
	return func(id alerts.PersonID) string {
		bell := b.of[id].Bell
		if bell == nil {
			return ""
		}
		why := bell.Rest.At(at)
		if why != "" && onShift == nil {
			onShift = r.Directory().OnShift(at)
		}
		if onShift[id] {
			return ""
		}
		return why
	}
}
