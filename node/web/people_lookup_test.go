package web

import (
	"fmt"
	"math/rand/v2"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

// addPeople registers n people with few names among them. Some have left.
func (v *town) addPeople(n int) (ids []string) {
	random := rand.New(rand.NewPCG(1, 2))
	for k := range n {
		name, phone := []string{"王强", "王　强", "李静", fmt.Sprint("赵", k)}[random.IntN(4)], fmt.Sprintf("139%08d", k)
		grants := [][]alerts.Grant{{}, {{Role: alerts.Reporter}}, {{Role: alerts.Volunteer}}, {{Role: alerts.Officer}}, {{Role: alerts.Dispatcher}}}[random.IntN(5)]
		ids = append(ids, fmt.Sprint("p-", k))
		change := []api.PersonChange{{ID: alerts.PersonID(ids[k]), Name: &name, Phone: &phone, Grants: &grants}}
		if _, err := v.at("hancun-post").ChangePeople(v.t.Context(), alerts.Subject{}, "", v.stations[random.IntN(len(v.stations))].info.ID, change); err != nil {
			v.t.Fatal(err)
		}
	}
	return ids
}

// asEachViewer calls f with the whole list as several people see it, and a way to ask as the same person.
func asEachViewer(t *testing.T, f func(t *testing.T, ids []string, whole api.PeopleResponse, get func(path string, into any))) {
	for who, at := range map[string]alerts.StationID{"admin": "hancun-post", "dispatcher": "hancun-post", "officer": "hancun-post", "volunteer": "xinzhuang"} {
		t.Run(who, func(t *testing.T) {
			inOwnCounty(t, func(t *testing.T, v *town) {
				v.register()
				ids, token := v.addPeople(80), v.deskToken(at, who)
				get := func(path string, into any) {
					t.Helper()
					a := v.ask(at, request{method: "GET", path: path, token: token})
					if a.status != 200 {
						t.Fatalf("%s: %d %s", path, a.status, a.body)
					}
					a.json(t, into)
				}
				var whole api.PeopleResponse
				get("/v1/people", &whole)
				f(t, ids, whole, get)
			})
		})
	}
}

func TestNamesAreThoseOfTheWholeList(t *testing.T) {
	asEachViewer(t, func(t *testing.T, ids []string, whole api.PeopleResponse, get func(string, any)) {
		for _, id := range ids {
			var got api.NamesResponse
			get("/v1/names?id=nobody,"+id+","+id, &got)
			want := api.PeopleResponse{
				People: slices.DeleteFunc(slices.Clone(whole.People), func(p api.PersonView) bool { return string(p.ID) != id }),
				Former: slices.DeleteFunc(slices.Clone(whole.Former), func(p api.FormerPerson) bool { return string(p.ID) != id }),
			}
			if diff := cmp.Diff(want, got.PeopleResponse, cmpopts.EquateEmpty()); diff != "" {
				t.Fatal(diff)
			}
			var namesakes, atHome []api.PersonView
			for _, p := range withNames(want) {
				namesakes = slices.DeleteFunc(withNames(whole), func(o api.PersonView) bool { return o.ID == p.ID || alerts.NameKey(o.Name) != alerts.NameKey(p.Name) })
				atHome = slices.DeleteFunc(slices.Clone(namesakes), func(o api.PersonView) bool { return o.Home != p.Home })
			}
			if !allAmong(got.Namesakes, namesakes) || !allAmong(atHome, got.Namesakes) || len(got.Namesakes) > len(atHome)+1 || len(got.Namesakes) == 0 && len(namesakes) > 0 {
				t.Fatalf("%s has the namesakes %v, and was given %v", id, namesakes, got.Namesakes)
			}
		}
	})
}

func allAmong(some, all []api.PersonView) bool {
	return !slices.ContainsFunc(some, func(p api.PersonView) bool {
		return !slices.ContainsFunc(all, func(o api.PersonView) bool { return cmp.Equal(p, o) })
	})
}

// A search by number must not tell somebody who is not shown numbers whose it is.
func TestASearchFindsWhatTheWholeListShows(t *testing.T) {
	asEachViewer(t, func(t *testing.T, _ []string, whole api.PeopleResponse, get func(string, any)) {
		var county api.StationsResponse
		get("/v1/stations", &county)
		has := func(p api.PersonView, r alerts.Role) bool { return slices.Contains(p.Roles, r) }
		for query, matches := range map[string]func(p api.PersonView) bool{
			"":               func(api.PersonView) bool { return true },
			"home=zhangyong": func(p api.PersonView) bool { return p.Home == "zhangyong" },
			"q=1390000001":   func(p api.PersonView) bool { return strings.HasPrefix(p.Phone, "1390000001") },
			"q=139-0000-001": func(p api.PersonView) bool { return strings.HasPrefix(p.Phone, "1390000001") },
			"q=" + url.QueryEscape("+86 139 0000 ００１２"): func(p api.PersonView) bool { return p.Phone == "13900000012" },
			"q=OFFICER+caojiawu":            func(p api.PersonView) bool { return has(p, alerts.Officer) && p.Home == "caojiawu-post" },
			"q=" + url.QueryEscape("王　志愿者"): func(p api.PersonView) bool { return has(p, alerts.Volunteer) && strings.HasPrefix(p.Name, "王") },
			"duty=dispatcher":               func(p api.PersonView) bool { return has(p, alerts.Dispatcher) },
			"duty=patrol":                   func(p api.PersonView) bool { return len(p.Roles) > 0 && !has(p, alerts.Reporter) },
		} {
			var want api.RegisterResponse
			for _, st := range county.Stations {
				home := st.ID
				there := slices.DeleteFunc(slices.Clone(whole.People), func(p api.PersonView) bool { return p.Home != home || !matches(p) })
				if want.People = append(want.People, there...); len(there) > 0 {
					ended := slices.DeleteFunc(slices.Clone(there), func(p api.PersonView) bool { return !p.Ended })
					want.Homes = append(want.Homes, api.HomeCount{Home: home, People: len(there), Ended: len(ended)})
				}
			}
			for _, limit := range []int{200, 30, 0} {
				var got api.RegisterResponse
				get(fmt.Sprintf("/v1/register?limit=%d&%s", limit, query), &got)
				want.People = want.People[:min(len(want.People), limit)]
				if diff := cmp.Diff(want, got, cmpopts.EquateEmpty()); diff != "" {
					t.Fatalf("%s, at most %d: %s", query, limit, diff)
				}
			}
		}
	})
}

func TestASearchPutsWholeNamesFirst(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		for k, name := range []string{"钱强伟", "钱强", "钱强磊", "钱强"} {
			change := []api.PersonChange{{ID: alerts.PersonID(fmt.Sprint("p-", k)), Name: &name, Grants: &[]alerts.Grant{{Role: alerts.Volunteer}}}}
			if _, err := v.at("hancun-post").ChangePeople(t.Context(), alerts.Subject{}, "", v.stations[k/2].info.ID, change); err != nil {
				t.Fatal(err)
			}
		}
		for _, q := range []string{"钱强", "钱 强", "志愿者 钱强"} {
			var got api.RegisterResponse
			v.ask("hancun-post", request{method: "GET", path: "/v1/register?limit=3&q=" + url.QueryEscape(q), token: v.deskToken("hancun-post", "admin")}).json(t, &got)
			if len(got.People) != 3 || got.People[0].Name != "钱强" || got.People[1].Name != "钱强" {
				t.Errorf("%s finds %v", q, got.People)
			}
		}
	})
}

