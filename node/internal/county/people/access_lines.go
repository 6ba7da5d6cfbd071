package people

import (
	"bytes"
	"cmp"
	"slices"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/accessline"
)

// accessLines says for the log of access what the next version of a register changes about rights and credentials. People of
// the public side are counted in one line.
func (r *Registry) accessLines(now *snapshot, next *register, changes []api.PersonChange) (lines []accessline.Line) {
	home := next.members.Station
	public := accessline.Line{Kind: accessline.Rights, What: "changed", Homes: []alerts.StationID{home}}
	for _, c := range changes {
		if c.Remove && !c.ForGood {
			continue // the second half of a move
		}
		before := cmp.Or(r.registerOf(c.ID), &register{})
		was, _ := before.member(c.ID)
		is, _ := next.member(c.ID)
		e, _ := personEdit(before, next, c, now.endings[c.ID])
		homes := slices.Compact([]alerts.StationID{home, cmp.Or(before.members.Station, home)})
		what := rightsChange(e, len(homes) > 1)
		if !anyForStaff(slices.Concat(was.Grants, is.Grants)) {
			if what != "" {
				public.Public++
				public.Gained, public.Lost = union(public.Gained, e.Gained), union(public.Lost, e.Lost)
			}
			continue
		}
		if what != "" {
			lines = append(lines, accessline.Line{Kind: accessline.Rights, What: what, Whom: c.ID, Homes: homes, Gained: e.Gained, Lost: e.Lost})
		}
		if c.Remove {
			continue
		}
		old, _ := before.secret(c.ID)
		secret, _ := next.secret(c.ID)
		for _, what := range credentialChanges(old, secret) {
			lines = append(lines, accessline.Line{Kind: accessline.Credentials, What: what, Whom: c.ID, Homes: homes})
		}
	}
	if public.Public > 0 {
		lines = append(lines, public)
	}
	return lines
}

// ListedAsStaff reports whether the register has a role of the staff for somebody, even one that has ended or not begun, or a
// login without any role.
func (r *Registry) ListedAsStaff(id alerts.PersonID) bool {
	reg := cmp.Or(r.registerOf(id), &register{})
	m, _ := reg.member(id)
	_, login := reg.secret(id)
	return anyForStaff(m.Grants) || len(m.Grants) == 0 && login
}

func anyForStaff(grants []alerts.Grant) bool {
	return slices.ContainsFunc(grants, func(g alerts.Grant) bool { return !alerts.PublicSide([]alerts.Role{g.Role}) })
}

func union(a, b []alerts.Role) []alerts.Role {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

func rightsChange(e alerts.PersonEdit, moved bool) string {
	switch {
	case e.Added:
		return "added"
	case e.Removed:
		return "removed"
	case moved:
		return "moved"
	case e.Bounds:
		return "bounds"
	case len(e.Gained)+len(e.Lost) > 0:
		return "changed"
	}
	return ""
}

func credentialChanges(was, is alerts.Secret) (what []string) {
	if was.Login != is.Login && was.Login != "" {
		what = append(what, "new-login")
	}
	if was.Password != is.Password {
		what = append(what, "new-password")
	}
	if was.Factor != is.Factor && is.Factor != "" {
		what = append(what, "new-factor")
	}
	if len(is.Keys) < len(was.Keys) {
		what = append(what, "drop-keys")
	} else if !slices.EqualFunc(was.Keys, is.Keys, bytes.Equal) {
		what = append(what, "add-key")
	}
	return what
}
