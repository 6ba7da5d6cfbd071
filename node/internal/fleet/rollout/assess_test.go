package rollout

import (
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/cluster/pending"
	"hivemesh/cluster/wire"
	"hivemesh/node/release"
)

type ids = []alerts.StationID

func outcomes(s alerts.StationID, result alerts.UpgradeResult) map[alerts.StationID]alerts.UpgradeOutcome {
	return map[alerts.StationID]alerts.UpgradeOutcome{s: {Station: s, Result: result}}
}

func TestWhenAStationMayInstall(t *testing.T) {
	type change = func(*situation)
	votes := func(voters ...alerts.StationID) change {
		return func(s *situation) { s.cells = append(s.cells, cell{"c", voters}) }
	}
	relays := func(list ...alerts.StationID) change {
		return func(s *situation) {
			for _, id := range list {
				s.relays = append(s.relays, gossip.Member{Station: id})
			}
		}
	}
	answer := func(request string, phase release.Phase, why release.Reason) change {
		return func(s *situation) {
			s.installer = release.State{Request: request, Version: "2.0", Phase: phase, Reason: why}
		}
	}
	runs := func(version string) change { return func(s *situation) { s.running = version } }
	inWave := func(other alerts.StationID) change { return func(s *situation) { s.rollout.Wave = ids{"me", other} } }
	for name, c := range map[string]struct {
		changes []change
		want    state
	}{
		"nothing is in the way":    {nil, ready},
		"others go first":          {[]change{func(s *situation) { s.rollout.Everybody = false }}, queued},
		"stopped":                  {[]change{func(s *situation) { s.rollout.Stopped = true }}, queued},
		"no key":                   {[]change{func(s *situation) { s.unable = noKey }}, noKey},
		"cut off":                  {[]change{func(s *situation) { s.inReach = false }}, outOfReach},
		"full disk":                {[]change{func(s *situation) { s.packages = noRoom }}, noRoom},
		"drained by an operator":   {[]change{func(s *situation) { s.drained = true }}, drained},
		"an alarm":                 {[]change{func(s *situation) { s.open.Alarm = true }}, alarmNearby},
		"upgraded by hand":         {[]change{runs("10.0")}, kept},
		"downgraded by hand":       {[]change{func(s *situation) { s.rollout.Outcomes = outcomes("me", alerts.UpgradeKept) }}, takenBack},
		"in trial":                 {[]change{runs("2.0"), answer("7.9", release.Trial, "")}, trial},
		"went back":                {[]change{answer("7.9", release.WentBack, release.Unhealthy)}, wentBack},
		"refused":                  {[]change{answer("7.9", release.Refused, release.NoSpace)}, refused},
		"withdrew its request":     {[]change{answer("7.9", release.Refused, release.Withdrawn)}, ready},
		"went back before a retry": {[]change{answer("3.5", release.WentBack, release.Unhealthy)}, ready},
		"went back during a retry": {[]change{answer("3.5", release.WentBack, release.Unhealthy), inWave("a"), func(s *situation) { s.rollout.WaveIndex = 5 }}, wentBack},

		"the only voter":              {[]change{votes("me")}, ready},
		"two voters":                  {[]change{votes("me", "a")}, ready},
		"two voters, one down":        {[]change{votes("me", "down")}, votersOut},
		"two voters in one wave":      {[]change{votes("me", "a"), inWave("a")}, votersOut},
		"three voters":                {[]change{votes("me", "a", "b")}, ready},
		"three voters, one down":      {[]change{votes("me", "a", "down")}, votersOut},
		"three voters, one in trial":  {[]change{votes("me", "a", "b"), inWave("b")}, votersOut},
		"three voters, one silent":    {[]change{votes("me", "a", "b"), func(s *situation) { s.rollout.Outcomes = outcomes("b", alerts.UpgradeSilent) }}, votersOut},
		"four voters, one down":       {[]change{votes("me", "a", "b", "down")}, votersOut},
		"five voters, one down":       {[]change{votes("me", "a", "b", "c", "down")}, ready},
		"five, one down, one in turn": {[]change{votes("me", "a", "b", "c", "down"), inWave("a")}, votersOut},
		"the second cell is short":    {[]change{votes("me", "a", "b"), votes("me", "a", "down")}, votersOut},

		"the only relay":           {[]change{relays("me")}, ready},
		"another relay is up":      {[]change{relays("down", "me", "a")}, ready},
		"the other relay is down":  {[]change{relays("me", "down")}, lastRelay},
		"no relay, and these down": {[]change{relays("down")}, ready},
	} {
		s := situation{
			self: "me", running: "1.0", inReach: true, up: map[alerts.StationID]bool{"me": true, "a": true, "b": true, "c": true},
			rollout: &alerts.Rollout{ReleaseSet: alerts.ReleaseSet{Version: "2.0"}, Attempt: 7, First: ids{"a"}, Everybody: true},
		}
		for _, change := range c.changes {
			change(&s)
		}
		if got := assess(s).State; got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestWhatAStationSendsStaysShortText(t *testing.T) {
	long := strings.Repeat("\x1b[2J村\n", 1000)
	r := report{State: state(long), Running: long, Reason: release.Reason(long), Detail: long}
	if got := r.bounded(); strings.ContainsAny(got.Detail+got.Running+got.text(nil).En, "\x1b\n") {
		t.Errorf("control characters stay: %+v", got)
	}
	long = strings.Repeat("x", 1000)
	r = report{State: state(long), Running: long, Reason: release.Reason(long), Detail: long}
	for range 100 {
		r.Votes, r.Awaits = append(r.Votes, alerts.CellID(long)), append(r.Awaits, alerts.StationID(long))
	}
	var part message
	for range reportsPerPart {
		part.Reports = append(part.Reports, relayed{Station: alerts.StationID(long[:maxCode]), Report: r.bounded()})
	}
	if b, err := wire.Canonical.Marshal(part); err != nil || len(b) > pending.MaxCast {
		t.Errorf("a part of an overview has %d bytes: %v", len(b), err)
	}
}

func TestEveryStateHasWords(t *testing.T) {
	for st := range states {
		if text := (report{State: st}).text(nil); text.Zh == "" || text.En == "" || strings.Contains(text.Zh+text.En, "%") {
			t.Errorf("%s: %v", st, text)
		}
	}
}
