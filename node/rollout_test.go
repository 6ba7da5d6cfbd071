package node

import (
	"bytes"
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"aead.dev/minisign"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/fleet/rollout"
	"hivemesh/node/release"
)

func TestAReleaseRollsOutBehindRouters(t *testing.T) {
	inFleet(t, nil, func(f *fleet) {
		voter, others := f.voterAndOthers()
		first, late := others[0], others[1]
		f.stop(late)
		f.begin(false, first)
		f.untilState(2*time.Minute, first, "installing")
		if got := f.packagesAt(first); got < 1 || got > 2 { // in the store, and in the spool
			f.t.Errorf("%s has %d packages, want only that of its architecture", first, got)
		}
		f.until(15*time.Minute, "all that run have kept it", func() bool { return f.progress().Kept == 4 })
		if f.order[0] != first || len(f.order) != 4 {
			f.t.Errorf("the order was %v", f.order)
		}
		if u := f.progress(); u.Phase != api.UpgradeRest || u.Stations[0].State != "unheard" {
			f.t.Errorf("with %s off: %+v", late, u)
		}
		f.start(late)
		f.untilPhase(5*time.Minute, api.UpgradeDone)
		f.stopBystanders(voter, late)
		f.until(25*time.Minute, "boxes delete the packages", func() bool { return f.packagesAt(first) == 0 })
		if got := f.packagesAt(post); got != 2 {
			f.t.Errorf("the post keeps %d packages for boxes that join later, want 2", got)
		}
	})
}

func TestABoxThatGoesBackStopsTheRollout(t *testing.T) {
	inFleet(t, nil, func(f *fleet) {
		_, others := f.voterAndOthers()
		bad := others[0]
		f.begin(true, bad)
		f.until(2*time.Minute, "it begins", func() bool { return f.requests[bad] == 1 })
		f.net.Isolate(bad) // the new program runs, and calls itself ready, but reaches nobody
		f.until(7*time.Minute, "it goes back", func() bool { return f.states[bad].Phase == release.WentBack })
		f.net.Heal()
		f.untilPhase(3*time.Minute, api.UpgradeHalted)
		if u := f.progress(); string(u.Stations[0].Station) != bad || !strings.Contains(u.Summary.Zh, u.Stations[0].Name) ||
			!strings.Contains(u.Summary.Zh, release.Unhealthy.Text().Zh) {
			f.t.Errorf("the page does not say which and why: %+v", u)
		}
		f.until(time.Minute, "it is a trouble", func() bool { return f.hasTrouble(bad, "upgrade_went_back") && f.hasTrouble(caojiawu, "upgrade_halted") })
		f.orders(api.UpgradeOrder{Order: alerts.RolloutResume})
		f.nobodyBegins(2 * time.Minute)

		f.orders(api.UpgradeOrder{Order: alerts.RolloutRetry})
		f.untilPhase(3*time.Minute, api.UpgradeHeld)
		f.nobodyBegins(time.Minute)
		if f.hasTrouble(bad, "upgrade_went_back") {
			f.t.Error("the trouble stays")
		}
		f.orders(api.UpgradeOrder{Order: alerts.RolloutRest})
		f.orders(api.UpgradeOrder{Order: alerts.RolloutStop})
		f.nobodyBegins(time.Minute)
	})
}

func TestABoxThatFallsSilentStopsTheRollout(t *testing.T) {
	inFleet(t, nil, func(f *fleet) {
		_, others := f.voterAndOthers()
		lost := others[0]
		f.begin(false, lost)
		f.until(2*time.Minute, "it begins", func() bool { return f.requests[lost] == 1 })
		f.asleep[lost] = true
		if err := f.upload(post, f.releaseFile("3.0", f.key)); err == nil || !strings.Contains(err.Error(), "upgrade_running") {
			f.t.Errorf("another release during a wave: %v", err)
		}
		f.stopBystanders(others[1])
		time.Sleep(29 * time.Minute)
		f.untilPhase(3*time.Minute, api.UpgradeHalted)
		if got := f.row(lost).State; got != "silent" {
			f.t.Errorf("%s is %s", lost, got)
		}
	})
}

