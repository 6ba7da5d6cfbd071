package changes

import (
	"cmp"
	"slices"
	"strings"

	"hivemesh/alerts"
)

// private reports whether a step is somebody's own affair: a password, quiet hours, signing out. Listing those would show who
// is active when.
func (h *History) private(s step) bool {
	switch b := s.Event.Body.(type) {
	case *alerts.AccessEnded:
		return !b.Whole() && len(b.Roles) == 0 && (s.Event.Actor == b.Person || s.Event.Actor == "")
	case *alerts.RegisterSet:
		_, noted := h.people.Edit(b.Station, b.Version)
		before, _ := s.previous.(*alerts.RegisterSet)
		return !noted && before != nil && before.Register == b.Register
	}
	return false
}

// author returns who made a change. The station records a push address in its own name, since its maker need not be an admin.
func (h *History) author(s step) alerts.PersonID {
	if b, ok := s.Event.Body.(*alerts.RegisterSet); ok && s.Event.Actor == "" {
		if edit, _ := h.people.Edit(b.Station, b.Version); len(edit.People) == 1 {
			return edit.People[0].PushBy
		}
	}
	if s.Event.Kind == alerts.KindStationExpelled {
		_, admin := retirementOf(s.Event)
		return admin
	}
	return s.Event.Actor
}

// among reports whether a change of people is known to concern one of the homes.
func (h *History) among(homes func(alerts.StationID) bool, s step) bool {
	switch b := s.Event.Body.(type) {
	case *alerts.RegisterSet:
		return homes(h.county.CurrentHome(b.Station))
	case *alerts.AccessEnded:
		p, known := h.people.Person(b.Person)
		return known && homes(h.county.CurrentHome(p.Home))
	}
	return false
}

// describeRegisters says what versions of registers changed: the totals first, if not everybody is named below.
func (h *History) describeRegisters(batch []step, stations stationNames) []alerts.Text {
	var total alerts.RegisterEdit
	var staff, public []alerts.Text
	homes := map[alerts.StationID]bool{}
	for _, s := range slices.Backward(batch) {
		set := s.Event.Body.(*alerts.RegisterSet)
		homes[set.Station] = true
		edit, noted := h.people.Edit(set.Station, set.Version)
		if !noted {
			public = append(public, alerts.Textf("%s：人员有更改，详情没有保存", "%s: people were changed; the details were not kept", stations.of(set.Station)))
		}
		total.Added, total.Changed, total.Removed = total.Added+edit.Added, total.Changed+edit.Changed, total.Removed+edit.Removed
		for _, p := range edit.People {
			line := alerts.Textf("%s（%s）：%s", "%s (%s): %s", h.personName(p.ID), stations.of(set.Station), h.describePerson(p))
			if alerts.PublicSide(slices.Concat(p.Gained, p.Lost)) {
				public = append(public, line)
			} else {
				staff = append(staff, line)
			}
		}
	}
	lines := append(staff, public...)
	if total.Added+total.Changed+total.Removed < 2 {
		return lines
	}
	sum := alerts.Textf("新增 %d 人，更改 %d 人，删除或调出 %d 人，涉及 %d 个村或站点", "%d added, %d changed, %d deleted or moved out, in %d villages or stations",
		total.Added, total.Changed, total.Removed, len(homes))
	if len(lines) >= maxLines { // the totals count the rest
		lines = lines[:maxLines-1]
	}
	return append([]alerts.Text{sum}, lines...)
}

func (h *History) describePerson(p alerts.PersonEdit) alerts.Text {
	switch {
	case p.Added:
		return alerts.Textf("新增或调入，角色为%s", "added or moved in, as %s", h.roleNames(p.Gained))
	case p.Removed:
		return alerts.Textf("删除或调出", "deleted or moved out")
	}
	var parts []alerts.Text
	for _, part := range []struct {
		changed bool
		text    alerts.Text
	}{
		{len(p.Gained) > 0, alerts.Textf("增加角色%s", "gained %s", h.roleNames(p.Gained))},
		{len(p.Lost) > 0, alerts.Textf("去掉角色%s", "lost %s", h.roleNames(p.Lost))},
		{p.Bounds, alerts.Textf("改了范围或期限", "area or days changed")},
		{p.Name, alerts.Textf("改了姓名", "name changed")},
		{p.Phone, alerts.Textf("改了电话或求助电话", "telephone or lifeline changed")},
		{p.PushBy != "", alerts.Textf("%s为其添加了推送地址", "%s added a push address", h.personName(p.PushBy))},
		{p.Skills, alerts.Textf("改了技能", "skills changed")},
	} {
		if part.changed {
			parts = append(parts, part.text)
		}
	}
	return join(parts, "，")
}

func (h *History) describeEnding(b *alerts.AccessEnded) alerts.Text {
	who := h.personName(b.Person)
	switch {
	case b.Whole():
		return alerts.Textf("%s：停用", "%s: access ended", who)
	case len(b.Roles) > 0:
		return alerts.Textf("%s：停用角色%s", "%s: ended as %s", who, h.roleNames(b.Roles))
	case b.Device != "":
		return alerts.Textf("%s：停用一台设备", "%s: one device ended", who)
	}
	return alerts.Textf("%s：在所有设备上退出登录", "%s: signed out everywhere", who)
}

func (h *History) personName(id alerts.PersonID) alerts.Text {
	c, _ := h.people.Contact(id)
	return alerts.Text{Zh: cmp.Or(c.Name, "已删除的人员"), En: cmp.Or(c.Name, "a deleted person")}
}

func (h *History) roleNames(roles []alerts.Role) alerts.Text {
	names := make([]alerts.Text, len(roles))
	for k, role := range roles {
		names[k] = h.county.Rules().RoleName(role)
	}
	return join(names, "、")
}

// join lists texts, in English with commas.
func join(parts []alerts.Text, zhSeparator string) alerts.Text {
	var zh, en []string
	for _, p := range parts {
		zh, en = append(zh, p.Zh), append(en, p.En)
	}
	return alerts.Text{Zh: strings.Join(zh, zhSeparator), En: strings.Join(en, ", ")}
}
