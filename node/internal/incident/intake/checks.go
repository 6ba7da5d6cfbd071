package intake

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// The statuses of problems.
const (
	forbidden = 403
	invalid   = 422
)

// checkCategory refuses an unknown category, and what only dispatchers may ask for.
func checkCategory(rules *alerts.Rules, by alerts.Subject, b *alerts.Raised) error {
	cat, ok := rules.Categories[b.Category]
	switch {
	case !ok:
		return UnknownCategory(rules, b.Category).At("body.category")
	case by.Dispatches():
		return nil
	case b.NeedsDispatcher():
		return api.NewProblem(forbidden, "forbidden", "grade, outside_number, carry and the sources phone and counter are for dispatchers and centres",
			"omit them; the category sets the grade").At("body")
	case cat.Test:
		return api.NewProblem(forbidden, "forbidden", "only dispatchers and centres may start a communication test: it calls everybody",
			"ask a dispatcher; use another category for an emergency").At("body.category")
	}
	return nil
}

// UnknownCategory is the problem for a category that the rules do not have. It lists those that they have.
func UnknownCategory(rules *alerts.Rules, id string) *api.Problem {
	p := api.NewProblem(invalid, "unknown_category", "no category "+strconv.Quote(id), "use one of the known categories")
	p.Known = slices.Sorted(maps.Keys(rules.Categories))
	return p
}

// checkWished refuses a requested time that cannot be meant. w may be nil.
func (in Intake) checkWished(w *alerts.Wished) error {
	if w == nil {
		return nil
	}
	if w.At.IsZero() || w.Until != nil && w.Until.Before(w.At) {
		return api.NewProblem(invalid, "invalid", "wished has no time, or ends before it begins", "give at, and until after it").At("body.wished")
	}
	return CheckNotPast("wished.at", w.At, in.now())
}

// CheckNotPast refuses a time so long before now that it must be a typing mistake.
func CheckNotPast(field string, at, now time.Time) error {
	if !alerts.LongPast(at, now) {
		return nil
	}
	return api.NewProblem(invalid, "past", fmt.Sprintf("%s, %s, is long past; it is %s now", field, at.In(alerts.ChinaTime).Format(time.DateTime), now.In(alerts.ChinaTime).Format(time.DateTime)),
		"give a time in the future").At("body." + field)
}
