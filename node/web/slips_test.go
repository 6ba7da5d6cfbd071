package web

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
)

const slipPost = "hancun-post"

// office is the post at which an admin prints slips for three volunteers, of whom two have the same name.
type office struct{ *town }

func withVolunteers(t *testing.T, f func(t *testing.T, o office)) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		o := office{v}
		o.moveTo("https://hancun-post.yongqing.example")
		for id, who := range map[alerts.PersonID][2]string{"han": {"韩梅", "13900001111"}, "wei1": {"张伟", "13900002222"}, "wei2": {"张伟", "13900003333"}} {
			o.change("xinzhuang", api.PersonChange{ID: id, Name: &who[0], Phone: &who[1], Grants: &[]alerts.Grant{{Role: alerts.Volunteer}}})
		}
		f(t, o)
	})
}

// moveTo gives the post another address.
func (o office) moveTo(url string) {
	o.at(slipPost).setURL(url)
	o.ports[slipPost].server.enrolment.invitations.site.onChange(api.Change{Stations: true})
}

func (o office) change(home alerts.StationID, c api.PersonChange) {
	o.t.Helper()
	if _, err := o.at(slipPost).ChangePeople(o.t.Context(), alerts.Subject{}, "", home, []api.PersonChange{c}); err != nil {
		o.t.Fatal(err)
	}
}

func (o office) asAdmin(path string, body any) answer {
	o.t.Helper()
	return o.post(slipPost, path, o.deskToken(slipPost, "admin"), body)
}

func (o office) print(voids int, people ...alerts.PersonID) (out api.SlipsResponse) {
	o.t.Helper()
	a := o.asAdmin("/v1/slips", api.PrintSlipsRequest{People: people, Voids: voids})
	if a.status != http.StatusOK {
		o.t.Fatalf("print: %d %s", a.status, a.body)
	}
	a.json(o.t, &out)
	return out
}

func (o office) code(voids int, person alerts.PersonID) string {
	o.t.Helper()
	return codeOf(o.t, o.print(voids, person).Villages[0].Slips[0].Link)
}

func (o office) listed(id alerts.PersonID) (api.NotJoinedPerson, bool) {
	o.t.Helper()
	var list api.NotJoinedResponse
	o.ask(slipPost, request{method: http.MethodGet, path: "/v1/slips", token: o.deskToken(slipPost, "admin")}).json(o.t, &list)
	for _, v := range list.Villages {
		if k := slices.IndexFunc(v.People, func(p api.NotJoinedPerson) bool { return p.ID == id }); k >= 0 {
			return v.People[k], true
		}
	}
	return api.NotJoinedPerson{}, false
}

func (o office) scan(code string, h *handset) int {
	o.t.Helper()
	return o.post(slipPost, "/v1/enrolments", "", map[string]any{"code": code, "key": h.spki}).status
}

func TestASlipLetsOnePhoneInUntilItsLastDay(t *testing.T) {
	withVolunteers(t, func(t *testing.T, o office) {
		var made api.SlipsResponse
		o.asAdmin("/v1/slips", api.PrintSlipsRequest{People: []alerts.PersonID{"han", "wei1", "wei1"}, Days: 2}).json(t, &made)
		codes, ends := map[alerts.PersonID]string{}, map[alerts.PersonID]string{}
		for _, s := range made.Villages[0].Slips {
			codes[s.Person], ends[s.Person] = codeOf(t, s.Link), s.PhoneEnd
		}
		if len(made.Villages[0].Slips) != 2 || ends["han"] != "" || ends["wei1"] != "2222" {
			t.Errorf("one slip each, with the end of the number for a namesake only: %+v", made.Villages)
		}
		until := time.Time(made.Until)
		for days, got := range map[int]time.Time{2: until, 14: time.Time(o.print(0, "wei2").Until)} {
			if got.In(alerts.ChinaTime).Format(time.DateTime) != time.Now().In(alerts.ChinaTime).AddDate(0, 0, days).Format(time.DateOnly)+" 00:00:00" {
				t.Errorf("a slip for %d days is valid until %s", days, got)
			}
		}
		if a := o.post(slipPost, "/v1/held", "", map[string]any{"code": codes["han"]}); a.status != http.StatusNotFound {
			t.Errorf("a slip shows what is held about her: %d", a.status)
		}
		if a := o.post(slipPost, "/v1/enrolments", "", map[string]any{"code": codes["han"], "login": "han", "password": goodPassword}); a.status != http.StatusForbidden {
			t.Errorf("a slip sets a password: %d %s", a.status, a.body)
		}

		time.Sleep(time.Until(until) - time.Minute)
		hers := newHandset(t)
		if first, again, other := o.scan(codes["han"], hers), o.scan(codes["han"], hers), o.scan(codes["han"], newHandset(t)); first != 200 || again != 200 || other != 404 {
			t.Errorf("on the last evening: her phone %d, its repeated request %d, another phone %d", first, again, other)
		}
		time.Sleep(time.Minute)
		if status := o.scan(codes["wei1"], newHandset(t)); status != http.StatusNotFound {
			t.Errorf("at midnight: %d", status)
		}
		if p, listed := o.listed("wei1"); !listed || p.SlipUntil != nil {
			t.Errorf("after his slip has expired: %+v, listed: %v", p, listed)
		}
	})
}

