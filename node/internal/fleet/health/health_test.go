package health

import (
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/cluster/disk"
	"hivemesh/cluster/wire"
	"hivemesh/node/api"
	"hivemesh/node/internal/host/monitor"
)

func inCounty(t *testing.T, boxes int, f func(t *testing.T, c *county)) {
	synctest.Test(t, func(t *testing.T) { f(t, newCounty(t, boxes)) })
}

func TestAnIdleBoxReportsRarelyAndToFewAndWritesNothing(t *testing.T) {
	inCounty(t, 409, func(t *testing.T, c *county) {
		dir := t.TempDir()
		box := c.start("box-1", dir)
		box.Start()
		time.Sleep(time.Hour)
		box.Close()
		// The first report, its confirmation, and one every five minutes.
		if diff := cmp.Diff(map[string]int{"box-1 centre": 13, "box-1 near-post": 13}, c.reports); diff != "" {
			t.Errorf("reports in an hour (-want +got): %s", diff)
		}
		if files, _ := os.ReadDir(dir); len(files) > 0 {
			t.Errorf("the box wrote %v", files)
		}
	})
}

func TestASmallCountysOtherPostsHearOfFaultsAtOnceAndOtherwiseRarely(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		post, box := c.start("far-post", t.TempDir()), c.start("box-1", "")
		c.run(time.Hour)
		if near, far := c.reports["box-1 near-post"], c.reports["box-1 far-post"]; near != 13 || far != 4 {
			t.Errorf("in an hour %d reports go to the township's post and %d to another, want 13 and 4", near, far)
		}
		box.skew = time.Hour
		c.run(tickEvery)
		post.shows("box-1 clock_wrong")
		box.skew = 0
		c.run(20 * time.Minute)

		// A post that takes over as keeper needs current reports.
		c.member("centre").Alive = false
		c.run(tickEvery)
		if age := time.Since(time.Time(*post.row(box.id).ReportedAt)); age > repeatEvery {
			t.Errorf("the new keeper's report is %v old", age)
		}
	})
}

func TestAnotherPostGetsReportsWhileSomebodyLooks(t *testing.T) {
	inCounty(t, 409, func(t *testing.T, c *county) {
		post, box := c.start("far-post", t.TempDir()), c.start("box-1", "")
		for range 40 {
			post.Look()
			c.run(time.Minute)
		}
		box.skew = -time.Hour
		c.run(tickEvery)
		post.shows("box-1 clock_wrong")
		c.run(askLasts)
		clear(c.reports)
		if c.run(time.Hour); c.reports["box-1 far-post"] > 0 {
			t.Error("reports go on although nobody looks")
		}
		post.shows("")
	})
}

func TestABoxThatPosesAsACentreGetsNoReports(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		c.start("box-1", "")
		c.member("box-2").Kind = alerts.CountyOffice
		c.start("box-2", "").Cast(alerts.PriorityStatistic, askTopic, nil, "box-1")
		if c.run(time.Minute); c.reports["box-1 box-2"] > 0 || c.reports["box-1 centre"] == 0 {
			t.Errorf("reports: %v", c.reports)
		}
	})
}

func TestTheWorstTroubleComesFirstAndPlannedStationsLast(t *testing.T) {
	inCounty(t, 409, func(t *testing.T, c *county) {
		centre := c.start("centre", t.TempDir())
		centre.troubles = []monitor.Trouble{{Code: "backup_old"}}
		c.start("box-1", "").space.Level = disk.Low
		c.member("box-400").Alive = false
		c.run(2 * time.Minute)
		centre.shows("box-400 silent, centre backup_old, box-1 disk_low")
		if all := centre.County().Stations; len(all) != 413 || all[412].State != api.StationPlanned {
			t.Errorf("%d stations, the last %+v", len(all), all[len(all)-1])
		}
	})
}

