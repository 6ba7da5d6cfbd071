package rollout

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
)

func TestTheNextStep(t *testing.T) {
	box := func(id alerts.StationID, st state, votes ...alerts.CellID) candidate {
		return candidate{id: id, up: true, report: report{State: st, Wave: 5, Votes: votes}}
	}
	post := candidate{id: "post", isPost: true, up: true, report: report{State: ready}}
	earlier, down, resting := box("a", ready), box("a", ready), box("b", ready)
	earlier.report.Wave, down.up, resting.resting = 3, false, true
	ended := func(s alerts.StationID, result alerts.UpgradeResult) []alerts.UpgradeOutcome {
		return []alerts.UpgradeOutcome{{Station: s, Result: result}}
	}
	type step = alerts.RolloutStepped
	all, inWave := alerts.Rollout{Everybody: true}, alerts.Rollout{Everybody: true, Wave: ids{"a"}}
	for name, c := range map[string]struct {
		r        alerts.Rollout
		stations []candidate
		overdue  bool
		want     *step
	}{
		"one voter of a cell":    {all, []candidate{post, box("a", ready, "x"), box("b", ready, "x"), box("c", ready, "y"), box("d", ready)}, false, &step{Wave: ids{"a", "c", "d"}}},
		"a post goes alone":      {all, []candidate{post, box("a", alarmNearby)}, false, &step{Wave: ids{"post"}}},
		"down, or just passed":   {all, []candidate{down, resting}, false, nil},
		"ready, but not first":   {alerts.Rollout{First: ids{"a"}}, []candidate{box("a", fetching), box("b", ready)}, false, nil},
		"the wave goes on":       {inWave, []candidate{box("a", trial), box("b", ready)}, false, nil},
		"a report from before":   {inWave, []candidate{earlier, box("b", ready)}, false, nil},
		"a later version's word": {inWave, []candidate{box("a", "migrating"), box("b", ready)}, false, nil},
		"kept":                   {inWave, []candidate{box("a", kept), box("b", ready)}, false, &step{Outcomes: ended("a", alerts.UpgradeKept), Wave: ids{"b"}}},
		"passed":                 {inWave, []candidate{box("a", ready)}, false, &step{Outcomes: ended("a", alerts.UpgradePassed)}},
		"silent":                 {inWave, []candidate{box("a", trial), box("b", ready)}, true, &step{Outcomes: ended("a", alerts.UpgradeSilent)}},
		"expelled in its turn":   {inWave, nil, true, &step{Outcomes: ended("a", alerts.UpgradeSilent)}},
		"a failure is noted at once": {
			alerts.Rollout{Everybody: true, Wave: ids{"a", "b"}}, []candidate{box("a", wentBack), box("b", trial)}, false, &step{Outcomes: ended("a", alerts.UpgradeWentBack)}},
		"a failure without a turn stops nothing": {all, []candidate{box("a", wentBack), box("b", ready)}, false, &step{Wave: ids{"b"}}},
		"the silent one is back": {
			alerts.Rollout{Stopped: true, Outcomes: outcomes("a", alerts.UpgradeSilent)}, []candidate{box("a", kept)}, false, &step{Outcomes: ended("a", alerts.UpgradeKept)}},
		"the first are through": {
			alerts.Rollout{First: ids{"a", "b"}, Outcomes: outcomes("a", alerts.UpgradeKept)}, []candidate{box("a", kept), box("b", noKey)}, false, &step{Everybody: true}},
		"one of the first is off": {
			alerts.Rollout{First: ids{"a", "b"}, Outcomes: outcomes("a", alerts.UpgradeKept)}, []candidate{box("a", kept), {id: "b"}}, false, nil},
		"none of the first could": {alerts.Rollout{First: ids{"a"}}, []candidate{box("a", noKey)}, false, nil},
		"held":                    {alerts.Rollout{First: ids{"a"}, Hold: true, Outcomes: outcomes("a", alerts.UpgradeKept)}, []candidate{box("a", kept)}, false, nil},
	} {
		c.r.WaveIndex = 5
		got, _ := plan(&c.r, c.stations, c.overdue)
		if d := cmp.Diff(c.want, got); d != "" {
			t.Errorf("%s: %s", name, d)
		}
	}
}

func TestALargeCountyTakesFewSteps(t *testing.T) {
	const count, posts = 4120, 15
	var stations []candidate
	for k := range count {
		stations = append(stations, candidate{id: alerts.StationID(fmt.Sprint("s", k)), isPost: k < posts, up: true, report: report{State: ready}})
	}
	r, steps := &alerts.Rollout{Everybody: true}, 0
	for step, _ := plan(r, stations, false); step != nil; step, _ = plan(r, stations, false) {
		steps++
		r = r.Noting(step.Outcomes)
		r.Wave, r.WaveIndex = step.Wave, uint64(steps)
		for k, c := range stations {
			if slices.Contains(r.Wave, c.id) {
				stations[k].report = report{State: kept, Wave: r.WaveIndex}
			}
		}
	}
	if most := count/alerts.MaxWave + posts + 2; len(r.Outcomes) != count || steps > most {
		t.Errorf("%d stations in %d entries of the record, want %d in %d at most", len(r.Outcomes), steps, count, most)
	}
}
