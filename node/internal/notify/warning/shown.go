package warning

import (
	"cmp"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// List returns the warnings that concern somebody.
func (r *Room) List(who alerts.Subject) api.WarningList {
	out := api.WarningList{Warnings: []api.WarningView{}, MaySend: atDesk(who)}
	if out.MaySend || slices.Contains(who.Roles, alerts.Admin) {
		out.Older = r.bell.County.OlderStations(alerts.FormatWarnings)
	}
	if slices.Contains(who.Roles, alerts.Admin) {
		out.Recorded = r.recorded()
	}
	books := r.current()
	if out.MaySend || audits(who) {
		out.Plain = r.plain()
		books = r.all()
	}
	for _, b := range books {
		if v, concerns := r.view(who, r.rollOf(b)); concerns {
			out.Warnings = append(out.Warnings, v)
		}
	}
	return out
}

func (r *Room) viewOf(who alerts.Subject, id string) (api.WarningView, error) {
	b, err := r.find(id)
	if err != nil {
		return api.WarningView{}, err
	}
	v, _ := r.view(who, r.rollOf(b))
	return v, nil
}

// view returns a warning as somebody may see it, and whether it is for his village, his desk or himself.
func (r *Room) view(who alerts.Subject, one roll) (v api.WarningView, concerns bool) {
	now, entries := r.bell.Now(), one.entries
	v = api.WarningView{
		ID: one.Warning, Version: one.Version, Asked: one.Asked, Terms: one.Terms, State: one.state(now), IssuedAt: one.issuedAt,
		ChangedAt: one.changedAt, Provisional: one.pending[one.Version] != nil,
	}
	v.Terms.Villages, v.Held = nil, one.held && one.open(now)
	if own := inAreaOf(who, entries); len(own) > 0 && audits(who) {
		v.Tally = tally(own)
	} else if len(own) > 0 {
		v.Tally, v.MayChange = tally(own), one.open(now) && len(own) == len(entries)
		v.Conflict = r.shownConflict(one, own)
		if !r.erased(one.book, one.Voice) {
			v.Voice = one.Voice
		}
		for _, e := range own {
			v.Unread += len(r.unread(one.book, one.replies[e.id]))
			if n, ok := one.numbers[e.id]; ok {
				v.NeedHelp += n.NeedHelp
			}
		}
	}
	if d, called := one.dutyOf(who.Person); called {
		v.Mine = r.shownDuty(one, d)
	}
	home := cmp.Or(one.plan.around[r.bell.County.CurrentHome(who.Home)], one.plan.around[who.Station])
	concerns = v.Tally != nil || v.Mine != nil || slices.ContainsFunc(entries, func(e entry) bool { return e.village == home })
	gone := inAreaOf(who, one.out)
	if len(gone) > 0 { // the file still has them
		v.Tally = cmp.Or(v.Tally, tally(nil))
	}
	if concerns {
		return v, true
	}
	for _, e := range slices.Concat(gone, one.justOut(now)) {
		if e.village == home || has(e.people, who.Person) || len(gone) > 0 {
			v.State, v.ChangedAt = "ended", one.left[e.id].At
			return v, true
		}
	}
	return v, false
}

func (r *Room) shownConflict(one roll, own []entry) *api.WarningConflict {
	c := one.conflict
	if c == nil {
		return nil
	}
	set := setOf(c.lost)
	out := &api.WarningConflict{By: r.nameOf(c.lost.Actor), Terms: set.Terms, Ended: set.Ended, WonBy: r.nameOf(c.won.Actor), WonAt: c.won.At}
	out.Terms.Villages = nil
	won := setOf(one.event)
	for _, id := range widened(*won, one.added).Terms.Villages[len(won.Terms.Villages):] {
		out.Added = append(out.Added, one.plan.village(id).Name)
	}
	for _, e := range own {
		if one.misled[e.id] && e.state != answered {
			out.Heard = append(out.Heard, e.Name)
		}
	}
	return out
}

func inAreaOf(who alerts.Subject, entries []entry) []entry {
	if !atDesk(who) && !audits(who) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(entries), func(e entry) bool { return !e.inAreaOf(who) && (atDesk(who) || !audits(who.Within(e.place))) })
}

func tally(entries []entry) *api.WarningTally {
	in, townships, lacksWords := map[string]int{}, map[string]bool{}, 0
	for _, e := range entries {
		in[e.state]++
		if e.lacksWords {
			lacksWords++
		}
		if e.Township != "" {
			townships[e.Township] = true
		}
	}
	return &api.WarningTally{
		Townships: len(townships), Villages: len(entries), Silent: in[silent], Nobody: in[nobody], Calling: in[calling], Answered: in[answered],
		LacksWords: lacksWords,
	}
}

func (r *Room) shownDuty(one roll, d duty) *api.WarningDuty {
	out := &api.WarningDuty{Answer: d.answer, LacksWords: d.lacksWords && d.answer == gotIt, Silent: names(d.silent)}
	if r.cfg.DutyNumber != nil && r.cfg.DutyNumber() != "" && len(d.own) > 0 { // a box holds the numbers of its own people only
		out.Township = &api.WarningPerson{Name: "派出所值班室", Phone: r.cfg.DutyNumber(), Role: alerts.Dispatcher}
	}
	for _, e := range d.own {
		v := api.DutyVillage{ID: e.id, Name: e.Name, Numbers: r.shownNumbers(one.book, e.id)}
		if r.showsDoors(one.book) {
			v.Doors, v.LacksDoors = len(e.doors), e.lacksDoors
		}
		out.Villages = append(out.Villages, v)
		if of := one.plan.townships[e.Township]; len(of) > 0 && of[0].number != "" {
			out.Township = &api.WarningPerson{Name: of[0].name, Phone: of[0].number, Role: of[0].role}
		}
	}
	return out
}

func (r *Room) shownNumbers(b *book, village string) *api.WarningNumbers {
	n, ok := b.numbers[village]
	if !ok {
		return nil
	}
	return &api.WarningNumbers{
		ToMove: n.ToMove, Moved: n.Moved, NeedHelp: n.NeedHelp, At: time.UnixMilli(n.Order).UTC(), By: r.nameOf(n.by), Provisional: n.provisional,
	}
}

func (r *Room) nameOf(id alerts.PersonID) string {
	c, _ := r.bell.People.Contact(id)
	if p, ok := r.bell.People.Person(id); ok {
		return cmp.Or(c.Name, p.Name)
	}
	return cmp.Or(c.Name, "已离开的人员 "+string(id)) // the name is erased, and the audit has the id
}
