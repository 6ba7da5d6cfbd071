package web

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/notifiers/ntfy"
)

const volunteersBell = "/v1/people/volunteer/bell"

// fakeBell notes test rings; an app listens once there was one.
type fakeBell struct{ rings []string }

func (b *fakeBell) Listening(alerts.PersonID) bool { return len(b.rings) > 0 }
func (b *fakeBell) TestRing(who alerts.PersonID, after time.Duration) {
	b.rings = append(b.rings, fmt.Sprint(who, " ", after))
}

// withBells is inOwnCounty with registers, and with stations that run this program.
func withBells(t *testing.T, f func(t *testing.T, v *town)) {
	t.Helper()
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		v.changeStations(func(st *api.StationInfo) { st.Format = alerts.FormatBell })
		f(t, v)
	})
}

func (v *town) changeStations(f func(*api.StationInfo)) {
	for _, s := range v.stations {
		s.changeInfo(f)
	}
}

func (v *town) bellAt(at alerts.StationID, token string) (b api.BellView) {
	v.t.Helper()
	a := v.ask(at, request{method: "GET", path: volunteersBell, token: token})
	if a.json(v.t, &b); a.status != 200 {
		v.t.Fatalf("%d %s", a.status, a.body)
	}
	return b
}

func (v *town) newAddress(token string) (made api.NewPushAddressResponse) {
	v.t.Helper()
	a := v.post("hancun-post", volunteersBell+"/addresses", token, nil)
	if a.json(v.t, &made); a.status != 200 {
		v.t.Fatalf("%d %s", a.status, a.body)
	}
	return made
}

func (v *town) wantProblem(what string, a answer, code string) {
	v.t.Helper()
	if a.status < 400 || a.problem(v.t).Code != code {
		v.t.Errorf("%s: %d %s, want %s", what, a.status, a.body, code)
	}
}

// Virtual time begins on a Saturday at 08:00 in China.
func TestQuietHoursAndDaysOff(t *testing.T) {
	withBells(t, func(t *testing.T, v *town) {
		own := v.deskToken("hancun-post", "volunteer")
		set := func(rest string) answer {
			return v.ask("hancun-post", request{method: "POST", path: volunteersBell, token: own, body: `{"rest":` + rest + `}`})
		}
		for _, c := range []struct{ rest, resting string }{
			{`{"quiet_from":"22:00","quiet_until":"08:30"}`, alerts.RestQuietHours},
			{`{"quiet_from":"22:00","quiet_until":"06:00","days_off":[0],"away_until":"1999-12-31T00:00:00Z"}`, ""},
			{`{"away_until":"2000-01-02T00:00:00+08:00"}`, alerts.RestDayOff},
			{`{"days_off":[6,0,6]}`, alerts.RestDayOff},
		} {
			var b api.BellView
			a := set(c.rest)
			if a.json(t, &b); a.status != 200 || b.Resting != c.resting || !b.Changeable || !b.HasNumber {
				t.Errorf("%s: %d %s", c.rest, a.status, a.body)
			}
			versions := v.registry.versions
			if a := set(c.rest); a.status != 200 || v.registry.versions != versions {
				t.Errorf("%s again made a new version: %d %s", c.rest, a.status, a.body)
			}
		}
		for _, wrong := range []string{`{"quiet_from":"22:00"}`, `{"quiet_from":"24:00","quiet_until":"06:00"}`, `{"days_off":[7]}`} {
			if a := set(wrong); a.status != 422 {
				t.Errorf("%s: %d %s", wrong, a.status, a.body)
			}
		}

		atHome := v.deskToken("xinzhuang", "volunteer")
		if b := v.bellAt("xinzhuang", atHome); b.Changeable || !slices.Equal(b.Rest.DaysOff, []time.Weekday{time.Sunday, time.Saturday}) {
			t.Errorf("at the village: %+v", b)
		}
		none := api.SetBellRequest{}
		v.wantProblem("at the village", v.post("xinzhuang", volunteersBell, atHome, none), "not_here")
		v.wantProblem("passing over", v.post("hancun-post", volunteersBell, own, api.SetBellRequest{PassOver: []alerts.StationID{"zhangyong"}}), "forbidden")
		v.registry.older = []alerts.StationID{"zhangyong"}
		v.wantProblem("among older stations", v.post("hancun-post", volunteersBell, own, none), "older_stations")

		shift := alerts.Slot{Person: "volunteer", Duty: "patrol", From: time.Now(), Until: time.Now().Add(time.Hour)}
		plan := &alerts.RosterPlanned{Post: "hancun-post", From: shift.From, Until: shift.Until, Slots: []alerts.Slot{shift}}
		v.rules.Moves[alerts.KindRosterPlanned] = alerts.Move{By: []alerts.Role{alerts.Admin}}
		v.put(alerts.Event{Station: "hancun-post", Incident: alerts.DirectoryID, Actor: "admin", Client: "plan", Body: plan})
		v.record()
		if b := v.bellAt("hancun-post", own); b.Resting != "" {
			t.Errorf("on the roster he rests: %s", b.Resting)
		}
	})
}

