package history

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"

	"hivemesh/alerts"
)

// Report computes the same figures as alerts.Rules.Count in SQL, independently, so that an audit can compare the two. It
// returns ErrNotBuilt while a cell's history is missing.
func (k *Projection) Report(ctx context.Context, span alerts.Span) (alerts.Report, error) {
	t := k.tables()
	var out alerts.Report
	err := k.file.read(ctx, func(tx *sql.Tx) (err error) {
		out, err = report(ctx, tx, t, span)
		if err == nil {
			err = k.checkComplete(out.AsOf)
		}
		return err
	})
	return out, k.noteCorruption(err)
}

// checkComplete returns an error if a cell that the station follows has no history yet.
func (k *Projection) checkComplete(at []alerts.Standpoint) error {
	for _, cell := range k.source.Cells() {
		if !slices.ContainsFunc(at, func(s alerts.Standpoint) bool { return s.Cell == cell }) {
			return fmt.Errorf("%w: cell %s", ErrNotBuilt, cell)
		}
	}
	return nil
}

// ReadReport returns the report of a span, and all incidents, from the history file of a station, which may be running. It
// only reads the file. tables gets the position of each cell in that snapshot and returns the tables in force there; if the
// file was built with others, ReadReport returns an error.
func ReadReport(ctx context.Context, path string, span alerts.Span, tables func([]alerts.Standpoint) (Tables, error)) (out alerts.Report, incidents []alerts.IncidentSummary, err error) {
	err = readFile(ctx, path, func(tx *sql.Tx) (err error) {
		out, incidents, err = readReport(ctx, tx, span, tables)
		return err
	})
	return out, incidents, err
}

// readFile runs f in a read transaction on the file of another process.
func readFile(ctx context.Context, path string, f func(*sql.Tx) error) error {
	if _, err := os.Stat(path); err != nil {
		return fmt.Errorf("there is no history file: %w", err)
	}
	db, err := sql.Open("sqlite", fileURI(path)+"?mode=ro&_pragma=busy_timeout(5000)")
	if err != nil {
		return err
	}
	defer db.Close()
	return inTx(ctx, db, &sql.TxOptions{ReadOnly: true}, f)
}

func readReport(ctx context.Context, tx *sql.Tx, span alerts.Span, tables func([]alerts.Standpoint) (Tables, error)) (out alerts.Report, incidents []alerts.IncidentSummary, err error) {
	var of string
	if err := tx.QueryRowContext(ctx, "SELECT tables FROM made").Scan(&of); err != nil {
		return out, nil, err
	}
	at, err := standpoints(tx)
	if err != nil {
		return out, nil, err
	}
	t, err := tables(at)
	if err != nil {
		return out, nil, err
	}
	if of != t.Version {
		return out, nil, errors.New("this history was built with other tables than those in force; a running station is rebuilding it: try again in a moment")
	}
	if out, err = report(ctx, tx, t, span); err != nil {
		return out, nil, err
	}
	c := query{ctx, tx, condition{"1", nil}}
	err = c.each("SELECT "+columns+" FROM matter", func(scan func(...any) error) error {
		f, err := scanFound(scan)
		incidents = append(incidents, f.IncidentSummary)
		return err
	})
	return out, incidents, err
}

// standpoints returns the saved position of each cell.
func standpoints(tx *sql.Tx) ([]alerts.Standpoint, error) {
	positions, err := loadPositions(tx)
	out := []alerts.Standpoint{}
	for _, cell := range slices.Sorted(maps.Keys(positions)) {
		out = append(out, alerts.Standpoint{Cell: cell, Epoch: positions[cell].Epoch, Index: positions[cell].Index})
	}
	return out, err
}

// query runs the SQL of one report.
type query struct {
	ctx context.Context
	tx  *sql.Tx
	condition
}

// condition is an SQL condition with its arguments.
type condition struct {
	text string
	args []any
}

func (w condition) and(text string, args ...any) condition {
	return condition{w.text + " AND " + text, slices.Concat(w.args, args)}
}

// spanCondition selects the incidents of a span within the reader's scope, sealed ones included.
func spanCondition(s alerts.Span) condition {
	w := condition{"1", nil}
	for _, c := range []struct {
		requested bool
		text      string
		arg       any
	}{
		{!s.From.IsZero(), "raised >= ?", s.From.UnixMilli()}, {!s.To.IsZero(), "raised < ?", s.To.UnixMilli()},
		{s.Cell != "", "cell = ?", string(s.Cell)}, {s.Category != "", "category = ?", s.Category},
		{s.Grade != 0, "grade = ?", int(s.Grade)}, {s.Level != "", "level = ?", string(s.Level)},
		{s.Station != "", "station = ?", string(s.Station)}, {s.Village != "", "? IN (village, " + townshipAndVillage + ")", s.Village},
		{s.Township != "", "township = ?", s.Township},
	} {
		if c.requested {
			w = w.and(c.text, c.arg)
		}
	}
	if s.Scope != nil {
		if w = w.and(inAreas(s.Scope.Areas)); s.Scope.Closed {
			w = w.and("area <> ''")
		}
	}
	return w
}

