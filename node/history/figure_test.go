package history

import (
	"path/filepath"
	"testing"
	"testing/synctest"

	"hivemesh/alerts"
)

// The list behind a figure has as many rows as the figure says, for every kind of reader, and the outcomes add up.
func TestEachFigureHasItsList(t *testing.T) { synctest.Test(t, figuresHaveLists) }

func figuresHaveLists(t *testing.T) {
	c := newCounty(t, 4)
	k := c.keep(filepath.Join(t.TempDir(), "history.db"))
	defer shut(t, k)
	c.live(1500)
	for _, verdict := range []alerts.Satisfaction{alerts.Satisfied, alerts.Partly, alerts.Unsatisfied, alerts.NoOpinion} { // random events rarely get so far
		in := c.raise(home, alerts.Raised{Category: "dispute", Source: alerts.FromKiosk, Place: alerts.Place{Grid: "xinzhuang"}})
		c.record(home, in, "post", "li", &alerts.Registered{})
		c.record(home, in, "post", "officer", &alerts.Stepped{Step: "hear"})
		c.record(home, in, "post", "li", &alerts.Resolved{Code: "withdrawn", Words: "撤回"})
		c.record(home, in, "post", "zhao", &alerts.Verified{Passed: true})
		c.record(home, in, "post", "caller", &alerts.FollowedUp{Reached: true})
		c.record(home, in, "post", "caller", &alerts.Rated{Party: alerts.ReporterParty, Satisfaction: verdict, Words: "还行"})
		c.record(home, in, "post", "caller", &alerts.Judged{})
	}
	// The village settles two lamps. A department has part in the second, through a report that two merges have joined to it.
	var lamps []alerts.IncidentID
	for range 4 {
		lamps = append(lamps, c.raise(home, alerts.Raised{Category: "public_facility", Source: alerts.FromKiosk, Place: alerts.Place{Grid: "xinzhuang"}}))
	}
	must := func(in alerts.IncidentID, by alerts.PersonID, b alerts.Body) {
		if v := c.record(home, in, "post", by, b); !v.Accepted() {
			t.Fatalf("%s: %+v", b.Kind(), v)
		}
	}
	lit := []alerts.Evidence{{Kind: alerts.EvidenceWords, Words: "亮了"}}
	must(lamps[3], "grid", &alerts.Responded{Step: alerts.KindAccepted})
	must(lamps[3], "grid", &alerts.Referred{Department: "power", Reason: "请检修"})
	must(lamps[3], "li", &alerts.Merged{Into: lamps[2]})
	must(lamps[2], "li", &alerts.Merged{Into: lamps[1]})
	must(lamps[3], "power", &alerts.Replied{Department: "power", Step: alerts.ReplyAnswered, Words: "接好了"})
	for _, in := range lamps[:2] {
		must(in, "grid", &alerts.Responded{Step: alerts.KindAccepted})
		must(in, "grid", &alerts.Feedback{Words: "修好了", Done: "repaired", Evidence: lit})
		must(in, "", &alerts.Resolved{Code: "repaired"})
	}
	wait(t, k)
	seen := map[alerts.Figure]int{}
	for reader, span := range map[string]alerts.Span{
		"auditor": {Sealed: true}, "without sealed ones": {}, "of one area": {Sealed: true, Scope: &alerts.Scope{Areas: []string{"xinzhuang"}}},
	} {
		r, err := k.Report(t.Context(), span)
		if err != nil {
			t.Fatal(err)
		}
		check := func(s alerts.Search, want int) {
			s.Span, s.Limit = span, 10_000
			list, _, err := k.Find(t.Context(), s)
			got := 0
			for _, f := range list {
				n, byVerdict := verdictFigures(f.Verdicts, f.FirstVerdicts, f.LastVerdicts)[s.Figure]
				if !byVerdict || n == 0 { // a row without such a verdict is one too many
					n = 1
				}
				got += n
			}
			if seen[s.Figure] += got; err != nil || got != want {
				t.Errorf("%s: %s %s %s lists %d, the report says %d (%v)", reader, s.Figure, s.Tally, s.Lacks, got, want, err)
			}
		}
		a := r.All
		if counted := c.rules.Count(c.incidents(), span, nil).All.InVillage; a.InVillage != 1 || counted != 1 {
			t.Errorf("%s: %d settled in the village, by the audit %d", reader, a.InVillage, counted)
		}
		for figure, want := range verdictFigures(a.Verdicts, a.FirstVerdicts, a.LastVerdicts) {
			check(alerts.Search{Figure: figure}, want)
		}
		check(alerts.Search{Figure: alerts.FigureResolved}, a.Closing.N)
		if a.Open+a.Resolved+a.Void+a.Cancelled != a.Incidents {
			t.Errorf("%s: the outcomes do not add up: %+v", reader, a)
		}
		for figure, want := range map[alerts.Figure]int{
			alerts.FigureAll: a.Incidents, alerts.FigureOpen: a.Open, alerts.FigureResolved: a.Resolved, alerts.FigureVoid: a.Void,
			alerts.FigureCancelled: a.Cancelled, alerts.FigureReopened: a.Reopened, alerts.FigureMerged: r.Duplicates, alerts.FigureAnswered: a.Answer.N,
			"unanswered": a.Unanswered, "valid": a.Open + a.Resolved, "in_village": a.InVillage,
			"dispatched": a.Dispatch.N, "arrived": a.Arrival.N, "verified": a.Verified, "followed_up": a.FollowedUp, "judged": a.Judged,
		} {
			check(alerts.Search{Figure: figure}, want)
		}
		for _, tally := range c.tables().Rules.Tallies {
			check(alerts.Search{Figure: alerts.FigureTally, Tally: tally.ID}, a.Tallies[tally.ID])
		}
		check(alerts.Search{Figure: alerts.FigureTally, Tally: "gone"}, 0)
		check(alerts.Search{Figure: "tally_base", Tally: "police"}, a.Incidents)
		for _, g := range r.Groupings {
			for _, row := range g.Groups {
				if row.Key == "dispute" {
					check(alerts.Search{Figure: "tally_base", Tally: "court"}, row.Open+row.Resolved)
				}
			}
			if g.By == alerts.ByTownship || g.By == alerts.ByVillage {
				unplaced := 0
				if len(g.Groups) > 0 && g.Groups[0].Key == "" {
					unplaced = g.Groups[0].Incidents
				}
				check(alerts.Search{Figure: alerts.FigureAll, Lacks: g.By}, unplaced)
			}
		}
	}
	for figure, n := range seen {
		if n == 0 {
			t.Errorf("the county had nothing of %s", figure)
		}
	}
}

func verdictFigures(all, first, last alerts.Verdicts) map[alerts.Figure]int {
	out := map[alerts.Figure]int{}
	for which, v := range map[alerts.Figure]alerts.Verdicts{"": all, "first_": first, "last_": last} {
		out[which+"rated"], out[which+"no_opinion"] = v.Satisfied+v.Partly+v.Unsatisfied, v.NoOpinion
		out[which+"satisfied"], out[which+"partly"], out[which+"unsatisfied"] = v.Satisfied, v.Partly, v.Unsatisfied
	}
	return out
}
