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
	body := &alerts.WarningAnswered{Warning: id, Version: b.Asked, Answer: a.Answer, Way: way, Earlier: b.answers[who.Person]}
	known := false
	if a.Answer == reached || a.Answer == sentToDoor {
		e, ok := one.entry(a.Village)
		if !ok || !e.inAreaOf(who) {
			return api.WarningView{}, notYours("这个村不在这条预警里，或不在您的辖区")
		}
		body.Villages, body.Way, known = []string{e.id}, byDesk, e.state == answered
	} else {
		d, called := one.dutyOf(who.Person)
		if !called && !b.hasRung(who.Person) { // else his township's villages have answered meanwhile
			return api.WarningView{}, notCalled()
		}
		body.Villages, body.Told, known = ids(d.own), ids(d.silent), !called || d.answer == a.Answer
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

// TriedAt returns the open warnings about which a telephone's people were texted or called: those that they have not answered, if
// there are any.
func (r *Room) TriedAt(telephone func(alerts.PersonID) bool) (out []Try) {
	var rest []Try
	for _, b := range r.current() {
		one := r.rollOf(b)
		for _, p := range one.plan.people {
			if !b.hasRung(p.id) || !b.open(r.bell.Now()) || !telephone(p.id) {
				continue
			}
			d, called := one.dutyOf(p.id)
			t := Try{Warning: b.Warning, Version: b.Version, Terms: b.Terms, Person: p.id, ForTownship: len(d.own) == 0}
			if called && d.answer == "" {
				out = append(out, t)
			} else if called {
				rest = append(rest, t)
			}
		}
	}
	if len(out) == 0 {
		return rest
	}
	return out
}

// hasRung reports whether a person may have had a text or call since everybody was asked.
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

// showsDoors reports whether a warning opens the lifeline households to their villages' responsible people.
func (r *Room) showsDoors(b *book) bool {
	return b.Terms.Move && !b.Terms.Drill && b.open(r.bell.Now())
}

// Doors returns a village's lifeline households to one of its responsible people, once each reading is on file.
func (r *Room) Doors(ctx context.Context, who alerts.Subject, id, village string) ([]api.WarningDoor, error) {
	b, err := r.findOpen(id)
	if err != nil {
		return nil, err
	}
	e, ok := newRoll(b, r.county(0)).entry(village)
	if !ok || !has(e.people, who.Person) {
		return nil, notCalled()
	}
	if !r.showsDoors(b) {
		return nil, problem(http.StatusForbidden, "forbidden", "households are shown only during a real warning to move", "", "只有真的要转移时，才能看要上门的人家")
	}
	out := []api.WarningDoor{}
	for _, household := range e.doors {
		if err := r.cfg.Reads.RecordRead(ctx, who, alerts.EntryRead{Person: household, Why: alerts.ReadWarning}); err != nil {
			return nil, err
		}
		c, _ := r.bell.People.Contact(household)
		out = append(out, api.WarningDoor{ID: household, Name: c.Name, Address: c.Lifeline(), Phone: c.Phone})
	}
	return out, nil
}
