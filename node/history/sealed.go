package history

import (
	"strings"

	"hivemesh/alerts"
)

// sealedExpression returns the SQL expression for a sealed row of the table matter. A merge is recorded in the merged
// incident only, so the seal is passed on here. Categories that are sealed today count at once, before the file is rebuilt.
func sealedExpression(r *alerts.Rules) string {
	return "(" + oneOf("category", r.SealedCategories()) + ` OR incident IN (WITH RECURSIVE held (id) AS (
		SELECT incident FROM matter WHERE sealed = 1 UNION SELECT target FROM joined JOIN held ON joined.incident = held.id) SELECT id FROM held))`
}

// selection returns the columns that scanFound reads: the last one, sealed, is replaced by its expression.
func selection(sealed string) string { return strings.TrimSuffix(columns, "sealed") + sealed }

// hidden returns the SQL expression for the sealed rows that the reader of a span may not see.
func hidden(s alerts.Span, sealed string) string {
	switch {
	case !s.Sealed:
		return sealed
	case s.Scope != nil:
		return "(" + sealed + " AND NOT " + inAreas(s.Scope.Sealed) + ")"
	}
	return "0"
}

func (w condition) without(rows string) condition { return w.and("NOT " + rows) }

// inAreas lists the areas that are allowed, not the others: a row written with an earlier territory is then shown to fewer
// people, never to more.
func inAreas(ids []string) string { return "(area = '' OR " + oneOf("area", ids) + ")" }

// oneOf returns the SQL expression for a column that has one of the values.
func oneOf(column string, values []string) string {
	literals := make([]string, len(values))
	for k, v := range values {
		literals[k] = quoted(v)
	}
	return "(" + column + " IN (" + strings.Join(literals, ", ") + "))"
}