func TestChangesAndTestRingsAreLimited(t *testing.T) {
	withBells(t, func(t *testing.T, v *town) {
		own := v.deskToken("hancun-post", "volunteer")
		change := func(n int) answer {
			return v.post("hancun-post", volunteersBell, own, api.SetBellRequest{Rest: api.RestView{DaysOff: []time.Weekday{time.Weekday(n % 7)}}})
		}
		ring := func(int) answer {
			return v.post("hancun-post", volunteersBell+"/test", own, api.TestRingRequest{After: 90})
		}
		for most, ask := range map[*int]func(int) answer{&bellChangeRate.Burst: change, &testRingRate.Burst: ring} {
			for n := range *most {
				if a := ask(n); a.status != 200 {
					t.Fatalf("request %d: %d %s", n, a.status, a.body)
				}
			}
			v.wantProblem("one more", ask(*most), "too_many_tries")
		}
		if rings := v.bell.rings; len(rings) != testRingRate.Burst || rings[0] != "volunteer 1m30s" || !v.bellAt("hancun-post", own).Listening {
			t.Errorf("rung: %v", rings)
		}
	})
}

func TestWhichDeviceAPushAddressBelongsTo(t *testing.T) {
	withBells(t, func(t *testing.T, v *town) {
		admin := v.deskToken("hancun-post", "admin")
		v.wantProblem("with a password", v.post("hancun-post", volunteersBell+"/addresses", v.deskToken("hancun-post", "volunteer"), nil), "forbidden")
		_, phone := v.enrolled("hancun-post", "admin", "volunteer")
		log := &linesWritten{}
		v.ports["hancun-post"].server.router.notes.log = log
		first, second, given := v.newAddress(phone), v.newAddress(phone), v.newAddress(v.deskToken("hancun-post", "dispatcher"))
		log.since(t, "add-push-address dispatcher>volunteer 0;")
		if first.Device != second.Device || first.Topic == second.Topic || !strings.HasPrefix(given.Device, "ntfy:") {
			t.Errorf("devices %s, %s and %s", first.Device, second.Device, given.Device)
		}
		stored, _ := v.at("hancun-post").Contact("volunteer")
		if push := stored.Bell.Push; len(push) != 2 || push[0].Hash != ntfy.KeyOf(second.Topic) || push[1].Hash != ntfy.KeyOf(given.Topic) {
			t.Errorf("stored: %+v", push)
		}
		if list := v.bellAt("hancun-post", phone).Addresses; len(list) != 2 || !list[0].This || list[1].This {
			t.Errorf("listed: %+v", list)
		}
		for _, at := range []alerts.StationID{"hancun-post", "caojiawu-post"} { // the second has never seen the phone
			var p api.PersonResponse
			v.ask(at, request{method: "GET", path: "/v1/people/volunteer", token: v.deskToken(at, "admin")}).json(t, &p)
			if len(p.Devices) != 2 || p.Devices[0].Device != first.Device || p.Devices[1].Device != given.Device {
				t.Errorf("devices at %s: %+v", at, p.Devices)
			}
		}
		v.wantProblem("at the village", v.post("xinzhuang", volunteersBell+"/addresses", v.deskToken("xinzhuang", "admin"), nil), "not_here")
		v.post("hancun-post", "/v1/people/volunteer/end", admin, api.EndAccessRequest{})
		v.wantProblem("after he has left", v.post("hancun-post", volunteersBell+"/addresses", admin, nil), "unknown_person")
	})
}

