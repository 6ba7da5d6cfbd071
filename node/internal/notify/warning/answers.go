package warning

import (
	"context"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// maxChanges limits how often a person's answers or numbers for one warning are taken: each is in every station's memory.
const maxChanges = 500

// Answer records a person's own answer, or a desk's by hand. way is how an own answer came. Saying the same again changes nothing.
func (r *Room) Answer(ctx context.Context, who alerts.Subject, id string, a api.WarningAnswerRequest, way string) (api.WarningView, error) {
	b, err := r.findOpen(id)
	if err != nil {
		return api.WarningView{}, err
	}
	if a.Version < b.Asked {
		return api.WarningView{}, changedMeanwhile()
	}
	one := r.rollOf(b)
	body := &alerts.WarningAnswered{Warning: id, Version: min(a.Version, b.Version), Answer: a.Answer, Way: way, Earlier: b.answers[who.Person]}
	known := false
	if a.Answer == reached || a.Answer == sentToDoor {
		e, ok := one.entry(a.Village)
		if !ok || !e.inAreaOf(who) {
			return api.WarningView{}, notYours("这个村不在这条预警里，或不在您的辖区")
		}
		body.Villages, body.Way, known = []string{e.id}, byDesk, e.settled()
	} else {
		d, called := one.dutyOf(who.Person)
		if !called && !b.hasRung(who.Person) { // else his township's villages have answered meanwhile
			return api.WarningView{}, notCalled()
		}
		bringsWords := d.lacksWords && carriesWords(way) && body.Version > b.contacts[who.Person].words
		body.Villages, body.Told, known = ids(d.own), ids(d.silent), !called || d.answer == a.Answer && !bringsWords
	}
	if known {
		return r.viewOf(who, id)
	}
	return r.add(ctx, who, b, body)
}

func ids(entries []entry) (out []string) {
	for _, e := range entries {
		out = append(out, e.id)
	}
	return out
}

func notCalled() error {
	return problem(http.StatusForbidden, "forbidden", "this is for the village's cadres and grid leaders", "tell one of them, or the township",
		"这件事要由本村的村干部或网格长来做。请告诉他们，或打给乡镇")
}

func (r *Room) add(ctx context.Context, who alerts.Subject, b *book, fact alerts.Body) (api.WarningView, error) {
	if b.facts[who.Person] >= maxChanges && !atDesk(who) {
		return api.WarningView{}, problem(http.StatusForbidden, "forbidden", "you have changed your answer or numbers too often", "tell the township's desk",
			"您改的次数太多了。请打电话告诉乡镇，由值班台记下")
	}
	return r.submit(ctx, who, fact, b.pending[b.worded]...)
}

func (r roll) entry(village string) (entry, bool) {
	if k := slices.IndexFunc(r.entries, func(e entry) bool { return e.id == village || e.ID == village }); k >= 0 {
		return r.entries[k], true
	}
	return entry{}, false
}

// AnswerByPhone records 收到 or 我不在村里 from a push, a text or a key.
func (r *Room) AnswerByPhone(ctx context.Context, who alerts.PersonID, id string, version uint64, here bool, way string) error {
	a := api.WarningAnswerRequest{Version: version, Answer: away}
	if here {
		a.Answer = gotIt
	}
	_, err := r.Answer(ctx, r.bell.Listener(who).Subject, id, a, way)
	return err
}

// HomeOf returns the name and place of the village for which a person is responsible, else of his home. The place may be nil.
func (r *Room) HomeOf(who alerts.PersonID) api.StationInfo {
	p := r.county(planKeptFor)
	if k := slices.IndexFunc(p.all, func(v *village) bool { return v.Place != nil && has(v.people, who) }); k >= 0 {
		return api.StationInfo{Name: p.all[k].Name, Place: p.all[k].Place}
	}
	home := r.bell.Listener(who).Home
	if k := slices.IndexFunc(p.listed, func(s alerts.ListedStation) bool { return s.ID == home }); k >= 0 {
		return api.StationInfo{Name: p.listed[k].Name, Place: p.listed[k].Place}
	}
	return api.StationInfo{}
}

// hasRung reports whether a person may have had a text or call with the present words.
func (b *book) hasRung(who alerts.PersonID) bool {
	return slices.ContainsFunc([]string{api.BySMS, api.ByCall}, func(way string) bool {
		last := b.history(who, way).last
		return b.wasTried(who, way) || last.number > 0 && last.result == begun
	})
}

// Count records a village's three numbers, from one of its responsible people or from a desk. They may follow the end.
// A village that gives numbers is awake, so they are its answer too.
func (r *Room) Count(ctx context.Context, who alerts.Subject, id string, n api.WarningNumbersRequest) (api.WarningView, error) {
	b, err := r.find(id)
	if err != nil {
		return api.WarningView{}, err
	}
	e, ok := r.rollOf(b).entry(n.Village)
	if !ok || !has(e.people, who.Person) && !e.inAreaOf(who) {
		return api.WarningView{}, notCalled()
	}
	given := r.bell.Now().Add(-time.Duration(n.Waited) * time.Second)
	body := &alerts.WarningCounted{Warning: id, Village: e.id, ToMove: n.ToMove, Moved: n.Moved, NeedHelp: n.NeedHelp, Order: given.UnixMilli()}
	if had, ok := b.numbers[e.id]; ok && (n.Waited == 0 || had.by == who.Person) {
		body.Order = max(body.Order, had.Order+1)
	}
	v, err := r.add(ctx, who, b, body)
	if err != nil || e.state == answered || n.Waited > 0 || !b.open(r.bell.Now()) {
		return v, err
	}
	answer := api.WarningAnswerRequest{Version: b.Version, Answer: reached, Village: e.id}
	if has(e.people, who.Person) {
		answer.Answer = gotIt
	}
	return r.Answer(ctx, who, id, answer, byPage)
}
