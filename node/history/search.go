package history

import (
	"context"
	"database/sql"
	"slices"
	"strings"
	"time"

	"hivemesh/alerts"
)

// Find returns incidents, newest first, and whether there are older ones. Sealed incidents are found only by those who may
// count them, whatever the search text, and none outside the reader's scope.
// A text without letters and digits finds nothing.
func (k *Projection) Find(ctx context.Context, s alerts.Search) (list []alerts.FoundIncident, more bool, err error) {
	// An incident that moved to another cell is found there, and in its old cell only if the new one is not followed here.
	w := spanCondition(s.Span).and("(moved_to = '' OR NOT EXISTS (SELECT 1 FROM matter o WHERE o.incident = matter.incident AND o.moved_to = ''))")
	if s.Text != "" {
		alternatives := searchTerms(s.Text)
		if len(alternatives) == 0 {
			return nil, false, nil
		}
		text, args := containing(alternatives)
		w = w.and(text, args...)
	}
	sealed := sealedExpression(k.tables().Rules)
	w = w.without(hidden(s.Span, sealed))
	if s.Status != "" {
		w = w.and("status = ?", string(s.Status))
	}
	if s.Grid != "" {
		w = w.and("grid = ?", s.Grid)
	}
	if s.Figure != "" {
		w = w.and(figureCondition(k.tables().Rules, s))
	}
	if s.Lacks == alerts.ByTownship || s.Lacks == alerts.ByVillage {
		w = w.and(string(s.Lacks) + " = ''")
	}
	if s.Drill != nil {
		w = w.and("drill = ?", *s.Drill)
	}
	if s.After != (alerts.PageCursor{}) {
		w = w.and("(raised, incident, cell) < (?, ?, ?)", s.After.Raised, string(s.After.ID), string(s.After.Cell))
	}
	err = k.file.read(ctx, func(tx *sql.Tx) error {
		c := query{ctx, tx, condition{w.text + " ORDER BY raised DESC, incident DESC, cell DESC LIMIT ?", slices.Concat(w.args, []any{s.Limit + 1})}}
		return c.each("SELECT "+selection(sealed)+" FROM matter WHERE "+c.text, func(scan func(...any) error) error {
			f, err := scanFound(scan)
			list = append(list, f)
			return err
		})
	})
	if len(list) > s.Limit {
		list, more = list[:s.Limit], true
	}
	return list, more, k.noteCorruption(err)
}

// figureCondition returns the SQL expression for the rows that Report counts in a figure. An unknown figure has none.
func figureCondition(r *alerts.Rules, s alerts.Search) string {
	const own = "moved_to = '' AND drill = 0 AND "
	const counted = own + "merged_into = ''"
	switch s.Figure {
	case alerts.FigureAll:
		return counted
	case alerts.FigureMerged:
		return own + "merged_into <> ''"
	case alerts.FigureOpen:
		return counted + " AND outcome = ''"
	case alerts.FigureResolved, alerts.FigureVoid, alerts.FigureCancelled:
		return counted + " AND outcome = " + quoted(string(s.Figure))
	case alerts.FigureReopened:
		return counted + " AND rounds > 0"
	case "in_village":
		return counted + " AND " + inVillage
	case "valid":
		return counted + " AND " + valid
	case alerts.FigureAnswered:
		return counted + " AND answered IS NOT NULL AND NOT untimed"
	case "dispatched", "verified", "followed_up", "judged":
		return counted + " AND " + string(s.Figure) + " IS NOT NULL"
	case "unanswered":
		return counted + " AND " + unanswered
	case "arrived":
		return counted + " AND arrived - dispatched IS NOT NULL"
	case alerts.FigureTally, "tally_base":
		k := slices.IndexFunc(r.Tallies, func(t alerts.Tally) bool { return t.ID == s.Tally })
		switch {
		case k < 0:
			return "0"
		case s.Figure == alerts.FigureTally:
			return counted + " AND " + tallyCondition(r.Tallies[k])
		case len(r.Tallies[k].Categories) > 0:
			return counted + " AND " + valid + " AND " + oneOf("category", r.Tallies[k].Categories)
		}
		return counted
	}
	return counted + " AND " + verdictCondition(s.Figure)
}

// verdictCondition returns the SQL expression for the rows with a verdict that a figure counts, such as last_satisfied.
func verdictCondition(f alerts.Figure) string {
	for _, which := range []string{"", "first_", "last_"} {
		switch verdict := strings.TrimPrefix(string(f), which); {
		case verdict == string(alerts.FigureRated):
			return which + "satisfied + " + which + "partly + " + which + "unsatisfied > 0"
		case alerts.Satisfaction(verdict).Valid():
			return which + verdict + " > 0"
		}
	}
	return "0"
}

// scanFound reads the columns of selection.
func scanFound(scan func(...any) error) (f alerts.FoundIncident, err error) {
	var entry, last, raised int64
	var outcome string
	var at [10]sql.NullInt64
	m := &f.IncidentSummary
	err = scan(&m.Cell, &m.ID, &entry, &last, &m.Category, &m.Grade, &m.Level, &m.Status, &outcome, &m.Station, &m.Grid, &m.Village,
		&m.Township, &m.Place, &f.Excerpt, &m.Drill, &m.MigratedTo, &m.MergedInto, &m.Rounds, &raised, &at[0], &at[1], &at[2], &at[3], &at[4],
		&at[5], &at[6], &at[7], &at[8], &at[9], &m.Void, &m.Code, &m.Satisfied, &m.Partly, &m.Unsatisfied, &m.NoOpinion,
		&m.FirstVerdicts.Satisfied, &m.FirstVerdicts.Partly, &m.FirstVerdicts.Unsatisfied, &m.FirstVerdicts.NoOpinion,
		&m.LastVerdicts.Satisfied, &m.LastVerdicts.Partly, &m.LastVerdicts.Unsatisfied, &m.LastVerdicts.NoOpinion,
		&m.Untimed, &m.Unvisited, &m.InVillage, &m.Referred, &m.Area, &m.Source, &m.Sealed)
	m.Entry, m.Last = uint64(entry), uint64(last)
	m.Raised = time.UnixMilli(raised).UTC()
	for k, to := range []*time.Time{&m.Answered, &m.Registered, &m.Graded, &m.Dispatched, &m.Arrived, &m.Resolved, &m.Verified, &m.FollowedUp, &m.Judged, &m.Closed} {
		if at[k].Valid {
			*to = time.UnixMilli(at[k].Int64).UTC()
		}
	}
	return f, err
}
