package rollout

import (
	"slices"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/release"
)

func TestTheProgressSaysWhomTheCountyWaitsFor(t *testing.T) {
	stations := []api.StationInfo{
		{ID: "byhand", Name: "王庄", Alive: true, Format: alerts.FormatRollout},
		{ID: "up", Name: "辛屯", Alive: true, Format: alerts.FormatRollout},
		{ID: "zdead", Name: "东庄", Format: alerts.FormatRollout},
	}
	reports := map[alerts.StationID]heard{"byhand": {report: report{State: noInstaller}}}
	r := &alerts.Rollout{First: ids{"zdead"}}

	u := progress(r, stations, reports)
	if u.Phase != api.UpgradeFirst || !strings.Contains(u.Summary.Zh, "东庄：现在联系不上") || !strings.Contains(u.Summary.En, "东庄: It cannot be reached") {
		t.Errorf("%s: %v", u.Phase, u.Summary)
	}
	if top := u.Stations[0]; top.Station != "zdead" || top.Text != firstUnheard {
		t.Errorf("the list begins with %+v", top)
	}
	if up := u.Stations[2]; up.Station != "up" || up.State != string(unreported) {
		t.Errorf("a station that is up and has not reported: %+v", up)
	}
	if want := []alerts.RolloutOrder{alerts.RolloutStart, alerts.RolloutStop}; !slices.Equal(u.Orders, want) {
		t.Errorf("nothing was tried, and the orders are %v", u.Orders)
	}

	r.Everybody = true
	u = progress(r, stations, reports)
	if last := u.Stations[2]; last.Station != "zdead" || last.Text == firstUnheard || !slices.Contains(u.Orders, alerts.RolloutRetry) {
		t.Errorf("once the rest follow: %+v", u)
	}

	r.Everybody, r.First, reports["up"] = false, ids{"up"}, heard{report: report{State: fetching}}
	if u = progress(r, stations, reports); u.Summary != phases[api.UpgradeFirst] || u.Stations[0].Station != "up" {
		t.Errorf("with another first station: %+v", u)
	}
}

func TestAStationWithoutTheKeyAsksForTheExistingOne(t *testing.T) {
	box := Box{KeyFile: t.TempDir() + "/release.pub"}
	_, err := box.keyFor(nil)
	if before, _, ok := strings.Cut(alerts.TextOf(err).Zh, "hive release key"); !ok || !strings.Contains(before, "现有的 release.pub") {
		t.Errorf("without a release: %v", err)
	}
	_, err = box.keyFor(&alerts.Rollout{})
	if text := alerts.TextOf(err); !strings.Contains(text.Zh, "现有的 release.pub") || strings.Contains(text.Zh+text.En, "hive release key") {
		t.Errorf("with a release on the record: %v", text)
	}
}

func TestARefusedUploadSpeaksToTheClerk(t *testing.T) {
	damaged := release.Package{Name: release.Station, Arch: "amd64", Size: 2}.Copy(new(strings.Builder), strings.NewReader("x"))
	for _, err := range []error{release.ErrUnsigned, damaged} {
		if p := uploadProblem(err).(*api.Problem); !strings.Contains(p.Zh, "技术人员") || strings.Contains(p.Zh, "hive") {
			t.Errorf("%v: %s", err, p.Zh)
		}
	}
}
