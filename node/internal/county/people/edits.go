package people

import (
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/sheet"
)

// A register notes its own latest edits, for the history of changes. Together they stay below a tenth of a document's limit.
const (
	// KeptEdits is how many versions of one register are described.
	KeptEdits = 100
	// namedInEdit is how many people one edit names; the rest are counted.
	namedInEdit = 30
)

// Edit returns what a version of a station's register changed; false if that is not known here.
func (r *Registry) Edit(home alerts.StationID, version uint64) (alerts.RegisterEdit, bool) {
	if reg := r.current.Load().registers[home]; reg != nil {
		for _, e := range reg.contacts.Edits {
			if e.Version == version {
				return e, true
			}
		}
	}
	return alerts.RegisterEdit{}, false
}

// noteEdit notes what the changes made of the register before, which is nil for a new one. It is called after they were applied.
func (r *register) noteEdit(before *register, version uint64, changes []api.PersonChange, endings map[alerts.PersonID][]alerts.Ending) {
	if before == nil {
		before = &register{}
	}
	r.sort()
	edit := alerts.RegisterEdit{Version: version}
	var public []alerts.PersonEdit
	for _, c := range changes {
		e, changed := personEdit(before, r, c, endings[c.ID])
		switch {
		case !changed:
			continue
		case e.Added:
			edit.Added++
		case e.Removed:
			edit.Removed++
		default:
			edit.Changed++
		}
		if roles := slices.Concat(e.Gained, e.Lost); len(roles) > 0 && !alerts.PublicSide(roles) {
			edit.People = append(edit.People, e)
		} else {
			public = append(public, e)
		}
	}
	if edit.People = append(edit.People, public...); len(edit.People) == 0 {
		return
	}
	edit.People = slices.Clone(edit.People[:min(len(edit.People), namedInEdit)])
	all := append(slices.Clone(r.contacts.Edits), edit)
	r.contacts.Edits = all[max(0, len(all)-KeptEdits):]
}

func personEdit(before, after *register, c api.PersonChange, endings []alerts.Ending) (e alerts.PersonEdit, changed bool) {
	was, known := before.member(c.ID)
	now, stays := after.member(c.ID)
	if c.Grants != nil { // a role that had been ended is gained again
		was.Grants = slices.DeleteFunc(slices.Clone(was.Grants), func(g alerts.Grant) bool {
			return slices.ContainsFunc(endings, func(e alerts.Ending) bool { return e.Lifted == 0 && restoresAccess([]alerts.Grant{g}, e.AccessEnded) })
		})
	}
	e = alerts.PersonEdit{ID: c.ID, Added: stays && !known, Removed: known && !stays, Gained: rolesOnlyIn(now, was), Lost: rolesOnlyIn(was, now)}
	if !known || !stays {
		return e, known != stays
	}
	old, contact := before.contact(c.ID), after.contact(c.ID)
	e.Bounds = boundsDiffer(was.Grants, now.Grants, e.Lost) || boundsDiffer(now.Grants, was.Grants, e.Gained)
	e.Name = old.Name != contact.Name
	e.Phone = sheet.PlainPhone(old.Phone) != sheet.PlainPhone(contact.Phone) || old.Lifeline() != contact.Lifeline()
	e.Skills = !slices.Equal(slices.Sorted(slices.Values(was.Skills)), slices.Sorted(slices.Values(now.Skills)))
	if c.AddPush != nil && len(*c.AddPush) > 0 && c.Name == nil { // a move brings the name, and addresses that are not new
		e.PushBy = (*c.AddPush)[0].Maker
	}
	return e, len(e.Gained)+len(e.Lost) > 0 || e.Bounds || e.Name || e.Phone || e.Skills || e.PushBy != ""
}

// rolesOnlyIn returns the roles that a has and b lacks.
func rolesOnlyIn(a, b alerts.Member) (roles []alerts.Role) {
	for _, g := range a.Grants {
		if !slices.Contains(roles, g.Role) && !slices.ContainsFunc(b.Grants, func(o alerts.Grant) bool { return o.Role == g.Role }) {
			roles = append(roles, g.Role)
		}
	}
	return roles
}

// boundsDiffer reports whether a has a grant that b lacks, of a role that is not excepted.
func boundsDiffer(a, b []alerts.Grant, except []alerts.Role) bool {
	return slices.ContainsFunc(a, func(g alerts.Grant) bool {
		return !slices.Contains(except, g.Role) && !slices.ContainsFunc(b, func(o alerts.Grant) bool {
			return o.Role == g.Role && o.Area == g.Area && o.From.Equal(g.From) && o.Until.Equal(g.Until)
		})
	})
}
