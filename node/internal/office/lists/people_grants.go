package lists

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
)

// maxGrants is how many roles a register takes for one person.
const maxGrants = 32

// wish is a role as a row gives it. A bound that the row does not give stays as it is. Without hasArea, Area is what a new
// role gets in place of the whole county.
type wish struct {
	alerts.Grant
	hasArea, hasFrom, hasUntil bool
}

// over returns g with the bounds that w gives. A list has days only, so a time within the same day stays.
func (w wish) over(g alerts.Grant) alerts.Grant {
	if g.Role = w.Role; w.hasArea {
		g.Area = w.Area
	}
	if w.hasFrom && firstDay(w.From) != firstDay(g.From) {
		g.From = w.From
	}
	if w.hasUntil && lastDay(w.Until) != lastDay(g.Until) {
		g.Until = w.Until
	}
	return g
}

// grantChange is a grant before and after a list. Without a role in was it is new, without one in now it is lost.
type grantChange struct {
	was, now alerts.Grant
	wish     wish // of a new one
}

// changeGrants lays wishes over the grants that a person holds. With only, those that no wish names are lost.
func (pl *planner) changeGrants(held []alerts.Grant, wishes []wish, only bool) []grantChange {
	out := make([]grantChange, len(held))
	for k, g := range held {
		out[k].was = g
	}
	met := make([]bool, len(wishes))
	for _, takes := range []func(wish, alerts.Grant) bool{ // the closest first
		func(w wish, g alerts.Grant) bool { return w.hasArea && w.over(g) == g },
		func(w wish, g alerts.Grant) bool { return w.hasArea && w.Area == g.Area },
		func(w wish, g alerts.Grant) bool { return !w.hasArea && w.over(g) == g },
		func(wish, alerts.Grant) bool { return true },
	} {
		before := slices.Clone(met)
		for n, w := range wishes {
			for k, g := range held {
				// A wish without an area is about the role in all its areas; one with an area takes over one other area at most.
				open := !w.hasArea || !met[n] || !before[n] && w.Area == g.Area
				if open && out[k].now.Role == "" && g.Role == w.Role && takes(w, g) {
					out[k].now, met[n] = w.over(g), true
				}
			}
		}
	}
	for k := range out {
		if out[k].now.Role == "" && !only {
			out[k].now = out[k].was
		}
	}
	for n, w := range wishes {
		for _, bounds := range pl.inheritedBounds(held, w.Role) {
			bounds.Area = cmp.Or(bounds.Area, w.Area)
			if g := w.over(bounds); !met[n] && !slices.ContainsFunc(out, func(c grantChange) bool { return c.now == g }) {
				out = append(out, grantChange{now: g, wish: w})
			}
		}
	}
	return out
}

// inheritedBounds are the bounds that a new role takes over where its row gives none, one for each area: an auxiliary of two
// townships who becomes an officer does not get the whole county for ever, even if he is a volunteer everywhere.
func (pl *planner) inheritedBounds(held []alerts.Grant, role alerts.Role) (out []alerts.Grant) {
	like := among(held, func(g alerts.Grant) bool { return g.Role != alerts.Admin })
	if same := among(like, func(g alerts.Grant) bool { return pl.privileged(g.Role) == pl.privileged(role) }); len(same) > 0 {
		like = same
	}
	until := latestEnd(like)
	if until == endOfTime || until.Before(pl.now) && !pl.privileged(role) {
		until = time.Time{}
	}
	for _, g := range like {
		addOnce(&out, alerts.Grant{Area: g.Area, Until: until})
	}
	if whole := (alerts.Grant{Until: until}); len(out) == 0 || slices.Contains(out, whole) {
		return []alerts.Grant{whole}
	}
	return out
}

var endOfTime = time.Unix(1<<40, 0)

func latestEnd(grants []alerts.Grant) (until time.Time) {
	for _, g := range grants {
		if g.Until.IsZero() {
			return endOfTime
		}
		if g.Until.After(until) {
			until = g.Until
		}
	}
	return until
}

// planGrants works out a person's roles after the list.
func (pl *planner) planGrants(e *entry) error {
	var held []alerts.Grant
	if e.known != nil {
		held = e.known.grants
		if len(e.wishes) > 0 && e.known.ended("") {
			return skip{why: alerts.Textf("此人已被停用，名单不会让其恢复。如需恢复，请在“人员”里重新给角色。",
				"this person was ended, and a list lets nobody back in; give the person a role singly to do that")}
		}
		e.wishes = slices.DeleteFunc(e.wishes, func(w wish) bool {
			if e.known.ended(w.Role) {
				e.warn("角色“%s”已被停用，名单不会恢复它。", "the role %s was ended, and a list does not restore it", pl.rules.RoleName(w.Role))
			}
			return e.known.ended(w.Role)
		})
	}
	e.grants = pl.changeGrants(held, e.wishes, e.onlyRoles && len(e.wishes) > 0)
	after, changed := e.grantsAfter()
	if len(after) > maxGrants {
		return alerts.Mistakef("一个人最多 %d 个角色。", "a person has at most %d roles", maxGrants)
	}
	for _, g := range after {
		switch {
		case !changed:
		case !g.Until.IsZero() && !g.Until.After(g.From):
			return alerts.Mistakef("截止日期 %s 早于开始日期 %s。", "it ends on %s, before it begins on %s", lastDay(g.Until), firstDay(g.From))
		case pl.rules.CheckRole(g.Role) != nil:
			return alerts.Mistakef("规则里已经没有角色“%s”，请先在“人员”里去掉它。", "the rules no longer have the role %s; take it from the person first", g.Role)
		case g.Area != "" && !slices.ContainsFunc(held, func(h alerts.Grant) bool { return h.Area == g.Area }):
			if err := pl.names.mayName(pl.names.tree, g.Area); err != nil {
				return err
			}
		}
	}
	return nil
}

