package county

import (
	"fmt"
	"testing"

	"hivemesh/alerts"
	"hivemesh/cluster/trust"
	"hivemesh/node/internal/harness/roomtest"
)

func TestEveryFormerBoxLeadsToTheLatest(t *testing.T) {
	c, peer := open(t)
	admit := func(s alerts.StationID) {
		id, err := peer.Authority.NewStation(trust.Who{County: peer.File.Name, Cell: roomtest.Cell, Kind: alerts.Village, Station: s})
		if err == nil {
			_, err = peer.Keyring.Add(id.Cert.Raw)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	boxes := []alerts.StationID{roomtest.Box}
	for n := 2; n <= 11; n++ {
		last, next := boxes[len(boxes)-1], alerts.StationID(fmt.Sprintf("%s-%d", roomtest.Box, n))
		peer.Revoke(last, trust.Replaced)
		if now := c.CurrentHome(last); now != last {
			t.Errorf("before its successor has joined, %s leads to %s", last, now)
		}
		admit(next)
		boxes = append(boxes, next)
		for _, s := range boxes {
			if now := c.CurrentHome(s); now != next {
				t.Errorf("%s leads to %s, want %s", s, now, next)
			}
		}
	}

	// These only look like a line of successors: the first is still there.
	for _, s := range []alerts.StationID{"works", "works-2", "works-3"} {
		admit(s)
	}
	peer.Revoke("works-2", trust.Replaced)
	if now := c.CurrentHome("works-2"); now != "works-2" {
		t.Errorf("works-2 leads to its neighbour %s", now)
	}
}
