package warning

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/google/uuid"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/incident/submit"
)

// maxDuration is how far ahead a warning may expire: one that is forgotten must leave the kiosks.
const maxDuration = 7 * 24 * time.Hour

func problem(status int, code, en, do, zh string) *api.Problem {
	return api.NewProblem(status, code, en, do).InChinese(zh)
}

func notADesk() error {
	return problem(http.StatusForbidden, "forbidden", "this is for the desk of a police post or centre", "sign in there as a dispatcher or centre",
		"这件事要由中心或派出所的值班台来做")
}

func notYours(zh string) error {
	return problem(http.StatusForbidden, "forbidden", "the village is not in your area", "ask its township or the county's centre", zh)
}

func invalid(field, en, zh string) error {
	return problem(http.StatusUnprocessableEntity, "invalid", en, "correct the field that is named", zh).At("body." + field)
}

func changedMeanwhile() error {
	return api.NewProblem(http.StatusConflict, "warning_changed", "the warning has changed since that version", "read it again, then try again")
}

// plain reports whether warnings must keep to what stations before alerts.FormatOrders know.
func (r *Room) plain() bool { return !r.bell.County.Understands(alerts.FormatOrders) }

// find returns a warning that is kept.
func (r *Room) find(id string) (*book, error) {
	if b := r.read()[id]; b != nil && r.bell.Now().Sub(b.end()) <= alerts.WarningKeptFor {
		return b, nil
	}
	return nil, api.NewProblem(http.StatusNotFound, "unknown_warning", "this station has no such warning", "take an id of GET /v1/warnings").At("path.id")
}

func (r *Room) findOpen(id string) (*book, error) {
	b, err := r.find(id)
	if err == nil && !b.open(r.bell.Now()) {
		return nil, api.NewProblem(http.StatusConflict, "warning_over", "the warning has ended or expired", "send a new one if the danger lasts")
	}
	return b, err
}

// Villages returns those that a desk may warn.
func (r *Room) Villages(who alerts.Subject) ([]api.WarningVillage, error) {
	if !atDesk(who) {
		return nil, notADesk()
	}
	out := []api.WarningVillage{}
	for _, v := range r.county(0).all {
		if v.inAreaOf(who) {
			out = append(out, v.WarningVillage)
		}
	}
	return out, nil
}

// Send passes a warning on. It is in force at once, also at a post that is cut off.
func (r *Room) Send(ctx context.Context, who alerts.Subject, d api.WarningDraft) (api.WarningView, error) {
	r.deciding.Lock()
	defer r.deciding.Unlock()
	id := uuid.NewString()
	if d.ID != "" {
		id = submit.DerivedID("warning|" + string(who.Person) + "|" + d.ID)
	}
	set, err := r.draft(who, nil, d)
	switch older := r.bell.County.OlderStations(alerts.FormatWarnings); {
	case err != nil:
		return api.WarningView{}, err
	case r.read()[id] != nil:
		return r.viewOf(who, id)
	case len(older) > 0:
		return api.WarningView{}, r.heldUpBy(older)
	}
	set.Warning = id
	return r.decide(ctx, who, set, nil)
}

func (r *Room) heldUpBy(older []alerts.StationID) error {
	var list []string
	for _, s := range r.bell.County.Stations() {
		if slices.Contains(older, s.ID) {
			list = append(list, s.Name)
		}
	}
	some := alerts.SomeStations(list)
	return problem(http.StatusConflict, "older_stations", "these stations have a release without warnings: "+some.En,
		"upgrade them, or expel those that are gone", "这些站点的程序太旧，预警发不出去："+some.Zh+"。请先用电话通知各村，再请管理员升级它们，或注销已不用的")
}

// Change updates or widens a warning.
func (r *Room) Change(ctx context.Context, who alerts.Subject, id string, d api.WarningDraft) (api.WarningView, error) {
	r.deciding.Lock()
	defer r.deciding.Unlock()
	b, err := r.toChange(who, id, d.Version)
	if err != nil {
		return api.WarningView{}, err
	}
	set, err := r.draft(who, b, d)
	if err != nil {
		return api.WarningView{}, err
	}
	v, err := r.decide(ctx, who, set, b)
	if err == nil && set.Round == b.Round {
		one := r.rollOf(b)
		err = r.tryAnew(one, slices.DeleteFunc(slices.Clone(one.out), func(e entry) bool { return !slices.Contains(set.Terms.Villages, e.id) }))
	}
	return v, err
}

// Step ends a warning, or starts its tries anew.
func (r *Room) Step(ctx context.Context, who alerts.Subject, id string, s api.WarningStep) (api.WarningView, error) {
	r.deciding.Lock()
	defer r.deciding.Unlock()
	if b, err := r.findOpen(id); err == nil && s.Step != "end" && atDesk(who) && !r.plain() && !b.held { // a hold ends with its version
		if s.Version != b.Version {
			return api.WarningView{}, changedMeanwhile()
		}
		if err := r.callAgain(who, b); err != nil {
			return api.WarningView{}, err
		}
		return r.viewOf(who, id)
	}
	b, err := r.toChange(who, id, s.Version)
	if err != nil {
		return api.WarningView{}, err
	}
	set := *b.WarningSet
	set.Version++
	if set.Ended = s.Step == "end"; !set.Ended {
		set.Round = set.Version
	}
	return r.decide(ctx, who, &set, b)
}

func (r *Room) toChange(who alerts.Subject, id string, version uint64) (*book, error) {
	if !atDesk(who) {
		return nil, notADesk()
	}
	b, err := r.findOpen(id)
	switch {
	case err != nil:
		return nil, err
	case !r.rollOf(b).allInAreaOf(who):
		return nil, notYours("这条预警还发给了别的乡镇，要由县中心来更新或解除")
	case version != b.Version:
		return nil, changedMeanwhile()
	}
	return b, nil
}

func (r roll) allInAreaOf(who alerts.Subject) bool {
	return !slices.ContainsFunc(r.Terms.Villages, func(id string) bool { return !r.plan.village(id).inAreaOf(who) })
}

func (r *Room) decide(ctx context.Context, who alerts.Subject, set *alerts.WarningSet, old *book) (api.WarningView, error) {
	if left := time.Unix(set.Terms.Until, 0).Sub(r.bell.Now()); left <= 0 || left > maxDuration {
		return api.WarningView{}, invalid("terms.until", "until must be within the next 7 days", "截止时间要在今后 7 天之内；到时还没过去，可以再延长")
	}
	var after []alerts.Hash
	if old != nil {
		after = old.pending[old.Version]
		set.Removed = slices.DeleteFunc(slices.Clone(old.Terms.Villages), func(id string) bool { return slices.Contains(set.Terms.Villages, id) })
	}
	return r.submit(ctx, who, set, after...)
}

// submit makes an event, and returns its warning with it.
func (r *Room) submit(ctx context.Context, who alerts.Subject, body alerts.Body, after ...alerts.Hash) (api.WarningView, error) {
	var mistake *alerts.Mistake
	var refused *api.Refusal
	switch _, err := r.bell.Door.GovernAfter(ctx, who, "", body, after...); {
	case errors.As(err, &mistake):
		return api.WarningView{}, api.ProblemOf(http.StatusUnprocessableEntity, "invalid", mistake).At("body")
	case errors.As(err, &refused) && refused.Lost != nil:
		return api.WarningView{}, changedMeanwhile()
	case err != nil:
		return api.WarningView{}, err
	}
	return r.viewOf(who, alerts.WarningOf(body))
}
