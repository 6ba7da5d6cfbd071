package warning

import (
	"cmp"
	"errors"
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
	ev := events{pending: []*alerts.Event{{At: r.bell.Now(), Body: set}}}
	if old != nil {
		ev = events{old.events.recorded, slices.Concat(old.events.pending, ev.pending)}
	}
	next := fold(&ev, r.mayTry)
	f := r.forecastOf(next)
	f.AsksAgain, f.Like = old != nil && set.Asked > old.Asked, r.like(who, set)
	if set.Voice.Seconds == 0 && !r.plain() {
		next.Voice.Seconds = usualVoice
		if with := r.forecastOf(next); 2*with.Words < f.Words || len(with.Wordless) < len(f.Wordless) {
			f.WithVoice = with.Words
		}
	}
	return f, nil
}

// forecastOf tries the villages of the graver warnings, then those of a book, and then its other people.
func (r *Room) forecastOf(b *book) api.WarningForecast {
	queues := map[sender][]span{}
	for _, other := range r.openRolls() {
		if other.Warning != b.Warning && GraverFirst(other.Terms, b.Terms) < 0 {
			r.tryVillages(other, queues)
		}
	}
	return r.tryVillages(newRoll(b, r.county(planKeptFor)), queues).tryPeople()
}

type forecast struct {
	api.WarningForecast
	load
	resting func(alerts.PersonID) string
	given   map[tryKey]span
	modems  map[alerts.StationID]bool
}

// seconds returns 0 for never.
func seconds(d time.Duration) int { return int(math.Ceil((d % never).Seconds())) }

// checkWays counts the lines, or takes them out if they cannot say the warning.
func (f *forecast) checkWays(lacks error) {
	var mistake *alerts.Mistake
	for id, w := range f.senders.ways {
		switch {
		case w.LineCalls == 0 || !slices.Contains(f.senders.posts, id):
		case f.of.Voice.Seconds == 0 && errors.As(lacks, &mistake):
			if f.Way == api.ByCall {
				f.Lacks = &mistake.Text
			}
			w.LineCalls = 0
		case f.Way != byPage:
			f.Lines += int(w.Lines)
		}
		w.Texts = cmp.Or(w.Texts, w.CardDay) // a card that is spent for this hour sends in the next
		f.senders.ways[id] = w
	}
}

// tryVillages gives one text and one call to each village that has yet to answer, or lacks the words.
func (r *Room) tryVillages(of roll, queues map[sender][]span) *forecast {
	f := &forecast{load: newLoad(r.senders(), of), resting: r.bell.People.Resting(r.bell.Now()), given: map[tryKey]span{}}
	f.Way, f.queues, f.cards, f.modems = wayOf(of.Terms), queues, true, map[alerts.StationID]bool{}
	f.checkWays(r.cfg.LineLacks(of.Terms))
	for k, e := range of.entries {
		if e.settled() {
			continue
		}
		f.Villages++
		if e.state == nobody && (f.Lines == 0 || !slices.ContainsFunc(e.people, func(p *person) bool { return p.reachable(api.ByCall) })) {
			f.Nobody = append(f.Nobody, e.WarningVillage)
		} else if people := f.owed(e); f.Way != byPage && len(people) > 0 {
			first, words := f.try(k, e, people)
			f.Called, f.Words = max(f.Called, seconds(first.to)), max(f.Words, seconds(words))
			if words == never {
				f.Wordless = append(f.Wordless, e.WarningVillage)
			}
		}
	}
	return f
}

// owed returns a village's people who have tries to come: of one that has answered, those who did.
func (f *forecast) owed(e entry) []*person {
	return slices.DeleteFunc(slices.Clone(e.people), func(p *person) bool {
		asked := e.state != answered && f.of.answerOf(p.id, e.id) == "" && !f.of.history(p.id, f.Way).usedUp()
		return !asked && (e.settled() || !f.of.lacksWords(p.id, e.id))
	})
}

// tryPeople gives everybody his first try, and notes why if nobody makes it.
func (f *forecast) tryPeople() api.WarningForecast {
	seen, byText := map[alerts.PersonID]bool{}, 0
	for k, e := range f.of.entries {
		for _, p := range slices.DeleteFunc(f.owed(e), func(p *person) bool { return seen[p.id] }) {
			seen[p.id] = true
			first, words := f.try(k, e, []*person{p})
			f.Seconds, byText = max(f.Seconds, seconds(max(first.from, first.to-first.from))), max(byText, seconds(words))
			if first.whyNot != "" {
				f.Unreached = append(f.Unreached, api.WarningMiss{Name: p.name, Village: e.Name, Why: first.whyNot})
			}
		}
	}
	f.People, f.Modems, f.Seconds = len(seen), len(f.modems), cmp.Or(f.Seconds, byText)
	return f.WarningForecast
}

// try returns the first try by the warning's strongest way for one of some people, and when he has the words.
func (f *forecast) try(k int, e entry, people []*person) (first span, words time.Duration) {
	text, rings := f.give(k, people, api.BySMS), f.Way == api.ByCall
	if enough := !rings && text.from < TextWithin; enough || e.state == answered && f.of.Voice.Seconds == 0 {
		return text, text.to
	}
	first, words = f.give(k, people, api.ByCall), text.to
	if first.by.way == ByLine && f.of.Voice.Seconds > 0 {
		words = min(words, first.to)
	}
	if !rings && text.to <= first.to {
		first = text
	}
	return first, words
}

// give makes the first try of the first person whom a way reaches, unless he has had it and what it carries.
func (f *forecast) give(k int, people []*person, way string) span {
	rests := func(p *person) bool { return f.Way != api.ByCall && f.resting(p.id) != "" }
	at := slices.IndexFunc(people, func(p *person) bool { return p.reachable(way) && !rests(p) })
	switch {
	case at < 0 && rests(people[0]):
		return notMade(string(resting))
	case f.Way == byPage:
		return span{}
	case at < 0:
		return notMade("no_number")
	}
	key, order := tryKey{people[at].id, way}, f.senders.order(k, people[at], way)
	if way == api.ByCall && f.Way != way {
		order = f.senders.shared(k, ByLine)
	}
	switch h := f.of.history(key.person, way); {
	case f.given[key] != span{}:
	case h.made == 0, way == api.ByCall && f.of.Voice.Seconds > 0: // his next call plays the recording
		f.given[key] = f.add(order)
	default:
		f.given[key] = span{by: h.last.by}
	}
	if by := f.given[key].by; by.way == way && f.given[key].whyNot == "" { // not a line
		f.modems[by.station] = true
	}
	return f.given[key]
}
