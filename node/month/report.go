package month

import (
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"time"
)

// Figures are one row of the county's report (GET /v1/reports/figures), as far as it follows from a script.
type Figures struct {
	Incidents  int            `json:"matters"`
	Open       int            `json:"open"`
	Resolved   int            `json:"resolved"`
	Void       int            `json:"void"`
	Cancelled  int            `json:"cancelled"`
	Reopened   int            `json:"reopened"`
	Verified   int            `json:"verified"`
	FollowedUp int            `json:"followed_up"`
	Judged     int            `json:"judged"`
	Verdicts   map[string]int `json:"verdicts"`
	Closing    Spread         `json:"closing"`

	took []time.Duration
}

// Spread says how long something took, in seconds, by nearest rank.
type Spread struct {
	N   int     `json:"n"`
	P50 float64 `json:"p50"`
	P90 float64 `json:"p90"`
}

// Report is the county's report by the dimensions that a script has: category and station.
type Report struct {
	Duplicates int
	All        *Figures
	By         map[string]map[string]*Figures
}

// Report derives the report from the script alone: how incidents end is written in their courses.
func (s *Script) Report() (*Report, error) {
	out := &Report{All: newFigures(), By: map[string]map[string]*Figures{"category": {}, "station": {}}}
	for k, m := range s.Incidents {
		actions, err := s.Actions(k)
		if err != nil {
			return nil, err
		}
		c := s.Courses[m.Course]
		if c.Ends == "merged" {
			out.Duplicates++
			continue
		}
		rows := []*Figures{out.All}
		for by, key := range map[string]string{"category": c.Of, "station": s.homeOf(m, actions[0].By)} {
			if out.By[by][key] == nil {
				out.By[by][key] = newFigures()
			}
			rows = append(rows, out.By[by][key])
		}
		for _, f := range rows {
			f.add(c, actions)
		}
	}
	for _, f := range out.all() {
		f.spread()
	}
	return out, nil
}

func newFigures() *Figures {
	return &Figures{Verdicts: map[string]int{"satisfied": 0, "partly": 0, "unsatisfied": 0, "no_opinion": 0}}
}

func (r *Report) all() map[string]*Figures {
	out := map[string]*Figures{"all": r.All}
	for by, rows := range r.By {
		for key, f := range rows {
			out[by+" "+key] = f
		}
	}
	return out
}

// add adds one incident of a course.
func (f *Figures) add(c *Course, actions []Action) {
	f.Incidents++
	switch {
	case c.judged():
		f.Resolved++
		f.Verified++
		f.FollowedUp++
		f.Judged++
	case c.Ends == "void":
		f.Void++
	case c.Ends == "cancelled":
		f.Cancelled++
	default:
		f.Open++
	}
	var last time.Duration
	again, unsatisfied := false, false
	for _, d := range actions {
		if d.Refused != "" {
			continue
		}
		if resolves(d, actions) {
			last = d.At - actions[0].At
		}
		switch d.Do {
		case "rated":
			verdict := fmt.Sprint(d.Body["satisfaction"])
			f.Verdicts[verdict]++
			unsatisfied = unsatisfied || verdict == "unsatisfied"
		case "verified":
			again = again || d.Body["passed"] == false
		case "reopened":
			again = true
		case "judged":
			again = again || unsatisfied
		}
	}
	if again {
		f.Reopened++
	}
	if last > 0 && c.judged() { // a reopened incident counts until its last resolution
		f.took = append(f.took, last)
	}
}

func (c *Course) judged() bool { return c.Ends == "judged" || c.Ends == "archived" }

func (f *Figures) spread() {
	slices.Sort(f.took)
	f.Closing.N = len(f.took)
	if n := len(f.took); n > 0 {
		f.Closing.P50 = f.took[(n*50+99)/100-1].Seconds()
		f.Closing.P90 = f.took[(n*90+99)/100-1].Seconds()
	}
}

// catchUp is how long the county's history may lag behind its record.
const catchUp = time.Minute

// CheckReport reads the report of the month from a station and lists the figures that differ from the script's; timed: also
// the durations.
func (s *Script) CheckReport(ctx context.Context, c Environment, timed bool) ([]string, error) {
	want, err := s.Report()
	if err != nil {
		return nil, err
	}
	by := s.Cast["auditor"][0]
	auditor, err := signIn(ctx, c, by)
	if err != nil {
		return nil, err
	}
	path := "/v1/reports/figures?from=" + url.QueryEscape(c.Begin().UTC().Format(time.RFC3339))
	for waited := time.Duration(0); ; waited += time.Second {
		var said struct {
			Duplicates int      `json:"duplicates"`
			All        *Figures `json:"all"`
			Groupings  []struct {
				By     string `json:"by"`
				Groups []struct {
					Key     string  `json:"key"`
					Figures Figures `json:"figures"`
				} `json:"groups"`
			} `json:"groupings"`
		}
		if err := auditor.Get(ctx, path, &said); err != nil {
			return nil, fmt.Errorf("%s at %s: %w", path, by.Station, err)
		}
		got := &Report{Duplicates: said.Duplicates, All: said.All, By: map[string]map[string]*Figures{}}
		for _, g := range said.Groupings {
			if want.By[g.By] == nil {
				continue
			}
			got.By[g.By] = map[string]*Figures{}
			for k := range g.Groups {
				got.By[g.By][g.Groups[k].Key] = &g.Groups[k].Figures
			}
		}
		differ := want.Diff(got, timed)
		if len(differ) == 0 || waited >= catchUp {
			return differ, nil
		}
		if err := c.Until(ctx, c.Now()+time.Duration(float64(time.Second)*c.Speed())); err != nil {
			return nil, err
		}
	}
}

// Diff lists the figures in which the county's report got differs from the script's.
func (r *Report) Diff(got *Report, timed bool) (out []string) {
	if r.Duplicates != got.Duplicates {
		out = append(out, fmt.Sprintf("report, duplicates: the script has %d, the county %d", r.Duplicates, got.Duplicates))
	}
	observed := got.all()
	for what := range observed {
		if r.all()[what] == nil {
			out = append(out, fmt.Sprintf("report, %s: the county has %d, the script none", what, observed[what].Incidents))
		}
	}
	rows := r.all()
	for _, what := range slices.Sorted(maps.Keys(rows)) {
		want, got := rows[what], observed[what]
		if got == nil {
			out = append(out, fmt.Sprintf("report, %s: the county has none, the script %d", what, want.Incidents))
			continue
		}
		if a, b := want.counts(), got.counts(); a != b {
			out = append(out, fmt.Sprintf("report, %s: the script has %s, the county %s", what, a, b))
		}
		if late := max(abs(want.Closing.P50-got.Closing.P50), abs(want.Closing.P90-got.Closing.P90)); timed && late > timeTolerance.Seconds() {
			out = append(out, fmt.Sprintf("report, %s: closing takes %+v in the script, %+v in the county", what, want.Closing, got.Closing))
		}
	}
	return out
}

func (f *Figures) counts() string {
	return fmt.Sprintf("incidents %d open %d resolved %d void %d cancelled %d reopened %d verified %d followed up %d judged %d verdicts %v closing of %d",
		f.Incidents, f.Open, f.Resolved, f.Void, f.Cancelled, f.Reopened, f.Verified, f.FollowedUp, f.Judged, f.Verdicts, f.Closing.N)
}

func abs(x float64) float64 { return max(x, -x) }