func TestACentreWithoutItsUplinkBlamesNobodyElse(t *testing.T) {
	inCounty(t, 409, func(t *testing.T, c *county) {
		centre, here := c.start("centre", t.TempDir()), alerts.Point{Lon: 116.5, Lat: 39.3}
		c.member("centre").Point, c.member("near-post").Point = &here, &here
		c.run(2 * time.Minute)
		for k := range c.members[2:] {
			c.members[2+k].Alive, c.members[2+k].Since = false, time.Now()
		}
		centre.shows("centre cut_off")
		c.run(time.Hour)
		centre.shows("centre cut_off")

		c.member("far-post").Alive, c.member("far-post").Point = true, &alerts.Point{Lon: 116.7, Lat: 39.3}
		c.run(tickEvery)
		centre.shows("") // the others get time to come back
		c.run(meetWithin)
		if state := centre.row("box-1").State; state != api.StationSilent {
			t.Errorf("with the uplink back, a box that stays away is %s", state)
		}
	})
}

func TestACountyWithoutALeaderHasOneTrouble(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		centre, box := c.start("centre", t.TempDir()), c.start("box-1", "")
		box.leader = ""
		c.run(4 * time.Minute)
		centre.shows("box-1 no_leader")
		centre.leader = ""
		c.run(4 * time.Minute)
		centre.shows("centre no_leader")
	})
}

func TestAStationThatGoesBackToAnOlderProgramLosesItsReport(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		centre := c.start("centre", t.TempDir())
		c.start("box-1", "").skew = time.Hour
		c.run(time.Minute)
		centre.shows("box-1 clock_wrong")
		delete(c.running, "box-1")
		c.member("box-1").Format = alerts.FormatHealth
		if row := centre.row("box-1"); row.Older || !row.Outdated || centre.row("centre").Outdated {
			t.Errorf("one format back: %+v", row)
		}
		c.member("box-1").Format = alerts.FormatHealth - 1
		if row := centre.row("box-1"); !row.Older || row.Report != nil || row.LastContact == nil || len(row.Troubles) > 0 {
			t.Errorf("%+v", row)
		}
	})
}

func TestAKioskIsTroubleWhenMuteOrGoneButNotWhenReloaded(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		centre, box := c.start("centre", t.TempDir()), c.start("box-1", "")
		for _, step := range []struct {
			heartbeat string
			then      time.Duration
			want      string
		}{
			{"", time.Hour, ""},
			{"audible", time.Minute, ""},
			{"mute", 20 * time.Second, ""}, // a reload
			{"audible", 20 * time.Second, ""},
			{"mute", 20 * time.Second, ""},
			{"mute", 20 * time.Second, "box-1 kiosk_mute"},
			{"", 80 * time.Second, "box-1 kiosk_down"},
			{"audible", tickEvery, ""},
		} {
			if step.heartbeat != "" {
				box.KioskHeartbeat(step.heartbeat == "audible")
			}
			c.run(step.then)
			centre.shows(step.want)
		}
		box = c.start("box-1", "")
		c.run(4 * time.Minute)
		centre.shows("box-1 kiosk_down")
		box.cfg.NoKiosk = true
		c.run(tickEvery)
		centre.shows("")
	})
}

func TestOnlyAPageThatStillBeatsIsMute(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		box := c.start("box-1", "")
		for k, step := range []struct {
			beats bool
			then  time.Duration
			want  string
		}{
			{true, 2 * time.Second, api.KioskNone},
			{true, 40 * time.Second, api.KioskNone}, // closed at once
			{false, time.Hour, api.KioskDown},
			{true, 20 * time.Second, api.KioskNone},
			{true, 20 * time.Second, api.KioskMute},
			{false, 40 * time.Second, api.KioskDown},
			{true, time.Minute, api.KioskMute}, // a hidden page beats once a minute
		} {
			if step.beats {
				box.KioskHeartbeat(false)
			}
			time.Sleep(step.then)
			if r, _ := box.Own(); r.Kiosk != step.want {
				t.Errorf("step %d: the kiosk is %s, want %s", k, r.Kiosk, step.want)
			}
		}
	})
}

