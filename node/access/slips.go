package access

import (
	"crypto/rand"
	"fmt"
	"slices"
	"time"

	"hivemesh/alerts"
)

// A slip is an invitation on paper. It is carried from door to door, so it lives longer than one that is handed over at a desk,
// and has no digits, which could be guessed in that time. A station holds at most one for a person.

const (
	// MaxSlipLife is how long a slip may be valid: a village cadre needs two weekends to meet everybody.
	MaxSlipLife = 14 * 24 * time.Hour
	// maxSlips is how many may be open at a station. Each use writes them all to disk, some 4 MB at this number.
	maxSlips = 20_000
	// slipsFile is apart from the other invitations: an older program would take slips for those, without their checks.
	slipsFile = "slips.json"
)

// ErrSlipsFull reports that too many slips are open.
var ErrSlipsFull = alerts.Mistakef(
	"本站未使用的邀请条不能超过 %d 张。请等已发的用掉或过期，或先作废一部分，也可以到别的派出所或中心打印。",
	"a station holds at most %d unused slips: wait until some are used or expire, void some, or print at another post or centre", maxSlips)

// IsSlip reports whether the invitation was printed on a slip.
func (i Invitation) IsSlip() bool { return !i.Printed.IsZero() }

// IssueSlips makes a slip for each of people, all or none, and voids their earlier ones. It returns the codes in the same order.
// Errors: ErrSlipsFull, those of the disk, and one for an until that is past or beyond MaxSlipLife.
func (v *Invitations) IssueSlips(people []alerts.PersonID, by alerts.PersonID, now, until time.Time) ([]Codes, error) {
	return v.IssueSlipsAs(Maker{Person: by}, people, now, until)
}

// IssueSlipsAs is IssueSlips, and notes the maker's device.
func (v *Invitations) IssueSlipsAs(by Maker, people []alerts.PersonID, now, until time.Time) ([]Codes, error) {
	if life := until.Sub(now); life <= 0 || life > MaxSlipLife {
		return nil, fmt.Errorf("a slip cannot be valid for %s", life)
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	next := v.slips.withoutUnused(people)
	next.dropExpired(now)
	if len(next.Open)+len(people) > maxSlips {
		return nil, ErrSlipsFull
	}
	codes := make([]Codes, len(people))
	for k, person := range people {
		codes[k] = Codes{Link: rand.Text(), Until: until}
		next.Open = append(next.Open, Invitation{
			ID: rand.Text(), Person: person, By: by.Person, Through: by.Through, Signer: by.Signer,
			Printed: now, Until: until, Link: linkHash(codes[k].Link),
		})
	}
	if err := v.save(slipsFile, next); err != nil {
		return nil, err
	}
	v.slips = next
	return codes, nil
}

// Slips returns the slips that are neither used nor expired.
func (v *Invitations) Slips(now time.Time) []Invitation {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.slips.dropExpired(now)
	return slices.DeleteFunc(slices.Clone(v.slips.Open), func(i Invitation) bool { return i.Redeemed != nil })
}

// VoidSlips withdraws the unused slips of people, and returns how many there were. After an error of the disk they are all
// still valid.
func (v *Invitations) VoidSlips(people ...alerts.PersonID) (int, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.voidSlipsLocked(people...)
}

func (v *Invitations) voidSlipsLocked(people ...alerts.PersonID) (int, error) {
	next := v.slips.withoutUnused(people)
	voided := len(v.slips.Open) - len(next.Open)
	if voided == 0 {
		return 0, nil
	}
	if err := v.save(slipsFile, next); err != nil {
		return 0, err
	}
	v.slips = next
	return voided, nil
}

// withoutUnused returns a copy of the list without the unused invitations of people.
func (l invitationList) withoutUnused(people []alerts.PersonID) invitationList {
	of := make(map[alerts.PersonID]bool, len(people))
	for _, p := range people {
		of[p] = true
	}
	l.Open = slices.DeleteFunc(slices.Clone(l.Open), func(i Invitation) bool { return of[i.Person] && i.Redeemed == nil })
	return l
}
