package web

import (
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
)

func TestPeopleWhoStandTogetherAreOfferedDifferentSectors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		team := &alerts.Team{Sectors: []alerts.Sector{{ID: "1"}, {ID: "2"}, {ID: "3"}}}
		o := offers{to: map[alerts.PersonID]standingOffer{}}
		want := func(p alerts.PersonID, id alerts.SectorID, unwanted ...alerts.SectorID) {
			t.Helper()
			if got := o.next(team, p, nil, unwanted); got.ID != id {
				t.Errorf("%s is offered %s, want %s", p, got.ID, id)
			}
		}
		want("lin", "1")
		want("gao", "2")
		want("lin", "1")
		want("gao", "3", "2") // he has given it back
		want("xu", "2")
		want("guo", "1") // more people than sectors
		time.Sleep(offerStands + time.Second)
		want("gao", "1")
	})
}
