package alerts

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Figures are the statistics of a set of incidents: those raised within the span by the record's time, without
// drills. Incidents that migrated to another cell or are duplicates are counted there only. Nothing is counted per
// person.
type Figures struct {
	Incidents int `json:"matters" doc:"raised in the span"`
	Open      int `json:"open" doc:"of these, still being worked on"`
	Resolved  int `json:"resolved" doc:"resolved or later, and not reopened since"`
	Void      int `json:"void" doc:"rejected as void"`
	Cancelled int `json:"cancelled"`
	Reopened  int `json:"reopened" doc:"reopened at least once"`

	InVillage  int `json:"in_village,omitempty" doc:"of the resolved: finished by the village, not by a court, a department or the desk"`
	Unanswered int `json:"unanswered,omitempty" doc:"without an answer; rounds need none"`
	Unvisited  int `json:"unvisited,omitempty" doc:"rounds and faults that a station raised and nobody went to: no sign of life"`

	Verified   int `json:"verified" doc:"of the resolved: checked by somebody who did not handle it"`
	FollowedUp int `json:"followed_up" doc:"of the resolved: the reporter was called"`
	Judged     int `json:"judged" doc:"of the resolved: the verdicts were counted"`

	Verdicts      Verdicts `json:"verdicts" doc:"every verdict that was given, judged or not: one per party and round"`
	FirstVerdicts Verdicts `json:"first_verdicts" doc:"of these, each party's first on an incident"`
	LastVerdicts  Verdicts `json:"last_verdicts" doc:"of these, each party's last on an incident"`

	Tallies map[string]int `json:"tallies,omitempty" doc:"incidents with each result that the county's rules count besides, by its id; absent: none"`

	Answer   Spread `json:"answer" doc:"from raised until the first action of a dispatcher or accepted response; first round only; without rounds and what its author answered"`
	Dispatch Spread `json:"dispatch" doc:"from raised until somebody was assigned or accepted; first round only"`
	Arrival  Spread `json:"arrival" doc:"from dispatched until the first responder was on scene; 0 if somebody was there before; first round only"`
	Closing  Spread `json:"closing" doc:"from raised until the latest resolution, also for reopened incidents"`
}

// Spread is the distribution of a duration over the incidents that have both its start and its end. Percentiles use
// the nearest rank: the smallest value that at least half, or nine in ten, do not exceed.
type Spread struct {
	N   int     `json:"n" doc:"number of incidents measured"`
	P50 float64 `json:"p50" doc:"median in seconds"`
	P90 float64 `json:"p90" doc:"90th percentile in seconds"`
}

// Span selects the incidents of a report. Empty fields do not restrict it. From is inclusive, To exclusive.
type Span struct {
	From, To time.Time
	Cell     CellID
	Category string
	Grade    Grade
	Level    Level
	Station  StationID
	Village  string
	Township string
	Sealed   bool // whether the reader may see figures of sealed incidents
	Public   bool // whether anybody may read them: no category counts that the rules have no longer, since it may have been sealed

	Scope *Scope // the areas to which the reader is limited; nil: none
}

// Contains reports whether the incident is in the span, sealed or not.
func (s Span) Contains(m *IncidentSummary) bool {
	return (s.From.IsZero() || !m.Raised.Before(s.From)) && (s.To.IsZero() || m.Raised.Before(s.To)) &&
		(s.Cell == "" || m.Cell == s.Cell) && (s.Category == "" || m.Category == s.Category) &&
		(s.Grade == 0 || m.Grade == s.Grade) && (s.Level == "" || m.Level == s.Level) &&
		(s.Station == "" || m.Station == s.Station) && (s.Village == "" || m.Village == s.Village) &&
		(s.Township == "" || m.Township == s.Township)
}

// Dimension is a property by which incidents are grouped.
type Dimension string

// The dimensions, in the order of a report. None identifies a person.
const (
	ByCategory Dimension = "category"
	ByGrade    Dimension = "grade"
	ByLevel    Dimension = "level"
	ByStatus   Dimension = "status"
	ByTownship Dimension = "township"
	ByVillage  Dimension = "village"
	ByStation  Dimension = "station"
)

// Dimensions are all dimensions, in the order of a report.
var Dimensions = []Dimension{ByCategory, ByGrade, ByLevel, ByStatus, ByTownship, ByVillage, ByStation}

// Key returns the group of an incident; empty: unknown place.
func (d Dimension) Key(m *IncidentSummary) string {
	switch d {
	case ByCategory:
		return m.Category
	case ByGrade:
		return string('0' + rune(m.Grade))
	case ByLevel:
		return string(m.Level)
	case ByStatus:
		return string(m.Status)
	case ByTownship:
		return m.Township
	case ByVillage:
		return m.Village
	}
	return string(m.Station)
}

// Group is one row of a report.
type Group struct {
	Key     string `json:"key" doc:"id of the category, station …, or name of the village or township; empty: unknown"`
	Figures `json:"figures"`
}

