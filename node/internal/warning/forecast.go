package warning

import (
	"errors"
	"math"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// How long a try takes its line or modem, on average.
const (
	lineCall  = 28 * time.Second
	modemCall = 40 * time.Second
	modemText = 12 * time.Second // of two parts
	// platformSpeed is how many texts a text platform takes while a modem sends one.
	platformSpeed = 50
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
	f := forecast{senders: r.senders(), tries: map[sender]int{}, seen: map[alerts.PersonID]bool{}, resting: r.bell.People.Resting(r.bell.Now())}
	f.Way, f.AsksAgain = wayOf(set.Terms), old != nil && set.Asked > old.Asked
	next := book{WarningSet: set}
	if old != nil && !f.AsksAgain {
		next = *old
		next.WarningSet = set
		for of, tries := range old.spent {
			f.tries[of] = tries
		}
	}
	f.checkLines(r.cfg.LineLacks(set.Terms))
	f.play(newRoll(&next, r.county(planKeptFor)))
	return f.WarningForecast, nil
}

type forecast struct {
	api.WarningForecast
	senders senders
	resting func(alerts.PersonID) string
	tries   map[sender]int
	seen    map[alerts.PersonID]bool
}

// checkLines counts the lines, or takes them out if they cannot say the warning.
func (f *forecast) checkLines(lacks error) {
	var mistake *alerts.Mistake
	for _, post := range f.senders.posts {
		w := f.senders.ways[post]
		switch {
		case f.Way != api.ByCall || w.LineCalls == 0:
		case errors.As(lacks, &mistake):
			f.Lacks, w.LineCalls = &mistake.Text, 0
			f.senders.ways[post] = w
		default:
			f.Lines += int(w.Lines)
		}
	}
}

// play gives everybody his first try, the first person of each village before the others.
func (f *forecast) play(r roll) {
	entries, busy := r.entries, map[sender]time.Duration{}
	for _, e := range entries {
		if e.state != answered {
			f.Villages++
		}
		if e.state == nobody {
			f.Nobody = append(f.Nobody, e.WarningVillage)
		}
	}
	for rank, more := 0, true; more; rank++ {
		more = false
		for k, e := range entries {
			if e.state == answered || rank >= len(e.people) {
				continue
			}
			more = true
			if by, ok := f.try(k, e, e.people[rank]); ok {
				busy[by] += f.takes(by)
			}
		}
	}
	for by, takes := range busy {
		f.Seconds = max(f.Seconds, int(math.Ceil(max(takes, f.least(by)).Seconds())))
		if by.way != ByLine {
			f.Modems++
		}
	}
}

// try returns who tries a person, and notes why if nobody does.
func (f *forecast) try(k int, e entry, p *person) (by sender, ok bool) {
	if f.seen[p.id] {
		return by, false
	}
	f.seen[p.id] = true
	f.People++
	why := string(noWay)
	switch {
	case f.Way != api.ByCall && f.resting(p.id) != "":
		why = string(resting)
	case f.Way == byPage:
		return by, false
	case !p.reachable(f.Way):
		why = "no_number"
	default:
		for _, s := range f.senders.order(k, p, f.Way) {
			if f.tries[s] < f.senders.budget(s) {
				f.tries[s]++
				return s, true
			}
			why = "budget"
		}
	}
	f.Unreached = append(f.Unreached, api.WarningMiss{Name: p.name, Village: e.Name, Why: why})
	return by, false
}

// takes returns by how much one more try delays a sender's last.
func (f *forecast) takes(by sender) time.Duration {
	switch w := f.senders.ways[by.station]; {
	case by.way == ByLine:
		return lineCall / time.Duration(max(w.Lines, 1))
	case by.way == api.ByCall:
		return modemCall
	case w.Platform:
		return modemText / platformSpeed
	}
	return modemText
}

func (f *forecast) least(by sender) time.Duration {
	if by.way == ByLine {
		return lineCall
	}
	return 0
}
