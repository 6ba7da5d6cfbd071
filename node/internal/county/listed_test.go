package county

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/cluster/gossip"
	"hivemesh/node/api"
	"hivemesh/node/internal/harness/roomtest"
)

var nanshi = alerts.ListedStation{ID: "nanshi", Name: "南石村", Kind: alerts.Village, Township: "韩村镇", Place: &alerts.Point{Lon: 116.51045, Lat: 39.33712}}

// proposeList proposes the list in force as edit leaves it.
func proposeList(t *testing.T, c *County, edit func([]alerts.ListedStation) []alerts.ListedStation) (*Proposal, error) {
	t.Helper()
	text, _ := c.ConfigText(alerts.KindStationsSet)
	list, err := alerts.ParseStations(text)
	if err != nil {
		t.Fatal(err)
	}
	list.Stations = edit(list.Stations)
	if text, err = list.JSON(); err != nil {
		t.Fatal(err)
	}
	return c.Propose(alerts.KindStationsSet, text, nil)
}

func recordList(t *testing.T, c *County, peer *roomtest.Cluster, version uint64, text []byte) {
	t.Helper()
	setConfig(t, peer, alerts.KindStationsSet, version, text)
	if !c.Load() {
		t.Fatalf("version %d of the list changed nothing", version)
	}
}

func changeList(t *testing.T, c *County, peer *roomtest.Cluster, edit func([]alerts.ListedStation) []alerts.ListedStation) {
	t.Helper()
	next, err := proposeList(t, c, edit)
	if err != nil {
		t.Fatal(err)
	}
	recordList(t, c, peer, next.Version, next.Text)
}

func withNanshi(list []alerts.ListedStation) []alerts.ListedStation { return append(list, nanshi) }

func TestTheFirstChangeTakesOverTheCountyFile(t *testing.T) {
	c, peer := open(t)
	peer.Stations = peer.Stations[:len(peer.Stations)-1] // the works' box is not installed yet
	unlisted := gossip.Hints{Name: "东营村站", Kind: alerts.Village, Format: alerts.FormatCurrent}
	peer.Stations = append(peer.Stations, gossip.Member{Station: "dongying", Hints: unlisted})

	changeList(t, c, peer, withNanshi)

	want := append(peer.File.Listed(), alerts.ListedStation{ID: "dongying", Name: "东营村站", Kind: alerts.Village}, nanshi)
	if diff := cmp.Diff(want, c.Listed()); diff != "" {
		t.Error(diff)
	}
	if p := c.Planned(); len(p) != 2 || p[0].ID != "caojiawu-works" || p[1].ID != nanshi.ID || p[1].Cell != peer.HomeCell() {
		t.Errorf("without a box: %+v", p)
	}
	if at := c.PlaceOf(nanshi.ID); at == nil || *at != *nanshi.Place {
		t.Errorf("南石村 is at %v", at)
	}
}

func TestACorrectionCountsWhileTheBoxIsOff(t *testing.T) {
	c, peer := open(t)
	changeList(t, c, peer, func(list []alerts.ListedStation) []alerts.ListedStation {
		k := slices.IndexFunc(list, func(s alerts.ListedStation) bool { return s.ID == roomtest.Box })
		list[k].Name, list[k].Place, list[k].Kind = "新屯村站", nanshi.Place, alerts.PolicePost
		return slices.DeleteFunc(list, func(s alerts.ListedStation) bool { return s.ID == "zhangyong" })
	})
	all := c.Stations()
	box := all[slices.IndexFunc(all, func(s api.StationInfo) bool { return s.ID == roomtest.Box })]
	if box.Name != "新屯村站" || *box.Place != *nanshi.Place || *c.PlaceOf(box.ID) != *nanshi.Place {
		t.Errorf("the box is %+v", box)
	}
	if listed, _ := c.File().Station(box.ID); listed.Kind != alerts.Village {
		t.Errorf("a list made a village's box a %s", listed.Kind)
	}
	if _, kept := c.File().Station("zhangyong"); !kept {
		t.Error("a station with a box left the list")
	}
}

// withOlder is a county in which one station runs the previous release.
type withOlder struct {
	Peer
	station alerts.StationID
}

func (p withOlder) StationsBelowFormat(uint64) []alerts.StationID {
	return []alerts.StationID{p.station}
}

func TestAListIsRefused(t *testing.T) {
	c, peer := open(t)
	stale, _ := c.ConfigText(alerts.KindStationsSet)
	changeList(t, c, peer, withNanshi)
	if _, err := c.Propose(alerts.KindStationsSet, stale, nil); !errors.As(err, new(*api.Refusal)) {
		t.Errorf("made from the version before: %v", err)
	}
	refused := func(why string, s alerts.ListedStation) {
		t.Helper()
		_, err := proposeList(t, c, func(list []alerts.ListedStation) []alerts.ListedStation { return append(list, s) })
		if err == nil || !strings.Contains(alerts.TextOf(err).Zh, why) {
			t.Errorf("want %s, got %v", why, err)
		}
	}
	refused("重复", nanshi)
	refused("不是一个位置", alerts.ListedStation{ID: "half", Name: "半边村", Kind: alerts.Village, Place: &alerts.Point{Lon: 116.5}})
	c.peer = withOlder{peer, peer.Stations[1].Station}
	refused(peer.Stations[1].Name+"还在用旧版程序", alerts.ListedStation{ID: "dongying", Name: "东营村", Kind: alerts.Village})
}

func TestAListThatCannotBeReadLeavesThePreviousOneInForce(t *testing.T) {
	c, peer := open(t)
	changeList(t, c, peer, withNanshi)
	recordList(t, c, peer, 2, []byte("of a newer program"))
	if c.PlaceOf(nanshi.ID) == nil || len(c.troubles()) != 1 {
		t.Errorf("南石村 is at %v, warnings: %q", c.PlaceOf(nanshi.ID), c.troubles())
	}
}