func (e *entry) grantsAfter() (after []alerts.Grant, changed bool) {
	for _, c := range e.grants {
		if changed = changed || c.was != c.now; c.now.Role != "" {
			addOnce(&after, c.now)
		}
	}
	return after, changed
}

// keepOwnRoles undoes changes of the roles of whoever gives the list, if the county forbids them.
func (pl *planner) keepOwnRoles(entries []*entry) {
	for _, e := range entries {
		if !pl.ownRolesFixed || e.known == nil || e.known.ID != pl.by {
			continue
		}
		if _, changed := e.grantsAfter(); changed {
			e.grants = pl.changeGrants(e.known.grants, nil, false)
			e.warn("您本人的角色保持不变：本县规定不能改动自己的角色，请另一位管理员办理。", "your own roles stay as they are: in this county another admin must change them")
		}
	}
}

// keepAdmins undoes changes of the admin's role that would lock out whoever gives the list, or bring nearer the day from which the
// county has no admin. Admins whom the list adds do not count: they cannot sign in yet.
func (pl *planner) keepAdmins(entries []*entry) {
	touched := map[alerts.PersonID]bool{}
	changesAdmin := func(c grantChange) bool { return c.was.Role == alerts.Admin && c.was != c.now }
	for _, e := range entries {
		if slices.ContainsFunc(e.grants, changesAdmin) {
			touched[e.known.ID] = true
		}
	}
	var before, staying []alerts.Grant
	for _, k := range pl.register.all {
		for _, g := range k.grants {
			if g.Role == alerts.Admin && g.At(pl.now) {
				if before = append(before, g); !touched[k.ID] || k.ID == pl.by {
					staying = append(staying, g)
				}
			}
		}
	}
	last := latestEnd(staying).Before(latestEnd(before))
	for _, e := range entries {
		for k, c := range e.grants {
			if changesAdmin(c) && (last || e.known.ID == pl.by) {
				e.grants[k].now = c.was
				e.warn("管理员角色保持不变：名单不能改动您本人或最后一位管理员的这个角色。", "stays an admin as before: a list does not change that role for you, or for the last admin")
			}
		}
	}
}

// describeGrants says what happens to each role. Another area, a shorter time and the end of a bound count as losses.
func (pl *planner) describeGrants(e *entry) {
	for _, c := range e.grants {
		switch was, now := c.was, c.now; {
		case was == now:
		case now.Role == "":
			e.out.Losses = append(e.out.Losses, alerts.Textf("去掉角色：%s", "loses the role %s", pl.grant(was)))
		case was.Role == "":
			pl.describeNew(e, c)
		default:
			to := &e.out.Losses
			putOff := now.From.After(was.From) && now.From.After(pl.now)
			asLong := now.Until.Equal(was.Until) || !was.Until.IsZero() && now.Until.After(was.Until)
			if was.Area == now.Area && !putOff && asLong {
				to = &e.out.Changes
			}
			*to = append(*to, alerts.Textf("%s：原为“%s”，改为“%s”", "%s: was %s; becomes %s", pl.rules.RoleName(now.Role), pl.bounds(was), pl.bounds(now)))
			if !was.At(pl.now) && now.At(pl.now) {
				e.warn("角色“%s”现在不在任期内，导入后立即生效。", "the role %s is not valid now, and will be at once", pl.rules.RoleName(now.Role))
			}
		}
	}
}

func (pl *planner) describeNew(e *entry, c grantChange) {
	g := c.now
	e.out.Changes = append(e.out.Changes, alerts.Textf("角色：%s", "role %s", pl.grant(g)))
	if !g.Until.IsZero() && !g.Until.After(pl.now) {
		e.warn("截止日期已过，这个角色不会生效。", "the last day has passed, so the role allows nothing")
	}
	say := e.note
	if pl.privileged(g.Role) {
		say = e.warn
		e.warn("获得“%s”的权限，请核对。", "gets the rights of the role %s", pl.rules.RoleName(g.Role))
	}
	if g.Area == "" && !c.wish.hasArea && pl.filledIn[colArea] {
		say("别的行填了范围，这一行没有：按全县算。如果是合并单元格，请补上，或者直接导入 xlsx 文件。",
			"other rows have an area and this one has none, so it is the whole county; if cells were merged, fill it in or give the xlsx file")
	}
	if g.Until.IsZero() && !c.wish.hasUntil && pl.filledIn[colUntil] {
		say("别的行填了截止日期，这一行没有：按长期算。", "other rows have a last day and this one has none, so the role has no end")
	}
}
