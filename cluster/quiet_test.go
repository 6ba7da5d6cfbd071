package cluster

import (
	"testing"

	"hivemesh/cluster/gossip"
)

func TestAFewOlderStationsLeaveTheCountyQuiet(t *testing.T) {
	current := gossip.Member{Alive: true, Hints: gossip.Hints{Format: quietFormat}}
	older, off := gossip.Member{Alive: true, Hints: gossip.Hints{Format: quietFormat - 1}}, gossip.Member{}
	if !mostTellSums([]gossip.Member{current, current, older, off, off}) {
		t.Error("one older station of three keeps the others comparing")
	}
	if mostTellSums([]gossip.Member{current, older}) {
		t.Error("a station is quiet although nobody would tell it of a missed alarm")
	}
}