func TestAPostSeesTheCentresBackupAtOnce(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		centre, post := c.start("centre", t.TempDir()), c.start("near-post", t.TempDir())
		c.run(time.Minute)
		if r := post.row("centre").Report; !r.BacksUp || r.LastBackup != nil || post.row("near-post").Report.BacksUp {
			t.Errorf("before the first backup: %+v", r)
		}
		centre.backedUp = time.Now()
		c.run(tickEvery)
		if at := post.row("centre").Report.LastBackup; at == nil || !time.Time(*at).Equal(centre.backedUp) {
			t.Errorf("the last backup is %v", at)
		}
	})
}

func TestASilentStationSaysWhomToCall(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		centre := c.start("centre", t.TempDir())
		c.member("box-1").Alive, c.member("far-post").Alive = false, false
		c.run(2 * time.Minute)
		for id, whom := range map[alerts.StationID]string{"box-1": "村干部或网格员（号码在“人员”里）", "far-post": "值班人员（"} {
			if text := centre.row(id).Troubles[0].Text; !strings.Contains(text.Zh, whom) || strings.ContainsAny(text.En, "%{") {
				t.Errorf("%s: %v", id, text)
			}
		}
	})
}

func TestWhatABoxSaysIsBounded(t *testing.T) {
	inCounty(t, 3, func(t *testing.T, c *county) {
		centre, box := c.start("centre", t.TempDir()), c.start("box-1", "")
		bad := troubleForm{Code: `x"} 1`, Zh: "\x1b[2J\u202e" + strings.Repeat("长", 400)}
		b, _ := wire.Canonical.Marshal(report{
			Version: strings.Repeat("v\n", 500), Kiosk: "<b>", CertificateUntil: math.MaxInt64, LastBackup: math.MaxInt64, Troubles: slices.Repeat([]troubleForm{bad}, 12),
			Texts: slices.Repeat([]textForm{{bad.Zh[:100], bad.Zh, math.MaxInt64}}, 4),
		})
		box.Cast(alerts.PriorityStatistic, reportTopic, b, "centre")
		box.Cast(alerts.PriorityStatistic, reportTopic, b[:len(b)/2], "centre")
		row := centre.row("box-1")
		text, err := json.Marshal(row)
		if err != nil || len(row.Troubles) != maxTroubles || len(row.OperatorTexts) != 3 || row.Troubles[0].Code != "other" || row.Report.Kiosk != api.KioskNone ||
			len([]rune(row.Troubles[0].Text.En)) != maxTroubleChars || strings.ContainsAny(string(text), "\\\u202e") {
			t.Errorf("%v: %.600s", err, text)
		}
		if _, err := centre.Metrics().Gather(); err != nil {
			t.Errorf("one box breaks the metrics of all: %v", err)
		}

		longest := strings.Repeat("𠀀", 1000)
		box.texts = slices.Repeat([]api.OperatorText{{From: longest, Text: longest}}, 50)
		box.troubles = slices.Repeat([]monitor.Trouble{{Code: strings.Repeat("a", 40), Text: alerts.Text{Zh: longest, En: longest}}}, 50)
		if c.run(tickEvery); centre.row("box-1").Report.Version != "1.0" {
			t.Error("the longest report that a station makes is refused")
		}
	})
}

func TestTenTimesTheCountySurvivesAPowerCutAndADamagedFile(t *testing.T) {
	inCounty(t, 4120, func(t *testing.T, c *county) {
		dir := t.TempDir()
		centre := c.start("centre", dir)
		c.start("box-1", "")
		c.run(tickEvery)
		clear(c.running)
		centre.Start()
		defer centre.Close()
		time.Sleep(saveChangesEvery + time.Second)
		c.member("box-1").Alive = false
		row := c.start("centre", dir).row("box-1") // the first one has not stopped, and saved nothing more
		if row.Report == nil || row.LastContact == nil {
			t.Errorf("after the power cut: %+v", row)
		}
		file := filepath.Join(dir, savedFile)
		if err := os.Truncate(file, 1001); err != nil {
			t.Fatal(err)
		}
		if n := len(c.start("centre", dir).County().Stations); n != 4124 {
			t.Errorf("with a damaged file: %d stations", n)
		}
	})
}
