package changes

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/internal/county/people"
	"hivemesh/node/internal/harness/roomtest"
)

func volunteer(id alerts.PersonID) []api.PersonChange {
	return []api.PersonChange{{ID: id, Name: new(string(id)), Grants: &[]alerts.Grant{{Role: alerts.Volunteer}}}}
}

// add sends a new volunteer, who stays pending until the next commit.
func (o *office) add(request string, home alerts.StationID, id alerts.PersonID) error {
	_, err := o.office.ChangePeople(o.t.Context(), o.yu, request, home, volunteer(id))
	return err
}

// set sends the document in force with some words replaced. It stays pending until the next commit.
func (o *office) set(request string, which alerts.Kind, old, with string) error {
	text, _ := o.county.ConfigText(which)
	_, err := o.office.SetConfig(o.t.Context(), o.yu, request, which, bytes.ReplaceAll(text, []byte(old), []byte(with)))
	return err
}

func (o *office) wantErr(what string, got, want error) {
	o.t.Helper()
	if !errors.Is(got, want) {
		o.t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func (o *office) wantPeople(ids ...alerts.PersonID) {
	o.t.Helper()
	o.record(api.Submitted{}, nil)
	for _, id := range ids {
		if _, known := o.people.Person(id); !known {
			o.t.Errorf("%s was accepted and is lost", id)
		}
	}
}

func TestACutOffPostRefusesASecondChangeOfADocument(t *testing.T) {
	for which, old := range map[alerts.Kind]string{alerts.KindRulesSet: "附近发生火情", alerts.KindTerritorySet: "辛屯村", alerts.KindStationsSet: "辛屯"} {
		atOffice(t, func(o *office) {
			o.wantErr("the first", o.set("first", which, old, old+"甲"), nil)
			waiting := len(o.cluster.PendingOf(roomtest.Cell))
			o.wantErr("the second", o.set("second", which, old, old+"乙"), api.ErrEarlierPending)
			if n := len(o.cluster.PendingOf(roomtest.Cell)); n != waiting {
				t.Errorf("%s: the refused change left %d events", which, n-waiting)
			}
			o.wantErr("the first, sent again", o.set("first", which, old, old+"甲"), nil)
			o.wantErr("another document", o.add("other", "xinzhuang", "wu"), nil)
			o.wantPeople("wu")
			o.wantErr("the second, after the link is back", o.set("second", which, old, old+"乙"), nil)
		})
	}
}

func TestACutOffPostRefusesASecondChangeOfAVillagesPeople(t *testing.T) {
	atOffice(t, func(o *office) {
		o.wantErr("the first", o.add(o.id(), "xinzhuang", "wu-1"), nil)
		o.wantErr("the second", o.add(o.id(), "xinzhuang", "wu-2"), api.ErrEarlierPending)
		list := []people.HomeChange{{Home: "xinzhuang", Changes: volunteer("sun-1")}, {Home: "zhangyong", Changes: volunteer("sun-2")}}
		o.people.ChangeHomes(o.t.Context(), o.rooms.Door, o.yu, list)
		o.wantErr("a list for that village", list[0].Err, api.ErrEarlierPending)
		o.wantErr("a list for another", list[1].Err, nil)
		o.wantPeople("wu-1", "sun-2")
	})
}

func TestACutOffPostSaysWhatIsWaiting(t *testing.T) {
	atOffice(t, func(o *office) {
		waiting := func() (all []string) {
			for _, c := range o.Waiting().Changes {
				all = append(all, fmt.Sprint(c.What.Zh, " ", c.Seconds))
			}
			return all
		}
		o.wantErr("people", o.add(o.id(), "xinzhuang", "wu-1"), nil)
		time.Sleep(time.Minute)
		o.wantErr("rules", o.set(o.id(), alerts.KindRulesSet, "附近发生火情", "附近着火了"), nil)
		if got, want := waiting(), []string{"辛屯村站的人员 60", "规则 0"}; !slices.Equal(got, want) {
			t.Errorf("waiting: %q, want %q", got, want)
		}
		o.wantPeople("wu-1")
		if got := waiting(); got != nil {
			t.Errorf("after the link is back: %q", got)
		}
	})
}

func TestChangesOfPeopleInQuickSuccessionAllCount(t *testing.T) {
	atOffice(t, func(o *office) {
		o.wantErr("the first", o.add("first", "xinzhuang", "wu-1"), nil)
		second := make(chan error)
		go func() { second <- o.add("second", "xinzhuang", "wu-2") }()
		synctest.Wait()
		o.cluster.Commit()
		o.wantErr("the second", <-second, nil)
		o.wantPeople("wu-1", "wu-2")
	})
}

func TestAVillageStaysWhileSomebodyMovesIn(t *testing.T) {
	atOffice(t, func(o *office) {
		o.edit(alerts.KindStationsSet, `"stations":[`, `"stations":[{"id":"dongcun","name":"东村","kind":"village"},`)
		o.wantErr("moving in", o.add(o.id(), "dongcun", "zhou"), nil)
		_, err := o.PreviewUndo(o.yu, o.latest().Index)
		o.wantErr("the preview of its removal", err, api.ErrEarlierPending)
	})
}

func TestNobodyMovesIntoAVillageThatIsBeingRemoved(t *testing.T) {
	atOffice(t, func(o *office) {
		o.edit(alerts.KindStationsSet, `"stations":[`, `"stations":[{"id":"dongcun","name":"东村","kind":"village"},`)
		_, err := o.Undo(o.t.Context(), o.yu, o.id(), o.latest().Index)
		o.wantErr("its removal", err, nil)
		o.wantErr("moving in", o.add(o.id(), "dongcun", "zhao"), api.ErrEarlierPending)
	})
}

// A move writes the new register and then the old one. It must not begin if it cannot end.
func TestAMoveWaitsForTheVillageThatIsLeft(t *testing.T) {
	atOffice(t, func(o *office) {
		o.changePeople("xinzhuang", volunteer("zhang")...)
		o.wantErr("a neighbour", o.add(o.id(), "xinzhuang", "wang"), nil)
		o.wantErr("the move", o.add(o.id(), "zhangyong", "zhang"), api.ErrEarlierPending)
	})
}

// Two posts that are cut off from each other cannot know of each other's changes.
func TestTheHistoryTellsOfAChangeThatLostToAnotherPosts(t *testing.T) {
	atOffice(t, func(o *office) {
		o.wantErr("here", o.add(o.id(), "xinzhuang", "wu-1"), nil)
		rival := *o.cluster.PendingOf(roomtest.Cell)[0].Body.(*alerts.RegisterSet)
		o.cluster.Record("caojiawu-post", o.yu.Person, alerts.DirectoryID, &rival)
		o.record(api.Submitted{}, nil)
		all := o.Changes(api.ChangeOfPeople, 0).Changes
		if len(all) < 2 || !strings.Contains(chinese(all[0].What), "对辛屯村站人员的更改没有生效") || strings.Contains(chinese(all[1].What), "没有生效") {
			t.Errorf("the history says %+v", all)
		}
	})
}