func report(ctx context.Context, tx *sql.Tx, t Tables, span alerts.Span) (alerts.Report, error) {
	out := alerts.Report{Groupings: []alerts.Grouping{}, Few: []alerts.Few{}}
	var err error
	if out.AsOf, err = standpoints(tx); err != nil {
		return out, err
	}
	all := query{ctx, tx, spanCondition(span).and("moved_to = ''")}
	if span.Public {
		all.condition = all.and(oneOf("category", slices.Sorted(maps.Keys(t.Rules.Categories))))
	}
	if span.HidesSealed() {
		hidden := hidden(span, sealedExpression(t.Rules))
		counts, err := all.countHidden(hidden)
		if err != nil {
			return out, err
		}
		out.Few, out.Sealed = alerts.FewOf(t.Rules.SealedCategories(), span, counts), alerts.SealedAtLeast(counts)
		all.condition = all.without(hidden)
	}
	if out.Drills, err = all.count("drill = 1"); err != nil {
		return out, err
	}
	if out.Duplicates, err = all.count("drill = 0 AND merged_into <> ''"); err != nil {
		return out, err
	}
	c := query{ctx, tx, all.and("drill = 0 AND merged_into = ''")}
	if span.Township != "" || span.Village != "" {
		t.Namesakes = nil
	}
	took, err := c.durations(t.Namesakes)
	if err != nil {
		return out, err
	}
	whole, err := c.groups("''", took[""], t.Rules.Tallies)
	if err != nil {
		return out, err
	}
	if len(whole) > 0 {
		out.All = whole[0].Figures
	}
	for _, by := range alerts.Dimensions {
		groups, err := c.groups(columnOf(by, t.Namesakes), took[by], t.Rules.Tallies)
		if err != nil {
			return out, fmt.Errorf("by %s: %w", by, err)
		}
		out.Groupings = append(out.Groupings, alerts.Grouping{By: by, Groups: groups})
	}
	raised, err := c.stations("SELECT DISTINCT station FROM matter WHERE NOT unvisited AND " + c.text)
	if err != nil {
		return out, err
	}
	reached, err := c.stations("SELECT DISTINCT station FROM reached WHERE matter IN (SELECT id FROM matter WHERE " + c.text + ")")
	if err != nil {
		return out, err
	}
	out.Coverage, out.Reached = alerts.CoverageOf(t.Stations, span, raised, reached), slices.Sorted(maps.Keys(reached))
	return out, nil
}

// SQL expressions that the figures share with their lists.
const (
	townshipAndVillage = "LTRIM(township || ' ' || village)"
	valid              = "outcome NOT IN ('void', 'cancelled')"
	unanswered         = "answered IS NULL AND NOT untimed"
	inVillage          = `in_village AND incident NOT IN (WITH RECURSIVE up (target) AS (SELECT merged_into FROM matter WHERE referred = 1
		UNION SELECT merged_into FROM matter JOIN up ON incident = target) SELECT target FROM up)`
)

// columnOf returns the SQL expression for a dimension.
func columnOf(by alerts.Dimension, namesakes []string) string {
	switch {
	case by == alerts.ByGrade:
		return "CAST(grade AS TEXT)"
	case by == alerts.ByVillage && len(namesakes) > 0:
		return "IIF(" + oneOf("village", namesakes) + ", " + townshipAndVillage + ", village)"
	}
	return string(by)
}

// countHidden counts by category the sealed incidents that the reader may not see.
func (c query) countHidden(hidden string) (map[string]int, error) {
	counts := map[string]int{}
	c.condition = c.and(hidden + " AND drill = 0 AND merged_into = ''")
	err := c.each("SELECT category, COUNT(*) FROM matter WHERE "+c.text+" GROUP BY 1", func(scan func(...any) error) error {
		var category string
		var n int
		err := scan(&category, &n)
		counts[category] = n
		return err
	})
	return counts, err
}

func (c query) count(which string) (n int, err error) {
	w := c.and(which)
	err = c.tx.QueryRowContext(c.ctx, "SELECT COUNT(*) FROM matter WHERE "+w.text, w.args...).Scan(&n)
	return n, err
}

func (c query) stations(query string) (map[alerts.StationID]bool, error) {
	out := map[alerts.StationID]bool{}
	err := c.each(query, func(scan func(...any) error) error {
		var s string
		err := scan(&s)
		out[alerts.StationID(s)] = true
		return err
	})
	return out, err
}