func TestStaffingIsThatOfTheWholeList(t *testing.T) {
	asEachViewer(t, func(t *testing.T, _ []string, whole api.PeopleResponse, get func(string, any)) {
		want := map[alerts.StationID][]alerts.Role{"zhangyong": {}, "nowhere": {}}
		for _, p := range whole.People {
			if p.Home == "zhangyong" {
				want[p.Home] = slices.Compact(slices.Sorted(slices.Values(append(want[p.Home], p.Roles...))))
			}
		}
		var got api.StaffingResponse
		get("/v1/staffing?home=zhangyong,nowhere", &got)
		slices.Sort(got.Homes["zhangyong"])
		if diff := cmp.Diff(want, got.Homes); diff != "" {
			t.Error(diff)
		}
	})
}

func TestStaffingOfAGrid(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		v.people[slices.IndexFunc(v.people, func(p alerts.Person) bool { return p.ID == "worker" })].Grids = []string{"nanshi", "other"}
		var got api.StaffingResponse
		v.ask("hancun-post", request{method: "GET", path: "/v1/staffing?grid=nanshi,beishi", token: v.deskToken("hancun-post", "dispatcher")}).json(t, &got)
		if diff := cmp.Diff(map[string][]alerts.Role{"nanshi": {alerts.GridWorker}, "beishi": {}}, got.Grids); diff != "" {
			t.Error(diff)
		}
	})
}

func TestTooManyIDsAreRefused(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		for _, path := range []string{"/v1/names?id=", "/v1/staffing?home=", "/v1/staffing?grid="} {
			for n, want := range map[int]int{maxLookedUp: 200, maxLookedUp + 1: 422} {
				if a := v.ask("hancun-post", request{method: "GET", path: path + strings.Repeat("a,", n-1) + "a", token: v.deskToken("hancun-post", "dispatcher")}); a.status != want {
					t.Errorf("%s with %d ids: %d %s", path, n, a.status, a.body)
				}
			}
		}
	})
}
