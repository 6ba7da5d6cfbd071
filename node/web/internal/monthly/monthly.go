// Package monthly makes the report that a township or the county hands upward: the month's figures, and how far each village
// is set up. It never names, counts by or ranks a person.
//
// The rule not to break: every figure comes from history's reports for the reader's own span without sealed incidents, so
// that the file says what the screen says, and no more than whoever gets it may know.
package monthly

import (
	"slices"
	"time"

	"hivemesh/alerts"
)

// Report is the month of a township or of the county.
type Report struct {
	County      string      // its name; may be empty
	Span        alerts.Span // one month
	Made        time.Time
	Now, Before alerts.Report
	Villages    []VillageMonth
	Tallies     []alerts.Tally
	Categories  map[string]alerts.Text
	Partial     bool // the station lacks the record of some of these places
	English     bool
}

func (r *Report) say(zh, en string) string {
	if r.English {
		return en
	}
	return zh
}

func (r *Report) text(t alerts.Text) string { return r.say(t.Zh, t.En) }

// groups returns a report's figures by the keys of a dimension.
func groups(r alerts.Report, by alerts.Dimension) map[string]alerts.Figures {
	out := map[string]alerts.Figures{}
	if k := slices.IndexFunc(r.Groupings, func(g alerts.Grouping) bool { return g.By == by }); k >= 0 {
		for _, g := range r.Groupings[k].Groups {
			out[g.Key] = g.Figures
		}
	}
	return out
}

// share is a count with its denominator.
type share struct{ n, of int }

// percent is a cell with one decimal; empty if nothing was counted. Only the whole is 100.
func (s share) percent() any {
	if s.of == 0 {
		return nil
	}
	perMille := (1000*s.n + s.of/2) / s.of
	if s.n < s.of {
		perMille = min(perMille, 999)
	}
	return float64(perMille) / 10
}

// satisfied is the one rate of satisfaction. 基本满意 counts for it, as in county offices.
func satisfied(v alerts.Verdicts) share {
	return share{v.Satisfied + v.Partly, v.Satisfied + v.Partly + v.Unsatisfied}
}

// valid counts the incidents that were neither void nor cancelled.
func valid(f alerts.Figures) int { return f.Open + f.Resolved }

// median is a cell in whole seconds; empty if nothing was measured.
func median(s alerts.Spread) any {
	if s.N == 0 {
		return nil
	}
	return int(s.P50 + 0.5)
}
