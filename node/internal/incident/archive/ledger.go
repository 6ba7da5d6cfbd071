package archive

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county"
	"hivemesh/node/internal/incident/view"
)

// A ledger (工作台账) lists what one person has worked on in a month, from the record. It is shown to nobody but that person.
//
// The rule not to break: a ledger is printed and handed on. A row holds only names from the county's rules and lists, never what
// somebody wrote, and there is none for a confidential incident.

// workKinds are the events that put an incident into their maker's ledger.
var workKinds = []alerts.Kind{alerts.KindRaised, alerts.KindAccepted, alerts.KindOnScene, alerts.KindFeedback, alerts.KindStepped, alerts.KindResolved}

// LedgerReader makes ledgers at a station whose archive has an index.
type LedgerReader struct {
	County  *county.County
	View    *view.View
	Archive *Archive
}

// Month returns who's ledger for the month that begins at from. Errors: api.ErrNoHistory, *api.Problem.
func (r LedgerReader) Month(ctx context.Context, who alerts.Subject, from time.Time) (api.Ledger, error) {
	if !r.followsHomeOf(who) {
		return api.Ledger{}, api.NewProblem(http.StatusServiceUnavailable, "no_history", "this station does not keep your township's record", "ask at your own police post").
			InChinese("本站不存您所在乡镇的记录，请连上本乡镇的派出所再查")
	}
	to := from.AddDate(0, 1, 0)
	all, err := r.Archive.WorkedOn(ctx, who.Person, from, to, workKinds)
	if err != nil {
		return api.Ledger{}, err
	}
	rules := r.County.Rules()
	out := api.Ledger{Month: from.Format("2006-01"), Rows: []api.LedgerRow{}}
	for _, i := range remaining(all, r.withheld(rules, all)) {
		p := partOf(who.Person, i)
		at, worked := p.firstBetween(from, to)
		category, known := categoryFor(rules, who, i)
		if worked && known {
			day := at.In(alerts.ChinaTime).Format(time.DateOnly)
			out.Rows = append(out.Rows, api.LedgerRow{Date: day, Kind: category.Name, Village: r.Archive.Locality(i).Village, Outcome: p.outcome(category, i)})
		}
	}
	slices.SortStableFunc(out.Rows, func(a, b api.LedgerRow) int { return cmp.Compare(a.Date, b.Date) })
	return out, nil
}

func (r LedgerReader) followsHomeOf(who alerts.Subject) bool {
	home, known := r.County.File().Place(who.Home)
	return !known || slices.Contains(r.View.Cells(), r.County.CellOfPlace(alerts.Place{Point: &home.Place}))
}

// withheld returns the incidents that are confidential, or may have become so in a cell that is not followed here, and all that
// were ever merged with one of them.
func (r LedgerReader) withheld(rules *alerts.Rules, all map[alerts.IncidentID]*alerts.Incident) map[alerts.IncidentID]bool {
	joined := map[alerts.IncidentID][]alerts.IncidentID{}
	var next []alerts.IncidentID
	for id, i := range all {
		for _, into := range rules.Summary(i, alerts.Locality{}).Joined {
			joined[id], joined[into] = append(joined[id], into), append(joined[into], id)
		}
		now, shown := r.View.Shown(id) // with what is not recorded yet
		if rules.Confidential(i) || i.MigratedTo != "" || shown && rules.Confidential(now.MergeTarget(r.View.Shown)) {
			next = append(next, id)
		}
	}
	out := map[alerts.IncidentID]bool{}
	for ; len(next) > 0; next = next[1:] {
		if id := next[0]; !out[id] {
			out[id] = true
			next = append(next, joined[id]...)
		}
	}
	return out
}

// remaining returns the incidents that are neither withheld nor merged, the oldest first, each with those merged into it.
func remaining(all map[alerts.IncidentID]*alerts.Incident, withheld map[alerts.IncidentID]bool) (out []*alerts.Incident) {
	find := func(id alerts.IncidentID) (*alerts.Incident, bool) { return all[id], all[id] != nil }
	merged := map[alerts.IncidentID][]*alerts.Incident{}
	for _, i := range all {
		if into := i.MergeTarget(find); into != i {
			merged[into.ID] = append(merged[into.ID], i)
		}
	}
	for id, i := range all {
		if i.MergedInto == "" && !withheld[id] {
			slices.SortFunc(merged[id], byAge)
			out = append(out, i.WithMerged(merged[id]))
		}
	}
	slices.SortFunc(out, byAge)
	return out
}

func byAge(a, b *alerts.Incident) int {
	return cmp.Or(a.Log[0].At.Compare(b.Log[0].At), cmp.Compare(a.ID, b.ID))
}

// categoryFor returns the category under which who knows the incident; false: it is not for her ledger. A tip that she gave to
// the police must not lie on a desk in her village.
func categoryFor(rules *alerts.Rules, who alerts.Subject, i *alerts.Incident) (alerts.Category, bool) {
	family := append([]*alerts.Incident{i}, i.MergedIncidents...)
	forPolice := func(m *alerts.Incident) bool {
		c := rules.CategoryOf(m)
		return c.PoliceOnly() || c.Texts == alerts.HeldByPosts
	}
	if rules.IsTest(i) || alerts.PublicSide(who.Roles) && slices.ContainsFunc(family, forPolice) {
		return alerts.Category{}, false
	}
	for _, m := range family {
		if rules.ClassOf(who, m) != "" {
			return rules.CategoryOf(m), true
		}
	}
	return alerts.Category{}, false
}