func TestAtWhichStationsAPhoneSubscribes(t *testing.T) {
	plain := func(host string, only ...alerts.StationID) func(*api.StationInfo) {
		return func(st *api.StationInfo) {
			if len(only) == 0 || slices.Contains(only, st.ID) {
				st.URL = "http://" + host
			}
		}
	}
	for name, c := range map[string]struct {
		public publicPosts
		change func(*api.StationInfo)
		want   []string
	}{
		"a network of its own":    {nil, func(*api.StationInfo) {}, []string{"hancun-post", "caojiawu-post", "xinzhuang local"}},
		"one post is public":      {publicPosts{"caojiawu-post"}, plain("10.0.0.1", "xinzhuang"), []string{"caojiawu-post"}},
		"the others are older":    {nil, func(st *api.StationInfo) { st.Format = alerts.FormatBell - 1 }, []string{"hancun-post"}},
		"this post is local only": {nil, plain("127.0.0.1:8080", "hancun-post"), []string{"caojiawu-post", "xinzhuang local"}},
		"all on one machine":      {nil, plain("127.0.0.1:8080"), []string{"hancun-post", "caojiawu-post", "xinzhuang local"}},
		"no https":                {nil, plain("10.0.0.1"), nil},
	} {
		t.Run(name, func(t *testing.T) {
			withBells(t, func(t *testing.T, v *town) {
				v.changeStations(c.change)
				if c.public != nil {
					v.ports["hancun-post"].server.enrolment.invitations.phoneDirectory.phones = c.public
				}
				admin, versions := v.deskToken("hancun-post", "admin"), v.registry.versions
				if c.want == nil {
					v.wantProblem(name, v.post("hancun-post", volunteersBell+"/addresses", admin, nil), "no_https")
					if v.registry.versions != versions {
						t.Error("an address was stored")
					}
					return
				}
				var got []string
				made := v.newAddress(admin)
				for _, a := range made.Addresses {
					got = append(got, string(a.Station)+map[bool]string{true: " local"}[a.Local])
					if a.Server != v.at(a.Station).info.URL || a.URL != a.Server+"/"+made.Topic || !strings.HasPrefix(a.Link, "ntfy://") {
						t.Errorf("%+v", a)
					}
				}
				if diff := cmp.Diff(c.want, got); diff != "" {
					t.Error(diff)
				}
			})
		})
	}
}

func TestABellMovesWithItsPersonAndIsShownAsHeld(t *testing.T) {
	withBells(t, func(t *testing.T, v *town) {
		admin := v.deskToken("hancun-post", "admin")
		v.newAddress(admin)
		v.post("hancun-post", volunteersBell, admin, api.SetBellRequest{Rest: api.RestView{QuietFrom: "22:00", QuietUntil: "06:00"}})
		v.post("hancun-post", "/v1/people/volunteer", admin, api.ChangePersonRequest{Lifeline: new(" 西街12号 ")})
		if a := v.post("hancun-post", "/v1/people/volunteer", admin, api.ChangePersonRequest{Home: "zhangyong"}); a.status != 202 {
			t.Fatalf("%d %s", a.status, a.body)
		}
		var held heldOutput
		v.ask("hancun-post", request{method: "GET", path: "/v1/held", token: v.deskToken("hancun-post", "volunteer")}).json(t, &held.Body)
		if b := held.Body; b.Person.Home != "zhangyong" || b.Person.Lifeline != "西街12号" || b.Rest.QuietFrom != "22:00" || len(b.Addresses) != 1 {
			t.Errorf("held: %+v", b)
		}
		for who, sees := range map[string]bool{"admin": true, "dispatcher": false, "neighbour": false} {
			a := v.ask("hancun-post", request{method: "GET", path: "/v1/people", token: v.deskToken("hancun-post", who)})
			if strings.Contains(a.body, "西街") != sees {
				t.Errorf("%s: %s", who, a.body)
			}
		}
	})
}

// contestedRecord takes changes as pending, and answers for each with the next outcome; nil: it is never recorded.
type contestedRecord struct {
	PeopleRegistry
	writePath
	outcomes []*api.Kept
	tries    int
}

func (r *contestedRecord) ChangePeople(context.Context, alerts.Subject, string, alerts.StationID, []api.PersonChange, ...alerts.StationID) (api.Submitted, error) {
	r.tries++
	return api.Submitted{Kept: api.Kept{Here: true}}, nil
}

func (r *contestedRecord) AwaitInForce(_ context.Context, t api.Submitted, _ time.Duration) (api.Kept, error) {
	switch kept := r.outcomes[r.tries-1]; {
	case kept == nil:
		return t.Kept, nil
	case kept.Refused != "":
		return *kept, &api.Refusal{Code: kept.Refused}
	default:
		return *kept, nil
	}
}

func TestAChangeThatAnotherPostOvertakesIsMadeAgain(t *testing.T) {
	stale, taken := &api.Kept{Recorded: true, Refused: alerts.Stale}, &api.Kept{Recorded: true}
	for want, outcomes := range map[string][]*api.Kept{"": {stale, stale, taken}, "stale": {stale, stale, stale, stale}, "not_recorded": {nil}} {
		withBells(t, func(t *testing.T, v *town) {
			post := v.at("hancun-post")
			record := &contestedRecord{PeopleRegistry: post, outcomes: outcomes}
			s := newBellServer(&parts{county: post, registry: record, tracker: eventTracker{station: record, closed: t.Context()}, attempts: newAttemptLimits()})
			got := ""
			if err := s.change(t.Context(), alerts.Subject{}, api.PersonChange{ID: "volunteer"}, nil); err != nil {
				got = problemOf(err).Code
			}
			if got != want || record.tries != len(outcomes) {
				t.Errorf("%q after %d tries, want %q after %d", got, record.tries, want, len(outcomes))
			}
		})
	}
}
