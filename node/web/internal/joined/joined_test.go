package joined

import (
	"context"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

type county []api.StationInfo

func (c county) Stations() []api.StationInfo { return c }

func (c county) Issuer(id alerts.StationID) (access.Issuer, bool) {
	k := slices.IndexFunc(c, func(st api.StationInfo) bool { return st.ID == id })
	return access.Issuer{Station: id, Kind: c[k].Kind}, true
}

func TestWhoIsAskedAndBelieved(t *testing.T) {
	up := func(id alerts.StationID, kind alerts.StationKind) api.StationInfo {
		return api.StationInfo{ID: id, Kind: kind, Alive: true, Format: alerts.FormatJoined}
	}
	older, down := up("older", alerts.PolicePost), up("down", alerts.PolicePost)
	older.Format, down.Alive = alerts.FormatJoined-1, false
	answers := map[alerts.StationID]Answer{
		"post": {People: []alerts.PersonID{"han", "somebody else"}},
		"full": {Partial: true},
		"east": {People: []alerts.PersonID{"gao", "lin"}}, // lin is of another village
	}
	var mu sync.Mutex
	var asked []alerts.StationID
	f := Finder{
		Stations: county{up("post", alerts.PolicePost), older, down, up("full", alerts.PolicePost), up("east", alerts.Village), up("far", alerts.Village)},
		Ask: func(_ context.Context, s alerts.StationID, _ Question) (Answer, error) {
			mu.Lock()
			defer mu.Unlock()
			asked = append(asked, s)
			return answers[s], nil
		},
	}
	has, unsure := f.Among(t.Context(), []alerts.Person{{ID: "han", Home: "east"}, {ID: "gao", Home: "east"}, {ID: "lin", Home: "no box"}})
	if slices.Sort(asked); !slices.Equal(asked, []alerts.StationID{"east", "full", "post"}) {
		t.Errorf("asked %v", asked)
	}
	if got := slices.Sorted(maps.Keys(has)); !slices.Equal(got, []alerts.PersonID{"gao", "han"}) {
		t.Errorf("joined: %v", got)
	}
	if len(unsure) != 3 || unsure[0].ID != "older" || unsure[1].ID != "down" || unsure[2].ID != "full" {
		t.Errorf("unsure: %v", unsure)
	}
}

func TestADeviceThatCannotSignInDoesNotCount(t *testing.T) {
	now, devices := time.Date(2027, 3, 1, 0, 0, 0, 0, time.UTC), access.NewInMemory().Devices
	for who, seen := range map[alerts.PersonID]time.Time{"han": now, "shut out": now, "in a drawer": now.Add(-access.CardLife)} {
		if err := devices.MarkSeen(who, access.Card{Device: "phone", Issued: seen.UnixMilli()}, "", seen); err != nil {
			t.Fatal(err)
		}
	}
	f := Finder{Devices: devices, Now: func() time.Time { return now }, Admits: func(who alerts.PersonID, _ string, _ time.Time) bool { return who != "shut out" }}
	if a := f.Answer(Question{}); !slices.Equal(a.People, []alerts.PersonID{"han"}) || a.Partial {
		t.Errorf("%+v", a)
	}
}
