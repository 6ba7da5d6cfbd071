package web

import (
	"maps"
	"slices"
	"testing"

	"hivemesh/alerts"
)

// shows fails unless the phone's map has these people, given in order, and nobody else.
func (p *phone) shows(when string, want ...string) {
	p.t.Helper()
	sleepTicks()
	on := map[string]bool{}
	for _, f := range p.got("positions") {
		for _, at := range f["positions"].([]any) {
			at := at.(map[string]any)
			if on[at["person"].(string)] = true; at["gone"] == true {
				delete(on, at["person"].(string))
			}
		}
	}
	if got := slices.Sorted(maps.Keys(on)); !slices.Equal(got, want) {
		p.t.Errorf("%s: the map has %v, want %v", when, got, want)
	}
}

func (v *town) giveRoles(id alerts.PersonID, roles ...alerts.Role) {
	v.county.mu.Lock()
	defer v.county.mu.Unlock()
	v.people = slices.Clone(v.people)
	v.people[slices.IndexFunc(v.people, func(p alerts.Person) bool { return p.ID == id })].Roles = roles
}

func TestPositionsOnPhonesFollowRolesAndAlarms(t *testing.T) {
	inTown(t, func(t *testing.T, v *town) {
		v.staffed("")
		v.giveRoles("worker", alerts.GridLeader, alerts.Volunteer)
		connect := func(person string) *phone {
			return v.connect("xinzhuang", person, person, `"position":{"lon":116.5,"lat":39.32}`)
		}
		leader, volunteer, other, officer := connect("worker"), connect("volunteer"), connect("neighbour"), connect("officer")
		kiosk := v.signIn("xinzhuang", "kiosk")
		first, second := v.raise("xinzhuang", kiosk, abduction).Incident, v.raise("xinzhuang", kiosk, `{"id":"second","category":"fire","place":{"grid":"xinzhuang-1"}}`).Incident
		do := func(person alerts.PersonID, in alerts.IncidentID, b alerts.Body) {
			v.put(alerts.Event{Station: "xinzhuang", Incident: in, Actor: person, Body: b})
			v.record()
		}
		accept := &alerts.Responded{Step: alerts.KindAccepted}
		do("worker", first, accept)
		do("volunteer", first, accept)
		do("neighbour", second, accept)
		do("worker", first, &alerts.Led{Person: "worker"})
		leader.shows("leading", "volunteer")
		volunteer.shows("searching", "worker")
		other.shows("at another alarm")
		officer.shows("on duty", "neighbour", "volunteer", "worker")

		volunteer.hangUp()
		leader.shows("a searcher has lost his link", "volunteer")
		volunteer = connect("volunteer")
		volunteer.shows("connected again", "worker")

		v.giveRoles("worker", alerts.Volunteer)
		leader.shows("no grid leader any more")
		volunteer.shows("the leader is no grid leader any more")
		v.giveRoles("neighbour")
		officer.shows("one has left the county's service", "volunteer", "worker")
		v.giveRoles("officer", alerts.Volunteer)
		officer.shows("no officer any more")
	})
}
