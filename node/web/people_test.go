package web

import (
	"encoding/json"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"hivemesh/alerts"
	"hivemesh/node/api"
	"hivemesh/node/web/internal/live"
)

func writeFile(path string, b []byte) error { return os.WriteFile(path, b, 0o600) }

// Ending a device, all sessions, a role or the person closes the websocket within two seconds, with a code that says
// why, and later requests are refused.
func TestTheEndedPhone(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		admin := v.deskToken("hancun-post", "admin")
		end := func(person string, body map[string]any) {
			t.Helper()
			if a := v.post("hancun-post", "/v1/people/"+person+"/end", admin, body); a.status != 202 {
				t.Fatalf("end %s: %d %s", person, a.status, a.body)
			}
		}
		out := func(p *phone, h *handset) {
			t.Helper()
			within(t, 2*time.Second, func() {
				if code := p.closedWith(t); code != live.CloseEnded.Code {
					t.Errorf("closed with %d", code)
				}
			})
			if a := v.signInCard("zhangyong", h, ""); a.status != 401 {
				t.Errorf("signs in again: %d %s", a.status, a.body)
			}
		}
		lost, _ := v.enrolled("xinzhuang", "admin", "volunteer")
		kept, _ := v.enrolled("xinzhuang", "admin", "volunteer")
		var in, in2 api.SessionBody
		v.signInCard("zhangyong", lost, "").json(t, &in)
		v.signInCard("zhangyong", kept, "").json(t, &in2)
		ended, stays := v.listenWith("zhangyong", in.Token, "lost"), v.listenWith("zhangyong", in2.Token, "kept")

		var one struct{ Devices []api.DeviceView }
		v.ask("xinzhuang", request{method: "GET", path: "/v1/people/volunteer", token: v.deskToken("xinzhuang", "admin")}).json(t, &one)
		if len(one.Devices) != 2 || one.Devices[0].Name != "手机" || one.Devices[0].Station != "xinzhuang" {
			t.Fatalf("devices %+v", one.Devices)
		}
		device, err := json.Marshal(one.Devices[1].Device)
		if err != nil {
			t.Fatal(err)
		}
		end("volunteer", map[string]any{"device": json.RawMessage(device)})
		out(ended, lost)
		if a := v.ask("zhangyong", request{method: "GET", path: "/v1/session", token: in2.Token}); a.status != 200 {
			t.Errorf("the other phone: %d %s", a.status, a.body)
		}
		end("volunteer", map[string]any{"sign_out": true})
		out(stays, kept)
		time.Sleep(time.Second) // a phone enrolled in the instant of the ending counts as before it
		fresh, _ := v.enrolled("xinzhuang", "admin", "volunteer")
		if a := v.signInCard("zhangyong", fresh, ""); a.status != 200 {
			t.Errorf("a phone enrolled since: %d %s", a.status, a.body)
		}

		desk := v.listenWith("hancun-post", v.deskToken("hancun-post", "dispatcher"), "desk")
		end("dispatcher", map[string]any{"roles": []string{"dispatcher"}})
		within(t, 2*time.Second, func() { desk.closedWith(t) })
		end("officer", map[string]any{})
		if a := v.post("hancun-post", "/v1/people/officer/invitation", admin, nil); a.status != 404 {
			t.Errorf("who was ended is invited: %d %s", a.status, a.body)
		}
	})
}

// Incidents still name somebody who has left. Dispatchers learn his name, but not his number; others learn nothing.
func TestDispatchersKnowTheNameOfWhoHasLeft(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		if a := v.post("hancun-post", "/v1/people/officer/end", v.deskToken("hancun-post", "admin"), map[string]any{}); a.status != 202 {
			t.Fatalf("%d %s", a.status, a.body)
		}
		for who, want := range map[string]int{"dispatcher": 1, "worker": 0} {
			var out struct{ Former []api.PersonView }
			v.ask("hancun-post", request{method: "GET", path: "/v1/people", token: v.deskToken("hancun-post", who)}).json(t, &out)
			if len(out.Former) != want || want == 1 && (out.Former[0].Name != "姓名-officer" || out.Former[0].Phone != "") {
				t.Errorf("%s is told %+v", who, out.Former)
			}
		}
	})
}

