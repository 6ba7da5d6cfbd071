package county

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
	"hivemesh/node/internal/host/config"
)

func open(t *testing.T) (*County, *roomtest.Cluster) {
	t.Helper()
	peer := roomtest.New(t, roomtest.Post)
	c, err := New(Config{Self: peer.Identity.Who, File: peer.File, Rules: peer.Rules, RulesText: peer.RulesText, Peer: peer, Keyring: peer.Keyring, Monitor: peer.Monitor})
	if err != nil {
		t.Fatal(err)
	}
	return c, peer
}

// setRules records a version that an admin has set at the other post, whose program may be newer.
func setRules(t *testing.T, peer *roomtest.Cluster, version uint64, text []byte) {
	t.Helper()
	setConfig(t, peer, alerts.KindRulesSet, version, text)
}

func setConfig(t *testing.T, peer *roomtest.Cluster, which alerts.Kind, version uint64, text []byte) {
	t.Helper()
	digest, parts, err := alerts.SplitConfig(text)
	if err != nil {
		t.Fatal(err)
	}
	for k, b := range parts {
		peer.Record(roomtest.OtherPost, "admin-yu", alerts.DirectoryID, &alerts.ConfigPart{Digest: digest, Part: k, Bytes: b})
	}
	peer.Record(roomtest.OtherPost, "admin-yu", alerts.DirectoryID, &alerts.ConfigSet{Config: which, Version: version, Digest: digest, Parts: len(parts)})
}

func TestRulesThatCannotBeReadLeaveThePreviousOnesInForce(t *testing.T) {
	c, peer := open(t)
	record := func(version uint64, text []byte) []byte {
		t.Helper()
		text = config.WithVersion(text, version)
		setRules(t, peer, version, text)
		if !c.Load() || c.Load() {
			t.Errorf("version %d must count as one change", version)
		}
		return text
	}
	third := record(3, edited(t, peer.RulesText, "what: 附近发生火情", "what: 着火了"))
	record(4, append([]byte("of_a_newer_program: true\n"), third...))
	if r := c.Rules(); r.Version != 3 || r.Categories["fire"].Card.What != "着火了" || !bytes.Equal(c.RulesText(), third) {
		t.Errorf("version %d is in force, want the county's third", r.Version)
	}
	if w := peer.Monitor.Warnings(); !c.UnreadableRules() || len(w) != 1 || !strings.Contains(w[0], "version 4") || !strings.Contains(w[0], "uses version 3") {
		t.Errorf("the operator is told %q", w)
	}
	var refusal *api.Refusal
	if _, err := c.Propose(alerts.KindRulesSet, third, nil); !errors.As(err, &refusal) || refusal.Code != alerts.Stale {
		t.Errorf("a change of the third version would undo the fourth unseen: %v", err)
	}

	record(5, third)
	if w := peer.Monitor.Warnings(); c.Rules().Version != 5 || c.UnreadableRules() || len(w) > 0 {
		t.Errorf("after a readable version: %d is in force, warnings %q", c.Rules().Version, w)
	}
}

// After a restore the villages' boxes are set up again one by one. Their people must be called meanwhile.
func TestAStationThatHasNotJoinedIsAtItsPlaceInTheCountyFile(t *testing.T) {
	c := roomtest.New(t, roomtest.Post)
	at := alerts.Point{Lon: 116.51, Lat: 39.33}
	c.File.Stations = append(c.File.Stations, config.StationEntry{ID: "dongcun", Place: at}, config.StationEntry{ID: "unplaced"})
	k, err := New(Config{Self: c.Identity.Who, File: c.File, Rules: c.Rules, RulesText: c.RulesText, Peer: c, Keyring: c.Keyring, Monitor: c.Monitor})
	if err != nil {
		t.Fatal(err)
	}
	if got := k.PlaceOf("dongcun"); got == nil || *got != at || k.PlaceOf("unplaced") != nil {
		t.Errorf("dongcun is at %v, a station without a place at %v", got, k.PlaceOf("unplaced"))
	}
}

func TestWhoCatchesUpReadsTheRecordedRulesAndOthersAreStillTold(t *testing.T) {
	c, peer := open(t)
	told := make(chan struct{}, 1)
	c.OnChange(func() { told <- struct{}{} })
	setRules(t, peer, 3, config.WithVersion(peer.RulesText, 3))
	c.CatchUp()
	if got := c.Rules().Version; got != 3 {
		t.Errorf("version %d is in force, want 3", got)
	}
	c.Start()
	defer c.Close()
	<-told
}
