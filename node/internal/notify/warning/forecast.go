package warning

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// Forecast says what a draft would do. id is empty for a new warning.
func (r *Room) Forecast(who alerts.Subject, id string, d api.WarningDraft) (api.WarningForecast, error) {
	var old *book
	if id != "" {
		var err error
		if old, err = r.findOpen(id); err != nil {
			return api.WarningForecast{}, err
		}
	}
	set, err := r.draft(who, old, d)
	if err != nil {
		return api.WarningForecast{}, err
	}
	f := forecast{load: newLoad(r.senders(), nil), resting: r.bell.People.Resting(r.bell.Now()), seen: map[alerts.PersonID]bool{}}
	f.Way, f.AsksAgain = wayOf(set.Terms), old != nil && set.Asked > old.Asked
	next := book{}
	if old != nil && !f.AsksAgain {
		next = *old
	}
	if old != nil && set.Round == old.Round {
		maps.Copy(f.tries, old.spent)
	} else {
		next.tries = nil
	}
	next.WarningSet = set
	f.checkLines(r.cfg.LineLacks(set.Terms))
	f.play(newRoll(&next, r.county(planKeptFor)))
	if old == nil {
		f.Like = r.like(who, set.Terms)
	}
	return f.WarningForecast, nil
}

type forecast struct {
	api.WarningForecast
	load
	resting func(alerts.PersonID) string
	seen    map[alerts.PersonID]bool
}

// checkLines counts the lines, or takes them out if they cannot say the warning.
func (f *forecast) checkLines(lacks error) {
	var mistake *alerts.Mistake
	for _, post := range f.senders.posts {
		w := f.senders.ways[post]
		switch {
		case w.LineCalls == 0:
		case errors.As(lacks, &mistake):
			if f.Way == api.ByCall {
				f.Lacks = &mistake.Text
			}
			w.LineCalls = 0
			f.senders.ways[post] = w
		case f.Way != byPage:
			f.Lines += int(w.Lines)
		}
	}
}

// play gives everybody his first try, the first person of each village before the others.
func (f *forecast) play(r roll) {
	for _, e := range r.entries {
		if e.state != answered {
			f.Villages++
		}
		if e.state == nobody && (f.Lines == 0 || !slices.ContainsFunc(e.people, func(p *person) bool { return p.reachable(api.ByCall) })) {
			f.Nobody = append(f.Nobody, e.WarningVillage)
		}
	}
	for rank, more := 0, true; more; rank++ {
		more = false
		for k, e := range r.entries {
			if e.state == answered || rank >= len(e.people) {
				continue
			}
			more = true
			if p := e.people[rank]; r.answerOf(p.id, e.id) == "" && !r.history(p.id, f.Way).usedUp() {
				f.try(k, e, p)
			}
		}
	}
	longest, modems := map[string]time.Duration{}, map[alerts.StationID]bool{}
	for by, takes := range f.busy {
		way := keyOf("", by.way).way
		longest[way] = max(longest[way], takes)
		if by.way == ByLine {
			longest[way] = max(longest[way], lineCall)
		} else {
			modems[by.station] = true
		}
	}
	if f.Way == api.BySMS {
		longest[api.ByCall] = max(longest[api.ByCall], longest[api.BySMS])
	}
	f.Modems, f.Seconds = len(modems), int(math.Ceil(cmp.Or(longest[api.ByCall], longest[api.BySMS]).Seconds()))
}

// try gives a person his first try, and notes why if nobody makes it.
func (f *forecast) try(k int, e entry, p *person) {
	if f.seen[p.id] {
		return
	}
	f.seen[p.id] = true
	f.People++
	if f.Way == api.ByCall {
		f.give(k, p, api.BySMS)
	}
	why := ""
	if f.Way != api.ByCall && f.resting(p.id) != "" {
		why = string(resting)
	} else if f.Way != byPage {
		why = f.give(k, p, f.Way)
	}
	if why != "" {
		f.Unreached = append(f.Unreached, api.WarningMiss{Name: p.name, Village: e.Name, Why: why})
	}
}

// give hands a try to the first sender that has budget left, or returns why there is none.
func (f *forecast) give(k int, p *person, way string) (whyNot string) {
	order := f.senders.order(k, p, way)
	by, ok := f.senderOf(order)
	ok = ok && p.reachable(way)
	if f.Way == api.BySMS && p.reachable(api.ByCall) && (!ok || f.busy[by] >= TextWithin) {
		if line, can := f.senderOf(f.senders.shared(k, ByLine)); can {
			by, ok = line, true
		}
	}
	switch {
	case ok:
		f.add(by)
		return ""
	case !p.reachable(way):
		return "no_number"
	case len(order) == 0:
		return string(noWay)
	}
	return "budget"
}
