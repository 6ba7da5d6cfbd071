package history

import (
	"slices"
	"strings"

	"hivemesh/alerts"
)

// The full-text index can only replace a row as a whole. So the words of an incident are indexed in parts of a few lines each, and
// a new line costs one part. The first part also has the words of the incident's state, and is written each time.

// linesPerPart is more than most incidents have lines with words in.
const linesPerPart = 8

// What the column parts of the table matter says of each part.
const (
	partOpen  = '0' // it may get more lines, or a text has not arrived: it is written again
	partFinal = '1'
)

// partRow returns the row of a part in the table words. The first has the row of its incident, which takes the least space.
func partRow(matter int64, part int) int64 {
	if part == 0 {
		return matter
	}
	return matter<<32 | int64(part)
}

const (
	// matterOfRow is the SQL expression that undoes partRow.
	matterOfRow = "iif(rowid >> 32, rowid >> 32, rowid)"
	// deleteWords deletes all parts of the incidents whose column, named by %s, has the value of the first argument.
	deleteWords = `DELETE FROM words WHERE rowid IN (SELECT id FROM matter WHERE %[1]s = ?1 UNION ALL
		SELECT w.rowid FROM matter m CROSS JOIN words w ON w.rowid > m.id << 32 AND w.rowid < (m.id + 1) << 32 WHERE m.%[1]s = ?1)`
)

// part is some of an incident's words as they are indexed.
type part struct {
	number int
	tokens string
}

// changedParts returns the parts that are to be written, given what the column parts says, and what it is to say then.
func (r *row) changedParts(was string) (changed []part, now string) {
	state := []byte(was)
	for n := 0; n*linesPerPart < len(r.lines); n++ {
		if n == len(state) {
			state = append(state, partOpen)
		}
		if state[n] == partFinal {
			continue
		}
		lines := r.lines[n*linesPerPart : min(len(r.lines), (n+1)*linesPerPart)]
		words, all := r.withTexts(alerts.LineWords(lines))
		if n == 0 {
			words = slices.Concat(r.stateWords, words)
		} else if all && len(lines) == linesPerPart {
			state[n] = partFinal
		}
		changed = append(changed, part{n, tokens(searchText(words))})
	}
	return changed, string(state)
}

// withTexts replaces references by their texts, and reports whether this station has all that are not erased.
func (r *row) withTexts(words []string) (_ []string, all bool) {
	if r.have == nil {
		return words, true
	}
	all = true
	return alerts.FillTexts(words, func(h alerts.Hash) *alerts.Attachment {
		a := r.have(h)
		all = all && a != nil && a.Missing == ""
		return a
	}), all
}

// searchText joins words, each once, and without what stands for missing ones. A report is in the state and in the first line.
func searchText(words []string) string {
	var out []string
	for _, s := range words {
		missing := s == "" || s == alerts.TextNotHere || s == alerts.TextAwaited || s == alerts.TextLost || s == alerts.TextErased
		if !missing && !slices.Contains(out, s) {
			out = append(out, s)
		}
	}
	return strings.Join(out, "\n")
}

// writeParts writes parts of an incident, of which so many may be in the file.
func writeParts(tx *preparedTx, matter int64, parts []part, written int) error {
	for _, p := range parts {
		if p.number < written {
			if _, err := tx.exec("DELETE FROM words WHERE rowid = ?", partRow(matter, p.number)); err != nil {
				return err
			}
		}
		if p.tokens == "" {
			continue
		}
		if _, err := tx.exec("INSERT INTO words (rowid, text) VALUES (?, ?)", partRow(matter, p.number), p.tokens); err != nil {
			return err
		}
	}
	return nil
}

// containing returns the condition for the incidents that have all terms of one of the alternatives, in whichever parts.
func containing(alternatives [][]string) (text string, args []any) {
	const with = "SELECT " + matterOfRow + " FROM words WHERE words MATCH ?"
	var selects []string
	for _, terms := range alternatives {
		selects = append(selects, "SELECT * FROM ("+strings.Join(slices.Repeat([]string{with}, len(terms)), " INTERSECT ")+")")
		for _, term := range terms {
			args = append(args, term)
		}
	}
	return "id IN (" + strings.Join(selects, " UNION ALL ") + ")", args
}
