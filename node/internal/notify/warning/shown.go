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
	books := r.current()
	if out.MaySend {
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
	v.Terms.Villages = nil
	if own := inAreaOf(who, entries); len(own) > 0 {
		v.Tally, v.MayChange = tally(own), one.open(now) && len(own) == len(entries)
		v.Conflict = r.shownConflict(one, own)
		for _, e := range own {
			v.Unread += len(r.unread(one.book, one.replies[e.id]))
		}
	}
	if d, called := one.dutyOf(who.Person); called {
		v.Mine = r.shownDuty(one, d)
	}
	home := cmp.Or(one.plan.around[r.bell.County.CurrentHome(who.Home)], one.plan.around[who.Station])
	return v, v.Tally != nil || v.Mine != nil || slices.ContainsFunc(entries, func(e entry) bool { return e.village == home })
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
	if !atDesk(who) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(entries), func(e entry) bool { return !e.inAreaOf(who) })
}

func tally(entries []entry) *api.WarningTally {
	in, townships := map[string]int{}, map[string]bool{}
	for _, e := range entries {
		in[e.state]++
		if e.Township != "" {
			townships[e.Township] = true
		}
	}
	return &api.WarningTally{
		Townships: len(townships), Villages: len(entries), Silent: in[silent], Nobody: in[nobody], Calling: in[calling], Answered: in[answered],
	}
}

func (r *Room) shownDuty(one roll, d duty) *api.WarningDuty {
	out := &api.WarningDuty{Answer: d.answer, Silent: names(d.silent)}
	if r.cfg.DutyNumber != "" && len(d.own) > 0 { // a box holds the numbers of its own people only
		out.Township = &api.WarningPerson{Name: "派出所值班室", Phone: r.cfg.DutyNumber, Role: alerts.Dispatcher}
	}
	for _, e := range d.own {
		v := api.DutyVillage{ID: e.id, Name: e.Name, Numbers: r.shownNumbers(one.book, e.id)}
		if r.showsDoors(one.book) {
			v.Doors = len(e.doors)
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
	return cmp.Or(c.Name, "已离开的人员")
}

// Roll returns the villages of a desk's area.
func (r *Room) Roll(who alerts.Subject, id string) (out api.WarningRoll, err error) {
	if !atDesk(who) {
		return out, notADesk()
	}
	b, err := r.find(id)
	if err != nil {
		return out, err
	}
	r.nameReplies()
	one := r.rollOf(b)
	out.Warning, _ = r.view(who, one)
	entries := inAreaOf(who, one.entries)
	slices.SortStableFunc(entries, func(a, b entry) int {
		return cmp.Or(slices.Index(states, a.state)-slices.Index(states, b.state), cmp.Compare(a.Township, b.Township))
	})
	alive := map[alerts.StationID]bool{}
	for _, s := range r.bell.County.Stations() {
		alive[s.ID] = s.Alive
	}
	out.Rows = make([]api.WarningRow, len(entries))
	for k, e := range entries {
		out.Rows[k] = r.row(one, e, alive)
		out.Rows[k].Ring = one.whomToRing(who.Person, e, out.Rows[k].People)
		out.Total = addUp(out.Total, out.Rows[k].Numbers)
	}
	waits := func(row api.WarningRow) bool {
		return slices.ContainsFunc(row.Replies, func(reply api.WarningReply) bool { return !reply.Read })
	}
	slices.SortStableFunc(out.Rows, func(a, b api.WarningRow) int { return trueFirst(waits(a), waits(b)) })
	return out, nil
}

func (r *Room) row(one roll, e entry, alive map[alerts.StationID]bool) api.WarningRow {
	row := api.WarningRow{
		Village: e.WarningVillage, State: e.state, Box: "none", SentToDoor: one.doors[e.id], Numbers: r.shownNumbers(one.book, e.id),
	}
	for _, s := range e.stations {
		row.Loudspeaker = row.Loudspeaker || one.wasTried(api.KioskPerson(s), ByLoudspeaker)
		switch up, hasBox := alive[s]; {
		case up:
			row.Box = "up"
		case hasBox && row.Box != "up":
			row.Box = "cut_off"
		}
	}
	if e.state == answered {
		row.Answer = &api.WarningAnswer{By: r.nameOf(e.answer.by), Way: e.answer.way, At: e.answer.at}
	}
	for _, p := range e.people {
		row.People = append(row.People, one.shownPerson(p, e.id))
	}
	for _, same := range r.repliesOf(one.book, e.id) {
		row.Replies = append(row.Replies, r.shownReply(one.book, same))
	}
	return row
}

func (r roll) shownPerson(p *person, village string) api.WarningPerson {
	h := r.history(p.id, r.wayFor(p.id))
	out := api.WarningPerson{Name: p.name, Phone: p.number, Role: p.role, Answer: r.answerOf(p.id, village), Tries: h.made}
	if h.last.number > 0 {
		out.Last, out.LastAt = cmp.Or(string(h.last.result), "begun"), h.last.at
	}
	uncalled := r.wayFor(p.id) == api.ByCall && (h.last.number == 0 || h.last.result == noWay)
	if uncalled && r.wasTried(p.id, api.BySMS) {
		out.Last = "texted"
	}
	return out
}

// whomToRing prefers who has answered, then who has picked up, then who has not been tried out. people are the village's.
func (r roll) whomToRing(asker alerts.PersonID, e entry, people []api.WarningPerson) *api.WarningPerson {
	worth := slices.DeleteFunc(slices.Clone(people), func(p api.WarningPerson) bool {
		return p.Phone == "" || p.Last == string(WrongNumber)
	})
	slices.SortStableFunc(worth, func(a, b api.WarningPerson) int {
		return cmp.Or(trueFirst(a.Answer == gotIt, b.Answer == gotIt), trueFirst(a.Answer != away, b.Answer != away),
			trueFirst(a.Last == string(NoKey), b.Last == string(NoKey)))
	})
	rungOut := func(p api.WarningPerson) bool {
		return e.state == silent && (p.Last == string(NoAnswer) || p.Last == string(Busy))
	}
	inVain := len(worth) == 0 || worth[0].Answer == away || rungOut(worth[0])
	township := r.plan.townships[e.Township]
	canRingTownship := len(township) > 0 && township[0].number != "" && !has(township, asker)
	if inVain && canRingTownship {
		return new(r.shownPerson(township[0], e.id))
	}
	if len(worth) == 0 {
		return nil
	}
	return &worth[0]
}

func addUp(t *api.WarningTotal, n *api.WarningNumbers) *api.WarningTotal {
	if n == nil {
		return t
	}
	t = cmp.Or(t, &api.WarningTotal{Oldest: n.At, Newest: n.At})
	t.Villages, t.ToMove, t.Moved, t.NeedHelp = t.Villages+1, t.ToMove+n.ToMove, t.Moved+n.Moved, t.NeedHelp+n.NeedHelp
	if n.At.Before(t.Oldest) {
		t.Oldest = n.At
	}
	if n.At.After(t.Newest) {
		t.Newest = n.At
	}
	return t
}
