package people

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/sheet"
)

// phoneBook has the numbers and bells of those who have a role, as far as this station holds them. It also has the push
// addresses that have ended: an expulsion ends some without a new snapshot.
type phoneBook struct {
	of     map[alerts.PersonID]alerts.Contact // with plain numbers
	byPush map[alerts.Hash]pushOwner
}

type pushOwner struct {
	person  alerts.PersonID
	address alerts.PushAddress
}

func (p *snapshot) newPhoneBook() *phoneBook {
	b := &phoneBook{of: map[alerts.PersonID]alerts.Contact{}, byPush: map[alerts.Hash]pushOwner{}}
	for _, who := range p.all {
		c := p.registers[who.Home].contact(who.ID)
		if len(who.Roles) == 0 || c.Phone == "" && c.Bell == nil {
			continue
		}
		c.Phone = sheet.PlainPhone(c.Phone)
		b.of[c.ID] = c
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

// ByNumber returns all who may have a telephone number, in any spelling, by id. See MayBeSame.
func (r *Registry) ByNumber(number string) (out []alerts.Contact) {
	now, plain := r.current.Load(), sheet.PlainPhone(number)
	for _, c := range now.phones().of {
		if MayBeSame(c.Phone, plain) {
			c.Bell = r.checkOf(now).live(c.ID, c.Bell)
			out = append(out, c)
		}
	}
	slices.SortFunc(out, func(a, b alerts.Contact) int { return cmp.Compare(a.ID, b.ID) })
	return out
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

// MayBeSame reports whether two plain numbers may be one telephone's: they are equal, or one is a landline and the other its end
// without the area code.
func MayBeSame(a, b string) bool {
	if len(a) < len(b) {
		a, b = b, a
	}
	return a != "" && a == b || isLocal(b) && a[0] == '0' && strings.HasSuffix(a, b)
}

// InAreaOf completes a plain number that lacks its area code with that of a landline. 010 and 02x are the codes of big cities.
func InAreaOf(landline, number string) string {
	switch {
	case !isLocal(number) || len(landline) < len("0316") || landline[0] != '0':
		return number
	case landline[1] <= '2':
		return landline[:len("010")] + number
	}
	return landline[:len("0316")] + number
}

// isLocal reports whether a plain number is a landline's without its area code.
func isLocal(number string) bool { return (len(number) == 7 || len(number) == 8) && number[0] >= '2' }
