package month

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

// Count holds the figures of a month. Script.Count derives them from the script, Observed.Count from what the county shows;
// the two share no code that interprets events.
type Count struct {
	Incidents  int
	Category   map[string]int
	Ends       map[string]int // by status at the end of the month
	Grid       map[string]int
	Station    map[string]int // where they were reported
	Actions    map[string]int // accepted actions of people, by kind of event
	Verdicts   map[string]int // by satisfaction
	Rounds     int            // how often incidents were reopened
	Supervised int            // by a station's own rule
	Closing    map[string][]time.Duration
}

func newCount() *Count {
	return &Count{
		Category: map[string]int{}, Ends: map[string]int{}, Grid: map[string]int{}, Station: map[string]int{},
		Actions: map[string]int{}, Verdicts: map[string]int{}, Closing: map[string][]time.Duration{},
	}
}

// homeOf returns the station for which an incident counts. What the desk takes at its counter for a village with a station is
// that village's.
func (s *Script) homeOf(m Incident, reporter Player) string {
	inVillage := slices.ContainsFunc(s.Cast[Kiosk], func(p Player) bool { return p.Station == m.Grid })
	if inVillage && s.Courses[m.Course].Source == "counter" {
		return m.Grid
	}
	return reporter.Station
}

// Count adds up what the script says, row by row and step by step.
func (s *Script) Count() (*Count, error) {
	out := newCount()
	for k, m := range s.Incidents {
		actions, err := s.Actions(k)
		if err != nil {
			return nil, err
		}
		c := s.Courses[m.Course]
		out.Incidents++
		out.Category[c.Of]++
		out.Ends[c.Ends]++
		out.Grid[m.Grid]++
		out.Station[s.homeOf(m, actions[0].By)]++
		out.Supervised += c.Overdue
		closed, unsatisfied := false, false
		for _, d := range actions {
			if d.Refused != "" {
				continue
			}
			out.Actions[d.Do]++
			if d.Do == "raised" && c.Called {
				out.Actions["emergency_called"]++
			}
			if resolves(d, actions) && !closed {
				out.Closing[c.Of] = append(out.Closing[c.Of], d.At-actions[0].At)
				closed = true
			}
			switch d.Do {
			case "rated":
				verdict := fmt.Sprint(d.Body["satisfaction"])
				out.Verdicts[verdict]++
				unsatisfied = unsatisfied || verdict == "unsatisfied"
			case "judged":
				if unsatisfied {
					out.Rounds++
				}
				unsatisfied = false
			case "verified":
				if d.Body["passed"] == false {
					out.Rounds++
				}
			case "reopened":
				out.Rounds++
			}
		}
	}
	return out, nil
}

// Percentile returns the time within which a share (0 to 1) of a category's resolved incidents were resolved for the first
// time, by nearest rank.
func (c *Count) Percentile(category string, share float64) time.Duration {
	all := slices.Sorted(slices.Values(c.Closing[category]))
	if len(all) == 0 {
		return 0
	}
	rank := int(share*float64(len(all)) + 0.999999)
	return all[min(max(rank, 1), len(all))-1]
}

// timeTolerance is how far a time in the record may be from the script's: people act one after another, and recording takes
// a moment.
const timeTolerance = time.Minute

// Diff lists the figures in which the county's count got differs from the script's. Without exact it ignores times and what
// stations do by themselves: while links are cut, people wait.
func (c *Count) Diff(got *Count, exact bool) (out []string) {
	number := func(what string, want, got int) {
		if want != got {
			out = append(out, fmt.Sprintf("%s: the script has %d, the county %d", what, want, got))
		}
	}
	by := func(what string, want, got map[string]int) {
		names := slices.Sorted(maps.Keys(want))
		for name := range got {
			if _, ok := want[name]; !ok {
				names = append(names, name)
			}
		}
		for _, name := range names {
			number(what+" "+name, want[name], got[name])
		}
	}
	number("incidents", c.Incidents, got.Incidents)
	by("category", c.Category, got.Category)
	by("at the end", c.Ends, got.Ends)
	by("grid", c.Grid, got.Grid)
	by("reported at", c.Station, got.Station)
	by("actions", c.Actions, got.Actions)
	by("verdicts", c.Verdicts, got.Verdicts)
	number("opened again", c.Rounds, got.Rounds)
	if !exact {
		return out
	}
	number("put under supervision", c.Supervised, got.Supervised)
	for category := range c.Closing {
		for _, share := range []float64{0.5, 0.9} {
			want, observed := c.Percentile(category, share), got.Percentile(category, share)
			if (observed - want).Abs() > timeTolerance {
				out = append(out, fmt.Sprintf("%s, %.0f %% resolved within: the script has %v, the county %v", category, share*100, want, observed))
			}
		}
	}
	return out
}

// Lines formats the figures; timed: with how long incidents took.
func (c *Count) Lines(timed bool) []string {
	by := func(what string, m map[string]int) string {
		line := what
		for _, name := range slices.SortedFunc(maps.Keys(m), func(a, b string) int { return m[b] - m[a] }) {
			line += fmt.Sprintf("  %s %d", name, m[name])
		}
		return line
	}
	out := []string{
		fmt.Sprintf("%d incidents; opened again %d; put under supervision %d", c.Incidents, c.Rounds, c.Supervised),
		by("category:", c.Category), by("at the end:", c.Ends), by("reported at:", c.Station), by("verdicts:", c.Verdicts), by("actions:", c.Actions),
	}
	for _, category := range slices.Sorted(maps.Keys(c.Closing)) {
		if !timed {
			break
		}
		out = append(out, fmt.Sprintf("%s: %d resolved, half within %v, nine in ten within %v", category, len(c.Closing[category]),
			c.Percentile(category, 0.5).Round(time.Minute), c.Percentile(category, 0.9).Round(time.Minute)))
	}
	return out
}