// What rules out a slip does so both when it is printed and when one that was printed earlier is used.
func TestWhoGetsNoSlip(t *testing.T) {
	given := func(grants ...alerts.Grant) func(office) {
		return func(o office) { o.change("xinzhuang", api.PersonChange{ID: "han", Grants: &grants}) }
	}
	volunteer := alerts.Grant{Role: alerts.Volunteer}
	for name, happens := range map[string]func(office){
		"an auxiliary officer too": given(volunteer, alerts.Grant{Role: alerts.AuxiliaryPolice}),
		"a dispatcher":             given(alerts.Grant{Role: alerts.Dispatcher}),
		"an admin":                 given(volunteer, alerts.Grant{Role: alerts.Admin}),
		"an officer from next week": func(o office) {
			given(volunteer, alerts.Grant{Role: alerts.Officer, From: time.Now().AddDate(0, 0, 7)})(o)
		},
		"without a role": given(),
		"removed":        func(o office) { o.change("xinzhuang", api.PersonChange{ID: "han", Remove: true}) },
		"has a phone":    func(o office) { o.enrolled(slipPost, "admin", "han") },
		"has signed in here with a phone of her village": func(o office) {
			h, _ := o.enrolled("xinzhuang", "admin", "han")
			o.signInCard(slipPost, h, "")
		},
		"has a password": func(o office) { o.change("xinzhuang", api.PersonChange{ID: "han", Password: new("a hash")}) },
	} {
		t.Run(name, func(t *testing.T) {
			withVolunteers(t, func(t *testing.T, o office) {
				code := o.code(0, "han")
				happens(o)
				if status := o.scan(code, newHandset(t)); status != http.StatusNotFound {
					t.Errorf("her slip: %d", status)
				}
				if _, listed := o.listed("han"); listed {
					t.Error("she is listed")
				}
				a := o.asAdmin("/v1/slips", api.PrintSlipsRequest{People: []alerts.PersonID{"wei1", "han"}})
				if p, _ := o.listed("wei1"); a.status != http.StatusConflict || p.SlipUntil != nil {
					t.Errorf("a sheet with her on it: %d %s; her neighbour: %+v", a.status, a.body, p)
				}
			})
		})
	}
}

func TestPrintingAgainVoidsOnlyWhatTheAdminWasToldOf(t *testing.T) {
	withVolunteers(t, func(t *testing.T, o office) {
		first, his, lost := o.code(0, "han"), o.code(0, "wei1"), o.code(0, "wei2")
		stale := o.asAdmin("/v1/slips", api.PrintSlipsRequest{People: []alerts.PersonID{"wei1"}})
		if stale.status != http.StatusConflict || !strings.Contains(stale.body, "别的管理员") {
			t.Errorf("a second admin, whose list shows no slip: %d %s", stale.status, stale.body)
		}
		second := o.code(1, "han")
		if a := o.asAdmin("/v1/slips/void", api.VoidSlipsRequest{People: []alerts.PersonID{"wei2"}}); !strings.Contains(a.body, `"voided":1`) {
			t.Errorf("void: %d %s", a.status, a.body)
		}
		var got []int
		for _, code := range []string{first, lost, second, his} {
			got = append(got, o.scan(code, newHandset(t)))
		}
		if !slices.Equal(got, []int{404, 404, 200, 200}) {
			t.Errorf("the replaced, the voided, the new and the untouched slip: %v", got)
		}
	})
}

func TestSlipsEndWithTheirMakersRole(t *testing.T) {
	withVolunteers(t, func(t *testing.T, o office) {
		o.change(slipPost, api.PersonChange{ID: "clerk", Name: new("文员"), Grants: &[]alerts.Grant{{Role: alerts.Admin}}})
		var made api.SlipsResponse
		o.post(slipPost, "/v1/slips", o.deskToken(slipPost, "clerk"), api.PrintSlipsRequest{People: []alerts.PersonID{"han"}}).json(t, &made)
		o.change(slipPost, api.PersonChange{ID: "clerk", Remove: true})
		p, _ := o.listed("han")
		if status := o.scan(codeOf(t, made.Villages[0].Slips[0].Link), newHandset(t)); status != http.StatusNotFound || p.SlipUntil != nil {
			t.Errorf("her slip: %d; on the list: %+v", status, p)
		}
	})
}

func TestNoSlipIsPrintedThatAPhoneCouldNotOpen(t *testing.T) {
	withVolunteers(t, func(t *testing.T, o office) {
		for _, url := range []string{"http://192.168.1.5:8080", "https://127.0.0.1:8443"} {
			o.moveTo(url)
			if a := o.asAdmin("/v1/slips", api.PrintSlipsRequest{People: []alerts.PersonID{"han"}}); !strings.Contains(a.body, "no_phone_address") {
				t.Errorf("at %s: %d %s", url, a.status, a.body)
			}
		}
	})
}

func TestSlipsBeyondTheLimitsAreRefusedInChinese(t *testing.T) {
	withVolunteers(t, func(t *testing.T, o office) {
		for want, ask := range map[string]api.PrintSlipsRequest{
			"1 到 14 天": {People: []alerts.PersonID{"han"}, Days: 15},
			"按乡镇分批":    {People: slices.Repeat([]alerts.PersonID{"han"}, api.MaxSlipsAtOnce+1)},
		} {
			if a := o.asAdmin("/v1/slips", ask); a.status != http.StatusUnprocessableEntity || !strings.Contains(a.body, want) {
				t.Errorf("no %q in %d %s", want, a.status, a.body)
			}
		}
	})
}
