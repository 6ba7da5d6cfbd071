package warning

import (
	"cmp"
	"slices"
	"strings"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// audits reports whether somebody reads rolls as an auditor at a post or centre, without a desk.
func audits(who alerts.Subject) bool {
	return who.Kind.Trusted() && who.Has(alerts.Auditor) && !atDesk(who)
}

// Roll returns the villages of a desk's or an auditor's area.
func (r *Room) Roll(who alerts.Subject, id string) (out api.WarningRoll, err error) {
	if !atDesk(who) && !audits(who) {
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
	if out.Warning.Tally != nil {
		out.Changes = r.changes(who, one)
	}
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
		if audits(who) {
			out.Rows[k].People, out.Rows[k].Ring, out.Rows[k].Replies = nil, nil, nil
		}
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
		Village: e.WarningVillage, State: e.state, LacksWords: e.lacksWords, Box: "none", SentToDoor: one.doors[e.id],
		Numbers: r.shownNumbers(one.book, e.id),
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
		row.Answer = &api.WarningAnswer{By: r.nameOf(e.answer.by), Way: strings.Replace(e.answer.way, ByVoice, api.ByCall, 1), At: e.answer.at}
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
	if h.last.number > 0 && h.last.result != again {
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
			trueFirst(a.Last == string(Heard), b.Last == string(Heard)), trueFirst(a.Last == string(NoKey), b.Last == string(NoKey)))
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