// Grouping is one table of a report, sorted by key.
type Grouping struct {
	By     Dimension `json:"by" enum:"category,grade,level,status,township,village,station"`
	Groups []Group   `json:"groups"`
}

// Cover says how many stations of a township took part: at how many an incident was raised, and at how many an alarm
// reached a device.
type Cover struct {
	Township string `json:"township"`
	Stations int    `json:"stations" doc:"the township's stations that have a box"`
	Raised   int    `json:"raised" doc:"of these, stations where an incident was raised that is not unvisited"`
	Reached  int    `json:"reached" doc:"of these, stations where an alarm reached a device"`
}

// Few is the number of incidents of a sealed category, or nil if there are fewer than FewSealed.
type Few struct {
	Category  string `json:"category"`
	Incidents *int   `json:"matters" doc:"null: fewer than five, perhaps none"`
}

// Standpoint is the position in a cell's record up to which a report counts.
type Standpoint struct {
	Cell  CellID `json:"cell"`
	Epoch uint64 `json:"epoch"`
	Index uint64 `json:"index"`
}

// Report holds all figures of a span.
type Report struct {
	AsOf       []Standpoint `json:"as_of"`
	Drills     int          `json:"drills" doc:"drills, which are not counted"`
	Duplicates int          `json:"duplicates" doc:"duplicates, which are not counted"`
	All        Figures      `json:"all"`
	Groupings  []Grouping   `json:"groupings"`
	Coverage   []Cover      `json:"coverage"`
	Few        []Few        `json:"few" doc:"sealed categories, if the reader has no access to them; not included in other figures"`
	Sealed     int          `json:"sealed_at_least,omitempty" doc:"sealed incidents that the other figures leave out, rounded down to a multiple of five; absent: fewer than five, perhaps none"`
	Limited    bool         `json:"limited,omitempty" doc:"the reader is limited to areas, and only those are counted"`

	Reached      []StationID          `json:"reached,omitempty" doc:"the stations where an alarm reached a device, sorted"`
	StationNames map[StationID]string `json:"station_names,omitempty" doc:"names of the groups by station, also of stations that are gone"`
}

// Placed is a station with its township.
type Placed struct {
	Station  StationID
	Township string
}

// Count computes the report of a span from incidents in any order. It is the reference for all other implementations:
// an auditor compares a station's report with this one, computed from the record.
func (r *Rules) Count(matters []IncidentSummary, span Span, stations []Placed) Report {
	sealed, sealedIDs := r.SealedCategories(), sealedAmong(matters)
	out := Report{Groupings: []Grouping{}, Coverage: []Cover{}, Few: []Few{}}
	var counted []*IncidentSummary
	hidden, referred := map[string]int{}, referredThroughMerges(matters)
	for k := range matters {
		m := &matters[k]
		closed := !span.showsSealed(m.Area) && (sealedIDs[m.ID] || slices.Contains(sealed, m.Category))
		_, known := r.Categories[m.Category]
		switch {
		case !span.Contains(m) || !span.reaches(m.Area) || m.MigratedTo != "" || span.Public && !known:
		case closed && m.Counts():
			hidden[m.Category]++
		case closed:
		case m.Drill:
			out.Drills++
		case m.MergedInto != "":
			out.Duplicates++
		default:
			own := *m
			own.InVillage = m.InVillage && !referred[m.ID]
			counted = append(counted, &own)
		}
	}
	if span.HidesSealed() {
		out.Few, out.Sealed = FewOf(sealed, span, hidden), SealedAtLeast(hidden)
	}
	out.All = r.figuresOf(counted)
	for _, by := range Dimensions {
		groups := map[string][]*IncidentSummary{}
		for _, m := range counted {
			groups[by.Key(m)] = append(groups[by.Key(m)], m)
		}
		g := Grouping{By: by, Groups: []Group{}}
		for _, key := range slices.Sorted(maps.Keys(groups)) {
			g.Groups = append(g.Groups, Group{key, r.figuresOf(groups[key])})
		}
		out.Groupings = append(out.Groupings, g)
	}
	raised, reached := map[StationID]bool{}, map[StationID]bool{}
	for _, m := range counted {
		raised[m.Station] = raised[m.Station] || !m.Unvisited
		for _, s := range m.Reached {
			reached[s] = true
		}
	}
	out.Coverage, out.Reached = CoverageOf(stations, span, raised, reached), slices.Sorted(maps.Keys(reached))
	return out
}

// referredThroughMerges returns the incidents in which a department has part through a merged report: the referral stays with that.
func referredThroughMerges(list []IncidentSummary) map[IncidentID]bool {
	into, referred := map[IncidentID]IncidentID{}, map[IncidentID]bool{}
	for k := range list {
		into[list[k].ID] = cmp.Or(list[k].MergedInto, into[list[k].ID])
	}
	for k := range list {
		for id := list[k].MergedInto; list[k].Referred && id != "" && !referred[id]; id = into[id] {
			referred[id] = true
		}
	}
	return referred
}

