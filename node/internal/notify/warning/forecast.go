package warning

import (
	"cmp"
	"errors"
	"maps"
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
	f := forecast{
		senders: r.senders(), resting: r.bell.People.Resting(r.bell.Now()),
		tries: map[sender]int{}, busy: map[sender]time.Duration{}, seen: map[alerts.PersonID]bool{},
	}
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
	return f.WarningForecast, nil
}

type forecast struct {
	api.WarningForecast
	senders senders
	resting func(alerts.PersonID) string
	tries   map[sender]int
	busy    map[sender]time.Duration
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
	for _, e := range r.entries {
		if e.state != answered {
			f.Villages++
		}
		if e.state == nobody {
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
	if !p.reachable(way) {
		return "no_number"
	}
	whyNot = string(noWay)
	for _, s := range f.senders.order(k, p, way) {
		if f.tries[s] < f.senders.budget(s) {
			f.tries[s]++
			f.busy[s] += f.takes(s)
			return ""
		}
		whyNot = "budget"
	}
	return whyNot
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