func TestAStationWaitsForAlarmsAndVoters(t *testing.T) {
	inFleet(t, nil, func(f *fleet) {
		voter, _ := f.voterAndOthers()
		id, _, _ := f.raise(voter, map[string]any{"category": "fire"})
		f.begin(true, voter)
		f.untilState(time.Minute, voter, "alarm")
		f.nobodyBegins(time.Minute)
		if text := f.row(voter).Text; !strings.Contains(text.Zh, "还没有结束") || strings.Contains(text.Zh, "0 小时") || strings.Contains(text.Zh+text.En, "%!") {
			f.t.Errorf("the page does not say, without hours, that a young alarm is open: %v", text)
		} else if strings.Contains(text.Zh+text.En, alerts.Number(incidentID(id))) {
			f.t.Errorf("the page names the alarm, which an admin may not know of: %v", text)
		}

		if status, out := f.do(post, "disp-li", id, map[string]any{"kind": "stood_down"}); status >= 300 {
			f.t.Fatal(status, out)
		}
		time.Sleep(500 * time.Millisecond)
		f.net.Isolate(post) // another voter, which gossip still shows as up when the box gets its turn
		f.nobodyBegins(2 * time.Minute)
		f.net.Heal()
		f.untilPhase(10*time.Minute, api.UpgradeHeld)
	})
}

func TestStationsThatCannotInstallHoldUpNobody(t *testing.T) {
	inFleet(t, func(f *fleet) {
		f.changeBox(zhangyong, func(b *rollout.Box) { b.KeyFile += ".missing" })
		f.asleep[works] = true
	}, func(f *fleet) {
		f.begin(false, boxes...)
		f.untilPhase(25*time.Minute, api.UpgradeDone)
		if a, b := f.row(zhangyong).State, f.row(works).State; a != "no_key" || b != "no_installer" || f.progress().Kept != 3 {
			f.t.Errorf("%+v", f.progress())
		}
		if f.packagesAt(zhangyong) > 0 || f.nodes[works].peer.Draining() {
			f.t.Error("a box fetched what it cannot check, or stays drained")
		}
	})
}

func TestOnlyASignedNewerReleaseIsTaken(t *testing.T) {
	inFleet(t, func(f *fleet) { f.changeBox(caojiawu, func(b *rollout.Box) { b.KeyFile += ".missing" }) }, func(f *fleet) {
		_, stranger, err := minisign.GenerateKey(rand.Reader)
		f.must(err)
		good := f.releaseFile("2.0", f.key)
		damaged := bytes.Clone(good)
		damaged[len(good)-5000]++
		for _, c := range []struct {
			at   string
			file []byte
			code string
		}{
			{post, invented("2.0", "amd64"), "unsigned_release"}, {post, nil, "unsigned_release"}, {post, f.releaseFile("2.0", stranger), "unsigned_release"},
			{post, damaged, "bad_release"}, {post, good[:len(good)/2], "bad_release"},
			{post, f.releaseFile("1.0", f.key), "not_newer"}, {caojiawu, good, "upgrades_off"},
		} {
			p, _ := f.upload(c.at, c.file).(*api.Problem)
			if p == nil || p.Code != c.code || p.Zh == "" {
				f.t.Errorf("got %v, want %s", p, c.code)
			}
		}
		if left, _ := os.ReadDir(filepath.Join(f.configs[post].Dir, "packages")); len(left) > 0 || f.progress().Phase != api.UpgradeNone {
			f.t.Errorf("refused files left %v", left)
		}
		f.must(f.upload(post, good))
		f.nobodyBegins(time.Minute)
		f.must(f.asAdmin(post, "DELETE", "/v1/upgrade/release", nil, nil))
		f.stopBystanders(xinzhuang, caojiawu, zhangyong, works)
		f.until(25*time.Minute, "the packages are deleted", func() bool { return f.packagesAt(post) == 0 })
	})
}

func TestNoNewFormatWhileABoxMayGoBack(t *testing.T) {
	inFleet(t, func(f *fleet) {
		f.states[works] = release.State{Version: "1.0", From: "0.9", FromFormat: alerts.FormatCurrent - 1}
		f.answer(works, release.Trial, "")
		f.asleep[works] = true
	}, func(f *fleet) {
		open := func(s string) bool { return f.nodes[s].county.Understands(alerts.FormatCurrent) }
		if open(post) || open(works) {
			f.t.Errorf("the new format is in use: at the post %v, at the box in trial %v", open(post), open(works))
		}
		f.answer(works, release.Kept, "")
		f.eventually(time.Minute, "the new format is in use", func() bool { return open(post) && open(works) })
	})
}