// FewOf returns the counts of sealed incidents that a reader without access to them may see. A category that is not
// sealed today has a row only from FewSealed on: the row alone would tell of a case.
func FewOf(sealed []string, span Span, counts map[string]int) []Few {
	out, listed := []Few{}, slices.Clone(sealed)
	for _, c := range slices.Sorted(maps.Keys(counts)) {
		if counts[c] >= FewSealed && !slices.Contains(sealed, c) {
			listed = append(listed, c)
		}
	}
	for _, c := range listed {
		if span.Category != "" && span.Category != c {
			continue
		}
		f := Few{Category: c}
		if n := counts[c]; n >= FewSealed {
			f.Incidents = &n
		}
		out = append(out, f)
	}
	return out
}

// SealedAtLeast returns the one figure for sealed incidents from their counts by category. It is rounded down as on the public
// board: from exact ones, the county's 6 less a township's 5 would leave one victim.
func SealedAtLeast(counts map[string]int) (n int) {
	for _, one := range counts {
		n += one
	}
	return n - n%FewSealed
}

// CoverageOf counts stations by township, sorted by name. A station that took part but is not listed is counted under
// an empty township.
func CoverageOf(stations []Placed, span Span, raised, reached map[StationID]bool) []Cover {
	rows := map[string]*Cover{}
	listed := map[StationID]bool{}
	for _, s := range stations {
		listed[s.Station] = true
	}
	for _, took := range []map[StationID]bool{raised, reached} {
		for _, s := range slices.Sorted(maps.Keys(took)) {
			if took[s] && !listed[s] {
				listed[s] = true
				stations = append(slices.Clip(stations), Placed{Station: s})
			}
		}
	}
	for _, s := range stations {
		if span.Township != "" && s.Township != span.Township || span.Scope != nil && !slices.Contains(span.Scope.Townships, s.Township) {
			continue
		}
		row := rows[s.Township]
		if row == nil {
			row = &Cover{Township: s.Township}
			rows[s.Township] = row
		}
		row.Stations++
		if raised[s.Station] {
			row.Raised++
		}
		if reached[s.Station] {
			row.Reached++
		}
	}
	out := []Cover{}
	for _, name := range slices.Sorted(maps.Keys(rows)) {
		out = append(out, *rows[name])
	}
	return out
}

func (r *Rules) figuresOf(list []*IncidentSummary) (f Figures) {
	var answer, dispatch, arrival, closing []int64
	for _, m := range list {
		f.count(m)
		for k := range r.Tallies {
			if t := &r.Tallies[k]; t.Includes(m) {
				f.Tally(t.ID, 1)
			}
		}
		switch {
		case m.Untimed:
		case m.Answered.IsZero():
			f.Unanswered++
		default:
			answer = addDuration(answer, m.Raised, m.Answered)
		}
		dispatch = addDuration(dispatch, m.Raised, m.Dispatched)
		arrival = addDuration(arrival, m.Dispatched, m.Arrived)
		closing = addDuration(closing, m.Raised, m.Resolved)
	}
	f.Answer, f.Dispatch, f.Arrival, f.Closing = spreadOf(answer), spreadOf(dispatch), spreadOf(arrival), spreadOf(closing)
	return f
}

func (f *Figures) count(m *IncidentSummary) {
	f.Incidents++
	switch m.Outcome() {
	case StatusResolved:
		f.Resolved++
	case StatusVoid:
		f.Void++
	case StatusCancelled:
		f.Cancelled++
	default:
		f.Open++
	}
	if m.Rounds > 0 {
		f.Reopened++
	}
	if m.InVillage {
		f.InVillage++
	}
	if m.Unvisited {
		f.Unvisited++
	}
	if !m.Verified.IsZero() {
		f.Verified++
	}
	if !m.FollowedUp.IsZero() {
		f.FollowedUp++
	}
	if !m.Judged.IsZero() {
		f.Judged++
	}
	f.Verdicts.addAll(m.Verdicts)
	f.FirstVerdicts.addAll(m.FirstVerdicts)
	f.LastVerdicts.addAll(m.LastVerdicts)
}

// Tally adds n incidents with a result.
func (f *Figures) Tally(id string, n int) {
	if n == 0 {
		return
	}
	if f.Tallies == nil {
		f.Tallies = map[string]int{}
	}
	f.Tallies[id] += n
}

// addDuration appends the time between two milestones in milliseconds, if both were reached.
func addDuration(list []int64, from, to time.Time) []int64 {
	if from.IsZero() || to.IsZero() {
		return list
	}
	return append(list, max(0, to.UnixMilli()-from.UnixMilli()))
}

func spreadOf(list []int64) Spread {
	if len(list) == 0 {
		return Spread{}
	}
	slices.SortFunc(list, cmp.Compare)
	at := func(percent int) float64 { return float64(list[nearestRank(len(list), percent)-1]) / 1000 }
	return Spread{N: len(list), P50: at(50), P90: at(90)}
}

// nearestRank returns the rank of a percentile among n values, starting at 1.
func nearestRank(n, percent int) int { return max(1, (n*percent+99)/100) }
