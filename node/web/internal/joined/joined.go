// Package joined finds out who has a device. No record holds that: each station lists the devices that it has let in or seen,
// so a post or centre asks those that could have let a person in.
//
// It passes on ids only, never a device or the time at which one was seen. A station that does not answer is named; its silence
// is never taken to mean that it knows nobody.
package joined

import (
	"context"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"hivemesh/alerts"
	"hivemesh/node/access"
	"hivemesh/node/api"
)

// askAtOnce is how many stations are asked at the same time: 400 boxes that need half a second each answer within 4 s.
const askAtOnce = 50

// Question asks a station who has a device.
type Question struct {
	Person alerts.PersonID `json:"person,omitempty"` // empty: everybody
}

// Answer names the people of whom a station knows a device that is still let in.
type Answer struct {
	People  []alerts.PersonID `json:"people"`
	Partial bool              `json:"partial,omitempty"` // its list of devices is full, so it may have forgotten some
}

// Stations are the county's stations.
type Stations interface {
	Stations() []api.StationInfo
	Issuer(alerts.StationID) (access.Issuer, bool)
}

// Finder answers for this station, and asks the others.
type Finder struct {
	Stations Stations
	Devices  *access.Devices
	// Admits reports whether a device that was let in at some time has not been shut out since.
	Admits func(who alerts.PersonID, device string, issued time.Time) bool
	Ask    func(context.Context, alerts.StationID, Question) (Answer, error)
	Now    func() time.Time
}

// Answer says what this station knows. A device that was not seen for half a year no longer counts: its owner may need a slip.
func (f Finder) Answer(q Question) (a Answer) {
	var devices []access.Device
	if q.Person != "" {
		devices = f.Devices.Of(q.Person)
	} else {
		devices, a.Partial = f.Devices.All()
	}
	now := f.Now()
	for _, d := range devices {
		if now.Sub(d.Seen) < access.CardLife && f.Admits(d.Person, d.ID, d.Issued) {
			a.People = append(a.People, d.Person)
		}
	}
	slices.Sort(a.People)
	a.People = slices.Compact(a.People)
	return a
}

// Among returns those of people who have a device, and the stations that could not tell in full before ctx ended.
func (f Finder) Among(ctx context.Context, people []alerts.Person) (has map[alerts.PersonID]bool, unsure []api.StationName) {
	var q Question
	if len(people) == 1 {
		q.Person = people[0].ID
	}
	byID, homes := map[alerts.PersonID]alerts.Person{}, map[alerts.StationID]bool{}
	for _, p := range people {
		byID[p.ID], homes[p.Home] = p, true
	}
	has = map[alerts.PersonID]bool{}
	stations := f.Stations.Stations()
	failed := make([]bool, len(stations))
	var mu sync.Mutex
	var asking errgroup.Group
	asking.SetLimit(askAtOnce)
	for k, st := range stations {
		issuer, member := f.Stations.Issuer(st.ID)
		if !member || len(people) == 0 || !issuer.Kind.Trusted() && !homes[issuer.Station] {
			continue
		}
		asking.Go(func() error {
			a, answered := f.answerOf(ctx, st, q)
			mu.Lock()
			defer mu.Unlock()
			failed[k] = !answered || a.Partial
			for _, id := range a.People {
				if p, asked := byID[id]; asked && issuer.MayIssueCard(p) { // a village box speaks for its own people only
					has[id] = true
				}
			}
			return nil
		})
	}
	_ = asking.Wait() // none returns an error
	for k, st := range stations {
		if failed[k] {
			unsure = append(unsure, api.StationName{ID: st.ID, Name: st.Name, Kind: st.Kind})
		}
	}
	return has, unsure
}

// answerOf asks one station. An older program does not know the question, and is not dialled.
func (f Finder) answerOf(ctx context.Context, st api.StationInfo, q Question) (a Answer, answered bool) {
	if st.Self {
		return f.Answer(q), true
	}
	if !st.Alive || st.Format < alerts.FormatJoined {
		return a, false
	}
	a, err := f.Ask(ctx, st.ID, q)
	return a, err == nil
}