func (c query) each(query string, row func(scan func(...any) error) error) error {
	rows, err := c.tx.QueryContext(c.ctx, query, c.args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := row(rows.Scan); err != nil {
			return err
		}
	}
	return rows.Err()
}

// groups returns the figures by a column, sorted by its values. took holds the durations of each group.
func (c query) groups(column string, took map[string]*durations, tallies []alerts.Tally) ([]alerts.Group, error) {
	out := []alerts.Group{}
	sums := ""
	for _, t := range tallies {
		sums += ", SUM(" + tallyCondition(t) + ")"
	}
	err := c.each(`SELECT `+column+`, COUNT(*), SUM(outcome = ''), SUM(outcome = 'resolved'), SUM(outcome = 'void'), SUM(outcome = 'cancelled'),
		SUM(`+inVillage+`), SUM(`+unanswered+`), SUM(unvisited),
		SUM(rounds > 0), COUNT(verified), COUNT(followed_up), COUNT(judged), SUM(satisfied), SUM(partly), SUM(unsatisfied), SUM(no_opinion),
		SUM(first_satisfied), SUM(first_partly), SUM(first_unsatisfied), SUM(first_no_opinion),
		SUM(last_satisfied), SUM(last_partly), SUM(last_unsatisfied), SUM(last_no_opinion)`+sums+`
		FROM matter WHERE `+c.text+` GROUP BY 1`, func(scan func(...any) error) error {
		var g alerts.Group
		to := []any{&g.Key, &g.Incidents, &g.Open, &g.Resolved, &g.Void, &g.Cancelled, &g.InVillage, &g.Unanswered, &g.Unvisited, &g.Reopened, &g.Verified, &g.FollowedUp, &g.Judged}
		for _, v := range []*alerts.Verdicts{&g.Verdicts, &g.FirstVerdicts, &g.LastVerdicts} {
			to = append(to, &v.Satisfied, &v.Partly, &v.Unsatisfied, &v.NoOpinion)
		}
		counts := make([]int, len(tallies))
		for k := range counts {
			to = append(to, &counts[k])
		}
		err := scan(to...)
		for k, n := range counts {
			g.Tally(tallies[k].ID, n)
		}
		if s := took[g.Key]; s != nil {
			g.Answer, g.Dispatch, g.Arrival, g.Closing = percentiles(s[0]), percentiles(s[1]), percentiles(s[2]), percentiles(s[3])
		}
		out = append(out, g)
		return err
	})
	slices.SortFunc(out, func(a, b alerts.Group) int { return cmp.Compare(a.Key, b.Key) })
	return out, err
}

// tallyCondition returns the SQL expression for an incident that a tally counts.
func tallyCondition(t alerts.Tally) string {
	which := oneOf("code", t.Codes)
	if len(t.Codes) == 0 {
		which = valid + " AND NOT " + oneOf("code", t.Except)
	}
	if len(t.Categories) == 0 {
		return which
	}
	return oneOf("category", t.Categories) + " AND " + which
}

// durations are the times to answer, dispatch, arrival and closing of a group's incidents, in milliseconds.
type durations [4][]int64

// durations reads them for all dimensions in one query; the empty dimension and key hold those of all incidents.
func (c query) durations(namesakes []string) (map[alerts.Dimension]map[string]*durations, error) {
	out := map[alerts.Dimension]map[string]*durations{"": {}}
	columns := ""
	for _, by := range alerts.Dimensions {
		out[by] = map[string]*durations{}
		columns += columnOf(by, namesakes) + ", "
	}
	err := c.each(`SELECT `+columns+`IIF(untimed, NULL, answered - raised), dispatched - raised, MAX(0, arrived - dispatched), resolved - raised FROM matter WHERE `+c.text, func(scan func(...any) error) error {
		keys := make([]string, len(alerts.Dimensions))
		var took [4]sql.NullInt64
		to := make([]any, 0, len(keys)+len(took))
		for k := range keys {
			to = append(to, &keys[k])
		}
		for k := range took {
			to = append(to, &took[k])
		}
		err := scan(to...)
		add := func(by alerts.Dimension, key string) {
			s := out[by][key]
			if s == nil {
				s = &durations{}
				out[by][key] = s
			}
			for k, t := range took {
				if t.Valid {
					s[k] = append(s[k], max(0, t.Int64)) // a leader's clock may have been set back
				}
			}
		}
		add("", "")
		for k, by := range alerts.Dimensions {
			add(by, keys[k])
		}
		return err
	})
	return out, err
}

// percentiles uses the nearest rank.
func percentiles(list []int64) (s alerts.Spread) {
	if s.N = len(list); s.N > 0 {
		slices.Sort(list)
		s.P50, s.P90 = float64(list[(s.N*50+99)/100-1])/1000, float64(list[(s.N*90+99)/100-1])/1000
	}
	return s
}