// People see the names that their role needs. Phone numbers are for dispatchers and admins.
func TestWhoIsTold(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		for _, c := range []struct {
			at     alerts.StationID
			who    string
			names  []string // shown by name
			phones bool
			roles  []string // shown by role only
			not    []string
		}{
			{"hancun-post", "admin", []string{"villager", "far", "officer"}, true, nil, nil},
			{"hancun-post", "dispatcher", []string{"villager", "far", "officer"}, true, nil, nil},
			{"hancun-post", "officer", []string{"dispatcher", "officer"}, false, []string{"dispatcher2"}, []string{"villager", "far"}},
			{"xinzhuang", "volunteer", []string{"villager", "worker"}, false, []string{"officer", "dispatcher"}, []string{"neighbour", "far"}},
			{"zhangyong", "neighbour", []string{"neighbour"}, false, []string{"officer"}, []string{"villager"}},
		} {
			a := v.ask(c.at, request{method: "GET", path: "/v1/people", token: v.deskToken(c.at, c.who)})
			var out struct{ People []api.PersonView }
			a.json(t, &out)
			find := func(id string) *api.PersonView {
				k := slices.IndexFunc(out.People, func(p api.PersonView) bool { return string(p.ID) == id })
				if k < 0 {
					return nil
				}
				return &out.People[k]
			}
			for _, id := range c.names {
				if p := find(id); p == nil || p.Name != "姓名-"+id || (p.Phone != "") != c.phones {
					t.Errorf("%s sees %s as %+v", c.who, id, p)
				}
			}
			for _, id := range c.roles {
				if p := find(id); p == nil || p.Name != "" || len(p.Roles) == 0 {
					t.Errorf("%s sees %s as %+v", c.who, id, p)
				}
			}
			for _, id := range c.not {
				if p := find(id); p != nil {
					t.Errorf("%s sees %s", c.who, id)
				}
			}
			if !c.phones && strings.Contains(a.body, `"phone"`) {
				t.Errorf("%s sees a telephone number", c.who)
			}
		}
	})
}

// Admins change everything except passwords, at a post. People change their own login, with their password.
func TestChangingPeople(t *testing.T) {
	inOwnCounty(t, func(t *testing.T, v *town) {
		v.register()
		v.setPassword("dispatcher", "li")
		officer, _ := v.at("hancun-post").Person("officer")
		stored := []api.PersonChange{{ID: officer.ID, Phone: new("不知道")}}
		if _, err := v.at("hancun-post").ChangePeople(t.Context(), alerts.Subject{}, "", officer.Home, stored); err != nil {
			t.Fatal(err)
		}
		admin, li := v.deskToken("hancun-post", "admin"), v.deskToken("hancun-post", "dispatcher")
		for _, c := range []struct {
			name   string
			at     alerts.StationID
			token  string
			person string
			body   map[string]any
			status int
			code   string
		}{
			{"not an admin", "hancun-post", li, "officer", map[string]any{"name": "x"}, 403, "forbidden"},
			{"at a village", "xinzhuang", v.deskToken("xinzhuang", "admin"), "officer", map[string]any{"name": "x"}, 403, "not_here"},
			{"nobody", "hancun-post", admin, "nobody", map[string]any{"name": "x"}, 404, "unknown_person"},
			{"a login that is taken", "hancun-post", admin, "officer", map[string]any{"login": "li"}, 409, "login_taken"},
			{"another's password", "hancun-post", admin, "officer", map[string]any{"password": goodPassword}, 403, "forbidden"},
			{"a wrong password", "hancun-post", li, "dispatcher", map[string]any{"login": "li2", "current_password": "wrong wrong wrong"}, 401, "wrong_password"},
			{"a role of his own", "hancun-post", li, "dispatcher", map[string]any{"grants": []any{map[string]any{"role": "admin"}}, "current_password": goodPassword}, 403, "forbidden"},
			{"a station that is none", "hancun-post", admin, "officer", map[string]any{"home": "atlantis"}, 422, "unknown_station"},
			{"words for a number", "hancun-post", admin, "officer", map[string]any{"phone": "abc"}, 422, "invalid"},
			{"a digit too few", "hancun-post", admin, "officer", map[string]any{"phone": "1390013900"}, 422, "invalid"},
			{"the number that is stored", "hancun-post", admin, "officer", map[string]any{"phone": "不知道"}, 202, ""},
			{"no number", "hancun-post", admin, "officer", map[string]any{"phone": ""}, 202, ""},
			{"his own login", "hancun-post", li, "dispatcher", map[string]any{"login": "li2", "current_password": goodPassword}, 202, ""},
			{"to another station", "hancun-post", admin, "officer", map[string]any{"home": "caojiawu-post"}, 202, ""},
		} {
			a := v.post(c.at, "/v1/people/"+c.person, c.token, c.body)
			if a.status != c.status || c.code != "" && a.problem(t).Code != c.code {
				t.Errorf("%s: %d %s, want %d %s", c.name, a.status, a.body, c.status, c.code)
			}
		}
		add := map[string]any{"home": "xinzhuang", "name": "新人", "phone": "1390013900", "grants": []alerts.Grant{{Role: alerts.Volunteer}}}
		if said := v.post("hancun-post", "/v1/people", admin, add).problem(t).Zh; !strings.Contains(said, "手机号应为 11 位") {
			t.Errorf("a new person with a digit too few: %s", said)
		}
		if a := v.post("hancun-post", "/v1/session", "", api.SignInForm{Login: "li2", Password: goodPassword}); a.status != 200 {
			t.Errorf("the new login: %d %s", a.status, a.body)
		}
		p, _ := v.at("hancun-post").Person("officer")
		if p.Home != "caojiawu-post" || !slices.Contains(p.Roles, alerts.Officer) || p.Name != "姓名-officer" {
			t.Errorf("who moved is %+v", p)
		}
		if a := v.ask("hancun-post", request{method: http.MethodGet, path: "/v1/people/dispatcher", token: v.deskToken("hancun-post", "officer")}); a.status != 403 {
			t.Errorf("somebody looks at somebody: %d", a.status)
		}
	})
}
